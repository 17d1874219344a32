package allfeatures

import (
	"context"
	"fmt"
	"math/rand/v2"

	"go.opentelemetry.io/otel/baggage"
	oteltrace "go.opentelemetry.io/otel/trace"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/simulation/faults"
)

const (
	baggageTravels  promise = "interceptors: the baggage and the trace reach all work that a call starts, and no other"
	stepsHaveHeader promise = "interceptors: each step passes the interceptors, with the headers of its workflow's start"
)

// A tag marks the requests that a client makes in one operation.
type tag struct {
	client       *client
	began, ended moment
}

func (t *tag) text() string {
	if t == nil {
		return ""
	}
	return fmt.Sprint(t.began)
}

// contexts has the tags of a history.
type contexts struct {
	w    *history
	tags []*tag
}

type interceptedKey struct{}

// Contexts gives some operations a header, baggage and an unsampled trace, and adds an interceptor for steps.
func (catalog) Contexts() feature {
	return feature{40, []promise{baggageTravels, stepsHaveHeader}, func(w *history, _ *rand.Rand) {
		c := &contexts{w: w}
		w.options = append(w.options, cajun.WithSteps(c.intercept))
		w.addOperation(3, c.operate)
		w.addStep(2, func(draft) *step { return &step{text: "context", do: c.look} })
	}}
}

// operate makes another operation with a tag.
func (c *contexts) operate(ctx context.Context, from *client) {
	if baggage.FromContext(ctx).Len() > 0 {
		return
	}
	t := &tag{client: from}
	c.w.locked(func() {
		t.began = c.w.note("tag of client", from.number)
		c.tags = append(c.tags, t)
	})
	defer c.w.locked(func() { t.ended = c.w.note("end of tag", t.began) })

	bag, _ := baggage.Parse("tag=" + t.text())
	span := oteltrace.NewSpanContext(oteltrace.SpanContextConfig{TraceID: oteltrace.TraceID{7}, SpanID: oteltrace.SpanID{7}})
	ctx = oteltrace.ContextWithSpanContext(baggage.ContextWithBaggage(ctx, bag), span)
	faults.Pick(from.Rand, c.w.operations...)(cajun.WithHeader(ctx, "tag", t.text()), from)
}

// tagOf returns the tag of a client's request, or nil. The caller holds the lock of the trace.
func (c *contexts) tagOf(q *request) *tag {
	for _, t := range c.tags {
		if t.client == q.client && t.began < q.began && (t.ended == 0 || q.began < t.ended) {
			return t
		}
	}
	return nil
}

// look compares the context of a run with that of the client's request from which it descends.
func (c *contexts) look(ctx context.Context, r *run) error {
	first := r.request
	for first != nil && first.from != nil {
		first = first.from.request
	}
	if first == nil || first.way == waySagaTurn { // a hook, a function of a client, Get, or a saga, which no operation waits for
		return nil
	}

	call, _ := cajun.CallFrom(ctx)
	got := baggage.FromContext(ctx).Member("tag").Value()
	isInTrace := oteltrace.SpanContextFromContext(ctx).TraceID() == oteltrace.TraceID{7}
	start := r.request
	if start.way == wayTurn {
		start = start.from.request
	}
	c.w.locked(func() {
		want := c.tagOf(first).text()
		c.w.expect(baggageTravels, got == want && isInTrace == (want != ""), "%v has the tag %q and the trace: %v, want %q of %v", r, got, isInTrace, want, first)
		if call.Step != "" && start == first {
			isIntercepted := ctx.Value(interceptedKey{}) == call.Step
			c.w.expect(stepsHaveHeader, isIntercepted && call.Header("tag") == want, "%v has the call %+v, want the tag %q", r, call, want)
		}
	})
	return nil
}

// intercept also sees the steps that run no plan. Only a client sets the header, so their baggage must agree with it.
func (c *contexts) intercept(ctx context.Context, call cajun.Call, next func(context.Context) error) error {
	if header := call.Header("tag"); header != "" {
		got := baggage.FromContext(ctx).Member("tag").Value()
		c.w.locked(func() { c.w.expect(stepsHaveHeader, got == header, "the step %+v has the baggage %q", call, got) })
	}
	return next(context.WithValue(ctx, interceptedKey{}, call.Step))
}
