package cajun

import (
	"context"
	"iter"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/actor"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/stream"
)

// DefaultTopicBuffer is how many events a subscriber can be behind.
const DefaultTopicBuffer = 256

// Topic sends the events that an actor publishes to all subscribers, in order. Keep a Topic in
// the actor. The zero value is ready to use. A handler publishes what it has done, and a
// server-streaming method returns a subscription:
//
//	func (a *account) Deposit(ctx context.Context, req *bankv1.DepositRequest) (*bankv1.DepositReply, error) {
//		a.state.Cents += req.GetCents()
//		return &bankv1.DepositReply{}, a.changes.Publish(ctx, &bankv1.Change{Cents: a.state.GetCents()})
//	}
//
//	func (a *account) Watch(ctx context.Context, _ *bankv1.WatchRequest) (iter.Seq2[*bankv1.Change, error], error) {
//		return a.changes.Subscribe(ctx, &bankv1.Change{Cents: a.state.GetCents()}), nil
//	}
//
// A subscription ends when the actor leaves memory, and survives an undo. Events are lost until the reader subscribes again, so use
// [Watch] for a reader that has to stay current. The methods are safe for concurrent use.
type Topic[E proto.Message] struct {
	// Buffer is how many events a subscriber can be behind. 0 means DefaultTopicBuffer. Set it
	// before the first use.
	Buffer int

	subscribers stream.Topic
}

// Publish sends a copy of event to the subscribers. In a handler, they get it after the changes of
// the handler are stored, and never if the handler fails. Handlers that subscribe later do not get it, because
// the state contains the change already. Outside of handlers, as in a unit test, subscribers get it at once.
// Publish returns an error if the event is nil, or if the handler has returned already.
func (t *Topic[E]) Publish(ctx context.Context, event E) error {
	if proto.Message(event) == nil || !event.ProtoReflect().IsValid() {
		return rpc.NewError(connect.CodeInvalidArgument, guarantee.NotExecuted,
			"the event to publish is nil: publish an empty message instead")
	}
	return actor.AfterCommit(ctx, t.subscribers.Announce(proto.CloneOf(event)))
}

func (t *Topic[E]) limit() int {
	if t.Buffer > 0 {
		return t.Buffer
	}
	return DefaultTopicBuffer
}

// Subscribe returns the events of first, and then every event that is published from now on, until ctx
// ends. Range over it once. The subscription begins with the call, so no event is lost before the loop. A
// subscriber that falls more than Buffer events behind gets a ResourceExhausted error. Other subscribers do not wait
// for it. Subscribers share the events: do not change them.
func (t *Topic[E]) Subscribe(ctx context.Context, first ...E) iter.Seq2[E, error] {
	var queue []proto.Message
	for _, e := range first {
		queue = append(queue, proto.CloneOf(e))
	}
	s := t.subscribers.Subscribe(ctx, queue, t.limit())
	stop := context.AfterFunc(ctx, s.Close)
	return func(yield func(E, error) bool) {
		defer s.Close()
		defer stop()
		for {
			message, err := s.Next(ctx)
			if event, _ := message.(E); !yield(event, err) || err != nil {
				return
			}
		}
	}
}
