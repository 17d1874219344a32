//go:build slow

package model

import (
	"fmt"
	"slices"
	"strings"
)

// This file contains the events of calls in the second model.

// stepper finds the events that are possible in the state w.
type stepper struct {
	*lateModel
	w       *lateState
	u       lateState
	tracing bool
	out     func(event string, u *lateState, isFault bool)
}

// label describes an event. In text, {T} is the transaction of a run, {call} is its call, and {n} is an actor or a node.
type label struct {
	text         string
	run, call, n int
}

// step adds an event of the protocol.
func (g *stepper) step(l label, do func(u *lateState)) { g.add(l, false, do) }

// fault adds an event that may happen, and that no transaction may need to end.
func (g *stepper) fault(l label, do func(u *lateState)) { g.add(l, true, do) }

func (g *stepper) add(l label, isFault bool, do func(u *lateState)) {
	g.u = *g.w
	do(&g.u)
	g.sweep(&g.u)
	if g.tracing {
		name := fmt.Sprint("T", l.run/2, strings.Repeat("'", l.run%2))
		c := g.site(l.run, l.call)
		call := fmt.Sprintf("call %s of %s at actor %d", c.path, name, c.actor)
		if l.call == 0 {
			call = "the root of " + name
		} else if g.isLate(g.w, l.run, l.call) {
			call = "the late " + call
		}
		l.text = strings.NewReplacer("{T}", name, "{call}", call, "{n}", fmt.Sprint(l.n)).Replace(l.text)
	}
	g.out(l.text, &g.u, isFault)
}

// next calls out for each event that is possible in a state.
func (g *stepper) next(w *lateState, tracing bool, out func(string, *lateState, bool)) {
	g.w = w
	g.tracing = tracing
	g.out = out
	for t, tree := range g.trees {
		g.begins(t)
		for r := 2 * t; r < 2*t+2; r++ {
			if w.runs[r].phase == idle {
				continue
			}
			for c := range tree {
				switch f := &w.runs[r].frames[c]; {
				case f.phase == onItsWay:
					g.arrives(r, c)
					g.wounds(r, f.place, tree[c].actor)
					g.breaksDeadlockOfHook(r, c)
				case f.phase != handled:
				case f.awaits|f.waiting != 0:
					g.admitsCalls(r, c)
				case c == 0:
					g.rootReturns(r)
				default:
					g.returns(r, c)
				}
				g.disturbs(r, c)
			}
			g.ends(r)
		}
	}
	for a := range actors {
		g.inquires(a)
	}
}

// begins adds the event in which an attempt begins. The pause before it outlasts the decision about the attempt before it.
func (g *stepper) begins(t int) {
	w := g.w
	r := 2 * t
	other := 2*t + 1
	a := g.trees[t][0].actor
	if w.runs[r].phase != idle {
		r, other = other, r
	}
	o := &w.runs[other]
	if w.answered.has(t) || w.runs[r].phase != idle || (o.phase != idle && (o.phase != decided || o.called != 0)) ||
		(a >= 0 && w.cells[a].run+w.cells[a].lock.run > 0) {
		return
	}
	g.step(label{"{T} begins", r, 0, 0}, func(u *lateState) {
		x := &u.runs[r]
		*x = run{phase: running, lockReads: u.repeated.has(t), isLater: o.phase != idle, before: u.answered}
		u.runs[other].isLater = false
		x.frames[0] = frame{phase: handled, local: a >= 0}
		if a >= 0 {
			u.cells[a].run = uint8(r + 1)
		}
		g.beginHandler(u, r, 0)
	})
}

// lists returns the first actor whose part has this form, or -1.
func (f *frame) lists(form uint8) int {
	return slices.IndexFunc(f.view[:], func(p part) bool { return p.form == form })
}

// lastPlace is the place of the request to store.
const lastPlace = 255

// placeOf returns the place of the n-th call of a handler at this place. The first two levels have three bits each.
func (m *lateModel) placeOf(r, caller int, place, n uint8) uint8 {
	switch {
	case caller == 0:
		return n << 5
	case m.site(r, caller).caller == 0:
		return place | n<<2
	}
	return place | n
}

