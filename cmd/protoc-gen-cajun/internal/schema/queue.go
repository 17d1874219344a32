package schema

import (
	"google.golang.org/protobuf/compiler/protogen"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
)

// queue reads the option queue of a method, or returns nil.
func (w where) queue(method *cajunv1.Method) *queuespec.Options {
	q := method.GetQueue()
	if q == nil {
		return nil
	}
	options := queuespec.Of(q)
	switch rate := q.GetRate(); {
	case max(q.GetAtOnce(), q.GetMaxLength(), rate.GetCount()) > maxInt:
		w.refuse("a number of queue is too large: write at most %d", maxInt)
	case rate != nil && (rate.GetCount() == 0 || rate.GetPer() == nil):
		w.at("rate").refuse("a rate needs count and per: write, for example, rate: {count: 10, per: {seconds: 1}}")
	case rate != nil && w.at("rate").at("per").timeout(rate.GetPer()) == 0: // it has reported the reason
	default:
		if err := options.Check(method.GetProcess()); err != nil {
			w.refuse("%v", err)
		}
	}
	return options
}

// refuseQueue refuses options that a queue of messages cannot have, and sets the delivery level.
func refuseQueue(in where, method *protogen.Method, m *Method, a *Actor) {
	switch {
	case m.Streams || method.Desc.IsStreamingClient():
		in.at("queue").refuse("a queue has no streams: remove stream, or remove queue")
	case method.Desc.Output().FullName() != empty:
		in.at("queue").refuse("nobody waits for an element of a queue: write returns (google.protobuf.Empty) instead of %s, "+
			"and let the handler store its result in the actor", method.Desc.Output().FullName())
	case m.NoSideEffects:
		in.at("queue").refuse("a queue without side effects would do nothing: remove idempotency_level or queue")
	case m.Delivery == guarantee.AtMostOnce:
		in.at("delivery").refuse("a queue stores its elements, which DELIVERY_AT_MOST_ONCE does not: remove delivery, or remove queue")
	case a.EffectiveDelivery(m) < guarantee.AtLeastOnce:
		m.Delivery = guarantee.ExactlyOnce
	}
}
