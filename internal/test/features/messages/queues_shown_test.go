package messages

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/gen/queues/v1/queuesv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/programs/queues"
)

// These tests change only what an operator has seen, and only once.

// shown returns what an operator sees of the worker.
func (w workers) shown() *adminv1.GetActorResponse {
	w.Helper()
	actor, err := extend.Engine(w.Node(0)).Admin().GetActor(w.TB.Context(), &adminv1.GetActorRequest{Kind: queuesv1cajun.WorkerKind, Key: "w"})
	w.Must(err)
	return actor
}

// clearOfShown returns the request that clears the elements which wait in a queue now.
func (w workers) clearOfShown(method string) *adminv1.ChangeQueueRequest {
	w.Helper()
	all := w.shown().GetQueues()
	q := all[slices.IndexFunc(all, func(q *adminv1.Queue) bool { return q.GetMethod() == method })]
	return &adminv1.ChangeQueueRequest{Kind: q.GetKind(), Key: q.GetKey(), Method: method, Change: adminv1.QueueChange_QUEUE_CHANGE_CLEAR,
		Shown: q.GetWaiting()}
}

func (w workers) wantDeleted(r *adminv1.ChangeQueueRequest, want int64) {
	w.Helper()
	reply, err := extend.Engine(w.Node(1)).Queues().ChangeQueue(w.TB.Context(), r)
	if err != nil || reply.GetDeleted() != uint64(want) {
		w.Fatalf("the clear has deleted %d elements, want %d: %v", reply.GetDeleted(), want, err)
	}
}

func TestClearKeepsLaterElements(t *testing.T) {
	for _, n := range []struct{ shown, later int64 }{{1, 9}, {3, 300}, {300, 300}, {300, 0}} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			withWorkers(t, func(w workers) {
				w.pause(w.worker.Strict)
				w.fill(strict, 1, n.shown)
				request := w.clearOfShown("Strict")
				w.fill(strict, n.shown+1, n.shown+n.later)

				w.wantDeleted(request, n.shown)
				w.wantDeleted(request, 0)
				w.crashOwner()
				w.resume(w.worker.Strict)
				w.Advance(time.Minute)
				w.wantDone(span(n.shown+1, n.shown+n.later)...)
			})
		})
	}
}

// TestClearOfQueueThatRuns lets shown elements move from the backlog to the front, beside later ones.
func TestClearOfQueueThatRuns(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.pause(w.worker.Rated)
		w.fill(func(p queuesv1cajun.WorkerPid) jobMethod { return p.Rated }, 1, 100)
		w.Advance(time.Second)
		request := w.clearOfShown("Rated")
		request.IdempotencyKey = "once"
		w.send(w.worker.Rated, 101, 102)
		w.resume(w.worker.Rated)
		w.Advance(17 * time.Minute)
		w.pause(w.worker.Rated)
		done := int64(len(w.done()))

		w.wantDeleted(request, 100-done)
		w.wantDeleted(request, 100-done) // the first reply
		w.resume(w.worker.Rated)
		w.Advance(time.Hour)
		w.wantDone(append(span(1, done), 101, 102)...)
	})
}

func TestTimerChangesOnlyAsShown(t *testing.T) {
	withWorkers(t, func(w workers) {
		w.Must(cajun.Schedule(w.TB.Context(), w.worker.Plain, job(1), cajun.Timer{Name: "t", After: day, Every: day}))
		due := w.shown().GetTimers()[0].GetDue()
		change := func(r *adminv1.ChangeTimerRequest) error {
			r.Kind, r.Key, r.Name = queuesv1cajun.WorkerKind, "w", "t"
			_, err := extend.Engine(w.Node(0)).Admin().ChangeTimer(w.TB.Context(), r)
			return err
		}

		for range 2 {
			w.Must(change(&adminv1.ChangeTimerRequest{Change: adminv1.TimerChange_TIMER_CHANGE_SKIP, Due: due, IdempotencyKey: "skip"}))
			w.Must(change(&adminv1.ChangeTimerRequest{Change: adminv1.TimerChange_TIMER_CHANGE_RUN, IdempotencyKey: "run"}))
		}
		for _, to := range []adminv1.TimerChange{adminv1.TimerChange_TIMER_CHANGE_SKIP, adminv1.TimerChange_TIMER_CHANGE_RUN,
			adminv1.TimerChange_TIMER_CHANGE_REMOVE} {
			if err := change(&adminv1.ChangeTimerRequest{Change: to, Due: due}); connect.CodeOf(err) != connect.CodeFailedPrecondition {
				w.Errorf("%v for an outdated due time: %v", to, err)
			}
		}

		w.Advance(time.Minute)
		w.wantDone(1)
		if moved := w.shown().GetTimers()[0].GetDue().AsTime().Sub(due.AsTime()); moved != day {
			w.Errorf("the timer was postponed by %v", moved)
		}
	})
}

