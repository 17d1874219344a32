package cajun

import (
	"context"
	"iter"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/protocopy"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// ErrLogRestarted matches the error that [Watch] yields when a log has started over, for example because its actor was deleted. The live
// query continues from its first request, so discard the entries that you have.
var ErrLogRestarted = dispatch.ErrLogRestarted

// Watch runs a live query: it yields the result of a call immediately, and again whenever the result changes. The method needs only the
// option NO_SIDE_EFFECTS. Pass the Pid's method itself, because Watch rejects a wrapper function:
//
//	for reply, err := range cajun.Watch(ctx, alice.Balance, req) {
//
// If such a wrapper is a method or has type parameters, it runs once before it is rejected. Its calls with the given context fail.
//
// A live query also tracks the actors that the handler calls. Each result is a consistent snapshot, and never older than the previous one.
// A slow loop skips intermediate results, and gets the latest. An error is also a result, so the loop may continue after it. The live query
// survives shard moves and node failures. It ends with an error when ctx ends, when the node is closed, or if it cannot start.
//
// If a reply sets a field "next" of the request's type, the live query continues with that request. The reader of a log thus gets each page
// once, or [ErrLogRestarted]. Watch copies req, and each loop over its result starts from that copy. See docs/live.md.
func Watch[Req, Res proto.Message](ctx context.Context, method func(context.Context, Req) (Res, error), req Req) iter.Seq2[Res, error] {
	read, err := dispatch.CaptureRead(ctx, method, req)
	return typed[Res](follow(ctx, read, err))
}

// follow returns the results of a watch, or only the refusal if that is not nil. Each loop begins a new watch.
//
//go:noinline // see "Compile time" in docs/architecture.md
func follow(ctx context.Context, read dispatch.Read, refusal error) iter.Seq2[proto.Message, error] {
	read.Request = protocopy.Clone(read.Request) // the caller may change it before the loop
	return func(yield func(proto.Message, error) bool) {
		var reader *dispatch.Reader
		err := refusal
		if err == nil {
			reader, err = dispatch.Watch(ctx, read, sleep.NewBell())
		}
		if err != nil {
			yield(nil, err)
			return
		}
		defer reader.Close()
		for {
			u := reader.Next(ctx)
			reply := u.Reply
			if reply != nil && !read.Method.Options.Immutable {
				reply = read.Method.ReplyCopier.Clone(reply) // other readers have the same update
			}
			if !yield(reply, u.Err) || u.IsLast {
				return
			}
		}
	}
}

// DefaultTopicBuffer is the number of events by which a subscriber can lag.
const DefaultTopicBuffer = 256

// Topic sends the events that an actor publishes to all subscribers, in order. Keep a Topic in the actor. The zero value is ready to use. A
// handler publishes what it has done, and a server-streaming method returns a subscription:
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
// A subscription ends when the actor is passivated or evicted, and survives a rollback. Events are lost until the reader subscribes again,
// so use [Watch] for a reader that has to stay current. The methods are safe for concurrent use.
type Topic[E proto.Message] struct {
	// Buffer is the number of events by which a subscriber can lag. 0 means DefaultTopicBuffer. Set it before the first use.
	Buffer int

	subscribers stream.Topic
}

// Publish sends a copy of event to the subscribers. In a handler, they receive it after the handler's changes have committed, and never if
// the handler fails. Handlers that subscribe later do not receive it, because the state already contains the change. Outside a handler, as
// in a unit test, subscribers receive it immediately. Publish returns an error if the event is nil, or if the handler has already returned.
func (t *Topic[E]) Publish(ctx context.Context, event E) error {
	if proto.Message(event) == nil || !event.ProtoReflect().IsValid() {
		return rpc.NewError(connect.CodeInvalidArgument, guarantee.NotExecuted,
			"the event to publish is nil: publish an empty message instead")
	}
	return actor.AfterCommit(ctx, t.subscribers.Announce(protocopy.Clone(event)))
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
		queue = append(queue, protocopy.Clone(e))
	}
	s := t.subscribers.Subscribe(ctx, queue, t.limit())
	stop := context.AfterFunc(ctx, s.Close)
	events := func(yield func(E, error) bool) {
		defer s.Close()
		defer stop()
		for {
			message, err := s.Next(ctx)
			if event, _ := message.(E); !yield(event, err) || err != nil {
				return
			}
		}
	}
	stream.NoteSubscription(ctx, events, s)
	return events
}
