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
	// never is closed after the test.
	never <-chan struct{}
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
		y := &payment{attempts: make(chan any, 100), never: t.Context().Done()}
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
	type loser = func(p *process, y *payment, seen *atomic.Value)
	late := func(p *process, _ *payment, seen *atomic.Value) {
		answer, _ := deaf(p, "slow", 1050*time.Millisecond)
		seen.Store(answer)
	}
	sleeper := func(p *process, _ *payment, seen *atomic.Value) {
		p.Sleep("begin", 0)
		p.Sleep("slow", 1500*time.Millisecond)
		seen.Store("slow")
	}
	stuck := func(p *process, y *payment, seen *atomic.Value) {
		answer, _ := deaf(p, "early", 0)
		seen.Store(answer)
		<-y.never
	}
	// The commit of the cancellation waits for this turn, and the sleeper wakes up meanwhile.
	turn := func(p *process, _ *payment, _ *atomic.Value) {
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
		"late inner step": {first, []loser{func(p *process, y *payment, seen *atomic.Value) {
			_ = cajun.All(p, "inner", 0, func(p *process) error { late(p, y, seen); return nil })
		}}},
		"sleep in First":    {first, []loser{turn, sleeper}},
		"sleep in All":      {all, []loser{turn, sleeper}},
		"stuck":             {first, []loser{stuck}},
		"stuck inside":      {inner, []loser{stuck}},
		"before first wait": {first, []loser{func(_ *process, _ *payment, seen *atomic.Value) { seen.Store("waits") }}},
		"deferred": {first, []loser{func(p *process, _ *payment, seen *atomic.Value) {
			defer seen.Store("has ended")
			_ = stopped(p)
		}}},
	} {
		t.Run(name, func(t *testing.T) {
			wantSameArguments(t, func(p *process, y *payment) error {
				var seen atomic.Value
				branches := []func(*process) error{func(p *process) error { p.Sleep("quick", time.Second); return errBusy }}
				for i, f := range c.losers {
					branches = append(branches, func(p *process) error { f(p, y, &seen); p.Sleep(fmt.Sprint("rest ", i), day); return nil })
				}
				c.group(p, branches...)
				return y.pay(p, seen.Load())
			})
		})
	}
}

// TestCrashBehindSleepInSelect has a rival that would win if the sleep began again.
func TestCrashBehindSleepInSelect(t *testing.T) {
	choose := func(p *process, y *payment, rival func()) error {
		first := make(chan string, 2)
		go func() { p.Sleep("limit", time.Second); first <- "limit" }()
		go func() { rival(); first <- "rival" }()
		return y.pay(p, <-first)
	}
	t.Run("step", func(t *testing.T) {
		wantSameArguments(t, func(p *process, y *payment) error {
			return choose(p, y, func() {
				_ = p.Step("quote", func(ctx context.Context, _ string) error {
					if !y.hasCrashed.Load() {
						<-ctx.Done()
					}
					return ctx.Err()
				})
			})
		})
	})
	t.Run("in All", func(t *testing.T) {
		wantSameArguments(t, func(p *process, y *payment) error {
			return cajun.All(p, "all", 0, func(p *process) error {
				return choose(p, y, func() { p.SleepUntil("rival", p.Started().Add(2*time.Second)) })
			})
		})
	})
}

// TestLateGoroutineAfterCrash has a rival that ends before the goroutine with the stored result has begun, as on a busy machine.
func TestLateGoroutineAfterCrash(t *testing.T) {
	choose := func(p *process, y *payment) error {
		first := make(chan string, 2)
		go func() {
			if y.hasCrashed.Load() {
				time.Sleep(time.Millisecond)
			}
			p.Sleep("limit", time.Second)
			first <- "limit"
		}()
		go func() {
			if !y.hasCrashed.Load() {
				time.Sleep(time.Millisecond) // the begin of a step is stored beside a wait
			}
			_ = p.Step("quote", func(ctx context.Context, _ string) error {
				if !y.hasCrashed.Load() {
					<-ctx.Done()
				}
				return ctx.Err()
			})
			first <- "rival"
		}()
		return y.pay(p, <-first)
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

// TestCancelAfterCrashBehindSleep has a deferred step that begins after the sleep has ended. A cancellation must not end that sleep again.
func TestCancelAfterCrashBehindSleep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		y := &payment{attempts: make(chan any, 100)}
		cancelled := make(chan struct{})
		c, pid := startOne(t, func(p *process) error {
			if y.hasCrashed.Load() {
				<-cancelled
			}
			outcome := "cancelled"
			defer func() { _ = y.pay(p, outcome) }()
			p.Sleep("limit", time.Second)
			outcome = "expired"
			return nil
		}, mode)
		first := y.next(t)
		c.Kill(0)
		y.hasCrashed.Store(true)
		c.Restart(0)
		if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
			t.Error(err)
		}
		close(cancelled)
		time.Sleep(time.Minute)
		if len(y.attempts) > 0 {
			t.Errorf("the first attempt has got %v, and one after the cancellation %v", first, <-y.attempts)
		}
		wantNoProcess(t, c, pid)
	})
}
