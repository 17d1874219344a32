package turns

import (
	"context"
	"fmt"
	"maps"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	seamsv1 "github.com/cajun-go/cajun/internal/test/support/gen/seams/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
)

// TestSelfOfAbandonedInstance uses the Self of an abandoned instance with a context that does not belong to its turn.
func TestSelfOfAbandonedInstance(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		trap := w.newTrap(1)
		instances := new(atomic.Int64)
		w.onConstruct = func(c *cell) {
			if c.Key() == "a" {
				instances.Add(1)
			}
		}

		refusals := make(chan map[string]error, 1)
		w.check(w.cell("a").Tell(w.ctx, w.script(func(_ context.Context, c *cell) error {
			hasBlocked := trap.block()
			ctx := context.Background()
			witness := c.cell("witness")
			request := w.script(add(1))
			if !hasBlocked {
				return errOf(witness.Do(c.Context(), request))
			}

			errs := map[string]error{
				"call":       errOf(witness.Do(ctx, request)),
				"message":    witness.Tell(ctx, request),
				"one-way":    witness.Hint(ctx, request),
				"timer":      cajun.Schedule(ctx, witness.Tell, request, cajun.Timer{Name: "t", After: time.Second}),
				"Atomically": cajun.Atomically(ctx, c.Self, func(context.Context) error { return nil }),
				"Delete":     c.Delete(ctx),
			}
			for _, err := range cajun.Watch(ctx, witness.Get, new(seamsv1.Script)) {
				errs["watch"] = err
				break
			}
			c.Passivate()
			refusals <- errs
			return nil
		})))
		time.Sleep(abandonTime)
		w.want("a", 0, "")
		w.want("witness", 1, "")

		instances.Store(0)
		trap.release()
		for name, err := range <-refusals {
			if !strings.Contains(fmt.Sprint(err), "has abandoned") || cajun.OutcomeOf(err) != guarantee.NotExecuted {
				w.Errorf("%s: the error is %v", name, err)
			}
		}
		time.Sleep(2 * time.Second)
		w.want("witness", 1, "")
		w.want("a", 0, "")
		if instances.Load() != 0 {
			w.Error("the abandoned instance has passivated the new one")
		}

		w.do("a", leave)
		time.Sleep(time.Second)
		w.want("a", 0, "")
		if instances.Load() != 1 {
			w.Error("the new instance cannot passivate itself")
		}
	})
}

// startCondition starts a process whose condition calls f when the value of its actor is at.
func startCondition(w *cells, key string, at int64, f func()) {
	w.process = func(p *cajun.Process[*cell]) error {
		cajun.Wait(p, "value", cajun.NoLimit, func(c *cell) (bool, bool) {
			if c.state.Value == at {
				f()
			}
			return true, c.state.Value == at
		})
		return p.Turn("add", add(1))
	}
	w.check(w.cell(key).Flow(w.ctx, new(seamsv1.Script)))
}

// storedWork has the ways to start stored work that adds 1 after it has passed a trap.
func storedWork() map[string]func(w *cells, key string, t *trap) {
	ways := map[string]func(*cells, string, *trap){
		"condition": func(w *cells, key string, t *trap) { startCondition(w, key, 0, func() { t.block() }) },
	}
	for _, name := range []string{"accepted message", "message of an actor", "SendAll", "element", "timer", "turn of a process"} {
		ways[name] = func(w *cells, key string, t *trap) {
			waysToRun[name](w, key, all(func(context.Context, *cell) error { t.block(); return nil }, add(1)))
		}
	}
	return ways
}

func (w *cells) resend(letter cajun.DeadLetter) {
	w.Helper()
	w.check(w.Node(0).Resend(w.ctx, letter))
	time.Sleep(2 * time.Minute)
}

func TestPassivateGivesUpStoredWork(t *testing.T) {
	for name, start := range storedWork() {
		withCells(t, name, 2, func(w *cells) {
			key := w.on(1)
			trap := w.newTrap(1)
			start(w, key, trap)
			time.Sleep(time.Minute)

			w.passivate(key)
			time.Sleep(2 * time.Minute)
			letter := w.wantDeadLetter("given up, because an operator has passivated the actor")
			w.want(key, 0, "")

			w.resend(letter)
			w.want(key, 1, "")
		})
	}
}

