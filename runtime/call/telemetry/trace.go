package telemetry

import (
	"context"
	"strings"
	"sync"

	"connectrpc.com/connect/v2"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	otelcodes "go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	semconv "go.opentelemetry.io/otel/semconv/v1.45.0"
	"go.opentelemetry.io/otel/trace"
)

// system is the name of the framework in the attributes of spans.
const system = "cajun"

// Tracer makes the spans of a node, and carries the contexts of OpenTelemetry from callers to handlers. A nil Tracer does neither.
type Tracer struct {
	// tracer is nil if the provider makes no spans.
	tracer     trace.Tracer
	propagator propagation.TextMapPropagator
	// isStandard is the result of that function for the propagator.
	isStandard bool
	// carriers has an *injected for each call of Inject, so that a call without a trace allocates nothing.
	carriers sync.Pool
	// withKeys is true if spans contain the keys of actors.
	withKeys bool
	// client and producer are the options of the spans of calls. They have no attributes, because these would cost more
	// than the decision that a trace is not sampled.
	client, producer []trace.SpanStartOption
}

// NewTracer returns a tracer with the global propagators. Without a provider, the global one is used.
func NewTracer(provider trace.TracerProvider, withKeys bool) *Tracer {
	if provider == nil {
		provider = otel.GetTracerProvider()
	}
	t := provider.Tracer(scope)
	// A provider without a function returns the parent in place of a new span. The parent is not sampled, so the usual
	// samplers do not record the new span either.
	parent := trace.NewSpanContext(trace.SpanContextConfig{TraceID: trace.TraceID{1}, SpanID: trace.SpanID{1}})
	_, span := t.Start(trace.ContextWithRemoteSpanContext(context.Background(), parent), "cajun.start")
	if span.SpanContext().SpanID() == parent.SpanID() || !span.SpanContext().IsValid() {
		t = nil
	}

	propagator := withTraceContext(otel.GetTextMapPropagator())
	return &Tracer{tracer: t, propagator: propagator, isStandard: isStandard(propagator), withKeys: withKeys,
		carriers: sync.Pool{New: func() any { return new(injected) }},
		client:   []trace.SpanStartOption{trace.WithSpanKind(trace.SpanKindClient)},
		producer: []trace.SpanStartOption{trace.WithSpanKind(trace.SpanKindProducer)}}
}

// MakesSpans reports whether the provider makes spans.
func (t *Tracer) MakesSpans() bool { return t != nil && t.tracer != nil }

// Subject is what a span is about.
type Subject struct {
	Kind, Method, Key string
	// ID is the call ID. It is empty before the call has one.
	ID string
	// Step is the name of a process's step, or empty.
	Step string
	// OneWay is true for a call without a reply. Its span follows the conventions for messages.
	OneWay bool
	// ByTimer is true if a timer has started the work, and IsWatched for an evaluation of a watch.
	ByTimer, IsWatched bool
}

// attributes returns the attributes of a span. The operation is used for one-way calls.
func (t *Tracer) attributes(s Subject, operation attribute.KeyValue) []attribute.KeyValue {
	method := s.Kind + "/" + s.Method
	all := []attribute.KeyValue{KindKey.String(s.Kind), semconv.RPCMethod(method)}
	if s.OneWay {
		all = append(all, semconv.MessagingSystemNameKey.String(system), semconv.MessagingDestinationName(method), operation,
			semconv.MessagingOperationName(operation.Value.AsString()))
	} else {
		all = append(all, semconv.RPCSystemNameKey.String(system))
	}
	if s.ID != "" {
		all = append(all, attribute.String("cajun.call.id", s.ID))
	}
	if s.Step != "" {
		all = append(all, attribute.String("cajun.process.step", s.Step))
	}
	if t.withKeys {
		all = append(all, attribute.String("cajun.key", s.Key))
	}
	return all
}

// Span is the span of a call or of a turn. A nil Span records nothing.
type Span struct {
	span   trace.Span
	tracer *Tracer
	// isTurn is true for the span of an actor's turn, which is the server or consumer of a call.
	isTurn bool
}

// isUnsampled reports whether ctx belongs to a trace that is not sampled. Its calls have no spans.
func isUnsampled(ctx context.Context) bool {
	parent := trace.SpanContextFromContext(ctx)
	return parent.IsValid() && !parent.IsSampled()
}

// StartCall begins the span of a call if its trace is sampled. The parent is the span of ctx, or the one of the
// headers. Without both, the call begins a trace, unless a handler makes it: the trace of the handler is not sampled
// then. A trace of headers from outside gets only a link, see FromOutside.
func (t *Tracer) StartCall(ctx context.Context, s Subject, headers map[string]string, byHandler bool) (context.Context, *Span) {
	inner := ctx
	parent := trace.SpanContextFromContext(ctx)
	var foreign []trace.SpanStartOption
	if !parent.IsValid() && headers[traceparent] != "" {
		inner = propagation.TraceContext{}.Extract(ctx, propagation.MapCarrier(headers))
		if ctx.Value(outsideKey{}) != nil {
			foreign = []trace.SpanStartOption{trace.WithNewRoot(), trace.WithLinks(trace.LinkFromContext(inner))}
			inner = ctx
		}
		parent = trace.SpanContextFromContext(inner)
	}

	hasUnsampledParent := parent.IsValid() && !parent.IsSampled()
	isInUntracedHandler := !parent.IsValid() && byHandler
	if hasUnsampledParent || isInUntracedHandler {
		return ctx, nil
	}
	name := s.Kind + "/" + s.Method
	options := t.client
	if s.OneWay {
		name = "send " + name
		options = t.producer
	}
	if foreign != nil {
		options = append(foreign, options...)
	}
	inner, span := t.tracer.Start(inner, name, options...)
	if !span.SpanContext().IsSampled() {
		return ctx, nil
	}
	span.SetAttributes(t.attributes(s, semconv.MessagingOperationTypeSend)...)
	return inner, &Span{span: span, tracer: t}
}

