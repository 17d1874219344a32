package processes

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun"
)

// TestDeferredSteps has an undo in a deferred function. It must not run because of a panic, unless the process recovers and ends.
func TestDeferredSteps(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, recovers := range []bool{false, true} {
			s := newServices()
			c, pid := startOne(t, func(p *process) (err error) {
				defer func() {
					if recovers && recover() != nil {
						err = errors.Join(s.note(p, "report"), setEnd(p, 1))
						err = cajun.Final(err)
					}
				}()
				done := recovers
				defer func() {
					if !done {
						_ = s.note(p, "release")
					}
				}()
				if s.count("mended") == 0 {
					panic("a bug")
				}
				done = true
				return setEnd(p, 1)
			}, mode)
			if !recovers {
				until(t, "the panic", func() bool { return strings.Contains(failure(t, c, pid), "a bug") })
				s.call("mended", "")
			}
			await(t, pid, "end")
			if s.count("release") > 0 || (s.count("report") == 1) != recovers {
				t.Errorf("the steps are %v", s.calls)
			}
		}
	})
}

// TestStepsInSteps begins steps in the function of another one. Later runs do not reach them.
func TestStepsInSteps(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			if err := p.Step("outer", func(context.Context, string) error { return play(p, s, "a b|c") }); err != nil {
				return err
			}
			return errors.Join(play(p, s, "d ~w e"), setEnd(p, 1))
		}, mode)
		c.Advance(2 * day)
		await(t, pid, "end")
		if slices.Max([]int{s.count("a"), s.count("b"), s.count("d")}) != 1 {
			t.Errorf("the steps are %v", s.calls)
		}
	})
}
