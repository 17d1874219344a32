package engine_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/link/memlink"
	"github.com/cajun-go/cajun/metadata/memmeta"
	"github.com/cajun-go/cajun/state/memstate"
)

// firstOf returns the error of the first element of a sequence.
func firstOf[T any](events func(func(T, error) bool)) error {
	for _, err := range events {
		return err
	}
	return nil
}

// contextual lists the operations that wait for an actor until their context ends.
var contextual = map[string]func(ctx context.Context, n *cajun.Node, pid probev1cajun.CounterPid) error{
	"AT_MOST_ONCE": func(ctx context.Context, _ *cajun.Node, pid probev1cajun.CounterPid) error {
		_, err := pid.Add(ctx, &probev1.AddRequest{})
		return err
	},
	"AT_LEAST_ONCE": func(ctx context.Context, _ *cajun.Node, pid probev1cajun.CounterPid) error {
		_, err := pid.AddSure(ctx, &probev1.AddRequest{})
		return err
	},
	"EXACTLY_ONCE": func(ctx context.Context, _ *cajun.Node, pid probev1cajun.CounterPid) error {
		_, err := pid.AddOnce(ctx, &probev1.AddRequest{})
		return err
	},
	"one-way": func(ctx context.Context, _ *cajun.Node, pid probev1cajun.CounterPid) error {
		return pid.NoteOnce(ctx, &probev1.AddRequest{})
	},
	"stream": func(ctx context.Context, _ *cajun.Node, pid probev1cajun.CounterPid) error {
		events, err := pid.Watch(ctx, &probev1.GetRequest{})
		if err != nil {
			return err
		}
		return firstOf(events)
	},
	"Schedule": func(ctx context.Context, _ *cajun.Node, pid probev1cajun.CounterPid) error {
		return cajun.Schedule(ctx, pid.Note, &probev1.AddRequest{}, cajun.Timer{Name: "t", After: time.Hour})
	},
	"Unschedule": func(ctx context.Context, _ *cajun.Node, pid probev1cajun.CounterPid) error {
		return cajun.Unschedule(ctx, pid, "t")
	},
	"Resend": func(ctx context.Context, n *cajun.Node, pid probev1cajun.CounterPid) error {
		return n.Resend(ctx, cajun.DeadLetter{Kind: probev1cajun.CounterKind, Key: key(pid), ID: 1})
	},
	"Discard": func(ctx context.Context, n *cajun.Node, pid probev1cajun.CounterPid) error {
		return n.Discard(ctx, cajun.DeadLetter{Kind: probev1cajun.CounterKind, Key: key(pid), ID: 1})
	},
	"dynamic": func(ctx context.Context, n *cajun.Node, pid probev1cajun.CounterPid) error {
		kind, err := extend.Engine(n).Kind(context.WithoutCancel(ctx), probev1cajun.CounterKind)
		if err != nil {
			return err
		}
		m, _ := kind.Method("Get")
		_, err = m.Call(ctx, extend.Engine(n), key(pid), m.NewRequest(false))
		return err
	},
	"dynamic stream": func(ctx context.Context, n *cajun.Node, pid probev1cajun.CounterPid) error {
		kind, err := extend.Engine(n).Kind(context.WithoutCancel(ctx), probev1cajun.CounterKind)
		if err != nil {
			return err
		}
		m, _ := kind.Method("Watch")
		events, err := m.Open(ctx, extend.Engine(n), key(pid), m.NewRequest(false))
		if err != nil {
			return err
		}
		return firstOf[proto.Message](events)
	},
	"transport": func(ctx context.Context, n *cajun.Node, pid probev1cajun.CounterPid) error {
		_, err := readers["transport"](ctx, n, key(pid))
		return err
	},
}

// endings lists the ways in which a context can end, and the errors that must match then.
var endings = map[string]struct {
	begin func(context.Context) (context.Context, context.CancelFunc)
	want  []error
}{
	"deadline": {func(ctx context.Context) (context.Context, context.CancelFunc) {
		return context.WithTimeout(ctx, time.Second)
	}, []error{context.DeadlineExceeded}},
	"deadline with a cause": {func(ctx context.Context) (context.Context, context.CancelFunc) {
		return context.WithTimeoutCause(ctx, time.Second, errRehearsed)
	}, []error{context.DeadlineExceeded, errRehearsed}},
	"cancel": {func(ctx context.Context) (context.Context, context.CancelFunc) {
		ctx, cancel := context.WithCancel(ctx)
		time.AfterFunc(time.Second, cancel)
		return ctx, cancel
	}, []error{context.Canceled}},
	"cancel with a cause": {func(ctx context.Context) (context.Context, context.CancelFunc) {
		ctx, cancel := context.WithCancelCause(ctx)
		time.AfterFunc(time.Second, func() { cancel(errRehearsed) })
		return ctx, func() { cancel(nil) }
	}, []error{context.Canceled, errRehearsed}},
}

