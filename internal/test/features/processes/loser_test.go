package processes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestCrashWhileLoserCompensates has a branch of which only a wait is stored, because its step has been cancelled.
func TestCrashWhileLoserCompensates(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, _ := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "race", func(p *process) error {
				p.Sleep("pause", 0)
				return d.book(p, "hotel", time.Minute)
			}, func(p *process) error { return d.step(p, "flight", time.Second) })
			return err
		}, mode)
		time.Sleep(5 * time.Second)
		c.Crash(0)
		d.want(t, time.Minute, "flight, undo hotel")
	})
}

// TestResultOfCompensationInLoser has a branch that loses in its first wait. Later runs must set its variable, too.
func TestResultOfCompensationInLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		_, pid := startOne(t, func(p *process) error {
			receipt := "none"
			_, _ = cajun.First(p, "race", func(p *process) error {
				p.Compensate(func(p *process) (err error) {
					receipt, err = cajun.Step(p, "release", func(context.Context, string) (string, error) { return "released", nil })
					return err
				})
				return stopped(p)
			}, func(p *process) error { p.Sleep("limit", time.Second); return nil })
			p.Sleep("new run", 10*time.Second)
			return setEnd(p, receipt)
		}, mode)
		if got := await(t, pid, "end").GetStringValue(); got != "released" {
			t.Errorf("the variable is %q", got)
		}
	})
}

// deaf is a step that ignores its context, and returns its name.
func deaf(p *process, name string, takes time.Duration) (string, error) {
	return cajun.Step(p, name, func(context.Context, string) (string, error) { time.Sleep(takes); return name, nil })
}

// hedges returns calls of First whose branches set the same variable. The branch with the answer "quick" wins.
func hedges(d *diary) map[string]func(*process, *string) error {
	type branch = func(*process) error
	const late = time.Second + 50*time.Millisecond
	ask := func(answer *string, name string, takes time.Duration) branch {
		return func(p *process) (err error) { *answer, err = deaf(p, name, takes); return err }
	}
	first := func(p *process, name string, branches ...branch) error {
		_, err := cajun.First(p, name, branches...)
		return err
	}
	return map[string]func(*process, *string) error{
		"late": func(p *process, a *string) error {
			return first(p, "hedge", ask(a, "quick", time.Second), ask(a, "slow", late))
		},
		"late in All": func(p *process, a *string) error {
			return first(p, "hedge", ask(a, "quick", time.Second), func(p *process) error { return cajun.All(p, "inner", 0, ask(a, "slow", late)) })
		},
		"late in First": func(p *process, a *string) error {
			return first(p, "hedge", ask(a, "quick", time.Second), func(p *process) error { return first(p, "inner", ask(a, "slow", late)) })
		},
		"with a stop": func(p *process, a *string) error {
			return first(p, "work", stopped, func(p *process) error { return first(p, "hedge", ask(a, "quick", time.Second), ask(a, "slow", late)) })
		},
		"several steps": func(p *process, a *string) error {
			return first(p, "hedge",
				func(p *process) error {
					return errors.Join(d.step(p, "check", 2*time.Second), ask(a, "quick", time.Second)(p))
				},
				func(p *process) error {
					return errors.Join(ask(a, "slow", 2500*time.Millisecond)(p), d.step(p, "never", time.Minute))
				})
		},
		"compensated": func(p *process, a *string) error {
			return first(p, "hedge", ask(a, "quick", time.Second), func(p *process) error {
				p.Compensate(func(p *process) error { return d.step(p, "void "+*a, 0) })
				return ask(a, "slow", 3*time.Second)(p)
			})
		},
	}
}

