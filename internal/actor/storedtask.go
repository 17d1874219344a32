package actor

import (
	"cmp"
	"fmt"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
	"github.com/cajun-go/cajun/internal/task/timer"
	"github.com/cajun-go/cajun/link"
)

// nextTask returns the call of the next stored task that is due. If no task is due, it returns nil and the time of the
// next one, or 0.
func (d *durable) nextTask() (c *call, next int64) {
	a := d.activation
	now := a.shard.node.Clock.Now()
	d.participant.Lock()
	defer d.participant.Unlock()
	if c := d.unfinishedCall(); c != nil {
		return c, 0
	}
	nextSent := d.resendDeadLetters(now)
	number, dead, nextRetry := d.journal.Retry(now, true)
	sequence, inbox, nextMessage := d.journal.Accepted(now)
	name, tick, nextTimer := d.journal.Timer(now)
	switch {
	case dead != nil && (!a.ranDeadLetter || inbox == nil && tick == nil):
		a.ranDeadLetter = true
		return d.taskCall(originMessage, taskOf(number, dead), dead), 0
	case inbox != nil:
		a.ranDeadLetter = false
		return d.taskCall(originMessage, taskOf(sequence, inbox), inbox), 0
	case tick != nil:
		a.ranDeadLetter = false
		return d.tickCall(name, tick, now), 0
	}
	return nil, earliest(nextSent, nextRetry, nextMessage, nextTimer)
}

// tickCall returns the call of a timer that is due.
func (d *durable) tickCall(name string, row *statev1.StoredTask, now int64) *call {
	a := d.activation
	if row.GetRetry() == nil {
		a.shard.kind.metrics.TimerFired(time.Duration(now - row.GetDueNanos()))
	}
	task := storedTask{timer: name, due: row.GetDueNanos()}
	task.callID = fmt.Sprintf("%s/timer/%s/%x@%d", a.path(), name, row.GetSequence(), task.due)
	var err error
	task.ticks, task.next, err = timer.Ticks(row, now)
	c := d.taskCall(originTimer, task, row)
	if err != nil {
		c.method, c.loadFailure = a.shard.kind.taskMethod, a.shard.unreadableTimer(name, err)
	}
	return c
}

// unreadableTimer is the failure of a timer whose calendar this node cannot read.
func (s *Shard) unreadableTimer(name string, err error) *rpc.Failure {
	return rpc.FailedPrecondition("the node %s cannot use the timer %q: %v", s.node.Node, name, err)
}

// taskOf names the task of a message or dead letter with this number. A timer may have made it.
func taskOf(number uint64, row *statev1.StoredTask) storedTask {
	return storedTask{inbox: number, callID: row.GetCallId(), due: row.GetDueNanos(), ticks: row.GetTicks()}
}

// resendDeadLetters sends the actor's dead letters to other actors again that are due. It returns the time at which
// the next dead letter is due, or 0. The journal's lock is held.
func (d *durable) resendDeadLetters(now int64) (next int64) {
	a := d.activation
	for out := a.shard.outbox; out.CanRetry(a.self.key); {
		sequence, row, next := d.journal.Retry(now, false)
		if row == nil {
			return next
		}
		out.Retry(a.self.key, sequence, row)
	}
	return 0
}

// deadLetter returns the dead letter with this number, or nil.
func (d *durable) deadLetter(sequence uint64) *statev1.StoredTask {
	d.participant.Lock()
	defer d.participant.Unlock()
	return d.journal.Dead(sequence)
}

// taskCall returns the call of a stored task. Its field loadFailure is set if this node does not have the method or
// cannot read the request.
func (d *durable) taskCall(o origin, task storedTask, row *statev1.StoredTask) *call {
	a, m := d.activation, row.GetMessage()
	h := a.shard.kind
	c := &call{
		activation: a, Envelope: storedEnvelope(m),
		repeat:     row.GetRetry().GetAttempts() > 0,
		callExtras: &callExtras{origin: o, storedTask: task, attempt: int(a.failures.Load())},
	}
	if o == originTimer {
		c.Hops = 0 // a timer ends a chain of messages, because time passes between its ticks
	}
	if d.undone.callID == task.callID {
		c.age = d.undone.age
	}
	c.turn.call = c
	c.turn.deadline = time.Now().Add(timeoutOf(m, a.shard.node.CallTimeout))
	var fail *rpc.Failure
	if c.method, fail = h.methodFor(h.spec.Name, m.GetMethod(), rpc.ShapeOneWay, link.TaskDeliver); fail == nil {
		c.req = c.method.newRequest()
		if err := decodeStored(m.GetPayload(), c.req); err != nil {
			fail = rpc.Refuse(connect.CodeInvalidArgument, "the stored request of %s cannot be read: %v", m.GetMethod(), err)
		} else {
			rpc.FillKeyField(c.method.spec, a.self.key, c.req)
		}
	}
	if fail != nil {
		c.method, c.loadFailure = h.taskMethod, fail
	}
	return c
}

