package nodes

import (
	"slices"
	"testing"

	"connectrpc.com/connect/v2"
	"go.opentelemetry.io/otel/codes"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"

	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

var paySubject = telemetry.Subject{Kind: "bank.v1.Account", Method: "Pay", Key: "alice"}

// TestNoTracer checks that a node asks no provider without a function for spans.
func TestNoTracer(t *testing.T) {
	if telemetry.NewTracer(nil, false).MakesSpans() {
		t.Error("there is a tracer without a provider")
	}
	if telemetry.NewTracer(noop.NewTracerProvider(), false).MakesSpans() {
		t.Error("there is a tracer for a provider that does nothing")
	}
	for _, s := range []sdk.Sampler{sdk.AlwaysSample(), sdk.NeverSample(), sdk.ParentBased(sdk.AlwaysSample())} {
		if !telemetry.NewTracer(sdk.NewTracerProvider(sdk.WithSampler(s)), false).MakesSpans() {
			t.Errorf("there is no tracer for a provider with the sampler %s", s.Description())
		}
	}
}

func BenchmarkStartCall(b *testing.B) {
	harness.UseDefaultCollector(b)
	tracer := telemetry.NewTracer(sdk.NewTracerProvider(sdk.WithSampler(sdk.ParentBased(sdk.NeverSample()))), false)
	unsampled := trace.NewSpanContext(trace.SpanContextConfig{TraceID: trace.TraceID{1}, SpanID: trace.SpanID{1}})
	b.Run("unsampled parent", func(b *testing.B) {
		ctx := trace.ContextWithSpanContext(b.Context(), unsampled)
		b.ReportAllocs()
		for b.Loop() {
			tracer.StartCall(ctx, paySubject, nil, false)
		}
	})
	b.Run("unsampled root", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			tracer.StartCall(b.Context(), paySubject, nil, false)
		}
	})
}

// TestSpanStatus checks that a refusal is no error of the server, but one of the client's call.
func TestSpanStatus(t *testing.T) {
	recorder := tracetest.NewSpanRecorder()
	tracer := telemetry.NewTracer(sdk.NewTracerProvider(sdk.WithSpanProcessor(recorder)), false)
	for code := connect.CodeCanceled; code <= connect.CodeUnauthenticated; code++ {
		recorder.Reset()
		ctx, call := tracer.StartCall(t.Context(), paySubject, nil, false)
		_, headers := tracer.Inject(ctx, nil)
		_, turn := tracer.StartTurn(t.Context(), paySubject, headers, false)
		turn.End(code, "no")
		call.End(code, "no")
		fault := slices.Contains([]string{"unknown", "deadline_exceeded", "unimplemented", "internal", "unavailable", "data_loss"},
			code.String())
		for i, want := range []bool{fault, true} {
			if status := recorder.Ended()[i].Status(); (status.Code == codes.Error) != want {
				t.Errorf("%v: the span of the kind %v has the status %v", code, recorder.Ended()[i].SpanKind(), status)
			}
		}
	}
}

// TestSpanAttributes spells out the names of the semantic conventions, so that a new version of them cannot rename one unnoticed.
func TestSpanAttributes(t *testing.T) {
	recorder := tracetest.NewSpanRecorder()
	tracer := telemetry.NewTracer(sdk.NewTracerProvider(sdk.WithSpanProcessor(recorder)), false)
	common := []string{"cajun.kind=bank.v1.Account", "rpc.method=bank.v1.Account/Pay", "rpc.status_code=not_found", "error.type=not_found"}
	for isOneWay, further := range map[bool][]string{
		false: {"rpc.system.name=cajun"},
		true: {"messaging.system.name=cajun", "messaging.destination.name=bank.v1.Account/Pay", "messaging.operation.type=send",
			"messaging.operation.name=send"},
	} {
		recorder.Reset()
		s := paySubject
		s.OneWay = isOneWay
		_, call := tracer.StartCall(t.Context(), s, nil, false)
		call.End(connect.CodeNotFound, "no")

		var got []string
		for _, a := range recorder.Ended()[0].Attributes() {
			got = append(got, string(a.Key)+"="+a.Value.String())
		}
		want := slices.Concat(common, further)
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Errorf("got the attributes %q, want %q", got, want)
		}
	}
}

// BenchmarkInjectNothing measures what a call without a trace pays for the propagation.
func BenchmarkInjectNothing(b *testing.B) {
	harness.UseDefaultCollector(b)
	tracer := telemetry.NewTracer(nil, false)
	b.ReportAllocs()
	for b.Loop() {
		tracer.Inject(b.Context(), nil)
	}
}
