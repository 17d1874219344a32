package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// This file has deployments and crashes after which a process could repeat an effect, or lose the steps behind it.

// queuesOfMethods returns the options of a method without a queue, with one, and with a rate.
func queuesOfMethods() map[string]cajun.MethodOptions {
	return map[string]cajun.MethodOptions{
		"plain": {},
		"queue": {Queue: new(cajun.QueueOptions)},
		"rate":  {Queue: &cajun.QueueOptions{Rate: 10, Per: time.Second}},
	}
}

// lengthy runs a step that has its effect at once, and returns a minute later.
func (s *services) lengthy(p *process, name string) error {
	return p.Step(name, func(ctx context.Context, key string) error {
		s.call(name, key)
		select {
		case <-time.After(time.Minute):
		case <-ctx.Done():
		}
		return ctx.Err()
	})
}

// wantStop waits until the process of order 17 has stopped at a difference in its code, with all these texts in its reason.
func wantStop(t *testing.T, c *harness.World, texts ...string) {
	t.Helper()
	wantStopOf(t, c, orders, "17", texts...)
}

// wantStopOf is wantStop for any actor.
func wantStopOf(t *testing.T, c *harness.World, kind *cajun.Kind, key string, texts ...string) {
	t.Helper()
	var reason string
	harness.Until(t, time.Minute, "the stop", func() bool {
		reason = failureIn(t, c, kind, key)
		return strings.Contains(reason, "has stopped, because its code differs")
	})
	for _, text := range texts {
		if !strings.Contains(reason, text) {
			t.Errorf("the reason lacks %s: %s", text, reason)
		}
	}
}

// TestContinueBeforeStoredSteps lowers the number of payments before Continue from 6 to 2, while a process waits behind them.
func TestContinueBeforeStoredSteps(t *testing.T) {
	loops := map[string]func(*process, []func(*process) error) error{
		"loop": func(p *process, payments []func(*process) error) error {
			for _, pay := range payments {
				if err := pay(p); err != nil {
					return err
				}
			}
			return nil
		},
		"All": func(p *process, payments []func(*process) error) error { return cajun.All(p, "all", 1, payments...) },
	}
	for name, loop := range loops {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				var rounds atomic.Int64
				rounds.Store(6)
				c := harness.Start(t, 1, mode, host(func(p *process, first *wrappedInt) error {
					if first.GetValue() > 0 {
						return s.note(p, "next round")
					}
					var payments []func(*process) error
					for i := range rounds.Load() {
						payments = append(payments, func(p *process) error { return s.note(p, fmt.Sprint("pay ", i)) })
					}
					if err := loop(p, payments); err != nil {
						return err
					}
					if len(payments) == 6 {
						p.Sleep("pause", time.Minute)
					}
					return p.Continue(number(int64(len(payments))))
				}))
				begin(t, cajun.NewPid(c.Client(), orders, "17"), 0)
				time.Sleep(time.Second)

				rounds.Store(2)
				c.Crash(0)
				s.want(t, 2*time.Minute, map[string]int{"next round": 0})
				wantStop(t, c, `"pay 2"`)

				rounds.Store(6)
				s.want(t, 2*time.Minute, map[string]int{"next round": 1, "pay 2": 1})
			})
		})
	}
}

// TestRollbackDuringRetry goes back to code with another step, while the new one is retried.
func TestRollbackDuringRetry(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var isBack atomic.Bool
		c, _ := startOne(t, func(p *process) error {
			if err := s.note(p, "reserve"); err != nil {
				return err
			}
			if !isBack.Load() {
				return s.failing(p, "pay", 1, 10*time.Second)
			}
			return s.note(p, "charge")
		}, mode)
		time.Sleep(time.Second)

		isBack.Store(true)
		c.Crash(0)
		s.want(t, 20*time.Second, map[string]int{"pay": 1, "charge": 0})
		wantStop(t, c, `"pay"`, `"charge"`)

		isBack.Store(false)
		s.want(t, guarantee.DefaultOneWayMaxBackoff, map[string]int{"pay": 2, "charge": 0})
	})
}

