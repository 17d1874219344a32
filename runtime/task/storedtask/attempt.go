package storedtask

import (
	"cmp"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/timer"
)

// Attempt names the stored task that a turn runs: a message that the actor has accepted, a dead letter of such a message, a tick of
// a timer, or a step of a process. No caller waits for the turn.
type Attempt struct {
	// Request is nil unless the request of the task is stored apart.
	Request *collection.Value
	// Inbox is the number of the message, dead letter or element of a queue, or 0. Added is the time at which an element was added.
	Inbox uint64
	Added int64
	// Method is the name under which the message is stored.
	Method string
	// Sender is that of the message, and MadeBy the name of the timer that has made it, if any.
	Sender, MadeBy string
	// TimerWasPaused is that of the message.
	TimerWasPaused bool
	// Timer is the name of the timer, and Due is the time of the tick. The call stands for this number of Ticks, and Next
	// is the time of the tick after them. See timer.Ticks.
	Timer            string
	Due, Ticks, Next int64
	// Sequence is that of the timer's row. It changes if the timer is set to another call.
	Sequence uint64
	// Step is the name of a process's step, and Compensates is that of process.TurnWork.
	Step        string
	Compensates *process.Compensating
	// CallID is the ID of the call. It is empty if the turn runs no stored task.
	CallID string
}

// AttemptOf names the attempt of a message or dead letter with this number. A timer may have made it.
func AttemptOf(number uint64, row *statev1.StoredTask) Attempt {
	return Attempt{Inbox: number, Added: row.GetAddedNanos(), Method: row.GetMessage().GetMethod(), Sender: row.GetSender(),
		MadeBy: row.GetMessage().GetTimer(), TimerWasPaused: row.GetMessage().GetTimerWasPaused(),
		CallID: row.GetCallId(), Due: row.GetDueNanos(), Ticks: row.GetTicks()}
}

// Row returns the row of an attempt with its number, and a function that replaces the row.
func (r Rules) Row(task Attempt) (row *statev1.StoredTask, number uint64, put func(*statev1.StoredTask) journal.Change) {
	if row := r.Journal.Dead(task.Inbox); row != nil {
		return row, task.Inbox, func(next *statev1.StoredTask) journal.Change { return journal.PutDead(task.Inbox, next) }
	}
	if row := r.Journal.InboxRow(task.Inbox); row != nil {
		return row, task.Inbox, func(next *statev1.StoredTask) journal.Change { return journal.PutInbox(task.Inbox, next) }
	}
	if row := r.Journal.Front(task.Inbox); row != nil {
		return row, task.Inbox, func(next *statev1.StoredTask) journal.Change { return journal.PutFront(task.Inbox, next) }
	}
	row = r.Journal.TimerNamed(task.Timer)
	return row, row.GetSequence(), func(next *statev1.StoredTask) journal.Change { return journal.PutTimer(task.Timer, next) }
}

// AfterMessage returns the changes after the handler of a message or dead letter has succeeded.
func (r Rules) AfterMessage(task Attempt) []journal.Change {
	if r.Journal.Dead(task.Inbox) != nil {
		return []journal.Change{journal.RemoveDead(task.Inbox)}
	}
	if r.Journal.Front(task.Inbox) != nil {
		return []journal.Change{journal.RemoveFront(task.Inbox)}
	}
	return []journal.Change{journal.RemoveInbox(task.Inbox)}
}

// AfterTick returns the change that moves a timer to its next due time after its call, or removes it. There is none if the timer
// has been replaced meanwhile.
func (r Rules) AfterTick(task Attempt) []journal.Change {
	row := r.Journal.TimerNamed(task.Timer)
	if row == nil || row.GetDueNanos() != task.Due {
		return nil
	}
	return []journal.Change{journal.PutTimer(task.Timer, timer.After(row, task.Next, r.NextNumber()))}
}

