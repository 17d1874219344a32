package engine_test

import (
	"bytes"
	"context"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.opentelemetry.io/otel/codes"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
)

// spans is the output of a tracer provider.
type spans struct{ *tracetest.SpanRecorder }

// named returns the ended spans with this name.
func (s spans) named(name string) (found []sdk.ReadOnlySpan) {
	for _, span := range s.Ended() {
		if span.Name() == name {
			found = append(found, span)
		}
	}
	return found
}

// one returns the only span with this name and kind.
func (s spans) one(t *testing.T, name string, kind trace.SpanKind) sdk.ReadOnlySpan {
	t.Helper()
	found := slices.DeleteFunc(s.named(name), func(span sdk.ReadOnlySpan) bool { return span.SpanKind() != kind })
	if len(found) != 1 {
		var all []string
		for _, span := range s.Ended() {
			all = append(all, span.Name()+" "+span.SpanKind().String())
		}
		t.Fatalf("%d spans %s of the kind %v, want 1; there are %q", len(found), name, kind, all)
	}
	return found[0]
}

func startTracedProbes(t *testing.T, sampler sdk.Sampler, opts ...cajun.Option) (*probes, *sdk.TracerProvider, spans) {
	t.Helper()
	neutral.Except(t, neutral.Tracing) // the test has a tracer of its own
	recorder := tracetest.NewSpanRecorder()
	provider := sdk.NewTracerProvider(sdk.WithSpanProcessor(recorder), sdk.WithSampler(sampler))
	w := startProbes(t, 2, append(opts, cajun.WithTracerProvider(provider))...)
	return w, provider, spans{recorder}
}

// TestTraceOfCalls checks that the spans of nested calls on two nodes belong to the trace of the first caller.
func TestTraceOfCalls(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w, provider, got := startTracedProbes(t, sdk.ParentBased(sdk.AlwaysSample()))
		near := w.echoOn(1, 0, "near")
		far := w.counterOn(0, 1, "far")
		var inHandler trace.SpanContext
		w.on("nested", func(ctx context.Context, _ *cajun.Self) error {
			inHandler = trace.SpanContextFromContext(ctx)
			_, err := near.Echo(ctx, &probev1.EchoRequest{})
			return err
		})
		got.Reset()
		ctx, root := provider.Tracer("test").Start(testContext(t), "root")
		if _, err := far.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "nested"}); err != nil {
			t.Fatal(err)
		}
		root.End()
		synctest.Wait()
		const outer, inner = "probe.v1.Counter/Add", "probe.v1.Echo/Echo"
		parent := root.SpanContext()
		turn := got.one(t, outer, trace.SpanKindServer)
		for _, span := range []sdk.ReadOnlySpan{got.one(t, outer, trace.SpanKindClient), turn,
			got.one(t, inner, trace.SpanKindClient), got.one(t, inner, trace.SpanKindServer)} {
			if span.SpanContext().TraceID() != parent.TraceID() || span.Parent().SpanID() != parent.SpanID() {
				t.Errorf("%s (%v) has the parent %v, want %v", span.Name(), span.SpanKind(), span.Parent().SpanID(), parent.SpanID())
			}
			parent = span.SpanContext()
		}
		if inHandler.SpanID() != turn.SpanContext().SpanID() {
			t.Error("the context of the handler does not have the span of the turn")
		}
		if commit := got.one(t, "cajun.commit", trace.SpanKindInternal); commit.Parent().SpanID() != turn.SpanContext().SpanID() {
			t.Error("the commit does not belong to the turn")
		}
	})
}

