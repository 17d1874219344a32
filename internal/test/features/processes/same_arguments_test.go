package processes

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
)

// This file checks that all attempts of a step get the same variables, because they have the same key.

// A payment is a step whose first attempt lasts until the crash, and whose later attempts fail.
type payment struct {
	attempts   chan any
	hasCrashed atomic.Bool
}

func (y *payment) pay(p *process, argument any) error {
	return p.Step("pay", func(ctx context.Context, _ string) error {
		y.attempts <- argument
		if y.hasCrashed.Load() {
			return errBusy
		}
		<-ctx.Done()
		return ctx.Err()
	})
}

// wantSameArguments runs a process that pays. It kills the node in the first attempt, and after some more.
func wantSameArguments(t *testing.T, f func(*process, *payment) error, more ...func() cajun.Option) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		y := &payment{attempts: make(chan any, 100)}
		for _, option := range more {
			mode = cajun.Options(mode, option())
		}
		c, _ := startOne(t, func(p *process) error { return f(p, y) }, mode)
		first := y.next(t)
		for range 2 {
			c.Kill(0)
			y.hasCrashed.Store(true)
			time.Sleep(3 * time.Second)
			c.Restart(0)
			for range 2 {
				if later := y.next(t); later != first {
					t.Errorf("the first attempt has got %v, and a later one %v", first, later)
				}
			}
		}
		c.Kill(0)
	})
}

func (y *payment) next(t *testing.T) (argument any) {
	select {
	case argument = <-y.attempts:
	case <-time.After(10 * time.Minute):
		t.Fatal("no attempt has begun")
	}
	return argument
}

func TestCrashBehindCancelledBranch(t *testing.T) {
	type loser = func(p *process, seen *atomic.Value)
	late := func(p *process, seen *atomic.Value) {
		answer, _ := deaf(p, "slow", 1050*time.Millisecond)
		seen.Store(answer)
	}
	sleeper := func(p *process, seen *atomic.Value) {
		p.Sleep("begin", 0)
		p.Sleep("slow", 1500*time.Millisecond)
		seen.Store("slow")
	}
	early := func(p *process, seen *atomic.Value) {
		answer, _ := deaf(p, "early", 0)
		seen.Store(answer)
	}
	// The commit of the cancellation waits for this turn, and the sleeper wakes up meanwhile.
	turn := func(p *process, _ *atomic.Value) {
		_ = p.Turn("turn", func(context.Context, *order) error { time.Sleep(2 * time.Second); return nil })
	}
	first := func(p *process, all ...func(*process) error) { _, _ = cajun.First(p, "group", all...) }
	all := func(p *process, all ...func(*process) error) { _ = cajun.All(p, "group", 0, all...) }
	inner := func(p *process, all ...func(*process) error) {
		_ = cajun.All(p, "outer", 0, func(p *process) error { first(p, all...); return nil })
	}
	for name, c := range map[string]struct {
		group  func(*process, ...func(*process) error)
		losers []loser
	}{
		"late step": {first, []loser{late}},
		"late inner step": {first, []loser{func(p *process, seen *atomic.Value) {
			_ = cajun.All(p, "inner", 0, func(p *process) error { late(p, seen); return nil })
		}}},
		"sleep in First":    {first, []loser{turn, sleeper}},
		"sleep in All":      {all, []loser{turn, sleeper}},
		"early step":        {first, []loser{early}},
		"early step inside": {inner, []loser{early}},
		"before first wait": {first, []loser{func(_ *process, seen *atomic.Value) { seen.Store("waits") }}},
		"deferred": {first, []loser{func(p *process, seen *atomic.Value) {
			defer seen.Store("has ended")
			_ = stopped(p)
		}}},
	} {
		t.Run(name, func(t *testing.T) {
			wantSameArguments(t, func(p *process, y *payment) error {
				var seen atomic.Value
				branches := []func(*process) error{func(p *process) error { p.Sleep("quick", time.Second); return errBusy }}
				for i, f := range c.losers {
					branches = append(branches, func(p *process) error { f(p, &seen); p.Sleep(fmt.Sprint("rest ", i), day); return nil })
				}
				c.group(p, branches...)
				return y.pay(p, seen.Load())
			})
		})
	}
}

// quote is a step that hangs until the crash, and succeeds at once after it.
func (y *payment) quote(p *process) error {
	return p.Step("quote", func(ctx context.Context, _ string) error {
		if !y.hasCrashed.Load() {
			<-ctx.Done()
		}
		return ctx.Err()
	})
}

// TestCrashBehindSleepInFirst has a rival that would win if the sleep began again.
func TestCrashBehindSleepInFirst(t *testing.T) {
	choose := func(p *process, y *payment, rival part) error {
		first, _ := cajun.First(p, "choice", pausing("limit", time.Second), rival)
		return y.pay(p, first)
	}
	t.Run("step", func(t *testing.T) {
		wantSameArguments(t, func(p *process, y *payment) error { return choose(p, y, y.quote) })
	})
	t.Run("in All", func(t *testing.T) {
		wantSameArguments(t, func(p *process, y *payment) error {
			return cajun.All(p, "all", 0, func(p *process) error {
				return choose(p, y, func(p *process) error { p.SleepUntil("rival", p.Started().Add(2*time.Second)); return nil })
			})
		})
	})
}

// TestLateBranchAfterCrash has a rival that could end before the branch with the stored result has begun, as on a busy machine.
func TestLateBranchAfterCrash(t *testing.T) {
	choose := func(p *process, y *payment) error {
		first, _ := cajun.First(p, "choice", y.quote, func(p *process) error {
			if y.hasCrashed.Load() {
				time.Sleep(time.Millisecond)
			}
			p.Sleep("limit", time.Second)
			return nil
		})
		return y.pay(p, first)
	}
	for _, in := range []string{"method", "All", "First"} {
		t.Run(in, func(t *testing.T) {
			wantSameArguments(t, func(p *process, y *payment) (err error) {
				branch := func(p *process) error { return choose(p, y) }
				switch in {
				case "All":
					return cajun.All(p, "all", 0, branch)
				case "First":
					_, err = cajun.First(p, "first", branch, stopped)
					return err
				}
				return branch(p)
			})
		})
	}
}

// TestCancelAfterCrashBehindSleep has a step that begins after the sleep has ended. A cancellation must not end that sleep again.
func TestCancelAfterCrashBehindSleep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		y := &payment{attempts: make(chan any, 100)}
		d := new(diary)
		cancelled := make(chan struct{})
		c, pid := startOne(t, func(p *process) error {
			if y.hasCrashed.Load() {
				<-cancelled
			}
			outcome := "cancelled"
			p.Compensate(func(p *process) error { return d.step(p, "void "+outcome, 0) })
			p.Sleep("limit", time.Second)
			outcome = "expired"
			return y.pay(p, outcome)
		}, mode)
		first := y.next(t)
		c.Kill(0)
		y.hasCrashed.Store(true)
		c.Restart(0)
		if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
			t.Error(err)
		}
		close(cancelled)
		d.want(t, time.Minute, "void expired")
		if len(y.attempts) > 0 {
			t.Errorf("the first attempt has got %v, and one after the cancellation %v", first, <-y.attempts)
		}
		wantNoProcess(t, c, pid)
	})
}
