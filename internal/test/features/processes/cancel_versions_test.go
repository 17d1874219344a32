package processes

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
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
		"beside one of a goroutine": func(p *process, refund func(*process) error) error {
			var added sync.WaitGroup
			added.Go(func() { p.Compensate(func(*process) error { return nil }) })
			added.Wait()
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
					d.want(t, 2*time.Minute, "void")
					if asks {
						wantNoProcess(t, c, pid)
					} else if !strings.Contains(failure(t, c, pid), `unknown step "refund"`) {
						t.Errorf("the reason is %q", failure(t, c, pid))
					}
				})
			})
		}
	}
}

// TestCompensationsInAnyOrder has no new code. The run after a crash finds two stored compensations, but not at their places.
func TestCompensationsInAnyOrder(t *testing.T) {
	items := make(map[string]bool)
	for i := range 40 {
		items[fmt.Sprint(i)] = true
	}
	for name, code := range map[string]func(p *process, d *diary, undo func(*process, string) error){
		"a map around Compensate": func(p *process, d *diary, undo func(*process, string) error) {
			for item := range items {
				p.Compensate(func(p *process) error { return undo(p, item) })
			}
		},
		"a map in a compensation": func(p *process, d *diary, undo func(*process, string) error) {
			p.Compensate(func(p *process) (err error) {
				for item := range items {
					err = errors.Join(err, undo(p, item))
				}
				return err
			})
		},
		"two places": func(p *process, d *diary, undo func(*process, string) error) {
			for item := range items {
				if len(item) == 1 {
					p.Compensate(func(p *process) error { return undo(p, item) })
				} else {
					p.Compensate(func(p *process) error { return errors.Join(undo(p, item)) })
				}
			}
		},
		"goroutines": func(p *process, d *diary, undo func(*process, string) error) {
			names := slices.Sorted(maps.Keys(items))
			if d.count() > 0 { // as if the scheduler had another order after the crash
				slices.Reverse(names)
			}
			for _, item := range names {
				var added sync.WaitGroup
				added.Go(func() { p.Compensate(func(p *process) error { return undo(p, item) }) })
				added.Wait()
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				c, pid := startOne(t, func(p *process) error {
					code(p, d, func(p *process, item string) error { return d.step(p, "undo "+item, time.Second) })
					return p.Step("charge", func(context.Context, string) error { return cajun.Final(errBusy) })
				}, mode)
				time.Sleep(2500 * time.Millisecond)
				crash(c)
				time.Sleep(time.Minute)
				wantNoProcess(t, c, pid)
				if d.count() != len(items) {
					t.Errorf("%d compensations have run", d.count())
				}
			})
		})
	}
}

func (d *diary) count() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return len(d.names)
}

// TestRenamedStepsOfTwoBranches lets either branch come first to its unknown step. That is no sign of a loop over a map.
func TestRenamedStepsOfTwoBranches(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		var isNew atomic.Bool
		var runs atomic.Int64
		c, pid := startOne(t, func(p *process) error {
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
		crash(c)
		time.Sleep(2 * time.Minute)
		if reason := failure(t, c, pid); d.count() != 2 || !strings.Contains(reason, `unknown step "refund `) {
			t.Errorf("%d steps have run, and the reason is %q", d.count(), reason)
		}
	})
}

// TestRenamedStepBesideOtherOrder has a branch whose steps come in another order in each run. That allows no step of the other branch.
func TestRenamedStepBesideOtherOrder(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		others := new(diary)
		var isNew atomic.Bool
		var runs atomic.Int64
		c, pid := startOne(t, func(p *process) error {
			run := int(runs.Add(1))
			return cajun.All(p, "all", 0, func(p *process) error {
				p.Compensate(func(p *process) (err error) {
					for i := range 20 {
						err = errors.Join(err, others.step(p, fmt.Sprint("undo ", (20+i-run%20)%20), time.Second))
					}
					return err
				})
				return cajun.Final(errBusy)
			}, func(p *process) error {
				p.Compensate(func(p *process) error {
					time.Sleep(time.Millisecond)
					err := d.step(p, map[bool]string{false: "void", true: "refund"}[isNew.Load()], 0)
					p.Sleep("pause", 30*time.Second)
					return err
				})
				p.Sleep("work", day)
				return nil
			})
		}, mode)
		d.want(t, 5*time.Second, "void")
		isNew.Store(true)
		crash(c)
		d.want(t, 3*time.Minute, "void")
		if !strings.Contains(failure(t, c, pid), "unknown step") {
			t.Errorf("the reason is %q", failure(t, c, pid))
		}
	})
}

