package actor

import (
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
	"github.com/cajun-go/cajun/internal/task/storedtask"
)

// This file runs the work of an actor that no caller waits for, between its calls.

// runBackground loads the actor if necessary, does its chores, stores the pending updates, and runs one stored task.
func (a *activation) runBackground() {
	if !a.shard.node.Session.UntilActive(a.shard.ctx) {
		return
	}
	a.inBackground = true
	defer func() { a.inBackground = false }()
	fail := a.loadAgain()
	for do := a.takeChore(); do != nil; do = a.takeChore() {
		if do(a, fail); fail == nil {
			fail = a.load() // the chore may have dropped the actor
		}
	}
	if fail != nil {
		// The updates wait until the actor can be loaded. An actor that can never be loaded must not keep the shard from
		// sending messages.
		if !fail.Retryable {
			a.notifyLoaded(false)
		}
		a.retryBackground()
		return
	}
	a.stageUpdates()
	a.mu.Lock()
	w := a.background.work()
	failed, mustPause := w.failed, a.background.hasFailedAgain
	w.failed = nil
	a.mu.Unlock()
	for _, f := range failed {
		a.taskFailed(f.call, f.fail)
	}
	if a.durable == nil { // it could not be loaded after a failed commit
		a.retryBackground()
	} else if !mustPause {
		a.runNextTask()
	}
}

// runNextTask runs the next stored task that is due. If none can run, it starts the processes that are due, and tells the
// shard's agenda when the actor has more to do.
func (a *activation) runNextTask() {
	d := a.durable
	if a.shard.IsPaused() {
		a.shard.agenda.Set(a.self.key, a.shard.node.Clock.Now()) // the agenda waits for the end of the pause, too
		return
	}
	c, next := d.nextTask()
	if c != nil {
		switch a.screenTask(c, false) {
		case taskChanged:
			a.wakeBackground()
			return
		case taskDelayed:
			a.retryBackground()
			return
		case taskInTheLine:
		}
	}
	now := a.shard.node.Clock.Now() // a suspect that became due between the two would wait for its mark for ever
	d.screenProcesses(now)
	d.participant.Lock()
	defer d.participant.Unlock()
	d.mayFail = d.mayFail && a.shard.failing.Set(a.self.key, d.journal, a.shard.node.Clock)
	a.shard.agenda.Set(a.self.key, storedtask.Earliest(next, d.startProcesses(now)))
}

// takeChore removes the next chore and returns it, or nil.
func (a *activation) takeChore() (next chore) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if w := a.background.work(); len(w.chores) > 0 {
		next, w.chores = w.chores[0], w.chores[1:]
	}
	return next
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
		fail := c.abandonTurn() // the handler has called runtime.Goexit
		if a.taskFailed(c, fail) {
			_ = a.durable.flush()
		}
		c.finish(rpc.Failed(fail))
		a.retryBackground()
	}()
	r := rpc.Failed(c.loadFailure)
	if r.Fail == nil {
		r = c.execute()
	}
	returned = true
	done = r.Fail == nil || a.taskFailed(c, r.Fail)
	c.finish(r)
	return done
}

// taskFailed stores that the turn of a stored task has failed. It does nothing and returns false if the failure does
// not depend on the task.
func (a *activation) taskFailed(c *call, fail *rpc.Failure) bool {
	if c.unfinished != nil {
		return c.unfinished.failed(c, fail)
	}
	if isTransient(fail) || fail.Outcome == guarantee.MaybeExecuted {
		if s := c.turn.scope(); s != nil && a.durable != nil {
			a.durable.undone.callID, a.durable.undone.age = c.storedTask.CallID, s.Age
		}
		return false
	}
	if a.loadAgain() != nil {
		return false
	}
	a.stageUpdate(outbox.Update{Changes: a.durable.changesAfterFailure(c, storedFailure(fail, 0))})
	return true
}

// messageBefore returns the number of an accepted message that is handled before a call from the
// mailbox, or 0.
func (a *activation) messageBefore(c *call) uint64 {
	if c.skipsHandler || a.lock != nil {
		return 0 // no handler runs, or the actor is locked by the transaction of the call
	}
	if a.durable == nil && c.needsStore() && c.admit(time.Now()) == nil {
		c.loadFailure = a.load()
	}
	if a.markFirstMessages(); a.durable == nil || a.durable.accepted.Load() == 0 {
		return 0
	}
	first, paused := a.durable.accepted.Load(), a.shard.IsPaused()
	if a.durable.err() != nil {
		return first // it is no message, but makes handleAccepted drop the memory. See durable.Failed.
	}
	if first == journal.UnfinishedTask && (paused || a.isRetryPlanned()) {
		c.loadFailure = unfinishedFirst(a.self.Kind())
		return 0
	}
	if paused || first > c.acceptedBefore || first == a.deferredMessage && a.isRetryPlanned() {
		return 0
	}
	return first
}

// handleAccepted runs an accepted message before a call from the mailbox, and puts the call back.
// If the message cannot be handled now, calls do not wait for it until its retry.
func (a *activation) handleAccepted(first uint64, before *call) {
	a.putBack(before)
	d := a.durable
	if d.err() != nil {
		a.dropFailed() // the call loads the actor again
		return
	}
	d.participant.Lock()
	c, row := d.unfinishedCall(), d.journal.InboxRow(first)
	if c == nil && row != nil {
		c = d.taskCall(originMessage, storedtask.RunOf(first, row), row)
	}
	d.participant.Unlock()
	if c != nil && a.screenTask(c, true) == taskChanged {
		return
	}
	a.deferredMessage = first
	a.retryBackground()
}
