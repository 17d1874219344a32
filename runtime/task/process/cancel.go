package process

import (
	"errors"
	"strconv"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file tells runs and turns about stored cancellations. What a cancellation does to the code is up to package script.

var (
	// ErrNotNeeded ends the contexts of the branches of First and All.
	ErrNotNeeded = errors.New("the branch is cancelled, because another one was first or has failed")
	// errCancelled ends the contexts of a process that is cancelled.
	errCancelled = errors.New("the process was cancelled")
	// ErrCut is the answer of a turn that has found its step cancelled.
	ErrCut = errors.New("the step was cancelled")
)

// MaxNesting bounds the search through the steps around a stored one.
const MaxNesting = 256

// IsCancelled reports whether the stored rows of a process have the cancellation of a step's branch.
func IsCancelled(s *statev1.Step, process *statev1.StoredTask, stored func(name string) *statev1.Step) bool {
	if process.GetMessage().GetCancelledNanos() != 0 && !s.GetIsCompensation() {
		return true
	}
	for i := 0; s.GetFirst() != "" && i < MaxNesting; i++ {
		outer := stored(s.GetFirst())
		switch result := string(outer.GetValue()); {
		case result == "":
		case outer.GetKind() == statev1.Step_KIND_ALL, result != strconv.Itoa(int(s.GetBranch())):
			return true
		}
		s = outer
	}
	return false
}

// in returns the argument stored of IsCancelled for some steps.
func in(steps map[string]*statev1.Step) func(string) *statev1.Step {
	return func(name string) *statev1.Step { return steps[name] }
}

// IsCancelledIn is IsCancelled for a turn of the process.
func (s *Step) IsCancelledIn(a Actor, process *statev1.StoredTask) bool {
	return s.IsLost() || IsCancelled(s.Row, process, func(name string) *statev1.Step { return a.Step(s.Run.Process.Number, name) })
}

// NoteCancelled lets the runs of some processes know that their cancellation is stored.
func (s *Processes) NoteCancelled(key string, numbers ...uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, number := range numbers {
		if p := s.byKey[key][number]; p != nil && p.run != nil {
			p.isCancelled = true
			p.run.CancelCode()
		}
	}
}
