package engine_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
	"github.com/cajun-go/cajun/state/statetest"
)

// TestCallsDuringFailedActivations checks that calls get the error of OnActivate, whichever error it is. An actor
// with waiting messages is not activated again and again without pauses. The messages are handled after an activation
// has succeeded.
func TestCallsDuringFailedActivations(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	for name, hook := range map[string]func(context.Context) error{
		"error":    func(context.Context) error { return errRehearsed },
		"deadline": func(context.Context) error { return context.DeadlineExceeded },
		"canceled": func(context.Context) error { return context.Canceled },
		"no room":  func(context.Context) error { return connect.NewError(connect.CodeResourceExhausted, "no room") },
		"hangs":    func(ctx context.Context) error { <-ctx.Done(); return ctx.Err() },
	} {
		for way, send := range storedBy {
			t.Run(name+"/"+way, func(t *testing.T) {
				fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
					var ill atomic.Bool
					var target probev1cajun.CounterPid
					w.hook = func(ctx context.Context, self *cajun.Self) error {
						if ill.Load() && self.Key() == key(target) {
							return hook(ctx)
						}
						return nil
					}
					sender := w.counterOn(0, 0, "sender")
					target = w.counterOn(0, owner, "target")
					w.Advance(2 * time.Minute) // both actors are no longer in memory
					ill.Store(true)
					send(t, w, sender, target, &probev1.AddRequest{Amount: 1})
					w.forgetHooks()
					for range 10 {
						ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
						_, err := target.Add(ctx, &probev1.AddRequest{Amount: 100})
						cancel()
						wantOutcome(t, err, guarantee.NotExecuted, "could not be activated")
						if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) {
							t.Errorf("the call returned a context error although its context has not ended: %v", err)
						}
						<-time.After(time.Minute)
					}
					if n := len(w.hooksOf(key(target))); n > 200 {
						t.Errorf("the actor was activated %d times, want at most 200", n)
					}
					ill.Store(false)
					<-time.After(3 * time.Minute) // longer than a hanging hook and the longest pause
					w.hasSum(t, target, 1)
				})
			})
		}
	}
}

// TestErrorNamesEarlierAttempt lets the store fail the first attempts of a call, and OnActivate the last one.
func TestErrorNamesEarlierAttempt(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var refusals atomic.Int64
		store := statetest.Wrap(memstate.New(), statetest.Hooks{
			Load: func(ctx context.Context, actor state.Actor, fence state.Fence, next statetest.LoadFunc) (state.Snapshot, error) {
				if refusals.Add(-1) >= 0 {
					return state.Snapshot{}, errors.New("the disk is busy")
				}
				return next(ctx, actor, fence)
			},
		})
		w := startProbes(t, 1, cajun.WithState(store))
		target := w.counterOn(0, 0, "target")
		w.Advance(2 * time.Minute) // the actor is no longer in memory
		w.hook = func(context.Context, *cajun.Self) error { return errRehearsed }
		refusals.Store(3)

		_, err := target.Add(testContext(t), &probev1.AddRequest{Amount: 1})
		wantOutcome(t, err, guarantee.NotExecuted, "could not be activated", "an earlier attempt has failed", "the disk is busy")
		if n := strings.Count(err.Error(), "an earlier attempt"); n != 1 {
			t.Errorf("the error names %d earlier attempts: %v", n, err)
		}
	})
}

// swollen is an actor whose activation leaves more data than a commit can hold, in its state or in its messages.
type swollen struct {
	self  *cajun.Self
	state *wrapperspb.BytesValue
}

func (s *swollen) OnActivate(ctx context.Context) error {
	if s.self.Key() == "state" {
		s.state.Value = make([]byte, 1<<20)
		return nil
	}
	for range 20 {
		if err := counterFrom(s.self, "b").NoteSure(ctx, &probev1.AddRequest{Padding: make([]byte, 100<<10)}); err != nil {
			return err
		}
	}
	return nil
}

func (s *swollen) add(context.Context, *wrapperspb.Int64Value) (*wrapperspb.Int64Value, error) {
	return &wrapperspb.Int64Value{}, nil
}

// TestActivationLeavesTooMuch checks that an actor is not activated if OnActivate leaves more data than a commit can
// hold. The error of the call contains the reason.
func TestActivationLeavesTooMuch(t *testing.T) {
	kind := &cajun.Kind{Name: "test.v1.Swollen"}
	add := cajun.NewMethod[*wrapperspb.Int64Value, *wrapperspb.Int64Value](kind, "Add", cajun.MethodOptions{Delivery: guarantee.ExactlyOnce})
	fakeTimeOnce(t, func(t *testing.T, w *probes) {
		for _, what := range []string{"state", "messages"} {
			_, err := add.Call(testContext(t), cajun.NewPid(w.Node(0), kind, what), wrapperspb.Int64(1))
			wantOutcome(t, err, guarantee.NotExecuted, "could not be activated")
			if !strings.Contains(err.Error(), "larger than the store takes") {
				t.Errorf("the error does not contain the reason: %v", err)
			}
		}
	}, cajun.HostWithState(kind, func(self *cajun.Self, s *wrapperspb.BytesValue) (*swollen, error) { return &swollen{self, s}, nil }, cajun.Handle(add, (*swollen).add)))
}
