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
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestLimits has processes that exceed a limit. Each becomes a dead letter at once, which says why, and the actor goes on.
func TestLimits(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	t.Parallel()
	for want, f := range map[string]func(p *process) error{
		"the process has 10000 steps": func(p *process) error {
			for i := range cajun.MaxSteps + 1 {
				p.Sleep(fmt.Sprint(i), 0)
			}
			return nil
		},
		"has 10000 steps": func(p *process) error { // none of them has a result
			return cajun.All(p, "all", 0, each(cajun.MaxSteps, func(p *process, i int) error { return busy(p, fmt.Sprint(i), time.Hour) })...)
		},
		"the turn cannot be stored": func(p *process) error {
			return p.Turn("x", func(_ context.Context, o *order) error { return o.set("x", strings.Repeat("x", 2<<20)) })
		},
	} {
		t.Run(want, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error { return f(p) }, cajun.WithProcessReplay(false))
				if l := letter(t, c); l.Attempts != 1 || !strings.Contains(l.Reason, want) {
					t.Errorf("%d attempts: %s", l.Attempts, l.Reason)
				}
				if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
					t.Errorf("the actor does not go on: %v", err)
				}
				if err := c.Client().Discard(t.Context(), letter(t, c)); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

// TestLargeState has a state that nearly fills a commit. Steps with large results, errors and waits fit beside it, and the
// call for which the waits wait must not fail.
func TestLargeState(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		large := strings.Repeat("x", 110_000)
		c, pid := start(t, func(p *process, _ *wrapperspb.Int64Value) error {
			if err := p.Turn("fill", func(_ context.Context, o *order) error { return o.set("x", strings.Repeat("x", 780_000)) }); err != nil {
				return err
			}
			got, err := cajun.Step(p, "result", func(context.Context, string) (string, error) { return large, nil })
			if err != nil || got != large {
				return cajun.Final(fmt.Errorf("the result has %d bytes, %w", len(got), err))
			}
			err = p.Step("error", func(context.Context, string) error { return cajun.Final(errors.New(strings.Repeat("e", 1<<20))) })
			if err == nil || len(err.Error()) < 10_000 {
				return cajun.Final(fmt.Errorf("the error is %w", err))
			}
			_ = cajun.All(p, "all", 0, each(4, func(p *process, i int) error {
				got, _ := cajun.Wait(p, fmt.Sprint("approval ", i), 30*day, func(o *order) (string, bool) {
					_, answered := approved(o)
					return large, answered
				})
				if got != large {
					t.Errorf("a wait returns %d bytes", len(got))
				}
				return nil
			})...)
			return p.Turn("empty", func(_ context.Context, o *order) error { return errors.Join(o.set("x", 1), o.set("end", 1)) })
		}, cajun.WithProcessReplay(false))
		harness.Until(t, time.Minute, "it waits", func() bool { return strings.Count(shown(t, c, pid), "approval") == 4 })
		if _, err := approve.Call(t.Context(), pid, wrapperspb.Bool(true)); err != nil {
			t.Fatal(err)
		}
		await(t, pid, "end")
	})
}

// TestMaxProcesses starts more processes than an actor may have. A failed one counts, because it can continue.
func TestMaxProcesses(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	harness.FakeTime(t, func(t *testing.T) {
		c, pid := start(t, func(p *process, r *wrapperspb.Int64Value) error {
			if r.GetValue() == 4200 {
				return cajun.Final(errors.New("declined"))
			}
			cajun.Wait(p, "approval", 30*day, approved)
			return nil
		}, cajun.WithProcessReplay(false))
		dead := letter(t, c)
		count := func() (n int) {
			r, err := extend.Engine(c.Client()).Admin().GetActor(t.Context(), &adminv1.GetActorRequest{Kind: orders.Name, Key: "17"})
			if err != nil {
				t.Fatal(err)
			}
			return len(r.GetProcesses())
		}
		for i := range int64(cajun.MaxProcesses + 10) {
			begin(t, pid, i)
		}
		harness.Until(t, time.Minute, "the actor is full", func() bool { return count() == cajun.MaxProcesses })
		if err := c.Client().Resend(t.Context(), dead); err != nil {
			t.Fatal(err)
		}
		if n := count(); n != cajun.MaxProcesses {
			t.Errorf("the actor has %d processes", n)
		}
	})
}
