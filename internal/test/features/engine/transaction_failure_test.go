package engine_test

import (
	"context"
	"fmt"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
)

// badEnds lists the ways in which a handler can end without a result.
var badEnds = map[string]func(){"panic": func() { panic("rehearsed") }, "goexit": runtime.Goexit}

// hasSoon checks that an actor replies within a second, and checks its sum.
func (w *probes) hasSoon(t *testing.T, pid probev1cajun.CounterPid, sum int64) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if r, err := pid.Get(ctx, &probev1.GetRequest{}); err != nil || r.GetSum() != sum {
		t.Errorf("%v has the sum %d, want %d: %v", pid, r.GetSum(), sum, err)
	}
}

// TestPanicUndoesCallsOfHandler checks a handler that panics or ends its goroutine after a call. At each delivery
// level the call is undone, the actors answer again, and the handler does not run again.
func TestPanicUndoesCallsOfHandler(t *testing.T) {
	for name, end := range badEnds {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
				a := w.counterOn(0, owner, "a")
				b := w.counterOn(0, 0, "b")
				w.on("ends badly", func(ctx context.Context, self *cajun.Self) error {
					if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
						return err
					}
					end()
					return nil
				})
				for _, level := range []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce} {
					w.forget(key(a))
					_, err := a.Add(cajun.WithLevel(testContext(t), level), &probev1.AddRequest{Amount: 1, Script: "ends badly"})
					wantOutcome(t, err, guarantee.NotCommitted, "the handler of")
					if n := w.runsOf(key(a)); n != 1 {
						t.Errorf("%v: the handler ran %d times, want 1", level, n)
					}
					w.hasSoon(t, b, 0)
					w.hasSoon(t, a, 0)
				}
			})
		})
	}
}

// TestPanicOfCalledActorUndoesOneCall calls an actor three times in one transaction. The handler of the second call
// panics or ends its goroutine. Only this call is undone.
func TestPanicOfCalledActorUndoesOneCall(t *testing.T) {
	for name, end := range badEnds {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				a := w.counterOn(0, owner, "a")
				b := w.counterOn(0, 1, "b")
				c := w.counterOn(0, 2, "c")
				w.on("ends badly", func(ctx context.Context, self *cajun.Self) error {
					if _, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
						return err
					}
					end()
					return nil
				})
				w.on("survives", func(ctx context.Context, self *cajun.Self) error {
					for _, r := range []*probev1.AddRequest{{Amount: 1}, {Amount: 10, Script: "ends badly"}, {Amount: 100}} {
						_, err := counterFrom(self, key(b)).AddOnce(ctx, r)
						if (err != nil) != (r.GetScript() != "") {
							t.Errorf("the call with the amount %d returned the wrong result: %v", r.GetAmount(), err)
						}
					}
					return nil
				})
				if _, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "survives"}); err != nil {
					t.Error(err)
				}
				w.hasSoon(t, a, 1)
				w.hasSoon(t, b, 101)
				w.hasSoon(t, c, 0)
			})
		})
	}
}

// TestAtMostOnceCallOfLockedActor checks a transaction that calls an actor which it has already locked. A call at
// AT_MOST_ONCE does not join the transaction, but must not wait for its end.
func TestAtMostOnceCallOfLockedActor(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 0, "b")
		c := w.counterOn(0, 1, "c")
		w.on("fails", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			return errRehearsed
		})
		chain := func(ctx context.Context, from cajun.Caller) error {
			if _, err := counterFrom(from, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "fails"}); err == nil {
				t.Error("the call returned no error although its handler failed")
			}
			_, err := counterFrom(from, key(c)).Add(cajun.WithLevel(ctx, guarantee.AtMostOnce), &probev1.AddRequest{Amount: 10})
			return err
		}
		w.on("chain", func(ctx context.Context, self *cajun.Self) error { return chain(ctx, self) })
		ctx, cancel := context.WithTimeout(testContext(t), time.Second)
		defer cancel()
		if _, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "chain"}); err != nil {
			t.Error(err)
		}
		if err := cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error { return chain(ctx, w.Node(0)) }); err != nil {
			t.Error(err)
		}
		w.hasSoon(t, a, 1)
		w.hasSoon(t, b, 0)
		w.hasSoon(t, c, 20)
	})
}

