package turns

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/engine"
)

// priced takes 20 ms, and is undone if the price changes meanwhile, or if its read of a row fails.
func priced(text string) handler {
	return all(read("price"), pause(20*time.Millisecond), note(text),
		func(ctx context.Context, c *cell) error { return errOf(c.items.Items.Get(ctx, "x")) })
}

func TestUndoneRunKeepsItsPlace(t *testing.T) {
	sends := map[string]func(*cells){
		"message": func(w *cells) { w.check(w.cell("cart").Tell(w.ctx, w.script(priced("1 ")))) },
		"one-way": func(w *cells) { w.check(w.cell("cart").Hint(w.ctx, w.script(priced("1 ")))) },
		"behind another sender": func(w *cells) {
			other := seamsv1cajun.NewCellPid(w.Client(), "cart")
			together(func() { w.check(other.Tell(w.ctx, w.script(pause(5*time.Millisecond)))) },
				func() { w.check(other.Tell(w.ctx, w.script(priced("")))) },
				func() { w.check(w.cell("cart").Tell(w.ctx, w.script(note("1 ")))) })
		},
	}
	followers := map[string]func(*cells){
		"call":    func(w *cells) { w.check(w.try(cajun.WithIdempotencyKey(w.ctx, "k"), "cart", note("2 "))) },
		"message": func(w *cells) { w.check(w.cell("cart").Tell(w.ctx, w.script(note("2 ")))) },
		"one-way": func(w *cells) { w.check(w.cell("cart").Hint(w.ctx, w.script(note("2 ")))) },
		"transaction": func(w *cells) {
			w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
				return errors.Join(w.try(ctx, "price", add(1)), w.try(ctx, "cart", note("2 ")))
			}))
		},
	}
	for first, send := range sends {
		for second, follow := range followers {
			withCells(t, first+", "+second, 1, func(w *cells) {
				w.do("cart", put("x"))
				w.do("price")
				w.Client()
				w.store.failedReads.Store(2)
				together(func() { time.Sleep(10 * time.Millisecond); w.do("price", add(1), call("cart")) }, func() { send(w); follow(w) })
				time.Sleep(5 * time.Second)
				w.want("cart", 0, "1 2 ")
			})
		}
	}
}

func TestOneWayCallOfActorKeepsItsPlace(t *testing.T) {
	for name, second := range map[string]func(string, ...handler) handler{"call": call, "message": tell, "one-way": hint} {
		withCells(t, name, 2, func(w *cells) {
			sender := w.on(0)
			cart := w.on(1)
			w.do(cart, put("x"))
			w.store.failedReads.Store(3)
			w.do(sender, hint(cart, priced("1 ")))
			w.do(sender, second(cart, note("2 ")))
			time.Sleep(time.Second)
			w.want(cart, 0, "1 2 ")
		})
	}
}

// TestOrderCausesNoDeadlock has handlers of one-way calls that need what the calls behind them hold.
func TestOrderCausesNoDeadlock(t *testing.T) {
	slow := pause(5 * time.Millisecond)
	withCells(t, "sent by the follower", 1, func(w *cells) {
		w.do("a", call("x", add(1)), hint("b", slow, read("x")), call("b", add(1)))
		w.want("b", 1, "")
	})
	withCells(t, "crossing", 1, func(w *cells) {
		w.do("a")
		w.do("b")
		together(func() { w.do("a", slow, hint("b", slow, call("a", add(1)))) }, func() { w.do("b", slow, hint("a", slow, call("b", add(1)))) })
		time.Sleep(3 * time.Second)
		w.want("a", 1, "")
		w.want("b", 1, "")
	})
	withCells(t, "follower outside of a transaction", 1, func(w *cells) {
		w.do("a", hint("b", slow, call("a", add(1))), outside("b", add(1)))
		time.Sleep(3 * time.Second)
		w.want("a", 1, "")
	})
	withCells(t, "follower is the handler of an awaited message", 1, func(w *cells) {
		w.do("a")
		w.do("b")
		together(func() { w.do("b", tell("a", call("b", add(1)))) }, func() { w.do("a", slow, hint("b", call("a", add(1)))) })
		time.Sleep(5 * time.Second)
		w.want("a", 1, "")
		w.want("b", 1, "")
	})
}

func TestMessagesWithKeysKeepOrder(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.check(w.cell("order").Tell(cajun.WithIdempotencyKey(w.ctx, "1"), w.script(all(failFor(time.Second), note("created ")))))
		w.check(w.cell("order").Tell(cajun.WithIdempotencyKey(w.ctx, "2"), w.script(note("cancelled "))))
		time.Sleep(10 * time.Second)
		w.want("order", 0, "created cancelled ")
	})
}

