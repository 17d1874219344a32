package engine_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link"
)

// TestDeadlines checks when calls time out, with handlers that ignore their contexts. The timeout can be set by the
// caller, the method or the node.
func TestDeadlines(t *testing.T) {
	const late = 2 * time.Millisecond // the pause between two scans for timeouts
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		g := w.hold("hold")
		req := &probev1.EchoRequest{Text: "hold"}
		for _, c := range []struct {
			name string
			call func(probev1cajun.EchoPid) error
			want time.Duration
		}{
			{"caller", func(pid probev1cajun.EchoPid) error {
				ctx, cancel := context.WithTimeout(t.Context(), 70*time.Millisecond)
				defer cancel()
				_, err := pid.Echo(ctx, req)
				return err
			}, 70 * time.Millisecond},
			{"caller with a cause", func(pid probev1cajun.EchoPid) error {
				ctx, cancel := context.WithTimeoutCause(t.Context(), 60*time.Millisecond, errors.New("of mine"))
				defer cancel()
				_, err := pid.Echo(ctx, req)
				return err
			}, 60 * time.Millisecond},
			{"method", func(pid probev1cajun.EchoPid) error { _, err := pid.EchoQuick(t.Context(), req); return err }, 50 * time.Millisecond},
			{"node", func(pid probev1cajun.EchoPid) error { _, err := pid.Echo(t.Context(), req); return err }, time.Minute},
			{"node, at least once", func(pid probev1cajun.EchoPid) error { _, err := pid.EchoOnce(t.Context(), req); return err }, time.Minute},
		} {
			pid := w.echoOn(0, owner, c.name)
			began := time.Now()
			err := c.call(pid)
			wantOutcome(t, err, guarantee.MaybeExecuted, "deadline")
			if took := time.Since(began); took > c.want+late || connect.CodeOf(err) != connect.CodeDeadlineExceeded {
				t.Errorf("%s: the call ended after %v, want %v, with error: %v", c.name, took, c.want, err)
			}
		}
		g.release()
	}, cajun.WithCallTimeout(time.Minute))
}

// TestTimeoutDoesNotLeak checks that a later, slower call does not get the deadline of an earlier call.
func TestTimeoutDoesNotLeak(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		w.on("slow", func(ctx context.Context, _ *cajun.Self) error {
			if d, ok := ctx.Deadline(); !ok || time.Until(d) < 10*time.Second {
				return errors.New("the context has the deadline of an earlier call")
			}
			time.Sleep(200 * time.Millisecond)
			return ctx.Err()
		})
		stuck := w.hold("stuck")
		quick := w.echoOn(0, owner, "quick")
		slow := w.echoOn(0, owner, "slow")
		for i := range 3 {
			quick = w.echoOn(0, owner, fmt.Sprint("quick", i))
			_, err := quick.EchoQuick(t.Context(), &probev1.EchoRequest{Text: "stuck"})
			wantOutcome(t, err, guarantee.MaybeExecuted)
			if _, err := slow.Echo(t.Context(), &probev1.EchoRequest{Text: "slow"}); err != nil {
				t.Fatal(err)
			}
		}
		stuck.release()
		synctest.Wait()
		if _, err := quick.EchoQuick(t.Context(), &probev1.EchoRequest{}); err != nil {
			t.Fatal(err)
		}
	})
}

// TestHandlerContextEndsWithCaller checks that the context of a handler ends when its caller gives up, with the same
// error.
func TestHandlerContextEndsWithCaller(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		entered := make(chan struct{}, 10)
		saw := make(chan error, 10)
		w.on("wait", func(ctx context.Context, _ *cajun.Self) error {
			entered <- struct{}{}
			derived, cancel := context.WithCancel(ctx)
			defer cancel()
			<-derived.Done()
			saw <- derived.Err()
			return ctx.Err()
		})
		pid := w.echoOn(0, owner, "a")
		for _, withCause := range []bool{false, true} {
			ctx, cancel := context.WithCancelCause(t.Context())
			done := async(func() (*probev1.EchoReply, error) { return pid.Echo(ctx, &probev1.EchoRequest{Text: "wait"}) })
			<-entered
			if withCause {
				cancel(errors.New("enough"))
			} else {
				cancel(nil)
			}
			err := receive(t, "the call", done).err
			wantOutcome(t, err, guarantee.MaybeExecuted, "cancelled")
			if connect.CodeOf(err) != connect.CodeCanceled {
				t.Errorf("the error has the wrong code: %v", err)
			}
			if err := receive(t, "the handler's end", saw); !errors.Is(err, context.Canceled) {
				t.Errorf("the context of the handler ended with %v, want Canceled", err)
			}
		}
		synctest.Wait()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := pid.Echo(ctx, &probev1.EchoRequest{Text: "wait"})
		if connect.CodeOf(err) != connect.CodeDeadlineExceeded {
			t.Error(err)
		}
		if err := receive(t, "the handler's end", saw); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the context of the handler ended with %v, want DeadlineExceeded", err)
		}
	})
}

