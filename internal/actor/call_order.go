package actor

import (
	"cmp"
	"slices"
	"strings"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/base/sessionid"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/link"
)

// This file keeps the order of each sender at an actor. Only a failure of the handler gives it up.
//
// A sender does not wait for the handler of an accepted message, or of a one-way call at AT_MOST_ONCE. So its later calls can be in
// the mailbox when such an attempt is undone. They follow the next attempt. The calls of other senders pass during the pause before it,
// because the attempt was often undone for one of them.

// maxFollowers bounds how many transactions an actor remembers as followers.
const maxFollowers = 256

// ordering is what an actor knows about the calls that wait for undone attempts. The mutex of the activation guards it.
type ordering struct {
	// paused counts the calls with isPaused.
	paused int
	// followers has the transactions that an attempt may have undone to keep its place, by the random part of their age.
	followers map[uint64]arrival
}

// arrival tells what a sender had sent before a call.
type arrival struct {
	// accepted is the number of the last accepted message, and sequence that of the call at its node.
	accepted, sequence uint64
	// age is that of the call's transaction at that time.
	age transaction.Age
}

// peerSession returns the session of the node that has made the call.
func (c *call) peerSession() string {
	if c.peer != nil {
		return c.peer.Session()
	}
	return c.activation.shard.node.Session.ID()
}

// sender returns whose order a call keeps: that of an actor, of a shard for a stored message, or else of a node. It is empty for the
// work of operators, watches and the actor itself.
func (c *call) sender() string {
	switch {
	case c.origin != originCaller || (c.skipsHandler && c.task.Kind != link.TaskAccept) || c.isWatched():
		return ""
	case len(c.Chain) > 0:
		return rpc.ActorSender(c.peerSession(), c.Chain[len(c.Chain)-1])
	}

	caller := cmp.Or(c.CallID.Session, c.peerSession())
	if guarantee.IsShardCaller(caller) {
		return caller
	}
	return sessionid.First(caller) // a client that has joined again is the same sender
}

// isOneWay reports whether a call from the mailbox is one-way and not stored.
func (c *call) isOneWay() bool { return c.origin == originCaller && c.waiter == nil && c.peer == nil }

// arrival returns what the call has to follow. A transaction that runs again follows no more than at first, or else it might never
// get through. It follows nothing if it has taken an older age meanwhile, because the orders of two senders then wait for each other.
// The caller holds the mutex of the activation.
func (c *call) arrival() arrival {
	if c.mayPass {
		return arrival{}
	}
	own := arrival{accepted: c.acceptedBefore, sequence: cmp.Or(c.CallID.Sequence, ^uint64(0))}
	if c.transaction == nil {
		return own
	}
	own.age = c.transaction.Age
	if rare := c.activation.rare.Load(); rare != nil {
		if first, isKnown := rare.followers[own.age.Random]; isKnown && first.age == own.age {
			return first
		} else if isKnown {
			return arrival{}
		}
	}
	return own
}

// followsAccepted reports whether the call comes after an accepted message. The caller holds the mutex of the activation.
func (c *call) followsAccepted(number uint64, sender string) bool {
	return number <= c.arrival().accepted && journal.IsSentBy(sender, c.sender())
}

// follows reports whether the call comes after another one that is before it in the mailbox, or runs. The caller holds the mutex of
// the activation.
func (c *call) follows(other *call) bool {
	switch sender := other.sender(); {
	case c.mayPass:
		return false
	case other.origin == originMessage:
		return c.followsAccepted(other.storedTask.Inbox, other.storedTask.Sender)
	case !other.isOneWay(): // it waits for an accepted message
		return !c.skipsHandler && c.transaction == nil && c.sender() == sender
	case c.isMessage: // it does not name its actor
		return strings.HasPrefix(sender, c.peerSession()) && sender != c.peerSession()
	default:
		return c.sender() == sender && other.CallID.Sequence < c.arrival().sequence
	}
}

