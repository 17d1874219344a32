package processes

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestPanicUndoesNothing has a compensation before a panic. It must not run, whether the process is mended or recovers.
func TestPanicUndoesNothing(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, recovers := range []bool{false, true} {
			s := newServices()
			work := func() (hasPanicked bool) {
				defer func() { hasPanicked = recovers && recover() != nil }()
				if s.count("mended") == 0 {
					panic("a bug")
				}
				return false
			}
			c, pid := startOne(t, func(p *process) error {
				p.Compensate(func(p *process) error { return s.note(p, "release") })
				if work() {
					return errors.Join(s.note(p, "report"), setEnd(p, 1))
				}
				return setEnd(p, 1)
			}, mode)
			if !recovers {
				harness.Until(t, time.Minute, "the panic", func() bool { return strings.Contains(failure(t, c, pid), "a bug") })
				s.call("mended", "")
			}
			await(t, pid, "end")
			if s.count("release") > 0 || (s.count("report") == 1) != recovers {
				t.Errorf("the steps are %v", s.calls)
			}
		}
	})
}
