package engine_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/gen/probe/v1"
)

// TestRandomHandlers checks handlers that choose their calls at random while nodes are killed. A handler that runs
// again makes other calls than before. The sum of all accounts must stay 0.
func TestRandomHandlers(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		w := newWorld(t, 3)
		keys := make(map[string]bool)
		for i := range 6 {
			keys[fmt.Sprint("account", i)] = true
		}
		w.on("slow", func(context.Context, *cajun.Self) error {
			time.Sleep(2 * time.Millisecond)
			return nil
		})
		w.on("pay", func(ctx context.Context, self *cajun.Self) error {
			paid, left := int64(0), rand.IntN(3)
			for to := range keys {
				if to == self.Key() {
					continue
				}
				if rand.IntN(3) == 0 { // This call mostly times out, and then it must not count.
					short, cancel := context.WithTimeout(ctx, time.Millisecond)
					if _, err := counterFrom(self, to).AddOnce(short, &probev1.AddRequest{Amount: 100, Script: "slow"}); err == nil {
						paid += 100
					}
					cancel()
				}
				amount := time.Now().UnixNano()%7 + rand.Int64N(5)
				if _, err := counterFrom(self, to).AddOnce(ctx, &probev1.AddRequest{Amount: amount}); err != nil {
					return err
				}
				if paid += amount; left == 0 {
					break
				}
				left--
			}
			if rand.IntN(5) == 0 {
				return errRehearsed
			}
			// The actor pays with a message, which is stored with the turn.
			return counterFrom(self, self.Key()).NoteOnce(ctx, &probev1.AddRequest{Amount: -paid})
		})
		var all sync.WaitGroup
		for range 3 {
			all.Go(func() {
				for range 40 {
					for key := range keys {
						ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
						_, _ = counterFrom(w.Node(0), key).AddOnce(ctx, &probev1.AddRequest{Script: "pay"})
						cancel()
						break
					}
					time.Sleep(time.Duration(rand.IntN(200)) * time.Millisecond)
				}
			})
		}
		for i := range 6 {
			time.Sleep(time.Duration(500+rand.IntN(500)) * time.Millisecond)
			w.Kill(1 + i%2)
			w.Restart(1 + i%2)
		}
		all.Wait()
		during(time.Minute) // until all messages are handled
		sum, runs := int64(0), 0
		for key := range keys {
			r, err := counterFrom(w.Node(0), key).Get(testContext(t), &probev1.GetRequest{})
			if err != nil {
				t.Fatal(err)
			}
			sum += r.GetSum()
			runs += w.runsOf(key)
		}
		if t.Logf("%d runs", runs); sum != 0 {
			t.Errorf("the sum of all accounts is %d, want 0", sum)
		}
	})
}
