//go:build slow

package model

import (
	"fmt"
	"slices"
)

// try adds the state after an event. The format and its arguments describe the event.
type try func(do func(u *state), format string, args ...any)

// next calls out for each event that is possible in a state.
func (m *model) next(s *state, out func(event string, u *state)) {
	var u state
	try := func(do func(u *state), format string, args ...any) {
		u = *s
		do(&u)
		u.normalize()
		if m.tracing {
			format = fmt.Sprintf(format, args...)
		}
		out(format, &u)
	}
	for t := range m.plans {
		switch x := &s.attempts[t]; {
		case x.phase == idle:
			m.begins(s, t, try)
		case x.phase == running && int(x.step) < len(m.plans[t].calls):
			m.continues(s, t, try)
		case x.phase == running || x.phase == requested:
			m.ends(s, t, try)
		}
		if s.attempts[t].phase == running {
			try(func(u *state) { m.undo(u, t) }, "T%d fails, or is in the way of an older one, and runs again", t)
		}
	}
	for n := range nodes {
		for a := range actors {
			if s.memory[n][a].loaded {
				m.serves(s, n, a, try)
			}
			m.owns(s, n, a, try)
		}
		m.stores(s, n, try)
		if s.crashes > 0 {
			try(func(u *state) { u.crash(n) }, "NODE %d CRASHES", n)
		}
	}
	if s.crashes > 0 && m.plans[0].program {
		try(func(u *state) { u.crash(outside) }, "THE PROGRAMS CRASH")
	}
	m.decides(s, try)
}

// begins adds the events in which a transaction begins, or its repeated call gets the stored reply.
func (m *model) begins(s *state, t int, try try) {
	p := &m.plans[t]
	root := p.root()
	if p.by > 0 && !s.sent.has(t) {
		return
	}
	for n := range nodes {
		switch e := &s.memory[n][root]; {
		case !e.loaded || e.failed || e.lock > 0:
		case e.changes[t] == 0:
			try(func(u *state) {
				x := &u.attempts[t]
				*x = attempt{phase: running, step: 1, node: uint8(n), home: uint8(n)}
				if p.program {
					x.home = outside
				}
				for o := range s.attempts {
					if s.attempts[o].phase == answered {
						x.before.add(o)
					}
				}
				if p.program && p.busy > 0 { // no node stores the transaction yet
					x.step = 0
					x.node = outside
					return
				}
				x.sees(root, e.changes)
				x.relies.add(root)
				u.memory[n][root].lock = uint8(t + 1)
			}, "T%d begins at actor %d on node %d", t, root, n)
		case e.group+e.write == 0 && e.fence:
			try(func(u *state) { u.attempts[t].phase = answered }, "T%d is repeated and gets the stored reply", t)
		}
	}
}

// sees notes which changes of an actor the transaction has seen.
func (x *attempt) sees(actor int, c changes) { x.saw[actor] |= c.by() }

// hasCalled reports whether the transaction has called the actor.
func (x *attempt) hasCalled(actor int) bool { return (x.relies | x.reads | x.remote).has(actor) }

// continues adds the events in which a running transaction makes its next call.
func (m *model) continues(s *state, t int, try try) {
	p := &m.plans[t]
	x := &s.attempts[t]
	c := p.calls[x.step]
	for n := range nodes {
		e := &s.memory[n][c.actor]
		known := e.changes
		if m.omits(keysFindStaged) {
			known = s.store[c.actor]
		}
		repeats := c.key && known != (changes{})
		// If another node than the root's stores the transaction, it frees only the busy actor at the staging.
		local := n == int(x.node) && (x.node == x.home || (m.storer && c.actor == p.calls[p.busy].actor))
		// The node of the busy actor becomes the one that stores the transaction, unless the root's node has changes of it.
		moves := m.storer && x.node == x.home && !local && int(x.step) == p.busy && !c.reads && !repeats &&
			(x.relies&^only(p.root()) == 0 || m.omits(storerIsAlone))
		local = local || moves
		if !e.loaded || e.failed || (moves && e.changes[t] > 0 && p.program) || (e.lock > 0 && (int(e.lock) != t+1 || e.orphan)) ||
			(!local && e.group+e.write > 0 && !m.omits(othersSeeStored)) ||
			(!m.omits(callsSeeOneState) && ((x.hasCalled(c.actor) && x.saw[c.actor] != e.changes.by()) ||
				(m.hasChanged(x, p, c.actor) && int(e.lock) != t+1))) {
			continue
		}
		try(func(u *state) {
			y := &u.attempts[t]
			y.step++
			if moves {
				y.node = uint8(n)
			}
			y.sees(c.actor, e.changes)
			if repeats {
				y.repeats.add(c.actor)
			}
			m.run(u, t, n, c, local)
		}, "T%d calls actor %d on node %d", t, c.actor, n)
	}
}

