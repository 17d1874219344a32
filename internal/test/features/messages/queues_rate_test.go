package messages

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

func TestRateCountsRetriesAndOutlivesCrashes(t *testing.T) {
	for name, of := range map[string]func(queuesv1cajun.WorkerPid) jobMethod{
		"Rated":        func(p queuesv1cajun.WorkerPid) jobMethod { return p.Rated },
		"RatedProcess": func(p queuesv1cajun.WorkerPid) jobMethod { return p.RatedProcess },
	} {
		t.Run(name, func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.send(of(w.worker), span(1, 30)...)
				w.Advance(0)
				if len(w.done()) != 5 {
					w.Fatalf("the first runs have not begun at once: %v", w.done())
				}
				w.crashOwner()
				w.failing(errAway, 8, 9)
				w.Advance(3 * time.Minute)
				w.crashOwner()
				w.failing(nil)
				w.Advance(9 * time.Minute)
				w.wantDoneInAnyOrder(span(1, 30)...)
				w.wantRate(name, 5, time.Minute)
				if len(w.Runs(name)) <= 30 {
					w.Fatal("no job was retried")
				}
			})
		})
	}
}

func TestRateIsReached(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.fill(func(p queuesv1cajun.WorkerPid) jobMethod { return p.StrictProcess }, 1, 200)
		w.Advance(10 * time.Second)
		if s := w.status(w.worker.StrictProcess); s.Length < 90 || s.Length > 105 || s.RunsPerSecond < 9 || s.RunsPerSecond > 11.5 {
			w.Fatalf("the status after 10 s: %+v", s)
		}
		w.Advance(11 * time.Second)
		w.wantDone(span(1, 200)...)
		w.wantRate("StrictProcess", 10, time.Second)
	})
}

// An actor without a state leaves the store after a day, unless its queue has to remember runs.
func TestRateOutlivesIdleActor(t *testing.T) {
	withWorkers(t, func(w workers) {
		relay := queuesv1cajun.NewRelayPid(w.client, "r")
		w.send(relay.Pass, 1, 2)
		w.Advance(4 * day)
		w.send(relay.Pass, 3)
		w.Advance(2 * day)
		if len(w.Runs("Pass")) != 2 {
			w.Fatalf("the runs: %v", w.Runs("Pass"))
		}
		w.Advance(2 * day)
		if len(w.Runs("Pass")) != 3 {
			w.Fatalf("the runs: %v", w.Runs("Pass"))
		}
	})
}

func TestQueueAtOnce(t *testing.T) {
	withWorkers(t, func(w workers) {
		var mu sync.Mutex
		running := 0
		most := 0
		count := func(n int) {
			mu.Lock()
			defer mu.Unlock()
			running += n
			most = max(most, running)
		}
		w.Change(func(c *queues.Code) {
			c.Job = func(_ context.Context, r queues.Run) error {
				count(1)
				defer count(-1)
				<-time.After(time.Duration(50+r.Number) * time.Millisecond)
				if r.Number == 1 && len(w.Runs("Parallel")) < 10 {
					return cajun.Final(errAway)
				}
				return nil
			}
		})
		w.send(w.worker.Parallel, 1)
		w.Advance(0)
		w.fill(parallel, 2, 100)
		for len(w.Runs("Parallel")) < 10 {
			<-time.After(time.Millisecond)
		}
		w.Must(w.client.Resend(w.TB.Context(), w.deadLetters()[0])) // it needs a place, too
		w.Advance(0)
		w.wantDoneInAnyOrder(span(1, 100)...)
		count(0)
		if most != 4 {
			w.Fatalf("%d processes have run at once", most)
		}
	})
}

// One turn cannot store the results of so many waits.
func TestManyProcessesWaitForOneChange(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.Change(func(c *queues.Code) {
			c.Process = func(p *cajun.Process[*queues.Worker], _ *queuesv1.Job) error {
				cajun.Wait(p, "open", cajun.NoLimit, func(a *queues.Worker) (bool, bool) { return true, a.State.GetIsOpen() })
				return nil
			}
		})
		w.fill(func(p queuesv1cajun.WorkerPid) jobMethod { return p.Wide }, 1, 210)
		w.Advance(time.Hour)
		if w.status(w.worker.Wide).Started != 200 {
			w.Fatalf("the status: %+v", w.status(w.worker.Wide))
		}
		w.Must(w.handle("w", func(_ context.Context, a *queues.Worker) error { a.State.IsOpen = true; return nil }))
		w.Advance(0)
		w.wantDoneInAnyOrder(span(1, 210)...)
	}, cajun.WithProcessReplay(false))
}
