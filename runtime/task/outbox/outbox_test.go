package outbox

import (
	"fmt"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
	"github.com/cajun-go/cajun/state"
)

// fakeShard is a shard whose receivers run the function handle. Its store takes every update at once.
type fakeShard struct {
	handle func(d *Delivery) *attempt.Failure
}

func (s *fakeShard) Receiver(m *statev1.Message) (rpc.ActorID, bool) {
	return rpc.ActorID{Kind: m.GetKind(), Key: m.GetKey()}, true
}
func (s *fakeShard) Delivers(bool) bool                { return true }
func (s *fakeShard) IsPaused() bool                    { return false }
func (s *fakeShard) IsGone() bool                      { return false }
func (s *fakeShard) Send(d *Delivery) *attempt.Failure { return s.handle(d) }
func (s *fakeShard) FailStart(*statev1.Message, *statev1.RetryState, *attempt.Failure) []journal.Change {
	return nil
}

func (s *fakeShard) Timeout(*statev1.Message) time.Duration { return time.Second }
func (s *fakeShard) Store(_ string, u Update) {
	if u.Stored != nil {
		u.Stored()
	}
}

// fakeClock is the time of a bubble.
type fakeClock struct{}

func (fakeClock) Now() int64                    { return time.Now().UnixNano() }
func (c fakeClock) Latest() int64               { return c.Now() }
func (fakeClock) Until(at int64) time.Duration  { return time.Until(time.Unix(0, at)) }
func (c fakeClock) Elapsed() int64              { return c.Now() }
func (c fakeClock) Since(t int64) time.Duration { return -c.Until(t) }

// test runs f in a bubble with an outbox whose messages go to handle.
func test(t *testing.T, handle func(d *Delivery) *attempt.Failure, f func(o *Outbox)) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		var workers sync.WaitGroup
		defer workers.Wait()
		o := New(Config{
			Shard: &fakeShard{handle}, ID: state.Shard{Kind: "sender"}, Takeover: attempt.Takeover{Epoch: 1},
			Clock: fakeClock{}, Workers: NewWorkers(workers.Go), Logger: slog.New(slog.DiscardHandler),
		})
		o.Start()
		f(o)
		if len(o.queues) > 0 {
			t.Errorf("%d queues are left", len(o.queues))
		}
	})
}

// send sends n messages to an actor, and returns their numbers.
func send(o *Outbox, key string, n int) (sequences []uint64) {
	var messages []journal.Outgoing
	for range n {
		m := &statev1.Message{Kind: "receiver", Key: key, Level: uint32(guarantee.ExactlyOnce)}
		r := o.Sequencer.Reserve(rpc.ActorID{Kind: "receiver", Key: key})
		sequences = append(sequences, r.Sequence)
		messages = append(messages, journal.Outgoing{Sequence: r.Sequence, Row: &statev1.StoredTask{Message: m}})
	}
	o.Add("sender", messages, false)
	return sequences
}

// TestMessagesArriveInOrder checks that a receiver gets one message at a time and in order, while it
// cannot be reached now and then.
func TestMessagesArriveInOrder(t *testing.T) {
	var got []uint64 // no mutex: the race detector finds messages that are sent at the same time
	attempts := 0
	test(t, func(d *Delivery) *attempt.Failure {
		attempts++
		if attempts%3 != 0 {
			return &attempt.Failure{Reason: "no route", Outcome: guarantee.NotExecuted}
		}
		time.Sleep(time.Second)
		got = append(got, d.ID.Sequence)
		return nil
	}, func(o *Outbox) {
		want := send(o, "a", 5)
		want = append(want, send(o, "a", 5)...)
		time.Sleep(time.Hour)
		synctest.Wait()
		if !slices.Equal(got, want) {
			t.Errorf("the receiver has got %v, want %v", got, want)
		}
	})
}