// undo adds a compensation. The compiler would give each caller a copy of it.
//
//go:noinline
func (d *diary) undo(p *process, name string) {
	p.Compensate(func(p *process) error { return d.step(p, name, 0) })
}

// TestRenamedStepBehindOtherOrder has compensations in another order in each run. That allows no step of another call of
// the same function.
func TestRenamedStepBehindOtherOrder(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		others := new(diary)
		var isNew atomic.Bool
		var runs atomic.Int64
		c, pid := startOne(t, func(p *process) error {
			p.Compensate(func(p *process) error { p.Sleep("pause", 30*time.Second); return nil })
			d.undo(p, map[bool]string{false: "void", true: "refund"}[isNew.Load()])
			for run, i := runs.Add(1), int64(0); i < 3; i++ {
				others.undo(p, fmt.Sprint("undo ", (run+i)%3))
			}
			return cajun.Final(errBusy)
		}, mode)
		d.want(t, 5*time.Second, "void")
		isNew.Store(true)
		crash(c)
		d.want(t, time.Minute, "void")
		if !strings.Contains(failure(t, c, pid), `unknown step "refund"`) {
			t.Errorf("the reason is %q", failure(t, c, pid))
		}
	})
}

// TestIsNewBeforeBegunStep replaces a step whose reply was lost. Its retry must have the old key.
func TestIsNewBeforeBegunStep(t *testing.T) {
	for name, wrap := range map[string]func(*process, func(*process) error) error{
		"plain":        func(p *process, f func(*process) error) error { return f(p) },
		"All":          func(p *process, f func(*process) error) error { return cajun.All(p, "all", 0, f) },
		"compensation": func(p *process, f func(*process) error) error { p.Compensate(f); return cajun.Final(errBusy) },
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				var isNew atomic.Bool
				c, pid := startOne(t, func(p *process) error {
					return wrap(p, func(p *process) error {
						if isNew.Load() && p.IsNew("refund") {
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
				crash(c)
				d.want(t, time.Minute, "void")
				wantNoProcess(t, c, pid)
			})
		})
	}
}

// TestIsNewAtTopOfLoser adds a step before the compensation of a branch that has lost. The branch would end at that step.
func TestIsNewAtTopOfLoser(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		var isNew atomic.Bool
		c, _ := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "first", func(p *process) error {
				if isNew.Load() && p.IsNew("fee") {
					_ = d.step(p, "fee", 0)
				}
				p.Compensate(func(p *process) error { p.Sleep("pause", 30*time.Second); return d.step(p, "undo flight", 0) })
				err := d.step(p, "flight", 0)
				p.Sleep("work", day)
				return err
			}, func(p *process) error { p.Sleep("limit", time.Second); return nil })
			return err
		}, mode)
		d.want(t, 5*time.Second, "flight")
		isNew.Store(true)
		crash(c)
		d.want(t, time.Minute, "flight, undo flight")
	})
}

// TestIsNewBeforeRefusedStep deploys between two compensations. The first one belongs to a step that the cancellation has kept from beginning.
func TestIsNewBeforeRefusedStep(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	for name, place := range placesOfCode() {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				isDeployed := new(atomic.Bool)
				c, pid := startOne(t, func(p *process) error {
					return place(p, func(p *process) error {
						p.Compensate(func(p *process) error { p.Sleep("pause", time.Minute); return d.step(p, "undo flight", 0) })
						_, _ = deaf(p, "flight", 2*time.Second)
						if isDeployed.Load() && p.IsNew("fee") {
							_ = d.book(p, "fee", 0)
						}
						return d.book(p, "hotel", 0)
					})
				}, mode)
				time.Sleep(time.Second)
				if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
					t.Fatal(err)
				}
				sleeps(t, c, pid)
				isDeployed.Store(true)
				d.want(t, 2*time.Minute, "undo hotel, undo flight")
			})
		})
	}
}
