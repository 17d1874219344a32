//go:build slow

package model

import "slices"

// isOutdated reports whether the store refuses a commit with the fence and the version of an actor in memory.
func (m *model) isOutdated(e *memory) bool {
	return (!e.fence && !m.omits(commitsCompareFence)) || (!e.version && !m.omits(commitsCompareVersion))
}

// outdate makes all references to the fence or to the version of an actor old, except those of the write w.
func (m *model) outdate(s *state, a int, fence bool, w int) {
	for n := range nodes {
		if e := &s.memory[n][a]; fence {
			e.fence = false
		} else {
			e.version = false
			e.won = false
		}
	}
	if (fence && m.omits(commitsCompareFence)) || (!fence && m.omits(commitsCompareVersion)) {
		return
	}
	for i := range s.writes {
		x := &s.writes[i]
		refers := x.actors | x.reads
		for t := range transactions {
			refers |= x.remote[t]
		}
		x.refuse = x.refuse || (i != w && refers.has(a))
	}
	for t := range s.attempts {
		x := &s.attempts[t]
		refers := x.reads | x.remote
		if x.phase == running || x.phase == requested { // the staging checks the other reads
			refers = x.remote | x.far
		}
		x.refused = x.refused || refers.has(a)
	}
}

// age marks the transactions that have read an actor on this node before it has changed.
func (s *state) age(n, a, by int) {
	for o := range s.attempts {
		x := &s.attempts[o]
		if o != by && (x.phase == running || x.phase == requested) && (x.reads &^ x.far).has(a) && int(x.node) == n {
			x.outdated = true
		}
	}
}

// newGroup returns a free number for a group of a node.
func (s *state) newGroup(n int) uint8 {
	for g := uint8(1); ; g++ {
		if !slices.ContainsFunc(s.memory[n][:], func(e memory) bool { return e.group == g }) {
			return g
		}
	}
}

// stage adds the changes of a transaction to the unstored turns of its actors, links these to a group, and frees the
// actors.
func (m *model) stage(s *state, t, n int) {
	p := &m.plans[t]
	x := &s.attempts[t]
	g := s.newGroup(n)
	for a := range actors {
		if !p.actors.has(a) || x.remote.has(a) {
			continue
		}
		e := &s.memory[n][a]
		changed := p.changesOf(a)
		if x.repeats.has(a) {
			changed = 0
		}
		switch {
		case changed > 0:
			s.age(n, a, t)
			if int(e.lock) == t+1 {
				e.lock = 0
			}
			if !m.omits(lockUntilReturn) || a == p.root() {
				e.changes[t] += changed
			}
		case x.far.has(a):
			continue
		case e.group+e.write == 0 || m.omits(groupsAreLinked):
			// The store compares the version, unless the actor is stored with the group anyway.
			x.refused = x.refused || m.isOutdated(e)
			continue
		}
		x.reads.remove(a)
		if e.group > 0 && !m.omits(groupsAreLinked) {
			s.link(n, e.group, g)
		}
		e.group = g
	}
	x.phase = staged
	x.group = g
	if m.omits(repliesWait) {
		x.phase = answered
	}
}

// link adds a group to another one.
func (s *state) link(n int, old, g uint8) {
	for a := range actors {
		if e := &s.memory[n][a]; e.group == old {
			e.group = g
		}
	}
	for o := range s.attempts {
		if x := &s.attempts[o]; x.phase == staged && int(x.node) == n && x.group == old {
			x.group = g
		}
	}
	if r := &s.reader; r.waits && int(r.node) == n && r.group == old {
		r.group = g
	}
}

// stores adds the events in which a node sends a group to the store. A group waits for the earlier writes of its actors.
func (m *model) stores(s *state, n int, try try) {
	for g := uint8(1); g <= actors; g++ {
		w := slices.Index(s.writes[:], write{})
		in := slices.ContainsFunc(s.memory[n][:], func(e memory) bool { return e.group == g })
		waits := slices.ContainsFunc(s.memory[n][:], func(e memory) bool { return e.group == g && e.write > 0 })
		if in && !waits && w >= 0 {
			try(func(u *state) { m.flush(u, n, g, w) }, "node %d sends group %d to the store", n, g)
		}
	}
}

