package gateway_test

import (
	"context"
	"testing"

	"connectrpc.com/connect/v2"
	sdk "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/gateway"
)

// TestClientsDoNotDecideAboutTraces checks that the sampler of the node decides which calls of clients are traced.
func TestClientsDoNotDecideAboutTraces(t *testing.T) {
	const client = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
	for what, c := range map[string]struct {
		sampler sdk.Sampler
		opts    []gateway.Option
		traced  bool
	}{
		"the sampler refuses":    {sdk.NeverSample(), nil, false},
		"the sampler accepts":    {sdk.AlwaysSample(), nil, true},
		"clients may decide now": {sdk.NeverSample(), []gateway.Option{gateway.WithClientTraces()}, true},
	} {
		t.Run(what, func(t *testing.T) {
			recorder := tracetest.NewSpanRecorder()
			provider := sdk.NewTracerProvider(sdk.WithSpanProcessor(recorder), sdk.WithSampler(sdk.ParentBased(c.sampler)))
			o := &office{t: t, Cluster: cajuntest.Start(t, 0, cajun.WithTracerProvider(provider)), runs: map[string]int{},
				scripts: map[string]func(context.Context) error{}}
			o.on("no", func(context.Context) error { return connect.NewError(connect.CodeNotFound, "no such day") })
			base := o.base(o.Add(o.host(), gateway.With("127.0.0.1:0", c.opts...)))
			o.curl(base, "/actors/a/desk.v1.Desk/Try", `{"script": "no"}`, "Traceparent", client).want(t, 404, "not_found")
			var turns int
			for _, span := range recorder.Ended() {
				if span.Name() != "desk.v1.Desk/Try" {
					continue
				}
				turns++
				continued := span.SpanContext().TraceID().String() == client[3:35]
				if continued != (len(c.opts) > 0) {
					t.Errorf("%v: the client's trace is continued: %t", span.SpanKind(), continued)
				}
				if span.SpanKind() == trace.SpanKindClient && !continued && len(span.Links()) != 1 {
					t.Errorf("the call has the links %v, want one to the client's span", span.Links())
				}
			}
			if (c.traced && turns != 2) || (!c.traced && len(recorder.Started()) > 0) {
				t.Errorf("%d spans of the call, and %d in total", turns, len(recorder.Started()))
			}
		})
	}
}
