package processes

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file ends branches before their stored steps, as new code does.

// TestNewCodeEndsBeforeCompensation has code that still has the step "hotel", but ends before it. It must stop, and undo all after a rollback.
func TestNewCodeEndsBeforeCompensation(t *testing.T) {
	t.Parallel()
	refuse := func(p *process) error {
		return p.Step("check", func(context.Context, string) error { return cajun.Final(errBusy) })
	}
	beforeFailing := func(added part) func(*diary, *process, bool) error {
		return func(d *diary, p *process, isNew bool) error {
			if isNew {
				if err := added(p); err != nil {
					return err
				}
			}
			d.undo(p, "undo hotel")
			return p.Step("hotel", func(_ context.Context, key string) error {
				d.write("hotel", key)
				return cajun.RetryIn(errBusy, 10*time.Second)
			})
		}
	}
	pause := func(p *process) error { p.Sleep("pause", day); return nil }
	for name, test := range map[string]struct {
		code        func(d *diary, p *process, isNew bool) error
		untilCancel time.Duration
	}{
		"unknown step": {beforeFailing(refuse), 0},
		"stored wait":  {beforeFailing(pause), 15 * time.Second},
		"failing step": {func(d *diary, p *process, isNew bool) error {
			_ = new(diary).book(p, "flight", 0)
			return beforeFailing(func(p *process) error {
				return p.Step("check", func(context.Context, string) error { return cajun.RetryIn(errBusy, 10*time.Second) })
			})(d, p, isNew)
		}, 15 * time.Second},
		"stored error": {beforeFailing(refuse), 15 * time.Second},
		"All without its error": {code: func(d *diary, p *process, isNew bool) error {
			_ = cajun.All(p, "try", 0, pause, func(p *process) error {
				if isNew {
					return nil
				}
				return refuse(p)
			})
			_ = d.book(p, "hotel", 0)
			p.Sleep("end", day)
			return nil
		}},
	} {
		for _, place := range []string{"method", "All", "First"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					d := new(diary)
					isNew := new(atomic.Bool)
					c, pid := startOne(t, func(p *process) error {
						return surroundings()[place](p, func(p *process) error { return test.code(d, p, isNew.Load()) })
					}, cajun.WithProcessReplay(false))
					d.want(t, time.Second, "hotel")
					c.Kill(0)
					isNew.Store(true)
					c.Restart(0)
					time.Sleep(test.untilCancel)
					if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
						t.Fatal(err)
					}
					wantStop(t, c)
					isNew.Store(false)
					d.want(t, 2*time.Minute, "hotel, undo hotel")
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestRollbackOfCompensation is cancelled under code that lacks the step "car". It must wait for the newer code.
func TestRollbackOfCompensation(t *testing.T) {
	t.Parallel()
	type code = func(d *diary, p *process, isNew bool)
	car := func(d *diary) part { return func(p *process) error { return d.book(p, "car", 0) } }
	nothing := func(*process) error { return nil }
	onlyNew := func(f func(*diary, *process) error) code {
		return func(d *diary, p *process, isNew bool) {
			if isNew {
				_ = f(d, p)
			}
		}
	}
	branches := func(isNew bool, old, added part) []part {
		if isNew {
			return []part{old, added}
		}
		return []part{old}
	}
	pause := func(p *process) error { p.Sleep("pause", day); return nil }
	for name, test := range map[string]struct {
		code         code
		done, undone string
	}{
		"step": {onlyNew(func(d *diary, p *process) error { return car(d)(p) }), "car, hotel", "undo hotel, undo car"},
		"compensation behind its step": {onlyNew(func(d *diary, p *process) error {
			err := d.step(p, "car", 0)
			d.undo(p, "undo car")
			return err
		}), "car, hotel", "undo hotel, undo car"},
		"wait between a compensation and its step": {func(d *diary, p *process, isNew bool) {
			if isNew {
				d.undo(p, "undo car")
			}
			p.Sleep("soon", time.Second)
			if isNew {
				_ = d.step(p, "car", 0)
			}
		}, "car, hotel", "undo hotel, undo car"},
		"All": {onlyNew(func(d *diary, p *process) error { return cajun.All(p, "extras", 0, car(d)) }), "car, hotel", "undo hotel, undo car"},
		"branch of an ended All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, nothing, car(d))...)
		}, "car, hotel", "undo hotel, undo car"},
		"inner branch of an ended All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "outer", 0, func(p *process) error { return cajun.All(p, "extras", 0, branches(isNew, nothing, car(d))...) })
		}, "car, hotel", "undo hotel, undo car"},
		"returned branch of a failed All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, func(p *process) error { p.Sleep("soon", time.Second); return errBusy }, car(d))...)
		}, "car, hotel", "undo hotel, undo car"},
		"compensation at the end of a branch": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, nothing, func(p *process) error {
				err := d.step(p, "car", 0)
				d.undo(p, "undo car")
				return err
			})...)
		}, "car, hotel", "undo hotel, undo car"},
		"inner branch of an open All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, pause, func(p *process) error { return cajun.All(p, "inner", 0, car(d)) })...)
		}, "car", "undo car"},
		"branch of an open First": {func(d *diary, p *process, isNew bool) {
			_, _ = cajun.First(p, "extras", branches(isNew, pause, func(p *process) error { _ = car(d)(p); p.Sleep("drive", day); return nil })...)
		}, "car", "undo car"},
		"branch that is undone": {func(d *diary, p *process, isNew bool) {
			soon := func(p *process) error { p.Sleep("soon", time.Second); return nil }
			_, _ = cajun.First(p, "extras", branches(isNew, soon, func(p *process) error { _ = car(d)(p); return pause(p) })...)
		}, "car, undo car, hotel", "undo hotel"},
		"no compensation": {onlyNew(func(d *diary, p *process) error { return d.step(p, "car", 0) }), "car, hotel", "undo hotel"},
		"compensation in both versions": {func(d *diary, p *process, isNew bool) {
			d.undo(p, "undo car")
			if isNew {
				_ = d.step(p, "car", 0)
			}
		}, "car, hotel", "undo hotel, undo car"},
	} {
		for _, place := range []string{"method", "All", "First"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					d := new(diary)
					isOld := new(atomic.Bool)
					c, pid := startOne(t, func(p *process) error {
						return surroundings()[place](p, func(p *process) error {
							_ = d.book(p, "flight", 0)
							test.code(d, p, !isOld.Load())
							_ = d.book(p, "hotel", 0)
							p.Sleep("end", day)
							return nil
						})
					}, cajun.WithProcessReplay(false))
					d.want(t, 15*time.Second, "flight, "+test.done)
					c.Kill(0)
					isOld.Store(true)
					c.Restart(0)
					if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
						t.Fatal(err)
					}
					wantStop(t, c)
					d.want(t, 0, "flight, "+test.done)
					isOld.Store(false)
					d.want(t, 2*time.Minute, "flight, "+test.done+", "+test.undone+", undo flight")
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestRemovedBranchOfOpenFirst checks that First does not choose while the code lacks a branch whose compensation would then have to run.
func TestRemovedBranchOfOpenFirst(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		removed := new(atomic.Int64)
		branches := []part{
			func(p *process) error { p.Sleep("limit", 10*time.Second); return nil },
			func(p *process) error { _ = d.book(p, "car", 0); p.Sleep("drive", day); return nil },
		}
		c, _ := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "first", branches[:2-removed.Load()]...)
			return err
		})
		d.want(t, time.Second, "car")
		c.Kill(0)
		removed.Store(1)
		c.Restart(0)
		wantStop(t, c, `"car"`)
		removed.Store(0)
		d.want(t, 2*time.Minute, "car, undo car")
	})
}

