package turns

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/actor"
)

// A visitor is an actor without a state and without a declared level that has OnPassivate.
type visitor struct{ *cell }

func (v visitor) OnPassivate(ctx context.Context) error { return v.hook(ctx, v.w.onPassivate) }

var (
	visitorKind = &cajun.Kind{Name: "seams.v1.Visitor", Shards: 8, IdleTimeout: time.Minute}
	visitorDo   = cajun.NewMethod[script, *seamsv1.State](visitorKind, "Do", cajun.MethodOptions{})
	visitorTell = cajun.NewOneWay[script](visitorKind, "Tell", cajun.MethodOptions{})
)

// withVisitors is withCells for a cluster that also hosts visitors.
func withVisitors(t *testing.T, name string, nodes int, f func(*cells)) {
	var world atomic.Pointer[cells]
	host := cajun.Host(visitorKind, func(self *cajun.Self) (visitor, error) {
		return visitor{&cell{Self: self, state: new(seamsv1.State), w: world.Load()}}, nil
	}, cajun.Handle(visitorDo, visitor.Do), cajun.HandleOneWay(visitorTell, visitor.Tell))
	withCells(t, name, nodes, func(w *cells) {
		world.Store(w)
		f(w)
	}, host)
}

func (w *cells) visit(ctx context.Context, key string, steps ...handler) error {
	return errOf(visitorDo.Call(ctx, cajun.NewPid(w.Node(0), visitorKind, key), w.script(all(steps...))))
}

// visits is call for a visitor.
func visits(key string, steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		return errOf(visitorDo.Call(ctx, cajun.NewPid(c.Self, visitorKind, key), c.w.script(all(steps...))))
	}
}

// saver has a state, and OnPassivate.
type saver struct{}

func (saver) OnPassivate(context.Context) error { return nil }

func TestStateRefusesOnPassivate(t *testing.T) {
	const reason = "an actor with a state cannot have OnPassivate"
	kind := &cajun.Kind{Name: "seams.v1.Saver", Shards: 1}
	get := cajun.NewMethod[script, script](kind, "Get", cajun.MethodOptions{})

	_, err := cajun.Start(t.Context(), cajun.HostWithState(kind, func(*cajun.Self, *seamsv1.State) (saver, error) { return saver{}, nil },
		cajun.Handle(get, func(_ saver, _ context.Context, s script) (script, error) { return s, nil })))
	for _, text := range []string{reason, "store_within", "self.Context()"} {
		harness.WantError(t, err, text)
	}

	behindInterface := cajun.HostWithState(kind, func(*cajun.Self, *seamsv1.State) (any, error) { return saver{}, nil },
		cajun.Handle(get, func(_ any, _ context.Context, s script) (script, error) { return s, nil }))
	withCells(t, "behind an interface", 1, func(w *cells) {
		w.wantRefusal(errOf(get.Call(w.ctx, cajun.NewPid(w.Node(0), kind, "a"), new(seamsv1.Script))), reason)
	}, behindInterface)
}

func TestOnPassivateIsTransaction(t *testing.T) {
	goodbye := all(call("lobby", add(1)), tell("log", note("left")))
	ends := map[string]func(*cells){
		"Passivate": func(w *cells) { w.check(w.visit(w.ctx, "v", leave)) },
		"idle":      func(w *cells) { w.check(w.visit(w.ctx, "v")) },
		"deletion":  func(w *cells) { w.check(w.visit(w.ctx, "v", remove)) },
		"deletion in a transaction": func(w *cells) {
			w.do("admin", call("lobby", add(0)), visits("v", remove), call("lobby", note("")))
		},
	}
	for name, end := range ends {
		for nodes := 1; nodes <= 2; nodes++ {
			withVisitors(t, fmt.Sprint(name, " ", nodes), nodes, func(w *cells) {
				w.onPassivate["v"] = goodbye
				end(w)
				time.Sleep(5 * time.Minute)
				w.want("lobby", 1, "")
				w.want("log", 0, "left")
			})
		}
		withVisitors(t, name+" fails", 2, func(w *cells) {
			w.onPassivate["v"] = all(goodbye, fail)
			end(w)
			time.Sleep(5 * time.Minute)
			w.log.Want(w, "OnPassivate failed")
			w.want("lobby", 0, "")
			w.want("log", 0, "")
		})
	}

	withVisitors(t, "undone deletion", 2, func(w *cells) {
		var events atomic.Int32
		w.onPassivate["v"] = all(goodbye, func(ctx context.Context, _ *cell) error { return actor.AfterCommit(ctx, func() { events.Add(1) }) })
		harness.WantError(w, w.try(w.ctx, "admin", visits("v", remove), fail), "planned")
		time.Sleep(time.Second)
		w.want("lobby", 0, "")
		w.want("log", 0, "")
		w.do("admin", visits("v", remove))
		time.Sleep(time.Second)
		if events.Load() != 1 {
			w.Errorf("%d events were published, want 1", events.Load())
		}
	})
}

// TestOnPassivateLosesNoFlush has a hook that clears what it has flushed, and writers that want an actor which it has read.
func TestOnPassivateLosesNoFlush(t *testing.T) {
	for _, key := range []string{"a", "b", "c", "d"} { // on both nodes
		withVisitors(t, key, 2, func(w *cells) {
			w.onPassivate["v"] = all(read(key), pause(100*time.Millisecond), func(ctx context.Context, c *cell) error {
				err := call("total", add(c.state.Value))(ctx, c)
				if err == nil {
					c.state.Value = 0
				}
				return err
			}, pause(100*time.Millisecond))
			together(func() {
				w.do("older", pause(time.Millisecond), read("other"), pause(150*time.Millisecond), call(key, add(1)))
			},
				func() { time.Sleep(10 * time.Millisecond); w.check(w.visit(w.ctx, "v", add(7), leave)) },
				func() { time.Sleep(50 * time.Millisecond); w.do(key, add(1)) })
			time.Sleep(time.Second)
			w.want("total", 7, "")
			w.want(key, 2, "")
		})
	}
}

