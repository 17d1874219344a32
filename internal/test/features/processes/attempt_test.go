package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestGiveUp has a step and a turn that give up after some attempts and some time, with a crash between them.
func TestGiveUp(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			hotel := p.Step("hotel", func(ctx context.Context, key string) error {
				if a := cajun.AttemptFrom(ctx); a.Elapsed > time.Hour {
					return cajun.Final(fmt.Errorf("%v after %v", a.Number >= s.call("hotel", key), a.Elapsed.Truncate(time.Hour)))
				}
				s.call("hotel", key)
				return errors.New("away")
			})
			turn := p.Turn("book", func(ctx context.Context, _ *order) error {
				if a := cajun.AttemptFrom(ctx); s.call("book", "") == 3 {
					return cajun.Final(fmt.Errorf("attempt %d", a.Number))
				}
				return errors.New("not now")
			})
			return setEnd(p, fmt.Sprint(hotel, ", ", turn))
		}, mode)
		c.Advance(30 * time.Minute)
		c.Crash(0)
		c.Advance(40 * time.Minute)
		if got := await(t, pid, "end").GetStringValue(); got != "unknown: true after 1h0m0s, unknown: attempt 3" {
			t.Error(got)
		}
	})
}

// TestStepIgnoresContext has a step that does not return at its timeout. Its late result must not count.
func TestStepIgnoresContext(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		late := make(chan bool)
		c, pid := startOne(t, func(p *process) error {
			n, err := cajun.Step(p, "fetch", func(ctx context.Context, _ string) (int, error) {
				<-late
				return cajun.AttemptFrom(ctx).Number, nil
			})
			return errors.Join(err, setEnd(p, n))
		}, mode)
		time.Sleep(5 * time.Minute)
		harness.Until(t, time.Minute, "the failure", func() bool { return strings.Contains(failure(t, c, pid), "its timeout of 5m0s") })
		close(late)
		if got := await(t, pid, "end").GetNumberValue(); got != 2 {
			t.Errorf("the result is of attempt %v", got)
		}
	})
}

// TestStepCallsActors calls actors with the process as the caller, in a step and in a turn. Both have the cluster's time.
func TestStepCallsActors(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		c, pid := startOne(t, func(p *process) error {
			p.Sleep("night", day)
			call := func(ctx context.Context) error {
				if since := cajun.Now(ctx).Sub(p.Started()); since < day {
					return cajun.Final(fmt.Errorf("only %v have passed", since))
				}
				_, err := signal.Call(ctx, cajun.NewPid(p, orders, "18"), wrapperspb.Bool(true))
				return err
			}
			step := p.Step("step", func(ctx context.Context, key string) error { return call(cajun.WithIdempotencyKey(ctx, key)) })
			_ = p.Turn("undone", func(ctx context.Context, _ *order) error {
				return errors.Join(call(ctx), cajun.Final(errors.New("no")))
			})
			return setEnd(p, fmt.Sprint(step))
		}, mode)
		c.Advance(day + time.Second)
		got := await(t, pid, "end").GetStringValue()
		if n := stateOf(t, cajun.NewPid(c.Client(), orders, "18")).GetFields()["signals"].GetNumberValue(); n != 1 || got != "<nil>" {
			t.Errorf("%v calls have arrived, and the step has returned %s", n, got)
		}
	})
}

// TestCrashesAreAttempts kills the node during a step, until the step gives up. The next step begins with its first attempt.
func TestCrashesAreAttempts(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		begun := make(chan bool)
		c, pid := startOne(t, func(p *process) error {
			_ = p.Step("render", func(ctx context.Context, _ string) error {
				if cajun.AttemptFrom(ctx).Number == 3 {
					return cajun.Final(errors.New("too large"))
				}
				begun <- true
				<-ctx.Done()
				return ctx.Err()
			})
			return p.Turn("end", func(ctx context.Context, o *order) error { return o.set("end", cajun.AttemptFrom(ctx).Number) })
		}, mode)
		for range 3 {
			<-begun
			c.Crash(0)
		}
		if got := await(t, pid, "end").GetNumberValue(); got != 1 {
			t.Errorf("the next step has begun with attempt %v", got)
		}
	})
}

// TestRetriesAfterCrash lets the time jump at any moment between the failures of a process that was running at a crash. It must
// not miss a retry. The test needs real time for that.
func TestRetriesAfterCrash(t *testing.T) {
	thorough.Slow(t, "it takes a second or more")
	t.Parallel()
	begun := make(chan bool)
	var isFirst atomic.Bool
	c, _ := startOne(t, func(p *process) error {
		return p.Step("a", func(ctx context.Context, _ string) error {
			if !isFirst.Swap(true) {
				close(begun)
				<-ctx.Done()
			}
			return errors.New("away")
		})
	})
	<-begun
	c.Crash(0)
	c.Advance(day + time.Minute)
	letter(t, c)
}
