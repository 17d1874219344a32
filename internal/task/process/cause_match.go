package process

import (
	"reflect"
	"slices"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/task/stepresult"
)

// storedCauses answers errors.Is and errors.As for the error of a step. It has only what is stored, so all runs get the same answers.
type storedCauses struct {
	run  *Run
	step string
	all  []*statev1.Cause
}

// is reports whether the error had target in it.
func (s *storedCauses) is(target error) bool {
	if target == errStopped || target == ErrRunEnded { // they are about the present run
		return false
	}
	matches := slices.ContainsFunc(s.all, func(c *statev1.Cause) bool { return isCause(c, target) })
	if matches {
		s.run.needsNewNodes()
	}
	return matches
}

// isCause reports whether a cause has the type, the text and the value of target. A method Is of that type is asked, too.
func isCause(c *statev1.Cause, target error) bool {
	t := reflect.TypeOf(target)
	if name, _ := parseType(c.GetType()); name != typeName(t) {
		return false
	}
	isEqual := t.Comparable() && c.GetText() == causeText(target)
	if len(c.GetValue()) == 0 {
		return isEqual
	}
	value, err := stepresult.DecodeValue(c.GetValue(), t)
	if err != nil { // the program has changed the type
		return isEqual
	}
	own, hasIs := value.Interface().(interface{ Is(error) bool })
	return isEqual && stepresult.Same(reflect.ValueOf(target), value) || hasIs && own.Is(target)
}

// as sets target to the first cause with its type. It ends the run if it cannot restore that cause.
func (s *storedCauses) as(target reflect.Value) bool {
	t := target.Type()
	if !isRestored(t) || reflect.TypeFor[*connect.Error]().AssignableTo(t) { // errors.As finds that one next
		return false
	}
	for _, c := range s.all {
		value, mistake := s.restore(c, t)
		if mistake != nil {
			s.refuse(mistake)
			return false
		}
		if value.IsValid() {
			target.Set(value)
			s.run.needsNewNodes()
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
		known := commonErrors()
		i := slices.IndexFunc(known, func(err error) bool { return isCause(c, err) })
		if i < 0 {
			return value, Mistake("errors.As asks the error of the step %q for the interface %v, but a stored %s comes back only as "+
				"its own type: ask for that type, and resend the process", s.step, t, name)
		}
		if reflect.TypeOf(known[i]).Implements(t) {
			value = reflect.ValueOf(known[i])
		}
		return value, nil
	case name != typeName(t):
		return value, nil
	case len(c.GetValue()) == 0:
		return value, Mistake("errors.As asks the error of the step %q for its %v, which could not be stored, because it is too large "+
			"or has a part that no result can have, such as another error: use errors.Is, or errors.As inside of the step, and "+
			"resend the process", s.step, t)
	}
	value, err := stepresult.DecodeValue(c.GetValue(), t)
	if err != nil {
		return value, Mistake("the stored error of the step %q cannot be read as %v: %v: restore a type that fits, and resend the "+
			"process", s.step, t, err)
	}
	return value, nil
}

// refuse ends the run, so that no further step begins. The function of a step or a turn that has begun ends with a panic, because its
// result would be stored with a wrong answer in it.
func (s *storedCauses) refuse(mistake error) {
	s.run.finish(mistake)
	if role := identify().role; role == inStep || role == inTurn {
		panic(mistake)
	}
}
