package processes

import (
	"context"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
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
				fakeTime(t, func(t *testing.T) {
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
					until(t, "the stop", func() bool { return strings.Contains(failure(t, c, pid), `does not come to the stored step "hotel"`) })
					isNew.Store(false)
					d.want(t, time.Minute, "hotel, undo hotel")
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestStepRemovedFromManyGroups checks that the runs which find a step removed are not repeated for each All with that code.
func TestStepRemovedFromManyGroups(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		const items = 12
		d := new(diary)
		isNew := new(atomic.Bool)
		runs := new(atomic.Int64)
		var branches []part
		for i := range items {
			item := strconv.Itoa(i)
			branches = append(branches, func(p *process) error {
				return cajun.All(p, "item "+item, 0, func(p *process) error {
					if !isNew.Load() {
						_ = new(diary).step(p, "log "+item, 0)
					}
					_ = d.book(p, item, 0)
					p.Sleep("pause "+item, day)
					return nil
				})
			})
		}
		c, pid := startOne(t, func(p *process) error { runs.Add(1); return cajun.All(p, "all", 0, branches...) }, cajun.WithProcessReplay(false))
		time.Sleep(5 * time.Second)
		c.Kill(0)
		isNew.Store(true)
		c.Restart(0)
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		until(t, "all compensations", func() bool { return d.count() == 2*items })
		if runs.Load() > 100 {
			t.Errorf("the code has run %d times", runs.Load())
		}
	})
}

// TestRemovedStepBesideOtherOrder checks that the runs for the removed step of one branch leave those for the loop of a later one.
func TestRemovedStepBesideOtherOrder(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		loop := &reordered{first: "ab", later: strings.Repeat("b ", 80) + "ab"}
		c, pid := startOne(t, func(p *process) error {
			keys := loop.keys()
			return cajun.All(p, "all", 0, func(p *process) error {
				new(diary).undo(p, "kept")
				if !loop.hasCrashed.Load() {
					_ = new(diary).step(p, "removed", 0)
				}
				p.Sleep("rest", day)
				return nil
			}, func(p *process) error {
				time.Sleep(time.Millisecond) // so the other branch ends first
				for _, key := range keys {
					_ = d.book(p, key, 0)
				}
				p.Sleep("pause", day)
				return nil
			})
		}, cajun.WithProcessReplay(false))
		d.want(t, 5*time.Second, "a, b")
		loop.crash(c)
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		d.want(t, 40*time.Second, "a, b, undo b, undo a")
	})
}