// followerIn returns the call in the mailbox that a caller waits for, if it would follow another attempt of c. c may be nil. The caller holds
// the mutex of the activation.
func (c *call) followerIn(w *linkv1.Wait) *call {
	if c == nil || !c.hasFollowers() {
		return nil
	}
	for q := c.activation.head; q != nil; q = q.next {
		if q.isCallOf(w) && q.follows(c) {
			return q
		}
	}
	return nil
}

// letPass lets a follower go first whose caller holds what the handler of c needs. No attempt could keep that order.
func (c *call) letPass(w *linkv1.Wait) {
	c.activation.mu.Lock()
	defer c.activation.mu.Unlock()
	if q := c.followerIn(w); q != nil {
		q.mayPass = true
	}
}

// hasFollowers reports whether the sender of the call may have made later calls, which follow each attempt of it.
func (c *call) hasFollowers() bool { return c.origin == originMessage || c.isOneWay() }

// ageBeforeFollowers returns an age for the transaction that c begins. It is older than the transactions that follow c, because they
// would undo it again and again, and wait for it.
func (c *call) ageBeforeFollowers(age transaction.Age) transaction.Age {
	if !c.hasFollowers() {
		return age
	}
	a := c.activation
	a.mu.Lock()
	defer a.mu.Unlock()
	for q := a.head; q != nil; q = q.next {
		if q.transaction == nil || q.isWithdrawn() || !q.follows(c) {
			continue
		}
		first := q.arrival()
		rare := a.rareFields()
		if first.sequence == ^uint64(0) && c.isOneWay() { // a call with an idempotency key has no number
			first.sequence = a.lastOneWayBefore(q, c) + 1
		}
		if rare.followers == nil || len(rare.followers) >= maxFollowers {
			rare.followers = make(map[uint64]arrival)
		}
		rare.followers[first.age.Random], age.Began = first, min(age.Began, first.age.Began-1)
	}
	return age
}

// lastOneWayBefore returns the highest number of the one-way calls that a queued call follows. One of them runs. The caller holds a.mu.
func (a *activation) lastOneWayBefore(queued, running *call) uint64 {
	last := running.CallID.Sequence
	for c := a.head; c != queued; c = c.next {
		if c.isOneWay() && queued.follows(c) {
			last = max(last, c.CallID.Sequence)
		}
	}
	return last
}

// pause keeps a call in the mailbox from running for a time, and those that follow it. The caller holds a.mu.
func (a *activation) pause(c *call, d time.Duration) {
	rare := a.rareFields()
	c.isPaused = true
	rare.paused++
	a.shard.enter() // a drain waits for the call
	time.AfterFunc(d, func() {
		defer a.shard.leave()
		a.mu.Lock()
		defer a.mu.Unlock()
		c.isPaused = false
		if rare.paused--; a.head != nil {
			a.wake(false)
		}
	})
}

// hasPaused reports whether a call in the mailbox may be paused. The caller holds a.mu.
func (a *activation) hasPaused() bool {
	rare := a.rare.Load()
	return rare != nil && rare.paused > 0
}

// takeInOrder is takeAdmitted without the calls that are paused, or follow a paused one. The caller holds a.mu.
func (a *activation) takeInOrder() (next *call) {
	if !a.hasPaused() {
		return a.takeAdmitted()
	}
	var all, free, paused []*call
	for c := a.head; c != nil; c = c.next {
		all = append(all, c)
		switch {
		case slices.ContainsFunc(paused, c.follows):
			if c.isOneWay() && !slices.ContainsFunc(paused, func(p *call) bool { return p.isOneWay() && c.follows(p) }) {
				paused = append(paused, c) // more calls follow this one than a call whose caller waits
			}
		case c.isPaused:
			paused = append(paused, c)
		default:
			free = append(free, c)
		}
	}
	if len(free) == 0 {
		return nil
	}
	a.relink(free)
	next = a.takeAdmitted()
	a.relink(slices.DeleteFunc(all, func(c *call) bool { return c == next }))
	return next
}

