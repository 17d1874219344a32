package messages

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// fill lets a handler of the worker add jobs to its own queue.
func (w workers) fill(of func(queuesv1cajun.WorkerPid) jobMethod, first, last int64) {
	w.Helper()
	for ; first <= last; first += 200 {
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error {
			for _, n := range span(first, min(first+199, last)) {
				if err := of(a.Pid)(ctx, job(n)); err != nil {
					return err
				}
			}
			return nil
		}))
	}
}

func loose(p queuesv1cajun.WorkerPid) jobMethod    { return p.Loose }
func strict(p queuesv1cajun.WorkerPid) jobMethod   { return p.Strict }
func parallel(p queuesv1cajun.WorkerPid) jobMethod { return p.Parallel }

func TestBacklogIsLongAndKeepsItsOrder(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Strict)
		w.fill(strict, 1, 1400)
		w.send(w.worker.Strict, span(1401, 1410)...)
		w.Advance(time.Hour)
		w.crashOwner()
		if s := w.status(w.worker.Strict); s.Length != 1410 || !s.Paused || s.Age < time.Hour {
			w.Fatalf("the status: %+v", s)
		}
		w.send(w.worker.Plain, 0) // the backlog takes no room from other methods
		w.wantDone(0)
		w.resume(w.worker.Strict)
		w.Advance(0)
		w.wantDone(span(0, 1410)...)
		if s := w.status(w.worker.Strict); s != (cajun.QueueStatus{}) {
			w.Fatalf("the status of the empty queue: %+v", s)
		}
	})
}

func TestLargeElements(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Strict)
		for _, n := range span(1, 30) {
			w.Must(w.worker.Strict(w.TB.Context(), &queuesv1.Job{Number: n, Padding: make([]byte, 100<<10)}))
		}
		if err := w.worker.Strict(w.TB.Context(), &queuesv1.Job{Padding: make([]byte, 200<<10)}); !errors.Is(err, cajun.ErrTooLarge) {
			w.Fatalf("an element above the limit: %v", err)
		}
		w.resume(w.worker.Strict)
		w.Advance(0)
		w.wantDone(span(1, 30)...)
	})
}

func TestEachWayLeadsThroughTheQueue(t *testing.T) {
	withWorkers(t, func(w workers) {
		ctx := w.TB.Context()
		w.pause(w.worker.Strict)
		w.send(w.worker.Strict, 1)
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error { return a.Pid.Strict(ctx, job(2)) }))
		w.Must(w.handle("other", func(ctx context.Context, a *queues.Worker) error {
			return queuesv1cajun.NewWorkerPid(a, "w").Strict(ctx, job(3))
		}))
		w.Advance(0)
		w.Must(cajun.Schedule(ctx, w.worker.Strict, job(4), cajun.Timer{Name: "t", After: time.Minute}))
		w.Advance(time.Hour)
		w.Must(w.worker.Strict(cajun.WithLevel(ctx, cajun.AtMostOnce), job(5)))
		w.status(w.worker.Strict) // it follows the one-way call on the link
		w.Change(func(c *queues.Code) {
			c.Activate = func(ctx context.Context, a *queues.Worker) error { return a.Pid.Strict(ctx, job(6)) }
		})
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error { return a.Pid.Strict(ctx, job(7)) }))
		w.Change(func(c *queues.Code) { c.Activate = nil })
		w.Advance(0)
		if s := w.status(w.worker.Strict); s.Length != 7 || len(w.Runs("Strict")) > 0 {
			w.Fatalf("the paused queue has had %d runs: %+v", len(w.Runs("Strict")), s)
		}
		w.resume(w.worker.Strict)
		w.Advance(0)
		w.wantDone(span(1, 7)...)
	})
}

func TestUndoneTurnAddsNothing(t *testing.T) {
	withWorkers(t, func(w workers) {
		err := w.handle("w", func(ctx context.Context, a *queues.Worker) error {
			for _, n := range span(1, 50) {
				w.Must(a.Pid.Loose(ctx, job(n)))
			}
			return errAway
		})
		w.fill(loose, 51, 150)
		w.Advance(0)
		if err == nil {
			w.Fatal("the handler has not failed")
		}
		w.wantDone(span(51, 150)...)
	})
}

func TestQueueFeedsItself(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.Change(func(c *queues.Code) {
			c.Job = func(ctx context.Context, r queues.Run) error {
				if r.Number == 150 {
					return nil
				}
				return queuesv1cajun.NewWorkerPid(w.Node(w.Owner(w.worker)), "w").Loose(ctx, job(r.Number+1))
			}
		})
		w.send(w.worker.Loose, 1)
		w.Advance(0)
		w.wantDone(span(1, 150)...)
	})
}

func TestLongQueueLetsOthersRun(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Loose)
		w.fill(loose, 1, 1000)
		w.Change(func(c *queues.Code) {
			c.Job = func(ctx context.Context, r queues.Run) error { <-time.After(10 * time.Millisecond); return nil }
		})
		w.resume(w.worker.Loose)
		w.send(w.worker.Plain, -1)
		w.send(w.worker.Strict, -2)
		w.send(w.worker.Parallel, -3)
		w.Must(cajun.Schedule(w.TB.Context(), w.worker.Plain, job(-4), cajun.Timer{Name: "t"}))
		w.Advance(0)
		done := w.done()
		for n := int64(-4); n < 0; n++ {
			if at := slices.Index(done, n); at < 0 || at > 50 {
				w.Errorf("the job %d is at place %d of %d", n, at, len(done))
			}
		}
	})
}

