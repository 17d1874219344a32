package process

import (
	"reflect"
	"slices"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/script"
	"github.com/cajun-go/cajun/runtime/task/stepresult"
)

// storedCauses answers errors.Is and errors.As for the error of a step. It has only what is stored, so all runs get the same answers.
type storedCauses struct {
	// run returns the present run. Kept code has its errors longer than the run that has delivered them.
	run  func() *Run
	step string
	all  []*statev1.Cause
	// script is the pass whose code has got the error, or nil.
	script *script.Script
}

// is reports whether the error had target in it. It ends the run if only a cause that it cannot restore could tell.
func (s *storedCauses) is(target error) bool {
	if target == ErrStopped || target == ErrAgain { // they are about the present run
		return false
	}
	isSure := true
	for i, c := range s.all {
		matches, isKnown := isCause(c, target)
		if matches {
			s.noteFound(i)
			return true
		}
		isSure = isSure && isKnown
	}
	if !isSure {
		s.refuse(Mistake("errors.Is needs the method Is of the %T in the error of the step %q, %s", target, s.step, notStored))
	}
	return false
}

// noteFound lets the log keep a true answer, so that a replay stops if it gets another one.
func (s *storedCauses) noteFound(index int) {
	if s.script != nil {
		s.script.NoteFound(s.step, index)
	}
}

// notStored is the end of the reason why a value is missing.
const notStored = "which could not be stored, because it is too large or has more than numbers, strings and times: give its other " +
	"fields the tag json:\"-\", or check inside the step, and resend the workflow"

// isCause reports whether a cause has the type, the text and the value of target. A method Is of that type is asked, too. isKnown is
// false if that is not possible.
func isCause(c *statev1.Cause, target error) (matches, isKnown bool) {
	t := reflect.TypeOf(target)
	if name, _ := parseType(c.GetType()); name != typeName(t) {
		return false, true
	}

	isEqual := t.Comparable() && c.GetText() == causeText(target)
	_, hasIs := target.(interface{ Is(error) bool })
	value, err := stepresult.DecodeValue(c.GetValue(), t)
	if len(c.GetValue()) == 0 || err != nil { // or the program has changed the type
		return isEqual, !hasIs || !isRestored(t)
	}
	flat := new(flattening).copyOf(target)
	fillHashes(value, flat)
	isEqual = isEqual && stepresult.Same(flat, value)
	if isEqual || !hasIs {
		return isEqual, true
	}
	defer func() { _ = recover() }() // the method may need an error that the value lacks
	return value.Interface().(interface{ Is(error) bool }).Is(target), true
}

// as sets target to the first cause with its type. It ends the run if it cannot restore that cause.
func (s *storedCauses) as(target reflect.Value) bool {
	t := target.Type()
	if !isRestored(t) || reflect.TypeFor[*connect.Error]().AssignableTo(t) { // errors.As finds that one next
		return false
	}
	for i, c := range s.all {
		value, mistake := s.restore(c, t)
		if mistake != nil {
			s.refuse(mistake)
			return false
		}
		if value.IsValid() {
			target.Set(value)
			s.noteFound(i)
			return true
		}
	}
	return false
}

// restore returns a cause as a value for the type t. The value is invalid if the cause has another type.
func (s *storedCauses) restore(c *statev1.Cause, t reflect.Type) (value reflect.Value, mistake error) {
	name, methods := parseType(c.GetType())
	switch {
	case t.Kind() == reflect.Interface && len(methods) > 0 && mayImplement(methods, t):
		return s.restoreInterface(c, t)
	case name != typeName(t):
		return value, nil
	case len(c.GetValue()) == 0 || c.GetLacksErrors():
		return value, Mistake("errors.As asks the error of the step %q for its %v, %s", s.step, t, notStored)
	}
	value, err := stepresult.DecodeValue(c.GetValue(), t)
	if err != nil {
		return value, Mistake("the stored error of the step %q cannot be read as %v: %v: restore a type that fits, and resend the "+
			"workflow", s.step, t, err)
	}
	if hasHashes(value) {
		return value, Mistake("errors.As asks the error of the step %q for its %v, but a string in an unexported field was not stored, because "+
			"it may be secret: export that field, give it the tag json:\"-\", or check inside the step", s.step, t)
	}
	return value, nil
}

// restoreInterface is restore for a cause that may have the interface t.
func (s *storedCauses) restoreInterface(c *statev1.Cause, t reflect.Type) (value reflect.Value, mistake error) {
	known := commonErrors()
	switch i := slices.IndexFunc(known, func(err error) bool { matches, _ := isCause(c, err); return matches }); {
	case i >= 0 && reflect.TypeOf(known[i]).Implements(t):
		value = reflect.ValueOf(known[i])
	case i >= 0:
	default:
		name, _ := parseType(c.GetType())
		mistake = Mistake("errors.As asks the error of the step %q for the interface %v, but a stored %s comes back only as "+
			"its own type: ask for that type, or check inside the step, and resend the workflow", s.step, t, name)
	}
	return value, mistake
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
