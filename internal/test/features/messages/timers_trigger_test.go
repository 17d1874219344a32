package messages

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// TestTriggerKeepsPause triggers a paused one-shot timer whose call sets it again, as a poll with a varying delay does.
func TestTriggerKeepsPause(t *testing.T) {
	plain := func(p queuesv1cajun.WorkerPid) jobMethod { return p.Plain }
	for name, method := range map[string]func(queuesv1cajun.WorkerPid) jobMethod{"message": plain, "queue": loose, "workflow": parallel} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				set := func(ctx context.Context, to queuesv1cajun.WorkerPid) error {
					return cajun.Schedule(ctx, method(to), job(1), cajun.Timer{Name: "poll", After: time.Minute})
				}
				w.Change(func(c *queues.Code) {
					if name != "workflow" {
						c.Job = func(ctx context.Context, _ queues.Run) error { return set(ctx, w.worker) }
					}
					c.Process = func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error {
						return p.Turn("again", func(ctx context.Context, a *queues.Worker) error { return set(ctx, a.Pid) })
					}
				})
				w.Must(set(w.Context(), w.worker))

				timer := cajun.TimerOf(w.worker, "poll")
				w.Must(timer.Pause(w.Context()))
				w.Must(timer.Trigger(w.Context()))
				w.Advance(10 * time.Minute)
				w.wantDone(1)

				w.Must(timer.Resume(w.Context()))
				w.Advance(90 * time.Second)
				w.wantDone(1, 1, 1)
			})
		})
	}
}

// TestOneShotTimerAlwaysAddsItsJob sets a timer again for each edit, as a debounce does. The jobs are slower than the edits.
func TestOneShotTimerAlwaysAddsItsJob(t *testing.T) {
	methods := map[string]func(queuesv1cajun.WorkerPid) jobMethod{
		"message":  loose,
		"workflow": func(p queuesv1cajun.WorkerPid) jobMethod { return p.StrictProcess },
	}
	for name, method := range methods {
		for how, isTriggered := range map[string]bool{"due": false, "triggered": true} {
			t.Run(name+", "+how, func(t *testing.T) {
				withWorkers(t, func(w workers) {
					w.Change(func(c *queues.Code) {
						c.Job = func(context.Context, queues.Run) error {
							<-time.After(10 * time.Second)
							return nil
						}
					})
					if name == "message" { // its handler would delay the edits
						w.pause(method(w.worker))
					}
					for _, edit := range span(1, 4) {
						w.Must(cajun.Schedule(w.Context(), method(w.worker), job(edit), cajun.Timer{Name: "publish", After: time.Second}))
						if isTriggered {
							w.Must(cajun.TimerOf(w.worker, "publish").Trigger(w.Context()))
						}
						harness.Pass(2 * time.Second)
					}
					w.resume(method(w.worker))
					harness.Pass(time.Minute)
					w.wantDone(1, 2, 3, 4)
				})
			})
		}
	}
}

// TestUnscheduleEndsRetriesOfTrigger removes a timer whose triggered call fails. As for a tick, its retries end.
func TestUnscheduleEndsRetriesOfTrigger(t *testing.T) {
	plain := func(p queuesv1cajun.WorkerPid) jobMethod { return p.Plain }
	for name, method := range map[string]func(queuesv1cajun.WorkerPid) jobMethod{"message": plain, "queue": loose} {
		for when, wait := range map[string]time.Duration{"soon": time.Second, "late": time.Hour} {
			t.Run(name+", "+when, func(t *testing.T) {
				withWorkers(t, func(w workers) {
					w.failing(errors.New("planned"), 1)
					w.Must(cajun.Schedule(w.Context(), method(w.worker), job(1), cajun.Timer{Name: "sync", After: 48 * time.Hour, Every: 48 * time.Hour}))
					w.Must(cajun.TimerOf(w.worker, "sync").Trigger(w.Context()))
					w.Advance(wait)

					w.Must(cajun.Unschedule(w.Context(), w.worker, "sync"))
					w.failing(nil)
					w.Advance(10 * time.Minute)
					w.wantDone()
				})
			})
		}
	}
}

// TestFailingTriggerBlocksNoMessage lets a handler trigger a timer whose call fails. As after a failed tick, the actor's own messages go on.
func TestFailingTriggerBlocksNoMessage(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.failing(errors.New("planned"), 1)
		w.Must(cajun.Schedule(w.Context(), w.worker.Plain, job(1), cajun.Timer{Name: "sync", After: time.Hour}))
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error { return cajun.TimerOf(a.Pid, "sync").Trigger(ctx) }))
		w.Must(w.handle("w", func(ctx context.Context, a *queues.Worker) error { return a.Pid.Plain(ctx, job(2)) }))
		w.Advance(10 * time.Second)
		w.wantDone(2)
	})
}