// TestCallerDiesDuringTransaction kills the node of the first actor before the transaction is stored. An AT_MOST_ONCE
// call leaves no changes. Calls at the other levels are retried.
func TestCallerDiesDuringTransaction(t *testing.T) {
	for _, level := range []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce} {
		t.Run(level.String(), func(t *testing.T) {
			fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				a := w.counterOn(0, 1, "a")
				b := w.counterOn(0, 2*owner, "b")
				c := w.counterOn(0, 0, "c")
				gate := w.hold("wait")
				w.chain("chain", step{b, &probev1.AddRequest{Amount: 1}}, step{c, &probev1.AddRequest{Amount: 1, Script: "wait"}})
				call := async(func() (*probev1.AddReply, error) {
					return a.Add(cajun.WithLevel(ctx, level), &probev1.AddRequest{Amount: 1, Script: "chain"})
				})
				receive(t, "the handler of c runs", gate.entered)
				w.Kill(1)
				want := int64(1)
				if level == guarantee.AtMostOnce {
					want = 0
				}
				gate.release()
				if got := receive(t, "the call ends", call); (got.err == nil) != (want == 1) {
					t.Errorf("the call returned the wrong result: %v", got.err)
				}
				<-time.After(10 * time.Second)
				for _, pid := range []probev1cajun.CounterPid{a, b, c} {
					w.hasSoon(t, pid, want)
				}
			})
		})
	}
}

// TestStorerDies kills the storer of a transaction of Atomically. The next owner has not stored it,
// so the function runs again.
func TestStorerDies(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		tap := newTap()
		w := startProbes(t, 3, cajun.WithTransport(tap))
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 2, "b")
		asked := make(chan int, 1)
		tap.watch(func(_ string, f link.Frame) bool {
			if f.Request == nil || f.Request.Task == nil || f.Request.Task.Kind != link.TaskStore || len(asked) == cap(asked) {
				return true
			}
			asked <- map[string]int{key(a): 1, key(b): 2}[f.Request.Key]
			return false
		})
		call := async(func() (struct{}, error) {
			return struct{}{}, cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error {
				for _, to := range []probev1cajun.CounterPid{a, b} {
					if _, err := counterFrom(w.Node(0), key(to)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
						return err
					}
				}
				return nil
			})
		})
		owner := receive(t, "an actor is to store the transaction", asked)
		tap.watch(nil)
		w.Kill(owner)
		if got := later(t, "Atomically returns", call); got.err != nil {
			t.Error(got.err)
		}
		w.hasSoon(t, a, 1)
		w.hasSoon(t, b, 1)
	})
}

// TestDeadRootBlocksNoActor checks that an actor answers soon after a node has died that ran many transactions with
// this actor.
func TestDeadRootBlocksNoActor(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		hot := w.counterOn(0, owner, "hot")
		w.on("order", func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, key(hot)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			<-time.After(10 * time.Millisecond)
			return err
		})
		orders := make([]probev1cajun.CounterPid, 3)
		for i := range orders {
			orders[i] = w.counterOn(0, 2, fmt.Sprint("order", i))
		}
		var placed sync.WaitGroup
		for _, order := range orders {
			<-time.After(time.Millisecond) // an older transaction in the queue would end the wait for a lock earlier
			placed.Go(func() {
				if _, err := order.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "order"}); err != nil {
					t.Error(err)
				}
			})
		}
		w.Kill(2)
		began := time.Now()
		if _, err := hot.AddOnce(ctx, &probev1.AddRequest{}); err != nil {
			t.Error(err)
		}
		if took := time.Since(began); took > time.Second {
			t.Errorf("the actor answers only %v after the death of a node that had called it", took)
		}
		placed.Wait()
		w.hasSoon(t, hot, int64(len(orders)))
	})
}

