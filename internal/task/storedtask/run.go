package storedtask

import (
	"cmp"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/attempt"
	"github.com/cajun-go/cajun/internal/task/timer"
)

// Run names the stored task that a turn runs: a message that the actor has accepted, a dead letter of such a message, a tick of
// a timer, or a step of a process. No caller waits for the turn.
type Run struct {
	// Inbox is the number of the message, dead letter or element of a queue, or 0. Added is the time at which an element was added.
	Inbox uint64
	Added int64
	// Method is the name under which the message is stored.
	Method string
	// Sender is that of the message, and MadeBy the name of the timer that has made it, if any.
	Sender, MadeBy string
	// Timer is the name of the timer, and Due is the time of the tick. The call stands for this number of Ticks, and Next
	// is the time of the tick after them. See timer.Ticks.
	Timer            string
	Due, Ticks, Next int64
	// Step is the name of a process's step.
	Step string
	// CallID is the ID of the call. It is empty if the turn runs no stored task.
	CallID string
}

// RunOf names the run of a message or dead letter with this number. A timer may have made it.
func RunOf(number uint64, row *statev1.StoredTask) Run {
	return Run{Inbox: number, Added: row.GetAddedNanos(), Method: row.GetMessage().GetMethod(), Sender: row.GetSender(), MadeBy: row.GetMessage().GetTimer(),
		CallID: row.GetCallId(), Due: row.GetDueNanos(), Ticks: row.GetTicks()}
}

// Row returns the row of a run with its number, and a function that replaces the row.
func (r Rules) Row(run Run) (row *statev1.StoredTask, number uint64, put func(*statev1.StoredTask) journal.Change) {
	if row := r.Journal.Dead(run.Inbox); row != nil {
		return row, run.Inbox, func(next *statev1.StoredTask) journal.Change { return journal.PutDead(run.Inbox, next) }
	}
	if row := r.Journal.InboxRow(run.Inbox); row != nil {
		return row, run.Inbox, func(next *statev1.StoredTask) journal.Change { return journal.PutInbox(run.Inbox, next) }
	}
	if row := r.Journal.Front(run.Inbox); row != nil {
		return row, run.Inbox, func(next *statev1.StoredTask) journal.Change { return journal.PutFront(run.Inbox, next) }
	}
	row = r.Journal.TimerNamed(run.Timer)
	return row, row.GetSequence(), func(next *statev1.StoredTask) journal.Change { return journal.PutTimer(run.Timer, next) }
}

// AfterMessage returns the changes after the handler of a message or dead letter has succeeded.
func (r Rules) AfterMessage(run Run) []journal.Change {
	if r.Journal.Dead(run.Inbox) != nil {
		return []journal.Change{journal.RemoveDead(run.Inbox)}
	}
	if r.Journal.Front(run.Inbox) != nil {
		return []journal.Change{journal.RemoveFront(run.Inbox)}
	}
	return []journal.Change{journal.RemoveInbox(run.Inbox)}
}

// AfterTick returns the change that moves a timer to its next due time after its call, or removes it. There is none if the timer
// has been replaced meanwhile.
func (r Rules) AfterTick(run Run) []journal.Change {
	row := r.Journal.TimerNamed(run.Timer)
	if row == nil || row.GetDueNanos() != run.Due {
		return nil
	}
	return []journal.Change{journal.PutTimer(run.Timer, timer.After(row, run.Next, r.NextNumber()))}
}

// AfterFailure returns the changes after a run has failed. The task is retried, or becomes a dead letter. A failure without a
// timeout gets that of the task.
func (r Rules) AfterFailure(run Run, fail *attempt.Failure) []journal.Change {
	j := r.Journal
	dead, inbox, tick := j.Dead(run.Inbox), j.InboxRow(run.Inbox), j.TimerNamed(run.Timer)
	front := j.Front(run.Inbox)
	row := cmp.Or(dead, inbox, front, tick)
	if row == nil || row == tick && row.GetDueNanos() != run.Due {
		return nil
	}
	m, hasRoom := row.GetMessage(), j.Counts().DeadInInbox < MaxInbox
	fail.Timeout = cmp.Or(fail.Timeout, Timeout(m, r.CallTimeout))
	if row == front {
		return r.afterFailureInFront(run.Inbox, row, fail)
	}
	next, fate := attempt.After(r.Outbox.Clock, row, fail)
	t := next.GetRetry()
	switch row {
	case dead:
		r.Outbox.LogDeadLetter(next, int(t.GetAttempts()))
		return []journal.Change{journal.PutDead(run.Inbox, next)}
	case inbox:
		if fate == attempt.StepAside && hasRoom || fate == attempt.GiveUp {
			return []journal.Change{journal.RemoveInbox(run.Inbox), r.NewDeadLetter(run.Inbox, next)}
		}
		return []journal.Change{journal.PutInbox(run.Inbox, next)}
	}
	hasRoom = j.HasArchive() || hasRoom && r.RoomFor(proto.Size(tick)) == nil
	if fate == attempt.GiveUp && (run.Next == timer.Unknown || !hasRoom) {
		fate = attempt.Retry
		t.RetryNanos = r.now() + int64(attempt.RetryPolicy(m).MaxBackoff) // until there is room for a dead letter
		if fail.Crashed {
			t.RetryNanos = max(t.RetryNanos, r.now()+int64(attempt.RetryPeriod))
		}
	}
	if fate != attempt.GiveUp {
		return []journal.Change{journal.PutTimer(run.Timer, next)}
	}
	letter := &statev1.StoredTask{Message: m, Retry: t, Sender: run.CallID, CallId: run.CallID, DueNanos: run.Due, Ticks: run.Ticks}
	return append(r.AfterTick(run), r.NewDeadLetter(r.NextNumber(), letter))
}

// NewDeadLetter logs a task as a dead letter of this actor, and returns the change that stores it.
func (r Rules) NewDeadLetter(number uint64, row *statev1.StoredTask) journal.Change {
	row.Since, row.Inbox = r.now()/1e6, true
	r.Outbox.LogDeadLetter(row, 1)
	return journal.PutDead(number, row)
}

// ResendDue sends the actor's dead letters to other actors again that are due. It returns the time at which the next one is
// due, or 0.
func (r Rules) ResendDue(now int64) (next int64) {
	for r.Outbox.CanRetry(r.Key) {
		number, row, next := r.Journal.Retry(now, false)
		if row == nil {
			return next
		}
		r.Outbox.Retry(r.Key, number, row)
	}
	return 0
}
