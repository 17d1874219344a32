package engine_test

import (
	"context"
	"fmt"
	"maps"
	"sync"
	"testing"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/baggage"
	"go.opentelemetry.io/otel/propagation"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/trace"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

func withBaggage(ctx context.Context, text string) context.Context {
	bag, _ := baggage.Parse(text)
	return baggage.ContextWithBaggage(ctx, bag)
}

func inUnsampledTrace(ctx context.Context) context.Context {
	return trace.ContextWithSpanContext(ctx, trace.NewSpanContext(trace.SpanContextConfig{TraceID: trace.TraceID{7}, SpanID: trace.SpanID{7}}))
}

// contexts lets the handlers of some scripts describe their contexts. It returns a function that compares the descriptions.
func (w *probes) contexts(describe func(context.Context) string, want map[string]string) (check func()) {
	var mu sync.Mutex
	got := make(map[string]string)
	for script := range want {
		w.on(script, func(ctx context.Context, _ *cajun.Self) error {
			mu.Lock()
			defer mu.Unlock()
			got[script] = describe(ctx)
			return nil
		})
	}
	return func() {
		w.Helper()
		mu.Lock()
		defer mu.Unlock()
		if !maps.Equal(got, want) {
			w.Errorf("the handlers have the contexts %q, want %q", got, want)
		}
	}
}

// TestUnsampledTraceTravels checks that all work of a call gets its trace and its baggage, although nothing is recorded.
func TestUnsampledTraceTravels(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w, _, got := startTracedProbes(t, sdk.ParentBased(sdk.AlwaysSample()))
		near := w.counterOn(0, 0, "near")
		far := w.counterOn(0, 1, "far")
		check := w.contexts(func(ctx context.Context) string {
			span := trace.SpanContextFromContext(ctx)
			return fmt.Sprint(span.TraceID() == trace.TraceID{7} && !span.IsSampled(), " ", baggage.FromContext(ctx))
		}, map[string]string{"call": "true a=1", "message": "true a=1", "timer": "true a=1", "changed": "true b=2", "removed": "true "})
		w.on("send", func(ctx context.Context, _ *cajun.Self) error {
			for script, ctx := range map[string]context.Context{
				"call": ctx, "changed": withBaggage(ctx, "b=2"), "removed": baggage.ContextWithoutBaggage(ctx),
			} {
				if _, err := near.AddOnce(ctx, &probev1.AddRequest{Script: script}); err != nil {
					return err
				}
			}
			if err := near.NoteOnce(ctx, &probev1.AddRequest{Script: "message"}); err != nil {
				return err
			}
			return cajun.Schedule(ctx, near.Note, &probev1.AddRequest{Script: "timer"}, cajun.Timer{Name: "tick", After: time.Second})
		})

		got.Reset()
		if _, err := far.Add(inUnsampledTrace(withBaggage(testContext(t), "a=1")), &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(2 * time.Second)
		check()
		if n := len(got.Started()); n > 0 {
			t.Errorf("%d spans were started", n)
		}
	})
}

// TestOutboundInterceptorChangesBaggage checks that the handler gets the baggage that an interceptor passes on.
func TestOutboundInterceptorChangesBaggage(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		check := w.contexts(func(ctx context.Context) string { return baggage.FromContext(ctx).String() }, map[string]string{"b=2": "b=2", "none": ""})
		pid := w.counterOn(0, owner, "a")
		for _, script := range []string{"b=2", "none"} {
			if _, err := pid.Add(withBaggage(testContext(t), "a=1"), &probev1.AddRequest{Script: script}); err != nil {
				t.Fatal(err)
			}
		}
		check()
	}, cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			if add, ok := req.(*probev1.AddRequest); ok {
				ctx = withBaggage(ctx, add.GetScript())
			}
			return next(ctx, call, req)
		}
	}))
}

// TestWatchHasNoBaggage checks that an evaluation, whose result may serve other readers, cannot depend on baggage unnoticed.
func TestWatchHasNoBaggage(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		check := w.contexts(func(ctx context.Context) string {
			call, _ := cajun.CallFrom(ctx)
			return fmt.Sprintf("%q %q", call.Header("baggage"), baggage.FromContext(ctx))
		}, map[string]string{"look": `"a=1" ""`})
		ctx := cajun.WithHeader(testContext(t), "baggage", "a=1")
		for _, err := range cajun.Watch(ctx, w.counterOn(0, owner, "a").Get, &probev1.GetRequest{Script: "look"}) {
			if err != nil {
				t.Fatal(err)
			}
			break
		}
		check()
	})
}

// tenantPropagator carries the value of its own type in a header.
type tenantPropagator struct{}

func (tenantPropagator) Fields() []string { return []string{"X-Tenant"} }

func (p tenantPropagator) Inject(ctx context.Context, to propagation.TextMapCarrier) {
	if tenant, ok := ctx.Value(p).(string); ok {
		to.Set("X-Tenant", tenant)
	}
}

func (p tenantPropagator) Extract(ctx context.Context, from propagation.TextMapCarrier) context.Context {
	if tenant := from.Get("X-Tenant"); tenant != "" {
		return context.WithValue(ctx, p, tenant)
	}
	return ctx
}

// TestConfiguredPropagator checks that the global propagator replaces the baggage, but not the trace. It is not parallel, because other
// nodes would take that propagator, too.
func TestConfiguredPropagator(t *testing.T) {
	otel.SetTextMapPropagator(tenantPropagator{})
	defer otel.SetTextMapPropagator(propagation.NewCompositeTextMapPropagator())
	bubble.Test(t, func(t *testing.T) {
		w := startProbes(t, 2)
		near := w.counterOn(0, 0, "near")
		check := w.contexts(func(ctx context.Context) string {
			return fmt.Sprintf("%v %v %q", ctx.Value(tenantPropagator{}), trace.SpanContextFromContext(ctx).IsValid(), baggage.FromContext(ctx))
		}, map[string]string{"message": `acme true ""`})
		w.on("send", func(ctx context.Context, _ *cajun.Self) error {
			return near.NoteOnce(ctx, &probev1.AddRequest{Script: "message"})
		})

		ctx := context.WithValue(inUnsampledTrace(withBaggage(testContext(t), "a=1")), tenantPropagator{}, "acme")
		if _, err := w.counterOn(0, 1, "far").Add(ctx, &probev1.AddRequest{Script: "send"}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		check()
	})
}

// BenchmarkPropagation measures what a local call pays for the context of its caller, on a node that makes no spans.
func BenchmarkPropagation(b *testing.B) {
	pid := probev1cajun.NewEchoPid(cajuntest.Start(b, 1, newBenchStage()).Node(0), "bench")
	req := &probev1.EchoRequest{Text: "hello"}
	for _, c := range []struct {
		name string
		ctx  context.Context
	}{
		{"nothing", context.Background()},
		{"unsampled", inUnsampledTrace(context.Background())},
		{"unsampled-baggage", inUnsampledTrace(withBaggage(context.Background(), "tenant=acme"))},
	} {
		b.Run(c.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				if _, err := pid.EchoShared(c.ctx, req); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
