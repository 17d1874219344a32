package messages

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/baggage"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// withBaggage returns a context with nearly the most baggage that the standard allows. Its member "client" has a name.
func withBaggage(ctx context.Context, client string) context.Context {
	text := "client=" + client
	for n := range 8 {
		text += fmt.Sprintf(",flag%d=%s", n, strings.Repeat("x", 1000))
	}
	return baggage.ContextWithBaggage(ctx, harness.Must(baggage.Parse(text)))
}

// handleIn is handle for the worker, with the context of a client.
func (w workers) handleIn(ctx context.Context, code func(ctx context.Context, a *queues.Worker) error) error {
	w.Change(func(c *queues.Code) { c.Handler = code })
	_, err := w.worker.Run(ctx, job(0))
	return err
}

// fillIn lets one handler add jobs to the queue Strict. Each has a header of its own.
func (w workers) fillIn(ctx context.Context, first, last int64) {
	w.Helper()
	w.Must(w.handleIn(ctx, func(ctx context.Context, a *queues.Worker) (err error) {
		for n := first; n <= last && err == nil; n++ {
			err = a.Pid.Strict(cajun.WithHeader(ctx, "job", fmt.Sprint(n)), job(n))
		}
		return err
	}))
}

// wantBaggage fails the test if a job of fillIn runs without its header, or without the baggage of its client.
func (w workers) wantBaggage(clientOf func(job int64) string) {
	w.Change(func(c *queues.Code) {
		c.Job = func(ctx context.Context, r queues.Run) error {
			call, _ := cajun.CallFrom(ctx)
			got := baggage.FromContext(ctx)
			if got.Len() != 9 || got.Member("client").Value() != clientOf(r.Number) || call.Header("job") != fmt.Sprint(r.Number) {
				w.Errorf("job %d has the header %q, and %d members from %q", r.Number, call.Header("job"), got.Len(), got.Member("client").Value())
			}
			return nil
		}
	})
}

// TestBaggageTakesNoRoomFromJobs has small jobs, which reach the number of rows, and larger ones, which reach their size.
func TestBaggageTakesNoRoomFromJobs(t *testing.T) {
	withWorkers(t, func(w workers) {
		errUndo := errors.New("the test undoes the turn")
		most := func(ctx context.Context, padding int) (n int) {
			err := w.handleIn(ctx, func(ctx context.Context, a *queues.Worker) error {
				n = 0
				for a.Pid.Strict(ctx, &queuesv1.Job{Padding: make([]byte, padding)}) == nil {
					n++
				}
				return errUndo
			})
			harness.WantError(w.TB, err, errUndo.Error())
			return n
		}
		for _, padding := range []int{0, 5000} {
			plain := most(w.TB.Context(), padding)
			if got := most(withBaggage(w.TB.Context(), "a"), padding); got != plain || plain < 150 {
				w.Errorf("a handler adds %d jobs of %d bytes, but %d with baggage", plain, padding, got)
			}
		}
	})
}

// TestJobsKeepTheirBaggage deletes the first jobs of a backlog, and runs those of two further clients on another node.
func TestJobsKeepTheirBaggage(t *testing.T) {
	store := newWatchedStore()
	withWorkers(t, func(w workers) {
		clientOf := func(job int64) string { return fmt.Sprint((job - 1) / 230) }
		w.wantBaggage(clientOf)
		w.pause(w.worker.Strict)
		w.fillIn(withBaggage(w.Context(), "0"), 1, 230)
		request := w.clearOfShown("Strict")
		w.fillIn(withBaggage(w.Context(), "1"), 231, 460)
		w.fillIn(withBaggage(w.Context(), "2"), 461, 690)
		w.wantDeleted(request, 230)

		w.crashOwner()
		w.resume(w.worker.Strict)
		w.Advance(time.Minute)
		w.wantDone(span(231, 690)...)
		isInBacklog := func(name string) bool {
			return strings.HasPrefix(name, fmt.Sprintf("%x", collection.BacklogOf("Strict")))
		}
		if names := store.names(w.TB); slices.ContainsFunc(names, isInBacklog) {
			w.Errorf("the store still has %q", names)
		}
	}, cajun.WithState(store.open()))
}

// TestJobsDoNotRunWithoutTheirHeaders loses the row with the headers of all jobs. Those may include the principal.
func TestJobsDoNotRunWithoutTheirHeaders(t *testing.T) {
	store := newWatchedStore()
	store.damage = func(rows []state.Row) []state.Row {
		return slices.DeleteFunc(rows, func(row state.Row) bool { return len(row.Value) > 8000 })
	}
	withWorkers(t, func(w workers) {
		w.wantBaggage(func(int64) string { return "a" })
		w.pause(w.worker.Strict)
		w.fillIn(withBaggage(w.Context(), "a"), 1, 200)
		w.crashOwner()
		w.resume(w.worker.Strict)
		w.Advance(time.Minute)
		if status := w.status(w.worker.Strict); !strings.Contains(status.Reason, "elements of the queue are lost") {
			w.Errorf("the queue has the status %+v", status)
		}
	}, cajun.WithState(store.open()), harness.Quiet())
}

// TestMessagesWithBaggage sends as many messages and timers as a handler may. If their size reaches a limit, the error names the baggage.
func TestMessagesWithBaggage(t *testing.T) {
	withWorkers(t, func(w workers) {
		ctx := withBaggage(w.Context(), "a")
		sorts := map[string]func(ctx context.Context, a *queues.Worker, j *queuesv1.Job) error{
			"message": func(ctx context.Context, a *queues.Worker, j *queuesv1.Job) error {
				return queuesv1cajun.NewWorkerPid(a.Self, "other").Strict(ctx, j)
			},
			"timer": func(ctx context.Context, a *queues.Worker, j *queuesv1.Job) error {
				return cajun.Schedule(ctx, a.Pid.Loose, j, cajun.Timer{Name: fmt.Sprint(j.GetNumber()), After: day})
			},
			"job": func(ctx context.Context, a *queues.Worker, j *queuesv1.Job) error { return a.Pid.Strict(ctx, j) },
		}
		for name, send := range sorts {
			sendMany := func(count int64, padding int) error {
				return w.handleIn(ctx, func(ctx context.Context, a *queues.Worker) (err error) {
					for n := int64(0); n < count && err == nil; n++ {
						err = send(ctx, a, &queuesv1.Job{Number: n, Padding: make([]byte, padding)})
					}
					return err
				})
			}
			w.Must(sendMany(cajun.MaxSends, 1000))
			harness.WantError(w.TB, sendMany(1, 110<<10), `"baggage"`)
			if name != "job" {
				harness.WantError(w.TB, sendMany(cajun.MaxSends, 8000), `"baggage"`)
			}
		}
	})
}