// failFor fails for a time from now on.
func failFor(d time.Duration) handler {
	end := time.Now().Add(d)
	return func(context.Context, *cell) error {
		if time.Now().Before(end) {
			return errPlanned
		}
		return nil
	}
}

func TestOrderBehindAnotherCaller(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("cart", put("x"))
		w.store.failedReads.Store(2)
		w.check(w.cell("cart").Tell(w.ctx, w.script(priced("1 "))))
		together(func() { w.do("cart") }, func() {
			w.check(w.cell("cart").Hint(w.ctx, w.script(note("2 "))))
			w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return w.try(ctx, "cart", note("3 ")) }))
		})
		w.want("cart", 0, "1 2 3 ")
	})
}

func TestDrainWaitsForPausedCall(t *testing.T) {
	neutral.Except(t, neutral.Deadline) // the rerun finds no host for its own call, and has to time out before the drain does
	withCells(t, "", 1, func(w *cells) {
		w.onActivate["cart"] = tell("log", note("new"))
		w.do("cart", put("x"))
		w.store.failedReads.Store(5)
		w.do("sender", hint("cart", priced("1 ")))
		w.check(w.Node(0).Drain(w.ctx))
		w.Restart(0)
		time.Sleep(time.Second)
		w.want("log", 0, "newnew") // the second instance follows the rollback of the paused call
	})
}

func TestCallFollowsMessageBehindFullQueue(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		element := func(ctx context.Context, c *cell) error { return c.cell("b").Single(ctx, w.script(nil)) }
		queue := cajun.QueueOf(w.cell("b").Single)
		w.check(queue.Pause(w.ctx))
		w.do("a", element, element, element)
		w.do("a", call("b", note("1 ")))
		if status, err := queue.Status(w.ctx); err != nil || status.Length != 1 {
			w.Errorf("the status is %+v (%v), want one element", status, err)
		}
		w.do("a", tell("b", note("2 ")))
		time.Sleep(time.Minute)
		w.do("a", call("b", note("3 ")))
		w.want("b", 0, "1 2 3 ")
	})
}

func toAll(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return cajun.SendAll(ctx, seamsv1cajun.CellPid.Tell, c.w.script(all(steps...)), cajun.Keys{key})
	}
}

func TestOwnMessagesKeepOrderAroundSendAll(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("a", tell("a", failFor(100*time.Millisecond), note("1")), toAll("a"), tell("a", note("2")))
		time.Sleep(time.Minute)
		w.want("a", 0, "12")
	})
}

// TestDrainTakesAwaitedMessage has a drain that waits for a handler, which waits for the sender of a message to the same shard.
func TestDrainTakesAwaitedMessage(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		sender := w.on(0)
		slow := w.on(1)
		receiver := slow + "/receiver"
		began := time.Now()
		together(func() { w.do(slow, pause(100*time.Millisecond), read(sender)) }, func() {
			time.Sleep(10 * time.Millisecond)
			w.check(w.Node(1).Drain(w.ctx))
		}, func() {
			time.Sleep(50 * time.Millisecond)
			w.do(sender, tell(receiver, note("1")))
			w.do(sender, call(receiver, note("2")))
			if time.Since(began) > 3*time.Second {
				w.Errorf("the calls have taken %v", time.Since(began))
			}
		})
		w.want(receiver, 0, "12")
	})
}

func TestSendAllOutlastsFullStore(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		fillStore := sync.OnceFunc(func() { w.store.fullCommits.Store(1) })
		w.do("a", toAll("b", func(context.Context, *cell) error { fillStore(); return nil }, failFor(100*time.Millisecond), add(1)))
		time.Sleep(time.Minute)
		w.want("b", 1, "")
	})
}

// TestOlderTransactionsStarveNoMessage has a transaction that runs again and again until a message is handled.
func TestOlderTransactionsStarveNoMessage(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("b", put("x"))
		together(func() {
			w.do("old", call("b", func(ctx context.Context, c *cell) error {
				w.store.failedReads.Store(1 - c.state.Value)
				return errOf(c.items.Items.Get(ctx, "x"))
			}))
		}, func() { w.do("a", tell("b", read("c"), pause(300*time.Millisecond), add(1))) })
	})
}

func TestShortTimeoutBehindOwnSendAll(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		hurried := func(ctx context.Context, c *cell) error {
			ctx, cancel := context.WithTimeout(ctx, time.Millisecond)
			defer cancel()
			_ = read("b")(ctx, c) // the handler can do without it
			return nil
		}
		w.do("a", toAll("a", hurried, add(1)), tell("b", add(1)))
		time.Sleep(time.Second)
		w.want("b", 1, "")
	})
}

