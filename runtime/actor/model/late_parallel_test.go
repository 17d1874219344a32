//go:build slow

package model

// This file contains the events of the second model for handlers whose calls come from several goroutines.

// line is what a handler knows about the calls of its goroutines.
type line struct {
	// waiting has the calls that have not begun, and alone those that must run alone.
	waiting, alone set
	// overlaps is true if the running calls may have overlapped. offersStorer is true if one of them may get a storer.
	overlaps, offersStorer bool
}

// admitsCalls adds the events in which a call of a goroutine begins. It follows line.admit. The code also lets calls wait whose
// methods have called actors before. The model needs no such rule, because each call may begin at any later time.
func (g *stepper) admitsCalls(r, caller int) {
	from := &g.w.runs[r].frames[caller]
	for c := range maxCalls {
		if !from.waiting.has(c) || g.hasCallsBelow(r, c) {
			continue
		}
		begin := func(overlaps bool) func(*lateState) {
			return func(u *lateState) {
				from := &u.runs[r].frames[caller]
				from.overlaps = overlaps
				from.waiting.remove(c)
				g.send(u, r, caller, c)
			}
		}
		if from.awaits == 0 {
			g.step(label{"{call} begins", r, c, 0}, begin(false))
		}
		if g.mayOverlap(r, c) {
			g.step(label{"{call} begins as a parallel one", r, c, 0}, begin(true))
		}
	}
}

// hasCallsBelow reports whether a late call of an earlier run of the handler of c is left. The model has no room for a second one.
func (g *stepper) hasCallsBelow(r, c int) bool {
	for inner := g.site(r, c).first; inner > 0; inner = g.site(r, inner).next {
		if g.w.runs[r].frames[inner].phase != idle || g.hasCallsBelow(r, inner) {
			return true
		}
	}
	return false
}

// mayOverlap reports whether a call may begin beside the running ones of its caller.
func (g *stepper) mayOverlap(r, c int) bool {
	at := g.site(r, c)
	from := &g.w.runs[r].frames[at.caller]
	for other := range maxCalls {
		if from.awaits.has(other) && g.site(r, other).actor == at.actor && g.has(actorsDiffer) {
			return false
		}
	}
	return !from.alone.meets(from.awaits | only(c))
}

// mustRunAlone reports whether the caller drops the result of a call, because it has overlapped, and its handler has called an actor.
// It follows Scope.MustRunAlone.
func (m *lateModel) mustRunAlone(w *lateState, r, c int) bool {
	at := m.site(r, c)
	f := &w.runs[r].frames[c]
	isStopped := f.isParallel && m.has(parallelCallsNobody)
	return !f.late && f.phase == handled && at.first > 0 && w.runs[r].frames[at.caller].overlaps && (isStopped || m.has(callersRunAgain))
}

// repeatAlone ends a call like one that is given up, and lets it wait again.
func (m *lateModel) repeatAlone(u *lateState, r, c int) {
	m.drop(u, r, c)
	m.goOn(u, r, c)
	from := &u.runs[r].frames[m.site(r, c).caller]
	from.waiting.add(c)
	from.alone.add(c)
}
