package processes

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestKeepInTurn checks that a Turn commits once with its kept error, and that each run of the workflow gets that error.
func TestKeepInTurn(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		_, pid := startOne(t, func(p *process) error {
			err := p.Turn("count", func(_ context.Context, o *order) error {
				return errors.Join(o.set("count", o.number("count")+1), cajun.Keep(connect.NewError(connect.CodeOutOfRange, "refused")))
			})
			return setEnd(p, fmt.Sprint(err))
		}, mode)
		if end := await(t, pid, "end").GetStringValue(); end != "out_of_range: refused" {
			t.Errorf("the workflow has got %q", end)
		}
		if count := stateOf(t, pid).GetFields()["count"].GetNumberValue(); count != 1 {
			t.Errorf("the count is %v", count)
		}
	})
}

// TestStepInterceptorDecidesNoKeep has an interceptor that rewords errors, and that keeps the changes of a Turn that has panicked.
func TestStepInterceptorDecidesNoKeep(t *testing.T) {
	reword := cajun.WithSteps(func(ctx context.Context, _ cajun.Call, next func(context.Context) error) (err error) {
		defer func() {
			if recover() != nil {
				err = cajun.Keep(errors.New("recovered"))
			}
		}()
		if err := next(ctx); err != nil {
			return fmt.Errorf("reworded: %v", err)
		}
		return nil
	})
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		var attempts atomic.Int32
		_, pid := startOne(t, func(p *process) error {
			err := p.Turn("count", func(_ context.Context, o *order) error {
				err := o.set("count", o.number("count")+1)
				if attempts.Add(1) == 1 {
					panic("broken")
				}
				return errors.Join(err, cajun.Keep(errors.New("refused")))
			})
			return setEnd(p, fmt.Sprint(err))
		}, cajun.Options(mode, reword))
		end := await(t, pid, "end").GetStringValue()
		count := stateOf(t, pid).GetFields()["count"].GetNumberValue()
		if !strings.Contains(end, "reworded: refused") || count != 1 || attempts.Load() != 2 {
			t.Errorf("the workflow has got %q after %d attempts, and the count is %v", end, attempts.Load(), count)
		}
	})
}

// TestErrorOfOtherServiceInReply checks that workflows can read the error of another service, and that their reply marks it as private.
func TestErrorOfOtherServiceInReply(t *testing.T) {
	inBothModes(t, func(t *testing.T, mode cajun.Option) {
		c := startAgents(t, ask, func(p *process, _ int64) (int64, error) {
			err := p.Step("charge", func(context.Context, string) error {
				return cajun.Final(connect.NewError(connect.CodeResourceExhausted, "secret").WithRemote())
			})
			if connect.CodeOf(err) != connect.CodeResourceExhausted {
				t.Errorf("the workflow has got %v", err)
			}
			return 0, err
		}, mode)

		pid := agent(c.Client(), "a")
		for _, call := range []func(context.Context, *wrappedInt) (*wrappedInt, error){pid.Research, pid.Plan} {
			_, err := call(t.Context(), number(1))
			e, _ := errors.AsType[*connect.Error](err)
			if !e.IsRemote() || !rpc.HasForeignCode(e) || cajun.OutcomeOf(err) != guarantee.Answered {
				t.Errorf("a client would get %v", err)
			}
		}
	})
}