// AfterFailure returns the changes after an attempt has failed. The task is retried, or becomes a dead letter. A failure without a
// timeout gets that of the task. The failure of a refused commit comes late, so other turns may have changed the task since.
func (r Rules) AfterFailure(task Attempt, fail *attempt.Failure) []journal.Change {
	j := r.Journal
	dead := j.Dead(task.Inbox)
	inbox := j.InboxRow(task.Inbox)
	tick := j.TimerNamed(task.Timer)
	front := j.Front(task.Inbox)
	row := cmp.Or(dead, inbox, front, tick)
	isOtherTick := row == tick && (row.GetDueNanos() != task.Due || row.GetSequence() != task.Sequence)
	if row == nil || isOtherTick {
		return nil
	}
	m := row.GetMessage()
	fail.Timeout = cmp.Or(fail.Timeout, Timeout(m, r.CallTimeout))
	if row == front {
		return r.afterFailureInFront(task.Inbox, row, fail)
	}
	if row == tick && task.Next != 0 && fail.Cause.IsOnlyRefusal() { // otherwise each further tick would make a dead letter
		fail.IsFinal = false
	}
	next, fate := attempt.After(r.Outbox.Clock, row, fail)
	t := next.GetRetry()
	if answer := r.Processes.FailStart(m, t, fail); answer != nil {
		return append(r.AfterMessage(task), answer...)
	}
	switch row {
	case dead:
		if !fail.Waits {
			r.Outbox.LogDeadLetter(next, int(t.GetAttempts()))
		}
		return []journal.Change{journal.PutDead(task.Inbox, next)}
	case inbox:
		if fate != attempt.Retry {
			return []journal.Change{journal.RemoveInbox(task.Inbox), r.NewDeadLetter(task.Inbox, next)}
		}
		return []journal.Change{journal.PutInbox(task.Inbox, next)}
	}
	return r.afterFailedTick(task, next, fail)
}

// afterFailedTick is AfterFailure for a timer. next is its row with the failure. A periodic timer whose code keeps hanging is paused,
// until an operator resumes it.
func (r Rules) afterFailedTick(task Attempt, next *statev1.StoredTask, fail *attempt.Failure) []journal.Change {
	m := next.GetMessage()
	t := next.GetRetry()
	fate := attempt.FateOf(t)
	pauses := fail.EndsAbandoned(t) && task.Next != 0
	putTimer := func(row *statev1.StoredTask) journal.Change {
		if row != nil && pauses {
			row.IsPaused = true
		}
		if pauses {
			r.Outbox.LogPausedTimer(m, task.CallID)
		}
		return journal.PutTimer(task.Timer, row)
	}
	if fate == attempt.GiveUp && task.Next == timer.Unknown {
		fate = attempt.Retry
		t.RetryNanos = r.now() + int64(attempt.RetryPolicy(m).MaxBackoff) // until the time of the next tick is known
		if fail.Crashed {
			t.RetryNanos = max(t.RetryNanos, r.now()+int64(attempt.RetryPeriod))
		}
	}
	if fate != attempt.GiveUp {
		return []journal.Change{putTimer(next)}
	}
	letter := &statev1.StoredTask{Message: m, Retry: t, Sender: task.CallID, CallId: task.CallID, DueNanos: task.Due, Ticks: task.Ticks}
	following := timer.After(next, task.Next, r.NextNumber())
	if following != nil && t.GetAbandoned() > 0 && !pauses { // a small limit of attempts must not let each tick hang anew
		following.Retry = &statev1.RetryState{Abandoned: t.GetAbandoned()}
	}
	return []journal.Change{putTimer(following), r.NewDeadLetter(r.NextNumber(), letter)}
}

// NewDeadLetter logs a task as a dead letter of this actor, and returns the change that stores it.
func (r Rules) NewDeadLetter(number uint64, row *statev1.StoredTask) journal.Change {
	row.Since = r.now() / 1e6
	row.Inbox = true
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
