package stream

import (
	"context"
	"iter"
	"sync"
	"unsafe"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file encodes events. Streams whose handlers return a subscription itself share the encoding of each event of its topic. All others
// encode what their iterators yield, because those may have changed it.

// Encoded is an event in protobuf's binary form.
type Encoded struct {
	// Bytes may be shared with other readers. Do not change them.
	Bytes []byte
	// Type is the type that the reader expects.
	Type protoreflect.MessageType
}

// Decode returns the event as a new message.
func (e Encoded) Decode() (proto.Message, *rpc.Failure) {
	m := e.Type.New().Interface()
	if err := proto.Unmarshal(e.Bytes, m); err != nil {
		return nil, rpc.UnreadableReply(err)
	}
	return m, nil
}

// Encode returns the same bytes for equal events, so that a gateway can recognize them.
func Encode(event proto.Message) ([]byte, error) {
	return proto.MarshalOptions{Deterministic: true}.Marshal(event)
}

// published is an event of a topic.
type published struct {
	message proto.Message
	encode  func() ([]byte, error)
}

func newPublished(event proto.Message) *published {
	return &published{message: event, encode: sync.OnceValues(func() ([]byte, error) { return Encode(event) })}
}

// subscription is a subscriber with the identity of the iterator that yields its events.
type subscription struct {
	subscriber *Subscriber
	iterator   unsafe.Pointer
}

// identityOf returns the address of an iterator's closure, because Go does not compare functions.
func identityOf[E any](events iter.Seq2[E, error]) unsafe.Pointer {
	return *(*unsafe.Pointer)(unsafe.Pointer(&events))
}

// NoteSubscription tells the stream of ctx, if there is one, that an iterator yields exactly the events of a subscriber.
func NoteSubscription[E any](ctx context.Context, events iter.Seq2[E, error], s *Subscriber) {
	if p := From(ctx); p != nil {
		p.subscribed.Store(&subscription{subscriber: s, iterator: identityOf(events)})
	}
}

// NoteReturned tells the stream of ctx which iterator its handler has returned.
func NoteReturned[E any](ctx context.Context, events iter.Seq2[E, error]) {
	p := From(ctx)
	if s, ok := p.subscribed.Load().(*subscription); ok && s.iterator == identityOf(events) {
		p.returned = s.subscriber
	}
}

// encode returns the encoding of the event that the iterator has just yielded.
func (p *Producer) encode(event proto.Message) ([]byte, error) {
	if p.returned != nil {
		latest, _ := p.returned.latest.Swap((*published)(nil)).(*published)
		if latest != nil && latest.message == event {
			return latest.encode()
		}
	}
	return Encode(event)
}