// TestResendKeepsEarlierCompensations resends a failed compensation under code that lacks another one. An earlier Resend has left
// a step behind that does not come again.
func TestResendKeepsEarlierCompensations(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		version := new(atomic.Int64)
		c, _ := startOne(t, func(p *process) error {
			if err := p.Step("pay", func(context.Context, string) error {
				if d.count() == 0 {
					return cajun.Final(errBusy)
				}
				return nil
			}); err != nil {
				_ = d.step(p, "sorry", 0)
				return err
			}
			if version.Load() != 1 {
				_ = d.book(p, "car", 0)
			}
			p.Compensate(func(p *process) error {
				return p.Step("undo hotel", func(context.Context, string) error {
					if version.Load() == 0 {
						return cajun.Final(errBusy)
					}
					return nil
				})
			})
			_ = d.step(p, "hotel", 0)
			return errBusy
		}, cajun.WithProcessReplay(false))
		d.want(t, 15*time.Second, "sorry")
		resendAll(t, c)
		d.want(t, 15*time.Second, "sorry, car, hotel")
		version.Add(1)
		resendAll(t, c)
		wantStop(t, c, `"car"`)
		version.Add(1)
		d.want(t, 2*time.Minute, "sorry, car, hotel, undo car")
	})
}

// TestRemovedFailingStep is cancelled under code without the failing step "mail". An attempt may have had its effect, so its compensation
// must not get lost.
func TestRemovedFailingStep(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := new(diary)
		isRemoved := new(atomic.Bool)
		c, pid := startOne(t, func(p *process) error {
			_ = d.book(p, "flight", 0)
			if !isRemoved.Load() {
				d.undo(p, "undo mail")
				_ = p.Step("mail", func(context.Context, string) error { return cajun.RetryIn(errBusy, 10*time.Second) })
			}
			return d.book(p, "hotel", 0)
		}, cajun.WithProcessReplay(false))
		d.want(t, time.Second, "flight")
		isRemoved.Store(true)
		c.Crash(0)
		wantStop(t, c, `"mail"`, `"hotel"`)
		cancelOrder(t, pid)
		d.want(t, 2*time.Minute, "flight")
		isRemoved.Store(false)
		d.want(t, 2*time.Minute, "flight, undo mail, undo flight")
		wantNoProcess(t, c, pid)
	})
}
