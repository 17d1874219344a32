package dispatch

import (
	"context"
	"maps"

	"github.com/cajun-go/cajun/internal/actor"
	"github.com/cajun-go/cajun/internal/call/telemetry"
	"github.com/cajun-go/cajun/link"
)

// startSpan gives a call a span if its trace is sampled. The returned context and the headers of the call then name the span.
func (o *outgoing) startSpan(ctx context.Context, tracer *telemetry.Tracer) context.Context {
	if telemetry.IsUnsampled(ctx) {
		return ctx
	}
	s := telemetry.Subject{Kind: o.Method.Kind.Name, Method: o.Method.Name, Key: o.Key, OneWay: o.Method.OneWay}
	ctx, headers, span := tracer.StartCall(ctx, s, o.options.headers, actor.IsInside(ctx))
	if span == nil {
		return ctx
	}
	if len(o.options.headers) > 0 {
		all := maps.Clone(o.options.headers)
		maps.Copy(all, headers)
		headers = all
	}
	if len(headers) <= link.MaxHeaders {
		o.options.headers = headers
		o.options.isSet = true
	}
	o.span = span
	return o.options.in(ctx)
}