// TestOnPassivateRunsAgain has an actor whose node dies between the read of the hook and its commit.
func TestOnPassivateRunsAgain(t *testing.T) {
	for name, end := range map[string]handler{"Passivate": leave, "deletion": remove} {
		withVisitors(t, name, 3, func(w *cells) {
			w.check(w.visit(w.ctx, "v"))
			victim := (w.Owner(cajun.NewPid(w.Node(0), visitorKind, "v")) + 1) % 3
			if victim == 0 {
				victim = 1
			}
			price := w.on(victim)

			var runs atomic.Int32
			w.onPassivate["v"] = all(count(&runs), call(price, add(1)), pause(900*time.Millisecond), read(price), call("lobby", add(1)))
			together(func() { w.check(w.visit(w.ctx, "v", end)) }, func() { time.Sleep(100 * time.Millisecond); w.Kill(victim) })
			time.Sleep(time.Minute)
			w.want("lobby", 1, "")
			w.want(price, 1, "")
			if runs.Load() < 2 {
				w.Error("the kill has missed the hook")
			}
		})
	}
}

func count(runs *atomic.Int32) handler {
	return func(context.Context, *cell) error { runs.Add(1); return nil }
}

func TestOnPassivateDoesNotKeepItsActor(t *testing.T) {
	for name, comeBack := range map[string]func(context.Context, cajun.Pid, script) error{
		"message": visitorTell.Send,
		"timer": func(ctx context.Context, own cajun.Pid, s script) error {
			send := func(ctx context.Context, s script) error { return visitorTell.Send(ctx, own, s) }
			return cajun.Schedule(ctx, send, s, cajun.Timer{Name: "back", After: time.Second})
		},
	} {
		hook := func(handed *atomic.Int32) handler {
			return func(ctx context.Context, c *cell) error {
				return comeBack(ctx, cajun.NewPid(c.Self, visitorKind, c.Key()), c.w.script(count(handed)))
			}
		}
		withVisitors(t, name, 1, func(w *cells) {
			var activations, handed atomic.Int32
			w.onActivate["v"], w.onPassivate["v"] = count(&activations), hook(&handed)
			w.check(w.visit(w.ctx, "v"))
			time.Sleep(30 * time.Minute)
			w.log.Want(w, "would activate its own actor again")
			if activations.Load() != 1 || handed.Load() != 0 {
				w.Errorf("one call has caused %d activations and %d messages", activations.Load(), handed.Load())
			}
		})
		withVisitors(t, name+" before a move", 1, func(w *cells) {
			var handed atomic.Int32
			w.onPassivate["v"] = hook(&handed)
			w.check(w.visit(w.ctx, "v"))
			w.check(w.Node(0).Drain(w.ctx))
			w.Restart(0)
			time.Sleep(30 * time.Minute)
			if handed.Load() != 1 {
				w.Errorf("the hook has handed its data over %d times, want once", handed.Load())
			}
		})
	}
}

func TestOnPassivateAtLastHost(t *testing.T) {
	for _, delay := range []time.Duration{0, time.Second} {
		withVisitors(t, delay.String(), 1, func(w *cells) {
			var made atomic.Int64
			w.do("lobby")
			for i := range 20 {
				key := fmt.Sprint("v", i)
				w.onPassivate[key] = func(ctx context.Context, c *cell) error {
					time.Sleep(delay)
					err := call("lobby", add(1))(ctx, c)
					if errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
						w.Errorf("the call of the hook has waited until its deadline: %v", err)
					}
					made.Add(1)
					return tell("log", add(1))(ctx, c)
				}
				w.check(w.visit(w.ctx, key))
			}

			began := time.Now()
			w.check(w.Node(0).Drain(w.ctx))
			if took := time.Since(began); took > delay+2*time.Second || made.Load() < 20 {
				w.Errorf("the drain has taken %v, and %d calls of hooks have returned", took, made.Load())
			}
			w.Restart(0)
			time.Sleep(time.Minute)
			w.want("log", 20, "")
		})
	}
}

// TestCrashOfStatelessActorIsNoAnswer has a payment that passes an actor whose calls are not retried.
func TestCrashOfStatelessActorIsNoAnswer(t *testing.T) {
	for _, viaFunction := range []bool{false, true} {
		withVisitors(t, fmt.Sprint("Atomically ", viaFunction), 3, func(w *cells) {
			payer := w.on(0)
			teller := ""
			for i := 0; teller == "" || w.Owner(cajun.NewPid(w.Node(0), visitorKind, teller)) == 0; i++ {
				teller = fmt.Sprint("teller", i)
				w.check(w.visit(w.ctx, teller))
			}
			victim := w.Owner(cajun.NewPid(w.Node(0), visitorKind, teller))

			var runs atomic.Int32
			pass := all(count(&runs), pause(time.Second), call("payee", add(1)))
			together(func() {
				if !viaFunction {
					w.check(w.try(cajun.WithIdempotencyKey(w.ctx, "order"), payer, add(-1), visits(teller, pass)))
					return
				}
				w.check(cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
					return errors.Join(w.try(ctx, payer, add(-1)), w.visit(ctx, teller, pass))
				}))
			}, func() { time.Sleep(500 * time.Millisecond); w.Kill(victim) })

			w.want(payer, -1, "")
			w.want("payee", 1, "")
			if runs.Load() < 2 {
				w.Error("the kill has missed the call")
			}
		})
	}
}
