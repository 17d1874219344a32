package cajun

import (
	"context"
	"iter"
	"slices"
	"sync"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/rpc"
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
// A subscription ends when the actor leaves memory. The methods are safe for concurrent use.
type Topic[E proto.Message] struct {
	// Buffer is how many events a subscriber can be behind. 0 means DefaultTopicBuffer. Set it
	// before the first use.
	Buffer int

	mu          sync.Mutex
	published   uint64
	subscribers map[*subscriber[E]]struct{}
}

// subscriber is guarded by the mutex of its topic.
type subscriber[E proto.Message] struct {
	// after is the number of the last event before the subscription.
	after uint64
	queue []E
	// first is how many events of the queue come from Subscribe. They do not count as behind.
	first int
	// behind is true after an event was dropped, because the queue was full.
	behind bool
	ready  sleep.Bell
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
	copied := proto.CloneOf(event)
	t.mu.Lock()
	t.published++
	number := t.published
	t.mu.Unlock()
	return actor.AfterCommit(ctx, func() { t.deliver(number, copied) })
}

// deliver sends an event to all subscriptions that are older than the event.
func (t *Topic[E]) deliver(number uint64, event E) {
	t.mu.Lock()
	defer t.mu.Unlock()
	for s := range t.subscribers {
		switch {
		case number <= s.after || s.behind:
			continue
		case len(s.queue)-s.first < t.limit():
			s.queue = append(s.queue, event)
		default:
			s.behind = true
		}
		s.ready.Ring()
	}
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
	s := &subscriber[E]{first: len(first), ready: sleep.NewBell()}
	for _, e := range first {
		s.queue = append(s.queue, proto.CloneOf(e))
	}
	t.mu.Lock()
	s.after = t.published
	if t.subscribers == nil {
		t.subscribers = make(map[*subscriber[E]]struct{})
	}
	t.subscribers[s] = struct{}{}
	t.mu.Unlock()
	stop := context.AfterFunc(ctx, func() { t.remove(s) })
	return func(yield func(E, error) bool) {
		defer t.remove(s)
		defer stop()
		for {
			event, ok, err := t.next(s)
			if err != nil {
				yield(event, err)
				return
			}
			if ok {
				if !yield(event, nil) {
					return
				}
				continue
			}
			select {
			case <-s.ready:
			case <-ctx.Done():
				yield(event, rpc.CauseOf(ctx))
				return
			}
		}
	}
}

// next removes the next event from the subscriber's queue. It reports false if there is none.
func (t *Topic[E]) next(s *subscriber[E]) (event E, ok bool, err error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(s.queue) > 0 {
		s.first = max(s.first-1, 0)
		event = s.queue[0]
		s.queue = slices.Delete(s.queue, 0, 1)
		return event, true, nil
	}
	if s.behind {
		err = rpc.NewError(connect.CodeResourceExhausted, guarantee.Answered,
			"the subscriber was more than %d events behind and has missed some: read faster, or subscribe again to begin with "+
				"the present state", t.limit())
	}
	return event, false, err
}

func (t *Topic[E]) remove(s *subscriber[E]) {
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.subscribers, s)
}
