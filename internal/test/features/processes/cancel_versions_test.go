package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// This file deploys new code while compensations run.

// TestRenamedStepOfCompensation renames a step that has run. The new name has another key, so it would refund once more.
func TestRenamedStepOfCompensation(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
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
		"loser": func(p *process, refund func(*process) error) error {
			_, err := cajun.First(p, "first", func(p *process) error {
				p.Compensate(pause)
				p.Compensate(refund)
				return p.Step("work", func(ctx context.Context, _ string) error { <-ctx.Done(); return ctx.Err() })
			}, func(p *process) error { p.Sleep("limit", time.Second); return nil })
			return err
		},
	} {
		for version := range uint32(2) {
			t.Run(fmt.Sprint(name, " ", version), func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					d := new(diary)
					var isNew atomic.Bool
					c, pid, deploy := startDeploying(t, func(p *process) error {
						return code(p, func(p *process) error {
							if isNew.Load() && p.Version() == int(version) {
								return d.step(p, "refund", 0)
							}
							return d.step(p, "void", 0)
						})
					}, mode)
					d.want(t, 5*time.Second, "void")
					isNew.Store(true)
					deploy(version)
					d.want(t, 2*time.Minute, "void")
					if version == 0 {
						wantStop(t, c, `stored the Step "void"`, `comes to the Step "refund"`)
					} else {
						wantNoProcess(t, c, pid)
					}
				})
			})
		}
	}
}

func (d *diary) count() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.names)
}

// TestRenamedStepsOfTwoBranches renames a step in the compensation of each branch, and makes either of them slow.
func TestRenamedStepsOfTwoBranches(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		var isNew atomic.Bool
		var runs atomic.Int64
		c, _ := startOne(t, func(p *process) error {
			run := int(runs.Add(1))
			return cajun.All(p, "all", 0, each(2, func(p *process, i int) error {
				p.Compensate(func(p *process) error {
					time.Sleep(time.Duration((run+i)%2) * time.Millisecond)
					err := d.step(p, fmt.Sprint(map[bool]string{false: "void ", true: "refund "}[isNew.Load()], i), 0)
					p.Sleep(fmt.Sprint("pause ", i), 30*time.Second)
					return err
				})
				p.Sleep(fmt.Sprint("moment ", i), time.Second)
				return cajun.Final(errBusy)
			})...)
		}, mode)
		time.Sleep(5 * time.Second)
		isNew.Store(true)
		c.Crash(0)
		time.Sleep(2 * time.Minute)
		if d.count() != 2 {
			t.Errorf("%d steps have run", d.count())
		}
		wantStop(t, c, `comes to the Step "refund `)
	})
}

// undo adds a compensation.
func (d *diary) undo(p *process, name string) {
	p.Compensate(func(p *process) error { return d.step(p, name, 0) })
}

// TestNewVersionOfBegunStep replaces a step whose reply was lost. Its retry must have the old key.
func TestNewVersionOfBegunStep(t *testing.T) {
	for name, wrap := range map[string]func(*process, func(*process) error) error{
		"plain":        func(p *process, f func(*process) error) error { return f(p) },
		"All":          func(p *process, f func(*process) error) error { return cajun.All(p, "all", 0, f) },
		"compensation": func(p *process, f func(*process) error) error { p.Compensate(f); return cajun.Final(errBusy) },
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				var isNew atomic.Bool
				c, pid, deploy := startDeploying(t, func(p *process) error {
					return wrap(p, func(p *process) error {
						if p.Version() >= 1 {
							return d.step(p, "refund", 0)
						}
						return p.Step("void", func(_ context.Context, key string) error {
							d.write("void", key)
							if !isNew.Load() {
								return cajun.RetryIn(errBusy, 20*time.Second)
							}
							return nil
						})
					})
				}, mode)
				d.want(t, 5*time.Second, "void")
				isNew.Store(true)
				deploy(1)
				d.want(t, time.Minute, "void")
				wantNoProcess(t, c, pid)
			})
		})
	}
}

