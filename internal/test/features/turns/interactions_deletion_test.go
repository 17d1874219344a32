package turns

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

func TestDeletionKeepsRetriedMessages(t *testing.T) {
	for name, deletion := range map[string]func(*cells){
		"handler":     func(w *cells) { w.do("from", remove) },
		"transaction": func(w *cells) { w.undone(false, "from", remove); w.do("admin", call("from", remove)) },
	} {
		withCells(t, name, 1, func(w *cells) {
			away := failFor(3 * time.Minute)
			w.do("from", note("old"), tell("to", away, add(1)), tell("from", away, add(10)))
			time.Sleep(2 * time.Minute)
			deletion(w)
			w.Crash(0)
			time.Sleep(5 * time.Minute)
			w.want("to", 1, "")
			w.want("from", 10, "")
		})
	}
	withCells(t, "by the retried message", 1, func(w *cells) {
		w.do("a", tell("a", failFor(2*time.Minute), call("runs", add(1)), remove))
		time.Sleep(10 * time.Minute)
		w.want("runs", 1, "")
	})
	withCells(t, "too many", 1, func(w *cells) {
		for i := range 33 {
			w.do("from", add(1), tell(fmt.Sprint(i), fail))
		}
		time.Sleep(2 * time.Minute)
		harness.WantError(w, w.try(w.ctx, "from", remove), "33 of its messages")
		w.want("from", 33, "")
	})
}

func TestDeletionKeepsQueuedProcesses(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		for range 8 {
			w.check(w.cell("a").Run(w.ctx, w.script(call("runs", add(1)))))
		}
		time.Sleep(70 * time.Second)
		w.do("a", remove)
		time.Sleep(8 * time.Minute)
		w.want("runs", 8, "")
	})
}

func TestDeletionKeepsProcessesBehindAnother(t *testing.T) {
	start := func(w *cells, n int) {
		for range n {
			w.check(w.cell("a").Flow(w.ctx, w.script(call("runs", add(1)))))
		}
	}
	for name, rest := range map[string]time.Duration{"at once": 0, "later": time.Second} {
		withCells(t, name, 1, func(w *cells) {
			start(w, 20)
			time.Sleep(rest)
			w.do("a", remove)
			w.Crash(0)
			w.do("a", add(1))
			time.Sleep(time.Minute)
			w.want("runs", 19, "") // the first one has ended
		})
	}
	withCells(t, "too many", 1, func(w *cells) {
		start(w, 40)
		harness.WantError(w, w.try(w.ctx, "a", remove), "39 of its messages")
	})
}

func TestWritesAfterDelete(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		harness.WantError(w, w.try(w.ctx, "a", remove, put("x")), "the row is not stored")
		harness.WantError(w, w.try(w.ctx, "a", remove, later(add(1))), "the timer is not stored")
		w.do("a", add(5))
		harness.WantError(w, w.try(w.ctx, "a", remove, add(1), tell("a", note("wrong"))), "has changed the state after Self.Delete")
		harness.WantError(w, w.try(w.ctx, "b", call("a", remove, add(1))), "has changed the state after Self.Delete")
		w.want("a", 5, "")
		w.do("a", add(1), remove, add(-6), tell("a", note("anew"))) // to clear the state is no loss
		w.want("a", 0, "anew")
	})
}

func TestNewTenantInheritsNoDelay(t *testing.T) {
	for name, isCleared := range map[string]bool{"with elements": false, "without elements": true} {
		withCells(t, name, 1, func(w *cells) {
			pid := w.cell("t/a")
			w.check(pid.Work(w.ctx, w.script(func(context.Context, *cell) error { return cajun.RetryAllIn(errPlanned, 20*time.Hour) })))
			time.Sleep(time.Second)
			if isCleared {
				w.check(cajun.QueueOf(pid.Work).Clear(w.ctx))
				time.Sleep(5 * time.Minute)
			}
			w.check(w.Node(0).Home("tenant", "t").Delete(w.ctx))
			w.check(pid.Work(w.ctx, w.script(add(1))))
			time.Sleep(time.Second)
			w.want("t/a", 1, "")
		})
	}
}

func TestNewTenantInheritsNoPauseAndNoRate(t *testing.T) {
	for name, prepare := range map[string]func(*cells, seamsv1cajun.CellPid){
		"pause": func(w *cells, pid seamsv1cajun.CellPid) { w.check(cajun.QueueOf(pid.Run).Pause(w.ctx)) },
		"rate":  func(*cells, seamsv1cajun.CellPid) {},
	} {
		withCells(t, name, 1, func(w *cells) {
			pid := w.cell("t/a")
			prepare(w, pid)
			for range 3 {
				w.check(pid.Run(w.ctx, w.script(add(10))))
			}
			time.Sleep(time.Second)
			w.check(w.Node(0).Home("tenant", "t").Delete(w.ctx))
			w.check(pid.Run(w.ctx, w.script(add(1))))
			time.Sleep(time.Second)
			w.want("t/a", 1, "")
		})
	}
}

