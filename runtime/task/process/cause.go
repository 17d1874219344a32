package process

import (
	"reflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// storedCauses answers errors.Is and errors.As for the error of a step. It has only what is stored, so all runs get the same answers. It
// ends the run instead of giving an answer that is not certain.
type storedCauses struct {
	// run returns the present run. Kept code has its errors longer than the run that has delivered them.
	run  func() *Run
	step string
	all  rpc.Causes
	// script is the pass whose code has got the error, or nil.
	script *script.Script
}

// is reports whether the error had target in it.
func (s *storedCauses) is(target error) bool {
	if target == ErrStopped || target == ErrAgain { // they are about the present run
		return false
	}
	return s.answer(s.all.Find(target))
}

// as sets target to the first cause with its type.
func (s *storedCauses) as(target reflect.Value) bool { return s.answer(s.all.Restore(target)) }

func (s *storedCauses) answer(index int, doubt error) bool {
	if doubt != nil {
		s.refuse(Mistake("the stored error of the step %q cannot be checked: %v", s.step, doubt))
	}
	if index >= 0 {
		s.noteFound(index)
	}
	return index >= 0
}

// noteFound lets the log keep a true answer, so that a replay stops if it gets another one.
func (s *storedCauses) noteFound(index int) {
	if s.script != nil {
		s.script.NoteFound(s.step, index)
	}
}

// refuse ends the run, so that no further step begins. The function of a step or a turn that has begun ends with a panic, because its
// result would be stored with a wrong answer in it.
func (s *storedCauses) refuse(mistake error) {
	s.run().Refuse(mistake)
	if script.IsInStep() {
		panic(mistake)
	}
}

// causesOf returns the causes of a step's error that count. Those of a child's answer always do.
func (r *Run) causesOf(s *statev1.Step) []*statev1.Cause {
	if s.GetEndedNanos() < r.causesSince && s.GetKind() != statev1.Step_KIND_CALL {
		return nil
	}
	return s.GetFailure().GetCauses()
}
