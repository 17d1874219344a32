package actor

import (
	"math"
	"strings"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/outbox"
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

// arrivalOrder is how long a call also waits for the earlier messages of other senders. Nobody is promised that. But an actor that keeps up
// then works in order of arrival, which is the least surprising one.
const arrivalOrder = 100 * time.Millisecond

// waitsOnlyForOwn reports whether the call passes the accepted messages of other senders.
func (c *call) waitsOnlyForOwn() bool { return c.onlyStores() || mono.Since(c.began) >= arrivalOrder }

// messageBefore returns the number of an accepted message that is handled before a call from the mailbox, or 0. It sets
// c.loadFailure if the call can neither run nor wait.
func (a *activation) messageBefore(c *call) uint64 {
	d := a.durable
	first := d.accepted.Load()
	if first == 0 || c.rules.skipsHandler {
		return 0
	}

	switch {
	case first == journal.UnfinishedTask && (a.shard.IsPaused() || a.isRetryPlanned()):
		c.loadFailure = unfinishedFirst(a.self.Kind())
		return 0
	case a.shard.IsPaused(), d.hold.Load() != nil: // no message runs before an operator allows it
		return 0
	case first > c.acceptedBefore: // the call has arrived first
		return 0
	case first != journal.UnfinishedTask && c.waitsOnlyForOwn():
		first = d.messageOfSender(c, c.namesInInbox()...)
	}

	if first != 0 && first == a.deferredMessage && a.isRetryPlanned() {
		return d.messageOfSender(c, c.sender())
	}
	return first
}

// namesInInbox returns the senders under which the actor may have accepted messages from the sender of the call.
func (c *call) namesInInbox() []string {
	switch {
	case c.isMessage && c.task.Sender != 0 && !c.isOwn:
		return journal.SendersOf(c.callSession, c.task.Sender)
	case len(c.Chain) > 0:
		name, key, _ := strings.Cut(c.Chain[len(c.Chain)-1], "/")
		if kind, isKnown := c.activation.shard.node.Table.Kind(name); isKnown {
			shard := guarantee.ShardCaller(name, kind.ShardOf(key))
			return append(journal.SendersOf(shard, outbox.SenderNumber(key)), c.sender())
		}
	}
	return []string{c.sender()}
}

// messageOfSender is messageBefore for only the messages of these senders.
func (d *durable) messageOfSender(c *call, senders ...string) (first uint64) {
	a := d.activation
	d.participant.Lock()
	for _, sender := range senders {
		if number := d.journal.UnhandledOf(sender); number != 0 && (first == 0 || number < first) {
			first = number
		}
	}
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
			a.letOthersPass(before)
			return
		}
	}

	a.deferredMessage = first
	a.retryBackground()

	a.mu.Lock()
	defer a.mu.Unlock()
	if before.followsAccepted(first, row.GetSender()) {
		before.pauses = min(before.pauses, math.MaxUint8-1) + 1
		a.moveToEnd(before)
		othersWaited := min(time.Since(began), time.Second)
		a.pause(before, turnBackoff.Pause(int(before.pauses))+othersWaited)
	}
}

// letOthersPass ends the turn that a call has used for a message. It may have many more to wait for, so the calls of other senders go first.
func (a *activation) letOthersPass(c *call) {
	var entry *admission.Entry
	a.mu.Lock()
	if w := a.background.pending; w != nil {
		w.toStore = 0
	}
	hasOthers := c.state.Load() == callQueued && a.head == c && c.next != nil
	if hasOthers && c.waitsOnlyForOwn() {
		isPassed := a.moveToEnd(c)
		if isPassed { // they may need its place in the lane
			entry = c.entry
			c.entry = nil
		}
	}
	a.mu.Unlock()

	entry.Leave()
}
