package engine_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/memlink"
)

// TestQueuedCallsOfDrainingNode checks that calls in the mailbox of a draining node all succeed on the next owner.
func TestQueuedCallsOfDrainingNode(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		door := w.hold("door")
		pid := w.echoOn(0, 0, "a")
		var all sync.WaitGroup
		for i := range 5 {
			all.Go(func() {
				text := ""
				if i == 0 {
					text = "door"
				}
				if _, err := pid.Echo(testContext(t), &probev1.EchoRequest{Text: text}); err != nil {
					t.Error(err)
				}
			})
			synctest.Wait()
		}
		all.Go(func() {
			if err := w.Node(0).Drain(testContext(t)); err != nil {
				t.Error(err)
			}
		})
		<-time.After(time.Second)
		door.release()
		all.Wait()
	})
}

// TestErrorOfAnotherCall checks an interceptor that returns the error of another call. The outcome of this error must
// not be used for the intercepted call.
func TestErrorOfAnotherCall(t *testing.T) {
	t.Parallel()
	var w *probes
	audit := func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
			reply, err := next(ctx, call, req)
			if err == nil && req.(*probev1.EchoRequest).GetText() == "audited" {
				if _, err := probev1cajun.NewEchoPid(w.Node(0), "").Echo(ctx, &probev1.EchoRequest{}); err != nil {
					return nil, err
				}
			}
			return reply, err
		}
	}
	w = startProbes(t, 1, cajun.WithOutbound(audit))
	_, err := probev1cajun.NewEchoPid(w.Node(0), "a").Echo(testContext(t), &probev1.EchoRequest{Text: "audited"})
	wantOutcome(t, err, guarantee.MaybeExecuted, "key")
	if w.runsOf("a") != 1 {
		t.Errorf("the handler ran %d times, want 1", w.runsOf("a"))
	}
}

// TestRepliesWaitForPausedCaller checks that replies arrive after the caller's node has accepted no data for eight
// seconds.
func TestRepliesWaitForPausedCaller(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		network := memlink.NewNetwork()
		w := startProbes(t, 2, cajun.WithTransport(network.Transport()))
		door := w.hold("slow")
		var all sync.WaitGroup
		for i := range 10 {
			pid := w.echoOn(0, 1, fmt.Sprint("a", i))
			all.Go(func() {
				if _, err := pid.Echo(testContext(t), &probev1.EchoRequest{Text: "slow", Payload: make([]byte, 1<<20)}); err != nil {
					t.Errorf("call %d failed: %v", i, err)
				}
			})
		}
		synctest.Wait()
		network.Pause(w.Node(0).ID())
		door.release()
		<-time.After(8 * time.Second)
		network.Resume(w.Node(0).ID())
		began := time.Now()
		all.Wait()
		if d := time.Since(began); d > 10*time.Second {
			t.Errorf("the replies took %v after the caller's node had continued, want at most 10s", d)
		}
	})
}

// TestManyRefusals sends far more calls than a mailbox holds, while the link is blocked for a moment. Each call must
// return soon.
func TestManyRefusals(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		network := memlink.NewNetwork()
		w := startProbes(t, 2, cajun.WithTransport(network.Transport()))
		pid := w.echoOn(0, 1, "a")
		door := w.hold("door")
		var all sync.WaitGroup
		all.Go(func() { _, _ = pid.Echo(testContext(t), &probev1.EchoRequest{Text: "door"}) })
		synctest.Wait()
		began := time.Now()
		network.Pause(w.Node(1).ID())
		var refused sync.WaitGroup
		for range 8000 {
			refused.Go(func() {
				if _, err := pid.Echo(testContext(t), &probev1.EchoRequest{}); time.Since(began) > time.Minute {
					t.Errorf("a call returned only after %[2]v: %[1]v", err, time.Since(began))
				}
			})
		}
		synctest.Wait()
		network.Pause(w.Node(0).ID())
		network.Resume(w.Node(1).ID())
		<-time.After(time.Second)
		network.Resume(w.Node(0).ID())
		door.release()
		all.Wait()
		refused.Wait()
	})
}

// departing is a link that holds back a request until its receiver has left the cluster. Then it accepts the request,
// and reports a broken connection.
type departing struct {
	link.Transport
	held, open chan struct{}
}

func (d *departing) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	e, err := d.Transport.Open(ctx, cfg)
	return departingEndpoint{e, d, cfg}, err
}

type departingEndpoint struct {
	link.Endpoint
	link *departing
	cfg  link.Config
}

func (e departingEndpoint) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	if f.Request == nil || f.Request.Method != "EchoShared" {
		return e.Endpoint.Send(ctx, to, f)
	}
	e.link.held <- struct{}{}
	<-e.link.open
	f.AssignID()
	time.AfterFunc(100*time.Millisecond, func() { e.cfg.Receiver.PeerDown(to.Session, errors.New("broken")) })
	return nil
}

// TestReceiverLeavesWhileRequestIsSent checks a request that the link accepts only after its receiver has left. The
// call must return soon.
func TestReceiverLeavesWhileRequestIsSent(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		d := &departing{Transport: memlink.NewNetwork().Transport(), held: make(chan struct{}), open: make(chan struct{})}
		w := startProbes(t, 2, cajun.WithTransport(d))
		pid := w.echoOn(0, 1, "a")
		began := time.Now()
		call := async(func() (*probev1.EchoReply, error) { return pid.EchoShared(testContext(t), &probev1.EchoRequest{}) })
		receive(t, "the request", d.held)
		w.Node(1).Close()
		<-time.After(5 * time.Second)
		close(d.open)
		wantOutcome(t, (<-call).err, guarantee.MaybeExecuted)
		if d := time.Since(began); d > time.Minute {
			t.Errorf("the call returned after %v, want at most a minute", d)
		}
	})
}
