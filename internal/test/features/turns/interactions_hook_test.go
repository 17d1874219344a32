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
				w.onActivate["account"] = read("bank")
				w.do("account", add(100), tell("bank"))
				w.undone(isPreview, "account", calls...)
				w.Advance(5 * time.Minute)
				w.want("account", 100, "")
			})
		}
	}
}

func TestHookBelongsToTransaction(t *testing.T) {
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

func TestOnUndoHasNoEffects(t *testing.T) {
	for reason, effect := range map[string]handler{"has sent a message": tell("b", add(1)), "has changed the state": add(10), "field state": replaceState,
		"may only read": call("b", add(1))} {
		withCells(t, reason, 1, func(w *cells) {
			w.onUndo["a"] = effect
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
		"hook": func(w *cells) {
			w.onActivate["ann"] = all(call("bob"), tell("bob"))
			w.check(get(w.ctx, w, "ann"))
		},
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

// TestHookBehindOutstandingCalls has a hook that calls a busy actor, which waits for the hook.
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

// bonus pays a bonus with a call, unless the state says that it has.
func bonus(ctx context.Context, c *cell) error {
	if c.state.Notes != "" {
		return nil
	}
	return all(note("welcome"), call("wallet", add(1)))(ctx, c)
}

// TestCallsOfOnActivateCommitWithIt has the seams of the hook's transaction. In each one, the bonus is paid once.
func TestCallsOfOnActivateCommitWithIt(t *testing.T) {
	// once returns a hook that runs trouble after its first payment.
	once := func(trouble handler) handler {
		var runs atomic.Int32
		return all(bonus, func(ctx context.Context, c *cell) error {
			if runs.Add(1) > 1 {
				return nil
			}
			return trouble(ctx, c)
		})
	}
	unpaid := func(w *cells) { w.Helper(); time.Sleep(2 * time.Second); w.want("wallet", 0, "") }

	for name, first := range map[string]func(*cells){
		"read":       func(w *cells) { w.check(w.get(w.ctx, "a")) },
		"inner read": func(w *cells) { w.do("b", read("a")) },
		"message":    func(w *cells) { w.do("b", tell("a")) },
		"workflow":   func(w *cells) { w.check(w.cell("a").Run(w.ctx, w.script(nil))) },
		"watch": func(w *cells) {
			for _, err := range cajun.Watch(w.ctx, w.cell("a").Get, w.script(nil)) {
				w.check(err)
				break
			}
		},
		"error": func(w *cells) {
			w.onActivate["a"] = once(fail)
			harness.WantError(w, w.get(w.ctx, "a"), "planned")
			unpaid(w)
		},
		"panic": func(w *cells) {
			w.onActivate["a"] = once(func(context.Context, *cell) error { panic(errPlanned) })
			harness.WantError(w, w.get(w.ctx, "a"), "panicked")
			unpaid(w)
		},
		"refused state": func(w *cells) {
			w.onActivate["a"] = once(note("invalid"))
			harness.WantError(w, w.get(w.ctx, "a"), "rejected")
			unpaid(w)
		},
		"refused statement": func(w *cells) {
			w.onActivate["a"] = once(call("b", refused))
			harness.WantError(w, w.get(w.ctx, "a"), "constraint")
			unpaid(w)
		},
		"crash": func(w *cells) {
			w.onActivate["a"] = once(pause(time.Second))
			ctx, cancel := context.WithTimeout(w.ctx, 500*time.Millisecond)
			defer cancel()
			_ = w.get(ctx, "a") // its caller leaves
			w.Crash(w.Owner(w.cell("a")))
			time.Sleep(10 * time.Second)
		},
		"conflict": func(w *cells) {
			w.onActivate["a"] = all(read("price"), once(pause(20*time.Millisecond)))
			together(func() { w.do("b", hint("a", tell("log", add(1)))) }, func() { time.Sleep(15 * time.Millisecond); w.do("price", add(1)) })
			time.Sleep(time.Second)
			w.want("log", 1, "")
		},
		"conflict in a transaction": func(w *cells) {
			w.onActivate["a"] = all(read("price"), once(pause(20*time.Millisecond)))
			together(func() { w.do("b", add(1), read("a")) }, func() { time.Sleep(15 * time.Millisecond); w.do("price", add(1)) })
			w.want("b", 1, "")
		},
		"failed handler":     func(w *cells) { harness.WantError(w, w.try(w.ctx, "a", fail), "planned") },
		"failed transaction": func(w *cells) { w.undone(false, "a", add(1)) },
		"preview":            func(w *cells) { w.undone(true, "a", add(1)); unpaid(w) },
		"refusal in preview": func(w *cells) { w.undone(true, "a", fail, add(1)); unpaid(w) },
		"under a lock": func(w *cells) {
			w.onActivate["a"] = func(ctx context.Context, c *cell) error {
				if c.state.Value == 0 {
					return nil
				}
				return bonus(ctx, c)
			}
			w.undone(false, "a", add(1), fail, add(1))
			unpaid(w)
			w.do("b", call("wallet", note("")), call("a", add(1)), ignoring(call("a", fail)), call("a", add(-1)), read("wallet"))
		},
	} {
		for nodes := 1; nodes <= 3; nodes += 2 {
			withCells(t, fmt.Sprint(name, " ", nodes), nodes, func(w *cells) {
				w.onActivate["a"] = bonus
				first(w)
				time.Sleep(time.Second)
				w.wantStored("a", 0, "welcome")
				w.want("wallet", 1, "")
			})
		}
	}
}

func ignoring(step handler) handler {
	return func(ctx context.Context, c *cell) error { _ = step(ctx, c); return nil }
}

// TestRollbackEndsInstanceOfJoinedHook has a hook that changes only another actor.
func TestRollbackEndsInstanceOfJoinedHook(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.onActivate["a"] = call("registry", add(1))
		w.check(errOf(cajun.Preview(w.ctx, w.Node(0), "what if", func(ctx context.Context) error { return w.get(ctx, "a") })))
		w.want("registry", 0, "")
		w.want("a", 0, "")
		w.want("registry", 1, "")
	})
}

// TestJoinedHookBesideOtherCalls has a hook under a lock, whose call runs beside another one.
func TestJoinedHookBesideOtherCalls(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		w.onActivate["a"] = func(ctx context.Context, c *cell) error {
			if c.state.Value == 0 {
				return nil
			}
			return bonus(ctx, c)
		}
		w.do("root", call("a", add(1)), ignoring(call("a", fail)), func(ctx context.Context, c *cell) error {
			var errs [2]error
			together(func() { errs[0] = call("wallet", pause(time.Millisecond), add(10))(ctx, c) }, func() { errs[1] = call("a")(ctx, c) })
			return errors.Join(errs[:]...)
		})
		w.want("wallet", 11, "")
	})
}

func TestHookCannotCallWhatItsCallerHasChanged(t *testing.T) {
	withCells(t, "", 2, func(w *cells) {
		w.onActivate["a"] = bonus
		began := time.Now()
		harness.WantError(w, w.try(w.ctx, "root", call("wallet", add(10)), call("a")), "is in a deadlock")
		if took := time.Since(began); took > 2*time.Second {
			w.Errorf("the refusal has taken %v", took)
		}
		w.want("wallet", 0, "")
	})
}

// TestManyHooksChangeOneActor has activations whose transactions conflict.
func TestManyHooksChangeOneActor(t *testing.T) {
	withCells(t, "", 3, func(w *cells) {
		var calls []func()
		for i := range 30 {
			key := fmt.Sprint("user", i)
			w.onActivate[key] = all(read("wallet"), bonus)
			calls = append(calls, func() { w.check(w.get(w.ctx, key)) }, func() { w.do("admin"+key, read(key)) })
		}
		together(calls...)
		w.want("wallet", 30, "")
	})
}
