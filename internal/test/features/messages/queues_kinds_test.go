package messages

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// This file tests queues together with other options of kinds and nodes.

func TestQueueKeepsActorWithTTL(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.adjust = func(p *clerkProgram) { p.kind.TTL = time.Hour }
		w.deploy(queued(cajun.QueueOptions{Rate: 100, Per: 5 * day}))
		w.addMany(1, 200)
		w.want(3*day, span(1, 100)...)
		w.Advance(2*day + time.Minute)
		w.want(0, span(1, 200)...)
		w.want(3 * day) // the state has expired, and the runs still count
		w.send(w.method(0), 201)
		w.want(day)
		w.want(day+time.Minute, 201)
	})
}

func TestQueueInHome(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.adjust = func(p *clerkProgram) { p.kind.Home = "tenant" }
		w.deploy(queued(cajun.QueueOptions{StrictOrder: true}))
		pid := cajun.NewPid(w.client, w.kind, "acme/w")
		w.pause(w.work[0](pid))
		w.send(w.work[0](pid), span(1, 100)...)
		w.inActor("other/w", func(ctx context.Context, c *clerk) error {
			return w.work[0](cajun.NewPid(c, w.kind, "acme/w"))(ctx, job(101))
		})
		w.resume(w.work[0](pid))
		w.Advance(0)
		if done, err := w.call(w.TB.Context(), pid, job(0)); err != nil || fmt.Sprint(done.GetNumbers()) != fmt.Sprint(span(1, 101)) {
			w.Fatalf("the jobs that are done: %v, %v", done, err)
		}
	}, cajuntest.WithDatabasePerHome())
}

func TestQueueWithUndo(t *testing.T) {
	for name, isProcess := range map[string]bool{"messages": false, "processes": true} {
		t.Run(name, func(t *testing.T) {
			withClerks(t, func(w *clerks) {
				w.deploy(rules{queue: &cajun.QueueOptions{StrictOrder: true, Rate: 100, Per: time.Hour}, isProcess: isProcess})
				w.addMany(1, 150)
				w.send(w.method(0), 151)
				w.want(time.Minute, span(1, 100)...)
				w.want(time.Hour, span(1, 151)...)
			}, cajuntest.WithUndo())
		})
	}
}

func TestActorWithoutStateFeedsItsQueue(t *testing.T) {
	kind := &cajun.Kind{Name: "queues.v1.Feeder", Delivery: guarantee.ExactlyOnce, Shards: 1}
	work := cajun.NewOneWay[*queuesv1.Job](kind, "Work", cajun.MethodOptions{Queue: &cajun.QueueOptions{}})
	feed := cajun.NewMethod[*queuesv1.Job, *queuesv1.Job](kind, "Feed", cajun.MethodOptions{Delivery: guarantee.AtMostOnce})
	var runs atomic.Int64
	host := cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
		cajun.HandleOneWay(work, func(*cajun.Self, context.Context, *queuesv1.Job) error { runs.Add(1); return nil }),
		cajun.Handle(feed, func(self *cajun.Self, ctx context.Context, j *queuesv1.Job) (_ *queuesv1.Job, err error) {
			for n := int64(0); n < j.GetNumber() && err == nil; n++ {
				err = work.Send(ctx, cajun.NewPid(self, kind, self.Key()), job(n))
			}
			return j, err
		}))
	withWorkers(t, func(w workers) {
		for _, n := range []int64{0, 100} {
			_, err := feed.Call(w.TB.Context(), cajun.NewPid(w.client, kind, "f"), job(n))
			w.Must(err)
		}
		w.Advance(0)
		if runs.Load() != 100 {
			w.Fatalf("%d runs", runs.Load())
		}
	}, host)
}

func TestPauseOfClusterHoldsQueues(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.fill(strict, 1, 100)
		w.send(w.worker.Parallel, 101)
		<-time.After(time.Minute)
		w.wantDone()
		if w.status(w.worker.Strict).Length != 100 {
			w.Fatalf("the status: %+v", w.status(w.worker.Strict))
		}
		_, err := extend.Engine(w.Node(0)).Admin().ResumeCluster(w.TB.Context(), new(adminv1.ResumeClusterRequest))
		w.Must(err)
		<-time.After(time.Minute)
		w.wantDoneInAnyOrder(span(1, 101)...)
	}, cajun.WithPause())
}

// The store shows no work that is due, because the rate has closed the queue.
func TestAdvanceWaitsForProcessOfClosedQueue(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.Change(func(c *queues.Code) {
			c.Job = func(_ context.Context, r queues.Run) error {
				if r.Number == 4 {
					<-time.After(2 * time.Second)
				}
				return nil
			}
		})
		w.send(w.worker.RatedProcess, span(1, 8)...)
		w.Advance(0)
		w.wantDoneInAnyOrder(span(1, 5)...)
	})
}
