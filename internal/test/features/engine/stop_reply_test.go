package engine_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/neutral"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/connectlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestRepliesOfTheLastHosts stops all hosts while handlers run. Their ends fall into attempts of the callers, and between them.
func TestRepliesOfTheLastHosts(t *testing.T) {
	callers := map[string]func(*probes) *cajun.Node{
		"client":     func(w *probes) *cajun.Node { return w.Client() },
		"other host": func(w *probes) *cajun.Node { return w.Node(1) },
		"owner":      func(w *probes) *cajun.Node { return w.Node(0) },
	}
	lengths := []time.Duration{300 * time.Millisecond, 501 * time.Millisecond, 2 * time.Second, 20 * time.Second}
	levels := []guarantee.Level{guarantee.AtMostOnce, guarantee.AtLeastOnce, guarantee.ExactlyOnce}

	inBubbles(t, callers, func(t *testing.T, caller func(*probes) *cajun.Node) {
		w := startProbes(t, 2)
		from := caller(w)

		var checks []func()
		for _, length := range lengths {
			for _, level := range levels {
				for _, answer := range []error{nil, connect.NewError(connect.CodeNotFound, "no such thing")} {
					name := fmt.Sprint(length, " ", level, " ", answer != nil)
					pid := probev1cajun.NewCounterPid(from, key(w.counterOn(0, 0, name)))
					checks = append(checks, func() { wantReply(w, pid, level, length, answer) })
				}
			}
		}

		var running []<-chan answer[bool]
		for _, check := range checks {
			running = append(running, async(func() (bool, error) { check(); return true, nil }))
		}
		<-time.After(100 * time.Millisecond)
		for i := range w.Size() {
			running = append(running, async(func() (bool, error) { return true, runUntilSignal(w.Node(i)) }))
		}
		for _, r := range running {
			if err := (<-r).err; err != nil {
				t.Error(err)
			}
		}
	})
}

// wantReply makes a call whose handler takes some time, and then returns want.
func wantReply(w *probes, pid probev1cajun.CounterPid, level guarantee.Level, length time.Duration, want error) {
	script := key(pid)
	w.on(script, func(context.Context, *cajun.Self) error {
		time.Sleep(length)
		return want
	})

	reply, err := pid.Add(cajun.WithLevel(w.TB.Context(), level), &probev1.AddRequest{Amount: 1, Script: script})
	if (want == nil && (err != nil || reply.GetSum() != 1)) || (want != nil && connect.CodeOf(err) != connect.CodeOf(want)) {
		w.Errorf("%s: got %v, %v", script, reply, err)
	}
	if runs := w.runsOf(script); runs != 1 {
		w.Errorf("%s: the handler has run %d times", script, runs)
	}
}

// runUntilSignal is Node.Run after the signal.
func runUntilSignal(node *cajun.Node) error {
	ctx, cancel := context.WithCancel(context.Background())
	cancel()
	return node.Run(ctx, 30*time.Second)
}

// TestRepeatJoinsItsCallInADrain protects callers of v0.5.0, which take only the reply to their latest attempt.
func TestRepeatJoinsItsCallInADrain(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		frames := newTap()
		w := startProbes(t, 1, cajun.WithTransport(frames))
		pid := probev1cajun.NewCounterPid(w.Client(), key(w.counterOn(0, 0, "a")))
		frames.watch(func(_ string, f link.Frame) bool {
			if f.Response != nil && f.Response.Redirect != nil {
				t.Errorf("an attempt was refused: %s", f.Response.Message)
			}
			return true
		})

		stopped := async(func() (bool, error) {
			<-time.After(100 * time.Millisecond)
			return true, runUntilSignal(w.Node(0))
		})
		wantReply(w, pid, guarantee.ExactlyOnce, 2*time.Second, nil)
		if err := (<-stopped).err; err != nil {
			t.Error(err)
		}
	})
}

// TestReplyOnASlowLinkAtTheStop has a reply that takes longer than the node would need to stop.
func TestReplyOnASlowLinkAtTheStop(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1)
		pid := probev1cajun.NewCounterPid(w.Client(), "a")
		held := w.hold("held")

		called := async(func() (*probev1.AddReply, error) {
			return pid.AddOnce(t.Context(), &probev1.AddRequest{Script: "held"})
		})
		receive(t, "the handler", held.entered)
		stopped := async(func() (bool, error) { return true, runUntilSignal(w.Node(0)) })
		<-time.After(time.Second)
		w.Faults(link.Faults{Seed: 1, Delay: 3 * time.Second})
		held.release()

		if err := errors.Join((<-called).err, (<-stopped).err); err != nil {
			t.Error(err)
		}
	})
}

// slowReader is a transport whose nodes take some time for each large response.
type slowReader struct{ link.Transport }

func (s slowReader) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	cfg.Receiver = slowReceiver{cfg.Receiver}
	return s.Transport.Open(ctx, cfg)
}

type slowReceiver struct{ link.Receiver }

func (s slowReceiver) Receive(from string, f link.Frame) {
	if f.Response != nil && len(f.Response.Payload) >= 1<<20 {
		time.Sleep(50 * time.Millisecond)
	}
	s.Receiver.Receive(from, f)
}

func TestRepliesInTheSendBufferOfTCP(t *testing.T) {
	thorough.Slow(t, "it reads replies slowly in real time")
	const calls = 30

	stage := newStage()
	stores := cajun.Options(cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), harness.Quiet())
	start := func(opts ...cajun.Option) *cajun.Node {
		node, err := cajun.Start(testContext(t), stores, cajun.Options(opts...), neutral.Options(t))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = node.Close() })
		return node
	}
	host := start(probev1cajun.HostEcho(func(self *cajun.Self) (*echo, error) { return &echo{stage: stage, self: self}, nil }))
	client := start(cajun.WithClientOnly(), cajun.WithTransport(slowReader{connectlink.New()}))
	held := (&probes{World: &harness.World{TB: t}, stage: stage}).hold("held")

	var results []<-chan answer[*probev1.EchoReply]
	for i := range calls {
		results = append(results, async(func() (*probev1.EchoReply, error) {
			return probev1cajun.NewEchoPid(client, fmt.Sprint(i)).Echo(testContext(t), &probev1.EchoRequest{Text: "held", Payload: make([]byte, 1<<20)})
		}))
		receive(t, "a handler", held.entered)
	}
	held.release()

	if err := runUntilSignal(host); err != nil {
		t.Error(err)
	}
	for _, r := range results {
		if err := (<-r).err; err != nil {
			t.Fatal(err)
		}
	}
}
