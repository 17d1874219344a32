package turns

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/engine"
)

// overlap counts the handlers that run at the same time.
type overlap struct {
	mu                   sync.Mutex
	running, most, ended int
}

// work is a handler that waits for another service. Without a fixed limit, any number of them would run.
func (o *overlap) work(ctx context.Context, c *cell) error {
	o.mu.Lock()
	o.running++
	o.most = max(o.most, o.running)
	o.mu.Unlock()
	defer func() {
		o.mu.Lock()
		defer o.mu.Unlock()
		o.running = o.running - 1
		o.ended = o.ended + 1
	}()
	return pause(100*time.Millisecond)(ctx, c)
}

// many runs f for several keys at the same time. Then it lets stored work end, and checks that nothing has kept its place.
func (w *cells) many(count int, f func(w *cells, key string) error) {
	var callers sync.WaitGroup
	for i := range count {
		callers.Go(func() { w.check(f(w, fmt.Sprint("a", i))) })
	}
	callers.Wait()
	w.check(pause(20*time.Second)(w.ctx, nil))
	for i := range w.Size() {
		if n := engine.PartsOf(extend.Engine(w.Node(i))).Actors().Admitted(); n != 0 {
			w.Errorf("node %d still counts %d pieces of work", i, n)
		}
	}
}

func TestMaxRunningHolds(t *testing.T) {
	for name, begin := range map[string]func(w *cells, key string, f handler) error{
		"calls":         func(w *cells, key string, f handler) error { return w.try(w.ctx, key, f) },
		"one-way calls": func(w *cells, key string, f handler) error { return w.cell(key).Hint(w.ctx, w.script(f)) },
		"stored calls":  func(w *cells, key string, f handler) error { return w.cell(key).Tell(w.ctx, w.script(f)) },
		"messages":      func(w *cells, key string, f handler) error { return w.try(w.ctx, key, tell(key+"'", f)) },
		"timers":        func(w *cells, key string, f handler) error { return w.try(w.ctx, key, later(f)) },
		"queues":        func(w *cells, key string, f handler) error { return w.cell(key).Work(w.ctx, w.script(f)) },
		"Atomically": func(w *cells, key string, f handler) error {
			return cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error { return w.try(ctx, key, f) })
		},
	} {
		for _, limit := range []int{1, 40} { // below and above the limit with which a node begins by itself
			withCells(t, fmt.Sprint(name, ", ", limit), 1, func(w *cells) {
				var o overlap
				count := limit + 10
				w.many(count, func(w *cells, key string) error { return begin(w, key, o.work) })
				o.mu.Lock()
				defer o.mu.Unlock()
				if o.most != limit || o.ended != count {
					w.Errorf("%d handlers have run, and %d at the same time, want %d and %d", o.ended, o.most, count, limit)
				}
			}, cajun.WithMaxRunning(limit))
		}
	}
}

// countCells is a query.
func countCells(ctx context.Context, c *cell) error {
	return errOf(seamsv1cajun.CellsByKey(c.Self).Count(ctx))
}