// hasChanged reports whether an earlier call of the transaction has changed the actor.
func (m *model) hasChanged(x *attempt, p *plan, actor int) bool {
	return !m.omits(lockUntilReturn) && !x.repeats.has(actor) &&
		slices.ContainsFunc(p.calls[:x.step], func(c call) bool { return c.actor == actor && !c.reads })
}

// run runs a call of the transaction on a node. A local call is stored by this node.
func (m *model) run(u *state, t, n int, c call, local bool) {
	y := &u.attempts[t]
	e := &u.memory[n][c.actor]
	outdated := m.isOutdated(e)
	if local {
		y.relies.add(c.actor)
	}
	switch {
	case c.reads || y.repeats.has(c.actor):
		if !local && !y.remote.has(c.actor) {
			y.far.add(c.actor)
			y.refused = y.refused || outdated
		}
		if !y.remote.has(c.actor) {
			y.reads.add(c.actor)
		}
	case !local:
		e.lock = uint8(t + 1)
		e.atStorer = true
		y.remote.add(c.actor)
		y.reads.remove(c.actor)
		y.far.remove(c.actor)
		y.refused = y.refused || outdated
	case m.omits(lockUntilReturn):
		e.changes[t]++
		if e.group == 0 {
			e.group = u.newGroup(n)
		}
	default:
		e.lock = uint8(t + 1)
	}
}

// ends adds the events after the last call of a transaction.
func (m *model) ends(s *state, t int, try try) {
	p := &m.plans[t]
	x := &s.attempts[t]
	n := int(x.node)
	root := p.root()
	valid := (!x.outdated || m.omits(readsAreCurrent)) && (!x.lost || m.omits(calledActorsRemain))
	switch {
	case x.phase == running && x.home != x.node:
		e := &s.memory[x.home%nodes][root]
		if isStored := e.group+e.write == 0 || m.omits(rootIsStored); !p.program && (int(e.lock) != t+1 || !isStored) {
			return
		}
		try(func(u *state) {
			y := &u.attempts[t]
			y.phase = requested
			if p.program {
				return
			}
			e := &u.memory[x.home][root]
			y.remote.add(root)
			y.relies.remove(root)
			y.refused = y.refused || m.isOutdated(e)
			e.atStorer = true
			if m.omits(rootAwaitsStorer) {
				e.lock = 0
				e.atStorer = false
			}
		}, "T%d asks node %d to store it", t, n)
		return
	case x.phase == requested:
		try(func(u *state) {
			u.orphan(t)
			u.attempts[t] = attempt{}
		}, "the request of T%d is lost", t)
		try(func(u *state) { m.undo(u, t) }, "node %d refuses to store T%d, which runs again", n, t)
	}
	if valid {
		try(func(u *state) { m.stage(u, t, n) }, "T%d is staged on node %d, whose actors are free", t, n)
	}
}

// serves adds the events of an actor that is loaded.
func (m *model) serves(s *state, n, a int, try try) {
	e := &s.memory[n][a]
	isStored := e.group+e.write == 0
	if e.atStorer {
		try(func(u *state) { m.settle(u, n, a) }, "actor %d on node %d hears nothing, and writes its old state", a, n)
	}
	if e.lock > 0 && !e.atStorer {
		t := int(e.lock) - 1
		if x := &s.attempts[t]; e.orphan || (int(x.home) != n && (x.phase == running || x.phase == requested)) {
			try(func(u *state) {
				u.memory[n][a].lock, u.memory[n][a].orphan = 0, false
				if !e.orphan {
					u.attempts[t].lost = true
				}
			}, "actor %d on node %d hears nothing, and is free", a, n)
		}
	}
	if e.lock > 0 || e.failed {
		return
	}
	for t := range m.plans {
		p := &m.plans[t]
		if p.by > 0 && p.sender == a && !s.sent.has(t) && e.changes[p.by-1] > 0 && (isStored || m.omits(messagesWait)) {
			try(func(u *state) { u.sent.add(t) }, "actor %d on node %d sends the message for T%d", a, n, t)
		}
		deleted := e.changes[t] > 0 && slices.ContainsFunc(p.calls, func(c call) bool { return c.actor == a && c.leaves })
		if deleted && (isStored || m.omits(actorsStayUntilStored)) {
			try(func(u *state) { m.load(u, n, a) }, "actor %d on node %d is deleted, leaves the memory, and is called again", a, n)
		}
	}
	if m.reader && a == 1 && e.fence && !isStored && !s.reader.waits {
		try(func(u *state) { m.read(u, n, a) }, "a reader sees actor %d on node %d", a, n)
	}
}

