package actor

import (
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
)

// This file lets the sorts of calls in the mailbox take turns with each other and with the background work. Each sort keeps its order of
// arrival. docs/guarantees.md has the rule for users.

// source is a sort of work of an activation. Of several with the same lead, the first one is next.
type source int

const (
	// fromStoring has the calls that only store a job, a message or a timer. They run no handler, so one turn takes all that wait.
	fromStoring source = iota
	fromCallers
	// fromOutboxes has the messages of other actors.
	fromOutboxes
	// fromProcesses has the turns of processes, and the calls that start one.
	fromProcesses
	fromBackground
	sources // their number
)

// sourceSet is a set of sources.
type sourceSet uint8

func (set sourceSet) has(s source) bool { return set&(1<<s) != 0 }
func (set *sourceSet) add(s source)     { *set |= 1 << s }
func (set *sourceSet) remove(s source)  { *set &^= 1 << s }

// source returns the sort of a call in the mailbox.
func (c *call) source() source {
	switch {
	case c.transaction != nil:
		return fromCallers
	case c.onlyStores():
		return fromStoring
	case c.rules.isOfProcess, c.method.process != nil:
		return fromProcesses
	case c.isMessage:
		return fromOutboxes
	}
	return fromCallers
}

// onlyStores reports whether the call stores work for later, or removes a timer, in a commit of its actor.
func (c *call) onlyStores() bool {
	kind := c.task.Kind
	if c.rules.skipsHandler {
		return kind == link.TaskAccept || kind == link.TaskUnschedule || kind.SetsTimer()
	}
	return c.method.isAlwaysQueued() && c.transaction == nil
}

// takeTurn returns the work of the source that is next, or nextNothing if none can run. The caller holds a.mu.
func (a *activation) takeTurn() (c *call, next int) {
	invariant.Held(&a.mu)

	due := a.dueSources()
	hasChoice := due&(due-1) != 0
	if a.background.pending == nil && !hasChoice && !due.has(fromBackground) { // most calls need neither the clock nor memory
		return a.takeFirst()
	}

	w := a.background.work()
	if c := a.storeNext(w); c != nil {
		w.sources.charge(leastCost)
		return c, nextTurn
	}

	now := mono.Now()
	cost := w.sources.end(now)
	if cost > 0 && w.sources.running != fromStoring {
		w.sources.shorten(fromStoring, cost) // it waits for the others together, and not for each of them
	}

	for due != 0 {
		s, _ := w.sources.choose(sources, due.has)
		isLoaded := a.actor != nil || a.durable != nil
		switch {
		case s == fromBackground:
			a.background.isWanted = false
			next = nextBackground
		case s == fromStoring && hasChoice && isLoaded:
			w.toStore = a.queued
			c, next = asTurn(a.storeNext(w))
		default:
			c, next = a.takeFrom(s)
		}
		if next != nextNothing {
			w.sources.begin(s, now)
			return c, next
		}
		due.remove(s)
	}
	return nil, nextNothing
}

// asTurn returns the results of nextWork for a call, which may be nil.
func asTurn(c *call) (_ *call, next int) {
	if c == nil {
		return nil, nextNothing
	}
	return c, nextTurn
}

// dueSources returns the sources that may have work. The caller holds a.mu.
func (a *activation) dueSources() (due sourceSet) {
	invariant.Held(&a.mu)

	if a.head != nil {
		due = a.background.arrived
		due.add(a.head.source())
	}
	if a.wantsBackground() {
		due.add(fromBackground)
	}
	return due
}

// takeFirst takes the first call of the mailbox that can run. The caller holds a.mu.
func (a *activation) takeFirst() (c *call, next int) {
	invariant.Held(&a.mu)

	if a.head == nil {
		return nil, nextNothing
	}
	c = a.takeInOrder()
	if c != nil {
		a.background.isHeadUrgent = false
	}
	return asTurn(c)
}

// takeFrom is takeFirst for the turn of a source. The caller holds a.mu.
func (a *activation) takeFrom(s source) (c *call, next int) {
	invariant.Held(&a.mu)

	if a.head.source() == s {
		return a.takeFirst()
	}

	// A call that has entered its lane may have the place for which another one would wait.
	mustStayFirst := a.head.entry != nil || a.background.isHeadUrgent
	if mustStayFirst {
		return nil, nextNothing
	}
	c, before := a.firstOf(s)
	if c == nil {
		return nil, nextNothing
	}
	a.moveToFront(c, before)
	return a.takeFirst()
}

// storeNext takes the next call in the turn of fromStoring, or returns nil at its end. These calls need no admission: they share one commit, and
// the next handler must not begin while they wait for that. The caller holds a.mu.
func (a *activation) storeNext(w *pendingWork) *call {
	invariant.Held(&a.mu)

	if w.toStore == 0 {
		return nil
	}
	c, before := a.firstOf(fromStoring)
	if c == nil {
		w.toStore = 0
		return nil
	}

	w.toStore--
	a.unlink(c, before)
	c.skipAdmission()
	return c
}

// firstOf returns the first call of a source that may pass all earlier calls, and the call before it. Without one, the source is not due until
// another of its calls arrives, or one is first in the mailbox. So a long mailbox is not searched for each turn. The caller holds a.mu.
func (a *activation) firstOf(s source) (c, before *call) {
	invariant.Held(&a.mu)

	for c = a.head; c != nil; before, c = c, c.next {
		if c.source() == s && !c.isPaused && !c.staysBehindAny(a.head) {
			return c, before
		}
	}
	a.background.arrived.remove(s)
	return nil, nil
}

// moveToFront makes a call the first one. before is the call before it. The caller holds m.mu.
func (m *mailbox) moveToFront(c, before *call) {
	invariant.Held(&m.mu)
	invariant.Check(before.next == c, "a call is moved from behind its predecessor")

	before.next = c.next
	if m.tail == c {
		m.tail = before
	}
	c.next = m.head
	m.head = c
}