// nestedWork has work that needs further work of its own method. Each adds 1 to the cell with the key and an apostrophe.
func nestedWork() map[string]func(w *cells, key string) error {
	last := func(key string) handler { return call(key+"'", countCells, add(1)) }
	return map[string]func(w *cells, key string) error{
		"calls": func(w *cells, key string) error { return w.try(w.ctx, key, call(key+"b", last(key))) },
		"calls outside of the transaction": func(w *cells, key string) error {
			return errOf(w.cell(key).Try(w.ctx, w.script(outside(key+"b", last(key)))))
		},
		"queries in a loop": func(w *cells, key string) error {
			w.do(key, add(1))
			for _, err := range seamsv1cajun.CellsByKey(w.Node(0)).Is(key).States(w.ctx) {
				return errors.Join(err, errOf(seamsv1cajun.CellsByKey(w.Node(0)).Count(w.ctx)), w.try(w.ctx, key, last(key)))
			}
			return nil
		},
		"Atomically": func(w *cells, key string) error {
			return cajun.Atomically(w.ctx, w.Node(0), func(ctx context.Context) error {
				return errors.Join(errOf(seamsv1cajun.CellsByKey(w.Node(0)).Count(ctx)), w.try(ctx, "common", add(1)), w.try(ctx, key, call(key+"'", add(1))))
			})
		},
		"messages": func(w *cells, key string) error {
			return w.cell(key).Tell(w.ctx, w.script(tell(key+"b", tell(key, last(key)))))
		},
		"a call behind a message": func(w *cells, key string) error {
			return w.cell(key).Hint(w.ctx, w.script(all(hint(key+"b"), call(key+"b", last(key)))))
		},
		"timers": func(w *cells, key string) error { return w.try(w.ctx, key, later(later(last(key)))) },
		"queues": func(w *cells, key string) error {
			return w.cell(key).Work(w.ctx, w.script(func(ctx context.Context, c *cell) error {
				return c.cell(key+"b").Work(ctx, w.script(last(key)))
			}))
		},
		"processes that wait": func(w *cells, key string) error {
			return errors.Join(w.cell(key).Await(w.ctx, w.script(last(key))), w.cell(key).Tell(w.ctx, w.script(add(1))))
		},
	}
}

func TestMaxRunningOfOneStopsNothing(t *testing.T) {
	for name, begin := range nestedWork() {
		for nodes := 1; nodes <= 2; nodes++ {
			withCells(t, fmt.Sprint(name, ", ", nodes), nodes, func(w *cells) {
				const callers = 4
				w.many(callers, begin)
				for i := range callers {
					w.want(fmt.Sprint("a", i, "'"), 1, "")
				}
			}, cajun.WithMaxRunning(1))
		}
	}
}

// TestMaxRunningLetsStepsStartProcesses has a step that needs the place of its own method.
func TestMaxRunningLetsStepsStartProcesses(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		request := w.script(nil)
		w.process = func(p *cajun.Process[*cell]) error {
			if p.Key() == "last" {
				return p.Turn("add", add(1))
			}
			return p.Step("start", func(ctx context.Context, key string) error {
				return w.cell("last").Flow(cajun.WithIdempotencyKey(ctx, key), request)
			})
		}
		w.many(3, func(w *cells, key string) error { return w.cell(key).Flow(w.ctx, w.script(nil)) })
		w.want("last", 3, "")
	}, cajun.WithMaxRunning(1))
}

func TestOperatorsSeeMaxRunning(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.do("second")
		wantLane := func(waiting uint32, refuses bool) {
			c, err := extend.Engine(w.Node(0)).Admin().GetCluster(w.ctx, new(adminv1.GetClusterRequest))
			w.check(err)
			lanes := c.GetMembers()[0].GetLoad().GetLanes()
			if len(lanes) != 1 || lanes[0].GetBottleneck() != "max_running" || lanes[0].GetLimit() != 1 || lanes[0].GetWaiting() != waiting ||
				lanes[0].GetRefuses() != refuses || !strings.Contains(lanes[0].GetAdvice(), "raise that limit") {
				w.Errorf("the lanes are %v, want max_running with %d that wait", lanes, waiting)
			}
		}
		var callers sync.WaitGroup
		defer callers.Wait()
		entered := make(chan struct{})
		open := make(chan struct{})
		defer close(open)
		callers.Go(func() { w.do("first", func(context.Context, *cell) error { close(entered); <-open; return nil }) })
		<-entered
		ctx, cancel := context.WithTimeout(w.ctx, time.Second)
		defer cancel()
		refusal := make(chan error, 1)
		callers.Go(func() { refusal <- w.try(ctx, "second", add(1)) })
		synctest.Wait()
		wantLane(1, false)
		err := <-refusal
		harness.WantError(w, err, "WithMaxRunning")
		if !errors.Is(err, cajun.ErrOverloaded) || cajun.OutcomeOf(err) != guarantee.NotExecuted {
			w.Errorf("got %v, want a refusal", err)
		}
		wantLane(0, true)
		synctest.Wait()
		w.log.Want(w, "bottleneck=max_running")
	}, cajun.WithMaxRunning(1))
}
