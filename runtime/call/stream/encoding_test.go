package stream

import (
	"context"
	"iter"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// TestOnlyPlainSubscriptionsShareTheEncoding has two handlers that return their subscriptions, and one whose iterator changes the event.
func TestOnlyPlainSubscriptionsShareTheEncoding(t *testing.T) {
	type events = iter.Seq2[proto.Message, error]
	var topic Topic
	open := func(handler func(events) events) (next func() []byte) {
		p := new(Producer)
		ctx := context.WithValue(t.Context(), producerKey{}, p)
		s := topic.Subscribe(ctx, nil, 1)
		subscribed := func(yield func(proto.Message, error) bool) { yield(s.Next(ctx)) }
		NoteSubscription(ctx, subscribed, s)
		returned := handler(subscribed)
		NoteReturned(ctx, returned)

		return func() (encoded []byte) {
			for event := range returned {
				encoded, _ = p.encode(event)
			}
			return encoded
		}
	}
	plain := func(all events) events { return all }
	first, second := open(plain), open(plain)
	redacted := open(func(all events) events {
		return func(yield func(proto.Message, error) bool) {
			for event, err := range all {
				proto.Reset(event)
				yield(event, err)
			}
		}
	})

	topic.Announce(wrapperspb.String("secret"))()
	if a, b := first(), second(); &a[0] != &b[0] {
		t.Error("the event was encoded twice")
	}
	if got := redacted(); len(got) > 0 {
		t.Errorf("got %q, although the iterator has yielded an empty event", got)
	}
}
