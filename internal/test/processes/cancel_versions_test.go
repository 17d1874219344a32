package processes

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// This file deploys new code while compensations run.

// TestRenamedStepOfCompensation renames a step that has run. The new name has another key, so it would refund once more.
func TestRenamedStepOfCompensation(t *testing.T) {
	declined := func(p *process) error {
		return p.Step("charge", func(context.Context, string) error { return cajun.Final(errBusy) })
	}
	pause := func(p *process) error { p.Sleep("pause", 30*time.Second); return nil }
	for name, code := range map[string]func(p *process, refund func(*process) error) error{
		"one compensation": func(p *process, refund func(*process) error) error {
			p.Compensate(func(p *process) error { _ = refund(p); return pause(p) })
			return declined(p)
		},
		"two compensations": func(p *process, refund func(*process) error) error {
			p.Compensate(pause)
			p.Compensate(refund)
			return declined(p)
		},
		"branch of All": func(p *process, refund func(*process) error) error {
			return cajun.All(p, "all", 0, func(p *process) error {
				p.Compensate(pause)
				p.Compensate(refund)
				return declined(p)
			})
		},
		"deferred in a loser": func(p *process, refund func(*process) error) error {
			_, err := cajun.First(p, "first", func(p *process) error {
				defer pause(p)
				defer refund(p)
				return p.Step("work", func(ctx context.Context, _ string) error { <-ctx.Done(); return ctx.Err() })
			}, func(p *process) error { p.Sleep("limit", time.Second); return nil })
			return err
		},
	} {
		for _, asks := range []bool{false, true} {
			t.Run(fmt.Sprint(name, " ", asks), func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					d := new(diary)
					var isNew atomic.Bool
					c, pid := startOne(t, func(p *process) error {
						return code(p, func(p *process) error {
							if isNew.Load() && (!asks || p.IsNew("refund")) {
								return d.step(p, "refund", 0)
							}
							return d.step(p, "void", 0)
						})
					}, mode)
					d.want(t, 5*time.Second, "void")
					isNew.Store(true)
					crash(c)
					if d.want(t, 2*time.Minute, "void"); asks {
						wantNoProcess(t, c, pid)
					} else if !strings.Contains(failure(t, c, pid), `unknown step "refund"`) {
						t.Errorf("the reason is %q", failure(t, c, pid))
					}
				})
			})
		}
	}
}
