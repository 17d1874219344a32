package process

import (
	"maps"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/goroutines"
)

// This file warns of steps whose functions ignore the end of their context.

const (
	// hangPause is the time between two warnings about the same step of a method.
	hangPause = time.Minute
	// maxHangs bounds the warnings of a node in that time, because each one takes a dump of all goroutines.
	maxHangs = 10
)

// hangs has the times of a node's recent warnings.
type hangs struct {
	mu     sync.Mutex
	warned map[hangName]time.Time
}

type hangName struct{ kind, method, step string }

// allow reports whether a warning may be logged now, and counts it.
func (h *hangs) allow(name hangName) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	maps.DeleteFunc(h.warned, func(_ hangName, at time.Time) bool { return time.Since(at) >= hangPause })
	if _, isRecent := h.warned[name]; isRecent || len(h.warned) >= maxHangs {
		return false
	}

	if h.warned == nil {
		h.warned = make(map[hangName]time.Time)
	}
	h.warned[name] = time.Now()
	return true
}

// warnOfHang logs the stack of the step's function, which runs with this mark. The name of the step may have personal data.
func (s *Step) warnOfHang(mark any) {
	p := s.Run.Process
	m := s.Run.Method.Spec
	if p.Places.hangs.allow(hangName{m.Kind.Name, m.Name, s.Name}) {
		p.Logger.Warn("a step ignores the end of its context; its result will be dropped", "kind", m.Kind.Name, "method", m.Name,
			"stack", goroutines.StackOf(mark, goroutines.Dump()))
	}
}