// TestTraceOfAtomically checks that the calls of a function belong to one trace.
func TestTraceOfAtomically(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w, _, got := startTracedProbes(t, sdk.ParentBased(sdk.AlwaysSample()))
		near := w.counterOn(0, 0, "near")
		far := w.counterOn(0, 1, "far")
		got.Reset()
		err := cajun.Atomically(testContext(t), w.Node(0), func(ctx context.Context) error {
			_, err := near.AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			if err == nil {
				_, err = far.AddOnce(ctx, &probev1.AddRequest{Amount: 1})
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
		synctest.Wait()
		root := got.one(t, "cajun.atomically", trace.SpanKindInternal).SpanContext()
		calls := got.named("probe.v1.Counter/AddOnce")
		if len(calls) != 4 {
			t.Errorf("%d spans of calls and turns, want 4", len(calls))
		}
		for _, span := range calls {
			if span.SpanContext().TraceID() != root.TraceID() {
				t.Errorf("%v does not belong to the trace", span)
			}
		}
	})
}

// TestTraceOfMessages checks that a message continues the trace of its sender, and that a timer has a link to it.
func TestTraceOfMessages(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w, _, got := startTracedProbes(t, sdk.ParentBased(sdk.AlwaysSample()))
		near := w.counterOn(0, 0, "near")
		far := w.counterOn(0, 1, "far")
		w.on("send", func(ctx context.Context, _ *cajun.Self) error {
			if err := far.NoteOnce(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				return err
			}
			return cajun.Schedule(ctx, far.Note, &probev1.AddRequest{Amount: 1}, cajun.Timer{Name: "tick", After: time.Minute})
		})
		got.Reset()
		if _, err := near.Add(testContext(t), &probev1.AddRequest{Amount: 1, Script: "send"}); err != nil {
			t.Fatal(err)
		}
		harness.Pass(2 * time.Minute)
		sent := got.one(t, "send probe.v1.Counter/NoteOnce", trace.SpanKindProducer).SpanContext()
		run := got.one(t, "process probe.v1.Counter/NoteOnce", trace.SpanKindConsumer)
		if run.Parent().SpanID() != sent.SpanID() || run.SpanContext().TraceID() != sent.TraceID() {
			t.Errorf("the message has the parent %v, want %v", run.Parent(), sent)
		}
		set := got.one(t, "send probe.v1.Counter/Note", trace.SpanKindProducer).SpanContext()
		tick := got.one(t, "process probe.v1.Counter/Note", trace.SpanKindConsumer)
		if tick.SpanContext().TraceID() == set.TraceID() {
			t.Error("the timer belongs to the trace that has set it")
		}
		for span, to := range map[sdk.ReadOnlySpan]trace.SpanContext{run: sent, tick: set} {
			if links := span.Links(); len(links) != 1 || links[0].SpanContext.SpanID() != to.SpanID() {
				t.Errorf("%s has the links %v, want one to %v", span.Name(), links, to.SpanID())
			}
		}
	})
}

// TestUnsampledTrace checks that a node makes no spans for a trace that is not sampled.
func TestUnsampledTrace(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w, _, got := startTracedProbes(t, sdk.ParentBased(sdk.NeverSample()))
		far := w.counterOn(0, 1, "far")
		w.on("headers", func(ctx context.Context, _ *cajun.Self) error {
			if call, _ := cajun.CallFrom(ctx); call.Header("traceparent") != "" {
				t.Error("a call of a trace that is not sampled has a header")
			}
			return nil
		})
		if _, err := far.Add(testContext(t), &probev1.AddRequest{Amount: 1, Script: "headers"}); err != nil {
			t.Fatal(err)
		}
		if n := len(got.Started()); n > 0 {
			t.Errorf("%d spans were started", n)
		}
	})
}

// TestLoggedKeys checks that log lines name the actor, the call and the trace, and that the span has the error.
func TestLoggedKeys(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		log := new(bytes.Buffer)
		w, _, got := startTracedProbes(t, sdk.AlwaysSample(), cajun.WithLoggedKeys(),
			cajun.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
		far := w.counterOn(0, 1, "far")
		key := ""
		w.on("panic", func(_ context.Context, self *cajun.Self) error {
			key = self.Key()
			panic("ouch")
		})
		got.Reset()
		if _, err := far.Add(testContext(t), &probev1.AddRequest{Amount: 1, Script: "panic"}); err == nil {
			t.Fatal("the call returned no error although its handler panicked")
		}
		synctest.Wait() // after this, no goroutine writes to the log
		turn := got.one(t, "probe.v1.Counter/Add", trace.SpanKindServer)
		if turn.Status().Code != codes.Error || !strings.Contains(turn.Status().Description, "panicked") {
			t.Errorf("the span has the status %v", turn.Status())
		}
		for _, want := range []string{"key=" + key, "call_id=", "trace_id=" + turn.SpanContext().TraceID().String()} {
			if !strings.Contains(log.String(), want) {
				t.Errorf("the log has no %s: %.600s", want, log)
			}
		}
	})
}
