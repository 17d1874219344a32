package messages

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// A run stays in memory for a moment when it waits. What follows the wait has to obey the queue all the same.
func TestRulesHoldAfterWaits(t *testing.T) {
	waits := map[string]func(*cajun.Process[*queues.Worker]){
		"long sleep":  func(p *cajun.Process[*queues.Worker]) { p.Sleep("rest", time.Hour) },
		"short sleep": func(p *cajun.Process[*queues.Worker]) { p.Sleep("rest", 20*time.Millisecond) },
		"wait": func(p *cajun.Process[*queues.Worker]) {
			cajun.Wait(p, "open", cajun.NoLimit, func(a *queues.Worker) (bool, bool) { return true, a.State.GetIsOpen() })
		},
	}
	for name, wait := range waits {
		for _, replay := range []bool{false, true} {
			t.Run(fmt.Sprint(name, "/replay=", replay), func(t *testing.T) {
				withWorkers(t, func(w workers) {
					begun := make(chan struct{}, 1000)
					w.Change(func(c *queues.Code) {
						c.Process = func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error {
							begun <- struct{}{}
							wait(p)
							return nil
						}
					})
					w.send(w.worker.RatedProcess, span(1, 8)...)
					<-begun
					w.pause(w.worker.RatedProcess)
					<-time.After(5 * time.Millisecond)
					w.Must(w.handle("w", func(_ context.Context, a *queues.Worker) error { a.State.IsOpen = true; return nil }))
					w.Advance(3 * time.Hour)
					if len(w.Runs("RatedProcess")) > 0 {
						w.Fatalf("steps have run during the pause: %v", w.Runs("RatedProcess"))
					}
					w.resume(w.worker.RatedProcess)
					w.Advance(5 * time.Hour)
					w.wantDoneInAnyOrder(span(1, 8)...)
					w.wantRate("RatedProcess", 5, time.Minute)
				}, cajun.WithProcessReplay(replay))
			})
		}
	}
}

func TestPauseOfWholeQueueIsNoFailure(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.failing(cajun.RetryAllIn(errAway, cajun.ParseRetryAfter("")), 1)
		w.send(w.worker.Limited, 1, 2) // it has two attempts
		w.Advance(time.Minute)
		if s, runs := w.status(w.worker.Limited), len(w.Runs("Limited")); s.Blocked || s.Reason == "" || runs < 50 || runs > 61 {
			w.Fatalf("the status after %d runs: %+v", runs, s)
		}
		w.failing(nil)
		w.Advance(time.Minute)
		w.wantDone(1, 2)
	})
}

func TestMessagesToItselfFollowSendAll(t *testing.T) {
	withWorkers(t, func(w workers) {
		for n := int64(0); n < 9; n += 3 {
			w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error {
				return errors.Join(a.Pid.Strict(ctx, job(n+1)),
					cajun.SendAll(ctx, queuesv1cajun.WorkerPid.Strict, job(n+2), cajun.Keys{"other", "w"}), a.Pid.Strict(ctx, job(n+3)))
			}))
		}
		w.Advance(time.Minute)
		w.wantDone(span(1, 9)...)
	})
}