// fillQueue adds elements that each add 1 to the queue of the actor itself.
func fillQueue(n int) handler {
	work := func(ctx context.Context, c *cell) error { return c.cell(c.Key()).Work(ctx, c.w.script(add(1))) }
	return all(slices.Repeat([]handler{work}, n)...)
}

func unschedule(key, name string) handler {
	return func(ctx context.Context, c *cell) error { return cajun.Unschedule(ctx, c.cell(key), name) }
}

func TestRemovedTimerLeavesQueue(t *testing.T) {
	for name, cancel := range map[string]func(*cells){
		"outside":       func(w *cells) { w.check(cajun.Unschedule(w.ctx, w.cell("a"), "t")) },
		"handler":       func(w *cells) { w.do("a", unschedule("a", "t")) },
		"another actor": func(w *cells) { w.do("b", unschedule("a", "t")); time.Sleep(time.Second) },
		"deletion":      func(w *cells) { w.do("a", remove) },
	} {
		withCells(t, name+", front and backlog", 1, func(w *cells) {
			pid := w.cell("a")
			w.check(cajun.QueueOf(pid.Work).Pause(w.ctx))
			w.check(cajun.Schedule(w.ctx, pid.Work, w.script(note("old ")), cajun.Timer{Name: "t", Every: 100 * time.Millisecond}))
			time.Sleep(10 * time.Second)
			w.do("a", fillQueue(20))
			cancel(w)
			w.check(cajun.Schedule(w.ctx, pid.Work, w.script(note("new ")), cajun.Timer{Name: "t"}))
			time.Sleep(time.Second)
			w.do("a", unschedule("a", "other"))
			w.undone(false, "a", unschedule("a", "t"))
			w.Crash(0)
			w.check(cajun.QueueOf(w.cell("a").Work).Resume(w.ctx))
			time.Sleep(10 * time.Second)
			w.want("a", 20, "new ")
		})
		withCells(t, name+", retried", 1, func(w *cells) {
			w.check(cajun.Schedule(w.ctx, w.cell("a").Work, w.script(all(failFor(3*time.Minute), note("old "))), cajun.Timer{Name: "t"}))
			time.Sleep(2 * time.Minute)
			cancel(w)
			time.Sleep(5 * time.Minute)
			w.want("a", 0, "")
		})
		withCells(t, name+", process", 1, func(w *cells) {
			w.check(w.cell("a").Run(w.ctx, w.script(nil)))
			w.check(cajun.Schedule(w.ctx, w.cell("a").Run, w.script(note("old ")), cajun.Timer{Name: "t", After: time.Second}))
			time.Sleep(10 * time.Second)
			cancel(w)
			time.Sleep(2 * time.Minute)
			w.want("a", 0, "")
		})
	}
}

func TestUnschedulePassesFullQueue(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.check(cajun.QueueOf(w.cell("a").Single).Pause(w.ctx))
		w.check(cajun.Schedule(w.ctx, w.cell("a").Tell, w.script(note("expired")), cajun.Timer{Name: "t", After: time.Minute}))
		element := func(ctx context.Context, c *cell) error { return c.cell("a").Single(ctx, w.script(add(1))) }
		w.do("b", element, element, element)
		time.Sleep(time.Minute - 100*time.Millisecond)
		w.do("b", unschedule("a", "t"))
		time.Sleep(time.Minute)
		w.check(cajun.QueueOf(w.cell("a").Single).Resume(w.ctx))
		time.Sleep(time.Minute)
		w.want("a", 3, "")
	})
}

func TestLimitOfRemovedTimers(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	for timers, isRefused := range map[int]bool{1: false, 200: true} {
		withCells(t, fmt.Sprint(timers), 1, func(w *cells) {
			pid := w.cell("a")
			w.check(cajun.QueueOf(pid.Work).Pause(w.ctx))
			w.do("a", fillQueue(20))
			for i := range timers {
				w.check(cajun.Schedule(w.ctx, pid.Work, w.script(nil), cajun.Timer{Name: fmt.Sprint(i)}))
			}
			time.Sleep(time.Second)
			var err error
			for n := 0; err == nil && n < 2*storedtask.MaxRemovedTimers; n += 32 {
				var steps []handler
				for i := range 32 {
					steps = append(steps, unschedule("a", fmt.Sprint("other", n+i)))
				}
				err = w.try(w.ctx, "a", steps...)
			}
			if strings.Contains(fmt.Sprint(err), "other removed timers") != isRefused {
				w.Errorf("the error is %v, want the limit: %t", err, isRefused)
			}
		})
	}
}

func TestOperatorKeepsSentMessages(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("from", add(1), tell("to", failFor(3*time.Minute), add(1)))
		time.Sleep(2 * time.Minute)
		w.check(errOf(extend.Engine(w.Node(0)).Admin().DeleteActor(w.ctx, &adminv1.DeleteActorRequest{Kind: seamsv1cajun.CellKind, Key: "from"})))
		time.Sleep(5 * time.Minute)
		w.want("from", 0, "")
		w.want("to", 1, "")
	})
}