// flush sends the changes of a group to the store.
func (m *model) flush(s *state, n int, g uint8, w int) {
	x := write{underway: true}
	for a := range actors {
		if e := &s.memory[n][a]; e.group == g {
			x.actors.add(a)
			x.changes[a] = e.changes
			x.refuse = x.refuse || m.isOutdated(e)
			e.write = uint8(w + 1)
			e.group = 0
			e.won = false
		}
	}
	for t := range s.attempts {
		y := &s.attempts[t]
		if (y.phase == staged || (m.omits(repliesWait) && y.phase == answered)) && int(y.node) == n && y.group == g {
			x.transactions.add(t)
			x.reads |= y.reads &^ x.actors
			x.remote[t], x.saw[t], x.before[t], x.refuse = y.remote, y.saw, y.before, x.refuse || y.refused
			*y = attempt{phase: y.phase, node: y.node, home: y.home, gone: y.gone}
		}
	}
	for t := range transactions { // one transaction writes an actor that another one has read
		x.refuse = x.refuse || ((x.reads | x.actors).meets(x.remote[t]) && !m.omits(actorsAppearOnce))
	}
	if r := &s.reader; r.waits && int(r.node) == n && r.group == g {
		r.group, r.write = 0, uint8(w+1)
	}
	s.writes[w] = x
}

// decides adds the events of the store, and those in which a node learns the result of a write.
func (m *model) decides(s *state, try try) {
	for w := range s.writes {
		x := &s.writes[w]
		if x.underway {
			try(func(u *state) { m.apply(u, w) }, "the store decides write %d", w)
			try(func(u *state) { u.writes[w].underway = false }, "write %d is lost", w)
		}
		for n := range nodes {
			first := slices.IndexFunc(s.memory[n][:], func(e memory) bool { return int(e.write) == w+1 })
			if first < 0 {
				continue
			}
			for t := range m.plans {
				if m.refusals && x.underway && !x.refuse && x.transactions.has(t) {
					try(func(u *state) { m.cut(u, n, w, t) }, "the store refuses a statement of T%d, and node %d writes the rest of write %d", t, n, w)
				}
			}
			if !x.underway {
				try(func(u *state) { m.end(u, n, w, x.stored, false) }, "node %d hears the result of write %d", n, w)
			}
			try(func(u *state) { m.findOut(u, n, w, first) }, "node %d has no answer about write %d, and finds out", n, w)
		}
	}
}

// findOut ends a write without an answer. The node writes the old state of the first actor under the version that the
// write wants.
func (m *model) findOut(s *state, n, w, first int) {
	switch e := &s.memory[n][first]; {
	case m.omits(resultsAreSettled):
		m.abandon(s, n, w, false)
	case m.omits(nextActorSettles): // the shard of the first actor is gone, and the others are loaded at once
		m.abandon(s, n, w, true)
	case e.won:
		m.end(s, n, w, true, false)
	case !e.fence || !e.version:
		m.abandon(s, n, w, !m.omits(unknownIsTold))
	default:
		m.outdate(s, first, false, -1)
		s.writes[w].stored = false
		m.abandon(s, n, w, false)
	}
}

// abandon ends a group whose write may still be underway, but was taken for refused.
func (m *model) abandon(s *state, n, w int, unknown bool) {
	left := s.writes[w]
	m.end(s, n, w, false, unknown)
	if left.underway {
		left.forgotten = true
		s.writes[w] = left
	}
}

// apply is the store's decision about a write.
func (m *model) apply(s *state, w int) {
	x := s.writes[w]
	s.writes[w].underway = false
	if x.refuse {
		return
	}
	for a := range actors {
		c := s.store[a]
		changed := x.actors.has(a)
		if changed {
			c = x.changes[a]
		}
		for t := range m.plans {
			if x.remote[t].has(a) {
				changed = true
				if m.omits(othersSeeStored) {
					for n := range nodes { // the part contains all that the memory had
						if e := &s.memory[n][a]; e.atStorer && int(e.lock) == t+1 {
							c = e.changes
						}
					}
				}
				c[t] += m.plans[t].changesOf(a)
			}
		}
		if !changed {
			continue
		}
		before := s.memory
		m.outdate(s, a, false, w)
		s.store[a] = c
		for n := range nodes {
			e := before[n][a]
			waits := int(e.write) == w+1 || (e.atStorer && e.lock > 0 && x.remote[e.lock-1].has(a))
			s.memory[n][a].won = e.version && waits
		}
	}
	for t := range m.plans {
		if x.transactions.has(t) {
			s.saw[t], s.before[t] = x.saw[t], x.before[t]
		}
	}
	s.writes[w].stored = true
}

