package engine_test

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/link"
)

// TestRandomDeletions moves money between accounts, while accounts are deleted and created again, frames are lost and
// repeated, and nodes are killed. An account that is deleted first gives its money to the safe, in the same
// transaction. So the sum of all accounts shows each effect that was lost or doubled.
func TestRandomDeletions(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 3)
		random := seed.For(t)
		keys := []string{"a", "b", "c", "d"}
		const safe = "safe"
		w.on("pay", func(ctx context.Context, self *cajun.Self) error {
			amount := random.Int64N(100)
			to := keys[random.IntN(len(keys))]
			if err := counterFrom(self, self.Key()).NoteOnce(ctx, &probev1.AddRequest{Amount: -amount}); err != nil {
				return err
			}
			if to == self.Key() || random.IntN(2) == 0 {
				return counterFrom(self, to).NoteOnce(ctx, &probev1.AddRequest{Amount: amount})
			}
			_, err := counterFrom(self, to).AddOnce(ctx, &probev1.AddRequest{Amount: amount})
			return err
		})
		w.on("close", func(ctx context.Context, self *cajun.Self) error { return self.Delete(ctx) })
		w.on("close another", func(ctx context.Context, self *cajun.Self) error {
			// The reply has the state before the deletion.
			r, err := counterFrom(self, keys[random.IntN(len(keys))]).AddOnce(ctx, &probev1.AddRequest{Script: "close"})
			if err != nil {
				return err
			}
			if random.IntN(4) == 0 {
				return errRehearsed
			}
			return counterFrom(self, safe).NoteOnce(ctx, &probev1.AddRequest{Amount: r.GetSum()})
		})
		w.Faults(faults.BadLink(rand.New(rand.NewPCG(1+seed.First(t), 2))))
		var all sync.WaitGroup
		var mu sync.Mutex
		given := int64(0)
		taken := int64(0)
		for range 4 {
			all.Go(func() {
				for range 60 {
					ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
					pid := counterFrom(w.Node(0), keys[random.IntN(len(keys))])
					var err error
					switch random.IntN(4) {
					case 0:
						_, err = pid.AddOnce(ctx, &probev1.AddRequest{Amount: 10})
						if err == nil {
							mu.Lock()
							given += 10
							mu.Unlock()
						}
					case 1:
						var r *probev1.AddReply
						if r, err = pid.AddOnce(ctx, &probev1.AddRequest{Script: "close"}); err == nil {
							mu.Lock()
							taken += r.GetSum()
							mu.Unlock()
						}
					case 2:
						_, err = counterFrom(w.Node(0), safe).AddOnce(ctx, &probev1.AddRequest{Script: "close another"})
					default:
						_, err = pid.AddOnce(ctx, &probev1.AddRequest{Script: "pay"})
					}
					cancel()
					isExpected := cajun.OutcomeOf(err) == guarantee.Answered || errors.Is(err, errRehearsed) ||
						errors.Is(err, cajun.ErrMailboxFull) // counters have small mailboxes, and messages use them, too
					if err != nil && !isExpected {
						t.Errorf("a call failed: %v", err)
					}
					time.Sleep(time.Duration(random.IntN(200)) * time.Millisecond)
				}
			})
		}
		for i := range 4 {
			time.Sleep(time.Duration(1000+random.IntN(1000)) * time.Millisecond)
			w.Crash(1 + i%2)
		}
		all.Wait()
		w.Faults(link.Faults{})
		<-time.After(5 * time.Minute) // until all messages are handled
		sum := int64(0)
		for _, key := range append(keys, safe) {
			r, err := probev1cajun.NewCounterPid(w.Node(0), key).Get(t.Context(), &probev1.GetRequest{})
			if err != nil {
				t.Fatal(err)
			}
			sum += r.GetSum()
		}
		t.Logf("%d given, %d taken", given, taken)
		if sum != given-taken {
			t.Errorf("the accounts have %d, want %d", sum, given-taken)
		}
	})
}