// TestWinnerKeepsItsVariable has losers whose steps end during or after the last one of the winner. A step that runs beside First must not be repeated.
func TestWinnerKeepsItsVariable(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	type branch = func(*process) error
	for place, run := range map[string]func(p *process, hedge, other branch) error{
		"alone": func(p *process, hedge, other branch) error { return errors.Join(hedge(p), other(p)) },
		"All":   func(p *process, hedge, other branch) error { return cajun.All(p, "outer", 0, hedge, other) },
		"First": func(p *process, hedge, other branch) error {
			_, err := cajun.First(p, "outer", hedge, func(p *process) error { p.Sleep("limit", day); return nil })
			return errors.Join(err, other(p))
		},
	} {
		for name := range hedges(nil) {
			t.Run(place+" "+name, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					d := new(diary)
					s := newServices()
					startOne(t, func(p *process) error {
						return errors.Join(run(p, func(p *process) error {
							var answer string
							if err := hedges(d)[name](p, &answer); err != nil {
								return err
							}
							return s.note(p, "use "+answer)
						}, func(p *process) error {
							return p.Step("other", func(context.Context, string) error { s.call("other", ""); time.Sleep(10 * time.Second); return nil })
						}), s.failing(p, "end", 1, time.Second))
					}, mode)
					s.want(t, 30*time.Second, map[string]int{"use quick": 1, "use slow": 0, "other": 1, "end": 2})
					d.want(t, 0, map[string]string{"several steps": "check", "compensated": "void quick"}[name])
				})
			})
		}
	}
}

// TestVariableBeforeFirstStep has a backup that begins after a delay, and loses. What it has written stays, in each run.
func TestVariableBeforeFirstStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		startOne(t, func(p *process) error {
			var via atomic.Value
			_, err := cajun.First(p, "hedge", func(p *process) error { via.Store("a"); return d.step(p, "a", 2*time.Second) },
				func(p *process) error {
					p.Sleep("delay", time.Second)
					via.Store("b")
					return d.step(p, "b", time.Minute)
				})
			return errors.Join(err, d.step(p, fmt.Sprint("via ", via.Load()), 0))
		}, mode)
		d.want(t, time.Minute, "a, via b")
	})
}

// TestBesideWaitingFirst has a First with a loser that has a result, beside two branches of which one always works.
func TestBesideWaitingFirst(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, stops := range []bool{false, true} {
			d := new(diary)
			s := newServices()
			busy := func(takes time.Duration) func(*process) error {
				return func(p *process) (err error) {
					for i := 0; err == nil; i++ {
						err = d.step(p, fmt.Sprint(takes, i), takes)
					}
					return err
				}
			}
			c, pid := startOne(t, func(p *process) error {
				var answer string
				_, err := cajun.First(p, "work", stopped, busy(23*time.Second), busy(29*time.Second),
					func(p *process) error { return hedges(d)["several steps"](p, &answer) })
				return errors.Join(err, s.note(p, "use "+answer))
			}, mode)
			s.want(t, 5*time.Second, map[string]int{"use slow": 0, "use quick": 1})
			if stops {
				answer(t, pid, true)
			}
			s.want(t, 2*time.Minute, map[string]int{"use slow": 0, "use quick": 1})
			c.Kill(0)
		}
	})
}

// TestTimeLimitBesideStep has a loser whose results come before that of the winner, so First does not wait for the other step.
func TestTimeLimitBesideStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return d.step(p, "other", time.Minute) }, func(p *process) error {
				_, err := cajun.First(p, "work", d.trip, func(p *process) error { p.Sleep("limit", time.Second); return nil })
				return errors.Join(err, d.step(p, "next", 0))
			})
		}, mode)
		d.want(t, 2*time.Minute, "flight, undo hotel, undo flight, next, other")
	})
}

// TestLateResultInCancelledAll checks that no run has the result, and that the compensation waits for the step.
func TestLateResultInCancelledAll(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		startOne(t, func(p *process) error {
			receipt := "nothing"
			p.Compensate(func(p *process) error { return s.failing(p, "end "+receipt, 1, time.Second) })
			return cajun.All(p, "all", 0, func(p *process) error { p.Sleep("moment", time.Second); return errBusy }, func(p *process) error {
				p.Compensate(func(p *process) error { return d.step(p, "void "+receipt, 0) })
				receipt, _ = cajun.Step(p, "charge", func(_ context.Context, key string) (string, error) {
					time.Sleep(5 * time.Second)
					d.write("charge", key)
					return "receipt", nil
				})
				return nil
			})
		}, mode)
		s.want(t, time.Minute, map[string]int{"end nothing": 2})
		d.want(t, 0, "charge, void nothing")
	})
}