// TestMessagesWaitForDeadLetter checks that messages wait for an earlier one whose handler keeps failing, and that the watermark
// passes all of them meanwhile.
func TestMessagesWaitForDeadLetter(t *testing.T) {
	var got []uint64
	var poisoned uint64
	test(t, func(d *Delivery) *attempt.Failure {
		if d.ID.Sequence == poisoned {
			return &attempt.Failure{Reason: "no such account", Outcome: guarantee.Answered, Timeout: time.Second}
		}
		got = append(got, d.ID.Sequence)
		return nil
	}, func(o *Outbox) {
		poisoned = o.Sequencer.Last() + 1
		sent := send(o, "a", 3)
		time.Sleep(time.Hour)
		synctest.Wait()
		if len(got) > 0 {
			t.Errorf("the messages %v have overtaken the dead letter", got)
		}
		to := rpc.ActorID{Kind: "receiver", Key: "a"}
		if watermark, open := o.Sequencer.Watermark(to); watermark <= sent[2] || !slices.Equal(open, sent) {
			t.Errorf("the receiver forgets what is below %d except for %v, want %v", watermark, open, sent)
		}

		o.ForgetDeadLetter("sender", Reservation{to, poisoned})
		synctest.Wait()
		if !slices.Equal(got, sent[1:]) {
			t.Errorf("the receiver has got %v, want %v", got, sent[1:])
		}
	})
}

// TestHangingReceiversBlockNoOthers checks that some workers stay free while more receivers hang than there are
// workers.
func TestHangingReceiversBlockNoOthers(t *testing.T) {
	var mu sync.Mutex
	attempts := make(map[string]int)
	var recovered chan struct{}
	test(t, func(d *Delivery) *attempt.Failure {
		key := d.Message.GetKey()
		mu.Lock()
		attempts[key]++
		first := attempts[key] == 1
		mu.Unlock()
		switch {
		case key == "healthy":
			return nil
		case first:
			return &attempt.Failure{Reason: "no answer", Outcome: guarantee.MaybeExecuted}
		}
		<-recovered
		return nil
	}, func(o *Outbox) {
		recovered = make(chan struct{}) // in the bubble
		for i := range 2 * maxWorkers {
			send(o, fmt.Sprint("hangs", i), 1)
		}
		time.Sleep(time.Minute)
		send(o, "healthy", 1)
		synctest.Wait()
		if attempts["healthy"] != 1 {
			t.Error("the message to a healthy receiver waits for others")
		}
		close(recovered)
		synctest.Wait()
	})
}

// TestHeldBroadcastKeepsPauses checks that a message keeps its backoff while a broadcast waits for it.
func TestHeldBroadcastKeepsPauses(t *testing.T) {
	var attempts []time.Time
	test(t, func(*Delivery) *attempt.Failure {
		if attempts = append(attempts, time.Now()); len(attempts) < 6 {
			time.Sleep(time.Nanosecond) // until the broadcast is there
			return &attempt.Failure{Reason: "no route", Outcome: guarantee.NotExecuted}
		}
		return nil
	}, func(o *Outbox) {
		send(o, "a", 1)
		m := &statev1.Message{Kind: "receiver", Key: Everybody, Audience: &statev1.Audience{Collection: 1}}
		o.Add("sender", []journal.Outgoing{{Sequence: o.Sequencer.Next(), Row: &statev1.StoredTask{Message: m}}}, false)
		time.Sleep(time.Hour)
		synctest.Wait()
		if took := attempts[5].Sub(attempts[0]); took < time.Millisecond {
			t.Errorf("six attempts have taken %v", took)
		}
	})
}

// TestFirstBackoff: the handler of a message whose method has no retry options runs again within the default backoff.
func TestFirstBackoff(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var longest time.Duration
		for range 1000 {
			clock := fakeClock{}
			next := attempt.AddFailure(clock, new(statev1.Message), nil, &attempt.Failure{Timeout: time.Second})
			longest = max(longest, clock.Until(next.GetRetryNanos()))
		}
		if limit := guarantee.DefaultOneWayInitialBackoff; longest > limit || longest < limit*9/10 {
			t.Errorf("the longest of 1000 first pauses is %v, want up to %v", longest, limit)
		}
	})
}

// Package fanout tests broadcasts.
func (*fakeShard) Broadcast(*linkv1.BroadcastRequest) []*linkv1.BroadcastFailure {
	panic("no broadcast")
}

func (*fakeShard) ReadRows(string, state.RowQuery) (state.RowPage, error) { panic("no broadcast") }
