package unversioned

import (
	"cmp"
	"fmt"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file finds the stored steps that a branch has not reached, and tells whether a compensation is lost with them, as after a rollback.
//
// Each step stores how many compensations its branch had. The code has lost one if it adds fewer until a stored step, or between two, than it did then.

// missedStep is a stored step that a branch has not reached. lacksCompensation is true if the run may lack one that came with it.
type missedStep struct {
	name              string
	lacksCompensation bool
}

// missedSteps returns the stored steps that the branch has not reached, and that may have compensations. r.Mu is held.
func (b *Branch) missedSteps() (missed []missedStep) {
	r := b.run
	steps, strand := b.storedSteps()
	mayCompensate := len(b.compensations) > 0 || slices.ContainsFunc(steps, func(s namedStep) bool { return s.GetCompensations() > 0 })
	hasFewer := mayCompensate && b.hasFewer(steps) // other steps can stand between a step and its compensation
	newSides := make(map[int64]uint32)             // by strand, the compensations at a missed IsNew
	for from, to := 0, 0; from < len(steps); from = to + 1 {
		to = from
		for to < len(steps) && !r.hasUsed(steps[to].name) {
			to++
		}
		lacks := hasFewer || b.addsFewer(steps, from, to)
		if lacks && from > 0 { // it may have followed the last step of an inner branch
			missed = append(missed, r.missedIn(steps[from-1], 0, r.mayNeedUndo)...)
		}
		for i := from; i < to; i++ {
			isOwn := steps[i].GetStrand() == strand
			mayBeOwn := isOwn || (b.isOfFirst() && !r.hasForeign) // a new first step gives a branch of First another strand
			lacks := lacks || (mayBeOwn && b.mayLack(steps[:from], steps[i], steps[to-1:]))
			if !isOwn && isNewSide(steps[i].Step) {
				newSides[steps[i].GetStrand()] = steps[i].GetCompensations()
			} else if before, found := newSides[steps[i].GetStrand()]; found && steps[i].GetCompensations() > before {
				lacks = true // after a rollback, other goroutines may have filled up the sum
			}
			switch {
			case (isOwn || (mayBeOwn && b.ownBegan == 0)) && b.failsBeforeCut(steps[i]): // after a step of its own, the branch knows its strand
				missed = append(missed, missedStep{steps[i].name, true})
			case r.mayNeedUndo(steps[i]) && (lacks || (isOwn && mayCompensate)):
				missed = append(missed, missedStep{steps[i].name, lacks})
			case b.failsBefore(steps[i]):
				missed = append(missed, missedStep{steps[i].name, true})
			}
		}
	}
	return slices.DeleteFunc(append(missed, b.missedInside...), func(m missedStep) bool { return r.hasUsed(m.name) })
}

// failsBefore reports whether the code has returned an error before a later stored step, at which it had more compensations. Even a wait
// counts, because a compensation can also undo what a handler or an earlier step has done. r.Mu is held.
func (b *Branch) failsBefore(s namedStep) bool {
	return b.hasErrorBefore(s) && b.run.compensationsAfter(s) > len(b.compensations)
}

// failsBeforeCut reports whether the code has returned an error before a later stored step, although a cancellation has begun to undo the
// process. A deferred function or a compensation that no stored step shows may stand behind that error. A branch with compensations goes on,
// because they may be all that it had. r.Mu is held.
func (b *Branch) failsBeforeCut(s namedStep) bool {
	m := b.run.Row.GetMessage()
	return m.GetCancelledNanos() != 0 && m.GetHasFailed() && !b.isCut && len(b.compensations) == 0 && b.hasErrorBefore(s)
}

// hasErrorBefore reports whether the code has returned an error before a later stored step that no operator has taken over. r.Mu is held.
func (b *Branch) hasErrorBefore(s namedStep) bool {
	return b.hasReturnedError() && !b.run.hasUsed(s.name) && !b.run.isWaived(s) && s.GetBeganNanos() > b.ownBegan
}

func (b *Branch) isOfFirst() bool { return b.first != "" && !b.isOfAll }

// mayNeedUndo reports whether a stored step may have had effects, and no operator has taken them over. r.Mu is held.
func (r *run) mayNeedUndo(s namedStep) bool {
	return (process.HasEffects(s.GetKind()) || process.HasBranches(s.GetKind())) && !r.isWaived(s)
}

// isWaived reports whether an operator has let the process go on without the compensation of a stored step.
func (r *run) isWaived(s namedStep) bool {
	began := s.GetBeganNanos()
	return began <= r.Row.GetWaivedNanos() || slices.ContainsFunc(r.Row.GetAfterErrors(), func(span *statev1.StoredTask_Span) bool {
		return span.GetFromNanos() < began && began <= span.GetToNanos()
	})
}

// isAllWaived reports whether an operator has waived compensations, and no step has begun since. r.Mu is held.
func (r *run) isAllWaived() bool {
	for name, s := range r.steps {
		if !r.isWaived(namedStep{s, name}) {
			return false
		}
	}
	return r.Row.GetWaivedNanos() != 0
}

// storedSteps returns the stored steps of the branch's own goroutine, and its strand. The list also has the unreached steps of the branch's
// other goroutines, and is ordered by the begins. r.Mu is held.
func (b *Branch) storedSteps() (steps []namedStep, strand int64) {
	r := b.run
	id := b.ownLane()
	if b.isOfFirst() && b.cutAt != "" && r.lanes.trails[id] == nil { // no stored step has told the strand
		id.strand = r.lanes.ordered[id.anyStrand()].GetStrand()
	}
	for _, s := range r.lanes.ofBranches[id.anyStrand()] {
		if s.GetStrand() == id.strand || !r.hasUsed(s.name) {
			steps = append(steps, s)
		}
	}
	slices.SortFunc(steps, func(x, y namedStep) int { return cmp.Compare(x.GetBeganNanos(), y.GetBeganNanos()) })
	return steps, id.strand
}

// hasFewer reports whether the run has reached one of the steps with fewer compensations than it has stored. If goroutines add
// them, it compares their sum with all steps of the branch. r.Mu is held.
func (b *Branch) hasFewer(steps []namedStep) bool {
	r := b.run
	if b.isUnordered { // goroutines give other counts in each run, but the same sum
		return slices.ContainsFunc(r.lanes.ofBranches[b.ownLane().anyStrand()], func(s namedStep) bool {
			return int(s.GetCompensations()) > len(b.compensations) && !r.isWaived(s)
		})
	}
	stored := slices.DeleteFunc(slices.Clone(steps), func(s namedStep) bool { return !r.hasUsed(s.name) })
	reached := slices.SortedFunc(slices.Values(stored), func(x, y namedStep) int { return r.used[x.name].index - r.used[y.name].index })
	latest := 0
	for i, s := range stored {
		now := r.used[s.name]
		latest = max(latest, now.index)
		followsSameSteps := reached[i].name == s.name && now.index == latest // in a loop over a map, it may not
		if followsSameSteps && !r.isWaived(s) && now.compensations < int(s.GetCompensations()) {
			return true
		}
	}
	return false
}

// addsFewer reports whether the run has added fewer compensations around steps[from:to] than these have stored. It has reached the steps before
// and behind them, if there are any. r.Mu is held.
func (b *Branch) addsFewer(steps []namedStep, from, to int) bool {
	r := b.run
	then := 0
	now := len(b.compensations)
	if to < len(steps) {
		then, now = int(steps[to].GetCompensations()), r.used[steps[to].name].compensations
		if to > from && isRepairable(steps[to-1].Step) && steps[to-1].GetStrand() == steps[to].GetStrand() {
			then = 0 // other code has stored the step behind a failing one
		}
	}
	for _, s := range steps[from:to] {
		then = max(then, r.compensationsAfter(s))
	}
	if from > 0 {
		then, now = then-int(steps[from-1].GetCompensations()), now-r.used[steps[from-1].name].compensations
	}
	return now < then
}

// mayLack reports whether a missed step had a compensation that counting cannot confirm. Behind the latest steps and around a failing one, the
// count may include the compensation of a new step. rest begins with the last of the missed steps. r.Mu is held.
func (b *Branch) mayLack(before []namedStep, s namedStep, rest []namedStep) bool {
	r := b.run
	earlier := namedStep{}
	isUnclear := (len(rest) == 1 && b.hasFailed()) || (len(rest) > 1 && rest[0].GetEndedNanos() == 0)
	for _, other := range slices.Backward(before) {
		if isRepairable(other.Step) || (process.IsAttempted(other.GetKind()) && other.GetEndedNanos() > s.GetBeganNanos()) { // s was added before it
			isUnclear = true
		} else if r.hasUsed(other.name) {
			earlier = other
			break
		}
	}
	return isUnclear && r.compensationsAfter(s) > r.compensationsAfter(earlier)
}

// compensationsAfter returns how many compensations the branch of a stored step had at least at its end. r.Mu is held.
func (r *run) compensationsAfter(s namedStep) int {
	n := int(s.GetCompensations())
	for _, steps := range r.owingBranches(s, 0) {
		most := 0
		for _, inner := range steps {
			most = max(most, r.compensationsAfter(inner))
		}
		n += most
	}
	return n
}

// owingBranches returns the stored steps of the branches of a First or All, from this number on, apart from those whose compensations
// have run. r.Mu is held.
func (r *run) owingBranches(group namedStep, from int) (branches [][]namedStep) {
	count := r.lanes.counts[group.name]
	if count <= from {
		return nil
	}
	for outer, depth := group.GetFirst(), 0; outer != "" && depth < process.MaxNesting; outer, depth = r.steps[outer].GetFirst(), depth+1 {
		if outer == group.name { // a Resend has removed its row, and new code has put it into its former branch
			return nil
		}
	}
	result, isDecided := resultBranch(group.Step)
	for i := from; i < count; i++ {
		id := branchID{group.name, uint32(i)}
		isUndone := i != result
		if group.GetKind() == statev1.Step_KIND_ALL {
			isUndone = i == result
		}
		isUndone = isUndone || r.lanes.hasUndo(id)
		if !isDecided || group.GetIsCompensating() || !isUndone {
			branches = append(branches, r.lanes.ofBranches[laneID{branchID: id}])
		}
	}
	return branches
}

// missedIn returns the steps in the owingBranches, also in inner ones, that the run has not reached, and that may lack a compensation. r.Mu is held.
func (r *run) missedIn(group namedStep, from int, lacks func(namedStep) bool) (missed []missedStep) {
	for _, s := range slices.Concat(r.owingBranches(group, from)...) {
		if !r.hasUsed(s.name) && lacks(s) {
			missed = append(missed, missedStep{s.name, true})
		}
		missed = append(missed, r.missedIn(s, 0, lacks)...)
	}
	return missed
}

// checkBranches is called before a First or All starts so many branches, and reports whether the run goes on. If further stored ones have
// compensations, the process stops: at once if this step may have to run them, and otherwise when the branch around needs them.
func (s *step) checkBranches(n int) bool {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	removed := r.missedIn(namedStep{s.Row, s.Name}, n, func(s namedStep) bool {
		return s.GetCompensations() > 0 && !r.isWaived(s)
	})
	if len(removed) == 0 || r.Search != nil || s.isPast || (s.Row.GetEndedNanos() != 0 && !s.Row.GetIsCompensating()) {
		s.missedInside = append(s.missedInside, removed...)
		return true
	}
	r.FinishLocked(r.errLacking(removed[0].name))
	return false
}

// errLacking returns the reason of a process that stops, because its code lacks a stored step, and perhaps its compensation. r.Mu is held.
func (r *run) errLacking(step string) error {
	advice := "Deploy the code that has stored this step, or keep the step in the else of Process.IsNew"
	if isRepairable(r.steps[step]) { // that code would end here, before the steps that were stored since
		advice += ". If the process has gone on without this failing step, deploy code that only adds its compensation there, and allow the process"
	}
	return fmt.Errorf("%s, because its code does not come to the stored step %q, and may lack a compensation that came with it. %s. %s",
		process.StoppedUndo, step, advice, undoYourself)
}
