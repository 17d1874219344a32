//go:build slow

package model

import "slices"

// This file contains the events of the second model after the root has returned: the staging, the commit and the decision.

// rootReturns adds the event in which the root's handler or the function of Atomically returns.
func (g *stepper) rootReturns(r int) {
	at := g.site(r, 0)
	f := &g.w.runs[r].frames[0]
	storer := f.lists(storerPart)
	switch {
	case at.actor < 0:
		g.functionReturns(r)
	case f.spoiled:
		g.step(label{"{T} has seen a change that is undone", r, 0, 0}, func(u *lateState) { g.interrupt(u, r, 0) })
	case storer < 0:
		g.step(label{"{T} returns, and is staged at actor {n}", r, 0, at.actor}, func(u *lateState) {
			g.prepare(u, r, 0, at.change)
			g.askToStore(u, r, at.actor)
			g.stage(u, r)
		})
	case g.w.cells[at.actor].staged == 0: // see handToStorer
		g.step(label{"{T} returns, and asks actor {n} to store it", r, 0, storer}, func(u *lateState) {
			u.runs[r].frames[0].local = false
			g.prepare(u, r, 0, at.change)
			u.cells[at.actor].lock.run = uint8(r + 1)
			g.askToStore(u, r, storer)
		})
	}
}

// functionReturns is rootReturns for Atomically. It follows System.atomically and storeParts.
func (g *stepper) functionReturns(r int) {
	f := &g.w.runs[r].frames[0]
	storer := f.lists(storerPart)
	parts := 0
	if storer < 0 {
		storer = slices.IndexFunc(f.view[:], func(p part) bool { return p.chain != 0 })
	}
	for _, p := range f.view {
		if p.form != unused {
			parts++
		}
	}
	onlyReads := storer < 0
	if onlyReads && parts <= 1 {
		g.step(label{"{T} returns, and is answered without a commit", r, 0, 0}, func(u *lateState) {
			g.askToStore(u, r, 0)
			g.decide(u, r, programs, true)
		})
		return
	}
	if onlyReads {
		storer = f.lists(sentPart)
	}
	g.step(label{"{T} returns, and asks actor {n} to store it", r, 0, storer}, func(u *lateState) {
		g.askToStore(u, r, storer)
		if onlyReads && !g.has(readersKeepLocks) {
			u.runs[r].heard |= u.runs[r].called
		}
	})
}

// askToStore ends the root's handler, and keeps its view for the actor that stores the transaction.
func (m *lateModel) askToStore(u *lateState, r, storer int) {
	x := &u.runs[r]
	view := x.frames[0].view
	m.drop(u, r, 0)
	x.phase, x.storer, x.lockReads, x.frames[0].view = requested, uint8(storer), x.lockReads && m.hasCalls(x), view
}

// hasCalls reports whether a call of the run is on its way, or runs.
func (m *lateModel) hasCalls(x *run) bool {
	for c := range x.frames {
		if x.frames[c].phase != idle {
			return true
		}
	}
	return false
}

// ends adds the events of a run whose root has returned.
func (g *stepper) ends(r int) {
	switch x := &g.w.runs[r]; x.phase {
	case requested:
		g.requestArrives(r)
		g.wounds(r, lastPlace, int(x.storer))
		g.breaksDeadlock(r)
	case staged:
		group := g.w.group(r)
		if group&(only(r)-1) != 0 {
			return // the first run of the group has these events
		}
		if g.w.accepts(group) {
			g.step(label{"the group of {T} is stored", r, 0, 0}, func(u *lateState) { g.commit(u, group) })
		} else {
			g.step(label{"the store refuses the group of {T}", r, 0, 0}, func(u *lateState) { g.refuse(u, group) })
		}
		if g.w.faults > 0 {
			g.fault(label{"THE WRITE of the group of {T} IS LOST", r, 0, 0}, func(u *lateState) { u.faults--; g.refuse(u, group) })
		}
	case decided:
		for n := range programs + 1 {
			if x.called.has(n) {
				g.step(label{"node {n} hears the decision about {T}", r, 0, n}, func(u *lateState) { u.runs[r].heard.add(n) })
			}
		}
	}
}