// TestRemovedStepWithCompensation takes a paid fee out of the code. With a second item, the process has as many compensations as before.
func TestRemovedStepWithCompensation(t *testing.T) {
	for want, items := range map[string][]string{
		"fee hotel, undo hotel, undo fee hotel":                                         {"hotel"},
		"fee hotel, hotel, fee car, undo car, undo fee car, undo hotel, undo fee hotel": {"hotel", "car"},
	} {
		t.Run(fmt.Sprint(items), func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				var isGone atomic.Bool
				c, pid := startOne(t, func(p *process) error {
					return cajun.All(p, "items", 1, each(len(items), func(p *process, i int) (err error) {
						if !isGone.Load() {
							err = d.book(p, "fee "+items[i], 0)
						}
						return errors.Join(err, d.book(p, items[i], 10*time.Second))
					})...)
				}, mode)
				time.Sleep(time.Duration(len(items))*10*time.Second - 5*time.Second)
				isGone.Store(true)
				c.Crash(0)
				cancelOrder(t, pid)
				booked, _, _ := strings.Cut(want, ", undo")
				d.want(t, time.Minute, booked)
				wantStop(t, c, `stored the Step "fee hotel"`)

				isGone.Store(false)
				d.want(t, 3*time.Minute, want)
				wantNoProcess(t, c, pid)
			})
		})
	}
}

// TestEarlyReturnDuringCompensation deploys code that returns early, while a cancelled process with a reply runs a compensation.
func TestEarlyReturnDuringCompensation(t *testing.T) {
	for _, in := range []string{"method", "All", "First"} {
		for _, cutAt := range []string{"Sleep", "Step"} {
			for _, returns := range []string{"nowhere", "at the top", "in an ended All", "at the top of the work", "nil at the top of the work",
				"between compensations", "behind the compensations"} {
				t.Run(strings.Join([]string{in, cutAt, returns}, ","), func(t *testing.T) {
					harness.FakeTime(t, func(t *testing.T) { breakCompensation(t, in, cutAt, returns) })
				})
			}
		}
	}
}

func breakCompensation(t *testing.T, in, cutAt, returns string) {
	var isBroken atomic.Bool
	d := new(diary)
	returnsAt := func(place string) bool { return isBroken.Load() && returns == place }
	work := func(p *process) error {
		switch {
		case returnsAt("at the top of the work"):
			return errBusy
		case returnsAt("nil at the top of the work"):
			return nil
		}
		d.undo(p, "last")
		if returnsAt("between compensations") {
			return errBusy
		}
		p.Compensate(func(p *process) error { return d.step(p, "release", 10*time.Second) })
		if returnsAt("behind the compensations") {
			return errBusy
		}
		if cutAt == "Step" {
			return d.step(p, "work", time.Hour)
		}
		p.Sleep("check", time.Hour)
		return nil
	}
	c := startAgents(t, func(p *process, _ int64) (int64, error) {
		if returnsAt("at the top") {
			return 0, errBusy
		}
		if err := cajun.All(p, "ended", 0, func(*process) error {
			if returnsAt("in an ended All") {
				return errBusy
			}
			return nil
		}); err != nil {
			return 0, err
		}
		return 0, surroundings()[in](p, work)
	}, nil, cajun.WithProcessReplay(false))
	pid := agent(c.Client(), "a")
	later(t.Context(), pid.Plan, 1)
	time.Sleep(time.Second)
	if err := cajun.Cancel(t.Context(), pid.Plan); err != nil {
		t.Fatal(err)
	}
	time.Sleep(5 * time.Second)
	isBroken.Store(true)
	crashOwner(c, pid)
	if returns == "nowhere" {
		d.want(t, 20*time.Second, "release, last")
		return
	}

	d.want(t, 20*time.Second, "")
	wantStopOf(t, c, agents, pid.Key())
	isBroken.Store(false)
	d.want(t, 2*time.Minute, "release, last")
}
