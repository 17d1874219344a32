package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

var errBusy = errors.New("429")

// failing runs a step whose first attempts fail. A pause of 0 is that of the retry policy.
func (s *services) failing(p *process, name string, failures int, pause time.Duration) error {
	return p.Step(name, func(_ context.Context, key string) error {
		if s.call(name, key) <= failures {
			return cajun.RetryIn(errBusy, pause)
		}
		return nil
	})
}

// slow runs a step that takes this time. Only an attempt that is not cut counts as a call.
func (s *services) slow(p *process, name string, d time.Duration) error {
	return p.Step(name, func(ctx context.Context, key string) error {
		if !sleep.For(ctx, d) {
			return ctx.Err()
		}
		s.call(name, key)
		return nil
	})
}

// pages runs 8 steps of a second.
func (s *services) pages(p *process) (err error) {
	for i := 0; i < 8 && err == nil; i++ {
		err = s.slow(p, "page "+fmt.Sprint(i), time.Second)
	}
	return err
}

// want lets some time pass, and compares the calls of services.
func (s *services) want(t *testing.T, after time.Duration, calls map[string]int) {
	t.Helper()
	time.Sleep(after)
	for name, want := range calls {
		if got := s.count(name); got != want {
			t.Errorf("%s was called %d times, want %d", name, got, want)
		}
	}
}

// TestPauseBelongsToItsStep lets other branches go on, and wakes the process in each way. The step keeps its pause.
func TestPauseBelongsToItsStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return s.failing(p, "tool", 1, time.Hour) }, s.pages,
				func(p *process) error { p.Sleep("reminder", time.Minute); return s.note(p, "remind") },
				func(p *process) error { cajun.Wait(p, "approval", day, approved); return s.note(p, "thank") })
		}, mode)
		s.want(t, 3500*time.Millisecond, map[string]int{"tool": 1, "page 2": 1})
		if reason := failure(t, c, pid); reason != "tool: 429" {
			t.Errorf("while the others go on, operators see the failure %q", reason)
		}
		shown, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: "17"})
		if err != nil || time.Until(shown.GetProcesses()[0].GetNextRun().AsTime()).Round(time.Minute) != time.Hour {
			t.Errorf("operators see the processes %v (error %v)", shown.GetProcesses(), err)
		}
		c.Crash(0)
		s.want(t, 2*time.Minute, map[string]int{"tool": 1, "page 7": 1, "remind": 1})
		answer(t, pid, true)
		s.want(t, 57*time.Minute, map[string]int{"tool": 1, "thank": 1})
		s.want(t, 2*time.Minute, map[string]int{"tool": 2})
	})
}

func TestRetryBesideASlowStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, _ := startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return s.failing(p, "soon", 2, time.Second) },
				func(p *process) error { return s.failing(p, "late", 2, time.Hour) },
				func(p *process) error { return s.slow(p, "model", 4*time.Minute) })
		}, mode)
		s.want(t, time.Minute, map[string]int{"soon": 3, "late": 1, "model": 0})
		if err := change(t, c, adminv1.Process_STATUS_FAILING, adminv1.ProcessChange_PROCESS_CHANGE_RETRY); err != nil {
			t.Fatal(err)
		}
		s.want(t, time.Second, map[string]int{"late": 2}) // an operator ends one pause, and not the next one
		s.want(t, 10*time.Minute, map[string]int{"late": 2, "model": 1})
		if err := change(t, c, adminv1.Process_STATUS_FAILING, adminv1.ProcessChange_PROCESS_CHANGE_RETRY); err != nil {
			t.Fatal(err)
		}
		s.want(t, time.Second, map[string]int{"late": 3})
	})
}

func limit(attempts int) cajun.MethodOptions {
	return cajun.MethodOptions{Retry: guarantee.RetryPolicy{MaxAttempts: attempts}}
}

// startWith starts a process whose method has these options, on a cluster with one node.
func startWith(t *testing.T, options cajun.MethodOptions, f func(*process) error, mode cajun.Option) *harness.World {
	t.Helper()
	kind := &cajun.Kind{Name: orders.Name, Delivery: guarantee.ExactlyOnce}
	method := cajun.NewOneWay[*wrapperspb.Int64Value](kind, "Fulfil", options)
	c := harness.Start(t, 1, mode, cajun.HostWithState(kind, newOrder,
		cajun.HandleProcess(method, func(p *process, _ *wrapperspb.Int64Value) error { return f(p) })))
	if err := method.Send(t.Context(), cajun.NewPid(c.Client(), kind, "17"), wrapperspb.Int64(1)); err != nil {
		t.Fatal(err)
	}
	return c
}

// TestAttemptsCountPerStep has a limit of three. Neither the results nor the failures of other steps change the count of one.
func TestAttemptsCountPerStep(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c := startWith(t, limit(3), func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return s.failing(p, "tool", 5, 10*time.Second) }, s.pages,
				func(p *process) error { return s.failing(p, "early", 2, 3*time.Second) },
				func(p *process) error { return s.failing(p, "other", 2, 7*time.Second) },
				func(p *process) error { return s.failing(p, "late", 1, time.Hour) })
		}, mode)
		s.want(t, time.Minute, map[string]int{"tool": 3, "early": 3, "other": 3, "page 7": 1})
		dead := letter(t, c)
		if dead.Attempts != 3 || dead.Reason != "tool: 429" {
			t.Errorf("the dead letter has %d attempts, and the reason %q", dead.Attempts, dead.Reason)
		}
		if err := c.Client().Resend(t.Context(), dead); err != nil {
			t.Fatal(err)
		}
		s.want(t, time.Minute, map[string]int{"tool": 6, "late": 2})
	})
}

