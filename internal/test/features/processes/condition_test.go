package processes

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// TestBriefState sets what a wait is for, and takes it back at once. The wait must see it, wherever its process is.
func TestBriefState(t *testing.T) {
	t.Parallel()
	for where, f := range map[string]func(p *process, wait func(*process) error) error{
		"alone": func(p *process, wait func(*process) error) error { return wait(p) },
		"in All": func(p *process, wait func(*process) error) error {
			return cajun.All(p, "all", 0, returns, wait, returns)
		},
		"beside a failing step": func(p *process, wait func(*process) error) error {
			_, err := cajun.First(p, "first", wait, func(p *process) error {
				return p.Step("a", func(context.Context, string) error { return errBusy })
			})
			return err
		},
	} {
		for when, meanwhile := range map[string]func(*harness.World){
			"in memory":     func(*harness.World) {},
			"passivated":    func(c *harness.World) { c.Advance(time.Hour) },
			"after a crash": func(c *harness.World) { c.Crash(0) },
		} {
			t.Run(where+", "+when, func(t *testing.T) {
				inBothModes(t, func(t *testing.T, mode cajun.Option) {
					c, pid := startOne(t, func(p *process) error {
						wanted := true
						err := f(p, func(p *process) error {
							wanted, _ = cajun.Wait(p, "alarm", day, func(o *order) (bool, bool) { yes, _ := approved(o); return true, wanted && yes })
							return nil
						})
						return errors.Join(err, setEnd(p, wanted))
					}, mode)
					time.Sleep(5 * time.Second)
					meanwhile(c)
					answer(t, pid, true)
					answer(t, pid, false)
					if !await(t, pid, "end").GetBoolValue() {
						t.Error("the wait has ended without a result")
					}
				})
			})
		}
	}
}

// TestLongestWaits has waits whose ends are beyond the last time that is stored.
func TestLongestWaits(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		last := time.Date(9999, 12, 31, 0, 0, 0, 0, time.UTC)
		c, pid := startOne(t, func(p *process) error {
			p.SleepUntil("the past", time.Time{})
			p.SleepUntil("noon", p.Started().Add(12*time.Hour))
			first, err := cajun.First(p, "first",
				func(p *process) error { p.Sleep("longest", cajun.NoLimit); return nil },
				func(p *process) error { p.SleepUntil("last day", last); return nil },
				func(p *process) error {
					cajun.Wait(p, "280 years", 280*365*day, func(*order) (int, bool) { return 0, false })
					return nil
				},
				func(p *process) error { cajun.Wait(p, "approval", cajun.NoLimit, approved); return nil })
			return errors.Join(err, setEnd(p, fmt.Sprint(first)))
		}, mode)
		c.Advance(50 * 365 * day)
		c.Crash(0)
		time.Sleep(time.Minute)
		if stateOf(t, pid).GetFields()["end"] != nil {
			t.Error("a wait has ended by itself")
		}
		answer(t, pid, true)
		if got := await(t, pid, "end").GetStringValue(); got != "3" {
			t.Errorf("the wait %s has ended", got)
		}
	})
}

// TestLateAnswer answers after the time of a wait, while its process cannot run.
func TestLateAnswer(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		c, pid := start(t, waitsForApproval)
		sleeps(t, c, pid)
		for node := range 3 {
			c.Kill(node)
		}
		c.Advance(31 * day)
		c.Add(cajun.WithPause())
		answer(t, pid, true)
		if _, err := extend.Engine(c.Client()).Admin().ResumeCluster(t.Context(), new(adminv1.ResumeClusterRequest)); err != nil {
			t.Fatal(err)
		}
		if got := await(t, pid, "end").GetStringValue(); got != "false, false" {
			t.Errorf("the wait ends with %s", got)
		}
	})
}

// TestConditionBesideOneThatChangesTheState has two conditions that a turn asks together. The first one must not see the change of the other.
func TestConditionBesideOneThatChangesTheState(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var seen atomic.Int64
		var hasMeddled atomic.Bool
		_, pid := startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error {
				n, _ := cajun.Wait(p, "honest", day, func(o *order) (float64, bool) { return o.number("signals"), o.number("signals") > 0 })
				return p.Step("tell", func(context.Context, string) error { seen.Store(int64(n)); return nil })
			}, func(p *process) error {
				cajun.Wait(p, "meddling", day, func(o *order) (bool, bool) {
					if o.number("signals") > 0 && !hasMeddled.Swap(true) {
						_ = o.set("signals", 0)
					}
					return false, false
				})
				return nil
			})
		}, cajun.WithProcessReplay(false))
		time.Sleep(time.Second)
		sendSignals(t, pid, 1)

		if n := stateOf(t, pid).GetFields()["signals"].GetNumberValue(); n != 1 {
			t.Errorf("the state has %v signals, want 1", n)
		}
		if n := seen.Load(); n != 1 {
			t.Errorf("the honest wait has got %d, want 1", n)
		}
	})
}
