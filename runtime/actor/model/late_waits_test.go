//go:build slow

package model

// This file contains the events of the second model that end a wait for an actor.

// wounds adds the events in which the call of a run at this place removes what is in its way at an actor. It follows woundYounger.
func (g *stepper) wounds(r int, place uint8, a int) {
	e := &g.w.cells[a]
	if holder := int(e.lock.run) - 1; holder >= 0 && r/2 < holder/2 && g.w.runs[holder].phase == running && g.has(olderWounds) {
		g.step(label{"{T} has locked actor {n}, which an older one needs, and runs again", holder, 0, a},
			func(u *lateState) { g.interrupt(u, holder, 0) })
	}
	holder := int(e.run) - 1
	call := int(e.call)
	if holder < 0 || g.site(holder, call).first == 0 { // a handler without calls ends by itself
		return
	}
	if g.isHook(holder) && call == 0 { // the call needs the hook, too
		return
	}
	switch {
	case holder == r && g.w.runs[r].frames[call].place < place && g.has(laterCallInterrupts),
		holder == r^1 && g.w.runs[r].isLater && g.has(laterRunInterrupts),
		r/2 < holder/2 && g.has(olderWounds):
		g.step(label{"{call} is in the way, and is interrupted", holder, call, 0}, func(u *lateState) { g.interrupt(u, holder, call) })
	}
}

// inquires adds the events in which a locked actor asks for the decision. It follows actorLock.inquire. The answer about a run
// that is not decided changes nothing.
func (g *stepper) inquires(a int) {
	r := int(g.w.cells[a].lock.run) - 1
	n := g.node(a)
	if r < 0 || g.w.runs[r].heard.has(n) {
		return
	}
	doubt := func(u *lateState) { u.runs[r].heard.add(n); u.runs[r].doubts.add(n) }
	switch x := &g.w.runs[r]; {
	case x.phase == decided && !x.called.has(n) && g.has(locksInquire):
		g.step(label{"actor {n} asks about {T}, which has ended, and finds out the result", r, 0, a}, doubt)
	case g.w.faults > 0 && n != g.home(r):
		g.fault(label{"A PARTITION: actor {n} cannot ask about {T}, and gives up its lock", r, 0, a},
			func(u *lateState) { u.faults--; doubt(u) })
	case g.w.faults > 0 && (x.phase == requested || x.phase == staged): // real nodes do not see all waits at one moment
		g.fault(label{"A MISTAKE: actor {n} seems to be in a deadlock, and finds out the result of {T}", r, 0, a},
			func(u *lateState) { u.faults--; doubt(u) })
	}
}

// awaited returns the actors in whose mailboxes a handler waits, directly or through other handlers.
func (m *lateModel) awaited(w *lateState, r, c int) (s set) {
	x := &w.runs[r]
	switch {
	case c == 0 && x.phase == requested:
		return only(int(x.storer))
	case x.frames[c].phase == onItsWay:
		return only(m.site(r, c).actor)
	}
	for inner := range maxCalls {
		if x.frames[c].awaits.has(inner) {
			s |= m.awaited(w, r, inner)
		}
	}
	return s
}

// breaksDeadlock adds the events in which the request to store a run follows the waits back to a lock of this run. The first
// holder that still runs is undone. Without one, the locked actor finds out the result in the store.
func (g *stepper) breaksDeadlock(r int) {
	if g.has(deadlocksAreBroken) {
		g.followsWait(r, r, int(g.w.runs[r].storer), -1, 0, actors)
	}
}

// followsWait is breaksDeadlock from a run that waits for the actor a. victim is the first holder on the way that still runs, or -1.
func (g *stepper) followsWait(r, waiter, a, victim, victimCall, hops int) {
	w, e := g.w, &g.w.cells[a]
	if hops == 0 || e.admits(waiter) {
		return
	}
	holder := int(e.run) - 1
	call := int(e.call)
	if holder < 0 {
		holder = int(e.lock.run) - 1
	}
	switch {
	case holder != r || e.run > 0:
	case victim >= 0:
		g.step(label{"{call} is in a deadlock, and is undone", victim, victimCall, 0},
			func(u *lateState) { g.interrupt(u, victim, victimCall) })
		return
	default:
		g.step(label{"actor {n} is in a deadlock, and finds out the result of {T}", r, 0, a},
			func(u *lateState) { u.cells[a].lock.mustAsk = true })
		return
	}
	if victim < 0 && w.runs[holder].frames[call].phase == handled {
		victim = holder
		victimCall = call
	}
	for next := range actors {
		if g.awaited(w, holder, call).has(next) {
			g.followsWait(r, holder, next, victim, victimCall, hops-1)
		}
	}
}
