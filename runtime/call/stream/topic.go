package stream

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Topic has the subscribers of a cajun.Topic. The zero value is ready to use. The methods are safe for concurrent use.
type Topic struct {
	mu sync.Mutex
	// feeds has the feed for new subscribers first. The others are adopted. Adopt leaves out feeds without subscribers, so
	// their number is bounded. The slice is replaced and never changed.
	feeds []*feed
}

// feed is a numbered sequence of events. It is not a part of its Topic, so that it can outlive the instance of an actor.
type feed struct {
	mu          sync.Mutex
	published   uint64
	subscribers map[*Subscriber]struct{}
}

// Subscriber is a subscription of a Topic. The mutex of its feed guards it.
type Subscriber struct {
	feed *feed
	// owner is the actor whose stream reads the events, or nil.
	owner Owner
	// after is the number of the last event before the subscription.
	after uint64
	queue []*published
	// first is how many events of the queue come from Subscribe. They do not count as behind.
	first, limit int
	// err ends the subscription after the events of the queue.
	err   error
	ready sleep.Bell
	// latest is the *published that Next has returned last, until a stream has encoded it. It needs no lock. It is no atomic.Pointer,
	// which each package with a Topic would compile.
	latest atomic.Value
}

// Announce gives an event its place after the earlier ones. The returned function sends it to the subscribers that are older
// than this call.
func (t *Topic) Announce(event proto.Message) (deliver func()) {
	t.mu.Lock()
	defer t.mu.Unlock()
	feeds := t.feeds
	numbers := make([]uint64, len(t.feeds))
	for i, f := range feeds {
		f.mu.Lock()
		f.published++
		numbers[i] = f.published
		f.mu.Unlock()
	}
	shared := newPublished(event)
	return func() {
		for i, f := range feeds {
			f.deliver(numbers[i], shared)
		}
	}
}

func (f *feed) deliver(number uint64, event *published) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for s := range f.subscribers {
		switch {
		case number <= s.after || s.err != nil:
			continue
		case len(s.queue)-s.first < s.limit:
			s.queue = append(s.queue, event)
		default:
			s.err = rpc.NewError(connect.CodeResourceExhausted, guarantee.Answered,
				"the subscriber was more than %d events behind and has missed some: read faster, or subscribe again to begin with "+
					"the present state", s.limit)
		}
		s.ready.Ring()
	}
}

func (f *feed) isUnused() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return len(f.subscribers) == 0
}

// Subscribe returns a subscriber that gets the events of first, and then those that are announced from now on. It can be limit
// events behind. ctx may be that of a stream.
func (t *Topic) Subscribe(ctx context.Context, first []proto.Message, limit int) *Subscriber {
	var owner Owner
	if p := From(ctx); p != nil {
		owner = p.Owner
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.feeds == nil {
		t.feeds = []*feed{{subscribers: make(map[*Subscriber]struct{})}}
	}
	f := t.feeds[0]
	f.mu.Lock()
	defer f.mu.Unlock()
	s := &Subscriber{feed: f, owner: owner, after: f.published, first: len(first), limit: limit, ready: sleep.NewBell()}
	for _, event := range first {
		s.queue = append(s.queue, newPublished(event))
	}
	f.subscribers[s] = struct{}{}
	return s
}

// Adopt makes the subscribers of old get the events of t, too. Events that old has announced still reach them.
func (t *Topic) Adopt(old *Topic) {
	feeds := old.present()
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, f := range feeds {
		if !f.isUnused() && !slices.Contains(t.feeds, f) {
			t.feeds = append(slices.Clip(t.feeds), f)
		}
	}
}

// End ends the subscriptions of an actor's streams with the code Unavailable, because the actor has lost the topic. Other
// subscriptions stay, because several actors may share it.
func (t *Topic) End(owner Owner) {
	for _, f := range t.present() {
		f.mu.Lock()
		for s := range f.subscribers {
			if s.err == nil && s.owner == owner {
				s.err = rpc.NewError(connect.CodeUnavailable, guarantee.MaybeExecuted,
					"the stream has ended because the actor was created again without its topic: open it again")
			}
			s.ready.Ring()
		}
		f.mu.Unlock()
	}
}

func (t *Topic) present() []*feed {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.feeds
}

// Next waits for the next event. It returns an error if the subscription has ended, or if ctx has ended and no event waits.
func (s *Subscriber) Next(ctx context.Context) (proto.Message, error) {
	for {
		if event, err := s.take(); event != nil || err != nil {
			return event, err
		}
		select {
		case <-s.ready:
		case <-ctx.Done():
			return nil, rpc.CauseOf(ctx)
		}
	}
}

func (s *Subscriber) take() (proto.Message, error) {
	s.feed.mu.Lock()
	defer s.feed.mu.Unlock()
	if len(s.queue) == 0 {
		return nil, s.err
	}
	event := s.queue[0]
	s.first = max(s.first-1, 0)
	s.queue = slices.Delete(s.queue, 0, 1)
	s.latest.Store(event)
	return event.message, nil
}

// Close ends the subscription.
func (s *Subscriber) Close() {
	s.feed.mu.Lock()
	defer s.feed.mu.Unlock()
	delete(s.feed.subscribers, s)
}
