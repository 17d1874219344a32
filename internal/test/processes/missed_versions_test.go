package processes

import (
	"context"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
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
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				d, isNew := new(diary), new(atomic.Bool)
				c, pid := startOne(t, func(p *process) error { return test.code(d, p, isNew.Load()) }, cajun.WithProcessReplay(false))
				d.want(t, time.Second, "hotel")
				c.Kill(0)
				isNew.Store(true)
				c.Restart(0)
				time.Sleep(test.untilCancel)
				if err := cajun.Cancel(t.Context(), orderPid{pid}.Fulfil); err != nil {
					t.Fatal(err)
				}
				until(t, "the stop", func() bool { return strings.Contains(failure(t, c, pid), `ends before the stored step "hotel"`) })
				isNew.Store(false)
				d.want(t, time.Minute, "hotel, undo hotel")
				wantNoProcess(t, c, pid)
			})
		})
	}
}

// TestStepRemovedFromManyGroups checks that the runs which find a step removed are not repeated for each All with that code.
func TestStepRemovedFromManyGroups(t *testing.T) {
	fakeTime(t, func(t *testing.T) {
		const items = 12
		d, isNew, runs := new(diary), new(atomic.Bool), new(atomic.Int64)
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
		d, loop := new(diary), &reordered{first: "ab", later: strings.Repeat("b ", 80) + "ab"}
		c, pid := startOne(t, func(p *process) error {
			keys := loop.keys()
			return cajun.All(p, "all", 0, func(p *process) error {
				if !loop.hasCrashed.Load() {
					_ = new(diary).book(p, "removed", 0)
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
