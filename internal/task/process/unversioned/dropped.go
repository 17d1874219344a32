package unversioned

import (
	"fmt"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file keeps Continue from dropping stored steps that the code has not reached, for example after a deployment has shortened
// its loop. The next round would repeat their effects with new keys.

// droppedByContinue returns the first stored step with an effect behind the last one that the code has reached, if the run has ended
// with Continue. Otherwise it returns "". r.Mu is held.
func (r *run) droppedByContinue() (first string) {
	if r.Over != process.ErrDone || !r.Ending.Continues() {
		return ""
	}

	reached := make(map[laneID]int64)
	for name, s := range r.steps {
		if r.hasUsed(name) {
			lane := storedLane(s)
			reached[lane] = max(reached[lane], s.GetBeganNanos())
		}
	}

	for name, s := range r.steps {
		isBehind := s.GetBeganNanos() > reached[storedLane(s)]
		isAllowed := s.GetBeganNanos() <= r.Row.GetAllowedNanos()
		if !isBehind || isAllowed || !process.HasEffects(s.GetKind()) || !r.isAlwaysReached(s) {
			continue
		}
		if first == "" || s.GetBeganNanos() < r.steps[first].GetBeganNanos() {
			first = name
		}
	}
	return first
}

// isAlwaysReached reports whether unchanged code comes to a stored step before it returns. That holds for the steps of the method's
// goroutine, and for those in the branches of an All that the run has reached. r.Mu is held.
func (r *run) isAlwaysReached(s *statev1.Step) bool {
	switch s.GetStrand() {
	case codeStrand:
		return true
	case laneStrand:
		return r.hasUsed(s.GetFirst()) && r.steps[s.GetFirst()].GetKind() == statev1.Step_KIND_ALL
	}
	return false
}

// stoppedBeforeContinue returns the reason of a process whose Continue would drop a stored step.
func stoppedBeforeContinue(stored string) error {
	return fmt.Errorf(`%s Continue, because it has not come to the stored step %q, and the next round could repeat it with a new key. `+
		`Deploy the earlier code, or put the change behind Process.IsNew. Only if no effect is repeated, let it go on with "cajun processes allow"`,
		process.Stopped, stored)
}
