package messages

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
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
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

// tenantWorkers is a cluster with a home whose workers have paused queues.
type tenantWorkers struct {
	workers
	cajun.Home
	store *beforeBacklog
	queue func(key string) jobMethod
}

// withTenantWorkers gives each key the jobs from 1 to a number. Their lines have more than 5 KB.
func withTenantWorkers(t *testing.T, jobs map[string]int64, test func(tenantWorkers)) {
	harness.FakeTime(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: "queues.v1.Tenant", Home: "tenant", Shards: 4, Delivery: guarantee.ExactlyOnce}
		strict := cajun.NewOneWay[*queuesv1.Job](kind, "Strict", cajun.MethodOptions{Queue: &cajun.QueueOptions{StrictOrder: true}})
		p := new(queues.Program)
		store := new(beforeBacklog)
		host := cajun.HostWithState(kind, p.NewWorker, cajun.HandleOneWay(strict, (*queues.Worker).Strict))
		w := newWorkers(harness.Start(t, 2, host, cajun.WithState(store.open())), p)
		queue := func(key string) jobMethod {
			return queues.Sender{Method: strict, Pid: cajun.NewPid(w.client, kind, key)}.Send
		}
		for key, last := range jobs {
			w.pause(queue(key))
			for _, n := range span(1, last) {
				w.Must(queue(key)(t.Context(), &queuesv1.Job{Number: n, Padding: make([]byte, 4000)}))
			}
		}
		test(tenantWorkers{w, w.client.Home("tenant", "acme"), store, queue})
	})
}

// runUntil lets the queue of an actor handle the jobs before a number.
func (w tenantWorkers) runUntil(key string, number int64) {
	w.failing(errAway, number)
	w.resume(w.queue(key))
	time.Sleep(10 * time.Millisecond)
	w.pause(w.queue(key))
}

// TestExportWhileQueueMoves moves elements to the front after the export has read it, and before it reads the backlog.
func TestExportWhileQueueMoves(t *testing.T) {
	withTenantWorkers(t, map[string]int64{"acme/a": 150}, func(w tenantWorkers) {
		w.store.next.Store(new(func() { w.runUntil("acme/a", 100) }))
		if jobs := exportedJobs(w.TB, w.Home)["acme/a"]; !slices.Equal(jobs, span(100, 150)) {
			w.Errorf("the export has %v", jobs)
		}
	})
}

// TestExportOfQueueAtEndOfPage has an actor that would fit into a page of its own.
func TestExportOfQueueAtEndOfPage(t *testing.T) {
	withTenantWorkers(t, map[string]int64{"acme/a": 150, "acme/b": 150}, func(w tenantWorkers) {
		var last cajun.HomeProgress
		jobs := exportedJobs(w.TB, w.WithProgress(func(p cajun.HomeProgress) {
			if last.Actors == 0 {
				w.runUntil("acme/b", 100)
			}
			last = p
		}))
		if !slices.Equal(jobs["acme/a"], span(1, 150)) || !slices.Equal(jobs["acme/b"], span(100, 150)) || last.Actors != 2 {
			w.Errorf("the export has %v in %d actors", jobs, last.Actors)
		}
	})
}

// TestExportOfLargeQueueThatMoves moves elements between two pages of one actor.
func TestExportOfLargeQueueThatMoves(t *testing.T) {
	withTenantWorkers(t, map[string]int64{"acme/a": 450}, func(w tenantWorkers) {
		pages := 0
		err := w.WithProgress(func(cajun.HomeProgress) {
			pages++
			if pages == 2 {
				w.runUntil("acme/a", 420)
			}
		}).Export(w.TB.Context(), io.Discard)
		if connect.CodeOf(err) != connect.CodeFailedPrecondition || !strings.Contains(err.Error(), "cajun queues pause") {
			w.Errorf("after %d pages, the export has the error %v", pages, err)
		}
		if jobs := exportedJobs(w.TB, w.Home)["acme/a"]; !slices.Equal(jobs, span(420, 450)) {
			w.Errorf("the next export has %v", jobs)
		}
	})
}