// read begins a call that only reads an actor with unstored changes.
func (m *model) read(u *state, n, a int) {
	e := &u.memory[n][a]
	u.reader = reader{waits: true, node: uint8(n), group: e.group, changes: e.changes}
	if e.group == 0 {
		u.reader.write = e.write
	}
	for t := range u.attempts {
		if u.attempts[t].phase == answered && u.store[a][t] > e.changes[t] {
			u.reader.wrong = true
		}
	}
	if m.omits(readersWait) {
		u.answerReader(a)
	}
}

// answerReader sends the reply of the reader.
func (s *state) answerReader(a int) {
	for t, n := range s.reader.changes {
		if n > s.store[a][t] {
			s.reader.wrong = true
		}
	}
	if !s.reader.wrong {
		s.reader = reader{}
	}
}

// owns adds the events in which a node gets or loses the shard of an actor.
func (m *model) owns(s *state, n, a int, try try) {
	e := &s.memory[n][a]
	owned := s.memory[0][a].fence || s.memory[1][a].fence
	isUsed := slices.ContainsFunc(m.plans, func(p plan) bool { return p.actors.has(a) })
	if isUsed && !e.loaded && (!owned || s.takes > 0) {
		try(func(u *state) {
			if owned {
				u.takes--
			}
			m.outdate(u, a, true, -1)
			u.memory[n][a] = memory{loaded: true, fence: true, version: true, changes: u.store[a]}
		}, "NODE %d TAKES ACTOR %d OVER, seals and loads", n, a)
	}
	if e.loaded && !e.fence && e.lock+e.group+e.write == 0 {
		try(func(u *state) { m.lose(u, n, a); u.memory[n][a] = memory{} }, "node %d learns that it does not own actor %d any more", n, a)
	}
}

// crash ends a node. Transactions that it has asked another node to store go on.
func (s *state) crash(n int) {
	s.crashes--
	for t := range s.attempts {
		x := &s.attempts[t]
		switch {
		case x.phase == idle || x.phase == answered:
		case int(x.node) == n || (int(x.home) == n && x.phase == running):
			s.orphan(t)
			*x = attempt{}
		case int(x.home) == n:
			x.gone = true
		}
	}
	for a := range actors {
		if n == outside {
			return
		}
		if w := s.memory[n][a].write; w > 0 {
			s.writes[w-1].forgotten = true
		}
		s.memory[n][a] = memory{}
	}
	if int(s.reader.node) == n {
		s.reader = reader{}
	}
}

// orphan marks the actors that are locked for a transaction, because nobody will tell them the decision.
func (s *state) orphan(t int) {
	for n := range nodes {
		for a := range actors {
			if e := &s.memory[n][a]; int(e.lock) == t+1 {
				e.orphan = true
			}
		}
	}
}

// undo ends an attempt that is not stored. Its caller repeats it.
func (m *model) undo(s *state, t int) {
	for n := range nodes {
		for a := range actors {
			if e := &s.memory[n][a]; int(e.lock) == t+1 && !e.orphan {
				e.lock = 0
				e.atStorer = false
			}
		}
	}
	s.attempts[t] = attempt{}
}

// load reads an actor from the store, as its owner. A node that has lost the shard drops the actor.
func (m *model) load(s *state, n, a int) {
	m.lose(s, n, a)
	isOwner := s.memory[n][a].fence
	s.memory[n][a] = (memory{})
	if isOwner {
		s.memory[n][a] = memory{loaded: true, fence: true, version: true, changes: s.store[a]}
	}
}

// lose marks the transactions that rely on the memory of an actor, because it is dropped.
func (m *model) lose(s *state, n, a int) {
	for t := range m.plans {
		x := &s.attempts[t]
		at := x.node
		if p := &m.plans[t]; a == p.root() && !p.program {
			at = x.home
		}
		if (x.phase == running || x.phase == requested) && x.relies.has(a) && int(at) == n {
			x.lost = true
		}
	}
}
