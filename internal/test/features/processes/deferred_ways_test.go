package processes

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
)

// TestDeferredStepsOnOtherWays has cancelled processes that take another way after a crash. Each must undo its work without an operator.
func TestDeferredStepsOnOtherWays(t *testing.T) {
	for name, c := range map[string]struct {
		code func(d *diary, p *process, differs bool) error
		want string
	}{
		"select":            {selectsAfterCancel, "undo flight"},
		"order of a map":    {defersInOtherOrder, "release a, undo flight"},
		"All in a step":     {defersInStep, "release, undo flight"},
		"removed loser":     {defersInLoser, "release, undo flight"},
		"branch succeeds":   {succeedsBeforeDefer, "release"},
		"late compensation": {failsBeforeLateCompensation, "undo flight"},
	} {
		t.Run(name, func(t *testing.T) {
			fakeTime(t, func(t *testing.T) {
				var differs atomic.Bool
				d := new(diary)
				cluster := startAgents(t, func(p *process, _ int64) (int64, error) { return 0, c.code(d, p, differs.Load()) }, nil,
					cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
				pid := agent(cluster.Client(), "a")
				later(t.Context(), pid.Plan, 1)
				time.Sleep(time.Second)
				if err := cajun.Cancel(t.Context(), pid.Plan); err != nil {
					t.Fatal(err)
				}
				time.Sleep(5 * time.Second)
				differs.Store(true)
				restart(cluster, pid)
				time.Sleep(25 * time.Second)
				differs.Store(false)
				d.want(t, guarantee.DefaultOneWayMaxBackoff+time.Minute, c.want)
			})
		})
	}
}

func ignoreCancel(p *process) error {
	return p.Step("slow", func(context.Context, string) error { time.Sleep(3 * time.Second); return nil })
}

func (d *diary) mayUndoFlight(p *process) {
	p.Compensate(func(p *process) error { return d.step(p, "undo flight", 10*time.Second) })
}

// selectsAfterCancel first takes the cancelled Sleep. A later run takes the stored result and returns, so its deferred step is cancelled.
func selectsAfterCancel(d *diary, p *process, _ bool) error {
	d.mayUndoFlight(p)
	defer p.Sleep("deferred", 30*time.Second)
	result := make(chan error, 1)
	late := make(chan struct{})
	go func() { result <- ignoreCancel(p) }()
	go func() { p.Sleep("limit", time.Hour); close(late) }()
	select {
	case err := <-result:
		return err
	case <-late:
		return d.step(p, "remind", time.Second)
	}
}

func defersInOtherOrder(d *diary, p *process, differs bool) error {
	d.mayUndoFlight(p)
	first := map[bool]string{false: "a", true: "b"}[differs]
	defer d.step(p, "release "+first, 10*time.Second)
	return d.step(p, first, time.Hour)
}

// defersInStep has an All that later runs skip with the step around it.
func defersInStep(d *diary, p *process, _ bool) error {
	d.mayUndoFlight(p)
	return p.Step("outer", func(context.Context, string) error {
		return cajun.All(p, "all", 0, func(p *process) error {
			defer d.step(p, "release", time.Second)
			return d.step(p, "work", time.Hour)
		})
	})
}

// defersInLoser has a loser that ends after the cancellation of the process. Its code is gone after its deferred step has had its effect.
func defersInLoser(d *diary, p *process, _ bool) error {
	d.mayUndoFlight(p)
	d.mu.Lock()
	isRemoved := len(d.names) > 0
	d.mu.Unlock()
	_, err := cajun.First(p, "first", func(p *process) error {
		if !isRemoved {
			defer d.step(p, "release", time.Second)
			defer p.Sleep("pause", 2*time.Second)
		}
		return d.step(p, "work", time.Hour)
	}, func(p *process) error { p.Sleep("limit", time.Second/2); return nil })
	p.Sleep("rest", time.Hour)
	return err
}

func succeedsBeforeDefer(d *diary, p *process, differs bool) error {
	return cajun.All(p, "all", 0, func(p *process) error {
		if differs {
			return nil
		}
		defer d.step(p, "release", 10*time.Second)
		return d.step(p, "work", time.Hour)
	})
}

func failsBeforeLateCompensation(d *diary, p *process, differs bool) error {
	if differs {
		return errBusy
	}
	return cajun.All(p, "all", 0, func(p *process) error { return errors.Join(ignoreCancel(p), d.book(p, "flight", time.Hour)) })
}
