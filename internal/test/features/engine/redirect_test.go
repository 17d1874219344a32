package engine_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// unloadable fails a number of loads of counters.
type unloadable struct {
	failures atomic.Int32
}

func (s *unloadable) wrap(inner state.Store) state.Store {
	return statetest.Wrap(inner, statetest.Hooks{Load: s.load})
}

func (s *unloadable) load(ctx context.Context, a state.Actor, f state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
	if a.Shard.Kind == probev1cajun.CounterKind && s.failures.Add(-1) >= 0 {
		return state.Snapshot{}, errors.New("the store is unavailable")
	}
	return next(ctx, a, f)
}

// TestRedirectToOwnNodeKeepsBackoff redirects a call to the caller's own node, where the actor cannot be loaded. Only the first
// attempt there may follow at once. Otherwise the call would spin, also beyond its deadline.
func TestRedirectToOwnNodeKeepsBackoff(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		tap := newTap()
		store := new(unloadable)
		w := startProbes(t, 2, cajun.WithTransport(tap), cajun.WithState(store.wrap(memstate.New())))
		pid := w.counterOn(0, 1, "moved")
		other := w.echoOn(1, 1, "busy")
		caller := w.Node(0).ID()
		former := w.Node(1).ID()

		// The former owner's answer is lost, so that the test can give another one.
		answered := make(chan uint64, 1)
		tap.watch(func(from string, f link.Frame) bool {
			if from != former || f.Response == nil {
				return true
			}
			answered <- f.Response.ID
			return false
		})
		result := async(func() (*probev1.AddReply, error) { return pid.Get(testContext(t), &probev1.GetRequest{}) })
		id := receive(t, "the answer of the former owner", answered)
		tap.watch(nil)

		// A busy actor keeps the former owner connected while it drains.
		busy := w.hold("busy")
		echoed := async(func() (any, error) { return other.Echo(testContext(t), &probev1.EchoRequest{Text: "busy"}) })
		receive(t, "the busy handler", busy.entered)
		drained := async(func() (any, error) { return nil, w.Node(1).Drain(testContext(t)) })
		<-time.After(100 * time.Millisecond)
		if w.Owner(pid) != 0 {
			t.Fatal("the actor has not moved to the caller's node")
		}
		shard, _ := w.Node(0).Cluster().Owner(pid)

		const failures = 8
		store.failures.Store(failures)
		began := time.Now()
		tap.inject(caller, former, link.Frame{Response: &link.Response{ID: id, Code: uint32(connect.CodeUnavailable), Retryable: true,
			Outcome: guarantee.NotExecuted, Redirect: &link.Redirect{Owner: caller, Epoch: shard.Epoch + 1}}})

		if r := receive(t, "the result", result); r.err != nil {
			t.Fatal(r.err)
		}
		if left := store.failures.Load(); left >= 0 {
			t.Fatalf("the call has not met %d of the failures", left)
		}
		if time.Since(began) == 0 {
			t.Errorf("%d retries had no backoff", failures)
		}

		busy.release()
		receive(t, "the end of the busy handler", echoed)
		receive(t, "the end of the drain", drained)
	})
}
