package storedtask

import (
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/timer"
)

// This file reads, sets and changes the timers of an actor, for its handlers and for requests.

// Timer returns the row of a timer as it will be after the turn so far, or nil. The caller must not modify it.
func (r Rules) Timer(name string, from Origin) *statev1.StoredTask {
	if row, isChanged := from.Pending.Timer(name); isChanged {
		return row
	}
	return r.timerAfterTick(name, from.Attempt)
}

// timerAfterTick returns the stored row of a timer. If the attempt is its call, the row has the due time after that.
func (r Rules) timerAfterTick(name string, current Attempt) *statev1.StoredTask {
	row := r.Journal.TimerNamed(name)
	if row != nil && current.Timer == name && current.Due == row.GetDueNanos() {
		return timer.After(row, current.Next, r.NextNumber())
	}
	return row
}

// setTimer is AddOwn for a message that sets a timer. A timer that replaces another one needs no room.
func (r Rules) setTimer(m *statev1.Message, from Origin) (none journal.Change, _ *rpc.Failure) {
	if fail := r.RoomForMessage(m); fail != nil {
		return none, fail
	}
	name := m.GetTimer()
	old := r.Timer(name, from)
	if old == nil && r.Journal.TimerNamed(name) == nil {
		if fail := r.roomForTimer(len(from.Pending)); fail != nil {
			return none, fail
		}
	}
	_, isChangedInTurn := from.Pending.Timer(name)
	keepsPause := old == nil && !isChangedInTurn && from.Attempt.MadeBy == name && from.Attempt.TimerWasPaused
	if old == nil { // a timer that the turn has removed keeps its due times if it comes back, but not its pause
		old = r.timerAfterTick(name, from.Attempt)
		if old.GetIsPaused() {
			old = nil
		}
	}

	if name := old.GetMessage().GetMethod(); r.IsSameMethod(name, m.GetMethod()) {
		m.Method = name // so that it counts as the same call
	}
	row, err := timer.New(m, old, r.now(), r.NextNumber())
	if err != nil {
		return none, r.UnreadableTimer(name, err)
	}
	if keepsPause {
		row.IsPaused = true
	}
	return journal.PutTimer(name, row), nil
}

// ChangeTimer pauses, resumes, skips or runs a timer. There are no changes if it does not exist. The call that it runs is the latest of a
// chain of this number of messages.
func (r Rules) ChangeTimer(task link.Task, from Origin, hops uint32) ([]journal.Change, *rpc.Failure) {
	row := r.Timer(task.Name, from)
	if row == nil {
		return nil, nil
	}
	if task.Kind == link.TaskRunTimer {
		return r.runTimer(task.Name, row, from, hops)
	}

	next, err := timer.Change(row, task.Kind, r.now(), r.NextNumber())
	if err != nil {
		return nil, r.UnreadableTimer(task.Name, err)
	}
	return []journal.Change{journal.PutTimer(task.Name, next)}, nil
}

// runTimer lets the actor accept the call of a timer as a message. So the due times stay the same, and a pause does not delay it. The
// row of a one-shot timer goes, so the message takes over its pause.
func (r Rules) runTimer(name string, row *statev1.StoredTask, from Origin, hops uint32) ([]journal.Change, *rpc.Failure) {
	if hops > MaxHops {
		return nil, rpc.FailedPrecondition("the timer %q is not triggered, because its call would be the latest of a chain of more than %d "+
			"messages: set a timer with a delay instead", name, MaxHops)
	}
	m := proto.CloneOf(row.GetMessage())
	m.Hops = hops
	isOneShot := row.GetEveryNanos() == 0
	m.TimerWasPaused = isOneShot && row.GetIsPaused()
	number, call, fail := r.newInboxRow(m, from)
	if fail != nil {
		return nil, fail
	}
	call.DueNanos = r.now()
	call.Ticks = 1
	call.Sender = call.GetCallId() // as for a tick, no message waits for its retries

	changes := []journal.Change{journal.PutInbox(number, call)}
	if isOneShot {
		changes = append(changes, journal.RemoveTimer(name))
	}
	return changes, nil
}