// TestRateCountsEachRetry has a rate of one run per minute. The retry would be due in the first run.
func TestRateCountsEachRetry(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		startWith(t, cajun.MethodOptions{Queue: &cajun.QueueOptions{Rate: 1, Per: time.Minute}}, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return s.failing(p, "tool", 1, time.Second) },
				func(p *process) error { return s.slow(p, "model", 10*time.Second) })
		}, mode)
		s.want(t, 50*time.Second, map[string]int{"tool": 1, "model": 1})
		s.want(t, 30*time.Second, map[string]int{"tool": 2})
	})
}

// TestQueueAdmitsRetryBesideStep has a step of five minutes beside two that fail. Their retries follow the rules of the queue.
func TestQueueAdmitsRetryBesideStep(t *testing.T) {
	for name, c := range map[string]struct {
		queue cajun.QueueOptions
		// closes is the pause of the whole queue. calls are those after 10 s, and after each further minute.
		closes time.Duration
		calls  []int
	}{
		"plain":  {calls: []int{4}},
		"rate":   {queue: cajun.QueueOptions{Rate: 1, Per: time.Minute}, calls: []int{2, 3, 4}},
		"closed": {closes: time.Minute, calls: []int{2, 4}},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				s := newServices()
				tool := func(name string) func(*process) error {
					return func(p *process) error {
						return p.Step(name, func(_ context.Context, key string) error {
							time.Sleep(time.Second)
							if s.call(name, key) > 1 {
								return nil
							} else if c.closes > 0 && name == "a" {
								return cajun.RetryAllIn(errBusy, c.closes)
							}
							return cajun.RetryIn(errBusy, time.Second)
						})
					}
				}
				startWith(t, cajun.MethodOptions{Queue: &c.queue}, func(p *process) error {
					return cajun.All(p, "all", 0, tool("a"), tool("b"), func(p *process) error { return s.slow(p, "model", 4*time.Minute) })
				}, mode)
				time.Sleep(10 * time.Second)
				for i, want := range c.calls {
					if got := s.count("a") + s.count("b"); got != want {
						t.Errorf("in minute %d, the tools have had %d calls, want %d", i, got, want)
					}
					time.Sleep(time.Minute)
				}
				s.want(t, 5*time.Minute, map[string]int{"a": 2, "b": 2, "model": 1})
			})
		})
	}
}

// TestOperatorKeepsTheCount ends one pause of two steps with a limit.
func TestOperatorKeepsTheCount(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c := startWith(t, limit(4), func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return s.failing(p, "a", 99, time.Minute) },
				func(p *process) error { return s.failing(p, "b", 99, time.Minute) })
		}, mode)
		s.want(t, 150*time.Second, map[string]int{"a": 3, "b": 3})
		if err := change(t, c, adminv1.Process_STATUS_FAILING, adminv1.ProcessChange_PROCESS_CHANGE_RETRY); err != nil {
			t.Fatal(err)
		}
		s.want(t, time.Second, map[string]int{"a": 4, "b": 4})
		s.want(t, time.Hour, map[string]int{"a": 4, "b": 4})
	})
}

// TestRetryHasFreshVariables uses up a variable in each attempt. No other step runs, so each attempt has a run of its own.
func TestRetryHasFreshVariables(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		startOne(t, func(p *process) error {
			isUsed := false
			return cajun.All(p, "all", 0, stopped, func(p *process) error {
				return p.Step("upload", func(_ context.Context, key string) error {
					if s.call(fmt.Sprint("used ", isUsed), key) > 3 {
						return nil
					}
					isUsed = true
					return cajun.RetryIn(errBusy, time.Millisecond)
				})
			})
		}, mode)
		s.want(t, time.Minute, map[string]int{"used false": 4, "used true": 0})
	})
}

// TestSlowCodeBesideAPause needs 300 ms between a wait and the next step.
func TestSlowCodeBesideAPause(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		_, pid := startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { return s.failing(p, "tool", 99, time.Hour) }, func(p *process) error {
				_ = stopped(p)
				time.Sleep(300 * time.Millisecond)
				return s.note(p, "end")
			})
		}, mode)
		s.want(t, time.Minute, map[string]int{"end": 0})
		answer(t, pid, true)
		s.want(t, time.Minute, map[string]int{"end": 1})
	})
}

// TestTooManyMessagesInATurn has a turn that no attempt can get through.
func TestTooManyMessagesInATurn(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		c, _ := startOne(t, func(p *process) error {
			return p.Turn("spawn", func(ctx context.Context, o *order) (err error) {
				for i := 0; i < 100 && err == nil; i++ {
					err = fulfil.Send(ctx, cajun.NewPid(o.self, orders, fmt.Sprint("child ", i)), wrapperspb.Int64(1))
				}
				return err
			})
		})
		if dead := letter(t, c); dead.Attempts != 1 || !strings.Contains(dead.Reason, "cajun.SendAll") {
			t.Errorf("the dead letter has %d attempts, and the reason %q", dead.Attempts, dead.Reason)
		}
	})
}
