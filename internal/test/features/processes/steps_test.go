package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestParallelSteps has steps in several branches, one of which fails at first. That failure must not begin a compensation.
func TestParallelSteps(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		_, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			p.Compensate(func(p *process) error { return s.note(p, "compensate") })
			var results [10]string
			if err := cajun.All(p, "parts", 0, each(len(results), func(p *process, i int) (err error) {
				results[i], err = cajun.Step(p, fmt.Sprint("part ", i), func(_ context.Context, key string) (string, error) {
					if s.call(fmt.Sprint("part ", i), key) == 1 && i == 3 {
						return "", errors.New("not now")
					}
					return fmt.Sprint(i), nil
				})
				return err
			})...); err != nil {
				return err
			}
			return setEnd(p, fmt.Sprint(results))
		}, cajun.WithProcessReplay(false))
		if got := await(t, pid, "end").GetStringValue(); got != "[0 1 2 3 4 5 6 7 8 9]" {
			t.Error(got)
		}
		if s.count("compensate") != 0 || s.count("part 3") != 2 {
			t.Errorf("calls: %v", s.calls)
		}
	})
}

// TestMistakes has processes whose code must be corrected. They become dead letters at once, and the actor goes on.
func TestMistakes(t *testing.T) {
	t.Parallel()
	nothing := func(context.Context, string) error { return nil }
	for want, f := range map[string]func(p *process) error{
		`two steps have the name "x"`: func(p *process) error { _ = p.Step("x", nothing); return p.Step("x", nothing) },
		"inside of a step": func(p *process) error {
			return p.Turn("outer", func(context.Context, *order) error { return p.Step("inner", nothing) })
		},
		`"inner" begins`: func(p *process) error {
			cajun.Wait(p, "outer", day, func(*order) (bool, bool) { return true, p.Step("inner", nothing) == nil })
			return nil
		},
		"changed the state of the actor": func(p *process) error {
			cajun.Wait(p, "outer", day, func(o *order) (bool, bool) { _ = o.set("x", 1); return false, false })
			return nil
		},
		"has 4194305 bytes, at most 4194304": func(p *process) error {
			_, err := cajun.Step(p, "x", func(context.Context, string) (string, error) { return strings.Repeat("x", 4<<20-1), nil })
			return err
		},
		"cannot be encoded": func(p *process) error {
			_, err := cajun.Step(p, "x", func(context.Context, string) (any, error) { return func() {}, nil })
			return err
		},
		"give First at least one": func(p *process) error { _, err := cajun.First(p, "first"); return err },
		"use 1 to 256 bytes":      func(p *process) error { return p.Step(strings.Repeat("n", 257), nothing) },
		"no luck":                 func(*process) error { return cajun.Final(errors.New("no luck")) },
	} {
		t.Run(want, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error { return f(p) })
				if l := letter(t, c); l.Attempts != 1 || !strings.Contains(l.Reason, want) {
					t.Errorf("%d attempts: %s", l.Attempts, l.Reason)
				}
				if s := stateOf(t, pid); len(s.GetFields()) > 0 {
					t.Errorf("the state is %v", s)
				}
			})
		})
	}
}

// TestFinalError checks that all runs get the same error from a step, with its code and text.
func TestFinalError(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var mu sync.Mutex
		seen := make(map[string]int)
		s := newServices()
		_, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			err := p.Step("charge", func(_ context.Context, key string) error {
				s.call("charge", key)
				return fmt.Errorf("the bank: %w", cajun.Final(connect.NewError(connect.CodePermissionDenied, "declined")))
			})
			turn := p.Turn("refused", func(_ context.Context, o *order) error { _ = o.set("x", 1); return cajun.Final(errors.New("no")) })
			mu.Lock()
			seen[fmt.Sprint(connect.CodeOf(err), err, turn)]++
			mu.Unlock()
			return setEnd(p, 1)
		})
		await(t, pid, "end")
		harness.Until(t, time.Minute, "three runs", func() bool {
			mu.Lock()
			defer mu.Unlock()
			return seen["permission_denied permission_denied: the bank: declined unknown: no"] >= 2
		})
		if len(seen) != 1 || s.count("charge") != 1 || stateOf(t, pid).GetFields()["x"] != nil {
			t.Errorf("errors %v, calls %v, state %v", seen, s.calls, stateOf(t, pid))
		}
	})
}

// TestStepTimeout checks that the context of a step ends after the timeout of the method.
func TestStepTimeout(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: "shop.v1.Quick", Delivery: orders.Delivery}
		quick := cajun.NewOneWay[*wrapperspb.Int64Value](kind, "Quick", cajun.MethodOptions{Timeout: 50 * time.Millisecond})
		ended := make(chan error, 10)
		c := harness.Start(t, 1, cajun.HostWithState(kind, newOrder, cajun.HandleProcess(quick,
			func(p *process, _ *wrapperspb.Int64Value) error {
				return p.Step("x", func(ctx context.Context, _ string) error {
					<-ctx.Done()
					ended <- ctx.Err()
					return nil
				})
			})))
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute) // the timeout of the method is also that of the call
		defer cancel()
		if err := quick.Send(ctx, cajun.NewPid(c.Client(), kind, "a"), wrapperspb.Int64(1)); err != nil {
			t.Fatal(err)
		}
		if err := <-ended; !errors.Is(err, context.DeadlineExceeded) {
			t.Error(err)
		}
	})
}

// TestReplay shows that tests find code that relies on the memory of a run.
func TestReplay(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		for replay, want := range map[bool]string{false: "receipt 42", true: "receipt "} {
			_, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
				var id string
				if err := p.Step("charge", func(context.Context, string) error { id = "42"; return nil }); err != nil {
					return err
				}
				return setEnd(p, "receipt "+id)
			}, cajun.WithProcessReplay(replay))
			if got := await(t, pid, "end").GetStringValue(); got != want {
				t.Errorf("replay %v: got %q", replay, got)
			}
		}
	})
}

// TestPanic checks that a panic is a failure of the run, also in the step of a branch.
func TestPanic(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		_, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			_ = cajun.All(p, "all", 0, func(p *process) error {
				return p.Step("x", func(_ context.Context, key string) error {
					if s.call("x", key) == 1 {
						panic("in a step")
					}
					return nil
				})
			})
			if s.call("top", "") < 4 {
				panic("at the top")
			}
			return setEnd(p, 1)
		})
		await(t, pid, "end")
	})
}