// requestArrives adds the event in which an actor takes the request to store from its mailbox. It follows
// call.storeTransaction.
func (g *stepper) requestArrives(r int) {
	a := int(g.w.runs[r].storer)
	e := &g.w.cells[a]
	own := g.w.runs[r].frames[0].view[a]
	isStorer := own.form == storerPart
	if !g.has(callChoosesStorer) {
		isStorer = e.lock.isAtStorer
	}
	if !e.admits(r) || (!isStorer && e.staged != 0) {
		return
	}
	g.step(label{"the request to store {T} arrives at actor {n}", r, 0, a}, func(u *lateState) {
		e := &u.cells[a]
		view := &u.runs[r].frames[0].view
		if !g.restore(e, own, false) {
			g.decide(u, r, g.home(r), false)
			return
		}
		for b := range view {
			if view[b].form == localPart { // the reference does not leave the root's node
				view[b].form = sentPart
			}
		}
		view[a].form, view[a].base = localPart, e.value
		g.stage(u, r)
	})
}

// stage stages the local parts of a run, and frees their actors. It follows Participant.Stage.
func (m *lateModel) stage(u *lateState, r int) {
	x := &u.runs[r]
	view := &x.frames[0].view
	for a, p := range view {
		e := &u.cells[a]
		if p.form == localPart && (p.base != e.value || (p.chain != 0 && (int(e.lock.run) != r+1 || p.chain&^e.lock.chain != 0))) {
			m.decide(u, r, m.home(r), false)
			return
		}
	}
	x.phase = staged
	for a := range view {
		e := &u.cells[a]
		p := &view[a]
		if p.form != localPart {
			continue
		}
		isLocked := int(e.lock.run) == r+1
		if !isLocked && e.staged == 0 && a != int(x.storer) { // the store compares the version
			p.form = checkedPart
			p.version = e.version
			continue
		}
		e.staged.add(r)
		e.value = e.value.plus(p.chain)
		e.lock.isStaged = e.lock.isStaged || isLocked
		p.version = 0
		p.base = 0
		p.chain = 0
	}
}

// group returns the runs that are stored together with a staged one.
func (w *lateState) group(r int) set {
	group := only(r)
	for range actors {
		for a := range actors {
			if s := w.cells[a].staged; s.meets(group) {
				group |= s
			}
		}
	}
	return group
}

// writes reports whether a group changes an actor that belongs to it. The actor that stores a transaction stores its reply.
func (w *lateState) writes(group set, a int) bool {
	e := &w.cells[a]
	for r := range runs {
		if group.has(r) && e.staged.has(r) && (int(w.runs[r].storer) == a || e.value != e.record.value) {
			return true
		}
	}
	return false
}

// accepts reports whether all versions in the write of a group are current, and whether the write has each changed actor
// once. It follows Flush.addOthers.
func (w *lateState) accepts(group set) bool {
	for a := range actors {
		e := &w.cells[a]
		isMember := e.staged.meets(group)
		parts := 0
		isChanged := false
		if isMember && e.version != e.record.version {
			return false
		}
		for r := range runs {
			p := &w.runs[r].frames[0].view[a]
			if !group.has(r) || p.form == unused || p.form == localPart {
				continue
			}
			parts = parts + 1
			isChanged = isChanged || p.chain != 0
			if p.version != e.record.version || (p.form == sentPart && w.writes(group, a)) {
				return false
			}
		}
		if isChanged && (isMember || parts > 1) {
			return false
		}
	}
	return true
}

