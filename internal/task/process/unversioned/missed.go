package unversioned

import (
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/task/process"
)

// This file keeps a branch from ending without the compensations of its stored steps.
//
// Only the code adds compensations, and a loop over a map can come to its error or its cancellation before the stored rounds. The process then
// runs again, until a run has all of them. If none has, it stops: nothing tells whether those rounds add compensations.

// undoYourself ends the reason of a process that has stopped because it may lack compensations.
const undoYourself = `"cajun processes allow" lets it go on: then compare its steps with their compensations, and undo the rest yourself`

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

// any reports whether a run has ended too early.
func (m misses) any() bool { return m.cuts != nil }

// with returns the misses after this end of a branch. r.Mu is held.
func (m misses) with(b *Branch) misses {
	if m.cuts == nil {
		m.ofSites, m.ofGroups = make(map[uint32]int), make(map[string]int)
		m.hasMissed, m.cuts = make(map[laneID]bool), make(map[laneID]string)
	}
	id := b.ownLane().anyStrand()
	if m.cuts[id] == "" {
		m.cuts[id] = b.cutAt
	}
	m.varies = m.varies || b.run.survey.runs > 0 || (b.cutAt != "" && b.cutAt != m.cuts[id])
	return m
}

// checkCompensations ends the run if the branch may lack compensations. r.Mu is held.
func (b *Branch) checkCompensations() {
	r := b.run
	if b.isPast || r.Search != nil || r.Over != nil {
		return
	}
	b.checkMissedSteps()
	if b.dropsCompensations() {
		b.stopFor(fmt.Errorf("%s, because it has begun to undo its work, but its code now returns an error before that Compensate "+
			"or defer. Deploy the earlier code. If the code is unchanged, a select may have chosen otherwise: use First. %s", process.StoppedUndo, undoYourself))
	}
	b.checkDeferred()
}

// stopFor ends the run with a reason. It adds the error of the branch, which is stored nowhere else. r.Mu is held.
func (b *Branch) stopFor(reason error) {
	if b.hasReturnedError() {
		reason = fmt.Errorf("%w. The code has returned: %v", reason, b.result)
	}
	b.run.FinishLocked(reason)
}

// dropsCompensations reports whether the branch has returned an error without compensations, although an earlier run has begun some. r.Mu is held.
func (b *Branch) dropsCompensations() bool {
	r := b.run
	if !b.hasReturnedError() || len(b.compensations) > 0 || b.hasUndone || b.isCut {
		return false
	}
	if b.outer == nil {
		return r.isUndoStored.Load() && !r.isAllWaived()
	}
	group := namedStep{r.steps[b.first], b.first}
	result, _ := resultBranch(group.Step)
	return group.GetIsUndone() && group.GetIsCompensating() && result == int(b.index) && !r.isWaived(group)
}

// mayDecide is called before the end of the branch is stored as the result of its First or All, and reports whether the run goes on. An error
// that stops the process must not be stored, because the earlier code would never come to it, so a rollback could not help. r.Mu is held.
func (b *Branch) mayDecide() bool {
	r := b.run
	if !b.hasReturnedError() || !slices.ContainsFunc(r.lanes.ofBranches[b.ownLane().anyStrand()], b.failsBefore) {
		return true
	}
	b.checkCompensations()
	return r.Over == nil
}

// checkMissedSteps lets the run go on without missed steps only if the code has lost no compensation with them, no run shows one of them,
// and all runs end at the same step. r.Mu is held.
func (b *Branch) checkMissedSteps() {
	r := b.run
	missed := b.missedSteps()
	id := b.ownLane().anyStrand()
	if len(missed) == 0 {
		r.misses.varies = r.misses.varies || r.misses.hasMissed[id]
		return
	}
	sites := make(map[uint32]bool)
	isOpen := false
	varies := r.misses.varies
	for _, m := range missed {
		site := r.steps[m.name].GetSite()
		sites[site], isOpen, varies = true, isOpen || r.misses.ofSites[site] < maxIdleRuns, varies || r.knows(m.name)
	}
	lacking := slices.IndexFunc(missed, func(m missedStep) bool { return m.lacksCompensation })
	switch {
	case isOpen, varies && r.misses.ofGroups[b.first] < maxIdleRuns:
		next := r.lessons
		next.misses = r.misses.with(b)
		next.misses.hasMissed[id] = true
		next.misses.ofGroups[b.first]++
		for site := range sites {
			next.misses.ofSites[site]++
		}
		r.FinishLocked(again{next})
	case varies:
		r.FinishLocked(fmt.Errorf(`%s, because its code has another order in each run, and has not come to the stored step %q. `+
			`Sort maps before loops. %s`, process.StoppedUndo, missed[0].name, undoYourself))
	case lacking >= 0:
		b.stopFor(r.errLacking(missed[lacking].name))
	}
}

// seeksError ends the run if another one may bring this branch of an All to its stored error, and reports whether it has.
func (b *Branch) seeksError() bool {
	r := b.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	limit := maxIdleRuns
	if r.misses.varies && !r.isRoutine() {
		limit = maxSurveyRuns
	}
	if b.cutAt == "" || r.Over != nil || r.Search != nil || r.misses.ofError >= limit {
		return false
	}
	next := r.lessons
	next.misses = r.misses.with(b)
	next.misses.ofError++
	r.FinishLocked(again{next})
	return true
}
