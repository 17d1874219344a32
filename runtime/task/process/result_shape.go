package process

import (
	"fmt"
	"reflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/task/script"
	"github.com/cajun-go/cajun/runtime/task/stepresult"
)

// This file stores what the bytes of a result do not say about its type.

// shape is that of a type of results.
type shape struct {
	messages *stepresult.Messages
	numbers  *stepresult.Numbers
}

func (m *Method) shapeOf(t reflect.Type) *shape {
	found, ok := m.shapes.Load(t)
	if !ok {
		found, _ = m.shapes.LoadOrStore(t, &shape{stepresult.MessagesIn(t), stepresult.NumbersIn(t)})
	}
	return found.(*shape)
}

// describeResult modifies a new row of the step, so that it has the shape of the result.
func (s *Step) describeResult(row *statev1.Step) {
	if s.ResultType != nil {
		shape := s.Run.Method.shapeOf(s.ResultType)
		row.ResultMessages, row.ResultNumbers = shape.messages.Stored(), shape.numbers.Stored()
	}
}

// checkNumbers returns a difference if the code would read a stored integer as a float, or a float as an integer.
func (s *Step) checkNumbers() error {
	stored := s.Row.GetResultNumbers()
	if stored == nil || s.ResultType == nil {
		return nil
	}
	was, now := s.Run.Method.shapeOf(s.ResultType).numbers.FindOther(stored)
	if was == "" {
		return nil
	}
	return &script.Difference{Stored: fmt.Sprintf("%s in the result of %q", was, s.Name), Code: "reads it as " + now}
}