// TestRollbackOfCompensation is cancelled under code that lacks the step "car". It must wait for the newer code if it lacks a compensation, too.
func TestRollbackOfCompensation(t *testing.T) {
	t.Parallel()
	type code = func(d *diary, p *process, isNew bool)
	car := func(d *diary) part { return func(p *process) error { return d.book(p, "car", 0) } }
	nothing := func(*process) error { return nil }
	onlyNew := func(f func(*diary, *process) error) code {
		return func(d *diary, p *process, isNew bool) {
			if isNew && p.IsNew("cars") {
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
		stops        bool
	}{
		"step": {onlyNew(func(d *diary, p *process) error { return car(d)(p) }), "car, hotel", "undo hotel, undo car", true},
		"compensation behind its step": {onlyNew(func(d *diary, p *process) error {
			err := d.step(p, "car", 0)
			d.undo(p, "undo car")
			return err
		}), "car, hotel", "undo hotel, undo car", true},
		"wait between a compensation and its step": {func(d *diary, p *process, isNew bool) {
			if isNew {
				d.undo(p, "undo car")
			}
			p.Sleep("soon", time.Second)
			if isNew {
				_ = d.step(p, "car", 0)
			}
		}, "car, hotel", "undo hotel, undo car", true},
		"All": {onlyNew(func(d *diary, p *process) error { return cajun.All(p, "extras", 0, car(d)) }), "car, hotel", "undo hotel, undo car", true},
		"branch of an ended All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, nothing, car(d))...)
		}, "car, hotel", "undo hotel, undo car", true},
		"inner branch of an ended All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "outer", 0, func(p *process) error { return cajun.All(p, "extras", 0, branches(isNew, nothing, car(d))...) })
		}, "car, hotel", "undo hotel, undo car", true},
		"returned branch of a failed All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, func(p *process) error { p.Sleep("soon", time.Second); return errBusy }, car(d))...)
		}, "car, hotel", "undo hotel, undo car", true},
		"compensation at the end of a branch": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, nothing, func(p *process) error { defer d.undo(p, "undo car"); return d.step(p, "car", 0) })...)
		}, "car, hotel", "undo hotel, undo car", true},
		"goroutine": {func(d *diary, p *process, isNew bool) {
			if isNew {
				var g sync.WaitGroup
				d.undo(p, "undo car")
				g.Go(func() { _ = d.step(p, "car", 0) })
				g.Wait()
			}
		}, "car, hotel", "undo hotel, undo car", true},
		"inner branch of an open All": {func(d *diary, p *process, isNew bool) {
			_ = cajun.All(p, "extras", 0, branches(isNew, pause, func(p *process) error { return cajun.All(p, "inner", 0, car(d)) })...)
		}, "car", "undo car", true},
		"branch of an open First": {func(d *diary, p *process, isNew bool) {
			_, _ = cajun.First(p, "extras", branches(isNew, pause, func(p *process) error { _ = car(d)(p); p.Sleep("drive", day); return nil })...)
		}, "car", "undo car", true},
		"branch that is undone": {func(d *diary, p *process, isNew bool) {
			soon := func(p *process) error { p.Sleep("soon", time.Second); return nil }
			_, _ = cajun.First(p, "extras", branches(isNew, soon, func(p *process) error { _ = car(d)(p); return pause(p) })...)
		}, "car, undo car, hotel", "undo hotel", false},
		"no compensation": {onlyNew(func(d *diary, p *process) error { return d.step(p, "car", 0) }), "car, hotel", "undo hotel", false},
		"compensation in both versions": {func(d *diary, p *process, isNew bool) {
			d.undo(p, "undo car")
			if isNew {
				_ = d.step(p, "car", 0)
			}
		}, "car, hotel", "undo hotel, undo car", false},
	} {
		for _, place := range []string{"method", "All", "First"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				fakeTime(t, func(t *testing.T) {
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
					if test.stops {
						until(t, "the stop", func() bool { return strings.Contains(failure(t, c, pid), "may lack a compensation") })
						isOld.Store(false)
					}
					d.want(t, 50*time.Second, "flight, "+test.done+", "+test.undone+", undo flight")
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestCompensationLostInThirdVersion has deployments after which the code has as many compensations as the stored step "car", but not its own.
// An operator who has allowed a new step has not heard of that.
func TestCompensationLostInThirdVersion(t *testing.T) {
	t.Parallel()
	for name, code := range map[string]func(d *diary, p *process, version int64){
		"before a failing step": func(d *diary, p *process, version int64) {
			if version == 1 {
				_ = d.book(p, "car", 0)
			}
			d.undo(p, "undo hotel")
			_ = p.Step("hotel", func(context.Context, string) error { return cajun.RetryIn(errBusy, 10*time.Second) })
		},
		"allowed": func(d *diary, p *process, version int64) {
			if version < 2 {
				_ = d.book(p, "car", 0)
			}
			d.undo(p, "undo hotel")
			if version > 0 {
				_ = new(diary).step(p, "mail", 0)
			}
			p.Sleep("soon", 20*time.Second)
			p.Sleep("end", day)
		},
	} {
		for _, place := range []string{"method", "All", "First"} {
			t.Run(name+" in "+place, func(t *testing.T) {
				fakeTime(t, func(t *testing.T) {
					d := new(diary)
					version := new(atomic.Int64)
					c, pid := startOne(t, func(p *process) error {
						return surroundings()[place](p, func(p *process) error { code(d, p, version.Load()); return nil })
					}, cajun.WithProcessReplay(false))
					deploy := func() { time.Sleep(15 * time.Second); c.Kill(0); version.Add(1); c.Restart(0) }
					allow := func(reason string, status adminv1.Process_Status) {
						until(t, reason, func() bool { return strings.Contains(failure(t, c, pid), reason) })
						if err := change(t, c, status, adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS); err != nil {
							t.Fatal(err)
						}
					}
					deploy()
					if name == "allowed" {
						allow("unknown step", adminv1.Process_STATUS_FAILING)
					}
					deploy()
					if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
						t.Fatal(err)
					}
					allow(`"car", and may lack`, adminv1.Process_STATUS_CANCELLING)
					d.want(t, 20*time.Second, "car, undo hotel")
					wantNoProcess(t, c, pid)
				})
			})
		}
	}
}

// TestRemovedBranchOfOpenFirst checks that First does not choose while the code lacks a branch whose compensation would then have to run.
func TestRemovedBranchOfOpenFirst(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		removed := new(atomic.Int64)
		branches := []part{
			func(p *process) error { p.Sleep("limit", 10*time.Second); return nil },
			func(p *process) error { _ = d.book(p, "car", 0); p.Sleep("drive", day); return nil },
		}
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "first", branches[:2-removed.Load()]...)
			return err
		})
		d.want(t, time.Second, "car")
		c.Kill(0)
		removed.Store(1)
		c.Restart(0)
		until(t, "the stop", func() bool { return strings.Contains(failure(t, c, pid), "may lack a compensation") })
		removed.Store(0)
		d.want(t, 30*time.Second, "car, undo car")
	})
}

