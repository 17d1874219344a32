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
	"go.opentelemetry.io/otel/baggage"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// inTrace returns a context with a header, a trace and baggage.
func inTrace(t *testing.T, flags trace.TraceFlags) context.Context {
	bag, err := baggage.Parse("plan=gold")
	if err != nil {
		t.Fatal(err)
	}
	parent := trace.NewSpanContext(trace.SpanContextConfig{TraceID: trace.TraceID{7}, SpanID: trace.SpanID{7}, TraceFlags: flags})
	ctx := trace.ContextWithSpanContext(baggage.ContextWithBaggage(t.Context(), bag), parent)
	return cajun.WithHeader(ctx, "tenant", "acme")
}

func describeContext(ctx context.Context) string {
	call, _ := cajun.CallFrom(ctx)
	span := trace.SpanContextFromContext(ctx)
	return fmt.Sprintf("%q %q %v %v", call.Header("tenant"), baggage.FromContext(ctx), span.TraceID(), span.IsSampled())
}

// TestStepsHaveContextOfStart looks at the steps before and after a crash, of children with and without a queue, and of a compensation.
func TestStepsHaveContextOfStart(t *testing.T) {
	for name, c := range map[string]struct {
		flags  trace.TraceFlags
		option cajun.Option
	}{
		"sampled":     {trace.FlagsSampled, cajun.WithTracerProvider(sdk.NewTracerProvider())},
		"unsampled":   {0, cajun.WithTracerProvider(sdk.NewTracerProvider())},
		"no provider": {trace.FlagsSampled, cajun.Options()},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				ctx := inTrace(t, c.flags)
				want := fmt.Sprintf(`"acme" "plan=gold" %v %v`, trace.TraceID{7}, c.flags.IsSampled())
				seen, intercepted := newServices(), newServices()
				look := func(ctx context.Context, key string) error {
					call, ok := cajun.CallFrom(ctx)
					if got := describeContext(ctx); got != want || !ok || (key != "" && call.ID != key) {
						t.Errorf("the step %q has the context %s and the call %+v, want %s", call.Step, got, call, want)
					}
					seen.call(call.Key+"."+call.Method+"."+call.Step, "")
					return nil
				}
				parent := func(p *process, n int64) (int64, error) {
					p.Compensate(func(p *process) error { return p.Step("undo", look) })
					err := errors.Join(p.Step("first", look), p.Turn("turn", func(ctx context.Context, _ *order) error { return look(ctx, "") }))
					p.Sleep("crash", 20*time.Second)
					err = errors.Join(err, p.Step("later", look))
					_, plain := cajun.Await(p, "child", agent(p, "b").Research, number(n))
					_, queued := cajun.Await(p, "job", agent(p, "c").Shared, number(n))
					return 0, errors.Join(err, plain, queued, errors.New("give up"))
				}
				cluster := startAgents(t, parent, func(p *process, _ int64) (int64, error) { return 0, p.Step("work", look) }, c.option,
					cajun.WithSteps(func(ctx context.Context, call cajun.Call, next func(context.Context) error) error {
						if call.Kind == agents.Name && call.Header("tenant") == "acme" && describeContext(ctx) == want {
							intercepted.call(call.Key+"."+call.Method+"."+call.Step, "")
						}
						return next(ctx)
					}))

				pid := agent(cluster.Client(), "a")
				reply := later(ctx, pid.Plan, 1)
				time.Sleep(time.Second)
				crashOwner(cluster, pid)
				if got := reply(); !strings.Contains(got, "give up") {
					t.Errorf("the reply is %s", got)
				}
				const steps = "a.Plan.first a.Plan.later a.Plan.turn a.Plan.undo b.Research.work c.Shared.work"
				if seen.called() != steps || intercepted.called() != steps {
					t.Errorf("the steps are %s, and the interceptor has seen %s", seen.called(), intercepted.called())
				}
			})
		})
	}
}

// TestStepsOfTimersBeginTraces wants the runs of a timer outside of the trace that has set it, with its header and its baggage.
func TestStepsOfTimersBeginTraces(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		neutral.Except(t, neutral.Tracing)
		look := func(ctx context.Context, _ string) error {
			got := describeContext(ctx)
			if !strings.HasPrefix(got, `"acme" "plan=gold"`) || !strings.HasSuffix(got, "true") || strings.Contains(got, trace.TraceID{7}.String()) {
				t.Errorf("a step has the context %s", got)
			}
			return nil
		}
		c := harness.Start(t, 1, cajun.WithTracerProvider(sdk.NewTracerProvider()), host(func(p *process, _ *wrappedInt) error {
			return errors.Join(p.Step("step", look), p.Turn("turn", func(ctx context.Context, _ *order) error { return look(ctx, "") }), setEnd(p, true))
		}))
		pid := orderPid{cajun.NewPid(c.Client(), orders, "17")}
		if err := cajun.Schedule(inTrace(t, trace.FlagsSampled), pid.Fulfil, number(1), cajun.Timer{Name: "t", After: time.Second}); err != nil {
			t.Fatal(err)
		}
		await(t, pid.Pid, "end")
	})
}

