package unversioned

import (
	"fmt"
	"maps"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file keeps a cancelled process from ending without the deferred steps that it has begun. Nothing counts deferred functions, so their
// steps are marked with Step.is_deferred before they work. A later run that does not come to one in a shield stops, so that a rollback can finish it.

// markDeferred sets Step.is_deferred for a new step. If the method's own deferred step cannot have that mark, Message.has_begun_undo
// stands in for it. That only stops a run which fails before the defer, because of new code or another choice of a select. r.Mu is held.
func (s *step) markDeferred() {
	s.Row.IsDeferred = s.isDeferredUndo()
	if !s.Row.IsDeferred && s.runsDeferred && s.outer == s.run.root && s.Kind != statev1.Step_KIND_MARK {
		s.run.undoesMethod.Store(true)
	}
}

// isDeferredUndo reports whether a new step gets Step.is_deferred. Later runs of the same code must be able to come to all marked steps before
// the end of the method. r.Mu is held.
func (s *step) isDeferredUndo() bool {
	r := s.run
	switch {
	case !s.runsDeferred || !s.role.isOwn() || s.Kind == statev1.Step_KIND_MARK || !r.root.IsLost():
		return false
	case !s.outer.holdsMethod() || s.followsResult(): // a later run may not wait for the branch, or may skip it
		return false
	}
	return !r.hasCutGoroutine // its error may have decided a select, and is not stored
}

// passesDeferred reports whether an unknown deferred step comes before a marked one. If it ran, no later run might come to both. After a
// resend, it may be the step that had failed. r.Mu is held.
func (s *step) passesDeferred() bool {
	r := s.run
	return s.isDeferredUndo() && r.steps[r.missedDeferred(s.shieldName())].GetBeganNanos() > r.Row.GetAllowedNanos()
}

// holdsMethod reports whether the method's own goroutine runs the branch or waits for it, outside of shields.
func (b *Branch) holdsMethod() bool { return b.outer == nil || b.isOfMethod }

// owesDeferred reports whether the run must come to a stored step in a shield. r.Mu is held.
func (r *run) owesDeferred(s namedStep) bool {
	return s.GetIsDeferred() && r.root.IsLost() && r.Search == nil && !r.isWaived(s)
}

// missedDeferred returns the first step of a shield that the run owes and has not reached, or "". r.Mu is held.
func (r *run) missedDeferred(shield string) string {
	for steps := r.lanes.deferred[shield]; len(steps) > 0 && r.root.IsLost(); steps = r.lanes.deferred[shield] {
		if r.owesDeferred(steps[0]) && !r.hasUsed(steps[0].name) {
			return steps[0].name
		}
		r.lanes.deferred[shield] = steps[1:]
	}
	return ""
}

// checkDeferred ends the run if the branch has ended without a deferred step. The method answers for all branches, because it may not have
// started them. r.Mu is held.
func (b *Branch) checkDeferred() {
	r := b.run
	if len(r.lanes.deferred) == 0 {
		return
	}
	shields := []string{b.branchID().shieldName()}
	if b.outer == nil {
		shields = slices.Sorted(maps.Keys(r.lanes.deferred))
	}
	for _, shield := range shields {
		if name := r.missedDeferred(shield); name != "" {
			b.stopFor(errDropsDeferred(name))
			return
		}
	}
}

func errDropsDeferred(step string) error {
	return fmt.Errorf("%s, because it undoes its work and has begun the deferred step %q, but its code now returns earlier or defers other steps. "+
		"Deploy the earlier code, or put the change behind Process.IsNew. If the code is unchanged, sort maps before loops. %s", process.StoppedUndo, step, undoYourself)
}