// TestResendKeepsEarlierCompensations resends a failed compensation under code that lacks another one. An earlier Resend has left
// a step behind that does not come again.
func TestResendKeepsEarlierCompensations(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		version := new(atomic.Int64)
		c, pid := startOne(t, func(p *process) error {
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
		until(t, "the stop", func() bool { return strings.Contains(failure(t, c, pid), `"car", and may lack`) })
		version.Add(1)
		d.want(t, 30*time.Second, "sorry, car, hotel, undo car")
	})
}

// TestAllowedCompensationIsNoAllowedRename removes a branch and renames a step in one deployment. The operator has to hear of both.
func TestAllowedCompensationIsNoAllowedRename(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		version := new(atomic.Int64)
		branches := []part{func(p *process) error {
			_ = d.step(p, []string{"charge", "pay"}[version.Load()], 0)
			p.Sleep("soon", 10*time.Second)
			return nil
		}, func(p *process) error { return d.book(p, "car", time.Second) }}
		c, pid := startOne(t, func(p *process) error { return cajun.All(p, "all", 0, branches[:2-version.Load()]...) })
		time.Sleep(5 * time.Second)
		c.Kill(0)
		version.Add(1)
		c.Restart(0)
		until(t, "the stop", func() bool { return strings.Contains(failure(t, c, pid), "may lack a compensation") })
		if err := change(t, c, adminv1.Process_STATUS_FAILING, adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS); err != nil {
			t.Fatal(err)
		}
		until(t, "the second stop", func() bool { return strings.Contains(failure(t, c, pid), `"pay"`) })
	})
}

// TestReplacedFailingStep goes on without the failing step "mail", and is cancelled later. It may stop only if that step had a compensation,
// and the advice of the stop must lead to all compensations.
func TestReplacedFailingStep(t *testing.T) {
	t.Parallel()
	for _, hadOne := range []bool{false, true} {
		t.Run(strconv.FormatBool(hadOne), func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				d := new(diary)
				version := new(atomic.Int64)
				want := "flight, hotel, undo hotel, undo flight"
				c, pid := startOne(t, func(p *process) error {
					if version.Load() > 0 {
						d.undo(p, "undo flight")
					}
					_ = d.step(p, "flight", 0)
					if hadOne && version.Load() != 1 {
						d.undo(p, "undo mail")
					}
					if version.Load() == 0 {
						_ = p.Step("mail", func(context.Context, string) error { return cajun.RetryIn(errBusy, 10*time.Second) })
					}
					_ = d.book(p, "hotel", 0)
					p.Sleep("end", day)
					return nil
				}, cajun.WithProcessReplay(false))
				d.want(t, time.Second, "flight")
				c.Kill(0)
				version.Add(1)
				c.Restart(0)
				d.want(t, 20*time.Second, "flight, hotel")
				if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
					t.Fatal(err)
				}
				if hadOne {
					until(t, "the advice", func() bool { return strings.Contains(failure(t, c, pid), "adds its compensation") })
					version.Add(1)
					if err := change(t, c, adminv1.Process_STATUS_CANCELLING, adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS); err != nil {
						t.Fatal(err)
					}
					want = "flight, hotel, undo hotel, undo mail, undo flight"
				}
				d.want(t, 30*time.Second, want)
			})
		})
	}
}

// TestRemovedStepBeforeOtherOrder checks that another order of a loop, which changes the counts of its steps, is no lost compensation.
func TestRemovedStepBeforeOtherOrder(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		d := new(diary)
		loop := &reordered{first: "ab", later: "ba"}
		c, pid := startOne(t, func(p *process) error {
			if !loop.hasCrashed.Load() {
				_ = d.step(p, "fax", 0)
			}
			for _, key := range loop.keys() {
				_ = d.step(p, key, 0)
				if key == "a" {
					d.undo(p, "undo a")
				}
			}
			p.Sleep("end", day)
			return nil
		}, cajun.WithProcessReplay(false))
		d.want(t, 5*time.Second, "fax, a, b")
		loop.crash(c)
		if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
			t.Fatal(err)
		}
		d.want(t, 40*time.Second, "fax, a, b, undo a")
	})
}
