package actor

import (
	"fmt"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/runtime/task/process"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/runtime/task/timer"
)

// This file makes the calls of stored messages and timers. Package storedtask has the rules for their rows.

// tasks returns the rules for the actor's stored tasks. Most of their methods need the lock of d.participant.
func (d *durable) tasks() storedtask.Rules {
	a := d.activation
	s := d.activation.shard
	return storedtask.Rules{Kind: a.self.Kind(), Key: a.self.key, Node: s.node.Node, Journal: d.journal, Outbox: s.outbox,
		Identities: s.kind.identities, Processes: s.processes, CallTimeout: s.node.CallTimeout}
}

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

	nextSent := d.tasks().ResendDue(now)
	number, dead, nextRetry := d.journal.Retry(now, true)
	sequence, inbox, nextMessage := d.journal.Accepted(now)
	name, tick, nextTimer := d.journal.Timer(now)

	var nextQueued int64
	if d.hasQueues() {
		isOtherDue := dead != nil || inbox != nil || tick != nil
		position, element, next := d.queues().Next(now, isOtherDue)
		if element != nil {
			return d.messageCall(originElement, position, element), 0
		}
		nextQueued = next
	}

	// Dead letters alternate with the other tasks, so that neither sort starves.
	switch {
	case dead != nil && (!a.ranDeadLetter || (inbox == nil && tick == nil)):
		a.ranDeadLetter = true
		return d.messageCall(originMessage, number, dead), 0
	case inbox != nil:
		a.ranDeadLetter = false
		return d.messageCall(originMessage, sequence, inbox), 0
	case tick != nil:
		a.ranDeadLetter = false
		return d.tickCall(name, tick, now), 0
	}
	return nil, storedtask.Earliest(nextSent, nextRetry, nextMessage, nextTimer, nextQueued)
}

// tickCall returns the call of a timer that is due.
func (d *durable) tickCall(name string, row *statev1.StoredTask, now int64) *call {
	a := d.activation
	if row.GetRetry() == nil {
		a.shard.kind.metrics.TimerFired(time.Duration(now - row.GetDueNanos()))
	}
	task := storedtask.Attempt{Timer: name, Due: row.GetDueNanos(), Sequence: row.GetSequence()}
	task.CallID = fmt.Sprintf("%s/timer/%s/%x@%d", a.path(), name, row.GetSequence(), task.Due)
	var err error
	task.Ticks, task.Next, err = timer.Ticks(row, now)
	c := d.taskCall(originTimer, task, row)
	if err != nil {
		c.method = a.shard.kind.taskMethod
		c.loadFailure = d.tasks().UnreadableTimer(name, err)
	}
	return c
}

// taskCall returns the call of a stored task. Its field loadFailure is set if this node does not have the method or
// cannot read the request.
func (d *durable) taskCall(o origin, task storedtask.Attempt, row *statev1.StoredTask) *call {
	a := d.activation
	m := row.GetMessage()
	h := a.shard.kind
	c := &call{
		activation: a, attributes: attributesOf(storedtask.Envelope(m)), replyTo: nobody,
		repeat:     row.GetRetry().GetAttempts() > 0,
		callExtras: &callExtras{origin: o, storedTask: task, attempt: int(a.failures.Load())},
	}
	if o == originTimer {
		c.Hops = 0 // a timer ends a chain of messages, because time passes between its ticks
	}
	if u := a.undoneTask(); u != nil && u.callID == task.CallID {
		c.age = u.age
		c.undos = u.undos
		c.attempt = max(c.attempt, 1)
	}
	c.deadline = mono.Now().Add(storedtask.Timeout(m, a.shard.node.CallTimeout))

	var fail *rpc.Failure
	c.method, fail = h.methodFor(h.spec.Name, m.GetMethod(), rpc.ShapeOneWay, link.TaskDeliver)
	if fail == nil {
		fail = c.takeStoredRequest(row)
	}
	if fail != nil {
		c.method = h.taskMethod
		c.loadFailure = fail
	}
	return c
}

// changesAfterSuccess returns the changes that a turn stores for the task that it has run.
func (d *durable) changesAfterSuccess(c *call) []journal.Change {
	d.participant.Lock()
	defer d.participant.Unlock()
	if c.origin == originTimer {
		return d.tasks().AfterTick(c.storedTask)
	}
	d.noteSuccess(c)
	return d.tasks().AfterMessage(c.storedTask)
}

// changesAfterFailure returns the changes after the turn of a stored task has failed: a retry, or a dead letter.
func (d *durable) changesAfterFailure(c *call, fail *attempt.Failure) []journal.Change {
	d.participant.Lock()
	defer d.participant.Unlock()
	d.isFailing = true
	d.noteFailure(c, fail)
	return d.tasks().AfterFailure(c.storedTask, fail)
}

// runTask runs the turn of a stored task. It returns false if the task has to run again without a change, because of
// a failure that may pass.
func (a *activation) runTask(c *call) (done bool) {
	c.start()
	a.mu.Lock()
	a.current = c
	a.mu.Unlock()

	returned := false
	defer func() {
		if returned {
			return
		}
		fail := c.undoExitedTurn() // the handler has called runtime.Goexit
		isStaged := a.taskFailed(c, fail)
		if isStaged {
			_ = a.durable.flush()
		}
		c.finish(&rpc.Result{Fail: fail})
		a.retryBackground()
	}()

	r := rpc.Failed(c.loadFailure)
	if r.Fail == nil {
		r.Fail = c.loadRequest()
	}
	if r.Fail == nil {
		c.execute(&r, nil)
	}
	returned = true

	done = true
	if r.Fail != nil {
		done = a.taskFailed(c, r.Fail)
	}
	c.finish(&r)
	return done
}

// taskFailed stores that the turn of a stored task has failed. It does nothing and returns false if the failure does
// not depend on the task.
func (a *activation) taskFailed(c *call, fail *rpc.Failure) bool {
	if c.unfinished != nil {
		return c.unfinished.failed(c, fail)
	}

	// Only this task needs the actor that has got no room. Its pause is stored, so that the other tasks go on.
	needsMemory := fail.IsAnswer() && fail.IsMemoryFull()
	if (fail.IsTransient() && !needsMemory) || fail.Outcome == guarantee.MaybeExecuted {
		c.noteUndone()
		return false
	}
	if a.loadAgain() != nil || a.durable.readTimer(c.storedTask.Timer) != nil {
		return false
	}

	failed := attempt.FailureOf(fail, 0)
	if needsMemory {
		failed.WaitForMemory()
	}
	failed.IsFinal = failed.IsFinal || (c.origin == originElement && process.IsFinal(fail.Cause))
	changes := a.durable.changesAfterFailure(c, failed)
	a.durable.submitUpkeep(changes...)
	return true
}

// undoneTask is a stored task whose transaction was rolled back. Its next attempt has the same age, and locks what it reads, because the same
// could happen again and again otherwise.
type undoneTask struct {
	callID string
	age    transaction.Age
	undos  int
}

// undoneTask returns the latest one, or nil.
func (a *activation) undoneTask() *undoneTask {
	if rare := a.rare.Load(); rare != nil {
		return rare.undone.Load()
	}
	return nil
}

// noteUndone keeps what the next attempt of a stored task needs to know about this one.
func (c *call) noteUndone() {
	s := c.scope()
	if s == nil || !c.isStoredTask() {
		return
	}
	task := &undoneTask{c.storedTask.CallID, s.nextAge(), c.undos}
	if c.origin == originMessage {
		task.age = s.nextAgeOfMessage(&task.undos)
	}
	c.activation.rareFields().undone.Store(task)
}
