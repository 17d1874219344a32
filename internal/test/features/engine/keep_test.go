package engine_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/guarantee"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// keeping returns a request whose handler adds 1, and keeps that with an error of this code.
func (w *probes) keeping(code connect.Code) *probev1.AddRequest {
	script := "keep " + code.String()
	w.on(script, func(context.Context, *cajun.Self) error {
		return cajun.Keep(connect.NewError(code, "too many attempts"))
	})
	return &probev1.AddRequest{Amount: 1, Script: script}
}

// wantTotal checks the sum of a counter at once.
func wantTotal(t *testing.T, pid probev1cajun.CounterPid, want int64) {
	t.Helper()
	r, err := pid.Get(testContext(t), new(probev1.GetRequest))
	if err != nil || r.GetSum() != want {
		t.Errorf("%v has the sum %d, want %d: %v", pid, r.GetSum(), want, err)
	}
}

// TestKeptErrorCommits checks a kept error at each level, also with the codes that make Cajun retry its own errors.
func TestKeptErrorCommits(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		for _, call := range []func(context.Context, *probev1.AddRequest) (*probev1.AddReply, error){a.Add, a.AddSure, a.AddOnce} {
			for _, code := range []connect.Code{connect.CodeResourceExhausted, connect.CodeAborted, connect.CodeUnavailable} {
				_, err := call(ctx, w.keeping(code))
				wantOutcome(t, err, guarantee.Kept, code.String()+": too many attempts")
			}
		}

		keyed := cajun.WithIdempotencyKey(ctx, "k")
		_, err := a.AddOnce(keyed, w.keeping(connect.CodeUnauthenticated))
		wantOutcome(t, err, guarantee.Kept)
		w.Kill(owner)
		runs := w.runsOf(key(a))

		a = counterFrom(w.Node(1-owner), key(a))
		_, repeated := a.AddOnce(keyed, w.keeping(connect.CodeUnauthenticated))
		wantOutcome(t, repeated, guarantee.Kept, err.Error())
		if w.runsOf(key(a)) != runs {
			t.Error("the retry has run the handler")
		}
		wantTotal(t, a, 10)
	})
}

// keptEndings are the ways in which a caller can end after a kept error, with the outcome of its own error.
var keptEndings = map[string]struct {
	end     func(error) error
	outcome guarantee.Outcome
	commits bool
}{
	"nil":          {end: func(error) error { return nil }, commits: true},
	"kept":         {cajun.Keep, guarantee.Kept, true},
	"kept, inside": {func(err error) error { return fmt.Errorf("wrapped: %w", cajun.Keep(err)) }, guarantee.Kept, true},
	"unchanged":    {func(err error) error { return err }, guarantee.Answered, false},
	"wrapped":      {func(err error) error { return fmt.Errorf("wrapped: %w", err) }, guarantee.Answered, false},
	"joined":       {func(err error) error { return errors.Join(errRehearsed, err) }, guarantee.Answered, false},
	"as a cause":   {func(err error) error { return connect.NewError(connect.CodeNotFound, "no").WithCause(err) }, guarantee.Answered, false},
}

// TestKeptErrorInTransaction checks that the caller decides about the changes that a nested call has kept.
func TestKeptErrorInTransaction(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		for name, tt := range keptEndings {
			outer := w.counterOn(0, 0, "outer "+name)
			inner := w.counterOn(0, owner, "inner "+name)
			callInner := func(ctx context.Context, from cajun.Caller) error {
				_, err := counterFrom(from, key(inner)).AddSure(ctx, w.keeping(connect.CodeResourceExhausted))
				if cajun.OutcomeOf(err) != guarantee.Kept {
					return cmp.Or(err, errRehearsed) // the attempt is repeated
				}
				return tt.end(err)
			}
			w.on("call", func(ctx context.Context, self *cajun.Self) error { return callInner(ctx, self) })

			_, ofHandler := outer.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "call"})
			ofFunction := cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error { return callInner(ctx, w.Node(0)) })
			if name == "nil" {
				if err := errors.Join(ofHandler, ofFunction); err != nil {
					t.Error(err)
				}
			} else {
				wantOutcome(t, ofHandler, tt.outcome)
				if isKept := cajun.OutcomeOf(ofFunction) == guarantee.Kept; isKept != tt.commits { // its own errors have no outcome
					t.Errorf("%s: Atomically has the outcome %v: %v", name, cajun.OutcomeOf(ofFunction), ofFunction)
				}
			}

			var sum int64
			if tt.commits {
				sum = 1
			}
			wantTotal(t, outer, sum)
			wantTotal(t, inner, 2*sum)
		}
	})
}

// TestKeptErrorOutsideOfTransaction checks a handler that passes on the kept error of a call or of a function which has committed alone.
func TestKeptErrorOutsideOfTransaction(t *testing.T) {
	fakeTime(t, 1, func(t *testing.T, w *probes, _ int) {
		w.on("call", func(ctx context.Context, self *cajun.Self) error {
			_, err := counterFrom(self, "inner").Add(ctx, w.keeping(connect.CodeResourceExhausted))
			return err
		})
		ofFunction := cajun.Atomically(testContext(t), w.Node(0), func(context.Context) error { return cajun.Keep(errRehearsed) })
		if !errors.Is(ofFunction, errRehearsed) || ofFunction.Error() != errRehearsed.Error() {
			t.Errorf("Atomically has changed the error to %v", ofFunction)
		}
		w.on("function", func(context.Context, *cajun.Self) error { return ofFunction })

		outer := counterFrom(w.Node(0), "outer")
		for _, script := range []string{"call", "function"} {
			_, err := outer.AddOnce(testContext(t), &probev1.AddRequest{Amount: 1, Script: script})
			wantOutcome(t, err, guarantee.Answered)
		}
		wantTotal(t, outer, 0)
		wantTotal(t, counterFrom(w.Node(0), "inner"), 1)
	})
}

