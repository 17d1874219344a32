package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
)

// This file has branches whose steps fail, and whose code is slow.

// TestBranchesWithFaults has branches that fail, sleep, wait, and meet a crash. Each step succeeds once, and no goroutine is left.
func TestBranchesWithFaults(t *testing.T) {
	t.Parallel()
	for _, atOnce := range []int{0, 2} {
		t.Run(fmt.Sprint(atOnce), func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				c, pid := startOne(t, func(p *process) error {
					err := cajun.All(p, "all", atOnce, each(3, func(p *process, i int) error {
						if err := p.Step(fmt.Sprint("fetch ", i), func(ctx context.Context, key string) error {
							if cajun.AttemptFrom(ctx).Number <= i {
								return errors.New("away")
							}
							s.call("fetch", key)
							return nil
						}); err != nil {
							return err
						}
						p.Sleep(fmt.Sprint("pause ", i), time.Duration(i+1)*time.Hour)
						yes, _ := cajun.Wait(p, fmt.Sprint("approval ", i), cajun.NoLimit, func(o *order) (*wrapperspb.BoolValue, bool) {
							yes, answered := approved(o)
							return wrapperspb.Bool(yes), answered
						})
						return s.note(p, fmt.Sprint("approved ", yes.Value, " ", i))
					})...)
					if err != nil {
						return errors.Join(err, s.note(p, "undo"))
					}
					return setEnd(p, 1)
				}, mode)
				c.Advance(90 * time.Minute)
				c.Crash(0)
				c.Advance(day)
				time.Sleep(5 * time.Second)
				answer(t, pid, true)
				c.Advance(day)
				await(t, pid, "end")
				if got, want := fmt.Sprint(s.calls), "map[approved true 0:1 approved true 1:1 approved true 2:1 fetch:3]"; got != want {
					t.Errorf("the steps are %s", got)
				}
			})
		})
	}
}

// TestStepEndsWithErrorOfOther has a step that ends with the final error of another one.
func TestStepEndsWithErrorOfOther(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		_, pid := startOne(t, func(p *process) error {
			return setEnd(p, fmt.Sprint(cajun.All(p, "trip", 0, func(p *process) error {
				return p.Step("flight", func(context.Context, string) error { return cajun.Final(errors.New("full")) })
			}, func(p *process) error {
				return p.Step("hotel", func(ctx context.Context, _ string) error { <-ctx.Done(); return ctx.Err() })
			})))
		}, mode)
		if got := await(t, pid, "end").GetStringValue(); got != "unknown: full" {
			t.Error(got)
		}
	})
}

// TestIgnoredError has code that relies on the result of a step which returns no final error.
func TestIgnoredError(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		_, pid := startOne(t, func(p *process) error {
			var first string
			err := cajun.All(p, "all", 0, func(p *process) error {
				pages, _ := cajun.Step(p, "list", func(ctx context.Context, _ string) ([]string, error) {
					if cajun.AttemptFrom(ctx).Number == 1 {
						return nil, errors.New("away")
					}
					return []string{"a"}, nil
				})
				first = pages[0]
				return nil
			})
			return errors.Join(err, setEnd(p, first))
		}, mode)
		if got := await(t, pid, "end").GetStringValue(); got != "a" {
			t.Errorf("the code has got %q", got)
		}
	})
}

// TestFailingBranchHoldsNobodyUp has a step that always fails beside a deadline.
func TestFailingBranchHoldsNobodyUp(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, each(3, func(p *process, i int) error {
				if i == 0 {
					return p.Step("a", func(context.Context, string) error { return errBusy })
				}
				p.Sleep(fmt.Sprint("deadline ", i), 10*time.Minute)
				return s.note(p, fmt.Sprint("late ", i))
			})...)
		}, mode)
		c.Advance(10*time.Minute + 5*time.Second)
		if len(s.calls) != 2 {
			t.Errorf("the steps are %v", s.calls)
		}
	})
}

// TestSlowCodeBesideWait has a branch that is slow before its step. The process must not sleep as if it had nothing to do.
func TestSlowCodeBesideWait(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "first", stopped, func(p *process) error {
				time.Sleep(5 * time.Second)
				return s.note(p, "a")
			})
			return err
		}, mode)
		s.want(t, time.Minute, map[string]int{"a": 1})
		if got := shown(t, c, pid); !strings.HasPrefix(got, "ENDED") {
			t.Errorf("the process is %s", got)
		}
	})
}
