package dispatch

import (
	"context"
	"maps"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/telemetry"
)

// traced makes a call with a span, if its trace is sampled.
func traced(ctx context.Context, d *Dispatcher, o *outgoing, req proto.Message) (proto.Message, error) {
	if telemetry.IsUnsampled(ctx) {
		return d.untraced(ctx, o, req)
	}
	options := callOptionsFrom(ctx)
	s := telemetry.Subject{Kind: o.Method.Kind.Name, Method: o.Method.Name, Key: o.Key, OneWay: o.Method.OneWay}
	ctx, headers, span := d.Tracer.StartCall(ctx, s, options.headers, actor.IsInside(ctx))
	if span == nil {
		return d.untraced(ctx, o, req)
	}
	if len(options.headers) > 0 {
		all := maps.Clone(options.headers)
		maps.Copy(all, headers)
		headers = all
	}
	if len(headers) <= link.MaxHeaders {
		options.headers = headers
	}
	o.span = span
	reply, err := d.untraced(context.WithValue(ctx, callOptionsKey{}, &options), o, req)
	span.EndWith(err)
	return reply, err
}
