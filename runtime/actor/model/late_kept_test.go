//go:build slow

package model

// This file contains what differs in the second model for a handler that returns an error and keeps its changes. For a root, nothing
// differs: its error is a reply, which is staged and answered like any other.

// returnsKept adds the event in which a called handler returns such an error. It follows call.keep and Scope.addResult.
func (g *stepper) returnsKept(r, c int) {
	at := g.site(r, c)
	g.step(label{"{call} returns an error, and keeps its changes", r, c, 0}, func(u *lateState) {
		g.prepare(u, r, c, at.change)
		if !g.has(keptChangesJoin) {
			g.dropChanges(u, r, c)
		}
		g.reply(u, r, c)
	})
}

// hasGotKept reports whether the handler of a call has called an actor that keeps its changes, so that it can pass that error on.
func (m *lateModel) hasGotKept(r, c int) bool {
	for inner := m.site(r, c).first; inner > 0; inner = m.site(r, inner).next {
		if m.keeps.has(m.site(r, inner).actor) {
			return true
		}
	}
	return false
}