// moveToEnd puts a call and the later ones of its sender behind the others. Otherwise the paused calls of several senders could take
// turns for ever, while their messages wait for a call behind them. The caller holds m.mu.
func (m *mailbox) moveToEnd(first *call) {
	if first.keepsPlace() {
		return
	}
	var others, moved []*call
	for c := m.head; c != nil; c = c.next {
		if c == first || (moved != nil && c.sender() == first.sender()) {
			moved = append(moved, c)
		} else {
			others = append(others, c)
		}
	}
	m.relink(append(others, moved...))
}

// relink makes these calls the contents of the mailbox. The caller holds m.mu.
func (m *mailbox) relink(calls []*call) {
	m.head, m.tail, m.queued = nil, nil, int32(len(calls))
	for _, c := range slices.Backward(calls) {
		c.next, m.head, m.tail = m.head, c, cmp.Or(m.tail, c)
	}
}

// keepsPlace reports whether the call runs again, and later calls of its sender may be in the mailbox.
func (c *call) keepsPlace() bool { return c.attempt > 0 && c.isOneWay() }

// insertInOrder links a call at the front of the mailbox, behind the earlier ones that keep their places. The caller holds m.mu.
func (m *mailbox) insertInOrder(c *call) {
	at := &m.head
	for *at != nil && (*at).keepsPlace() && (!c.keepsPlace() || (*at).CallID.Sequence < c.CallID.Sequence) {
		at = &(*at).next
	}
	if c.next, *at = *at, c; c.next == nil {
		m.tail = c
	}
}

// followsOwnMessage reports whether a message of the actor to itself comes from the outbox, while an earlier one is retried in the
// inbox. The actor then accepts it behind that one.
func (c *call) followsOwnMessage() bool {
	if !c.isOwn {
		return false
	}
	d := c.activation.durable
	own := d.tasks().OwnSender()
	d.participant.Lock()
	defer d.participant.Unlock()
	for _, row := range d.journal.Received {
		if row.GetSender() == own {
			return true
		}
	}
	return false
}

// loadFor loads the actor for a call from the mailbox, before its turn, because accepted messages may come first.
func (a *activation) loadFor(c *call) {
	if a.lock != nil || c.skipsHandler {
		return
	}
	if a.loadState() == notLoaded && c.needsStore() && !c.isWithdrawn() && c.admit(time.Now()) == nil {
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

// messageBefore returns the number of an accepted message that is handled before a call from the mailbox, or 0.
func (a *activation) messageBefore(c *call) uint64 {
	switch first := a.durable.accepted.Load(); {
	case first == 0, c.skipsHandler:
	case first == journal.UnfinishedTask && (a.shard.IsPaused() || a.isRetryPlanned()):
		c.loadFailure = unfinishedFirst(a.self.Kind())
	case a.shard.IsPaused() || a.durable.hold.Load() != nil || first > c.acceptedBefore:
	case first == a.deferredMessage && a.isRetryPlanned():
		return a.durable.messageOfSender(c)
	default:
		return first
	}
	return 0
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
	if cause := c.turn.interruption(); cause != nil {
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
	c := d.unfinishedCall()
	row := d.journal.InboxRow(first)
	if c == nil && row != nil {
		c = d.taskCall(originMessage, storedtask.AttemptOf(first, row), row)
	}
	d.participant.Unlock()
	began := time.Now()
	if c != nil && a.screenTask(c, true) == taskChanged {
		return
	}
	a.deferredMessage = first
	a.retryBackground()
	a.mu.Lock()
	defer a.mu.Unlock()
	if before.followsAccepted(first, row.GetSender()) {
		before.pauses++
		a.moveToEnd(before)
		a.pause(before, turnBackoff.Pause(int(before.pauses))+min(time.Since(began), time.Second)) // others have waited that long
	}
}
