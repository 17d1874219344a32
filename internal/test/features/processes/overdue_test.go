package processes

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file tests that an attempt which is due begins, although its run never comes to rest.

// TestAttemptsOfABusyActor has an actor whose turns wake the waits of its process all the time.
func TestAttemptsOfABusyActor(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		kind := &cajun.Kind{Name: orders.Name, Delivery: guarantee.ExactlyOnce}
		run := cajun.NewOneWay[*wrapperspb.Int64Value](kind, "Fulfil", cajun.MethodOptions{})
		tell := cajun.NewOneWay[*wrapperspb.Int64Value](kind, "Tell", cajun.MethodOptions{})
		work := cajun.NewMethod[*wrapperspb.BoolValue, *wrapperspb.BoolValue](kind, "Work", cajun.MethodOptions{})
		c := harness.Start(t, 1, mode, cajun.HostWithState(kind, newOrder,
			cajun.Handle(work, func(o *order, ctx context.Context, r *wrapperspb.BoolValue) (*wrapperspb.BoolValue, error) {
				time.Sleep(20 * time.Millisecond)
				return r, errors.Join(tell.Send(ctx, cajun.NewPid(o.self, kind, "18"), wrapperspb.Int64(1)), o.set("n", o.number("n")+1))
			}),
			cajun.HandleProcess(tell, func(*process, *wrapperspb.Int64Value) error { return nil }),
			cajun.HandleProcess(run, func(p *process, _ *wrapperspb.Int64Value) error {
				p.Sleep("begin", time.Second)
				_, err := cajun.First(p, "work", func(p *process) error { return s.failing(p, "tool", 1, time.Second) }, stopped)
				return err
			})))
		pid := cajun.NewPid(c.Client(), kind, "17")
		began := time.Now()
		if err := run.Send(t.Context(), pid, wrapperspb.Int64(1)); err != nil {
			t.Fatal(err)
		}
		var callers sync.WaitGroup
		defer callers.Wait()
		for range 3 {
			callers.Go(func() {
				for time.Since(began) < 6*time.Second {
					if _, err := work.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
						t.Error(err)
						return
					}
				}
			})
		}
		s.want(t, 5*time.Second, map[string]int{"tool": 2})
	})
}

// TestRetryBesideALoop has another branch that never ends.
func TestRetryBesideALoop(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		for _, polls := range []bool{false, true} {
			s := newServices()
			startOne(t, func(p *process) error {
				_, err := cajun.First(p, "work", func(p *process) error {
					return s.failing(p, "tool", 1, time.Second)
				}, func(p *process) (err error) {
					for i := 0; err == nil; i++ {
						if polls {
							err = s.slow(p, fmt.Sprint("poll ", i), 5*time.Second)
						} else {
							p.Sleep(fmt.Sprint("pause ", i), 150*time.Millisecond)
						}
					}
					return err
				})
				return err
			}, mode)
			s.want(t, 7*time.Second, map[string]int{"tool": 2})
		}
	})
}

// TestEndOfAWaitInABranch lets one of two inner branches of a branch end. The other branch goes on soon.
func TestEndOfAWaitInABranch(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		startOne(t, func(p *process) error {
			_, err := cajun.First(p, "work", func(p *process) error { return errors.Join(s.slow(p, "one", 2*time.Second), s.note(p, "two")) },
				func(p *process) error {
					return cajun.All(p, "both", 0, pausing("short", time.Second), func(p *process) error { return s.slow(p, "slow", time.Minute) })
				})
			return err
		}, mode)
		s.want(t, 2500*time.Millisecond, map[string]int{"two": 1})
	})
}

// TestCrashAfterResend cuts the first attempt after Resend, when another step has failed again. The old failures do not come back.
func TestCrashAfterResend(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c := startWith(t, limit(3), func(p *process) error {
			return cajun.All(p, "both", 0, func(p *process) error { return s.failing(p, "other", 2, time.Hour) }, func(p *process) error {
				return p.Step("tool", func(ctx context.Context, key string) error {
					switch s.call("tool", key) {
					case 4:
						<-ctx.Done()
						return ctx.Err()
					case 5:
						return nil
					}
					return errBusy
				})
			})
		}, mode)
		if err := c.Client().Resend(t.Context(), letter(t, c)); err != nil {
			t.Fatal(err)
		}
		s.want(t, 3*time.Second, map[string]int{"tool": 4, "other": 2})
		c.Crash(0)
		s.want(t, time.Minute, map[string]int{"tool": 5, "other": 2})
	})
}
