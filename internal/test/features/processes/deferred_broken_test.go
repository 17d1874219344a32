package processes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// TestBrokenDuringDeferredStep deploys code that fails at some place, while a cancelled process with a reply runs a deferred step.
func TestBrokenDuringDeferredStep(t *testing.T) {
	for _, in := range []string{"method", "All", "First"} {
		for _, cutAt := range []string{"Sleep", "Step", "unstored Sleep"} {
			for _, fails := range []string{"nowhere", "at the top", "in an ended All", "at the top of the work", "before the defer", "behind the defer",
				"between defers", "behind Compensate"} {
				t.Run(strings.Join([]string{in, cutAt, fails}, ","), func(t *testing.T) {
					fakeTime(t, func(t *testing.T) { breakDeferredStep(t, in, cutAt, fails) })
				})
			}
		}
	}
}

func breakDeferredStep(t *testing.T, in, cutAt, fails string) {
	var isBroken atomic.Bool
	d := new(diary)
	errAt := func(places ...string) error {
		if isBroken.Load() && slices.Contains(places, fails) {
			return errors.New("broken")
		}
		return nil
	}
	work := func(p *process) (err error) {
		if err := errAt("at the top of the work"); err != nil {
			return err
		}
		switch fails {
		case "between defers":
			defer d.step(p, "last", time.Second)
		case "behind Compensate":
			p.Compensate(func(p *process) error { return d.step(p, "last", time.Second) })
		}
		if cutAt == "unstored Sleep" { // the cancellation comes during this step, which ignores it
			err = p.Step("reserve", func(context.Context, string) error { time.Sleep(2 * time.Second); return nil })
		}
		if err = errors.Join(err, errAt("before the defer", "between defers", "behind Compensate")); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, d.step(p, "release", 10*time.Second)) }()
		if err := errAt("behind the defer"); err != nil {
			return err
		}
		if cutAt == "Step" {
			return d.step(p, "work", time.Hour)
		}
		p.Sleep("check", time.Hour)
		return nil
	}
	c := startAgents(t, func(p *process, _ int64) (int64, error) {
		err := errAt("at the top")
		if fails == "in an ended All" {
			err = cajun.All(p, "ended", 0, func(*process) error { return errAt(fails) })
		}
		if err != nil {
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
	restart(c, pid)
	if fails == "nowhere" {
		d.want(t, 20*time.Second, "release")
		return
	}
	d.want(t, 20*time.Second, "")
	isBroken.Store(false)
	want := "release"
	if fails == "between defers" || fails == "behind Compensate" {
		want += ", last"
	}
	d.want(t, guarantee.DefaultOneWayMaxBackoff+time.Minute, want)
}

// TestBrokenAfterCutGoroutine deploys code that fails before a begun deferred step. That step has no mark, because the cancellation has also
// ended a step in a goroutine, and no other step is stored behind the error.
func TestBrokenAfterCutGoroutine(t *testing.T) {
	for _, begun := range []string{"Step", "Sleep", "All"} {
		for _, breaks := range []bool{false, true} {
			t.Run(fmt.Sprint(begun, ",", breaks), func(t *testing.T) {
				fakeTime(t, func(t *testing.T) { breakAfterCutGoroutine(t, begun, breaks) })
			})
		}
	}
}

func breakAfterCutGoroutine(t *testing.T, begun string, breaks bool) {
	var isDeployed atomic.Bool
	d := new(diary)
	release := func(p *process) error { return d.step(p, "release", 10*time.Second) }
	c := startAgents(t, func(p *process, _ int64) (int64, error) {
		if err := ignoreCancel(p); err != nil || (breaks && isDeployed.Load()) {
			return 0, errBusy
		}
		if begun == "All" {
			defer cajun.All(p, "all", 0, release)
		} else {
			defer release(p)
		}
		if begun == "Sleep" {
			defer p.Sleep("pause", 5*time.Second)
		}
		checked := make(chan struct{})
		go func() { defer close(checked); p.Sleep("check", time.Hour) }()
		<-checked
		p.Sleep("rest", time.Hour)
		return 0, nil
	}, nil, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
	pid := agent(c.Client(), "a")
	later(t.Context(), pid.Plan, 1)
	time.Sleep(time.Second)
	if err := cajun.Cancel(t.Context(), pid.Plan); err != nil {
		t.Fatal(err)
	}
	time.Sleep(5 * time.Second)
	isDeployed.Store(true)
	restart(c, pid)
	d.want(t, 20*time.Second, map[bool]string{false: "release"}[breaks])
	if reason := failureIn(t, c, agents, pid.Key()); strings.Contains(reason, "before that Compensate or defer") != breaks {
		t.Errorf("the reason is %q", reason)
	}
	isDeployed.Store(false)
	d.want(t, guarantee.DefaultOneWayMaxBackoff+time.Minute, "release")
}

// TestCancelledUndoPassesUnreachedStep has stored steps behind an error, with which the process loses nothing.
func TestCancelledUndoPassesUnreachedStep(t *testing.T) {
	for _, unreached := range []string{"inner step", "removed Sleep"} {
		t.Run(unreached, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				var isDeployed atomic.Bool
				d := new(diary)
				c := startAgents(t, func(p *process, _ int64) (int64, error) {
					p.Compensate(func(p *process) error { return d.step(p, "release", 10*time.Second) })
					if unreached == "inner step" {
						return 0, surroundings()["First"](p, failAfterInnerStep)
					}
					if !isDeployed.Load() {
						p.Sleep("check", time.Hour)
					}
					return 0, errBusy
				}, nil, cajun.WithProcessReplay(false))
				pid := agent(c.Client(), "a")
				later(t.Context(), pid.Plan, 1)
				time.Sleep(time.Second)
				if err := cajun.Cancel(t.Context(), pid.Plan); err != nil {
					t.Fatal(err)
				}
				time.Sleep(5 * time.Second)
				isDeployed.Store(true)
				restart(c, pid)
				d.want(t, time.Minute, "release")
			})
		})
	}
}

// failAfterInnerStep has a step that later runs skip with the one around it. Two goroutines hide that it is an inner one.
func failAfterInnerStep(p *process) error {
	return errors.Join(p.Step("outer", func(context.Context, string) error {
		defer time.Sleep(2 * time.Second)
		done := make(chan error, 1)
		go func() {
			go func() { done <- busy(p, "inner", 0) }()
		}()
		return <-done
	}), errBusy)
}

// TestRemovedDeferredStep lets an operator end a cancelled process whose begun deferred step is gone for good.
func TestRemovedDeferredStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var isDeployed atomic.Bool
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			if !isDeployed.Load() {
				defer d.step(p, "release", time.Minute)
			}
			return d.book(p, "flight", time.Minute)
		}, mode)
		cancelOrder(t, pid)
		d.want(t, 5*time.Second, "")
		isDeployed.Store(true)
		crash(c)
		d.want(t, time.Minute, "")
		if err := change(t, c, adminv1.Process_STATUS_CANCELLING, adminv1.ProcessChange_PROCESS_CHANGE_ALLOW_STEPS); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "undo flight")
		wantNoProcess(t, c, pid)
	})
}
