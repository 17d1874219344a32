package turns

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/actor"
)

// undone runs calls of one actor in a transaction that fails, or in a preview.
func (w *cells) undone(isPreview bool, key string, calls ...handler) {
	f := func(ctx context.Context) error {
		for _, c := range calls {
			_ = w.try(ctx, key, c) // some fail
		}
		return nil
	}
	if isPreview {
		w.check(errOf(cajun.Preview(w.ctx, w.Node(0), "what if", f)))
		return
	}
	harness.WantError(w, cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return errors.Join(f(ctx), errPlanned) }), "planned")
}

func TestHookStoresNothingUnderLock(t *testing.T) {
	panics := func(context.Context, *cell) error { panic(errPlanned) }
	for name, calls := range map[string][]handler{"deletion": {remove}, "panic": {add(-70), panics, add(0)}} {
		for _, isPreview := range []bool{false, true} {
			withCells(t, fmt.Sprint(name, " ", isPreview), 1, func(w *cells) {
				w.onActivate["account"], w.onPassivate["account"] = read("bank"), read("bank")
				w.do("account", add(100), tell("bank"))
				w.undone(isPreview, "account", calls...)
				w.Advance(5 * time.Minute)
				w.want("account", 100, "")
			})
		}
	}
}

func TestHookBelongsToTransaction(t *testing.T) {
	for nodes := 1; nodes <= 2; nodes++ {
		withCells(t, fmt.Sprint("OnPassivate on ", nodes), nodes, func(w *cells) {
			w.onPassivate["user"], w.onPassivate["nobody"] = tell("room", note("left ")), tell("room", note("wrong "))
			w.do("user", add(1))
			w.undone(false, "user", remove)
			w.undone(true, "nobody", remove)
			w.do(w.on(nodes-1-w.Owner(w.cell("user"))), call("user", remove))
			time.Sleep(time.Second)
			w.want("room", 0, "left ")
			w.want("user", 0, "")
		})
	}
	withCells(t, "OnActivate", 1, func(w *cells) {
		w.onActivate["user"] = later(note("tick"))
		w.do("admin", call("user", remove), call("user", add(5)))
		time.Sleep(2 * time.Second)
		w.want("user", 5, "tick")
	})
}

func TestLostActivationRunsAgain(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		price := w.on(0)
		w.onActivate["cart"] = later(note("tick"))
		w.want("cart/x", 0, "")
		if w.Owner(w.cell("cart/x")) == 0 {
			price = w.on(1)
		}
		// The price changes between the read and the commit, which also has the timer.
		together(func() { w.do("cart", read(price), pause(500*time.Microsecond), add(1)) }, func() { w.do(price, add(1)) })
		time.Sleep(2 * time.Second)
		w.want("cart", 1, "tick")
	})
}

func TestHookPublishes(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		var events atomic.Int32
		w.onPassivate["a"] = func(ctx context.Context, _ *cell) error { return actor.AfterCommit(ctx, func() { events.Add(1) }) }
		w.do("a", add(1), leave)
		w.undone(false, "a", remove)
		w.do("b", call("a", remove))
		time.Sleep(time.Second)
		if events.Load() != 2 {
			w.Errorf("%d events were published, want 2", events.Load())
		}
	})
}

func TestOnPassivateTakesNoDeletionBack(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.onPassivate["a"] = all(add(7), later(add(1)), tell("log", note("left")))
		w.do("a", add(1), note("secret"))
		w.do("a", remove)
		time.Sleep(2 * time.Second)
		w.want("a", 0, "")
		w.want("log", 0, "left")
		w.log.Want(w, "OnPassivate has changed the state of a deleted actor")
		w.log.Want(w, "OnPassivate has set a timer")
	})
}

func TestOnUndoHasNoEffects(t *testing.T) {
	for reason, effect := range map[string]handler{"has sent a message": tell("b", add(1)), "has changed the state": add(10), "field state": replaceState} {
		withCells(t, reason, 1, func(w *cells) {
			w.onUndo["a"], w.onPassivate["a"] = effect, note(".")
			harness.WantError(w, w.try(w.ctx, "a", add(1), fail), "planned")
			harness.WantError(w, w.try(w.ctx, "a"), reason)
			time.Sleep(time.Second)
			w.want("b", 0, "")
			if got, err := w.cell("a").Get(w.ctx, w.script(nil)); err != nil || got.GetValue() != 0 {
				w.Errorf("the actor has %v, %v", got, err)
			}
		})
	}
}