// TestKeptErrorEndsRetries checks that messages and timers count as handled.
func TestKeptErrorEndsRetries(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		request := w.keeping(connect.CodeUnavailable)
		w.on("send", func(ctx context.Context, self *cajun.Self) error {
			to := counterFrom(self, key(a))
			return errors.Join(to.NoteSure(ctx, request), to.NoteOnce(ctx, request))
		})
		_, err := w.counterOn(0, 0, "sender").AddOnce(ctx, &probev1.AddRequest{Script: "send"})
		err = errors.Join(err, a.Note(ctx, request), a.NoteOnce(ctx, request),
			cajun.Schedule(ctx, a.NoteOnce, request, cajun.Timer{Name: "t", After: time.Second}))
		if err != nil {
			t.Fatal(err)
		}

		w.Advance(time.Hour)
		w.sumOf(t, a, 5)
		if n, err := w.Node(0).CountDeadLetters(ctx, probev1cajun.CounterKind); n != 0 || err != nil {
			t.Errorf("there are %d dead letters: %v", n, err)
		}
	})
}

// TestKeptErrorWithoutChanges checks the code that has nothing to commit, or cannot commit with an error.
func TestKeptErrorWithoutChanges(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		read := &probev1.GetRequest{Script: w.keeping(connect.CodeNotFound).GetScript()}
		_, err := a.Get(ctx, read)
		wantOutcome(t, err, guarantee.Kept)
		_, err = a.Watch(ctx, read)
		wantOutcome(t, err, guarantee.Kept)
		for _, err := range cajun.Watch(ctx, a.Get, read) {
			wantOutcome(t, err, guarantee.Answered, "too many attempts")
			break
		}

		w.on("scribble", func(context.Context, *cajun.Self) error { return cajun.Keep(errRehearsed) })
		_, err = a.Get(ctx, &probev1.GetRequest{Script: "scribble"})
		wantOutcome(t, err, guarantee.NotCommitted, "NO_SIDE_EFFECTS")

		w.hook = func(context.Context, *cajun.Self) error { return cajun.Keep(errRehearsed) }
		_, err = counterFrom(w.Node(0), "new").Add(ctx, new(probev1.AddRequest))
		wantOutcome(t, err, guarantee.NotExecuted, "does not work in a hook")
	})
}

// TestKeptErrorAndInterceptors checks an interceptor that rewords errors, one that counts its refusals, and one that recovers.
func TestKeptErrorAndInterceptors(t *testing.T) {
	var w *probes
	inbound := cajun.WithInbound(func(next cajun.Invoker) cajun.Invoker {
		return func(ctx context.Context, call cajun.Call, req proto.Message) (reply proto.Message, err error) {
			defer func() {
				if recover() != nil {
					err = cajun.Keep(errRehearsed)
				}
			}()
			if call.Key == "throttled" {
				_, err = counterFrom(w.Node(0), "throttle").AddOnce(ctx, w.keeping(connect.CodeResourceExhausted))
				return nil, cajun.Keep(err)
			}
			reply, err = next(ctx, call, req)
			if err != nil {
				return nil, connect.NewError(connect.CodeOf(err), "reworded")
			}
			return reply, nil
		}
	})
	fakeTime(t, 1, func(t *testing.T, started *probes, _ int) {
		w = started
		ctx := testContext(t)
		a := counterFrom(w.Node(0), "a")
		_, err := a.AddOnce(ctx, w.keeping(connect.CodeNotFound))
		wantOutcome(t, err, guarantee.Kept, "reworded")

		w.on("panic", func(context.Context, *cajun.Self) error { panic("rehearsed") })
		_, err = a.AddOnce(ctx, &probev1.AddRequest{Amount: 1, Script: "panic"})
		wantOutcome(t, err, guarantee.Answered, "rolled back")
		wantTotal(t, a, 1)

		_, err = counterFrom(w.Node(0), "throttled").AddOnce(ctx, new(probev1.AddRequest))
		wantOutcome(t, err, guarantee.Kept)
		wantTotal(t, counterFrom(w.Node(0), "throttle"), 1)
	}, inbound)
}

// TestKeptErrorInDryRun checks that a dry run shows the kept changes, and that only their approval commits them.
func TestKeptErrorInDryRun(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		a := w.counterOn(0, owner, "a")
		try := func(ctx context.Context) error {
			_, err := a.AddOnce(ctx, w.keeping(connect.CodeResourceExhausted))
			return cajun.Keep(err)
		}

		effect, err := cajun.Preview(ctx, w.Node(0), "try", try)
		wantOutcome(t, err, guarantee.Answered, "too many attempts")
		if len(effect.GetActors()) != 1 {
			t.Errorf("the dry run shows %q", effect.GetText())
		}
		err = cajun.AtomicallyIf(ctx, w.Node(0), "try", try, func(*cajun.Effect) error { return errRehearsed })
		if !errors.Is(err, errRehearsed) {
			t.Errorf("got %v, want the error of the check", err)
		}
		wantTotal(t, a, 0)

		err = cajun.AtomicallyIf(ctx, w.Node(0), "try", try, func(*cajun.Effect) error { return nil })
		wantOutcome(t, err, guarantee.Kept, "too many attempts")
		wantTotal(t, a, 1)
	})
}
