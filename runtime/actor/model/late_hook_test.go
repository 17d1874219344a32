//go:build slow

package model

// This file contains what differs in the second model for OnActivate. In a scene with a hook, the last transaction is that of the hook,
// and its root is the actor that it activates. A hook that joins the transaction of its call needs no events of its own, because its calls
// are the first ones of the handler.

// isHook reports whether a run is that of the hook.
func (m *lateModel) isHook(r int) bool { return m.hasHook && r/2 == len(m.trees)-1 }

// awaitsHook reports whether an actor runs no calls yet, because its hook has not committed.
func (m *lateModel) awaitsHook(w *lateState, a int) bool {
	last := len(m.trees) - 1
	return m.hasHook && m.trees[last][0].actor == a && !w.answered.has(last)
}

// breaksDeadlockOfHook adds the event in which a call of the hook is refused, because a transaction that waits for the hook holds its
// actor. It follows deadlock.Breaker.
func (g *stepper) breaksDeadlockOfHook(r, c int) {
	e := &g.w.cells[g.site(r, c).actor]
	if !g.isHook(r) || e.admits(r) || !g.has(hookDeadlocksAreBroken) {
		return
	}

	holder := int(e.run) - 1
	call := int(e.call)
	if holder < 0 {
		holder = int(e.lock.run) - 1
	}
	if g.awaited(g.w, holder, call).has(g.site(r, 0).actor) {
		g.step(label{"{call} is in a deadlock, and is refused", r, c, 0}, func(u *lateState) {
			g.drop(u, r, c)
			g.goOn(u, r, c)
		})
	}
}