type outsideKey struct{}

// FromOutside returns the context and the header traceparent of a call by a client that must not decide which calls are
// traced. The sampler decides about the call as if it began a trace. The new trace has a link to the client's span.
func FromOutside(ctx context.Context, header string) (context.Context, string) {
	if isSampled(header) {
		unsampled := []byte(header)
		unsampled[flagsAt]-- // the last bit means that the trace is sampled
		header = string(unsampled)
	}
	return context.WithValue(ctx, outsideKey{}, true), header
}

// StartTransaction begins the span of a function of Atomically if its trace is sampled. Otherwise it returns ctx.
func (t *Tracer) StartTransaction(ctx context.Context) (context.Context, *Span) {
	if !t.MakesSpans() || isUnsampled(ctx) {
		return ctx, nil
	}
	inner, span := t.tracer.Start(ctx, "cajun.atomically")
	if !span.SpanContext().IsSampled() {
		return ctx, nil
	}
	return inner, &Span{span: span, tracer: t}
}

// StartTurn returns the context of a turn or a step, with all that the headers of its call carry. It begins a span if they belong to a
// sampled trace. A stored call gets a link to the span that has stored it. What a timer has started also begins a trace of its own,
// because a timer can run for years.
func (t *Tracer) StartTurn(ctx context.Context, s Subject, headers map[string]string, isStored bool) (context.Context, *Span) {
	if t == nil || len(headers) == 0 {
		return ctx, nil
	}
	ctx = t.extract(ctx, headers, s.IsWatched)
	if !t.HasSpan(headers) {
		return ctx, nil
	}

	name := s.Kind + "/" + s.Method
	kind := trace.SpanKindServer
	var options []trace.SpanStartOption
	if s.OneWay {
		name = "process " + name
		kind = trace.SpanKindConsumer
	}
	if isStored {
		options = append(options, trace.WithLinks(trace.LinkFromContext(ctx)))
	}
	if s.ByTimer {
		options = append(options, trace.WithNewRoot())
	}
	options = append(options, trace.WithSpanKind(kind),
		trace.WithAttributes(t.attributes(s, semconv.MessagingOperationTypeProcess)...))
	ctx, span := t.tracer.Start(ctx, name, options...)
	return ctx, &Span{span: span, tracer: t, isTurn: true}
}

// HasSpan reports whether the turn of a call with these headers gets a span.
func (t *Tracer) HasSpan(headers map[string]string) bool {
	return t.MakesSpans() && isSampled(headers[traceparent])
}

// End ends the span. The code is 0 for a success.
func (s *Span) End(code connect.Code, message string) {
	if s == nil {
		return
	}
	s.span.SetAttributes(semconv.RPCStatusCode(codeName(int(code))))
	if code != 0 {
		s.span.SetAttributes(semconv.ErrorTypeKey.String(code.String()))
		if !s.isTurn || isFault(code) {
			s.span.SetStatus(otelcodes.Error, message)
		}
	}
	s.span.End()
}

// isFault reports whether a code means that the server has failed. OpenTelemetry's conventions for RPC list these codes.
// With all others, for example not_found, the server has done its work, and refused the request.
func isFault(code connect.Code) bool {
	switch code {
	case connect.CodeUnknown, connect.CodeDeadlineExceeded, connect.CodeUnimplemented, connect.CodeInternal,
		connect.CodeUnavailable, connect.CodeDataLoss:
		return true
	}
	return false
}

// EndWith is End with the code and the message of an error, or of a success for nil.
func (s *Span) EndWith(err error) {
	switch {
	case s == nil:
	case err == nil:
		s.End(0, "")
	default:
		s.End(connect.CodeOf(err), err.Error())
	}
}

// Event adds an event to the span.
func (s *Span) Event(name, text string) {
	if s != nil {
		s.span.AddEvent(name, trace.WithAttributes(attribute.String("exception.message", text)))
	}
}

// Commit begins a span for the commit of a turn. The span ends when the returned function gets the result. Without a span of the
// turn, it returns nil.
func (s *Span) Commit() func(error) {
	if s == nil {
		return nil
	}
	_, span := s.tracer.tracer.Start(trace.ContextWithSpan(context.Background(), s.span), "cajun.commit")
	return func(err error) {
		if err != nil {
			span.SetStatus(otelcodes.Error, err.Error())
		}
		span.End()
	}
}

// traceparent is the header of W3C Trace Context with the IDs of the trace and the span.
const traceparent = "traceparent"

// flagsAt is the index of the digit in the header traceparent whose last bit is the flag for sampled traces.
const flagsAt = len("00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-0")

// isSampled reports whether a header has the flag that the trace is sampled.
func isSampled(header string) bool {
	return len(header) > flagsAt && strings.IndexByte("13579bdf", header[flagsAt]) >= 0
}

// TraceID returns the ID of the trace that the headers of a call belong to, or "".
func TraceID(headers map[string]string) string {
	if header := strings.SplitN(headers[traceparent], "-", 3); len(header) == 3 && len(header[1]) == 32 {
		return header[1]
	}
	return ""
}