func TestProcessThatAlwaysHangs(t *testing.T) {
	for _, name := range []string{"turn of a process", "condition"} {
		withCells(t, name, 1, func(w *cells) {
			trap := w.newTrap(1000)
			storedWork()[name](w, "a", trap)
			time.Sleep(time.Hour)

			letter := w.wantDeadLetter("given up after 3 abandoned attempts")
			if runs := trap.runs.Load(); runs != 3 || !letter.NextAttempt.IsZero() {
				w.Errorf("after %d runs, the dead letter is %+v", runs, letter)
			}
			w.want("a", 0, "")

			trap.release()
			w.resend(letter)
			w.want("a", 1, "")
		})
	}

	withCells(t, "condition in the turns of calls", 1, func(w *cells) {
		trap := w.newTrap(1000)
		startCondition(w, "a", 1, func() { trap.block() })
		time.Sleep(time.Second)
		w.check(w.cell("a").Hint(w.ctx, w.script(add(1))))
		for range 10 {
			w.check(w.cell("a").Hint(w.ctx, w.script(note("x"))))
		}
		time.Sleep(2 * time.Hour)

		w.wantDeadLetter("given up after 3 abandoned attempts")
		if runs := trap.runs.Load(); runs != 3 {
			w.Errorf("the condition has run %d times", runs)
		}
		w.want("a", 1, strings.Repeat("x", 10))
	})
}

func (w *cells) everyMinute(key string, f handler) {
	w.Helper()
	w.check(cajun.Schedule(w.ctx, w.cell(key).Tell, w.script(f), cajun.Timer{Name: "t", Every: time.Minute}))
}

func TestPeriodicTimerThatHangs(t *testing.T) {
	withCells(t, "always", 1, func(w *cells) {
		trap := w.newTrap(1000)
		w.everyMinute("a", func(context.Context, *cell) error { trap.block(); return nil })
		time.Sleep(time.Hour)

		w.wantDeadLetter("given up after 3 abandoned attempts")
		w.log.Want(w, "cajun timers resume")
		if runs := trap.runs.Load(); runs != 3 {
			w.Errorf("the timer has run %d times", runs)
		}

		trap.release()
		w.check(errOf(extend.Engine(w.Node(0)).Admin().ChangeTimer(w.ctx, &adminv1.ChangeTimerRequest{
			Kind: seamsv1cajun.CellKind, Key: "a", Name: "t", Change: adminv1.TimerChange_TIMER_CHANGE_RESUME})))
		time.Sleep(5 * time.Minute)
		if runs := trap.runs.Load(); runs < 3+5 {
			w.Errorf("5 minutes after its resumption, the timer has run %d times", runs)
		}
	})

	withCells(t, "every other time", 1, func(w *cells) {
		trap := w.newTrap(1000)
		runs := new(atomic.Int64)
		w.everyMinute("a", func(context.Context, *cell) error {
			if runs.Add(1)%2 == 0 {
				trap.block()
			}
			return nil
		})
		time.Sleep(time.Hour)

		if hangs := trap.runs.Load(); hangs < 6 || w.countWarnings("cajun timers resume") != 0 {
			w.Errorf("the timer is paused after %d abandoned attempts that were not consecutive", hangs)
		}
	})
}

// TestOperatorSeesStuckCode also checks that a handler within its deadline is abandoned if its caller has left.
func TestOperatorSeesStuckCode(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		admin := extend.Engine(w.Node(0)).Admin()
		trap := w.newTrap(2)
		_ = w.try(w.ctx, "late", trap.hang)
		waysToRun["caller has left"](w, "left", trap.hang)

		busy, err := admin.ListActors(w.ctx, &adminv1.ListActorsRequest{Busy: true})
		w.check(err)
		overdue := map[string]string{}
		for _, a := range busy.GetActors() {
			overdue[a.GetKey()] = a.GetOverdue()
		}
		if !maps.Equal(overdue, map[string]string{"late": "the handler Do", "left": ""}) {
			w.Errorf("the overdue code is %v", overdue)
		}

		w.do("idle", add(1))
		for key, want := range map[string]string{"late": "the handler Do", "left": "the handler Do", "idle": ""} {
			reply, err := admin.PassivateActor(w.ctx, &adminv1.PassivateActorRequest{Kind: seamsv1cajun.CellKind, Key: key})
			if err != nil || reply.GetAbandoned() != want {
				w.Errorf("%s: the reply is %v, %v", key, reply, err)
			}
		}
		w.wantNoWork()
	})
}