// TestParticipantLeaves moves a called actor, or kills its node, during a transaction. The transaction runs again,
// and takes effect once.
func TestParticipantLeaves(t *testing.T) {
	for name, leave := range map[string]func(*probes){
		"dies":   func(w *probes) { w.Kill(2) },
		"drains": func(w *probes) { _ = w.Node(2).Drain(testContext(w.TB)) },
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
				ctx := testContext(t)
				a := w.counterOn(0, owner, "a")
				b := w.counterOn(0, 2, "b")
				c := w.counterOn(0, 1, "c")
				called := make(chan struct{}, 100)
				w.on("chain", func(ctx context.Context, self *cajun.Self) error {
					for _, to := range []probev1cajun.CounterPid{c, b} {
						if _, err := counterFrom(self, key(to)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
							return err
						}
					}
					called <- struct{}{}
					<-time.After(3 * time.Second)
					_, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 10})
					return err
				})
				call := async(func() (*probev1.AddReply, error) {
					return a.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "chain"})
				})
				receive(t, "b was called", called)
				leave(w)
				if got := later(t, "the call returns", call); got.err != nil {
					t.Error(got.err)
				}
				w.hasSoon(t, a, 1)
				w.hasSoon(t, b, 11)
				w.hasSoon(t, c, 1)
			})
		})
	}
}

// TestIdempotencyKeyWithinTransaction makes two calls with the same idempotency key in one transaction. The second
// call gets the reply to the first one. If the transaction is undone, the key is free again.
func TestIdempotencyKeyWithinTransaction(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, owner, "b")
		fails := true
		w.on("twice", func(ctx context.Context, self *cajun.Self) error {
			for range 2 {
				r, err := counterFrom(self, key(b)).Add(cajun.WithIdempotencyKey(ctx, "k"), &probev1.AddRequest{Amount: 1})
				if err != nil || r.GetSum() != 1 {
					t.Errorf("the call returned the sum %d, want 1: %v", r.GetSum(), err)
				}
			}
			if fails {
				return errRehearsed
			}
			return nil
		})
		_, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "twice"})
		wantOutcome(t, err, guarantee.Answered, errRehearsed.Error())
		w.hasSoon(t, b, 0)
		fails = false
		for range 2 {
			if _, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "twice"}); err != nil {
				t.Error(err)
			}
		}
		w.hasSoon(t, a, 2)
		w.hasSoon(t, b, 1)
	})
}

// TestNondeterministicHandler checks a handler that makes other calls when it runs again after a crash. Only the
// calls of the last run take effect.
func TestNondeterministicHandler(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 2*owner, "b")
		gate := w.hold("wait")
		var runs atomic.Int64
		w.on("dice", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: runs.Add(1)}); err != nil {
				return err
			}
			gate.entered <- struct{}{}
			<-gate.open
			return nil
		})
		keyed := func() (*probev1.AddReply, error) {
			return a.Add(cajun.WithIdempotencyKey(ctx, "order"), &probev1.AddRequest{Amount: 1, Script: "dice"})
		}
		first := async(keyed)
		receive(t, "the handler has called b", gate.entered)
		w.Kill(1)
		gate.release()
		if got := receive(t, "the call returns", first); got.err != nil {
			t.Error(got.err)
		}
		if _, err := keyed(); err != nil {
			t.Error(err)
		}
		w.hasSoon(t, a, 1)
		w.hasSoon(t, b, runs.Load())
	})
}

// TestHandlerContinuesAfterTimeout checks a handler that calls another actor after a call has timed out. Only the
// other call takes effect, although the first one succeeds later.
func TestHandlerContinuesAfterTimeout(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		b := w.counterOn(0, 2, "b")
		c := w.counterOn(0, 1, "c")
		gate := w.hold("wait")
		w.on("either", func(ctx context.Context, self *cajun.Self) error {
			short, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			if _, err := counterFrom(self, key(b)).AddOnce(short, &probev1.AddRequest{Amount: 1, Script: "wait"}); err == nil {
				return nil
			}
			_, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			return err
		})
		if _, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "either"}); err != nil {
			t.Error(err)
		}
		gate.release()
		<-time.After(10 * time.Millisecond)
		w.hasSoon(t, a, 1)
		w.hasSoon(t, b, 0)
		w.hasSoon(t, c, 1)
	})
}

