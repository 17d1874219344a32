package process

import (
	"fmt"
	"reflect"

	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/task/script"
)

// This file brings a result from the row of its step to the code.

// HasValue reports whether an ended step has a result for read.
func (s *Step) HasValue() bool {
	return s.Read != nil && s.Row.GetFailure() == nil && !s.Row.GetElapsed()
}

// LoadValue sets Value to the result that Row has or refers to. An error is the reason why the run must end.
func (s *Step) LoadValue() (err error) {
	v, isApart := collection.ValueIn(s.Row.GetValue())
	if !isApart || s.Read == nil {
		s.Value = s.Row.GetValue()
		return nil
	}
	if !v.Is(s.Value) { // otherwise this run has just made it
		s.Value, err = s.Run.ReadValue(v, fmt.Sprintf("the result of the step %q", s.Name))
	}
	return err
}

// Deliver passes Value to Read, if the step has a result. An error is the reason why the run must end.
func (s *Step) Deliver() error {
	if !s.HasValue() {
		return nil
	}
	if err := s.checkMessages(); err != nil {
		return err
	}
	if err := s.checkNumbers(); err != nil {
		return err
	}
	return s.Read(s.Value)
}

// UnreadableResult returns the error of a Read that cannot decode the result of a step as a type.
func UnreadableResult(name string, as reflect.Type, cause error) error {
	return &script.Difference{Stored: fmt.Sprintf("a result of %q", name), Code: fmt.Sprintf("cannot read it as %v (%v)", as, cause)}
}

// UnreadableReply is UnreadableResult for the reply of a child.
func UnreadableReply(name string, cause error) error {
	return &script.Difference{Stored: fmt.Sprintf("a reply of %q", name), Code: fmt.Sprintf("cannot read it (%v)", cause)}
}

// checkMessages returns an error if the code would read a stored message as another one.
func (s *Step) checkMessages() error {
	stored := s.Row.GetResultMessages()
	if len(stored) == 0 || s.ResultType == nil {
		return nil
	}
	was, now := s.Run.Method.shapeOf(s.ResultType).messages.FindOther(stored)
	if was == "" {
		return nil
	}
	return &script.Difference{Stored: fmt.Sprintf("%s in the result of %q", was, s.Name), Code: "reads it as " + now}
}
