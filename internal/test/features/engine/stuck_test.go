package engine_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/runtime/engine"
)

// The other tests of stuck code are in package seams.

// untilAbandoned is longer than a node lets code with the default deadline run.
const untilAbandoned = 6 * time.Minute

func TestMetricsOfStuckHandlers(t *testing.T) {
	neutral.Except(t, neutral.NoMetrics) // the test reads metrics
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, harness.Quiet())
		w.hold("stuck")
		const stuck, abandoned = `cajun_handlers_stuck_total{cajun_kind="probe.v1.Counter"}`,
			`cajun_handlers_abandoned_total{cajun_kind="probe.v1.Counter"}`

		_, _ = probev1cajun.NewCounterPid(w.Node(0), "a").Add(t.Context(), &probev1.AddRequest{Script: "stuck"})
		wantMetrics(t, w.Node(0), map[string]string{stuck: "0", abandoned: "0"})
		time.Sleep(11 * time.Second)
		wantMetrics(t, w.Node(0), map[string]string{stuck: "1", abandoned: "0"})
		time.Sleep(untilAbandoned)
		wantMetrics(t, w.Node(0), map[string]string{stuck: "1", abandoned: "1"})
	})
}

// TestStuckHandlerOfStream checks that the abandonment ends the streams of the old instance, and that its events reach nobody.
func TestStuckHandlerOfStream(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		pid := w.counterOn(0, owner, "a")
		held := w.hold("stuck")
		firstError := func(script string) (struct{}, error) {
			events, err := pid.Watch(t.Context(), &probev1.GetRequest{Script: script})
			if err != nil {
				return struct{}{}, err
			}
			for _, err := range events {
				if err != nil {
					return struct{}{}, err
				}
			}
			return struct{}{}, nil
		}
		open := async(func() (struct{}, error) { return firstError("") })
		time.Sleep(time.Second)
		opening := async(func() (struct{}, error) { return firstError("stuck") })
		time.Sleep(untilAbandoned)

		if receive(t, "the open stream", open).err == nil || receive(t, "the stuck stream", opening).err == nil {
			t.Error("a stream of the abandoned instance has ended without an error")
		}
		if n := engine.PartsOf(extend.Engine(w.Node(owner))).Actors().Streams(); n != 0 {
			t.Errorf("the node counts %d streams", n)
		}

		held.release()
		reply, err := pid.Add(t.Context(), &probev1.AddRequest{Amount: 1})
		if err != nil || reply.GetSum() != 1 {
			t.Errorf("the next call gets %v, %v", reply, err)
		}
	}, harness.Quiet())
}

// TestStuckHandlerOnCallersGoroutine blocks a handler that was always quick. Its caller stays blocked, but not its actor.
func TestStuckHandlerOnCallersGoroutine(t *testing.T) {
	neutral.Except(t, neutral.Outbound) // an interceptor passes on a context with a deadline
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, harness.Quiet())
		pid := probev1cajun.NewEchoPid(w.Node(0), "a")
		held := w.hold("stuck")
		echo := func(ctx context.Context, text string) (*probev1.EchoReply, error) {
			return pid.Echo(ctx, &probev1.EchoRequest{Text: text})
		}
		for range 100 {
			_, _ = echo(t.Context(), "")
			time.Sleep(time.Millisecond)
		}

		stuck := async(func() (*probev1.EchoReply, error) { return echo(t.Context(), "stuck") })
		time.Sleep(untilAbandoned)
		if len(stuck) > 0 {
			t.Fatal("the handler has not run on the goroutine of its caller")
		}
		if _, err := echo(t.Context(), ""); err != nil {
			t.Errorf("after the abandonment, a call fails: %v", err)
		}

		held.release()
		if got := receive(t, "the blocked caller", stuck); got.err == nil {
			t.Errorf("the caller of the abandoned handler gets %v", got.value)
		}
		if _, err := echo(t.Context(), ""); err != nil {
			t.Errorf("after the end of the handler, a call fails: %v", err)
		}
	})
}

// slowActor ignores its context in its hook and in its handlers.
type slowActor struct {
	state              *probev1.EchoReply
	inHook, inHandlers time.Duration
}

func (a *slowActor) OnActivate(context.Context) error {
	time.Sleep(a.inHook)
	a.state.Text += "hook "
	return nil
}

func (a *slowActor) call(ctx context.Context, r *probev1.EchoRequest) (*probev1.EchoReply, error) {
	return a.state, a.note(ctx, r)
}

func (a *slowActor) note(_ context.Context, r *probev1.EchoRequest) error {
	if r.GetText() != "" {
		time.Sleep(a.inHandlers)
		a.state.Text += r.GetText()
	}
	return nil
}

// TestRaisedTimeoutPreventsAbandonment follows the advice of the warning about stuck code. A short deadline of the caller does not matter.
func TestRaisedTimeoutPreventsAbandonment(t *testing.T) {
	const slow = 3 * untilAbandoned
	cases := map[string]struct {
		actor                    slowActor
		methodTimeout, ofTheNode time.Duration
	}{
		"timeout":         {slowActor{inHandlers: slow}, time.Hour, 30 * time.Second},
		"WithCallTimeout": {slowActor{inHook: slow}, 0, time.Hour},
	}
	for name, c := range cases {
		t.Run(name, func(t *testing.T) {
			harness.FakeTime(t, func(t *testing.T) {
				kind := &cajun.Kind{Name: "probe.v1.Slow", Shards: 1}
				options := cajun.MethodOptions{Timeout: c.methodTimeout}
				call := cajun.NewMethod[*probev1.EchoRequest, *probev1.EchoReply](kind, "Call", options)
				note := cajun.NewOneWay[*probev1.EchoRequest](kind, "Note", options)
				host := cajun.HostWithState(kind, func(_ *cajun.Self, state *probev1.EchoReply) (*slowActor, error) {
					return &slowActor{state, c.actor.inHook, c.actor.inHandlers}, nil
				}, cajun.Handle(call, (*slowActor).call), cajun.HandleOneWay(note, (*slowActor).note))
				cluster := harness.Start(t, 1, host, cajun.WithCallTimeout(c.ofTheNode), harness.Quiet())
				pid := cajun.NewPid(cluster.Node(0), kind, "a")

				hurried, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				if c.methodTimeout == 0 {
					hurried = t.Context()
				}
				_, _ = call.Call(hurried, pid, &probev1.EchoRequest{Text: "call "})
				time.Sleep(slow)
				if err := note.Send(t.Context(), pid, &probev1.EchoRequest{Text: "message "}); err != nil {
					t.Fatal(err)
				}
				time.Sleep(slow + time.Second)

				reply, err := call.Call(t.Context(), pid, new(probev1.EchoRequest))
				if text := reply.GetText(); !strings.HasPrefix(text, "hook call ") || !strings.Contains(text, "message ") {
					t.Errorf("the state is %q, %v", text, err)
				}
			})
		})
	}
}