// beginHandler lets a handler make its first call, or start its goroutines.
func (m *lateModel) beginHandler(u *lateState, r, c int) {
	at := m.site(r, c)
	if !at.hasGoroutines {
		m.send(u, r, c, at.first)
		return
	}
	for next := at.first; next > 0; next = m.site(r, next).next {
		u.runs[r].frames[c].waiting.add(next)
	}
}

// goOn lets the caller of c go on after the end of this call.
func (m *lateModel) goOn(u *lateState, r, c int) {
	at := m.site(r, c)
	from := &u.runs[r].frames[at.caller]
	from.awaits.remove(c)
	if from.awaits == 0 {
		from.overlaps = false
		from.offersStorer = false
	}
	if !m.site(r, at.caller).hasGoroutines {
		m.send(u, r, at.caller, at.next)
	}
}

// send lets the handler of a call make the call c, unless c is 0. It follows Scope.Next and Scope.GoesTo.
func (m *lateModel) send(u *lateState, r, caller, c int) {
	if c == 0 {
		return
	}
	x := &u.runs[r]
	from := &x.frames[caller]
	f := &x.frames[c]
	from.awaits.add(c)
	from.sent++
	n := m.node(m.site(r, c).actor)
	hasStorer := caller == 0 && from.lists(storerPart) >= 0
	*f = frame{phase: onItsWay, place: m.placeOf(r, caller, from.place, from.sent), view: from.view, isParallel: from.overlaps}
	f.local = from.local && !hasStorer && n == m.home(r) && !(from.offersStorer && m.has(storerComesFirst))
	f.allowsStorer = caller == 0 && !hasStorer && from.lists(localPart) < 0 && !(f.isParallel && m.has(parallelHasNoStorer))
	from.offersStorer = from.offersStorer || (f.allowsStorer && n != m.home(r))
	if x.phase != decided {
		x.called.add(n)
	}
}

// admits reports whether an actor can begin a call of a run, or its request to store.
func (e *cell) admits(r int) bool { return e.run == 0 && (e.lock.run == 0 || int(e.lock.run) == r+1) }

// arrives adds the events in which an actor takes a call from its mailbox. It follows call.join.
func (g *stepper) arrives(r, c int) {
	x := &g.w.runs[r]
	a := g.site(r, c).actor
	f := &x.frames[c]
	e := &g.w.cells[a]
	if !e.admits(r) || g.awaitsHook(g.w, a) {
		return
	}
	if x.heard.has(g.node(a)) || (e.lock.place > f.place && g.has(earlierIsRefused)) {
		g.step(label{"{call} is refused", r, c, 0}, func(u *lateState) { g.interrupt(u, r, c) })
		return
	}
	switch p := f.view[a]; {
	case e.lock.run > 0 && !g.has(callChoosesStorer):
		g.joins(r, c, e.lock.isAtStorer)
	case p.chain != 0:
		g.joins(r, c, p.form == storerPart)
	default:
		g.joins(r, c, false)
		if f.allowsStorer && !f.local { // calls from outside the model can make each actor busy
			g.joins(r, c, true)
		}
	}
}

// joins adds the event in which the handler of a call begins. With isStorer, the actor's node becomes the storer.
func (g *stepper) joins(r, c int, isStorer bool) {
	at := g.site(r, c)
	f := &g.w.runs[r].frames[c]
	if g.w.cells[at.actor].staged != 0 && !f.local && (!isStorer || at.first > 0) {
		return // the earlier turns are stored first
	}
	text := "{call} arrives"
	if isStorer {
		text = "{call} arrives, and its node becomes the storer"
	}
	g.step(label{text, r, c, 0}, func(u *lateState) {
		e := &u.cells[at.actor]
		f := &u.runs[r].frames[c]
		if e.lock.run > 0 {
			e.lock.place = max(e.lock.place, f.place)
		}
		if !g.restore(e, f.view[at.actor], f.local) {
			g.interrupt(u, r, c)
			return
		}
		e.run, e.call = uint8(r+1), uint8(c)
		f.phase = handled
		f.isStorer = isStorer
		f.allowsStorer = false
		if f.isParallel && at.first > 0 && g.has(parallelCallsNobody) {
			g.interrupt(u, r, c)
			return
		}
		g.beginHandler(u, r, c)
	})
}

