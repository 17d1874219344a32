package unversioned

import (
	"maps"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file stores which steps have begun, before a move or an import ends their run. Otherwise a step is stored only with its result.

// StoreBegun implements process.Driver.
func (r *run) StoreBegun() {
	if r.storeHeld() != nil {
		return
	}
	r.Mu.Lock()
	found := r.saveBegun()
	r.Mu.Unlock()
	if found {
		_ = r.Commit(r.AwakeChanges) // the move must not fail because of that
	}
}

// saveBegun lets the next commit store that the running steps have begun, and reports whether that is new for one. r.Mu is held.
func (r *run) saveBegun() (found bool) {
	for s := range r.active {
		if s.IsWorking && s.Kind == statev1.Step_KIND_STEP && s.Row.GetEndedNanos() == 0 && r.steps[s.Name] == nil && r.unsaved[s.Name] == nil {
			r.unsaved[s.Name], found = s.Row, true
		}
	}
	return found
}

// BegunChanges returns the changes that store the unsaved steps, if j lacks one that may have had its effect. r.Mu is held.
func (r *run) BegunChanges(j *journal.Actor) []journal.Change {
	number := r.Process.Number
	if row := j.Process(number); r.Context.Err() != nil || row == nil || row.GetMessage().GetContinuations() != r.Row.GetMessage().GetContinuations() {
		return nil
	}
	steps := make(map[string]*statev1.Step)
	addHeld := func(name string, s *statev1.Step) {
		if s.GetKind() == statev1.Step_KIND_STEP && j.Step(number, name) == nil {
			steps[name] = proto.CloneOf(s)
			steps[name].Value, steps[name].ResultMessages, steps[name].EndedNanos = nil, nil, 0
		}
	}
	if h := r.held; h != nil {
		addHeld(h.name, h.row)
	}
	for name, s := range r.steps { // the last result of a process is only there, see settleHeld
		addHeld(name, s)
	}
	r.saveBegun()
	maps.Copy(steps, r.unsaved)
	maps.DeleteFunc(steps, func(name string, s *statev1.Step) bool { return proto.Equal(s, j.Step(number, name)) })
	for _, s := range steps {
		if s.GetKind() == statev1.Step_KIND_STEP {
			return r.stepChanges(j.Step, steps)
		}
	}
	return nil
}
