package process

import (
	"github.com/cajun-go/cajun/internal/goroutines"
)

// This file warns of steps whose functions ignore the end of their context.

// maxHangs bounds the warnings of a node in a minute, because each one takes a dump of all goroutines.
const maxHangs = 10

type hangName struct{ kind, method, step string }

// warnOfHang logs the stack of the step's function, which runs with this mark. The name of the step may have personal data.
func (s *Step) warnOfHang(mark any) {
	p := s.Run.Process
	m := s.Run.Method.Spec
	if p.Places.hangs.AllowUpTo(hangName{m.Kind.Name, m.Name, s.Name}, maxHangs) {
		p.Logger.Warn("a step ignores the end of its context; its result will be dropped", "kind", m.Kind.Name, "method", m.Name,
			"stack", goroutines.StackOf(mark, goroutines.Dump()))
	}
}