// commit stores a group, and answers its transactions.
func (m *lateModel) commit(u *lateState, group set) {
	for a := range actors {
		e := &u.cells[a]
		if u.writes(group, a) {
			e.version++
			e.record = record{value: e.value, version: e.version}
		}
		e.staged &^= group
		for r := range runs {
			if p := &u.runs[r].frames[0].view[a]; group.has(r) && p.form == sentPart && p.chain != 0 {
				e.record = record{p.base.plus(p.chain), p.version + 1, uint8(r + 1)}
			}
		}
	}
	for r := range runs {
		if group.has(r) {
			m.decide(u, r, m.node(int(u.runs[r].storer)), true)
		}
	}
}

// refuse undoes a group. Its actors are loaded again, and its transactions run again.
func (m *lateModel) refuse(u *lateState, group set) {
	for a := range actors {
		if e := &u.cells[a]; e.staged.meets(group) {
			e.value = e.record.value
			e.version = e.record.version
			e.staged = 0
			e.lock.chain = 0
			e.lock.isLost = e.lock.run > 0
			if e.run > 0 {
				u.runs[e.run-1].frames[e.call].spoiled = true
			}
		}
	}
	for r := range runs {
		if group.has(r) {
			m.decide(u, r, m.node(int(u.runs[r].storer)), false)
		}
	}
}

// decide ends a run on the node n, and sends the decision to the other nodes that it has called.
func (m *lateModel) decide(u *lateState, r, n int, stored bool) {
	x := &u.runs[r]
	t := r / 2
	view := x.frames[0].view
	x.frames[0] = frame{}
	if stored {
		o := &u.outcomes[t]
		for a, p := range view {
			o.own[a], o.seen[a], o.missed[a] = p.own, p.seen, p.missed
			x.frames[0].view[a].chain = p.chain // the decision lists the stored changes
		}
		o.before = x.before
		u.answered.add(t)
		u.repeated.remove(t)
	} else if u.repeated.add(t); t == 0 && m.attempts > 0 {
		u.failures++
	}
	x.phase = decided
	x.stored = stored
	x.storer = 0
	x.before = 0
	x.called.add(m.home(r))
	x.heard.add(n)
}

// unlock ends a lock after the decision. It follows actorLock.settle.
func (m *lateModel) unlock(e *cell, x *run, a int) {
	l := e.lock
	stored := x.frames[0].view[a].chain
	e.lock = lock{}
	switch {
	case l.isStaged:
	case l.mustAsk || x.doubts.has(m.node(a)):
		if !l.isSent {
			return
		}
		if e.record.by != l.run && e.record.version == e.version { // the write of the old state prevents the commit
			e.record.version++
		}
		e.value = e.record.value
		e.version = e.record.version
	case !x.stored || stored == 0 || e.staged != 0: // with staged turns, the store refuses these, and the actor is loaded
	case stored&^l.chain == 0:
		e.value = e.value.plus(stored)
		e.version = e.version + 1
	default:
		e.value = e.record.value
		e.version = e.record.version
	}
}

// sweep ends the locks that have their decision, unless a handler runs. Then it forgets what has no effect any more.
func (m *lateModel) sweep(u *lateState) {
	var locked [runs]set
	for a := range actors {
		e := &u.cells[a]
		if e.lock.run == 0 {
			continue
		}
		if x := &u.runs[e.lock.run-1]; e.run == 0 && (e.lock.isStaged || e.lock.mustAsk || x.heard.has(m.node(a))) {
			m.unlock(e, x, a)
		} else {
			locked[e.lock.run-1].add(m.node(a))
		}
	}
	for r := range 2 * len(m.trees) {
		x := &u.runs[r]
		if x.phase != decided {
			continue
		}
		x.called &^= x.heard | only(programs)
		if m.hasCalls(x) {
			continue
		}
		x.called = x.called & locked[r]
		x.heard = 0
		x.doubts = 0
		x.lockReads = false
		if locked[r] != 0 {
			continue
		}
		*x, u.runs[r^1].isLater = run{}, false
		for a := range actors {
			if e := &u.cells[a]; int(e.record.by) == r+1 {
				e.record.by = 0
			}
		}
	}
}
