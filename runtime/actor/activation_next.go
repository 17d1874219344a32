package actor

import (
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/actor/admission"
)

// This file decides what an actor does next.

// The results of nextWork: what the activation does next.
const (
	nextTurn = iota
	// nextBackground runs background work.
	nextBackground
	// nextClose passes the turns that have ended on to the state store.
	nextClose
	nextPassivation
	// nextDecision ends the lock of the actor, because the result of its transaction is known.
	nextDecision
	nextNothing
)

// nextWork returns what the activation does next, and the next call if that is a turn.
func (a *activation) nextWork() (c *call, next int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.current = nil
	if a.lock != nil {
		return a.nextWorkWhileLocked()
	}

	if a.head != nil && a.departure == departIfUnused {
		a.departure = departNever
	}
	c, next = a.takeTurn()
	if a.head == nil {
		a.background.arrived = 0
	}
	if c != nil {
		a.current = c
		a.shard.noteTurn(c)
	}
	if next != nextNothing {
		return c, next
	}

	if a.durable != nil && a.durable.participant.IsOpen() {
		return nil, nextClose
	}
	if a.departure != departNever && a.head == nil {
		return nil, nextPassivation
	}
	a.markIdle()
	return nil, nextNothing
}

// takeNext removes the next call from the mailbox, which is not empty. If the first one belongs to a transaction, that of the
// oldest transaction goes first, because it would otherwise undo the others one after the other. It passes no one-way call, which may be
// from its own sender. The caller holds a.mu.
func (a *activation) takeNext() *call {
	invariant.Held(&a.mu)

	next := a.head
	var before *call
	if next.transaction != nil && !next.isWithdrawn() {
		var now mono.Time // no call is hopeless at this time
		if a.queued > admission.DeepMailbox {
			now = mono.Now()
		}

		isHopeless := next.isHopeless(now)
		for previous := next; previous.next != nil && !previous.next.isOneWay(); previous = previous.next {
			c := previous.next
			if c.transaction == nil || c.isHopeless(now) {
				continue
			}
			if isHopeless || c.transaction.Age.Before(next.transaction.Age) {
				next = c
				before = previous
				isHopeless = false
			}
		}
	}

	a.unlink(next, before)
	return next
}

// nextWorkWhileLocked is nextWork for a locked actor, which only runs calls of the transaction that has locked it.
// The caller holds a.mu.
func (a *activation) nextWorkWhileLocked() (c *call, next int) {
	invariant.Held(&a.mu)

	if a.lock.decision != nil {
		return nil, nextDecision
	}

	var before *call
	for c = a.head; c != nil && !a.lock.admits(c); c = c.next {
		before = c
	}
	if c == nil {
		a.markIdle()
		return nil, nextNothing
	}

	a.unlink(c, before)
	a.current = c
	return c, nextTurn
}