// TestStepInterceptors runs a Step and a Turn whose first attempt fails. No interceptor may run a function twice, or commit a failed attempt.
func TestStepInterceptors(t *testing.T) {
	type next = func(context.Context) error
	for name, c := range map[string]struct {
		interceptor func(context.Context, next) error
		want        string
		runs        int64
	}{
		"passes on":       {func(ctx context.Context, next next) error { return next(ctx) }, "2", 2},
		"drops the error": {func(ctx context.Context, next next) error { _ = next(ctx); return nil }, "2", 2},
		"repeats":         {func(ctx context.Context, next next) error { return errors.Join(next(ctx), next(ctx)) }, "2", 2},
		"classifies":      {func(ctx context.Context, next next) error { return cajun.Final(next(ctx)) }, "not yet", 1},
		"leaves out":      {func(context.Context, next) error { return nil }, "has not run the step", 0},
		"refuses": {func(context.Context, next) error {
			return cajun.Final(connect.NewError(connect.CodePermissionDenied, "no"))
		}, "permission_denied", 0},
	} {
		for _, isTurn := range []bool{false, true} {
			t.Run(fmt.Sprint(name, " turn=", isTurn), func(t *testing.T) {
				harness.FakeTime(t, func(t *testing.T) {
					var runs atomic.Int64
					attempt := func(ctx context.Context, _ string) (int64, error) {
						runs.Add(1)
						if got := ctx.Value(layersKey{}); got != "ab" {
							t.Errorf("the interceptors have run in the order %v", got)
						}
						if cajun.AttemptFrom(ctx).Number == 1 {
							return 0, connect.NewError(connect.CodeUnavailable, "not yet")
						}
						return 2, nil
					}
					code := func(p *process, _ int64) (int64, error) {
						if !isTurn {
							return cajun.Step(p, "work", attempt)
						}
						return cajun.Turn(p, "work", func(ctx context.Context, o *order) (int64, error) {
							before := int64(o.number("sum"))
							n, err := attempt(ctx, "")
							return n + 10*before, errors.Join(err, o.set("sum", 1))
						})
					}
					cluster := startAgents(t, code, nil, cajun.WithSteps(layer("a"), layer("b")),
						cajun.WithSteps(func(ctx context.Context, _ cajun.Call, next next) error { return c.interceptor(ctx, next) }))
					got := later(t.Context(), agent(cluster.Client(), "a").Plan, 1)()
					isWanted := got == c.want || (len(c.want) > 1 && strings.Contains(got, c.want))
					if !isWanted || runs.Load() != c.runs {
						t.Errorf("the reply is %s after %d runs, want %s after %d", got, runs.Load(), c.want, c.runs)
					}
				})
			})
		}
	}
}

type layersKey struct{}

// layer returns an interceptor that appends its name to a value of the context.
func layer(name string) cajun.StepInterceptor {
	return func(ctx context.Context, _ cajun.Call, next func(context.Context) error) error {
		before, _ := ctx.Value(layersKey{}).(string)
		return next(context.WithValue(ctx, layersKey{}, before+name))
	}
}

// BenchmarkStepInterceptor measures a workflow of ten steps, with the stores in memory.
func BenchmarkStepInterceptor(b *testing.B) {
	code := replying(func(p *process, n int64) (_ int64, err error) {
		for i := range 10 {
			err = errors.Join(err, p.Step(fmt.Sprint(i), func(context.Context, string) error { return nil }))
		}
		return n, err
	})
	for name, option := range map[string]cajun.Option{"without": cajun.Options(), "with": cajun.WithSteps(layer("a"))} {
		b.Run(name, func(b *testing.B) {
			c := harness.Start(b, 1, option, cajun.WithProcessReplay(false), cajun.WithProcessHistory(0),
				cajun.HostWithState(agents, newOrder, cajun.HandleProcessWithReply(plan, code.run)))
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				if _, err := agent(c.Node(0), fmt.Sprint(i)).Plan(b.Context(), number(1)); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
