package actor

import (
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file lets a call wait for the accepted messages that it follows. call_order.go explains the order.

// loadFor loads the actor for a call from the mailbox, before its turn, because accepted messages may come first.
func (a *activation) loadFor(c *call) {
	if a.lock != nil || c.rules.skipsHandler {
		return
	}

	mustLoad := a.loadState() == notLoaded && c.needsStore()
	if mustLoad && !c.isWithdrawn() && c.admit() == nil {
		c.loadFailure = a.loadForCallers()
	}
	a.markFirstMessages()
}

// runInOrder runs a call from the mailbox, or puts it back and does what has to come before it.
func (a *activation) runInOrder(c *call) {
	switch state := a.loadState(); {
	case a.lock != nil, state == notLoaded: // a locked actor only runs the calls of its transaction
	case state == outdated:
		a.putBack(c)
		a.dropFailed() // the call loads the actor again
		return
	default:
		if first := a.messageBefore(c); first != 0 {
			a.handleAccepted(first, c)
			return
		}
	}
	c.runCall()
}

// messageBefore returns the number of an accepted message that is handled before a call from the mailbox, or 0. It sets
// c.loadFailure if the call can neither run nor wait.
func (a *activation) messageBefore(c *call) uint64 {
	first := a.durable.accepted.Load()
	if first == 0 || c.rules.skipsHandler {
		return 0
	}

	switch {
	case first == journal.UnfinishedTask && (a.shard.IsPaused() || a.isRetryPlanned()):
		c.loadFailure = unfinishedFirst(a.self.Kind())
		return 0
	case a.shard.IsPaused(), a.durable.hold.Load() != nil: // no message runs before an operator allows it
		return 0
	case first > c.acceptedBefore: // the call has arrived first
		return 0
	case first == a.deferredMessage && a.isRetryPlanned():
		return a.durable.messageOfSender(c)
	}
	return first
}

// messageOfSender is messageBefore for only the messages that the call follows.
func (d *durable) messageOfSender(c *call) uint64 {
	a := d.activation
	d.participant.Lock()
	first := d.journal.UnhandledOf(c.sender())
	d.participant.Unlock()

	a.mu.Lock()
	last := c.arrival().accepted
	a.mu.Unlock()

	if first == 0 || first > last || c.isWithdrawn() {
		return 0
	}
	if cause := c.interruption(); cause != nil {
		c.loadFailure = rpc.Interrupted(cause, guarantee.NotExecuted, "while an earlier message of its sender was not handled yet")
		return 0
	}
	return first
}

// handleAccepted runs an accepted message before a call from the mailbox, and puts the call back. If the attempt is undone, the calls of
// other senders do not wait for the message until its retry.
func (a *activation) handleAccepted(first uint64, before *call) {
	a.putBack(before)

	d := a.durable
	d.participant.Lock()
	t := d.unfinishedTask()
	row := d.journal.InboxRow(first)
	if t == nil && row != nil {
		t = d.newAccepted(first, row)
	}
	d.participant.Unlock()

	began := time.Now()
	if t != nil {
		result := a.screenTask(t, true)
		if result == taskChanged {
			return
		}
	}

	a.deferredMessage = first
	a.retryBackground()

	a.mu.Lock()
	defer a.mu.Unlock()
	if before.followsAccepted(first, row.GetSender()) {
		before.pauses++
		a.moveToEnd(before)
		othersWaited := min(time.Since(began), time.Second)
		a.pause(before, turnBackoff.Pause(int(before.pauses))+othersWaited)
	}
}