// restore sets an actor to the state that a call lists. It returns false if this state is gone. It follows
// activation.follow and durable.hasStill.
func (m *lateModel) restore(e *cell, p part, local bool) bool {
	ok := true
	switch {
	case p.chain != 0:
		ok = p.chain&^e.lock.chain == 0
	case p.form == unused:
	case p.form == localPart && (local || m.has(readsHaveMarks)):
		ok = p.base == e.value
	case e.lock.run > 0 && !m.has(readsAreCompared):
		ok = !e.lock.isLost
	default:
		ok = p.version == e.version && e.staged == 0
	}
	if ok && m.has(actorGoesBack) {
		e.lock.chain = p.chain
	}
	return ok
}

// returns adds the events in which the handler of a called actor returns. It follows call.endJoined and storeRead.
func (g *stepper) returns(r, c int) {
	at := g.site(r, c)
	f := &g.w.runs[r].frames[c]
	e := &g.w.cells[at.actor]
	if f.spoiled {
		g.step(label{"{call} has seen a change that is undone", r, c, 0}, func(u *lateState) { g.interrupt(u, r, c) })
		return
	}
	isAtStorer := at.change != 0 || f.view[at.actor].form == storerPart || (e.lock.isAtStorer && !g.has(readsAreStored))
	if e.staged != 0 && f.isStorer && !isAtStorer {
		return // the earlier turns are stored first
	}
	if g.keeps.has(at.actor) {
		g.returnsKept(r, c)
	} else {
		g.step(label{"{call} returns", r, c, 0}, func(u *lateState) {
			g.prepare(u, r, c, at.change)
			leavesHook := g.isHook(r) && at.caller == 0 && !g.has(callsOfHooksJoin)
			if leavesHook || (g.stateless.has(at.actor) && !g.has(undeclaredCallsJoin)) {
				g.commitAlone(u, r, c)
			}
			g.reply(u, r, c)
		})
	}
	if g.w.faults > 0 && at.first > 0 && !f.late {
		g.fault(label{"{call} RETURNS AN ERROR, and its caller goes on", r, c, 0}, func(u *lateState) {
			u.faults--
			g.prepare(u, r, c, 0)
			if g.has(passedErrorsUndo) || !g.hasGotKept(r, c) {
				g.dropChanges(u, r, c)
			}
			g.tellFailure(u, r, c)
			g.reply(u, r, c)
		})
	}
}

// dropChanges leaves only what a call has read in its view. It follows View.Reads.
func (m *lateModel) dropChanges(u *lateState, r, c int) {
	for a, known := range u.runs[r].frames[m.site(r, c).caller].view {
		p := &u.runs[r].frames[c].view[a]
		p.chain = known.chain
		if known.form != unused {
			p.form = known.form
			p.version = known.version
			p.base = known.base
		}
	}
}

// tellFailure notes for the checks that the caller takes the changes of a call for undone.
func (m *lateModel) tellFailure(u *lateState, r, c int) {
	for a, known := range u.runs[r].frames[m.site(r, c).caller].view {
		u.runs[r].frames[c].view[a].own = known.own
	}
}

// prepare adds the actor of a call to the view of its handler. It locks an actor that the handler has changed.
func (m *lateModel) prepare(u *lateState, r, c int, change value) {
	x := &u.runs[r]
	a := m.site(r, c).actor
	f := &x.frames[c]
	e := &u.cells[a]
	p := &f.view[a]
	l := &e.lock
	if c > 0 && m.stateless.has(a) && !m.storesMessage(e, p, change) {
		return // the actor has no version to compare, so not even a retry locks it
	}
	m.observe(p, r, a, e.value, change)
	if change == 0 && p.form != unused {
		return
	}
	if m.hasGoroutines {
		f.parts.add(a)
	}
	if change != 0 || x.lockReads {
		l.run, l.place = uint8(r+1), max(l.place, f.place)
	}
	p.form = sentPart
	p.version = e.version
	p.base = e.value
	if f.local {
		p.form = localPart
	}
	if change == 0 {
		if e.staged != 0 {
			p.version = unstored
		}
		return
	}
	l.chain |= change
	l.isAtStorer = f.isStorer
	l.isSent = l.isSent || (!f.isStorer && !f.local)
	p.chain = l.chain
	if f.isStorer {
		p.form = storerPart
		p.version = unstored
		p.base = 0
	}
}

