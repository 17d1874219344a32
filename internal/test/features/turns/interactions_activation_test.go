package turns

import (
	"context"
	"errors"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/seams/v1/seamsv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// onlyOnce is a hook that notes in the state that it has run.
func onlyOnce(steps ...handler) handler {
	return func(ctx context.Context, c *cell) error {
		if c.state.Value != 0 {
			return nil
		}
		c.state.Value = 1
		return all(steps...)(ctx, c)
	}
}

// glance lets an actor enter and leave memory without a handler that succeeds and may have effects.
func (w *cells) glance(key string, isRefused bool) {
	if isRefused {
		harness.WantError(w, w.try(w.ctx, key, leave, fail), "planned")
	} else {
		w.check(errOf(w.cell(key).Get(w.ctx, w.script(leave))))
	}
	time.Sleep(time.Second)
}

func TestMessagesOfActivationAreStoredWithItsChange(t *testing.T) {
	for name, isRefused := range map[string]bool{"read": false, "refusal": true} {
		withCells(t, name, 1, func(w *cells) {
			w.do("ann", note("exists"), leave)
			time.Sleep(time.Second)
			w.onActivate["ann"] = onlyOnce(tell("welcomes", add(1)))
			for range 3 {
				w.glance("ann", isRefused)
			}
			w.want("welcomes", 1, "")
		})
		withCells(t, name+" of no actor", 1, func(w *cells) {
			w.onActivate["ann"] = onlyOnce(tell("welcomes", add(1)))
			for range 3 {
				w.glance("ann", isRefused)
			}
			w.want("welcomes", 1, "")
			if n, err := seamsv1cajun.CellsByValue(w.Node(0)).Is(1).Count(w.ctx); err != nil || n != 2 {
				w.Errorf("a query counts %d actors (%v), want the sender and the receiver", n, err)
			}
		})
	}
}

func TestWaitSeesChangeOfActivation(t *testing.T) {
	for name, c := range map[string]struct {
		hook  handler
		store func(*cells)
	}{
		"row":         {onlyOnce(), func(w *cells) { w.do("a", put("x")) }},
		"transaction": {onlyOnce(), func(w *cells) { w.do("b", call("a", put("x"))) }},
		"message":     {onlyOnce(tell("b")), func(w *cells) { w.glance("a", false) }},
		"refresh": {onlyOnce(), func(w *cells) {
			w.check(errOf(extend.Engine(w.Node(0)).Admin().RefreshActors(w.ctx, &adminv1.RefreshActorsRequest{Kind: seamsv1cajun.CellKind})))
		}},
	} {
		withCells(t, name, 1, func(w *cells) {
			w.do("a", note("exists"))
			w.check(errors.Join(w.cell("a").Await(w.ctx, w.script(call("woken", add(1)))), w.cell("a").Flow(w.ctx, w.script(call("woken", add(1))))))
			time.Sleep(10 * time.Minute) // the processes sleep, and their actor leaves memory
			w.onActivate["a"] = c.hook
			c.store(w)
			time.Sleep(time.Minute)
			w.want("woken", 2, "")
		})
	}
}

func TestWaitWithoutStateIsRefused(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		w.check(seamsv1cajun.NewDeskPid(w.Node(0), "d").Flow(w.ctx, w.script(nil)))
		time.Sleep(time.Second)

		status, err := cajun.ProcessOf(seamsv1cajun.NewDeskPid(w.Node(0), "d").Flow).Status(w.ctx)
		w.check(err)
		if status.State != cajun.ProcessDeadLetter || !strings.Contains(status.Reason, "has no state") {
			t.Errorf("the status is %+v", status)
		}
	})
}

// TestWaitEndedByActivationHasOneResult lets a process find the change itself, at the end of its wait. A later run must get the same result.
func TestWaitEndedByActivationHasOneResult(t *testing.T) {
	withCells(t, "", 1, func(w *cells) {
		var mu sync.Mutex
		var results []bool
		began := time.Now()
		w.process = func(p *cajun.Process[*cell]) error {
			_, ok := cajun.Wait(p, "one", time.Hour, func(c *cell) (bool, bool) { return true, c.state.Value == 1 })
			if ok || time.Since(began) >= time.Hour {
				mu.Lock()
				results = append(results, ok)
				mu.Unlock()
			}
			p.Sleep("rest", time.Hour)
			return nil
		}
		w.do("a", note("exists"))
		w.check(w.cell("a").Flow(w.ctx, w.script(nil)))
		time.Sleep(10 * time.Minute)
		w.onActivate["a"] = onlyOnce()
		time.Sleep(3 * time.Hour)
		mu.Lock()
		defer mu.Unlock()
		if len(results) < 2 || len(slices.Compact(slices.Clone(results))) != 1 {
			w.Errorf("the runs of the process have got %v", results)
		}
	})
}
