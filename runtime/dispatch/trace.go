package dispatch

import (
	"context"
	"maps"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// This file gives a call the context of its caller: the trace, the baggage, and for a child the headers of its parent.

// startSpan puts that context into the headers of a call, and gives the call a span if its trace is sampled. The returned context has both.
func (o *outgoing) startSpan(ctx context.Context, tracer *telemetry.Tracer) context.Context {
	if tracer == nil {
		return ctx
	}
	if o.child != nil {
		ctx = o.withHeaders(ctx, headersForChild(ctx))
	}
	if tracer.MakesSpans() {
		s := telemetry.Subject{Kind: o.Method.Kind.Name, Method: o.Method.Name, Key: o.Key, OneWay: o.Method.OneWay}
		ctx, o.span = tracer.StartCall(ctx, s, o.options.headers, actor.IsInside(ctx))
	}
	return o.withHeaders(tracer.Inject(ctx, o.options.headers))
}

// withHeaders replaces the headers of the call, unless there are none. Outbound interceptors pass on those of the returned context.
func (o *outgoing) withHeaders(ctx context.Context, headers map[string]string) context.Context {
	if len(headers) == 0 {
		return ctx
	}
	o.options.headers = headers
	o.options.isSet = true
	return o.options.in(ctx)
}

// headersForChild returns the headers with which the process of ctx was started. Await takes no context, so a program cannot pass them on.
func headersForChild(ctx context.Context) map[string]string {
	parent, _ := actor.CallFrom(ctx)
	headers := maps.Clone(parent.Values)
	delete(headers, process.AwaiterHeader)
	return headers
}

// ThenPropagate returns the outbound interceptors of a program with an innermost one, so that the handler also gets the spans and the
// baggage that they add to the context. Without interceptors, it returns none.
func ThenPropagate(outbound []rpc.Interceptor, tracer *telemetry.Tracer) []rpc.Interceptor {
	if len(outbound) == 0 {
		return nil
	}
	return append(slices.Clip(outbound), func(next rpc.Invoker) rpc.Invoker {
		return func(ctx context.Context, call rpc.Info, req proto.Message) (proto.Message, error) {
			options := callOptionsFrom(ctx)
			ctx, options.headers = tracer.Inject(ctx, options.headers)
			if options.headers != nil {
				ctx = options.in(ctx)
			}
			return next(ctx, call, req)
		}
	})
}
