package queues_test

import (
	"context"
	"io"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// beforeBacklog calls a function before the next read of a backlog by somebody who does not own the actor.
type beforeBacklog struct {
	next atomic.Pointer[func()]
}

func (s *beforeBacklog) open() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Rows: s.readRows})
}

func (s *beforeBacklog) readRows(ctx context.Context, q state.RowQuery, next statetest.RowsFunc) (state.RowPage, error) {
	if q.Fence == (state.Fence{}) && q.Collection != state.RecordRows {
		if f := s.next.Swap(nil); f != nil {
			(*f)()
		}
	}
	return next(ctx, q)
}

// tenant is a home whose actors have paused queues.
type tenant struct {
	world
	cajun.Home
	store *beforeBacklog
	queue func(key string) method
}

// inTenant gives each key the jobs from 1 to a number. Their lines have more than 5 KB.
func inTenant(t *testing.T, jobs map[string]int64, test func(tenant)) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: "queues.v1.Tenant", Home: "tenant", Shards: 4, Delivery: guarantee.ExactlyOnce}
		strict := cajun.NewOneWay[*queuesv1.Job](kind, "Strict", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}})
		p := new(queues.Program)
		store := new(beforeBacklog)
		host := cajun.HostWithState(kind, p.NewWorker, cajun.HandleOneWay(strict, (*queues.Worker).Strict))
		w := world{t: t, Program: p, Cluster: neutral.Start(t, 2, host, cajun.WithState(store.open()))}
		w.client = w.Client()
		queue := func(key string) method {
			return queues.Sender{Method: strict, Pid: cajun.NewPid(w.client, kind, key)}.Send
		}
		for key, last := range jobs {
			w.pause(queue(key))
			for _, n := range span(1, last) {
				w.check(queue(key)(t.Context(), &queuesv1.Job{Number: n, Padding: make([]byte, 4000)}))
			}
		}
		test(tenant{w, w.client.Home("tenant", "acme"), store, queue})
	})
}

// runUntil lets the queue of an actor handle the jobs before a number.
func (h tenant) runUntil(key string, number int64) {
	h.failing(errAway, number)
	h.resume(h.queue(key))
	time.Sleep(10 * time.Millisecond)
	h.pause(h.queue(key))
}

// TestExportWhileQueueMoves moves elements to the front after the export has read it, and before it reads the backlog.
func TestExportWhileQueueMoves(t *testing.T) {
	inTenant(t, map[string]int64{"acme/a": 150}, func(h tenant) {
		h.store.next.Store(new(func() { h.runUntil("acme/a", 100) }))
		if jobs := exported(h.t, h.Home)["acme/a"]; !slices.Equal(jobs, span(100, 150)) {
			h.t.Errorf("the export has %v", jobs)
		}
	})
}

// TestExportOfQueueAtEndOfPage has an actor that would fit into a page of its own.
func TestExportOfQueueAtEndOfPage(t *testing.T) {
	inTenant(t, map[string]int64{"acme/a": 150, "acme/b": 150}, func(h tenant) {
		var last cajun.HomeProgress
		jobs := exported(h.t, h.WithProgress(func(p cajun.HomeProgress) {
			if last.Actors == 0 {
				h.runUntil("acme/b", 100)
			}
			last = p
		}))
		if !slices.Equal(jobs["acme/a"], span(1, 150)) || !slices.Equal(jobs["acme/b"], span(100, 150)) || last.Actors != 2 {
			h.t.Errorf("the export has %v in %d actors", jobs, last.Actors)
		}
	})
}

// TestExportOfLargeQueueThatMoves moves elements between two pages of one actor.
func TestExportOfLargeQueueThatMoves(t *testing.T) {
	inTenant(t, map[string]int64{"acme/a": 450}, func(h tenant) {
		pages := 0
		err := h.WithProgress(func(cajun.HomeProgress) {
			pages++
			if pages == 2 {
				h.runUntil("acme/a", 420)
			}
		}).Export(h.t.Context(), io.Discard)
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "cajun queues pause") {
			h.t.Errorf("after %d pages, the export has the error %v", pages, err)
		}
		if jobs := exported(h.t, h.Home)["acme/a"]; !slices.Equal(jobs, span(420, 450)) {
			h.t.Errorf("the next export has %v", jobs)
		}
	})
}
