package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// each returns n branches.
func each(n int, f func(p *process, i int) error) (branches []func(*process) error) {
	for i := range n {
		branches = append(branches, func(p *process) error { return f(p, i) })
	}
	return branches
}

func TestAllWithLimit(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var running, most atomic.Int32
		c, pid := startOne(t, func(p *process) error {
			squares := make([]int, 50)
			err := cajun.All(p, "squares", 4, each(len(squares), func(p *process, i int) (err error) {
				p.Sleep(fmt.Sprint("pause ", i), time.Duration(i%3)*time.Second/2)
				squares[i], err = cajun.Step(p, fmt.Sprint("square ", i), func(_ context.Context, key string) (int, error) {
					most.Store(max(most.Load(), running.Add(1)))
					defer running.Add(-1)
					time.Sleep(time.Duration(1+i) * 7 * time.Millisecond)
					if s.call(fmt.Sprint(i), key) == 1 && i%7 == 0 {
						return 0, errBusy
					}
					return i * i, nil
				})
				return err
			})...)
			sum := 0
			for _, n := range squares {
				sum += n
			}
			return errors.Join(err, setEnd(p, sum))
		}, mode)
		time.Sleep(3 * time.Second)
		c.Crash(0)
		if got := await(t, pid, "end").GetNumberValue(); got != 40425 || most.Load() > 4 || most.Load() < 2 {
			t.Errorf("the sum is %v, and %d steps have run at once", got, most.Load())
		}
	})
}

// TestSlowBranch has slow code between two steps, while another branch only waits.
func TestSlowBranch(t *testing.T) {
	for name, run := range map[string]func(*process, ...func(*process) error) error{
		"All": func(p *process, all ...func(*process) error) error { return cajun.All(p, "all", 0, all...) },
		"First": func(p *process, all ...func(*process) error) error {
			_, err := cajun.First(p, "first", all...)
			return err
		},
	} {
		t.Run(name, func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				_, pid := startOne(t, func(p *process) error {
					return run(p, stopped, func(p *process) error {
						err := d.step(p, "a", 0)
						time.Sleep(10 * time.Second)
						return errors.Join(err, d.step(p, "b", 0))
					})
				}, mode)
				d.want(t, 11*time.Second, "a, b")
				answer(t, pid, true)
				d.want(t, time.Minute, "a, b")
			})
		})
	}
}

// TestNewStepInBranchOfAll adds a step in the past of one branch, and in the future of another. Only a new version lets the process go on.
func TestNewStepInBranchOfAll(t *testing.T) {
	for version := range uint32(2) {
		t.Run(fmt.Sprint(version), func(t *testing.T) {
			inBothModes(t, func(t *testing.T, mode cajun.Option) {
				d := new(diary)
				var isNew atomic.Bool
				c, pid, deploy := startDeploying(t, func(p *process) error {
					return cajun.All(p, "all", 1, each(2, func(p *process, i int) (err error) {
						if isNew.Load() && p.Version() == int(version) {
							err = d.step(p, fmt.Sprint("fee ", i), 0)
						}
						err = errors.Join(err, d.step(p, fmt.Sprint("charge ", i), 0))
						p.Sleep(fmt.Sprint("pause ", i), 30*time.Second)
						return err
					})...)
				}, mode)
				d.want(t, 5*time.Second, "charge 0")
				isNew.Store(true)
				deploy(version)
				if version == 0 {
					d.want(t, 2*time.Minute, "charge 0")
					wantStop(t, c, `comes to the Step "fee 0" in branch 0 of "all"`)
					return
				}
				begin(t, pid, 2)
				d.want(t, 3*time.Minute, "charge 0, charge 1, fee 0, charge 0, fee 1, charge 1")
			})
		})
	}
}

// TestBranchWithProcessFromOutside ignores the parameters of its branches. Its step and its compensation still belong to the branch.
func TestBranchWithProcessFromOutside(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, pid := startOne(t, func(p *process) error {
			_, err := cajun.First(p, "outer", func(*process) error {
				return cajun.All(p, "inner", 0, func(*process) error { return d.book(p, "hotel", time.Minute) })
			}, func(*process) error { p.Sleep("limit", time.Second); return nil })
			return errors.Join(err, d.step(p, "end", 0))
		}, mode)
		d.want(t, 2*time.Minute, "undo hotel, end")
		wantNoProcess(t, c, pid)
	})
}

