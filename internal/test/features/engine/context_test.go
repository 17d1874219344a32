package engine_test

import (
	"context"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
)

// payment is a handler in the middle of a request to another system.
type payment struct {
	entered chan struct{}
	// ended gets nil if the request was finished, or the error of the handler's context.
	ended chan error
}

// pays makes handlers with the script "pay" take some time, and return early if their context ends.
func (w *probes) pays(d time.Duration) payment {
	p := payment{make(chan struct{}, 100), make(chan error, 100)}
	w.on("pay", func(ctx context.Context, _ *cajun.Self) error {
		p.entered <- struct{}{}
		select {
		case <-time.After(d):
			p.ended <- nil
			return nil
		case <-ctx.Done():
			p.ended <- context.Cause(ctx)
			return ctx.Err()
		}
	})
	return p
}

// TestSenderLeavesDuringHandler stops the node of a message's sender while the handler of the message runs. The handler
// must run to its end, and only once.
func TestSenderLeavesDuringHandler(t *testing.T) {
	t.Parallel()
	drain := func(ctx context.Context, n *cajun.Node) error { return n.Drain(ctx) }
	for name, test := range map[string]struct {
		receiver int
		leave    func(context.Context, *cajun.Node) error
	}{
		"drain": {1, drain},
		"close": {1, func(_ context.Context, n *cajun.Node) error { return n.Close() }},
		// The handler runs on the same node, which waits for it.
		"drain of both": {0, drain},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				wire := newTap()
				w := startProbes(t, 3, cajun.WithTransport(wire))
				p := w.pays(3 * time.Second)
				target := w.counterOn(2, test.receiver, "target")
				w.sendPayment(t, w.counterOn(2, 0, "sender"), target)
				receive(t, "the handler of the message", p.entered)
				wire.watch(func(_ string, f link.Frame) bool {
					if f.Cancel != nil {
						t.Error("a node has sent a cancel for a stored message")
					}
					return true
				})
				if err := test.leave(testContext(t), w.Node(0)); err != nil {
					t.Fatal(err)
				}
				if err := receive(t, "the end of the handler", p.ended); err != nil {
					t.Errorf("the handler was cancelled: %v", err)
				}
				<-time.After(time.Minute)
				wantSum(t, target, 1, 1)
				if len(p.entered) > 0 {
					t.Errorf("the handler ran %d more times", len(p.entered))
				}
			})
		})
	}
}

// sendPayment makes sender send a stored message, which pays handles.
func (w *probes) sendPayment(t *testing.T, sender, target probev1cajun.CounterPid) {
	t.Helper()
	w.on("send", func(ctx context.Context, self *cajun.Self) error {
		return counterFrom(self, key(target)).NoteOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "pay"})
	})
	if _, err := sender.Add(testContext(t), &probev1.AddRequest{Script: "send"}); err != nil {
		t.Fatal(err)
	}
}

// TestMessageThatWaitsGetsItsWholeTime checks that the time in which a message waits for its actor does not shorten the
// time of its handler, which is 10 seconds.
func TestMessageThatWaitsGetsItsWholeTime(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		p := w.pays(8 * time.Second)
		target := w.counterOn(0, owner, "target")
		door := w.hold("busy")
		busy := async(func() (*probev1.AddReply, error) {
			return target.Add(testContext(t), &probev1.AddRequest{Script: "busy"})
		})
		receive(t, "the first handler", door.entered)
		w.sendPayment(t, w.counterOn(0, 0, "sender"), target)
		<-time.After(7 * time.Second)
		door.release()
		<-busy
		if err := receive(t, "the end of the handler", p.ended); err != nil {
			t.Errorf("the handler was cancelled: %v", err)
		}
		<-time.After(time.Minute)
		wantSum(t, target, 1, 2)
	})
}

// TestHandlersEndBeforeTheirNode drains a node, or moves its shards to a new one, while a handler runs.
func TestHandlersEndBeforeTheirNode(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		handler, grace time.Duration
		cancelled      bool
	}{
		"within the grace period":    {handler: 20 * time.Second, grace: 30 * time.Second},
		"long grace period":          {handler: 50 * time.Second, grace: time.Minute},
		"without a limit":            {handler: 20 * time.Second},
		"longer than the grace":      {handler: 20 * time.Second, grace: 12 * time.Second, cancelled: true},
		"longer than half the grace": {handler: 4 * time.Second, grace: 6 * time.Second},
	} {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				w := startProbes(t, 2)
				p := w.pays(test.handler)
				target := w.counterOn(0, 1, "target")
				call := async(func() (*probev1.AddReply, error) {
					return target.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: "pay"})
				})
				receive(t, "the handler", p.entered)
				ctx := testContext(t)
				if test.grace > 0 {
					var cancel context.CancelFunc
					ctx, cancel = context.WithTimeout(ctx, test.grace)
					defer cancel()
				}
				if err := w.Node(1).Drain(ctx); err != nil {
					t.Errorf("Drain: %v", err)
				}
				if err := receive(t, "the end of the handler", p.ended); err != nil != test.cancelled {
					t.Errorf("the context of the handler ended with %v, want an error: %v", err, test.cancelled)
				}
				if got := <-call; got.err != nil || got.value.GetSum() != 1 {
					t.Errorf("the call returned %v, %v", got.value, got.err)
				}
			})
		})
	}
}

// TestStuckHandlerDelaysDrain checks that a node gives up a handler that ignores the end of its context.
func TestStuckHandlerDelaysDrain(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		target := w.counterOn(0, 1, "target")
		door := w.hold("stuck")
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		defer cancel()
		if _, err := target.Add(ctx, &probev1.AddRequest{Script: "stuck"}); err == nil {
			t.Fatal("the handler returned")
		}
		drained := async(func() (any, error) { return nil, w.Node(1).Drain(testContext(t)) })
		ctx, cancel = context.WithTimeout(t.Context(), 7*time.Second)
		defer cancel()
		if _, err := target.AddOnce(ctx, &probev1.AddRequest{}); err != nil {
			t.Errorf("the actor does not answer on its next node: %v", err)
		}
		door.release()
		if got := <-drained; got.err != nil {
			t.Error(got.err)
		}
	})
}