// TestCancelAfterResend cancels a call that the node has retried in the meantime. The context of the handler must
// end.
func TestCancelAfterResend(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		entered := make(chan struct{}, 10)
		left := make(chan struct{}, 10)
		w.on("wait", func(ctx context.Context, _ *cajun.Self) error {
			entered <- struct{}{}
			<-ctx.Done()
			left <- struct{}{}
			return ctx.Err()
		})
		pid := w.echoOn(0, owner, "a")
		ctx, cancel := context.WithCancel(t.Context())
		done := async(func() (*probev1.EchoReply, error) { return pid.EchoOnce(ctx, &probev1.EchoRequest{Text: "wait"}) })
		<-entered
		time.Sleep(10 * time.Second) // the node sends the call several times
		cancel()
		wantOutcome(t, (<-done).err, guarantee.MaybeExecuted)
		synctest.Wait()
		if len(left) != 1 {
			t.Error("the context of the handler did not end with the call")
		}
		if n := w.runsOf(key(pid)); n != 1 {
			t.Errorf("the handler ran %d times, want 1", n)
		}
	})
}

// TestCanceledCallsInMailboxDoNotRun checks that a waiting call does not run after its caller has given up.
func TestCanceledCallsInMailboxDoNotRun(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		g := w.hold("hold")
		pid := w.echoOn(0, owner, "a")
		first := async(func() (*probev1.EchoReply, error) { return pid.Echo(t.Context(), &probev1.EchoRequest{Text: "hold"}) })
		<-g.entered
		ctx, cancel := context.WithCancel(t.Context())
		second := async(func() (*probev1.EchoReply, error) { return pid.Echo(ctx, &probev1.EchoRequest{}) })
		third := async(func() (*probev1.EchoReply, error) { return pid.EchoQuick(t.Context(), &probev1.EchoRequest{}) })
		synctest.Wait()
		cancel()
		err, late := (<-second).err, (<-third).err
		if owner == 0 {
			wantOutcome(t, err, guarantee.NotExecuted, "cancelled")
			wantOutcome(t, late, guarantee.NotExecuted, "deadline")
		} else { // the caller's node cannot know whether the handler ran
			wantOutcome(t, err, guarantee.MaybeExecuted, "cancelled")
			wantOutcome(t, late, guarantee.MaybeExecuted, "deadline")
		}
		synctest.Wait()
		g.release()
		if r := <-first; r.err != nil {
			t.Error(r.err)
		}
		synctest.Wait()
		if n := w.runsOf(key(pid)); n != 1 {
			t.Errorf("the handler ran %d times, want only the run of the first call", n)
		}
	})
}

// TestExpiredCallsAreNotSent checks that a call whose deadline has passed is not sent to another node.
func TestExpiredCallsAreNotSent(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		wire := newTap()
		w := startProbes(t, 2, cajun.WithTransport(wire))
		pid := w.echoOn(0, 1, "a")
		wire.watch(func(_ string, f link.Frame) bool {
			if f.Request != nil && f.Request.Method != "" {
				t.Errorf("the expired call was sent with the timeout %v", f.Request.Timeout)
			}
			return true
		})
		ctx, cancel := context.WithTimeout(t.Context(), -1)
		defer cancel()
		_, err := pid.Echo(ctx, &probev1.EchoRequest{})
		wantRefusal(t, err, connect.CodeDeadlineExceeded)
		wire.watch(nil)
	})
}

// TestDeadlineEndsDeadlock checks that the deadline ends two AT_MOST_ONCE calls whose handlers wait for each other. It comes
// before the error of the deadlock, see TestDeadlockWithoutTransactions.
func TestDeadlineEndsDeadlock(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		alice := w.echoOn(0, 0, "alice")
		bob := w.echoOn(0, owner, "bob")
		var both = make(chan struct{}, 2)
		meet := func(other probev1cajun.EchoPid) func(context.Context, *cajun.Self) error {
			return func(ctx context.Context, self *cajun.Self) error {
				both <- struct{}{}
				time.Sleep(time.Millisecond) // now both turns run
				_, err := echoOutside(ctx, self, other.Key(), "")
				return err
			}
		}
		w.on("to bob", meet(bob))
		w.on("to alice", meet(alice))
		const timeout = 300 * time.Millisecond
		ctx, cancel := context.WithTimeout(t.Context(), timeout)
		defer cancel()
		began := time.Now()
		first := async(func() (*probev1.EchoReply, error) { return alice.Echo(ctx, &probev1.EchoRequest{Text: "to bob"}) })
		_, err := bob.Echo(ctx, &probev1.EchoRequest{Text: "to alice"})
		// Both calls end at the same time. The second one may succeed if the other actor is already free.
		for _, err := range []error{err, (<-first).err} {
			if err != nil && connect.CodeOf(err) != connect.CodeDeadlineExceeded {
				t.Error(err)
			}
		}
		if took := time.Since(began); took < timeout {
			t.Errorf("the calls ended after %v, so there was no deadlock", took)
		}
		if took := time.Since(began); took > timeout*4/3 {
			t.Errorf("the deadlock ended only after %v", took)
		}
		synctest.Wait()
		if _, err := alice.Echo(t.Context(), &probev1.EchoRequest{}); err != nil {
			t.Errorf("the actor does not answer after the deadlock: %v", err)
		}
	})
}