// observe notes for the checks that a handler has found the value v, and has made a change.
func (m *lateModel) observe(p *part, r, a int, v, change value) {
	others := m.authors(^value(0), a) &^ only(r/2)
	found := m.authors(v, a)
	p.own = p.own | change
	p.seen = p.seen | others&found
	p.missed = p.missed | others&^found
}

// reply ends a call. A caller that still waits takes over its view, and goes on.
func (m *lateModel) reply(u *lateState, r, c int) {
	if m.mustRunAlone(u, r, c) {
		m.repeatAlone(u, r, c)
		return
	}
	f := u.runs[r].frames[c]
	from := &u.runs[r].frames[m.site(r, c).caller]
	m.drop(u, r, c)
	if f.late {
		return
	}
	for a, p := range f.view {
		known := &from.view[a]
		p.own = p.own | known.own
		p.seen = p.seen | known.seen
		p.missed = p.missed | known.missed
		if f.parts.has(a) || !from.overlaps {
			*known = p
		}
		known.own = p.own
		known.seen = p.seen
		known.missed = p.missed
	}
	from.parts |= f.parts
	m.goOn(u, r, c)
}

// drop removes a call, and cancels the calls that it waits for.
func (m *lateModel) drop(u *lateState, r, c int) {
	f := &u.runs[r].frames[c]
	for inner := c + 1; f.awaits >= only(inner); inner++ {
		if f.awaits.has(inner) {
			m.drop(u, r, inner)
		}
	}
	if a := m.site(r, c).actor; f.phase == handled && a >= 0 {
		u.cells[a].run, u.cells[a].call = 0, 0
	}
	*f = frame{}
}

// top returns the outermost handler that waits for a call: the root, or that of a call which was given up.
func (m *lateModel) top(w *lateState, r, c int) int {
	for c > 0 && !w.runs[r].frames[c].late {
		c = m.site(r, c).caller
	}
	return c
}

// isLate reports whether the root does not wait for a call any more.
func (m *lateModel) isLate(w *lateState, r, c int) bool { return m.top(w, r, c) > 0 }

// interrupt ends a call with the answer that its transaction has to run again. The callers that wait for it end, too, up to
// one that is made again alone.
func (m *lateModel) interrupt(u *lateState, r, c int) {
	for top := m.top(u, r, c); c != top; c = m.site(r, c).caller {
		if m.mustRunAlone(u, r, c) {
			m.repeatAlone(u, r, c)
			return
		}
	}
	m.drop(u, r, c)
	if c == 0 {
		m.decide(u, r, m.home(r), false)
	}
}

// disturbs adds the faults of a call. To its caller, a reply that comes too late is a handler that returns too late.
func (g *stepper) disturbs(r, c int) {
	f := &g.w.runs[r].frames[c]
	at := g.site(r, c)
	switch {
	case f.phase == idle:
	case c == 0:
		if g.w.faults > 0 && at.first > 0 {
			g.fault(label{"{T} FAILS, and runs again", r, 0, 0}, func(u *lateState) { u.faults--; g.interrupt(u, r, 0) })
		}
	case f.late:
		g.fault(label{"{call} is lost or cancelled", r, c, 0}, func(u *lateState) { g.drop(u, r, c) })
	case g.w.timeouts > 0:
		g.fault(label{"{call} IS GIVEN UP, and its caller goes on", r, c, 0}, func(u *lateState) {
			u.timeouts--
			u.runs[r].frames[c].late = true
			g.goOn(u, r, c)
		})
	}
}