// TestLateCallOfTransaction delivers a call after the end of its transaction. The call has no effect, and its actor
// replies to others again after about a second.
func TestLateCallOfTransaction(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		tap := newTap()
		w := startProbes(t, 3, cajun.WithTransport(tap))
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 2, "b")
		one := w.Node(1).ID()
		two := w.Node(2).ID()
		var late *link.Request
		tap.watch(func(from string, f link.Frame) bool {
			if from != one || f.Request == nil || f.Request.Key != key(b) {
				return true
			}
			if late == nil {
				copied := *f.Request
				if copied.Task != nil {
					copied.Task = new(*copied.Task) // the sender reuses its own
				}
				copied.Payload = slices.Clone(copied.Payload)
				if f.Number != nil {
					copied.ID = f.Number.Number()
				}
				late = &copied
			}
			return false // the frame is delayed
		})
		w.on("chain", func(ctx context.Context, self *cajun.Self) error {
			ctx, cancel := context.WithTimeout(ctx, time.Second)
			defer cancel()
			_, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			if err == nil {
				t.Error("the delayed call returned no error")
			}
			return nil
		})
		if _, err := a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "chain"}); err != nil {
			t.Error(err)
		}
		tap.watch(nil)
		tap.inject(two, one, link.Frame{Request: late})
		<-time.After(1100 * time.Millisecond) // b asks for the result after a second
		w.hasSoon(t, a, 1)
		w.hasSoon(t, b, 0)
	})
}

// TestCloseDuringTransaction closes the node of a handler that has called other actors. The caller must not get an
// error, because the next owner runs the handler again.
func TestCloseDuringTransaction(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 2*owner, "b")
		c := w.counterOn(0, 0, "c")
		gate := w.hold("stop")
		w.on("chain", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			gate.entered <- struct{}{}
			select {
			case <-gate.open:
			case <-ctx.Done(): // the handler continues and makes another call
			}
			_, err := counterFrom(self, key(c)).AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			return err
		})
		call := async(func() (*probev1.AddReply, error) {
			return a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "chain"})
		})
		receive(t, "a has called b", gate.entered)
		w.Node(1).Close()
		gate.release()
		if got := receive(t, "the call returns", call); got.err != nil {
			t.Error(got.err)
		}
		w.sumOf(t, a, 1)
		w.sumOf(t, b, 1)
		w.sumOf(t, c, 1)
	})
}

// TestDeadlineAfterCrash checks that a turn that runs again on another node has the time until the caller's deadline.
func TestDeadlineAfterCrash(t *testing.T) {
	fakeTime(t, 3, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, 1, "a")
		b := w.counterOn(0, 2*owner, "b")
		called := make(chan struct{}, 100)
		w.on("slow", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			called <- struct{}{}
			select {
			case <-time.After(time.Minute):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
		call := async(func() (*probev1.AddReply, error) {
			return a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "slow"})
		})
		receive(t, "b was called", called)
		w.Kill(1)
		<-time.After(3 * time.Minute)
		if r := receive(t, "the call returns", call); r.err != nil {
			t.Error(r.err)
		}
		w.sumOf(t, a, 1)
		w.sumOf(t, b, 1)
	})
}

// TestVeryLateDeadline checks a call with a deadline in 200 years whose handler panics. The call must return, and the
// actor must answer later calls.
func TestVeryLateDeadline(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		a := w.counterOn(0, 0, "a")
		b := w.counterOn(0, 1, "b")
		w.on("chain", func(ctx context.Context, self *cajun.Self) error {
			if _, err := counterFrom(self, key(b)).AddOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			panic("rehearsed")
		})
		// Some programs use such a time for calls without a deadline.
		ctx, cancel := context.WithDeadline(t.Context(), time.Now().AddDate(200, 0, 0))
		defer cancel()
		call := async(func() (*probev1.AddReply, error) {
			return a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "chain"})
		})
		<-time.After(time.Hour)
		select {
		case r := <-call:
			wantOutcome(t, r.err, guarantee.NotCommitted)
		default:
			t.Errorf("the call did not return within an hour; its handler ran %d times", w.runsOf(key(a)))
		}
		ctx, cancel = context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		if _, err := a.Add(ctx, &probev1.AddRequest{}); err != nil {
			t.Error(err)
		}
	})
}
