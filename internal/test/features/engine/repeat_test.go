package engine_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/anypb"
	"google.golang.org/protobuf/types/known/structpb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// newEvent returns an Any whose encoding differs from call to call, because it has a map.
func newEvent(t *testing.T, items ...any) *anypb.Any {
	fields := map[string]any{"items": items}
	for i := range 10 {
		fields[fmt.Sprint("label ", i)] = i
	}
	s, err := structpb.NewStruct(fields)
	if err != nil {
		t.Error(err)
	}
	event, err := anypb.New(s)
	if err != nil {
		t.Error(err)
	}
	return event
}

// TestKeyMatchesRequestInEachEncoding builds the request of each repeat anew.
func TestKeyMatchesRequestInEachEncoding(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		runs := 0
		kind := &cajun.Kind{Name: "probe.v1.Inbox", Shards: 1, Delivery: guarantee.ExactlyOnce}
		put := cajun.NewMethod[*anypb.Any, *probev1.EchoReply](kind, "Put", cajun.MethodOptions{})
		w := startProbes(t, 2, cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
			cajun.Handle(put, func(*cajun.Self, context.Context, *anypb.Any) (*probev1.EchoReply, error) {
				runs++
				return &probev1.EchoReply{}, nil
			})))

		ctx := cajun.WithIdempotencyKey(testContext(t), "event 1")
		for i := range 20 {
			if _, err := put.Call(ctx, cajun.NewPid(w.Node(i%2), kind, "a"), newEvent(t, "tea", "milk")); err != nil {
				t.Fatalf("call %d: %v", i, err)
			}
		}
		if runs != 1 {
			t.Errorf("the handler has run %d times", runs)
		}

		_, err := put.Call(ctx, cajun.NewPid(w.Node(0), kind, "a"), newEvent(t, "milk", "tea"))
		wantRefusal(t, err, connect.CodeInvalidArgument, "another request", "has taken effect")
	})
}

// TestNestedCallKeepsItsID lets a handler fail after a call whose request it builds anew in each attempt. Outside systems deduplicate by
// the ID of that call.
func TestNestedCallKeepsItsID(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		ids := map[string]int{}
		kind := &cajun.Kind{Name: "probe.v1.Inbox", Shards: 1, Delivery: guarantee.ExactlyOnce}
		put := cajun.NewMethod[*anypb.Any, *probev1.EchoReply](kind, "Put", cajun.MethodOptions{})
		w := startProbes(t, 1, cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
			cajun.Handle(put, func(_ *cajun.Self, ctx context.Context, _ *anypb.Any) (*probev1.EchoReply, error) {
				call, _ := cajun.CallFrom(ctx)
				ids[call.ID]++
				return &probev1.EchoReply{}, nil
			})))

		attempts := 0
		w.on("put", func(ctx context.Context, self *cajun.Self) error {
			_, err := put.Call(ctx, cajun.NewPid(self, kind, "a"), newEvent(t, "tea"))
			attempts++
			if err == nil && attempts < 3 {
				return errors.New("not yet")
			}
			return err
		})
		if err := counterFrom(w.Node(0), "a").NoteSure(testContext(t), &probev1.AddRequest{Script: "put"}); err != nil {
			t.Fatal(err)
		}
		<-time.After(time.Minute)
		if attempts != 3 || len(ids) != 1 {
			t.Errorf("%d attempts have made calls with the IDs %v", attempts, ids)
		}
	})
}

// TestRefusedRetrySaysThatTheCallMayHaveRun loses the first attempt of a call, whose next one finds a full mailbox.
func TestRefusedRetrySaysThatTheCallMayHaveRun(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		kind := &cajun.Kind{Name: "probe.v1.Till", Shards: 1, Delivery: guarantee.ExactlyOnce, MailboxCapacity: 1}
		pay := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Pay", cajun.MethodOptions{})
		w := startProbes(t, 2, cajun.Host(kind, func(self *cajun.Self) (*cajun.Self, error) { return self, nil },
			cajun.Handle(pay, func(_ *cajun.Self, _ context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
				if r.GetText() == "block" {
					<-time.After(20 * time.Second)
				}
				return &probev1.EchoReply{}, nil
			})))
		call := func(from int, text string) error {
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			defer cancel()
			_, err := pay.Call(ctx, cajun.NewPid(w.Node(from), kind, "a"), &probev1.EchoRequest{Text: text})
			return err
		}
		if err := errors.Join(call(0, "connect"), call(1, "connect")); err != nil {
			t.Fatal(err)
		}
		owner := w.Owner(cajun.NewPid(w.Node(0), kind, "a"))
		other := 1 - owner

		var calls sync.WaitGroup
		defer calls.Wait()
		for _, text := range []string{"block", "wait"} {
			calls.Go(func() { _ = call(owner, text) })
			<-time.After(100 * time.Millisecond)
		}
		w.Lose(other, owner)
		calls.Go(func() {
			<-time.After(100 * time.Millisecond)
			w.Heal()
		})

		err := call(other, "pay")
		wantOutcome(t, err, guarantee.MaybeExecuted, "may have been executed")
		if !errors.Is(err, cajun.ErrMailboxFull) || strings.Contains(err.Error(), "not executed") {
			t.Errorf("the error is: %v", err)
		}
	})
}

// TestKeyOfAnotherTaskIsRefused uses one key and one request for a message and for timers.
func TestKeyOfAnotherTaskIsRefused(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		pid := counterFrom(w.Node(0), "a")
		schedule := func(key, name string) error {
			ctx := cajun.WithIdempotencyKey(testContext(t), key)
			return cajun.Schedule(ctx, pid.NoteSure, new(probev1.AddRequest), cajun.Timer{Name: name, After: time.Hour})
		}

		if err := errors.Join(schedule("timer", "first"), schedule("timer", "first")); err != nil {
			t.Fatal(err)
		}
		wantRefusal(t, schedule("timer", "second"), connect.CodeInvalidArgument, "another request")

		if err := pid.NoteSure(cajun.WithIdempotencyKey(testContext(t), "message"), new(probev1.AddRequest)); err != nil {
			t.Fatal(err)
		}
		wantRefusal(t, schedule("message", "third"), connect.CodeInvalidArgument, "another request")
	})
}
