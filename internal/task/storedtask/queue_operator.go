package storedtask

import (
	"errors"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/link"
)

// This file changes queues for operators.

// errSkipped ends the run of a process that an operator has skipped.
var errSkipped = errors.New("an operator has skipped the process")

// ChangeQueue adds what an operator asks for to a turn. It adds nothing if there is nothing to change. then is nil, or gets the result of
// the commit.
func (r Rules) ChangeQueue(turn *journal.Write, rules *statev1.QueueRules, task link.Task) (then func(error), fail *rpc.Failure) {
	q := r.QueueOrNew(task.Name, rules)
	next := q.Edit()
	switch pauses := task.Kind == link.TaskPauseQueue; task.Kind {
	case link.TaskPauseQueue, link.TaskResumeQueue:
		if next.GetPaused() == pauses {
			return nil, nil
		}
		if next.GetRules() == nil {
			next.Rules = rules
		}
		next.Paused, next.ResumedNanos = pauses, r.Outbox.Clock.Elapsed()
		turn.Changes = append(turn.Changes, journal.PutQueue(task.Name, next))
		return nil, nil
	case link.TaskClearQueue:
		r.DropQueues(turn, func(method string, _ *statev1.Queue) bool { return r.isSameMethod(method, task.Name) })
		return nil, nil
	}
	number, row := firstFailing(r.Journal, q)
	if task.Sequence != 0 && task.Sequence != number {
		return nil, nil
	}
	if task.Kind == link.TaskRetryQueue && next.GetHeldNanos() > r.now() {
		next.HeldNanos = 0
		turn.Changes = append(turn.Changes, journal.PutQueue(task.Name, next))
	}
	switch {
	case row == nil:
		return nil, nil
	case task.Kind == link.TaskSkipInQueue:
		r.skip(turn, number, proto.CloneOf(row))
		return nil, nil
	case r.Journal.Dead(number) != nil:
		resent, fail := r.ChangeDeadLetters(link.TaskResend, []uint64{number}, nil)
		if fail != nil {
			return nil, fail
		}
		turn.Changes = append(turn.Changes, resent.Changes...)
		return resent.After, nil
	}
	row = proto.CloneOf(row)
	if row.Retry.RetryNanos = min(row.GetRetry().GetRetryNanos(), r.now()); r.Journal.Front(number) != nil {
		turn.Changes = append(turn.Changes, journal.PutFront(number, row))
	} else {
		turn.Changes = append(turn.Changes, journal.PutProcess(number, row))
	}
	return nil, nil
}

// QueueOrNew returns the queue of a method. One that is not stored yet may have processes from before the method got the option.
func (r Rules) QueueOrNew(method string, rules *statev1.QueueRules) *journal.Queue {
	if q := r.Journal.Queue(method); q != nil {
		return q
	}
	return &journal.Queue{Method: method, Queue: &statev1.Queue{Rules: rules}}
}

// skip makes a failing element a dead letter that is given up, and blocks nothing. It modifies the row.
func (r Rules) skip(turn *journal.Write, number uint64, row *statev1.StoredTask) {
	row.Retry.Blocks, row.Retry.RetryNanos, row.Retry.RunningEpoch = false, 0, 0
	switch {
	case r.Journal.Dead(number) != nil:
		turn.Changes = append(turn.Changes, journal.PutDead(number, row))
	case r.Journal.Front(number) != nil:
		turn.Changes = append(turn.Changes, journal.RemoveFront(number), r.NewDeadLetter(number, row))
	default:
		turn.Changes = append(turn.Changes, journal.RemoveProcess(number), r.NewDeadLetter(number, row))
		r.Processes.End(r.Key, errSkipped, number) // at once, because the next process must not begin beside its run
	}
}

// backToFront returns the change that lets the dead letter of a strict queue run again, before the elements that it has blocked.
func (r Rules) backToFront(number uint64, dead *statev1.StoredTask) journal.Change {
	if q := r.Journal.Queue(dead.GetMessage().GetMethod()); number < q.GetDroppedBelow() {
		number = q.GetDroppedBelow() // no element has this number
	}
	return journal.PutFront(number, &statev1.StoredTask{Message: dead.GetMessage(), Sender: dead.GetSender(),
		CallId: dead.GetCallId(), DueNanos: dead.GetDueNanos(), Ticks: dead.GetTicks(), AddedNanos: dead.GetAddedNanos()})
}

// firstFailing returns the dead letter that blocks a queue, or else its first element that has failed.
func firstFailing(j *journal.Actor, q *journal.Queue) (number uint64, row *statev1.StoredTask) {
	if number = q.Blocker(); number != 0 {
		return number, j.Dead(number)
	}
	for _, number := range j.Line(q.Method) {
		if row := j.Process(number); row.GetRetry().GetAttempts() > 0 || row.GetRetry().GetReason() != "" {
			return number, row
		}
	}
	for _, number := range q.First() {
		if row := j.Front(number); row.GetRetry().GetAttempts() > 0 || row.GetRetry().GetReason() != "" {
			return number, row
		}
	}
	return 0, nil
}
