package engine_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestBusyParticipant makes many transactions change one actor while each commit takes long. They must share commits,
// whatever the actor does in them.
func TestBusyParticipant(t *testing.T) {
	t.Parallel()
	const payers, commit = 7, 100 * time.Millisecond
	for name, does := range map[string]func(ctx context.Context, shop *cajun.Self) error{
		"changes its state": func(context.Context, *cajun.Self) error { return nil },
		"sends a message": func(ctx context.Context, shop *cajun.Self) error {
			return counterFrom(shop, "witness").NoteOnce(ctx, &probev1.AddRequest{Amount: 1})
		},
		"sets a timer": func(ctx context.Context, shop *cajun.Self) error {
			call, _ := cajun.CallFrom(ctx)
			return cajun.Schedule(ctx, counterFrom(shop, shop.Key()).NoteOnce, &probev1.AddRequest{Script: "tell"},
				cajun.Timer{Name: call.ID})
		},
		"calls another actor": func(ctx context.Context, shop *cajun.Self) error {
			_, err := counterFrom(shop, "witness").AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 1, cajun.WithState(slowStore(memstate.New(), commit)))
				shop := w.counterOn(0, 0, "shop")
				w.on("sell", does)
				w.chain("pay", step{shop, &probev1.AddRequest{Amount: 1, Script: "sell"}})
				w.chain("tell", step{counterFrom(w.Node(0), "witness"), &probev1.AddRequest{Amount: 1}})
				pids := make([]probev1cajun.CounterPid, payers)
				for i := range pids {
					pids[i] = w.counterOn(0, 0, fmt.Sprint("payer ", i))
				}
				began := time.Now()
				var all sync.WaitGroup
				for _, p := range pids {
					all.Go(func() {
						r, err := p.AddOnce(testContext(t), &probev1.AddRequest{Amount: -1, Script: "pay"})
						if err != nil || r.GetSum() != -1 {
							t.Errorf("a payment returned %v, %v", r, err)
						}
					})
				}
				all.Wait()
				if took := time.Since(began); took > 4*commit {
					t.Errorf("%d payments took %v, want at most 4 commits of %v", payers, took, commit)
				}
				w.sumOf(t, shop, payers)
				if name != "changes its state" {
					w.sumOf(t, counterFrom(w.Node(0), "witness"), payers)
				}
			})
		})
	}
}

// TestUnstoredStateStaysInside checks who learns about a change while it is being stored: a handler in a transaction, but
// neither the caller of this handler, nor an actor that it calls outside of the transaction.
func TestUnstoredStateStaysInside(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, cajun.WithState(slowStore(memstate.New(), time.Second)))
		ctx := testContext(t)
		shop := w.counterOn(0, 0, "shop")
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, 0, "b")
		seen := make(chan int64, 10)
		told := make(chan struct{}, 10)
		w.on("look", func(ctx context.Context, self *cajun.Self) error {
			r, err := counterFrom(self, key(shop)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{})
			seen <- r.GetSum()
			return err
		})
		w.on("listen", func(context.Context, *cajun.Self) error { told <- struct{}{}; return nil })
		w.on("look and tell", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(shop)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{}); err != nil {
				return err
			}
			_, err := echoOutside(ctx, self, "listener", "listen")
			return err
		})
		change := async(func() (*probev1.AddReply, error) { return shop.AddOnce(ctx, &probev1.AddRequest{Amount: 7}) })
		synctest.Wait() // the change is on its way to the store
		look := async(func() (*probev1.AddReply, error) { return a.Get(ctx, &probev1.GetRequest{Script: "look"}) })
		tell := async(func() (*probev1.AddReply, error) { return b.Add(ctx, &probev1.AddRequest{Script: "look and tell"}) })
		<-time.After(500 * time.Millisecond)
		if got := receive(t, "the view of the handler", seen); got != 7 {
			t.Errorf("the handler has seen %d, want 7", got)
		}
		if len(change)+len(look)+len(tell) > 0 {
			t.Error("a call was answered before the change was stored")
		}
		if len(told) > 0 {
			t.Error("an actor outside of the transaction was called before the change was stored")
		}
		for _, c := range []<-chan answer[*probev1.AddReply]{change, look, tell} {
			if got := receive(t, "an answer", c); got.err != nil {
				t.Error(got.err)
			}
		}
	})
}

// TestActorOfBothWays makes a transaction call an actor directly, and through another node, while the actor has changes
// that are not stored.
func TestActorOfBothWays(t *testing.T) {
	t.Parallel()
	for _, script := range []string{"read first", "change first", "change last"} {
		t.Run(script, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 2, cajun.WithState(slowStore(memstate.New(), 50*time.Millisecond)))
				ctx := testContext(t)
				shop := w.counterOn(0, 0, "shop")
				root := w.counterOn(0, 0, "root")
				far := w.counterOn(0, 1, "far")
				add := func(ctx context.Context, self *cajun.Self, script string) error {
					_, err := counterFrom(self, key(shop)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: script})
					return err
				}
				w.on("through", func(ctx context.Context, self *cajun.Self) error { return add(ctx, self, "") })
				w.on("both", func(ctx context.Context, self *cajun.Self) error {
					if script == "read first" {
						r, err := counterFrom(self, key(shop)).Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{})
						if err != nil || r.GetSum() == 0 {
							return fmt.Errorf("the sum is %v: %w", r, err)
						}
					}
					if script == "change first" {
						if err := add(ctx, self, ""); err != nil {
							return err
						}
					}
					if _, err := counterFrom(self, key(far)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "through"}); err != nil {
						return err
					}
					if script == "change last" {
						return add(ctx, self, "")
					}
					return nil
				})
				var all sync.WaitGroup
				for range 3 {
					all.Go(func() {
						if _, err := shop.AddOnce(ctx, &probev1.AddRequest{Amount: 10}); err != nil {
							t.Error(err)
						}
					})
				}
				synctest.Wait()
				if _, err := root.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "both"}); err != nil {
					t.Error(err)
				}
				all.Wait()
				want := int64(32)
				if script == "read first" {
					want = 31
				}
				w.sumOf(t, shop, want)
				w.sumOf(t, far, 1)
			})
		})
	}
}
