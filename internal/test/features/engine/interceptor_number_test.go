package engine_test

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
)

// TestFloodBehindInterceptor checks that calls are refused at once, and do not wait for a number until their deadline.
func TestFloodBehindInterceptor(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 1, hostClerk(), cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker { return next }))
		r := load{400, 3 * time.Second, time.Second, func(ctx context.Context, _ int) error {
			return w.callClerk(cajun.WithLevel(ctx, guarantee.ExactlyOnce), "busy", 25*time.Millisecond)
		}}.run(t)
		if r.failed > r.refused/10 || r.quickly < r.refused/2 {
			t.Errorf("%v, want most calls refused at once", r)
		}
	})
}

// TestRepeatOfInterceptorTakesEffectOnce passes each call on twice. Those that place the actor are AT_MOST_ONCE, and are refused at first.
func TestRepeatOfInterceptorTakesEffectOnce(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2, cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				_, _ = next(ctx, call, req)
				return next(ctx, call, req)
			}
		}))
		pid := w.counterOn(0, 1, "a")
		for sum := range int64(2 * guarantee.MaxOutstanding) {
			if r, err := pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil || r.GetSum() != sum+1 {
				t.Fatalf("got %v, %v, want the sum %d", r, err, sum+1)
			}
		}
	})
}

// TestLateNextTakesNoNumber has an interceptor that passes calls on after it has returned. Their numbers would never be finished.
func TestLateNextTakesNoNumber(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var late sync.WaitGroup
		w := startProbes(t, 1, cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				if call.Header("late") == "" {
					return next(ctx, call, req)
				}
				late.Go(func() {
					time.Sleep(time.Millisecond)
					if _, err := next(context.WithoutCancel(ctx), call, req); connect.CodeOf(err) != connect.CodeInternal {
						t.Errorf("the late call of next returns %v", err)
					}
				})
				return nil, errRehearsed
			}
		}))
		pid := w.counterOn(0, 0, "a")
		for range 2 * guarantee.MaxOutstanding {
			_, _ = pid.AddOnce(cajun.WithHeader(testContext(t), "late", "yes"), &probev1.AddRequest{Amount: 1})
			late.Wait()
		}
		if r, err := pid.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1}); err != nil || r.GetSum() != 1 {
			t.Errorf("got %v, %v, want the sum 1", r, err)
		}
	})
}

// TestInterceptorGivesUpWaitForNumber returns from an interceptor while its call of next waits for earlier calls to the actor.
func TestInterceptorGivesUpWaitForNumber(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		var all sync.WaitGroup
		defer all.Wait()
		w := startProbes(t, 1, hostClerk(), cajun.WithOutbound(func(next cajun.Invoker) cajun.Invoker {
			return func(ctx context.Context, call cajun.Call, req proto.Message) (proto.Message, error) {
				if call.Header("impatient") == "" {
					return next(ctx, call, req)
				}
				all.Go(func() {
					if _, err := next(ctx, call, req); cajun.OutcomeOf(err) != guarantee.NotExecuted {
						t.Errorf("the abandoned call of next returns %v", err)
					}
				})
				time.Sleep(time.Millisecond)
				return nil, errRehearsed
			}
		}))
		ctx := cajun.WithLevel(testContext(t), guarantee.ExactlyOnce)
		for range guarantee.MaxOutstanding {
			all.Go(func() { _ = w.callClerk(ctx, "busy", 10*time.Millisecond) })
		}
		synctest.Wait()

		began := time.Now()
		err := w.callClerk(cajun.WithHeader(ctx, "impatient", "yes"), "busy", 0)
		if took := time.Since(began); took != time.Millisecond || cajun.OutcomeOf(err) != guarantee.NotExecuted {
			t.Errorf("after %v, the call returns %v", took, err)
		}
	})
}