// TestResendAfterAll lets the branches go on that a failure has cancelled.
func TestResendAfterAll(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			return cajun.All(p, "all", 0, func(p *process) error { p.Sleep("pause", 20*time.Second); return d.step(p, "other", 0) },
				func(p *process) error {
					return p.Step("charge", func(_ context.Context, key string) error {
						if s.call("charge", key) == 1 {
							return cajun.Final(errBusy)
						}
						return nil
					})
				})
		}, mode)
		l := letter(t, c)
		d.want(t, time.Minute, "")
		if err := c.Client().Resend(t.Context(), l); err != nil {
			t.Fatal(err)
		}
		d.want(t, time.Minute, "other")
		wantNoProcess(t, c, pid)
	})
}

func TestMistakesWithAll(t *testing.T) {
	for want, code := range map[string]func(*process) error{
		"Compensate is called in a goroutine of the program, or inside of a step": func(p *process) error {
			return p.Step("a", func(context.Context, string) error { p.Compensate(stopped); return nil })
		},
		"the limit of the step":   func(p *process) error { return cajun.All(p, "all", -1) },
		"the options of the step": func(p *process) error { return newServices().note(p.With(cajun.StepOptions{Timeout: -1}), "a") },
		"Continue has got":        func(p *process) error { return p.Continue(new(wrappedBool)) },
	} {
		t.Run(want, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				c, _ := startOne(t, code)
				if l := letter(t, c); !strings.Contains(l.Reason, want) {
					t.Errorf("the reason is %q", l.Reason)
				}
			})
		})
	}
}

func TestStepOptions(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		var lastID atomic.Uint64
		deaf := func(ctx context.Context, name string) error {
			if id := cajun.AttemptID(ctx); id <= lastID.Swap(id) {
				t.Errorf("the ID %d does not rise", id)
			}
			s.call(name, "")
			<-ctx.Done()
			return cajun.RetryIn(connect.NewError(connect.CodeUnavailable, "no answer").WithCause(errBusy), 2*time.Second)
		}
		c, pid := startOne(t, func(p *process) error {
			quick := p.With(cajun.StepOptions{Timeout: time.Second, Retry: guarantee.RetryPolicy{MaxAttempts: 3}})
			step := quick.Step("step", func(ctx context.Context, _ string) error { return deaf(ctx, "step") })
			turn := quick.Turn("turn", func(ctx context.Context, _ *order) error { return deaf(ctx, "turn") })
			return errors.Join(s.failing(p, "other", 4, time.Second), setEnd(p, fmt.Sprint(connect.CodeOf(step), errors.Is(step, errBusy), turn != nil)))
		}, mode)
		s.want(t, 1500*time.Millisecond, map[string]int{"step": 1})
		c.Crash(0)
		if got := await(t, pid, "end").GetStringValue(); got != "unavailable true true" {
			t.Errorf("the code has got %q", got)
		}
		s.want(t, 0, map[string]int{"step": 3, "turn": 3, "other": 5})
	})
}

// TestContinue checks that a process keeps its place, and that its steps get new keys.
func TestContinue(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		c, pid := start(t, func(p *process, n *wrappedInt) error {
			p.Compensate(func(p *process) error { return d.step(p, "undo", 0) })
			err := p.Step("round", func(_ context.Context, key string) error { d.write(fmt.Sprint(n.GetValue()), key); return nil })
			p.Sleep("pause", time.Second)
			if err != nil || n.GetValue()%10 == 2 {
				return err
			}
			return p.Continue(number(n.GetValue() + 1))
		}, mode)
		begin(t, pid, 11)
		time.Sleep(1500 * time.Millisecond)
		c.Kill(c.Owner(pid))
		d.want(t, time.Minute, "4200, 4201, 4202, 11, 12")
		wantNoProcess(t, c, pid)
	})
}

// TestWaitsAfterContinue changes the state while the commit of a continuation is on its way.
func TestWaitsAfterContinue(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		d := new(diary)
		_, pid := start(t, func(p *process, n *wrappedInt) error {
			seen := n.GetValue() % 4200
			cajun.Wait(p, "message", day, func(o *order) (bool, bool) { return true, o.number("signals") > float64(seen) })
			if err := d.step(p, fmt.Sprint(seen), 0); err != nil {
				return err
			}
			return p.Continue(number(seen + 1))
		}, mode, cajun.WithState(slowRemovals()))
		time.Sleep(5 * time.Second)
		if _, err := signal.Call(t.Context(), pid, new(wrappedBool)); err != nil {
			t.Fatal(err)
		}
		time.Sleep(500 * time.Millisecond)
		answer(t, pid, true)
		d.want(t, time.Minute, "0")
	})
}

// slowRemovals returns a store that takes a second for the commits that remove steps.
func slowRemovals() state.Store {
	return statetest.Wrap(memstate.New(), statetest.Hooks{Before: func(_ context.Context, call statetest.Call) error {
		if len(call.Commits) > 0 && len(call.Commits[0].DeletePrefixes) > 0 {
			time.Sleep(time.Second)
		}
		return nil
	}})
}