func TestOnlyWritersStoreDefaults(t *testing.T) {
	get := func(ctx context.Context, w *cells, key string, steps ...handler) error {
		return errOf(w.cell(key).Get(ctx, w.script(all(steps...))))
	}
	for name, use := range map[string]func(*cells){
		"read":       func(w *cells) { w.check(get(w.ctx, w, "ann")) },
		"reads":      func(w *cells) { w.check(get(w.ctx, w, "ann", read("bob"), read("cay"))) },
		"inner read": func(w *cells) { w.do("bob", read("ann")) },
		"refusal":    func(w *cells) { harness.WantError(w, w.try(w.ctx, "ann", fail), "planned") },
		"message":    func(w *cells) { w.check(w.cell("ann").Tell(w.ctx, w.script(all(read("bob"), read("cay"), fail)))) },
		"hook":       func(w *cells) { w.check(get(w.ctx, w, "ann", leave)) },
		"Atomically": func(w *cells) {
			w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return errors.Join(get(ctx, w, "ann"), get(ctx, w, "bob")) }))
		},
	} {
		withCells(t, name, 1, func(w *cells) {
			w.onConstruct = func(c *cell) {
				if c.Key() == "ann" {
					c.state.Value = 9
				}
			}
			w.onPassivate["ann"] = tell("bob")
			wantListed := func(want bool) {
				if n, err := seamsv1cajun.CellsByValue(w.Node(0)).Is(9).Count(w.ctx); err != nil || n > 0 != want {
					w.Errorf("a query counts %d actors (%v), want one: %t", n, err, want)
				}
			}
			w.do("ann", remove)
			use(w)
			time.Sleep(time.Second)
			wantListed(false)
			harness.WantError(w, w.try(w.ctx, "ann", add(1), fail), "planned")
			w.want("ann", 9, "")
			w.do("ann")
			wantListed(true)
		})
	}
}

func TestHookDoesNotOutdateItsTransaction(t *testing.T) {
	keys := []string{"a", "b", "c", "d", "e", "f"}
	for name, transact := range map[string]func(*cells){
		"Atomically": func(w *cells) {
			w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) (err error) {
				for _, key := range keys {
					err = errors.Join(err, w.try(ctx, key, add(1)))
				}
				return err
			}))
		},
		"handler": func(w *cells) {
			var calls []handler
			for _, key := range keys {
				calls = append(calls, read(key), call(key, add(1)))
			}
			w.do("root", calls...)
		},
	} {
		withCells(t, name, 3, func(w *cells) {
			for _, key := range keys {
				w.onActivate[key] = all(later(tell("ticks", add(1))), func(_ context.Context, c *cell) error { c.held = c.state.GetValue; return nil })
			}
			transact(w)
			time.Sleep(1500 * time.Millisecond)
			w.want("a", 1, "")
			w.want("ticks", 6, "")
		})
	}
}

func TestPreviewKeepsWhatFailedActivationRead(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.onActivate["a"] = tell("log")
		var seen [2]int64
		together(func() {
			w.check(errOf(cajun.Preview(w.ctx, w.Node(0), "what if", func(ctx context.Context) error {
				for i := range seen {
					_ = w.try(ctx, "a", func(_ context.Context, c *cell) error { seen[i] = c.state.Value; return errPlanned })
					time.Sleep(100 * time.Millisecond)
				}
				return nil
			})))
		}, func() { time.Sleep(50 * time.Millisecond); w.do("a", add(1)) })
		if seen[0] != seen[1] {
			w.Errorf("one run has seen the values %v", seen)
		}
	})
}

// TestHookBehindOutstandingCalls has a hook that waits for the end of its node's calls to an actor, which waits for the hook.
func TestHookBehindOutstandingCalls(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.onActivate["cold"] = call("busy", add(1))
		w.do("sender", tell("busy", pause(50*time.Millisecond), call("cold")))
		time.Sleep(10 * time.Millisecond)
		began := time.Now()
		together(slices.Repeat([]func(){func() { w.do("busy") }}, guarantee.MaxOutstanding)...)
		if took := time.Since(began); took > 3*time.Second {
			w.Errorf("the calls have taken %v", took)
		}
	})
}

// TestHookBehindItsOwnCaller is the same, but the oldest of these calls needs the actor of the hook in each run.
func TestHookBehindItsOwnCaller(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.onPassivate["leaving"] = all(pause(50*time.Millisecond), call("busy"))
		w.do("leaving", leave)
		began := time.Now()
		together(append([]func(){func() { w.do("busy", call("leaving")) }}, slices.Repeat([]func(){func() { w.do("busy") }}, guarantee.MaxOutstanding)...)...)
		if took := time.Since(began); took > 5*time.Second {
			w.Errorf("the calls have taken %v", took)
		}
	})
}

// TestLaterTurnLosesNoGoodbye has a transaction right behind a deletion, whose commit collides with another one.
func TestLaterTurnLosesNoGoodbye(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		cart := w.on(0)
		price := w.on(1)
		w.do(cart, add(1))
		w.do(price, add(1))
		w.onPassivate[cart] = all(pause(20*time.Millisecond), tell("log", add(1)))
		together(func() { w.do(cart, remove) }, func() {
			w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
				return errors.Join(errOf(w.cell(price).Get(ctx, w.script(nil))), w.try(ctx, cart, add(1)))
			}))
		}, func() { time.Sleep(5 * time.Millisecond); w.do(price, add(1)) })
		time.Sleep(2 * time.Second)
		w.want("log", 1, "")
	})
}