// changesAfterSuccess returns the changes that a turn stores for the task that it has run.
func (d *durable) changesAfterSuccess(c *call) []journal.Change {
	task := c.storedTask
	if c.origin == originMessage {
		if d.deadLetter(task.inbox) != nil {
			return []journal.Change{journal.RemoveDead(task.inbox)}
		}
		return []journal.Change{journal.RemoveInbox(task.inbox)}
	}
	d.participant.Lock()
	row := d.journal.TimerNamed(task.timer)
	d.participant.Unlock()
	if row == nil || row.GetDueNanos() != task.due {
		return nil
	}
	return []journal.Change{d.afterTick(task, row)}
}

// changesAfterFailure returns the changes after the turn of a stored task has failed. The task is retried, or
// becomes a dead letter. A failure without a timeout gets that of the task.
func (d *durable) changesAfterFailure(c *call, fail *outbox.FailedAttempt) []journal.Change {
	a := d.activation
	clock, task := a.shard.node.Clock, c.storedTask
	d.participant.Lock()
	defer d.participant.Unlock()
	d.mayFail = true
	dead, inbox, tick := d.journal.Dead(task.inbox), d.journal.InboxRow(task.inbox), d.journal.TimerNamed(task.timer)
	row := cmp.Or(dead, inbox, tick)
	if row == nil || row == tick && row.GetDueNanos() != task.due {
		return nil
	}
	have, m := d.journal.Counts(), row.GetMessage()
	fail.Timeout = cmp.Or(fail.Timeout, timeoutOf(m, a.shard.node.CallTimeout))
	next := outbox.AddTaskFailure(clock, row, fail)
	t := next.GetRetry()
	switch row {
	case dead:
		a.shard.outbox.LogDeadLetter(next, a.loggable(next.GetCallId()), int(t.GetAttempts()))
		return []journal.Change{journal.PutDead(task.inbox, next)}
	case inbox:
		if outbox.LeavesQueue(t) && have.Dead < MaxInbox || outbox.IsGivenUp(t) {
			return []journal.Change{journal.RemoveInbox(task.inbox), d.newDeadLetter(task.inbox, next)}
		}
		return []journal.Change{journal.PutInbox(task.inbox, next)}
	}
	if outbox.IsGivenUp(t) && (task.next == timer.Unknown || have.Dead >= MaxInbox ||
		roomFor(a.self.Kind(), have, proto.Size(tick)) != nil) {
		t.RetryNanos = clock.Now() + int64(outbox.RetryPolicy(m).MaxBackoff) // until there is room for a dead letter
		if fail.Crashed {
			t.RetryNanos = max(t.RetryNanos, clock.Now()+int64(RetryPeriod))
		}
	}
	if !outbox.IsGivenUp(t) {
		return []journal.Change{journal.PutTimer(task.timer, next)}
	}
	letter := &statev1.StoredTask{Message: m, Retry: t, Sender: task.callID, CallId: task.callID, DueNanos: task.due,
		Ticks: task.ticks}
	return []journal.Change{d.afterTick(task, tick), d.newDeadLetter(a.shard.outbox.Sequencer.Next(), letter)}
}

// afterTick moves a timer to its next due time after its call, or removes it.
func (d *durable) afterTick(task storedTask, row *statev1.StoredTask) journal.Change {
	return journal.PutTimer(task.timer, timer.After(row, task.next, d.activation.shard.outbox.Sequencer.Next()))
}

// newDeadLetter logs and stores a task as a dead letter of this actor.
func (d *durable) newDeadLetter(sequence uint64, task *statev1.StoredTask) journal.Change {
	a := d.activation
	task.Since, task.Inbox = a.shard.node.Clock.Now()/1e6, true
	a.shard.outbox.LogDeadLetter(task, a.loggable(task.GetCallId()), 1)
	return journal.PutDead(sequence, task)
}