func TestPausedCallsStarveNoOtherSender(t *testing.T) {
	withCells(t, "", 3, func(w *cells) {
		w.do("cart", put("x"))
		w.store.failedReads.Store(1000)
		var calls []func()
		for i := range 3 {
			pid := seamsv1cajun.NewCellPid(w.Node(i), "cart")
			w.check(pid.Tell(w.ctx, w.script(all(pause(400*time.Millisecond), priced("x")))))
			calls = append(calls, func() { w.check(errOf(pid.Do(w.ctx, w.script(nil)))) })
		}
		together(append(calls, func() {
			time.Sleep(time.Second)
			w.do("other", outside("cart"))
			w.store.failedReads.Store(0)
		})...)
		w.want("cart", 0, "xxx")
	})
}

// TestSendAllToFullMailboxIsInTheDeadlock has a call that waits for a SendAll of its own actor, whose mailbox has refused that.
func TestSendAllToFullMailboxIsInTheDeadlock(t *testing.T) {
	const capacity = 2
	withCells(t, "", 1, func(w *cells) {
		var done atomic.Int64
		after := func(d time.Duration) func() {
			return func() {
				time.Sleep(d)
				err := cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return w.try(ctx, "a", outside("b"), add(1)) })
				if !errors.Is(err, cajun.ErrMailboxFull) { // a call that has given way may find no room
					w.check(err)
					done.Add(1)
				}
			}
		}
		calls := slices.Repeat([]func(){after(time.Millisecond)}, 2*capacity)
		began := time.Now()
		together(append(calls, after(11*time.Millisecond), func() { w.do("a", pause(10*time.Millisecond), toAll("a"), tell("b", note("first"))) })...)
		if took := time.Since(began); took > 5*time.Second || done.Load() == 0 {
			w.Errorf("%d calls have taken %v", done.Load(), took)
		}
		w.want("a", done.Load(), "")
		w.want("b", 0, "first")
	}, extend.WithConfig(func(c *engine.Config) error {
		for i, h := range c.Hosts {
			kind := *h.Kind
			kind.MailboxCapacity, c.Hosts[i].Kind = capacity, &kind
		}
		return nil
	}))
}

// TestCalledHandlerGivesWayWithoutCancellation has called handlers that the end of their root's context does not reach, as when a link
// loses it. The awaited message is behind a SendAll whose receiver needs their actor.
func TestCalledHandlerGivesWayWithoutCancellation(t *testing.T) {
	detached := func(f handler) handler {
		return func(ctx context.Context, c *cell) error { return f(context.WithoutCancel(ctx), c) }
	}
	second := func(ctx context.Context, c *cell) error {
		if c.state.Notes != "1" { // also in a run that is undone
			c.w.Error("the call has passed the message")
		}
		return note("2")(ctx, c)
	}
	for name, nodes := range map[string]int{"one node": 1, "two nodes": 2} {
		withCells(t, name+", the holder follows", nodes, func(w *cells) {
			root := w.on(0)
			sender := w.on(nodes - 1)
			receiver := w.on(0)
			w.do(sender, toAll("other", pause(50*time.Millisecond), outside(sender)), tell(receiver, note("1")))
			w.do(root, detached(call(sender, call(receiver, second))))
			w.want(receiver, 0, "12")
		})
		withCells(t, name+", the holder calls the follower", nodes, func(w *cells) {
			root := w.on(0)
			holder := w.on(nodes - 1)
			sender := w.on(0)
			receiver := w.on(0)
			w.do(sender, toAll("other", pause(50*time.Millisecond), outside(holder)), tell(receiver, note("1")))
			w.do(root, detached(call(holder, detached(call(sender, call(receiver, second))))))
			w.want(receiver, 0, "12")
		})
	}
}

// TestAcceptedMessageOutlastsManyDeadlocks has a client's message that gives way again and again, although the awaited message does not
// need its end. That one is behind a SendAll whose receiver calls the sender often.
func TestAcceptedMessageOutlastsManyDeadlocks(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		var runs atomic.Int64
		count := func(context.Context, *cell) error { runs.Add(1); return nil }
		calls := slices.Repeat([]handler{pause(20 * time.Millisecond), outside("sender")}, 300)
		w.do("sender", toAll("other", calls...), tell("receiver", note("1")))
		w.check(w.cell("sender").Tell(w.ctx, w.script(all(count, call("receiver", note("2"))))))
		w.do("sender") // it follows the message, which then runs again without long pauses
		w.want("receiver", 0, "12")
		if runs.Load() <= 40 {
			w.Errorf("the message has run only %d times", runs.Load())
		}
	})
}
