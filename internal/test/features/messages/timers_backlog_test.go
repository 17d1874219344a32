package messages

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// TestBacklogStarvesNoTimer sends messages slightly faster than the actor handles them. With one place, each task waits for its admission.
func TestBacklogStarvesNoTimer(t *testing.T) {
	backlogs := map[string]func(workers) jobMethod{
		"inbox": func(w workers) jobMethod { return w.worker.Plain },
		"queue": func(w workers) jobMethod { return w.worker.Loose },
	}
	for name, methodOf := range backlogs {
		t.Run(name, func(t *testing.T) { testTimerBesideBacklog(t, methodOf) })
		t.Run(name+" with one place", func(t *testing.T) { testTimerBesideBacklog(t, methodOf, cajun.WithMaxRunning(1)) })
	}
}

func testTimerBesideBacklog(t *testing.T, methodOf func(workers) jobMethod, opts ...cajun.Option) {
	withWorkers(t, func(w workers) {
		const ofTimer, ofSender = 0, 1
		var ticks atomic.Int64
		w.Change(func(c *queues.Code) {
			c.Job = func(_ context.Context, r queues.Run) error {
				if r.Number == ofTimer {
					ticks.Add(1)
				} else {
					<-time.After(50 * time.Millisecond)
				}
				return nil
			}
		})
		each := cajun.Timer{Name: "flush", After: time.Second, Every: time.Second}
		w.Must(cajun.Schedule(w.Context(), w.worker.Plain, job(ofTimer), each))

		end := time.Now().Add(20 * time.Second)
		var senders sync.WaitGroup
		for range 4 {
			senders.Go(func() {
				for time.Now().Before(end) {
					if err := methodOf(w)(w.Context(), job(ofSender)); err != nil {
						w.Error(err)
					}
					<-time.After(170 * time.Millisecond)
				}
			})
		}
		senders.Wait()
		if n := ticks.Load(); n < 10 {
			w.Errorf("a timer of one second has fired %d times in 20 s", n)
		}
	}, opts...)
}
