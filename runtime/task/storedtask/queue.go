package storedtask

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file decides what failures, waits and deletions do to the elements of queues. Package queue adds and runs them.

// EditQueue returns a row of a queue that the caller may modify, and then adds to the changes.
func (r Rules) EditQueue(changes journal.Pending, method string) *statev1.Queue {
	if row := changes.Queue(method); row != nil {
		return proto.CloneOf(row)
	}
	return r.Journal.Queue(method).Edit()
}

// AddFailure returns the row of a task after one more failure, and the change of its queue if there is one.
func (r Rules) AddFailure(row *statev1.StoredTask, fail *attempt.Failure) (next *statev1.StoredTask, changes []journal.Change) {
	method := row.GetMessage().GetMethod()
	if q := r.Journal.Queue(method); q != nil {
		fail.Blocks = q.GetRules().GetStrictOrder()
		fail.Resumed = q.GetResumedNanos()
		fail.Waits = fail.Waits || (fail.PausesQueue && !fail.IsFinal) // the element is not the reason
		if until := r.Outbox.Clock.Latest() + int64(fail.Pause); fail.PausesQueue && until > q.GetHeldNanos() {
			paused := q.Edit()
			paused.HeldNanos = until
			changes = append(changes, journal.PutQueue(method, paused))
		}
	}
	next, _ = attempt.After(r.Outbox.Clock, row, fail)
	return next, changes
}

// afterFailureInFront is AfterFailure for an element of a queue. Its retried dead letters leave half of their room to other methods.
// Further ones stay in the front.
func (r Rules) afterFailureInFront(number uint64, row *statev1.StoredTask, fail *attempt.Failure) []journal.Change {
	next, changes := r.AddFailure(row, fail)
	t := next.GetRetry()
	have := r.Journal.Counts()
	switch fate, isPassed := attempt.FateOf(t), row.GetSince() != 0; {
	case fate == attempt.Retry:
		next.Since = 0
	case fate == attempt.RetryAsLetter && (have.DeadInInbox >= MaxInbox/2 || have.Bytes >= MaxPending/2):
		next.Since = cmp.Or(next.GetSince(), r.now()/1e6)
	case isPassed && row.GetInbox(): // it was a dead letter before this attempt
		if !fail.Waits {
			r.Outbox.LogDeadLetter(next, int(t.GetAttempts()))
		}
		return append(changes, journal.RemoveFront(number), journal.PutDead(number, next))
	default:
		return append(changes, journal.RemoveFront(number), r.NewDeadLetter(number, next))
	}
	return append(changes, journal.PutFront(number, next))
}

// Wake returns the changes with some more processes that have to look at their waits.
func (r Rules) Wake(changes journal.Pending, processes []uint64) journal.Pending {
	for _, number := range processes {
		method := r.Journal.Process(number).GetMessage().GetMethod()
		if next := r.EditQueue(changes, method); !slices.Contains(next.GetWoken(), number) {
			next.Woken = append(next.Woken, number)
			changes = changes.WithQueue(method, next)
		}
	}
	return changes
}

// DropQueues adds the deletion of the waiting elements of some queues to a turn. change may modify the row of a queue. It returns false
// for a queue that stays.
func (r Rules) DropQueues(turn *journal.Write, change func(method string, row *statev1.Queue) bool) {
	changes := journal.Pending(turn.Changes)
	for _, method := range r.queuesWith(changes) {
		q := r.Journal.Queue(method)
		next := r.EditQueue(changes, method)
		front, _ := changes.Count(method)
		before := proto.CloneOf(next)
		if !change(method, next) || (q.Waiting() == 0 && front == 0 && next.GetAdded() == next.GetTaken() && proto.Equal(next, before)) {
			continue
		}
		next.Taken, next.DroppedBelow = next.GetAdded(), r.NextNumber()
		ForgetPastTimers(next)
		changes = changes.WithQueue(method, next)
		turn.Rows = turn.Rows.Without(r.Journal.Headers(), func(h collection.Header) bool { return h.Number() == collection.BacklogOf(method) })
	}
	turn.Changes = changes
}

// dropOwnLimits adds the removal of the limits that handlers have set to a turn. The upkeep of the queues then stores the rules of the option.
func (r Rules) dropOwnLimits(turn *journal.Write) {
	changes := journal.Pending(turn.Changes)
	for _, method := range r.queuesWith(changes) {
		if next := r.EditQueue(changes, method); journal.HasOwnLimits(next) {
			next.OwnLimits = nil
			changes = changes.WithQueue(method, next)
		}
	}
	turn.Changes = changes
}

// queuesWith returns the methods that have a queue after some changes.
func (r Rules) queuesWith(changes journal.Pending) []string {
	methods := changes.Queues()
	for _, q := range r.Journal.Queues() {
		methods = append(methods, q.Method)
	}
	slices.Sort(methods)
	return slices.Compact(methods)
}

// backToFront returns the change that lets the dead letter of a strict queue run again, before the elements that it has blocked.
func (r Rules) backToFront(number uint64, dead *statev1.StoredTask) journal.Change {
	if q := r.Journal.Queue(dead.GetMessage().GetMethod()); number < q.GetDroppedBelow() {
		number = q.GetDroppedBelow() // no element has this number
	}
	return journal.PutFront(number, &statev1.StoredTask{Message: dead.GetMessage(), Sender: dead.GetSender(),
		CallId: dead.GetCallId(), DueNanos: dead.GetDueNanos(), Ticks: dead.GetTicks(), AddedNanos: dead.GetAddedNanos()})
}
