//go:build slow

package model

// This file has the refusal of a statement in a write that several transactions share. The refused transaction may run again,
// because its caller may repeat it.

// cut removes a transaction from a write that the store has refused because of it, with those that depend on it. The node sends
// the rest as the same write.
func (m *model) cut(s *state, n, w, refused int) {
	x := &s.writes[w]
	dropped := m.dependents(x, refused)
	saw := seen(x, refused)
	if x.refusedSaw.meets(dropped) { // a transaction that was refused before has seen one of these, so it runs again
		x.refusedSaw = 0
	}
	x.refusedSaw |= saw
	if m.omits(refusalsWait) {
		m.tellRefusal(s, saw)
	}
	for t := range m.plans {
		if dropped.has(t) {
			x.transactions.remove(t)
			x.remote[t], x.saw[t], x.before[t] = 0, [actors]set{}, 0
			m.undo(s, t)
		}
	}
	for a := range actors {
		if !x.actors.has(a) || !x.changes[a].by().meets(dropped) {
			continue
		}
		for t := range m.plans {
			if dropped.has(t) {
				x.changes[a][t] = 0
			}
		}
		if !m.omits(cutActorsReload) {
			m.fail(s, n, a)
		}
	}
	if r := &s.reader; r.waits && int(r.node) == n && r.changes.by().meets(dropped) {
		*r = reader{}
	}
}

// seen returns the transactions whose changes a transaction of the write has seen.
func seen(x *write, t int) (all set) {
	for _, by := range x.saw[t] {
		all |= by
	}
	return all
}

// dependents returns a transaction and those of its write that have seen its changes, also through others.
func (m *model) dependents(x *write, t int) set {
	all := only(t)
	for range transactions {
		for o := range m.plans {
			if x.transactions.has(o) && seen(x, o).meets(all) && !m.omits(dependentsAreCut) {
				all.add(o)
			}
		}
	}
	return all
}

// tellRefusal answers the caller of a refused transaction, which has seen these others.
func (m *model) tellRefusal(s *state, saw set) {
	for t := range m.plans {
		s.misjudged = s.misjudged || (saw.has(t) && s.store[m.plans[t].root()][t] == 0)
	}
}