func TestQueueMaxLength(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Limited)
		w.send(w.worker.Limited, 1, 2, 3)
		err := w.worker.Limited(w.TB.Context(), job(9))
		if !errors.Is(err, cajun.ErrTooManyMessages) || cajun.OutcomeOf(err) != guarantee.NotExecuted || !strings.Contains(err.Error(), "max_length") {
			w.Fatalf("the fourth element: %v", err)
		}
		err = w.handle("w", func(ctx context.Context, a *queues.Worker) error { return a.Pid.Limited(ctx, job(9)) })
		harness.WantError(w, err, "max_length")
		w.Must(w.handle("other", func(ctx context.Context, a *queues.Worker) error {
			to := queuesv1cajun.NewWorkerPid(a, "w")
			return errors.Join(to.Limited(ctx, job(4)), to.Limited(ctx, job(5)))
		}))
		w.Advance(10 * time.Minute) // the sender waits, and does not use up its two attempts
		w.Must(w.handle("other", func(ctx context.Context, a *queues.Worker) error {
			_, err := queuesv1cajun.NewWorkerPid(a, "w").Get(ctx, new(emptypb.Empty)) // its calls do not wait
			return err
		}))
		w.resume(w.worker.Limited)
		w.Advance(time.Minute)
		w.wantDone(span(1, 5)...)
	})
}

func TestTimerWaitsForRoom(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Limited)
		w.send(w.worker.Limited, 1, 2, 3)
		w.Must(cajun.Schedule(w.TB.Context(), w.worker.Limited, job(4), cajun.Timer{Name: "t"}))
		w.Advance(time.Minute)
		if w.status(w.worker.Limited).Length != 3 {
			w.Fatalf("the status: %+v", w.status(w.worker.Limited))
		}
		w.resume(w.worker.Limited)
		w.Advance(time.Minute)
		w.wantDone(span(1, 4)...)
	})
}

func TestQueueClear(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Loose)
		w.pause(w.worker.Strict)
		w.fill(loose, 1, 400)
		w.fill(strict, 401, 600)
		w.Must(cajun.QueueOf(w.worker.Loose).Clear(w.TB.Context()))
		w.fill(loose, 601, 700)
		if s := w.status(w.worker.Loose); s.Length != 100 || !s.Paused {
			w.Fatalf("the status: %+v", s)
		}
		w.crashOwner()
		w.resume(w.worker.Strict)
		w.Advance(0)
		w.resume(w.worker.Loose)
		w.Advance(0)
		w.wantDone(span(401, 700)...)
	})
}

func TestDeletionKeepsElements(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Loose)
		w.pause(w.worker.Parallel)
		w.fill(loose, 1, 200)
		w.fill(parallel, 1001, 1200)
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error {
			return errors.Join(a.Pid.Loose(ctx, job(201)), a.Pid.Parallel(ctx, job(1201)), a.Delete(ctx))
		}))
		w.resume(w.worker.Loose)
		w.Advance(0)
		w.wantDone(span(1, 201)...)
		if status, err := cajun.QueueOf(w.worker.Parallel).Status(w.TB.Context()); err != nil || status.Length != 201 {
			w.Errorf("the queue of processes has the status %+v (%v), want 201 elements", status, err)
		}
	})
}

func TestQueueMistakesAreRefused(t *testing.T) {
	withWorkers(t, func(w workers) {
		ctx := w.TB.Context()
		for want, err := range map[string]error{
			`no method "Plain" with the option queue`: cajun.QueueOf(w.worker.Plain).Pause(ctx),
			"a handler cannot manage": w.handle("w", func(ctx context.Context, a *queues.Worker) error {
				return cajun.QueueOf(a.Pid.Loose).Pause(ctx)
			}),
		} {
			harness.WantError(w, err, want)
		}
	})
}

// workerWrapper has a method around that of a Pid.
type workerWrapper struct{ pid queuesv1cajun.WorkerPid }

func (w workerWrapper) Loose(ctx context.Context, job *queuesv1.Job) error {
	return w.pid.Loose(ctx, job)
}

// looseOf returns the method of a Pid whose type is a type parameter, and a function around it.
func looseOf[P interface {
	Loose(context.Context, *queuesv1.Job) error
}](pid P) (itself, around jobMethod) {
	return pid.Loose, func(ctx context.Context, job *queuesv1.Job) error {
		job.Reset() // it needs a request
		return pid.Loose(ctx, job)
	}
}

func TestQueueOfInGenericFunction(t *testing.T) {
	withWorkers(t, func(w workers) {
		itself, around := looseOf(w.worker)
		pointed, _ := looseOf(&w.worker)
		if err := errors.Join(cajun.QueueOf(itself).Pause(w.TB.Context()), cajun.QueueOf(pointed).Pause(w.TB.Context())); err != nil {
			w.Error(err)
		}
		if err := cajun.QueueOf(around).Pause(w.TB.Context()); err == nil || !strings.Contains(err.Error(), "pass the method itself") {
			w.Errorf("got %v, want a refusal", err)
		}
	})
}

func TestQueueOfRefusesOtherFunctions(t *testing.T) {
	withWorkers(t, func(w workers) {
		for name, f := range map[string]jobMethod{
			"nil":     nil,
			"wrapper": workerWrapper{w.worker}.Loose,
			"closure": func(ctx context.Context, job *queuesv1.Job) error {
				w.Error("the closure has run")
				return w.worker.Loose(ctx, job)
			},
		} {
			if err := cajun.QueueOf(f).Pause(w.TB.Context()); err == nil || !strings.Contains(err.Error(), "pass the method itself") {
				w.Errorf("%s: got %v, want a refusal", name, err)
			}
		}
	})
}
