package unversioned

import (
	"maps"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file prepares the end of a process, which package process stores.

// completeEnding adds the steps to the ending of a run. It returns process.ErrDone, or process.ErrStopped if the run was cut meanwhile.
func (r *run) completeEnding() error {
	mayCompensate := r.mayYetCompensate()
	r.Mu.Lock()
	mustSave := mayCompensate && len(r.unsaved) > 0
	r.Mu.Unlock()
	if mustSave {
		if err := r.Insist("the last steps of a round", r.AwakeChanges); err != nil {
			return process.ErrStopped
		}
	}

	steps := r.allSteps()
	r.warnOfPassedAttempts(steps)
	r.forgetUnsaved(steps)

	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.Ending.Steps = steps
	r.Ending.MayCompensate = mayCompensate
	return process.ErrDone
}

// mayYetCompensate reports whether a run that has ended with Continue has compensations. A cancellation may come before its commit, and
// then needs all its steps.
func (r *run) mayYetCompensate() bool {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	return r.Ending.Continues() && len(r.root.compensations) > 0
}

// warnOfPassedAttempts tells the operators if a process ends without a step that has failed, because that may have had its effect.
func (r *run) warnOfPassedAttempts(steps map[string]*statev1.Step) {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	for name, s := range steps {
		if s.GetFailures() > 0 && s.GetEndedNanos() == 0 && s.GetFirst() == "" && !r.hasUsed(name) {
			r.Process.Logger.Warn(`a process has ended without a step that it had attempted, so that step may have had its effect; `+
				`"cajun processes" shows it`, "kind", r.Method.Spec.Kind.Name, "method", r.Method.Spec.Name)
			return
		}
	}
}

// allSteps returns a copy of the steps, with the unsaved ones.
func (r *run) allSteps() map[string]*statev1.Step {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	all := maps.Clone(r.steps)
	maps.Copy(all, r.unsaved)
	return all
}