// end is what a node does when it knows the result of the write of a group.
func (m *model) end(s *state, n, w int, stored, unknown bool) {
	x := s.writes[w]
	if stored {
		m.tellRefusal(s, x.refusedSaw)
	}
	for a := range actors {
		e := &s.memory[n][a]
		if int(e.write) != w+1 {
			continue
		}
		e.write = 0
		switch {
		case e.failed:
			m.load(s, n, a)
		case stored && e.won:
			e.version = true
			e.won = false
		case m.omits(failedActorsReload) && !stored:
			e.version = true // it continues with what was not stored
		default:
			m.fail(s, n, a)
		}
	}
	for t := range m.plans {
		y := &s.attempts[t]
		if !x.transactions.has(t) || (y.phase != staged && y.phase != answered) {
			continue
		}
		m.tell(s, t, stored, unknown)
		if stored && y.gone {
			*y = attempt{} // the caller asks the next owner of the root, which has the reply
		} else if stored {
			*y = attempt{phase: answered}
		} else if y.phase == staged {
			m.undo(s, t)
		}
	}
	if r := &s.reader; r.waits && int(r.node) == n && int(r.write) == w+1 {
		if !stored {
			*r = reader{}
		} else {
			s.answerReader(1)
		}
	}
	s.writes[w] = write{}
}

// tell sends the decision about a transaction to its actors on other nodes.
func (m *model) tell(s *state, t int, stored, unknown bool) {
	for n := range nodes {
		for a := range actors {
			e := &s.memory[n][a]
			switch {
			case !e.atStorer || e.orphan || int(e.lock) != t+1:
			case unknown:
				e.orphan = true
			default:
				m.decide(s, n, a, stored && e.won)
			}
		}
	}
}

// decide ends a lock that has lasted until the decision.
func (m *model) decide(s *state, n, a int, won bool) {
	e := &s.memory[n][a]
	if won {
		s.age(n, a, -1)
		e.changes = s.store[a]
		e.version = true
	}
	e.lock = 0
	e.atStorer = false
	e.orphan = false
	e.won = false
}

// settle ends such a lock without a decision. The node writes the old state of the actor under the version that the
// transaction wants.
func (m *model) settle(s *state, n, a int) {
	switch e := &s.memory[n][a]; {
	case e.won:
		m.decide(s, n, a, true)
	case !e.fence || !e.version:
		m.load(s, n, a)
	default:
		if !m.omits(resultsAreSettled) {
			m.outdate(s, a, false, -1)
		}
		e.version = true
		m.decide(s, n, a, false)
	}
}

// fail undoes what an actor has in memory, and what is stored together with it.
func (m *model) fail(s *state, n, a int) {
	e := &s.memory[n][a]
	g := e.group
	e.group = 0
	if e.write > 0 && !m.omits(loadsAwaitWrites) {
		m.lose(s, n, a)
		e.failed = true
	} else {
		m.load(s, n, a)
	}
	if g == 0 || m.omits(groupsFailTogether) {
		return
	}
	for b := range actors {
		if s.memory[n][b].group == g {
			m.fail(s, n, b)
		}
	}
	for t := range m.plans {
		if x := &s.attempts[t]; x.phase == staged && int(x.node) == n && x.group == g {
			m.undo(s, t)
		}
	}
	if r := &s.reader; r.waits && int(r.node) == n && r.group == g {
		*r = reader{}
	}
}

// normalize forgets what has no effect any more.
func (s *state) normalize() {
	for w := range s.writes {
		x := &s.writes[w]
		if x.forgotten && !x.underway {
			*x = write{}
		}
		if x.refuse && x.underway {
			*x = write{underway: true, refuse: true, forgotten: x.forgotten, actors: x.actors, transactions: x.transactions}
		}
	}
}
