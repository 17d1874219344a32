package processes

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// around is the body of an interceptor.
type around func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error)

func (f around) interceptor(next cajun.Invoker) cajun.Invoker {
	return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
		return f(ctx, call, req, next)
	}
}

func passOn(next cajun.Invoker) cajun.Invoker { return next }

// withDoublingChild runs a test with agents whose Plan awaits a child, which doubles its request. starts counts the children.
func withDoublingChild(t *testing.T, option cajun.Option, test func(t *testing.T, parent agentPid, starts *atomic.Int64)) {
	harness.FakeTime(t, func(t *testing.T) {
		var starts atomic.Int64
		c := startAgents(t, ask, func(p *process, n int64) (int64, error) {
			return 2 * n, p.Step("count", func(context.Context, string) error { starts.Add(1); return nil })
		}, option)
		test(t, agent(c.Client(), "parent"), &starts)
	})
}

// TestAwaitPassesInterceptors wants one child, and its reply at once, whatever an interceptor does with the message that starts it.
func TestAwaitPassesInterceptors(t *testing.T) {
	atStart := func(f around) cajun.Interceptor {
		return around(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
			if call.Method != "Research" {
				return next(ctx, call, req)
			}
			return f(ctx, call, req, next)
		}).interceptor
	}
	for name, interceptor := range map[string]cajun.Interceptor{
		"empty": passOn,
		"header and timeout": atStart(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
			ctx, cancel := context.WithTimeout(cajun.WithHeader(ctx, "tenant", "a"), time.Second)
			defer cancel()
			return next(ctx, call, req)
		}),
		"other context": atStart(func(_ context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
			return next(context.Background(), call, req)
		}),
		"repeat": atStart(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
			_, _ = next(ctx, call, req)
			return next(ctx, call, req)
		}),
	} {
		t.Run(name, func(t *testing.T) {
			withDoublingChild(t, cajun.WithOutbound(interceptor), func(t *testing.T, parent agentPid, starts *atomic.Int64) {
				ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
				defer cancel()
				got := later(ctx, parent.Plan, 21)()
				time.Sleep(time.Second)
				if got != "42" || starts.Load() != 1 {
					t.Errorf("the reply is %q, after %d children", got, starts.Load())
				}
			})
		})
	}
}

// TestAwaitSeesHiddenError has an interceptor that drops the errors of messages. The parent must not wait for a child that was not started.
func TestAwaitSeesHiddenError(t *testing.T) {
	hide := around(func(ctx context.Context, call cajun.Call, req proto.Message, next cajun.Invoker) (proto.Message, error) {
		if call.Method != "Research" {
			return next(ctx, call, req)
		}
		tooLarge := number(21)
		tooLarge.ProtoReflect().SetUnknown(protowire.AppendBytes(protowire.AppendTag(nil, 2, protowire.BytesType), make([]byte, 5*mib)))
		_, _ = next(ctx, call, tooLarge)
		return nil, nil
	})
	withDoublingChild(t, cajun.WithOutbound(hide.interceptor), func(t *testing.T, parent agentPid, _ *atomic.Int64) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err := parent.Plan(ctx, number(21))
		if cajun.OutcomeOf(err) != guarantee.Answered || !strings.Contains(err.Error(), "at most") {
			t.Errorf("the error is %v", err)
		}
	})
}

// TestHandlerCancelsThroughInterceptor cancels in a handler, where the request is stored and so has no reply.
func TestHandlerCancelsThroughInterceptor(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics)
	harness.FakeTime(t, func(t *testing.T) {
		s := newServices()
		c, pid := startOne(t, func(p *process) error {
			p.Compensate(func(p *process) error { return s.note(p, "undo") })
			p.Sleep("night", day)
			return nil
		}, cajun.WithOutbound(passOn))
		sleeps(t, c, pid)
		if _, err := halt.Call(t.Context(), pid, number(0)); err != nil {
			t.Fatal(err)
		}
		harness.Until(t, time.Minute, "the compensation", func() bool { return s.count("undo") == 1 })
	})
}
