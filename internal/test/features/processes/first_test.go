package processes

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

func stopped(p *process) error {
	cajun.Wait(p, "stop", day, approved)
	return nil
}

// TestStopBeginsNoAttempt stops a payment before its first attempt, during its pause, and while no node runs and its pause ends.
func TestStopBeginsNoAttempt(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for i := range 24 {
			s := newServices()
			when := i % 3
			nests := i%2 == 1
			c, pid := startOne(t, func(p *process) error {
				p.Sleep("begin", time.Second)
				charge := func(p *process) error { return s.failing(p, "charge", 1, 10*time.Second) }
				stop := stopped
				if when == 2 {
					stop = func(p *process) error { p.Sleep("limit", 5*time.Second); return nil }
				}
				if inner := stop; nests {
					stop = func(p *process) error {
						_, err := cajun.First(p, "either", func(p *process) error { p.Sleep("never", day); return nil }, inner)
						return err
					}
				}
				first, err := cajun.First(p, "payment", charge, stop)
				return errors.Join(err, setEnd(p, first))
			}, mode)
			if when > 0 {
				s.want(t, 3*time.Second, map[string]int{"charge": 1})
			}
			if when == 2 {
				c.Kill(0)
				time.Sleep(time.Minute)
				c.Restart(0)
			}
			answer(t, pid, true)
			if first := await(t, pid, "end").GetNumberValue(); first != 1 || s.count("charge") != min(when, 1) {
				t.Fatalf("case %d: branch %v was first, after %d attempts of the payment", i, first, s.count("charge"))
			}
			c.Kill(0)
		}
	})
}

// TestFirstAfterAFailure lets one step fail beside a slow one. First still notices its other branch at once.
func TestFirstAfterAFailure(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		_, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "work", func(p *process) error {
				return cajun.All(p, "both", 0, func(p *process) error { return s.slow(p, "model", 4*time.Minute) },
					func(p *process) error { return s.failing(p, "tool", 1, time.Hour) })
			}, stopped)
			return errors.Join(err, s.note(p, "end"))
		}, mode)
		s.want(t, 5*time.Second, map[string]int{"tool": 1})
		answer(t, pid, true)
		s.want(t, 5*time.Second, map[string]int{"end": 1})
		s.want(t, 2*time.Hour, map[string]int{"model": 0, "tool": 1})
	})
}

// TestStopInARunThatGoesOn stores the stop before the pause of the payment ends. The actor is then busy, so the wait sees the stop late.
func TestStopInARunThatGoesOn(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		slowly := func(takes time.Duration) func(*order, context.Context, *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
			return func(o *order, ctx context.Context, r *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
				time.Sleep(takes)
				return o.Approve(ctx, r)
			}
		}
		c := harness.Start(t, 1, mode, cajun.HostWithState(orders, newOrder, cajun.Handle(approve, slowly(100*time.Millisecond)),
			cajun.Handle(signal, slowly(5*time.Second)), cajun.HandleProcess(fulfil, func(p *process, _ *wrapperspb.Int64Value) error {
				return cajun.All(p, "both", 0, func(p *process) error { return s.slow(p, "model", 20*time.Second) }, func(p *process) error {
					_, err := cajun.First(p, "pay", func(p *process) error { return s.failing(p, "charge", 1, 10*time.Second) }, stopped)
					return errors.Join(err, s.note(p, "end"))
				})
			})))
		pid := cajun.NewPid(c.Client(), orders, "17")
		begin(t, pid, 1)
		s.want(t, 8*time.Second, map[string]int{"charge": 1})
		var calls errgroup.Group
		calls.Go(func() error { _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); return err })
		time.Sleep(50 * time.Millisecond)
		calls.Go(func() error { _, err := signal.Call(t.Context(), pid, wrapperspb.Bool(true)); return err })
		if err := calls.Wait(); err != nil {
			t.Fatal(err)
		}
		s.want(t, time.Minute, map[string]int{"charge": 1, "end": 1})
	})
}

// TestRenamedStepBesideADueAttempt has one branch that returns, one whose attempt is held back for that, and one at a renamed step.
func TestRenamedStepBesideADueAttempt(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		name := new(atomic.Value)
		name.Store("limit")
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "work", func(p *process) error { return s.failing(p, "charge", 9, time.Minute) },
				func(p *process) error { p.Sleep("stop", 30*time.Second); return nil },
				func(p *process) error { p.Sleep(name.Load().(string), day); return nil })
			return err
		}, mode)
		s.want(t, 5*time.Second, map[string]int{"charge": 1})
		c.Kill(0)
		name.Store("deadline")
		time.Sleep(2 * time.Minute)
		c.Restart(0)
		harness.Until(t, time.Minute, "the stop", func() bool { return strings.Contains(failure(t, c, pid), `comes to the Sleep "deadline"`) })
		s.want(t, 0, map[string]int{"charge": 1})
	})
}
