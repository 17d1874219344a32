package process

import (
	"fmt"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps a branch from ending without the compensations of its stored steps.
//
// Only the code adds compensations, and a loop over a map can come to its error or its cancellation before the stored rounds. The process then
// runs again, until a run has all of them. If none has, it stops: nothing tells whether those rounds add compensations.

// misses is about the runs before in which a branch has ended too early.
type misses struct {
	// ofSteps counts the runs that have missed stored steps, by Branch.first. ofError counts those that have missed the stored error of an All.
	ofSteps map[string]int
	ofError int
	// cuts has the step at which a cancellation has first ended each branch. varies is true if it has also ended one at another step, or if
	// other runs have ended at an unknown one.
	cuts   map[laneID]string
	varies bool
}

// with returns the misses after this end of a branch. r.mu is held.
func (m misses) with(b *Branch) misses {
	if m.cuts == nil {
		m.ofSteps, m.cuts = make(map[string]int), make(map[laneID]string)
	}
	id := b.ownLane().anyStrand()
	if m.cuts[id] == "" {
		m.cuts[id] = b.cutAt
	}
	m.varies = m.varies || b.run.survey.runs > 0 || b.cutAt != "" && b.cutAt != m.cuts[id]
	return m
}

// missedSteps returns the stored steps that the branch has not reached, and that may have compensations. r.mu is held.
func (b *Branch) missedSteps() (missed []string) {
	r, id, mayCompensate := b.run, b.ownLane(), len(b.compensations) > 0
	if b.first != "" && !b.isOfAll && b.cutAt != "" && r.lanes.trails[id] == nil { // no stored step has told the strand of this branch of First
		id.strand = r.lanes.ordered[id.anyStrand()].GetStrand()
	}
	for _, stored := range r.lanes.trails[id].inOrder() {
		mayCompensate = mayCompensate || stored.GetMayCompensate()
		kind := stored.GetKind()
		mayHaveEffects := hasEffects(kind) || kind == statev1.Step_KIND_FIRST || kind == statev1.Step_KIND_ALL
		if !r.hasUsed(stored.name) && mayHaveEffects && stored.GetBeganNanos() > r.row.GetAllowedNanos() {
			missed = append(missed, stored.name)
		}
	}
	if !mayCompensate {
		missed = nil
	}
	return slices.DeleteFunc(append(missed, b.missedInside...), r.hasUsed)
}

// checkCompensations ends the run if the branch may lack compensations. The missed steps count as removed if no run shows one of them, and
// all runs end at the same step. r.mu is held.
func (b *Branch) checkCompensations() {
	r := b.run
	if b.isPast || r.search != nil || r.over != nil {
		return
	}
	switch missed := b.missedSteps(); {
	case len(missed) == 0:
	case r.misses.ofSteps[b.first] < maxIdleRuns:
		next := r.lessons
		next.misses = r.misses.with(b)
		next.misses.ofSteps[b.first]++
		r.finishLocked(again{next})
	case r.misses.varies || slices.ContainsFunc(missed, r.knows):
		r.finishLocked(fmt.Errorf(`%s its compensations, because its code has another order in each run, and has not come to the stored step %q. `+
			`Sort maps before loops. "cajun processes allow" lets it go on: then compare its steps with their compensations, and undo the rest yourself`,
			stopped, missed[0]))
	}
}

// seeksError ends the run if another one may bring this branch of an All to its stored error, and reports whether it has.
func (b *Branch) seeksError() bool {
	r := b.run
	r.mu.Lock()
	defer r.mu.Unlock()
	limit := maxIdleRuns
	if r.misses.varies && !r.isRoutine() {
		limit = maxSurveyRuns
	}
	if b.cutAt == "" || r.over != nil || r.search != nil || r.misses.ofError >= limit {
		return false
	}
	next := r.lessons
	next.misses = r.misses.with(b)
	next.misses.ofError++
	r.finishLocked(again{next})
	return true
}