// wantEnd checks that an error matches the end of the caller's context, and no other error of package context.
func wantEnd(t *testing.T, what string, err error, want []error) {
	t.Helper()
	for _, target := range want {
		if !errors.Is(err, target) {
			t.Errorf("%s: the error does not match %v: %v", what, target, err)
		}
	}
	for _, other := range []error{context.DeadlineExceeded, context.Canceled} {
		if other != want[0] && errors.Is(err, other) {
			t.Errorf("%s: the error must not match %v: %v", what, other, err)
		}
	}
}

// TestErrorsMatchCallersContext checks that the errors of all operations match the error and the cause of the
// caller's context.
func TestErrorsMatchCallersContext(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		pid := w.counterOn(0, owner, "busy")
		for how, end := range endings {
			for what, call := range contextual {
				gate := w.hold("wait")
				busy := async(func() (*probev1.AddReply, error) {
					return pid.Add(testContext(t), &probev1.AddRequest{Script: "wait"})
				})
				receive(t, "the actor is busy", gate.entered)
				ctx, cancel := end.begin(t.Context())
				wantEnd(t, what+", "+how, call(ctx, w.Node(0), pid), end.want)
				if ctx.Err() == nil {
					t.Errorf("%s, %s: the call returned before its context had ended", what, how)
				}
				wantEnd(t, what+", "+how+" before", call(ctx, w.Node(0), pid), end.want)
				cancel()
				gate.release()
				receive(t, "the actor is idle", busy)
			}
		}
	}, cajun.WithCallTimeout(time.Hour))
}

// TestErrorsOfNodeMethodsMatchContext checks the same for methods that belong to no single actor.
func TestErrorsOfNodeMethodsMatchContext(t *testing.T) {
	harness.FakeTime(t, func(t *testing.T) {
		w := startProbes(t, 2)
		gate := w.hold("wait")
		pid := w.counterOn(0, 1, "busy")
		busy := async(func() (*probev1.AddReply, error) {
			return pid.Add(testContext(t), &probev1.AddRequest{Script: "wait"})
		})
		receive(t, "the actor is busy", gate.entered)
		for how, end := range endings {
			ctx, cancel := end.begin(t.Context())
			wantEnd(t, "Drain, "+how, w.Node(1).Drain(ctx), end.want)
			_, err := cajun.Start(ctx, w.options(), cajun.WithMetadata(memmeta.New()), cajun.WithState(memstate.New()), cajun.WithTransport(memlink.NewNetwork().Transport()))
			wantEnd(t, "Start, "+how, err, end.want)
			wantEnd(t, "DeadLetters, "+how, firstOf(w.Node(0).DeadLetters(ctx, probev1cajun.CounterKind)), end.want)
			wantEnd(t, "Subscribe, "+how, firstOf(new(cajun.Topic[*probev1.AddReply]).Subscribe(ctx)), end.want)
			cancel()
		}
		gate.release()
		receive(t, "the actor is idle", busy)
	})
}

// TestDeadlineOfHandlerIsNotCallers checks the error of a handler whose own deadline has passed. The caller gets the
// code DeadlineExceeded, but an error that does not match context.DeadlineExceeded.
func TestDeadlineOfHandlerIsNotCallers(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		pid := w.counterOn(0, owner, "a")
		errMine := errors.New("of the handler")
		w.on("impatient", func(ctx context.Context, _ *cajun.Self) error {
			ctx, cancel := context.WithTimeoutCause(ctx, time.Millisecond, errMine)
			defer cancel()
			<-ctx.Done()
			return errors.Join(errMine, ctx.Err())
		})
		for name, ctx := range map[string]context.Context{"with a deadline": testContext(t), "without one": t.Context()} {
			_, err := pid.Add(ctx, &probev1.AddRequest{Script: "impatient"})
			if errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled) {
				t.Errorf("%s: the error matches a context error, but the caller's context has not ended: %v", name, err)
			}
			if connect.CodeOf(err) != connect.CodeDeadlineExceeded {
				t.Errorf("%s: the error has the wrong code: %v", name, err)
			}
			if owner == 0 && !errors.Is(err, errMine) {
				t.Errorf("%s: the error does not match the handler's own error: %v", name, err)
			}
		}
	})
}
