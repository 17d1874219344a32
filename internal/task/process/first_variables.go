package process

import (
	"slices"
	"time"
)

// This file lets the variables of the chosen branch last, also in the run in which First chooses. Later runs go through the losers first. But
// in this one, a loser may have got a result behind those of the chosen branch, and have set the same variable.
//
// That result cannot be dropped, because a compensation may need it. Nor can the chosen branch run again, because it may count or append.
// So the run ends, and the code behind First belongs to the next one.

// moments tells when the code of a branch has worked with results, as values of Run.moment. Both are 0 before its first result.
type moments struct{ firstResult, lastCode uint64 }

// noteCode notes that the code of the branch has run until now, or goes on with a result. r.mu is held.
func (b *Branch) noteCode(hasResult bool) {
	r := b.run
	for r.moment++; b.outer != nil && !b.isShield(); b = b.outer {
		if hasResult && b.firstResult == 0 {
			b.firstResult = r.moment
		}
		if b.firstResult != 0 {
			b.lastCode = r.moment
		}
	}
}

// needsNewRun reports whether a loser may have overwritten a variable of the chosen branch. What that has set before its first result
// counts only if a new run holds nothing else up. Otherwise each time limit would wait for the steps beside it.
func (s *step) needsNewRun(all []*Branch, chosen *Branch) bool {
	r := s.run
	r.mu.Lock()
	defer r.mu.Unlock()
	since := chosen.firstResult
	if s.role == inCode && len(r.active) == 1 && !r.hasForeign {
		since = 0
	}
	return slices.ContainsFunc(all, func(b *Branch) bool { return b != chosen && b.lastCode > since })
}

// awaitNewRun returns when the run has ended. It goes on while other steps work, so that their waits and time limits can still cancel
// them. If these leave no gap for stuckTime, their further attempts are held back.
func (s *step) awaitNewRun() {
	r := s.run
	r.mu.Lock()
	defer r.mu.Unlock()
	r.wantsNewRun = true
	r.endForNewRun()
	s.rest.set(r, true)
	defer s.setOverdue(false)
	for overdue := time.After(stuckTime); r.over == nil; s.setOverdue(true) {
		r.mu.Unlock()
		select {
		case <-r.closed:
		case <-overdue:
		}
		r.mu.Lock()
	}
}

// endForNewRun ends the run if a First waits for that, and no step works. A step with inner steps may itself wait for the First. r.mu is held.
func (r *Run) endForNewRun() {
	if r.wantsNewRun && r.over == nil && (r.working == 0 || len(r.ofSteps) > 0) {
		r.saveBegun() // or the next run would take that step for a new one
		r.finishLocked(again{})
	}
}
