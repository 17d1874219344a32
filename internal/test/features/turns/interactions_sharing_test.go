package turns

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// share calls a new root on node 0 so that its turns would share a transaction, and returns their errors.
func (w *cells) share(turns ...handler) error {
	root := w.on(0)
	errs := make([]error, len(turns))
	var calls []func()
	for i, turn := range turns {
		calls = append(calls, func() { errs[i] = w.try(w.ctx, root, turn, pause(130*time.Microsecond)) })
	}
	together(calls...)
	return errors.Join(errs...)
}

func TestSharingHidesNoTurnFromQuery(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		room := w.on(1)
		first := w.on(1)
		second := w.on(1)
		book := func(booking string) handler {
			return call(room, func(ctx context.Context, c *cell) error {
				if n, err := seamsv1cajun.CellsByValue(c.Self).Is(7).Count(ctx); err != nil || n > 0 {
					return err
				}
				return call(booking, add(7))(ctx, c)
			})
		}
		w.check(w.share(book(first), book(second)))
		w.want(first, 7, "")
		w.want(second, 0, "")
	})
}

func TestSharingKeepsMessageBeforeCall(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		sender := w.on(1)
		receiver := w.on(1)
		w.check(w.share(call(sender, tell(receiver, note("message "))), call(sender, call(receiver, note("call ")))))
		time.Sleep(time.Second)
		w.want(receiver, 0, "message call ")
	})
}

func TestSharingCountsNoOtherTurns(t *testing.T) {
	withCells(t, "calls", 2, func(w *cells) {
		called := w.on(1)
		turn := all(slices.Repeat([]handler{call(called, add(1))}, 40)...)
		w.check(w.share(turn, turn))
		w.want(called, 80, "")
	})
	withCells(t, "rows", 2, func(w *cells) {
		called := w.on(1)
		turn := call(called, func(ctx context.Context, c *cell) error {
			for range 150 {
				if put(fmt.Sprint(c.state.Value))(ctx, c) == nil { // the root does not see this error
					c.state.Value++
				}
			}
			return nil
		})
		w.check(w.share(turn, turn))
		w.want(called, 300, "")
	})
}

func TestSharingUndoesNoCallOutside(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		counter := w.on(1)
		other := w.on(1)
		harness.WantError(w, w.share(call(counter, add(1)), all(call(other, add(1)), outside(counter, add(10)), fail)), "planned")
		w.want(counter, 11, "")
	})
}

func TestSharingHidesNoChangeFromWaits(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		called := w.on(1)
		for range 5 {
			w.check(w.cell(called).Await(w.ctx, w.script(note("x"))))
		}
		time.Sleep(10 * time.Second)
		w.check(w.share(call(called, add(1)), call(called, add(1))))
		time.Sleep(10 * time.Second)
		w.want(called, 2, "xxxxx")
	})
}

func TestFailedConditionIsLogged(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.check(w.cell("a").Await(w.ctx, w.script(nil)))
		time.Sleep(10 * time.Second)
		w.do("a", add(-1))
		w.log.Want(w, "may miss a change")
	})
}

func TestWaitsOfSeveralActorsFitTransaction(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		keys := []string{"a", "b", "c"}
		for _, key := range slices.Repeat(keys, 32) {
			w.check(w.cell(key).Await(w.ctx, w.script(note("x"))))
		}
		time.Sleep(10 * time.Second)
		w.do("root", call("a", add(1)), call("b", add(1)), call("c", add(1)))
		time.Sleep(10 * time.Second)
		for _, key := range keys {
			w.want(key, 1, strings.Repeat("x", 32))
		}
	})
}

