package processes

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestReplayIsNoRest has a wait that looks again while another branch goes through its stored steps. If that counted as a rest, each run
// would give its place in the queue back before the next step.
func TestReplayIsNoRest(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		var runs atomic.Int32
		code := replying(func(p *process, n int64) (int64, error) {
			runs.Add(1)
			_, err := cajun.First(p, "race", stopped, func(p *process) error {
				for i := range 8 {
					_ = d.step(p, fmt.Sprint(i), 0)
				}
				p.Sleep("pause", time.Minute)
				return d.step(p, "last", 0)
			})
			return n, err
		})
		c := harness.Start(t, 1, mode, cajun.HostWithState(groves, newOrder, cajun.HandleProcessWithReply(groveTwig, code.run),
			cajun.Handle(groveSignal, (*order).Signal)))
		pid := grove(c.Client(), "a")
		result := later(t.Context(), pid.Twig, 1)
		time.Sleep(time.Minute)
		for range 300 {
			time.Sleep(100 * time.Microsecond)
			if _, err := groveSignal.Call(t.Context(), pid.Pid, new(wrappedBool)); err != nil {
				t.Fatal(err)
			}
		}
		if got := result(); got != "1" || int(runs.Load()) > 5+replaysFor(t, 11) {
			t.Errorf("the result is %s after %d runs", got, runs.Load())
		}
	})
}

// TestRateHoldsBesideWaitingBranch polls in one branch, while the other one waits.
func TestRateHoldsBesideWaitingBranch(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		startWith(t, cajun.MethodOptions{Queue: &cajun.QueueOptions{Rate: 1, Per: time.Minute}}, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error {
				for i := range 20 {
					if err := p.Step(fmt.Sprint("look ", i), func(context.Context, string) error { s.call("look", ""); return nil }); err != nil {
						return err
					}
					p.Sleep(fmt.Sprint("pause ", i), time.Second)
				}
				return nil
			}, stopped)
		}, cajun.WithProcessReplay(false))
		s.want(t, 50*time.Second, map[string]int{"look": 1})
	})
}

// TestCrashesCountBesideRatedRetry has a step that kills its node, while the rate lets the retry of another one wait.
func TestCrashesCountBesideRatedRetry(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		kills := make(chan struct{})
		c := startWith(t, cajun.MethodOptions{Queue: &cajun.QueueOptions{Rate: 1, Per: time.Minute}}, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return s.failing(p, "tool", 1000, time.Second) }, func(p *process) error {
				return p.Step("poison", func(ctx context.Context, _ string) error {
					spend(ctx, 3*time.Second)
					if ctx.Err() == nil {
						kills <- struct{}{}
					}
					<-ctx.Done()
					return ctx.Err()
				})
			})
		}, cajun.WithProcessReplay(false))
		for range 10 {
			select {
			case <-kills:
				c.Crash(0)
			case <-time.After(30 * time.Minute):
				letter(t, c)
				return
			}
		}
		t.Error("the process has killed 10 nodes")
	})
}
