package recorded

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// putMany is the steps that give an actor more rows than one step of the background work deletes. It leaves their commits out.
func (w *recordedCells) putMany(key string) {
	w.step("many rows", func() (err error) {
		for page := 0; page < 12 && err == nil; page++ {
			var names []string
			for i := range 200 {
				names = append(names, fmt.Sprintf("r%04d", page*200+i))
			}
			_, err = w.cell(key).Do(w.ctx, w.script(put(names...)))
		}
		w.store.take()
		return err
	})
}

func deleteFrom(name string) handler {
	return func(ctx context.Context, c *cell) error { return c.items.From(name).DeleteAll(ctx) }
}

// failReads makes the next reads of rows fail.
func failReads(n int64) handler {
	return func(_ context.Context, c *cell) error { c.w.store.failedReads.Store(n); return nil }
}

func TestRows(t *testing.T) {
	record(t, exact, plain(), func(w *recordedCells) {
		w.do("rows without a state", "a", put("a", "b", "c", "d"))
		w.do("one is deleted", "a", func(ctx context.Context, c *cell) error { return c.items.Delete(ctx, "b") })
		w.do("a range is deleted", "a", deleteFrom("c"))
		w.putMany("a")
		w.do("a large range is deleted, and gets a row", "a", deleteFrom("r0100"), put("r2222"))
		w.putMany("b")
		w.do("the actor is deleted", "b", remove)
	})
}

func TestFailures(t *testing.T) {
	record(t, time.Second, plain(), func(w *recordedCells) {
		w.putMany("a")
		w.do("a range is deleted, and the next read fails", "a", deleteFrom("r0100"), failReads(1))
		w.changeQueue("b", "Work", adminv1.QueueChange_QUEUE_CHANGE_PAUSE)
		w.do("a backlog", "b", enqueue(80))
		w.passivate("b")
		w.store.failedReads.Store(1)
		w.racing().changeQueue("b", "Work", adminv1.QueueChange_QUEUE_CHANGE_RESUME)
		w.do("a timer", "c", later(cajun.Timer{Name: "t", After: 2 * time.Second}, add(1)))
		w.store.failedCommits.Store(1)
		w.wait("its commit fails", 3*time.Second)
	})
}

func TestRestart(t *testing.T) {
	p := plain()
	p.flow = waitForOne(9 * time.Minute)
	record(t, time.Minute, p, func(w *recordedCells) {
		w.do("a timer", "a", later(cajun.Timer{Name: "t", After: 9 * time.Minute}, add(1)))
		w.send("a process", w.cell("b").Flow, add(10))
		w.send("an element that fails", w.cell("c").Work, add(1), failing(1, 9*time.Minute))
		w.do("a message that fails", "d", tell("e", add(1), failing(1, 9*time.Minute)))
		w.step("restart", w.restart)
		w.wait("the work goes on", 8*time.Minute)
		w.putMany("f")
		w.step("the node stops before it has deleted rows", func() error {
			_, err := w.cell("f").Do(w.ctx, w.script(deleteFrom("r0100"), failReads(1<<30)))
			time.Sleep(10 * time.Millisecond)
			w.Kill(w.node)
			time.Sleep(time.Second)
			w.store.take() // the number of failed reads is random
			w.store.failedReads.Store(0)
			w.start()
			return err
		})
	})
}

// blocking does not end in its first runs.
func blocking(runs int64) handler {
	var begun atomic.Int64
	return func(ctx context.Context, c *cell) error {
		run := begun.Add(1)
		if run <= runs {
			return pause(time.Hour)(ctx, c)
		}
		return nil
	}
}

func TestCrashes(t *testing.T) {
	for name, begin := range map[string]func(w *recordedCells, f handler) error{
		"Timer": func(w *recordedCells, f handler) error {
			return errOf(w.cell("a").Do(w.ctx, w.script(later(cajun.Timer{Name: "t"}, f))))
		},
		"Message": func(w *recordedCells, f handler) error { return errOf(w.cell("a").Do(w.ctx, w.script(tell("b", f)))) },
		"Element": func(w *recordedCells, f handler) error { return w.cell("a").Work(w.ctx, w.script(f)) },
		"Process": func(w *recordedCells, f handler) error { return w.cell("a").Flow(w.ctx, w.script(f)) },
	} {
		t.Run(name, func(t *testing.T) {
			record(t, time.Minute, plain(), func(w *recordedCells) {
				w.step("the node crashes in two runs", func() error {
					running := make(chan struct{}, 3)
					err := begin(w, all(add(1), func(context.Context, *cell) error { running <- struct{}{}; return nil }, blocking(2)))
					for i := 0; i < 2 && err == nil; i++ {
						<-running
						time.Sleep(100 * time.Millisecond)
						err = w.crash()
					}
					return err
				})
			})
		})
	}
}

func TestEndedProcesses(t *testing.T) {
	record(t, time.Minute, plain(), func(w *recordedCells) {
		w.send("a process ends", w.cell("a").Flow, add(1))
		w.jump("half a day", day/2)
		w.send("another one ends", w.cell("a").Flow, add(1))
		w.passivate("a")
		w.jump("both are forgotten", 10*day)
	})
}

func TestDeadProcesses(t *testing.T) {
	p := plain()
	p.flow = func(process) error { time.Sleep(20 * time.Millisecond); return giveUp(context.Background(), nil) }
	record(t, ofProcesses, p, func(w *recordedCells) {
		w.step("as many dead processes as stay in memory", func() (err error) {
			for i := 0; i < 64 && err == nil; i++ {
				err = w.cell("a").Flow(w.ctx, w.script())
				time.Sleep(100 * time.Millisecond)
			}
			w.store.take()
			return err
		})
		w.send("one more", w.cell("a").Flow)
		w.send("one more", w.cell("a").Flow)
		w.changeLetter("the first is sent again", cells, 0, (*cajun.Node).Resend)
		w.changeLetter("the second is discarded", cells, 1, (*cajun.Node).Discard)
	})
}

// TestUpdates changes the program, so that the node has to store its actors again.
func TestUpdates(t *testing.T) {
	record(t, 4*time.Minute, program{flow: waitForOne(cajun.NoLimit)}, func(w *recordedCells) {
		update := func(name string, change func(*program)) {
			change(&w.program)
			w.step(name, w.restart)
		}
		refresh := func() error {
			return errOf(w.admin.RefreshActors(w.ctx, &adminv1.RefreshActorsRequest{Kind: cells, Again: true}))
		}
		w.do("a state", "a", add(5))
		w.send("a process", w.cell("a").Flow)
		update("an index", func(p *program) { p.indexes = plain().indexes })
		update("a ttl", func(p *program) { p.ttl = day })
		update("the process has a queue", func(p *program) { p.flowQueue = &cajun.QueueOptions{} })
		w.send("a one-way call wakes the actor", w.cell("a").Tell)
		w.send("another process", w.cell("a").Flow)
		update("OnActivate ends the wait", func(p *program) {
			p.onActivate = map[string]handler{"a": func(_ context.Context, c *cell) error { *c.value = 1; return nil }}
		})
		w.step("an operator refreshes", refresh)
		update("a unique index", func(p *program) { p.indexes = []cajun.Index{{Name: "!1:int", Fields: "value"}} })
		update("a longer ttl", func(p *program) { p.ttl = 30 * day })
		w.jump("the shorter ttl would end", 2*day)
	})
}
