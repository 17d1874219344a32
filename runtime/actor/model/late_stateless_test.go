//go:build slow

package model

// This file contains what differs in the second model for actors without a state. If one of their calls is lost, the transaction fails,
// and runs again.

// storesMessage reports whether the handler of a stateless actor adds a part to the transaction. It does that only for a one-way call,
// which is its change. It follows Turn.deferUndeclared and call.ownParts. p is the part that the handler knows.
func (m *lateModel) storesMessage(e *cell, p *part, change value) bool {
	if m.has(undeclaredMessagesWait) {
		return change != 0
	}
	e.takeEffect(change)
	p.own |= change
	return false
}

// commitAlone stores what the calls of a handler have changed, as if the handler had a transaction of its own.
func (m *lateModel) commitAlone(u *lateState, r, c int) {
	for a, known := range u.runs[r].frames[m.site(r, c).caller].view {
		p := &u.runs[r].frames[c].view[a]
		if change := p.chain &^ known.chain; change != 0 {
			u.cells[a].takeEffect(change)
			u.cells[a].lock = lock{}
			known.own = p.own
			*p = known
		}
	}
}

// takeEffect makes a change that no rollback undoes.
func (e *cell) takeEffect(change value) {
	e.value = e.value.plus(change)
	e.record.value = e.record.value.plus(change)
}