// TestRenameAfterCrashInFirstAttempt replaces a step that may have had its effect, but has neither a result nor a failure.
func TestRenameAfterCrashInFirstAttempt(t *testing.T) {
	for name, options := range queuesOfMethods() {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				var isDeployed atomic.Bool
				c := startWith(t, options, func(p *process) error {
					p.Sleep("trial", 30*time.Second)
					if isDeployed.Load() {
						return s.note(p, "pay")
					}
					return s.lengthy(p, "charge")
				}, mode)
				harness.Until(t, time.Minute, "the charge", func() bool { return s.count("charge") == 1 })

				c.Kill(0)
				isDeployed.Store(true)
				c.Restart(0)
				s.want(t, time.Minute, map[string]int{"pay": 0})
				wantStop(t, c, `"charge"`, `"pay"`)
			})
		})
	}
}

// sender and requester have methods like those of generated Pids.
type (
	sender struct {
		cajun.Pid
		method *cajun.OneWay[*wrappedInt]
	}
	requester struct {
		cajun.Pid
		method *cajun.Method[*wrappedInt, *wrappedInt]
	}
)

func (p sender) Fulfil(ctx context.Context, n *wrappedInt) error { return p.method.Send(ctx, p.Pid, n) }

func (p requester) Book(ctx context.Context, n *wrappedInt) (*wrappedInt, error) {
	return p.method.Call(ctx, p.Pid, n)
}

// TestUnscheduleAfterCrashAndMove crashes in the first attempt. The queue is paused, and the move forgets the crash.
func TestUnscheduleAfterCrashAndMove(t *testing.T) {
	for _, name := range []string{"queue", "rate"} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				kind := &cajun.Kind{Name: orders.Name, Delivery: guarantee.ExactlyOnce, Shards: 1}
				method := cajun.NewOneWay[*wrappedInt](kind, "Fulfil", queuesOfMethods()[name])
				c := harness.Start(t, 1, mode, cajun.HostWithState(kind, newOrder, cajun.HandleProcess(method, func(p *process, _ *wrappedInt) error {
					return errors.Join(s.lengthy(p, "charge"), s.note(p, "deliver"))
				})))
				pid := sender{cajun.NewPid(c.Client(), kind, "17"), method}
				c.Must(cajun.Schedule(t.Context(), pid.Fulfil, number(1), cajun.Timer{Name: "renewal", After: time.Second}))
				s.want(t, 5*time.Second, map[string]int{"charge": 1})

				c.Must(cajun.QueueOf(pid.Fulfil).Pause(t.Context()))
				c.Crash(0)
				time.Sleep(20 * time.Second)
				c.Must(c.Node(0).Drain(t.Context()))
				c.Must(c.Node(0).Close())
				c.Restart(0)

				c.Must(cajun.Unschedule(t.Context(), pid, "renewal"))
				c.Must(cajun.QueueOf(pid.Fulfil).Resume(t.Context()))
				s.want(t, 2*time.Minute, map[string]int{"deliver": 1})
			})
		})
	}
}

// TestCancelBehindResentProcess crashes in the first attempt. A resent dead letter then takes the first place in the paused queue.
func TestCancelBehindResentProcess(t *testing.T) {
	for _, name := range []string{"queue", "rate"} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				kind := &cajun.Kind{Name: orders.Name, Delivery: guarantee.ExactlyOnce, Shards: 1}
				options := cajun.MethodOptions{Process: true, Queue: queuesOfMethods()[name].Queue, Retry: guarantee.RetryPolicy{MaxAttempts: 2}}
				method := cajun.NewMethod[*wrappedInt, *wrappedInt](kind, "Book", options)
				book := replying(func(p *process, n int64) (int64, error) {
					switch {
					case n == 1 && s.count("charge") == 0:
						panic("a bug")
					case n == 1:
						p.Sleep("wait", time.Hour)
						return 0, nil
					}
					p.Compensate(func(p *process) error { return s.note(p, "refund") })
					return 0, s.lengthy(p, "charge")
				})
				c := harness.Start(t, 1, mode, cajun.HostWithState(kind, newOrder, cajun.HandleProcessWithReply(method, book.run)))
				pid := requester{cajun.NewPid(c.Client(), kind, "17"), method}
				later(t.Context(), pid.Book, 1)()
				later(t.Context(), pid.Book, 2)
				s.want(t, 5*time.Second, map[string]int{"charge": 1})

				c.Must(cajun.QueueOfCall(pid.Book).Pause(t.Context()))
				c.Crash(0)
				c.Must(c.Client().Resend(t.Context(), letter(t, c)))
				time.Sleep(5 * time.Second)

				c.Must(cajun.Cancel(t.Context(), pid.Book))
				c.Must(cajun.QueueOfCall(pid.Book).Resume(t.Context()))
				s.want(t, time.Minute, map[string]int{"charge": 1, "refund": 1})
			})
		})
	}
}
