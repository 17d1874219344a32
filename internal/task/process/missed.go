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
	// These count the runs that have missed stored steps. A step that is removed is so in each branch, so ofSites counts by Step.site. But each
	// First and All has to find its own order, so ofGroups counts by Branch.first. hasMissed has the branches.
	ofSites   map[uint32]int
	ofGroups  map[string]int
	hasMissed map[laneID]bool
	// ofError counts the runs that have missed the stored error of an All.
	ofError int
	// cuts has the step at which a cancellation has first ended each branch. varies is true if it has also ended one at another step, if
	// a branch has missed steps in only some runs, or if other runs have ended at an unknown one.
	cuts   map[laneID]string
	varies bool
}

// with returns the misses after this end of a branch. r.mu is held.
func (m misses) with(b *Branch) misses {
	if m.cuts == nil {
		m.ofSites, m.ofGroups = make(map[uint32]int), make(map[string]int)
		m.hasMissed, m.cuts = make(map[laneID]bool), make(map[laneID]string)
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

// mayFollow reports whether the code may have a missed step behind the place at which the branch has ended. New steps may come before one
// that fails, and a cancellation can end a branch at an All that it had passed. r.mu is held.
func (b *Branch) mayFollow(missed string) bool {
	stored, passed := b.run.steps[missed], b.run.steps[b.cutAt].GetEndedNanos()
	if !b.hasFailed() || storedLane(stored) != b.ownLane().anyStrand() {
		return false
	}
	return isRepairable(stored) && stored.GetMayCompensate() || passed != 0 && stored.GetBeganNanos() > passed
}

// checkCompensations ends the run if the branch may lack compensations. The missed steps count as removed if the code has passed their
// places, no run shows one of them, and all runs end at the same step. r.mu is held.
func (b *Branch) checkCompensations() {
	r := b.run
	if b.isPast || r.search != nil || r.over != nil {
		return
	}
	missed, id := b.missedSteps(), b.ownLane().anyStrand()
	if len(missed) == 0 {
		r.misses.varies = r.misses.varies || r.misses.hasMissed[id]
		return
	}
	sites, isOpen := make(map[uint32]bool), false
	for _, name := range missed {
		site := r.steps[name].GetSite()
		sites[site], isOpen = true, isOpen || r.misses.ofSites[site] < maxIdleRuns
	}
	const advice = `"cajun processes allow" lets it go on: then compare its steps with their compensations, and undo the rest yourself`
	switch varies, i := r.misses.varies || slices.ContainsFunc(missed, r.knows), slices.IndexFunc(missed, b.mayFollow); {
	case isOpen, varies && r.misses.ofGroups[b.first] < maxIdleRuns:
		next := r.lessons
		next.misses = r.misses.with(b)
		next.misses.hasMissed[id] = true
		next.misses.ofGroups[b.first]++
		for site := range sites {
			next.misses.ofSites[site]++
		}
		r.finishLocked(again{next})
	case varies:
		r.finishLocked(fmt.Errorf(`%s its compensations, because its code has another order in each run, and has not come to the stored step %q. `+
			`Sort maps before loops. %s`, stopped, missed[0], advice))
	case i >= 0:
		r.finishLocked(fmt.Errorf(`%s its compensations, because its code ends before the stored step %q, which may have had its effect. `+
			`Deploy the earlier code, or put the change behind Process.IsNew. %s`, stopped, missed[i], advice))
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
