package engine_test

import (
	"context"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestEventsWaitForTheirCommit checks that readers get no event of a turn whose commit failed. The stream then ends,
// because the actor leaves memory.
func TestEventsWaitForTheirCommit(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		store := statetest.NewUnreliable(memstate.New(), nil)
		w := startProbes(t, 2, cajun.WithState(store.Store()))
		ctx := testContext(t)
		p := w.counterOn(0, 1, "uncommitted")
		s := watch(ctx, t, p, "")
		s.want(0)
		// The store loses each commit with the new state. It accepts the write of the old state that ends the
		// uncertainty.
		store.SetPlan(func(write statetest.Write) statetest.Fate {
			for _, c := range write.Commits {
				record := new(statev1.ActorRecord)
				state := new(probev1.CounterState)
				if proto.Unmarshal(c.Record, record) == nil && proto.Unmarshal(record.GetState(), state) == nil && state.GetSum() == 1 {
					time.Sleep(time.Millisecond) // a reader without this protection would get the event now
					return statetest.Lose
				}
			}
			return statetest.Deliver
		})
		if _, err := p.Add(ctx, &probev1.AddRequest{Amount: 1}); err == nil {
			t.Fatal("the call returned no error although its commit was lost")
		}
		s.wantEnd(connect.CodeUnavailable, "left")
	})
}

// TestEventsOfTurnsInOneCommit publishes in several turns that share a commit. An earlier reader gets all events. A
// reader that subscribes in between gets only the later ones.
func TestEventsOfTurnsInOneCommit(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		p := w.counterOn(0, owner, "batched")
		first := watch(ctx, t, p, "")
		first.want(0)
		gate := w.hold("hold")
		held := async(func() (*probev1.AddReply, error) {
			return p.Add(ctx, &probev1.AddRequest{Amount: 1, Script: "hold"})
		})
		receive(t, "the turn", gate.entered)
		// These calls wait in the mailbox, and run after the first turn.
		second := async(func() (*probev1.AddReply, error) { return p.Add(ctx, &probev1.AddRequest{Amount: 10}) })
		synctest.Wait()
		later := async(func() (*sums, error) { return watch(ctx, t, p, ""), nil })
		synctest.Wait()
		third := async(func() (*probev1.AddReply, error) { return p.Add(ctx, &probev1.AddRequest{Amount: 100}) })
		synctest.Wait()
		gate.release()
		for _, c := range []<-chan answer[*probev1.AddReply]{held, second, third} {
			if r := receive(t, "an answer", c); r.err != nil {
				t.Fatal(r.err)
			}
		}
		first.want(1, 11, 111)
		receive(t, "the later stream", later).value.want(11, 111)
	})
}

// TestSlowSubscriberGetsError checks a subscriber that falls more than the buffer behind. It gets an error at the
// end, and other subscribers are not affected.
func TestSlowSubscriberGetsError(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		p := w.counterOn(0, owner, "behind")
		behind := watch(ctx, t, p, "")
		abreast := watch(ctx, t, p, "")
		abreast.want(0)
		const events = cajun.DefaultTopicBuffer + 200
		for i := range int64(events) {
			if _, err := p.Add(ctx, &probev1.AddRequest{Amount: 1}); err != nil {
				t.Fatal(err)
			}
			abreast.want(i + 1)
		}
		got := int64(0)
		for {
			e, err, ok := behind.next()
			if err != nil {
				if connect.CodeOf(err) != connect.CodeResourceExhausted || cajun.OutcomeOf(err) != guarantee.Answered {
					t.Errorf("the slow subscriber got %v, want code ResourceExhausted", err)
				}
				break
			}
			if !ok || e.GetSum() != got {
				t.Fatalf("the slow subscriber got %v, %v; want the sum %d", e, ok, got)
			}
			got++
		}
		if got < cajun.DefaultTopicBuffer || got > events {
			t.Errorf("the slow subscriber got %d events before the error", got)
		}
	})
}

// TestTopicWithoutCluster checks that a topic works without a cluster, as in a test of a single handler.
func TestTopicWithoutCluster(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	topic := cajun.Topic[*probev1.AddReply]{Buffer: 2}
	next, stop := iter.Pull2(topic.Subscribe(ctx, &probev1.AddReply{Sum: 1}))
	defer stop()
	event := &probev1.AddReply{Sum: 2}
	if err := topic.Publish(ctx, event); err != nil {
		t.Fatal(err)
	}
	event.Sum = -1 // the publisher may change the event after Publish
	for _, want := range []int64{1, 2} {
		if e, err, ok := next(); !ok || err != nil || e.GetSum() != want {
			t.Fatalf("the subscriber got %v, %v, %v; want the sum %d", e, err, ok, want)
		}
	}
	for range 3 {
		if err := topic.Publish(ctx, event); err != nil {
			t.Fatal(err)
		}
	}
	for range 2 {
		if _, err, _ := next(); err != nil {
			t.Fatal(err)
		}
	}
	if _, err, _ := next(); connect.CodeOf(err) != connect.CodeResourceExhausted {
		t.Fatalf("a subscriber that is too far behind got %v, want code ResourceExhausted", err)
	}
	next, stop = iter.Pull2(topic.Subscribe(ctx))
	defer stop()
	cancel()
	if _, err, _ := next(); err != context.Canceled {
		t.Fatalf("the subscription ended with %v, want context.Canceled", err)
	}
}

// TestFirstEventsDoNotFillBuffer checks a subscription that starts with more events than the buffer holds. These
// events must not count as a delay of the subscriber.
func TestFirstEventsDoNotFillBuffer(t *testing.T) {
	topic := cajun.Topic[*probev1.AddReply]{Buffer: 2}
	next, stop := iter.Pull2(topic.Subscribe(t.Context(), &probev1.AddReply{Sum: 1}, &probev1.AddReply{Sum: 2}, &probev1.AddReply{Sum: 3}))
	defer stop()
	want := func(sums ...int64) {
		t.Helper()
		for _, want := range sums {
			if e, err, ok := next(); !ok || err != nil || e.GetSum() != want {
				t.Fatalf("the subscriber got %v, %v, %v; want the sum %d", e, err, ok, want)
			}
		}
	}
	publish := func(sums ...int64) {
		t.Helper()
		for _, sum := range sums {
			if err := topic.Publish(t.Context(), &probev1.AddReply{Sum: sum}); err != nil {
				t.Fatal(err)
			}
		}
	}
	publish(4)
	want(1)
	publish(5)
	want(2, 3, 4, 5)
	publish(6, 7, 8)
	want(6, 7)
	if _, err, _ := next(); connect.CodeOf(err) != connect.CodeResourceExhausted {
		t.Fatalf("a subscriber that is too far behind got %v, want code ResourceExhausted", err)
	}
}

// TestPublishAfterTurn checks that Publish refuses the context of an ended turn.
func TestPublishAfterTurn(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		p := w.counterOn(0, owner, "late")
		var turn context.Context
		w.on("keep", func(ctx context.Context, _ *cajun.Self) error {
			turn = ctx
			return nil
		})
		if _, err := p.Add(ctx, &probev1.AddRequest{Script: "keep"}); err != nil {
			t.Fatal(err)
		}
		var topic cajun.Topic[*probev1.AddReply]
		wantRefusal(t, topic.Publish(turn, &probev1.AddReply{}), connect.CodeFailedPrecondition, "the handler of this context has returned")
	})
}
