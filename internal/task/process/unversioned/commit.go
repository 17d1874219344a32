package unversioned

import (
	"context"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file stores steps, and keeps those that can wait for the next commit.

// store stores the result of a step without a change of the actor, and reports whether that has succeeded.
func (s *step) store(value []byte, failure *statev1.Failure) bool {
	ended, err := s.run.storeStep(s.Name, func() *statev1.Step { return s.Ended(value, failure) })
	if err == nil {
		s.Value = value
		s.setRow(ended)
	}
	return s.succeeded(err)
}

// storeStep stores the step that result returns in the turn. It returns when the step is stored, also after an outage, or with the
// reason why the run must end.
func (r *run) storeStep(name string, result func() *statev1.Step) (ended *statev1.Step, err error) {
	err = r.Insist("the result of a step", func(_ context.Context, a process.Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		ended = result()
		return r.ProgressChanges(a, row, name, ended)
	})
	return ended, err
}

// setRow replaces the row of a step.
func (s *step) setRow(row *statev1.Step) {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	s.Row = row
}

// save replaces the row of a step, and lets the next commit of the process store it.
func (s *step) save(row *statev1.Step) {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	s.Row, s.run.unsaved[s.Name] = row, row
}

// Unsaved implements process.Driver. The steps do not cause a commit in a turn that changes nothing.
func (r *run) Unsaved() process.Writes {
	if len(r.unsaved) == 0 {
		return process.Writes{}
	}
	taken := make(map[string]*statev1.Step)
	for name, s := range r.unsaved {
		if len(taken) == process.MaxUnsaved {
			break
		}
		taken[name] = s
	}

	isAdded := false
	add := func(a process.Actor, _ *statev1.StoredTask, changes []journal.Change) ([]journal.Change, error) {
		isAdded = len(changes) > 0
		if !isAdded {
			return nil, nil
		}
		more := slices.DeleteFunc(r.stepChanges(a.Step, taken), func(c journal.Change) bool {
			return slices.ContainsFunc(changes, c.IsAboutSame) // a step that has just ended
		})
		return append(changes, more...), nil
	}
	stored := func() {
		if isAdded {
			r.forgetUnsaved(taken)
		}
	}
	return process.Writes{Add: add, Stored: stored, HasMore: len(taken) < len(r.unsaved)}
}

// NoteStored implements process.Driver.
func (r *run) NoteStored(name string, row *statev1.Step) {
	delete(r.unsaved, name)
	r.steps[name] = row
}

// forgetUnsaved removes steps that are stored now.
func (r *run) forgetUnsaved(saved map[string]*statev1.Step) {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	for name, s := range saved {
		if r.unsaved[name] == s {
			r.steps[name] = s
			delete(r.unsaved, name)
		}
	}
}

// stepChanges returns the changes that store steps, except for those that have ended or failed meanwhile.
func (r *run) stepChanges(storedStep func(process uint64, name string) *statev1.Step, steps map[string]*statev1.Step) (changes []journal.Change) {
	for name, s := range steps {
		if stored := storedStep(r.Process.Number, name); (stored.GetIsCompensating() && s.GetEndedNanos() != 0) ||
			(s.GetIsCancelled() && s.GetKind() == statev1.Step_KIND_STEP) || // see dropResult
			(stored.GetEndedNanos() == 0 && stored.GetFailures() <= s.GetFailures() && stored.GetChild() == nil) {
			changes = append(changes, journal.PutStep(r.Process.Number, name, &statev1.StoredTask{Step: s}))
		}
	}
	return changes
}
