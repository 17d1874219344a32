package engine_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// TestTurnBeforeFailedDrainIsNotStored drains a node with a handler that ignores the end of its context. The target
// of the move dies, so the node serves the actor again. The old turn must not be stored then.
func TestTurnBeforeFailedDrainIsNotStored(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		pid := w.counterOn(1, 1, "k")
		door := w.hold("stubborn")
		left := async(func() (*probev1.AddReply, error) {
			return pid.Add(testContext(t), &probev1.AddRequest{Amount: 100, Script: "stubborn"})
		})
		receive(t, "the handler", door.entered)
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := w.Node(1).Drain(ctx); err == nil {
			t.Fatal("Drain returned nil although a handler runs")
		}
		w.Kill(0)
		<-time.After(10 * time.Second)
		wantSum(t, pid, 0, 0)
		door.release()
		if got := <-left; got.err == nil {
			t.Errorf("the turn from before the failed drain succeeded: %v", got.value)
		}
		if _, err := pid.Add(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil {
			t.Error(err)
		}
		wantSum(t, pid, 1, 1)
	})
}

// hanging is a metadata store whose reads and writes hang while down is true. Keepalives of leases still work.
type hanging struct {
	metadata.Store
	down *atomic.Bool
}

func (h hanging) Get(ctx context.Context, key string) (metadata.Entry, bool, error) {
	if h.down.Load() {
		<-ctx.Done()
	}
	return h.Store.Get(ctx, key)
}

func (h hanging) Commit(ctx context.Context, t metadata.Txn) (metadata.Result, error) {
	if h.down.Load() {
		<-ctx.Done()
		return metadata.Result{}, ctx.Err()
	}
	return h.Store.Commit(ctx, t)
}

// failedDrain returns a cluster with one node, whose Drain has failed because a handler ran too long. The metadata
// store does not answer until down is set to false.
func failedDrain(t *testing.T) (w *probes, down *atomic.Bool) {
	down = new(atomic.Bool)
	w = startProbes(t, 1, cajun.WithMetadata(hanging{memmeta.New(), down}))
	door := w.hold("door")
	call := async(func() (*probev1.EchoReply, error) {
		return probev1cajun.NewEchoPid(w.Node(0), "a").Echo(testContext(t), &probev1.EchoRequest{Text: "door"})
	})
	receive(t, "the handler", door.entered)
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
	defer cancel()
	time.AfterFunc(time.Second, func() { down.Store(true) })
	if err := w.Node(0).Drain(ctx); err == nil {
		t.Fatal("Drain returned nil although a handler runs")
	}
	door.release()
	<-call
	return w, down
}

// TestNodeServesAgainAfterFailedDrain checks that a node whose drain failed serves its shards again, as soon as the
// metadata store answers.
func TestNodeServesAgainAfterFailedDrain(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w, down := failedDrain(t)
		time.AfterFunc(9*time.Second, func() { down.Store(false) })
		<-time.After(time.Minute)
		for i := range 10 {
			if _, err := probev1cajun.NewEchoPid(w.Node(0), fmt.Sprint(i)).Echo(testContext(t), &probev1.EchoRequest{}); err != nil {
				t.Fatal(err)
			}
		}
	})
}

// TestDrainAfterFailedDrain drains a node again while it still takes back its shards after a failed drain. The two
// must not wait for each other forever.
func TestDrainAfterFailedDrain(t *testing.T) {
	t.Parallel()
	for i := range 20 {
		bubble.Test(t, func(t *testing.T) {
			w, down := failedDrain(t)
			down.Store(false)
			<-time.After(time.Duration(i) * 10 * time.Millisecond)
			if err := w.Node(0).Drain(testContext(t)); err != nil {
				t.Error(err)
			}
		})
	}
}

// behind is a metadata store that reports changes of the members a second late.
type behind struct{ metadata.Store }

func (s behind) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	in := s.Store.Watch(ctx, prefix, after)
	if !strings.HasSuffix(prefix, "/members/") {
		return in
	}
	out := make(chan metadata.Batch)
	go func() {
		defer close(out)
		for b := range in {
			<-time.After(time.Second)
			select {
			case out <- b:
			case <-ctx.Done():
			}
		}
	}()
	return out
}

// TestRetriesToLaggingNodeHavePauses checks a caller that knows the next owner of an actor earlier than this owner
// itself. The caller must retry with pauses, not as fast as it can.
func TestRetriesToLaggingNodeHavePauses(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		wire := newTap()
		stage := newStage()
		meta := memmeta.New()
		records := memstate.New()
		start := func(meta metadata.Store, opts ...cajun.Option) *cajun.Node {
			n, err := cajun.Start(t.Context(), append(opts, cajun.WithMetadata(meta), cajun.WithState(records), cajun.WithTransport(wire),
				harness.Quiet())...)
			if err != nil {
				t.Fatal(err)
			}
			return n
		}
		first := start(meta, stage.options())
		caller := start(meta, cajun.WithClientOnly())
		defer caller.Close()
		pid := probev1cajun.NewEchoPid(caller, "k")
		if _, err := pid.Echo(t.Context(), &probev1.EchoRequest{}); err != nil {
			t.Fatal(err)
		}
		// The low weight keeps all shards at the first node.
		next := start(behind{meta}, cajun.WithWeight(1e-9), stage.options())
		defer next.Close()
		<-time.After(3 * time.Second)
		first.Close()
		<-time.After(50 * time.Millisecond) // the caller knows that the first node has left, and next does not
		requests := new(atomic.Int64)
		wire.watch(func(from string, f link.Frame) bool {
			if from == caller.ID() && f.Request != nil {
				return requests.Add(1) < 1000 // a limit, because the retries could go on forever
			}
			return true
		})
		if _, err := pid.Echo(t.Context(), &probev1.EchoRequest{}); err != nil {
			t.Error(err)
		}
		if n := requests.Load(); n > 100 {
			t.Errorf("%d requests for one call, want at most 100", n)
		}
	})
}
