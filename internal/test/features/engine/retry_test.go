package engine_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// again is an outbound interceptor that repeats each failed call once.
func again(next cajun.Invoker) cajun.Invoker {
	return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
		reply, err := next(ctx, call, req)
		if err != nil {
			return next(ctx, call, req)
		}
		return reply, nil
	}
}

// TestInterceptorRetriesCalls checks an interceptor that repeats an AT_MOST_ONCE call. The repeat is a new call, so
// it must not get the reply of another waiting call.
func TestInterceptorRetriesCalls(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startProbes(t, 2, cajun.WithOutbound(again))
		for owner, site := range []string{"local", "remote"} {
			pid := w.echoOn(0, owner, site)
			g := w.hold(site)
			var panicked atomic.Bool
			w.on("X", func(context.Context, *cajun.Self) error {
				if panicked.CompareAndSwap(false, true) {
					g.entered <- struct{}{}
					<-g.open
					panic("once")
				}
				return nil
			})
			x := async(func() (*probev1.EchoReply, error) { return pid.Echo(t.Context(), &probev1.EchoRequest{Text: "X"}) })
			<-g.entered
			y := async(func() (*probev1.EchoReply, error) { return pid.Echo(t.Context(), &probev1.EchoRequest{Text: "Y"}) })
			synctest.Wait()
			g.release()
			for want, c := range map[string]<-chan answer[*probev1.EchoReply]{"X": x, "Y": y} {
				if r := receive(t, "the answer to "+want, c); r.err != nil || r.value.GetText() != want {
					t.Errorf("%s: the call with the text %s returned %q, %v", site, want, r.value.GetText(), r.err)
				}
			}
		}
	})
}

// TestOutcomeCoversRetriesOfInterceptor checks that the outcome of an error covers all attempts that an interceptor
// has made.
func TestOutcomeCoversRetriesOfInterceptor(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		// Each attempt has a timeout of one second.
		impatient := func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				short, cancel := context.WithTimeout(ctx, time.Second)
				defer cancel()
				return next(short, call, req)
			}
		}
		w := startProbes(t, 2, cajun.WithOutbound(again, impatient))
		pid := w.counterOn(0, 0, "a")
		g := w.hold("hold")
		_, err := pid.Add(t.Context(), &probev1.AddRequest{Amount: 1, Script: "hold"})
		wantOutcome(t, err, guarantee.MaybeExecuted, "deadline")
		g.release()
	})
}

// TestRefusalOfInterceptorIsNotStored checks that the refusal of an inbound interceptor is not stored as the reply to
// a call. A repeat of the call must run.
func TestRefusalOfInterceptorIsNotStored(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		var closed atomic.Bool
		door := func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				if closed.Load() {
					return nil, connect.NewError(connect.CodePermissionDenied, "not now")
				}
				return next(ctx, call, req)
			}
		}
		w := startProbes(t, 2, cajun.WithInbound(door))
		for owner, site := range []string{"local", "remote"} {
			pid := w.counterOn(0, owner, site)
			add := func() (*probev1.AddReply, error) {
				return pid.Add(cajun.WithIdempotencyKey(t.Context(), "k"), &probev1.AddRequest{Amount: 1})
			}
			closed.Store(true)
			_, err := add()
			wantOutcome(t, err, guarantee.NotExecuted, "not now")
			closed.Store(false)
			if r, err := add(); err != nil || r.GetSum() != 1 {
				t.Errorf("%s: the repeated call returned %v, %v, want 1", site, r, err)
			}
		}
	})
}

