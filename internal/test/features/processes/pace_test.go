package processes

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// This file checks replays that take long, because the code is slow or has many results.

// TestManyResultsKeepOrder has no step between the results, which a later run could wait for.
func TestManyResultsKeepOrder(t *testing.T) {
	for name, place := range placesOfCode() {
		t.Run(name, func(t *testing.T) {
			wantSameArguments(t, func(p *process, y *payment) error {
				var order string
				if err := place(p, func(p *process) error { order = arrivals(p, 100); return nil }); err != nil {
					return err
				}
				return y.pay(p, order)
			})
		})
	}
}

// TestSearchBehindManyResults has a brief state, whose search needs nearly its two seconds before it comes to many results.
func TestSearchBehindManyResults(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		c, pid := startOne(t, func(p *process) error {
			spend(t.Context(), 1950*time.Millisecond)
			arrivals(p, 400)
			_, isSeen := cajun.Wait(p, "alarm", day, func(o *order) (bool, bool) { yes, _ := approved(o); return true, yes })
			return setEnd(p, isSeen)
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		sleeps(t, c, pid)
		c.Crash(0)
		answer(t, pid, true)
		answer(t, pid, false)
		if !await(t, pid, "end").GetBoolValue() {
			t.Error("the wait has ended without a result")
		}
	})
}

// arrivals returns the order in which the results of n steps arrive. That differs from the order of their begins.
func arrivals(p *process, n int) string {
	return orderOfEnds(p, "arrivals", each(n, func(p *process, i int) error {
		return working(fmt.Sprint(i), time.Duration(1+7*i%n)*50*time.Millisecond)(p)
	})...)
}

// TestRetryBesideManyResults has a step whose retries need new runs. These must still come to the next step of the other branch.
func TestRetryBesideManyResults(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		startOne(t, func(p *process) error {
			return cajun.All(p, "group", 0, func(p *process) error {
				spend(t.Context(), 1180*time.Millisecond)
				arrivals(p, 200)
				p.Sleep("pause", 20*time.Second)
				return s.note(p, "next")
			}, func(p *process) error { return newServices().failing(p, "charge", 1000, time.Second) })
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		s.want(t, 40*time.Second, map[string]int{"next": 1})
	})
}

func TestOrderAroundManyResults(t *testing.T) {
	wantSameArguments(t, func(p *process, y *payment) error {
		order := orderOfEnds(p, "outer", working("slow", time.Minute), func(p *process) error {
			_ = cajun.All(p, "inner", 0, func(p *process) error {
				for i := range 11 {
					time.Sleep(10 * time.Millisecond)
					_, _ = deaf(p, fmt.Sprint("early ", i), 0)
				}
				arrivals(p, 200)
				return nil
			})
			return working("quick", time.Second)(p)
		})
		return y.pay(p, order)
	})
}

// TestRivalBehindManyResults wants no attempt before the other branch has looked whether it wins.
func TestRivalBehindManyResults(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		y := &payment{attempts: make(chan any, 100)}
		c, _ := startOne(t, func(p *process) error {
			isAtWait := new(atomic.Bool)
			_, err := cajun.First(p, "group", func(p *process) error {
				spend(t.Context(), 1980*time.Millisecond)
				_ = cajun.All(p, "many", 0, func(p *process) error { arrivals(p, 200); return nil })
				isAtWait.Store(true)
				return stopped(p)
			}, func(p *process) error {
				return p.Step("pay", func(context.Context, string) error {
					if y.hasCrashed.Load() {
						y.attempts <- isAtWait.Load()
					}
					return errBusy
				})
			})
			return err
		}, cajun.WithProcessReplay(false), cajun.WithWaitSkipping(false))
		time.Sleep(30 * time.Second)
		c.Kill(0)
		y.hasCrashed.Store(true)
		time.Sleep(time.Minute)
		c.Restart(0)
		if y.next(t) != true {
			t.Error("an attempt has begun before the other branch has reached its wait")
		}
	})
}

// tardyStore returns a store that takes half a second for a commit.
func tardyStore() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Before: func(ctx context.Context, call statetest.Call) error {
		if call.Method == statetest.Commit {
			spend(ctx, 500*time.Millisecond)
		}
		return nil
	}})
}

// TestSleepEndsDuringCommit has a time limit that ends after a step, and before its result is stored.
func TestSleepEndsDuringCommit(t *testing.T) {
	for name, place := range placesOfCode() {
		t.Run(name, func(t *testing.T) {
			wantSameArguments(t, func(p *process, y *payment) error {
				var order string
				if err := place(p, func(p *process) error {
					order = orderOfEnds(p, "both", working("step", 3*time.Second), pausing("timeout", 3100*time.Millisecond))
					return nil
				}); err != nil {
					return err
				}
				return y.pay(p, order)
			}, func() cajun.Option { return cajun.WithState(tardyStore()) })
		})
	}
}
