package queue

import (
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/feature"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
)

// This file deletes the waiting elements of queues for operators.

// clearAll deletes all waiting elements of a method, under each of its names.
func (qs *Queues) clearAll(method string, w *journal.Write) *rpc.Failure {
	name, _, fail := qs.named(method)
	if fail != nil {
		return fail
	}

	r := tasks{qs.actor.Tasks()}
	deleted := uint64(0)
	for _, q := range r.Journal.Queues() {
		if r.IsSameMethod(q.Method, name) {
			deleted += q.Waiting()
		}
	}
	r.DropQueues(w, func(other string, _ *statev1.Queue) bool { return r.IsSameMethod(other, name) })
	finishClear(w, deleted)
	return nil
}

// clearShown deletes those of the elements that an operator has seen which still wait. Later ones stay.
func (qs *Queues) clearShown(c feature.Call, w *journal.Write) *rpc.Failure {
	shown := new(adminv1.WaitingElements)
	if err := proto.Unmarshal(c.Payload, shown); err != nil {
		return rpc.Unreadable(err)
	}
	name, _, fail := qs.named(c.Name)
	if fail != nil {
		return fail
	}
	r := tasks{qs.actor.Tasks()}
	if !r.IsSameMethod(shown.GetStoredName(), name) {
		return rpc.Refuse(connect.CodeInvalidArgument, "nothing was deleted, because the shown elements belong to another queue")
	}
	q := r.Journal.Queue(shown.GetStoredName())
	if q.Waiting() == 0 {
		return nil
	}

	front, backlog := r.stillWaiting(q, shown)
	deleted := uint64(len(front)) + backlog
	switch {
	case deleted > shown.GetCount():
		return rpc.FailedPrecondition("nothing was deleted, because dead letters have returned to the queue since it was shown: look at it again")
	case deleted == q.Waiting():
		r.DropQueues(w, func(other string, _ *statev1.Queue) bool { return other == q.Method })
	case deleted > 0:
		fail = r.dropFirst(w, q, front, backlog)
	}
	finishClear(w, deleted)
	return fail
}

// stillWaiting returns the numbers of the shown elements in the front of a queue, and how many more are in its backlog. They are the
// first ones of the queue, because new elements join its end.
func (r tasks) stillWaiting(q *journal.Queue, shown *adminv1.WaitingElements) (front []uint64, backlog uint64) {
	front = q.First()
	// An element gets its number only when it enters the front, so the time tells about those that were in the backlog.
	firstNew := slices.IndexFunc(front, func(number uint64) bool {
		return number > shown.GetLastNumber() && r.Journal.Front(number).GetAddedNanos() >= shown.GetAtNanos()
	})
	if firstNew >= 0 {
		return front[:firstNew], 0
	}

	last := min(shown.GetLastPosition(), q.GetAdded())
	return front, last - min(last, q.GetTaken())
}

// dropFirst deletes the first elements of a queue: those with these numbers in the front, and so many of the backlog.
func (r tasks) dropFirst(w *journal.Write, q *journal.Queue, front []uint64, backlog uint64) *rpc.Failure {
	next := q.Edit()
	if len(front) > 0 {
		last := front[len(front)-1]
		next.DroppedBelow = last
		w.Change(journal.RemoveFront(last)) // no element may have the number DroppedBelow
	}
	if backlog > 0 {
		next.Taken += backlog
		storedtask.ForgetPastTimers(next)
		rows := r.Journal.BeginRows(nil)
		if err := rows.Drop(collection.BacklogOf(q.Method), q.GetTaken(), next.GetTaken()); err != nil {
			return rpc.FailedPrecondition("nothing was deleted: %v", err)
		}
		w.Rows = rows.Changes()
	}
	w.Change(journal.PutQueue(q.Method, next))
	return nil
}

// finishClear completes the write of a clear with its reply.
func finishClear(w *journal.Write, deleted uint64) {
	w.UseReserve = true
	w.Reply.Payload = storedtask.Reply(&statev1.DeadList{Found: new(len(w.Changes) > 0), Deleted: deleted})
}