func TestDiscardKeepsLaterDeadLetters(t *testing.T) {
	withWorkers(t, func(w workers) {
		admin := extend.Engine(w.Node(0)).Admin()
		w.failing(cajun.Final(errAway), 1, 2)
		w.send(w.worker.Parallel, 1)
		w.Advance(time.Second)
		list, err := admin.ListDeadLetters(w.TB.Context(), new(adminv1.ListDeadLettersRequest))
		w.Must(err)
		w.Advance(time.Second)
		w.send(w.worker.Parallel, 2)
		w.Advance(time.Second)

		reply, err := admin.DiscardDeadLetters(w.TB.Context(),
			&adminv1.DiscardDeadLettersRequest{Selection: &adminv1.DeadLetterSelection{Until: list.GetListed()}})
		w.Must(err)
		if left := w.shown().GetDeadLetters(); len(left) != 1 || left[0].GetRequest().GetJson() != `{"number":"2"}` {
			w.Errorf("of the list %v, %d were discarded, and these are left: %v", list, reply.GetDiscarded(), left)
		}
	})
}

// TestHangingAttempt lets the second attempt of a step hang. A retry cannot help, and a drain has to wait.
func TestHangingAttempt(t *testing.T) {
	withWorkers(t, func(w workers) {
		answered := make(chan struct{})
		w.Change(func(c *queues.Code) {
			c.Job = func(context.Context, queues.Run) error {
				if len(w.Runs("Parallel")) == 1 {
					return cajun.RetryIn(errAway, time.Second)
				}
				<-answered
				return nil
			}
		})
		defer close(answered)
		w.send(w.worker.Parallel, 1)
		time.Sleep(5 * time.Second)
		admin := extend.Engine(w.Node(0)).Admin()
		actor := w.shown()

		_, err := admin.ChangeProcess(w.TB.Context(), &adminv1.ChangeProcessRequest{Kind: queuesv1cajun.WorkerKind, Key: "w",
			Id: actor.GetProcesses()[0].GetId(), Change: adminv1.ProcessChange_PROCESS_CHANGE_RETRY})
		if connect.CodeOf(err) != connect.CodeFailedPrecondition {
			w.Errorf("the retry of a running attempt: %v", err)
		}

		_, err = admin.DrainNode(w.TB.Context(), &adminv1.DrainNodeRequest{Node: actor.GetActor().GetNode()})
		w.Must(err)
		time.Sleep(5 * time.Second)
		cluster, err := admin.GetCluster(w.TB.Context(), new(adminv1.GetClusterRequest))
		w.Must(err)
		i := slices.IndexFunc(cluster.GetMembers(), func(m *adminv1.Member) bool { return m.GetName() == actor.GetActor().GetNode() })
		steps := cluster.GetMembers()[i].GetLoad().GetAwaitedSteps()
		if steps.GetCount() != 1 || steps.GetLongest().GetKey() != "w" || steps.GetLongestTime().AsDuration() < 5*time.Second {
			w.Errorf("the drain waits for %v", steps)
		}
		if shards := cluster.GetShards(); len(shards) != 1 || !shards[0].GetServesCalls() {
			w.Errorf("these shards move: %v", shards)
		}
	})
}
