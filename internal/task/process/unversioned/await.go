package unversioned

import (
	"cmp"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file has the step that starts another process, its child, and waits for the reply.

// Await starts a child, and passes its reply to result.
func (b *Branch) Await(name string, start process.Start, result process.Result) error {
	row, err := b.newStep(name, statev1.Step_KIND_CALL, result).do(func(s *step) bool { return s.await(start) })
	return cmp.Or(err, b.run.ErrorOf(name, row))
}

// await is the work of Await. After a cancellation it goes on until the child has ended, because that may have compensations.
func (s *step) await(start process.Start) bool {
	r := s.run
	own := s.Branch
	defer s.moveTo(own)
	for s.Row.GetEndedNanos() == 0 {
		child := s.Row.GetChild()
		isDue := r.Process.Clock.Now() >= s.Row.GetDueNanos()
		isStarted := child != nil && !child.GetIsPostponed()
		isCancelled := own.IsLost()
		if isCancelled && isStarted && s.Branch == own {
			s.moveTo(own.newShield())
		}
		ok := true
		switch {
		case r.Search != nil, isCancelled && !isStarted:
			return false
		case !isStarted && isDue:
			ok = s.attempts(func() bool { return s.startChild(start) })
		case isStarted && (isDue || (isCancelled && !s.Row.GetIsCancelled())):
			ok = s.askChild(isCancelled)
		default:
			ok = s.awaitAnswer()
		}
		if !ok && (r.HasEnded() || !own.IsLost() || r.Context.Err() != nil) {
			return false
		}
	}
	return true
}

// moveTo lets a step belong to another branch.
func (s *step) moveTo(b *Branch) {
	s.run.Mu.Lock()
	defer s.run.Mu.Unlock()
	if s.run.Over == nil {
		s.Branch = b
	}
}

// startChild is one attempt to store the start of the child.
func (s *step) startChild(start process.Start) bool {
	row, err := s.StartChild(start)
	if err != nil {
		return s.concludeError(err)
	}
	s.noteStored(row)
	return true
}

// askChild cancels the child, or asks whether it still exists.
func (s *step) askChild(cancels bool) bool {
	row, err := s.AskChild(cancels)
	if err == nil {
		s.noteStored(row)
	}
	return s.succeeded(err)
}

// noteStored replaces the row of a step by the stored one.
func (s *step) noteStored(row *statev1.Step) {
	r := s.run
	r.Mu.Lock()
	defer r.Mu.Unlock()
	r.NoteStored(s.Name, row)
	s.Row = row
	r.IsAsleep = false
}

// awaitAnswer returns true when the step has an answer or is due, and false when its run or its branch has ended.
func (s *step) awaitAnswer() bool {
	r := s.run
	goesOn := s.awaitChange(r.Arrival(s.Name))
	if r.HasEnded() {
		return false // the answer is left for the next run
	}
	row := r.TakeArrival(s.Name)
	r.Mu.Lock()
	s.stopWaiting()
	s.setWorking(true)
	if row != nil {
		s.depart()
	}
	r.Mu.Unlock()
	if row.GetChild().GetStartedNanos() == s.Row.GetChild().GetStartedNanos() {
		s.noteStored(row)
	}
	return goesOn
}
