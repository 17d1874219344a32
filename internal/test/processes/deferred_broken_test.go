package processes

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// TestBrokenDuringDeferredStep deploys code that fails before a defer, while a cancelled process with a reply runs the step in it.
func TestBrokenDuringDeferredStep(t *testing.T) {
	for _, in := range []string{"method", "All", "First"} {
		for _, cutAt := range []string{"Sleep", "Step", "unstored Sleep"} {
			for _, fails := range []string{"method", "branch", "behind step"} {
				if fails == "branch" && in == "method" || fails == "behind step" && (in != "method" || cutAt != "unstored Sleep") {
					continue
				}
				t.Run(strings.Join([]string{in, cutAt, fails}, ","), func(t *testing.T) {
					fakeTime(t, func(t *testing.T) { breakDeferredStep(t, in, cutAt, fails) })
				})
			}
		}
	}
}

func breakDeferredStep(t *testing.T, in, cutAt, fails string) {
	var isBroken atomic.Bool
	d, errBroken := new(diary), errors.New("broken")
	work := func(p *process) (err error) {
		if fails == "branch" && isBroken.Load() {
			return errBroken
		}
		if cutAt == "unstored Sleep" { // the cancellation comes during this step, which ignores it
			err = p.Step("reserve", func(context.Context, string) error { time.Sleep(2 * time.Second); return nil })
		}
		if err != nil || isBroken.Load() {
			return errBroken
		}
		defer func() { err = errors.Join(err, d.step(p, "release", 10*time.Second)) }()
		if cutAt == "Step" {
			return d.step(p, "work", time.Hour)
		}
		p.Sleep("check", time.Hour)
		return nil
	}
	c := startAgents(t, func(p *process, _ int64) (int64, error) {
		if fails == "method" && isBroken.Load() {
			return 0, errBroken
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
	d.want(t, 20*time.Second, "")
	isBroken.Store(false)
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
