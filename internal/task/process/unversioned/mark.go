package unversioned

import (
	"fmt"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file answers IsNew. In doubt the answer is false, because the new side could repeat an effect of the old one.

// markPrefix begins the names of the steps of IsNew, so that the new step behind it can have the same name.
const markPrefix = "is new: "

// isNewSide reports whether a step is the answer true of IsNew. Code that has not asked for it is older than the process, and would
// run the other side, too. So it blocks unknown steps like any stored step, until the code has reached a later one of its goroutine.
// For an answer without a strand, nothing would tell when it is passed.
func isNewSide(s *statev1.Step) bool {
	return s.GetKind() == statev1.Step_KIND_MARK && !isOldSide(s) && s.GetStrand() != 0
}

// isOldSide reports whether a step is the answer false of IsNew.
func isOldSide(s *statev1.Step) bool {
	return s.GetKind() == statev1.Step_KIND_MARK && string(s.GetValue()) != "true"
}

// sideOf returns the word for the side that an answer of IsNew has chosen.
func sideOf(answer *statev1.Step) string {
	if isOldSide(answer) {
		return "old"
	}
	return "new"
}

// ignoredAnswer returns the name of a stored answer that the run has not asked for, in the branch or one around it, or "". r.Mu is held.
func (b *Branch) ignoredAnswer() string {
	for r := b.run; b != nil && len(r.lanes.answers) > 0; b = b.outer {
		for id := b.ownLane().anyStrand(); len(r.lanes.answers[id]) > 0; r.lanes.answers[id] = r.lanes.answers[id][1:] {
			if name := r.lanes.answers[id][0]; !r.hasUsed(name) {
				return name
			}
		}
	}
	return ""
}

// isOvertakenOldSide reports whether a step that is retried may be on an old side, and new code has run a step before it. r.Mu is held.
func (s *step) isOvertakenOldSide() bool {
	before := s.last
	if s.role.isOwn() {
		before = s.ownBegan
	}
	return s.run.hasOldSide.Load() && isRepairable(s.Row) && process.PlaceOf(s.Row) < before
}

// adoptAnswers takes over the answers of an inner branch, because its compensations and variables may depend on them. r.Mu is held.
func (b *Branch) adoptAnswers(inner *Branch) {
	all := b.run.lanes.answers
	if names := all[inner.ownLane().anyStrand()]; len(names) > 0 {
		id := b.ownLane().anyStrand()
		all[id] = append(all[id], names...)
	}
}

// isPassed reports whether the process has stored steps behind the place of an unknown one. r.Mu is held.
func (s *step) isPassed() bool {
	if s.hasStoredUndo() {
		return true
	}
	if s.role.isOfProgram() && s.IsLost() { // nothing may tell yet which stored steps are those of its goroutine
		return s.isPast || s.hasUnreachedSteps()
	}
	if s.isApart() {
		return s.isPast || (s.role.isOwn() && (len(s.laneBlockers()) > 0 || s.isBeforeOrdered()))
	}
	return len(s.run.blockers(s)) > 0
}

// hasUnreachedSteps reports whether the branch has stored steps that the code has not reached. r.Mu is held.
func (s *step) hasUnreachedSteps() bool {
	return slices.ContainsFunc(s.run.lanes.ofBranches[s.ownLane().anyStrand()], func(stored namedStep) bool { return !s.run.hasUsed(stored.name) })
}

// hasStoredUndo reports whether an earlier run has stored deferred steps or compensations after the cancellation of the branch. r.Mu is held.
func (b *Branch) hasStoredUndo() bool {
	for ; b != nil && b.IsLost() && !b.isShield(); b = b.outer {
		if b.run.lanes.hasUndo(b.branchID()) {
			return true
		}
	}
	return false
}

// isBeforeFailure reports whether the code is on its way to compensations that an earlier run has begun.
func (s *step) isBeforeFailure() bool {
	return !s.isCompensation && s.run.Row.GetMessage().GetHasFailed()
}

// isBeforeAttempt reports whether the goroutine has yet to reach a step that has begun, and has no result. New steps may run before
// such a step, so its time does not tell where it is. In a branch of First, they may also have another strand. r.Mu is held.
func (s *step) isBeforeAttempt() bool {
	id := s.laneID()
	return slices.ContainsFunc(s.run.lanes.attempted[id.anyStrand()], func(stored namedStep) bool {
		return !s.run.hasUsed(stored.name) && (stored.GetStrand() == id.strand || (s.role == inBranch && !s.isLane))
	})
}

// mayHaveLeftStrand reports whether a stored step of another strand may belong to this goroutine. A new first step gives it a younger one. r.Mu is held.
func (s *step) mayHaveLeftStrand(stored *statev1.Step) bool {
	return storedLane(stored) == s.ownLane().anyStrand() && s.run.strands[s.id] > stored.GetBeganNanos()
}

// isNewRound reports whether the code has only another order, and each stored round of its loop has an answer. r.Mu is held.
func (s *step) isNewRound() bool {
	return s.hasAlwaysAsked() && (s.isAllowed() || (!s.isPassed() && s.run.knowsAll(s.skipped())))
}

// hasAlwaysAsked reports whether the goroutine has stored the answer true at the site of this IsNew as often as a step at any site that the run
// has missed. r.Mu is held.
func (s *step) hasAlwaysAsked() bool {
	steps := s.run.lanes.trails[s.laneID()].inOrder()
	counts := make(map[uint32]int)
	for _, stored := range steps {
		counts[stored.GetSite()]++
	}
	isAnswer := func(stored namedStep) bool { return isNewSide(stored.Step) && stored.GetSite() == s.source }
	return slices.ContainsFunc(steps, isAnswer) && !slices.ContainsFunc(steps, func(stored namedStep) bool {
		return !s.run.hasUsed(stored.name) && counts[stored.GetSite()] > counts[s.source]
	})
}

// mayBeAtCrash reports whether a node may have crashed at this place of the branch. Nobody knows then whether the next step of the old code
// has begun. r.Mu is held.
func (b *Branch) mayBeAtCrash() bool {
	for !b.isOfAll && b.outer != nil {
		b = b.outer
	}
	return b.isAtCrash || (b.run.crashed != 0 && !b.run.HasProgressed)
}

// mayHaveRunAtCrash returns isAtCrash for the next branches of an All. after is the branch that has made room for them, or the one around.
func (s *step) mayHaveRunAtCrash(after *Branch) bool {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	return after.mayBeAtCrash() || (after == s.Branch && s.Row.GetBeganNanos() < s.run.crashed)
}

// noteProgress ends isAtCrash if the result of the step was stored after the crash. r.Mu is held.
func (s *step) noteProgress() {
	if r := s.run; r.crashed != 0 && s.Row.GetEndedNanos() >= r.crashed && s.Kind != statev1.Step_KIND_MARK && r.unsaved[s.Name] == nil {
		for b := s.Branch; b != nil; b = b.outer {
			b.isAtCrash = false
		}
	}
}

// hasLostSilently reports whether the code is on its way to a first wait, in which its branch has lost in an earlier run. An IsNew would have
// ended that silence, so the code of that run had none.
func (b *Branch) hasLostSilently() bool {
	b.run.Mu.Lock()
	defer b.run.Mu.Unlock()
	return b.gate == nil && b.isSilent && b.shield == nil
}

// warnOfDoubt tells the operators that only a crash has made an answer false. A process that has never seen the old code can get it, too.
func (r *run) warnOfDoubt(name string) {
	about := []any{"kind", r.Method.Spec.Kind.Name, "method", r.Method.Spec.Name}
	if r.Process.LogsKeys { // the name may have an ID
		about = append(about, "key", r.Process.Key, "name", name)
	}
	r.Process.Logger.Warn("IsNew is false, because a node has crashed at this place, and an old step may have begun; "+
		"the workflow skips the new steps", about...)
}

// IsNew reports whether the process had not passed this place when it first reached it with code that asks.
func (b *Branch) IsNew(name string) (isNew bool) {
	if b.hasLostSilently() {
		return false
	}
	read := func(result []byte) error {
		isNew = string(result) == "true"
		return nil
	}
	_, _ = b.newStep(markPrefix+name+b.laneSuffix(), statev1.Step_KIND_MARK, process.Result{Read: read}).do(func(s *step) bool {
		r := s.run
		r.Mu.Lock()
		isOld := s.isBeforeFailure() || s.isBehindChoice() || s.isBeforeAttempt() || ((s.isPassed() || len(s.skipped()) > 0) && !s.isNewRound())
		isInDoubt := !isOld && s.mayBeAtCrash()
		mayHavePassed := isOld || isInDoubt
		var strand int64
		if !mayHavePassed { // otherwise nothing tells yet which stored steps are those of its goroutine
			strand = s.strandOf()
		}
		r.Mu.Unlock()
		if isInDoubt && r.Search == nil {
			r.warnOfDoubt(name)
		}
		answer := s.Ended(fmt.Append(nil, !mayHavePassed), nil)
		answer.Strand = strand
		s.save(answer)
		return mayHavePassed || r.Search != nil || s.succeeded(r.Commit(r.AwakeChanges)) // so the answer stays after such a crash
	})
	b.run.hasAnswer.Store(true)
	if !isNew {
		b.run.hasOldSide.Store(true)
	}
	return isNew
}
