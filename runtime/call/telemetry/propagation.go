package telemetry

import (
	"context"
	"maps"
	"slices"
	"strings"
	"unicode/utf8"

	"go.opentelemetry.io/otel/baggage"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"github.com/cajun-go/cajun/link"
)

// This file puts what the propagators of OpenTelemetry carry into the headers of a call, and takes it out again for the handler.

// baggageHeader is the header of W3C Baggage.
const baggageHeader = "baggage"

// withTraceContext returns the propagators that a program has configured, together with W3C Trace Context, which the spans and the logs of
// a node rely on. If the program has none, it gets the default of OpenTelemetry's specification.
func withTraceContext(configured propagation.TextMapPropagator) propagation.TextMapPropagator {
	switch fields := configured.Fields(); {
	case len(fields) == 0:
		return propagation.NewCompositeTextMapPropagator(propagation.TraceContext{}, propagation.Baggage{})
	case slices.Contains(fields, traceparent):
		return configured
	}
	return propagation.NewCompositeTextMapPropagator(configured, propagation.TraceContext{})
}

// isStandard reports whether a propagator has only the headers of W3C Trace Context and W3C Baggage.
func isStandard(p propagation.TextMapPropagator) bool {
	isOther := func(name string) bool { return name != traceparent && name != "tracestate" && name != baggageHeader }
	return !slices.ContainsFunc(p.Fields(), isOther)
}

// hasStandardValues reports whether ctx has anything for those headers. Most calls have nothing, and this is cheaper than the propagators.
func hasStandardValues(ctx context.Context) bool {
	return trace.SpanContextFromContext(ctx).IsValid() || baggage.FromContext(ctx).Len() > 0 || ctx.Value(hasBaggageKey{}) != nil
}

// hasBaggageKey marks a context whose baggage is also in a header. Calls inherit that header, so Inject has to empty it if the program has
// removed the baggage.
type hasBaggageKey struct{}

// injected collects the headers of propagators. It allocates no map until it gets one.
type injected struct{ headers map[string]string }

func (c *injected) Get(name string) string { return carried(c.headers).Get(name) }
func (c *injected) Keys() []string         { return carried(c.headers).Keys() }

// Set leaves out a header that the link cannot send, because no call depends on it.
func (c *injected) Set(name, value string) {
	isSendable := max(len(name), len(value)) <= link.MaxText && utf8.ValidString(name) && utf8.ValidString(value)
	if !isSendable {
		return
	}
	if c.headers == nil {
		c.headers = make(map[string]string)
	}
	c.headers[strings.ToLower(name)] = value
}

// carried shows the headers of a call to propagators. Their names have no case, as in HTTP. It is read-only.
type carried map[string]string

func (c carried) Get(name string) string { return c[strings.ToLower(name)] }
func (c carried) Keys() []string         { return slices.Collect(maps.Keys(c)) }
func (c carried) Set(string, string)     {}

// Inject returns the headers of a call together with those that the propagators take from ctx, which replace equal names. It returns nil if
// there is nothing to add, or no room. The calls of an outbound interceptor inherit the headers, so it gets the returned context.
func (t *Tracer) Inject(ctx context.Context, headers map[string]string) (context.Context, map[string]string) {
	if t.isStandard && !hasStandardValues(ctx) {
		return ctx, nil
	}

	c := t.carriers.Get().(*injected)
	t.propagator.Inject(ctx, c)
	if members := c.headers[baggageHeader]; members != "" {
		c.headers[baggageHeader] = sortMembers(members)
		ctx = context.WithValue(ctx, hasBaggageKey{}, true)
	} else if ctx.Value(hasBaggageKey{}) != nil {
		c.Set(baggageHeader, "")
	}
	all := c.headers
	c.headers = nil
	t.carriers.Put(c)
	if all == nil {
		return ctx, nil
	}

	for name, value := range headers {
		if _, isInjected := all[name]; !isInjected {
			all[name] = value
		}
	}
	if len(all) > link.MaxHeaders {
		return ctx, nil
	}
	return ctx, all
}

// sortMembers gives equal baggage an equal header, which the jobs of a turn then store once. OpenTelemetry lists the members in random order.
func sortMembers(header string) string {
	if !strings.Contains(header, ",") {
		return header
	}
	members := strings.Split(header, ",")
	slices.Sort(members)
	return strings.Join(members, ",")
}

// Extract returns ctx with what the headers of a call carry, and begins no span. t may be nil.
func (t *Tracer) Extract(ctx context.Context, headers map[string]string) context.Context {
	if t == nil || len(headers) == 0 {
		return ctx
	}
	return t.extract(ctx, headers, false)
}

// extract returns ctx with what the headers of a call carry. The evaluation of a watch gets only the trace. Its result may serve other
// readers unless the handler asks for a header, and nobody notices a read of the context.
func (t *Tracer) extract(ctx context.Context, headers map[string]string, isWatched bool) context.Context {
	if isWatched {
		return propagation.TraceContext{}.Extract(ctx, carried(headers))
	}
	ctx = t.propagator.Extract(ctx, carried(headers))
	if headers[baggageHeader] != "" && baggage.FromContext(ctx).Len() > 0 {
		ctx = context.WithValue(ctx, hasBaggageKey{}, true)
	}
	return ctx
}