// TestWaitsBehindOtherChanges has changes of other actors before, which make the share of the waits in the commit very small.
func TestWaitsBehindOtherChanges(t *testing.T) {
	await := func(w *cells, key string, processes int) {
		for range processes {
			w.check(w.cell(key).Await(w.ctx, w.script(note("x"))))
		}
		time.Sleep(time.Second)
	}
	others := func(w *cells, node int) (steps []handler) {
		for range 4 {
			steps = append(steps, call(w.on(node), add(1)))
		}
		return steps
	}
	for node := range 2 {
		withCells(t, fmt.Sprint("own changes on node ", node), 2, func(w *cells) {
			order := w.on(node)
			await(w, order, 20)
			w.do(w.on(0), append(others(w, node), call(order, add(1), tell("a"), tell("b")), call(order, add(1)))...)
			time.Sleep(time.Minute)
			w.want(order, 2, strings.Repeat("x", 20))
		})
	}
	withCells(t, "changes of another turn", 2, func(w *cells) {
		order := w.on(1)
		await(w, order, 20)
		w.check(w.share(all(others(w, 1)...), all(call(order, add(1)), call(order, add(1)))))
		time.Sleep(time.Minute)
		w.want(order, 2, strings.Repeat("x", 20))
	})
}

// TestCommitOfSharedTurnIsInTheDeadlock has a hook whose call waits for a commit. A shared turn holds that, and needs the hook's actor through
// the actor that the hook has called.
func TestCommitOfSharedTurnIsInTheDeadlock(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		root := w.on(0)
		called := w.on(0)
		hooked := w.on(0)
		remote := w.on(1)
		w.do(hooked, leave)
		time.Sleep(time.Second)
		w.onActivate[hooked] = call(called, add(1))
		began := time.Now()
		together(func() { w.do(called, add(1)) }, func() { w.do(hooked) },
			func() { w.do(root, call(called, add(1)), call(remote, add(1)), pause(130*time.Microsecond)) },
			func() { w.do(root, call(called, call(hooked))) })
		if took := time.Since(began); took > 5*time.Second {
			w.Errorf("the calls have taken %v", took)
		}
	})
}

// TestSharedCommitBehindAnotherWait has a call that waits for other work at an actor. That work has run, and waits for its commit. A shared
// turn holds the commit, and needs the actor that has made the call.
func TestSharedCommitBehindAnotherWait(t *testing.T) {
	// play lets a shared turn hold the commits of called. The functions begin then, and after them the turn calls waiter.
	play := func(w *cells, called, waiter string, functions ...func()) {
		root := w.on(0)
		remote := w.on(1)
		began := time.Now()
		together(func() {
			w.do(root, call(called, add(1)), call(remote, add(1)), pause(130*time.Microsecond))
			if took := time.Since(began); took > 2*time.Second {
				w.Errorf("the commit has waited for %v", took)
			}
		}, func() { w.do(root, call(remote, add(1)), pause(50*time.Millisecond), call(waiter)) },
			func() { time.Sleep(10 * time.Millisecond); together(functions...) })
	}
	withCells(t, "a SendAll", 2, func(w *cells) {
		called := w.on(0)
		waiter := w.on(0)
		play(w, called, waiter, func() {
			w.do(waiter, toAll(called, note("1")), tell(called, note("2")))
			w.do(waiter, call(called, note("3")))
		})
		w.want(called, 1, "123")
	})
}

// TestSharingHidesNoDeadlockOfSendAll has many slow receivers before the one that calls the sender, and a shared turn that has no part in it.
func TestSharingHidesNoDeadlockOfSendAll(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		sender := w.on(0)
		slow := w.on(0)
		remote := w.on(1)
		var keys cajun.Keys
		for i := range 40 {
			keys = append(keys, fmt.Sprintf("%s/%02d", slow, i)) // one shard keeps their order
		}
		last := keys[len(keys)-1]
		receive := w.script(func(ctx context.Context, c *cell) error {
			if c.Key() != last {
				return pause(4*time.Second)(ctx, c)
			}
			began := time.Now()
			err := all(pause(20*time.Millisecond), call(sender))(ctx, c)
			if took := time.Since(began); took > 2*time.Second {
				w.Errorf("the call of the receiver has taken %v", took)
			}
			return err
		})
		together(func() {
			w.check(w.share(call(remote, add(1)), all(call(remote, add(1)), call(slow, pause(8*time.Second)))))
		}, func() {
			time.Sleep(500 * time.Millisecond)
			w.do(sender, func(ctx context.Context, _ *cell) error {
				return cajun.SendAll(ctx, seamsv1cajun.CellPid.Tell, receive, keys)
			},
				tell(last, note("1")))
			w.do(sender, call(last, note("2")))
		})
		w.want(last, 0, "12")
	})
}
