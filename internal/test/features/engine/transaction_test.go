package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestHandlerAndCallsAreStoredTogether checks that an error of a handler undoes all its calls, at any depth.
func TestHandlerAndCallsAreStoredTogether(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 1+owner, "b")
		c := w.counterOn(0, 2, "c")
		w.chain("on", step{c, &probev1.AddRequest{Amount: 1}})
		w.chain("both", step{b, &probev1.AddRequest{Amount: 1, Script: "on"}}, step{b, &probev1.AddRequest{Amount: 1, Script: "on"}})
		w.on("both, then no", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "on"}); err != nil {
				return err
			}
			return errRehearsed
		})
		w.on("one of two", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "on"}); err != nil {
				return err
			}
			_, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 10, Script: "both, then no, at c"})
			wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
			return nil
		})
		w.on("both, then no, at c", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 10}); err != nil {
				return err
			}
			return errRehearsed
		})
		sum := 0
		for name, call := range map[string]func(context.Context, *probev1.AddRequest) (*probev1.AddReply, error){"at most": a.Add, "at least": a.AddSure, "exactly": a.AddOnce} {
			if _, err := call(ctx, &probev1.AddRequest{Amount: 1, Script: "both"}); err != nil {
				t.Errorf("%s once: the call failed: %v", name, err)
			}
			_, err := call(ctx, &probev1.AddRequest{Amount: 1, Script: "both, then no"})
			wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
			if _, err := call(ctx, &probev1.AddRequest{Amount: 1, Script: "one of two"}); err != nil {
				t.Errorf("%s once: the call with a handled error failed: %v", name, err)
			}
			sum += 3
			w.sumOf(t, a, int64(sum/3*2))
			w.sumOf(t, b, int64(sum))
			w.sumOf(t, c, int64(sum))
		}
	})
}

// TestOppositeTransfers checks that transactions that lock each other's actors do not delay each other for long.
func TestOppositeTransfers(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	const transfers = 1000
	w := startProbes(t, 2)
	a := w.counterOn(0, 0, "a")
	b := w.counterOn(0, 1, "b")
	w.chain("to a", step{a, &probev1.AddRequest{Amount: 1}})
	w.chain("to b", step{b, &probev1.AddRequest{Amount: 1}})
	var all sync.WaitGroup
	var mu sync.Mutex
	slowest := time.Duration(0)
	const callers = 4 // the mailboxes of counters are small
	for i := range callers {
		all.Go(func() {
			from := a
			script := "to b"
			if i%2 == 1 {
				from = b
				script = "to a"
			}
			from = probev1cajun.NewCounterPid(w.Node(i/2%2), key(from))
			for range transfers / callers {
				began := time.Now()
				if _, err := from.AddOnce(testContext(t), &probev1.AddRequest{Amount: -1, Script: script}); err != nil {
					t.Error(err)
				}
				mu.Lock()
				slowest = max(slowest, time.Since(began))
				mu.Unlock()
			}
		})
	}
	all.Wait()
	w.sumOf(t, a, 0)
	w.sumOf(t, b, 0)
	t.Logf("the slowest transfer took %v", slowest)
	if slowest > time.Second {
		t.Errorf("the slowest transfer took %v, want at most 1s", slowest)
	}
}

// TestAtomically checks that a function's calls are stored together, and that readers see all of
// them or none.
func TestAtomically(t *testing.T) {
	w := startProbes(t, 3)
	ctx := testContext(t)
	a := w.counterOn(0, 0, "a")
	b := w.counterOn(0, 1, "b")
	add := func(from cajun.Caller, amount int64, end error) error {
		return cajun.Atomically(ctx, from, func(ctx context.Context) error {
			if _, err := counterFrom(from, key(a)).AddOnce(ctx, &probev1.AddRequest{Amount: -amount}); err != nil {
				return err
			}
			if _, err := counterFrom(from, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: amount}); err != nil {
				return err
			}
			return end
		})
	}
	if err := add(w.Node(2), 5, errRehearsed); !errors.Is(err, errRehearsed) {
		t.Errorf("Atomically returned %v, want the error of the function", err)
	}
	w.sumOf(t, a, 0)
	var all sync.WaitGroup
	for i := range 3 {
		all.Go(func() {
			for range 50 {
				if err := add(w.Node(i), 1, nil); err != nil {
					t.Error(err)
				}
			}
		})
	}
	all.Go(func() {
		for range 50 {
			var sum int64
			err := cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error {
				sum = 0
				for _, pid := range []probev1cajun.CounterPid{a, b} {
					r, err := pid.Get(cajun.WithLevel(ctx, guarantee.AtLeastOnce), &probev1.GetRequest{})
					if err != nil {
						return err
					}
					sum += r.GetSum()
				}
				return nil
			})
			if err != nil || sum != 0 {
				t.Errorf("a transaction that reads both actors got the sum %d, want 0: %v", sum, err)
			}
		}
	})
	all.Wait()
	w.sumOf(t, a, -150)
	w.sumOf(t, b, 150)
}

// TestAtomicallyRepeats checks that calls with idempotency keys take effect once, although the function runs again
// after it was stored.
func TestAtomicallyRepeats(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, owner, "b")
		for range 3 {
			err := cajun.Atomically(ctx, w.Node(1), func(ctx context.Context) error {
				for _, pid := range []probev1cajun.CounterPid{a, b} {
					if r, err := pid.Add(cajun.WithIdempotencyKey(ctx, "order"), &probev1.AddRequest{Amount: 1}); err != nil || r.GetSum() != 1 {
						return fmt.Errorf("the sum is %d: %w", r.GetSum(), err)
					}
				}
				return nil
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		w.sumOf(t, a, 1)
		w.sumOf(t, b, 1)
	})
}

// TestCloseWithLockedActor checks that Close does not wait for the end of a transaction.
func TestCloseWithLockedActor(t *testing.T) {
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		a := w.counterOn(0, 0, "a")
		_ = cajun.Atomically(testContext(t), w.Node(1), func(ctx context.Context) error {
			if _, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				t.Error(err)
			}
			began := time.Now()
			if err := w.Node(0).Close(); err != nil || time.Since(began) > time.Second {
				t.Errorf("Close took %v, want at most 1s; error: %v", time.Since(began), err)
			}
			return errRehearsed
		})
	})
}
