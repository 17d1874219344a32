package engine_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/seed"
)

// TestRandomHandlers checks handlers that choose their calls at random while nodes are killed. A handler that runs
// again makes other calls than before. The sum of all accounts must stay 0.
func TestRandomHandlers(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		w, random := newWorld(t, 3), seed.For(t)
		var keys []string
		for i := range 6 {
			keys = append(keys, fmt.Sprint("account", i))
		}
		w.on("slow", func(context.Context, *cajun.Self) error {
			time.Sleep(2 * time.Millisecond)
			return nil
		})
		w.on("pay", func(ctx context.Context, self *cajun.Self) error {
			paid, left := int64(0), random.IntN(3)
			for _, i := range random.Perm(len(keys)) {
				to := keys[i]
				if to == self.Key() {
					continue
				}
				if random.IntN(3) == 0 { // This call mostly times out, and then it must not count.
					short, cancel := context.WithTimeout(ctx, time.Millisecond)
					if _, err := counterFrom(self, to).AddOnce(short, &probev1.AddRequest{Amount: 100, Script: "slow"}); err == nil {
						paid += 100
					}
					cancel()
				}
				amount := time.Now().UnixNano()%7 + random.Int64N(5)
				if _, err := counterFrom(self, to).AddOnce(ctx, &probev1.AddRequest{Amount: amount}); err != nil {
					return err
				}
				if paid += amount; left == 0 {
					break
				}
				left--
			}
			if random.IntN(5) == 0 {
				return errRehearsed
			}
			// The actor pays with a message, which is stored with the turn.
			return counterFrom(self, self.Key()).NoteOnce(ctx, &probev1.AddRequest{Amount: -paid})
		})
		var all sync.WaitGroup
		for range 3 {
			all.Go(func() {
				for range 40 {
					ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
					_, _ = counterFrom(w.Node(0), keys[random.IntN(len(keys))]).AddOnce(ctx, &probev1.AddRequest{Script: "pay"})
					cancel()
					time.Sleep(time.Duration(random.IntN(200)) * time.Millisecond)
				}
			})
		}
		for i := range 6 {
			time.Sleep(time.Duration(500+random.IntN(500)) * time.Millisecond)
			w.Kill(1 + i%2)
			w.Restart(1 + i%2)
		}
		all.Wait()
		during(time.Minute) // until all messages are handled
		sum, runs := int64(0), 0
		for _, key := range keys {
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