// TestOneWayToSelfWhileDraining checks a handler that sends a one-way call to its own actor while the node drains.
// The drain waits for this handler, so the send must not block.
func TestOneWayToSelfWhileDraining(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startProbes(t, 2)
		pid := w.echoOn(1, 0, "a")
		g := w.hold("hold")
		w.on("note", func(ctx context.Context, self *cajun.Self) error {
			g.entered <- struct{}{}
			<-g.open
			return probev1cajun.NewEchoPid(self, self.Key()).Note(ctx, &probev1.EchoRequest{})
		})
		call := async(func() (*probev1.EchoReply, error) { return pid.Echo(t.Context(), &probev1.EchoRequest{Text: "note"}) })
		<-g.entered
		began := time.Now()
		drained := async(func() (struct{}, error) { return struct{}{}, w.Node(0).Drain(testContext(t)) })
		time.Sleep(time.Second)
		g.release()
		if r := receive(t, "the reply", call); r.err != nil {
			t.Errorf("the call failed: %v", r.err)
		}
		if r := receive(t, "the drain", drained); r.err != nil || time.Since(began) > 4*time.Second {
			t.Errorf("the drain took %v, want at most 4s; error: %v", time.Since(began), r.err)
		}
	})
}

// TestAliasWithOtherMessages checks a caller with an older version of a service. The messages are converted in the
// same way on the same node and over the link.
func TestAliasWithOtherMessages(t *testing.T) {
	now := &cajun.Kind{Name: "alias.v1.Echo", Aliases: []string{"alias.v0.Echo"}}
	then := &cajun.Kind{Name: "alias.v0.Echo"}
	echo := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](now, "Echo", cajun.MethodOptions{})
	old := cajun.NewMethod[*probev1.KeyRequest, *probev1.KeyRequest](then, "Echo", cajun.MethodOptions{})
	note := cajun.NewOneWay[*probev1.EchoRequest](now, "Note", cajun.MethodOptions{})
	oldNote := cajun.NewMethod[*probev1.KeyRequest, *probev1.KeyRequest](then, "Note", cajun.MethodOptions{})
	host := cajun.Host(now, func(*cajun.Self) (*struct{}, error) { return new(struct{}), nil },
		cajun.Handle(echo, func(_ *struct{}, _ context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
			if r.GetText() == "no" {
				return nil, errors.New("no")
			}
			return &probev1.EchoReply{Text: strings.ToUpper(r.GetText())}, nil
		}),
		cajun.HandleOneWay(note, func(*struct{}, context.Context, *probev1.EchoRequest) error { return nil }))
	bubble.Test(t, func(t *testing.T) {
		c := harness.Start(t, 1, host)
		caller := c.Add()
		for _, from := range []int{0, caller} {
			pid := cajun.NewPid(c.Node(from), then, "a")
			if r, err := old.Call(testContext(t), pid, &probev1.KeyRequest{Actor: "hi"}); err != nil || r.GetActor() != "HI" {
				t.Errorf("the call from node %d returned %v, %v", from, r, err)
			}
			_, err := old.Call(testContext(t), pid, &probev1.KeyRequest{Actor: "no"})
			wantOutcome(t, err, guarantee.Answered, "no")
			_, err = oldNote.Call(testContext(t), pid, &probev1.KeyRequest{})
			wantOutcome(t, err, guarantee.NotExecuted, "one-way")
		}
	})
}

// TestCallTimeoutIsNotDoubled checks that the timeout of a call includes the time before the call reaches its actor.
func TestCallTimeoutIsNotDoubled(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		w := startProbes(t, 2, cajun.WithCallTimeout(2*time.Second))
		pid := w.echoOn(1, 0, "a")
		g := w.hold("hold")
		busy := async(func() (*probev1.EchoReply, error) {
			return pid.Echo(testContext(t), &probev1.EchoRequest{Text: "hold"})
		})
		<-g.entered
		drained := async(func() (struct{}, error) { return struct{}{}, w.Node(0).Drain(testContext(t)) })
		time.Sleep(time.Second)
		stuck := w.hold("stuck")
		began := time.Now()
		late := async(func() (*probev1.EchoReply, error) {
			return pid.Echo(context.Background(), &probev1.EchoRequest{Text: "stuck"})
		})
		time.Sleep(time.Second)
		g.release() // the actor moves, and the call reaches it
		r := receive(t, "the late call", late)
		if took := time.Since(began); r.err == nil || took > 2100*time.Millisecond {
			t.Errorf("the call took %v, want a timeout after 2s; error: %v", took, r.err)
		}
		stuck.release()
		receive(t, "the held call", busy)
		receive(t, "the drain", drained)
	})
}
