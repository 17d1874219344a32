package unversioned

import (
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file keeps the losers of a First from overwriting a variable of the winner. Later runs go through the losers first. In the run that
// chooses, a Step whose result comes too late to win counts as cancelled, so its code never gets that result.
//
// The code must get it if a compensation may need it, if it is that of another sort of step, or if the winner still has steps to run. Nor can the winner
// run again, because it may count or append. Then the run ends, and the code behind First belongs to the next one.

// moments tells when the code of a branch has got its latest value from a step, and until when it has run after its first result. They are
// values of run.moment, or 0.
type moments struct{ lastValue, lastCode uint64 }

// noteCode notes that the code of the branch goes on with the result of a step. If that is nil, it has run until now. r.Mu is held.
func (b *Branch) noteCode(s *step) {
	r := b.run
	hasResult := s != nil && !s.hasBranches() && s.Kind != statev1.Step_KIND_MARK
	r.moment++
	for ; b.outer != nil && !b.isShield(); b = b.outer {
		if hasResult && s.Read != nil && s.Kind != statev1.Step_KIND_SLEEP {
			b.lastValue = r.moment
		}
		if s != nil || b.lastCode != 0 {
			b.lastCode = r.moment
		}
		if b.gate != nil {
			b.gate.noteCode(b, hasResult)
		}
	}
}

// lead tells which branch of a First may be about to win. Run.Mu guards it.
type lead struct {
	// leader has got the latest result, and has neither returned nor begun a step since. passed is closed when that changes. Both may be nil.
	leader *Branch
	passed chan struct{}
	// returned is the first branch that has returned, or nil.
	returned *Branch
}

func (l *lead) noteCode(b *Branch, hasResult bool) {
	if l.returned == nil && b.hasReturned {
		l.returned = b
	}
	if l.leader == b || (l.leader != nil && hasResult) {
		close(l.passed)
		l.leader = nil
	}
	if hasResult {
		l.leader, l.passed = b, make(chan struct{})
	}
}

// isTooLate reports whether the code must not get the result that the step has just stored. If a rival has just got one, it waits a moment to see
// whether that returns. needsNewRun covers a slower rival. r.Mu is held, and released meanwhile.
func (s *step) isTooLate() bool {
	if s.Kind != statev1.Step_KIND_STEP || s.role != inBranch {
		return false
	}
	isLate, passed := s.standing()
	for end := time.Now().Add(settleTime); passed != nil && time.Now().Before(end); isLate, passed = s.standing() {
		s.run.Mu.Unlock()
		select {
		case <-passed:
		case <-time.After(time.Until(end)):
		}
		s.run.Mu.Lock()
	}
	return isLate
}

// standing reports whether the result of the step can neither win nor matter to a compensation. If a leader may change that, passed is
// its channel. r.Mu is held.
func (s *step) standing() (isLate bool, passed <-chan struct{}) {
	for b := s.Branch; b.outer != nil && !b.isShield(); b = b.outer {
		switch g := b.gate; {
		case g == nil, b.outer.IsLost(), s.mayBeCompensated(b):
		case b.hasLost, g.returned != nil && g.returned.last < s.Row.GetEndedNanos():
			return true, nil
		case g.leader != nil && g.leader != b:
			passed = g.passed
		}
	}
	return false, passed
}

// dropResult lets later runs end at a step whose result was too late. r.Mu is held.
func (s *step) dropResult() {
	row := proto.CloneOf(s.Row)
	row.IsCancelled = true
	s.run.unsaved[s.Name] = row
}

// needsNewRun reports whether a loser may have overwritten a variable of the chosen branch. Beside other steps a new run has a price, because
// they may wait for the code behind First. There it is only for a value that has come after the last one of the winner.
func (s *step) needsNewRun(all []*Branch, chosen *Branch) bool {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	isAlone := s.role == inCode && len(r.active) == 1 && !r.hasForeign
	return slices.ContainsFunc(all, func(b *Branch) bool {
		hasLateValue := chosen.lastValue != 0 && b.lastValue != 0 && (b.lastValue > chosen.lastValue || (b.hasReturned && b.lastCode > chosen.lastValue))
		return b != chosen && (hasLateValue || (isAlone && b.lastCode != 0))
	})
}

// awaitNewRun returns when the run has ended. It goes on while other steps work, so that their waits and time limits can still cancel
// them. If these leave no gap for stuckTime, their further attempts are held back.
func (s *step) awaitNewRun() {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.wantsNewRun = true
	r.endForNewRun()
	s.rest.set(r, true)
	defer s.setOverdue(false)
	overdue := time.After(stuckTime)
	for r.Over == nil {
		r.Mu.Unlock()
		select {
		case <-r.Closed:
		case <-overdue:
		}
		r.Mu.Lock()
		s.setOverdue(true)
	}
}

// endForNewRun ends the run if a First waits for that, and no step works. A step with inner steps may itself wait for the First. r.Mu is held.
func (r *run) endForNewRun() {
	if r.wantsNewRun && r.Over == nil && (r.working == 0 || len(r.ofSteps) > 0) {
		r.saveBegun() // or the next run would take that step for a new one
		r.FinishLocked(again{})
	}
}
