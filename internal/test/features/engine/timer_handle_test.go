package engine_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/extend"
	probev1 "github.com/cajun-go/cajun/internal/test/support/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/probe/v1/probev1cajun"
)

// timedCounter is a counter with the timer "t", which adds 1 every ten seconds.
type timedCounter struct {
	cajun.TimerHandle
	w   *probes
	pid probev1cajun.CounterPid
}

var everyTenSeconds = cajun.Timer{Name: "t", After: 10 * time.Second, Every: 10 * time.Second}

func newTimedCounter(t *testing.T, w *probes, owner int) timedCounter {
	pid := w.counterOn(0, owner, "timed")
	c := timedCounter{cajun.TimerOf(pid, "t"), w, pid}
	w.Must(c.set(testContext(t), everyTenSeconds))
	return c
}

func (c timedCounter) set(ctx context.Context, timer cajun.Timer) error {
	return cajun.Schedule(ctx, c.pid.NoteOnce, &probev1.AddRequest{Amount: 1, Script: "tick"}, timer)
}

// inHandler runs f in a handler of the counter.
func (c timedCounter) inHandler(ctx context.Context, f func(context.Context) error) error {
	c.w.on("do", func(ctx context.Context, _ *cajun.Self) error { return f(ctx) })
	_, err := c.pid.AddOnce(ctx, &probev1.AddRequest{Script: "do"})
	return err
}

// want waits, and compares the number of calls and the pause.
func (c timedCounter) want(after time.Duration, calls int64, paused bool) {
	c.w.Helper()
	time.Sleep(after)
	reply, err := c.pid.Get(c.w.TB.Context(), new(probev1.GetRequest))
	c.w.Must(err)
	status, err := c.Status(c.w.TB.Context())
	c.w.Must(err)
	if reply.GetSum() != calls || status.Paused != paused {
		c.w.Fatalf("the timer has made %d calls, and has the status %+v, want %d calls and the pause %v", reply.GetSum(), status, calls, paused)
	}
}

func TestTimerHandle(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := t.Context()
		c := newTimedCounter(t, w, owner)
		status, err := c.Status(ctx)
		want := cajun.TimerStatus{Method: "NoteOnce", Next: status.Next, Every: 10 * time.Second}
		if err != nil || status != want || status.Next.Sub(w.now()).Round(time.Second) != 10*time.Second {
			t.Fatalf("the status is %+v, %v", status, err)
		}

		w.Must(c.Pause(ctx))
		c.want(25*time.Second, 0, true)
		for range 2 {
			w.Must(c.Trigger(cajun.WithIdempotencyKey(ctx, "once")))
		}
		c.want(time.Second, 1, true)
		w.Must(c.Resume(ctx))
		c.want(time.Second, 2, false)
		w.Must(c.Skip(ctx))
		c.want(10*time.Second, 2, false)

		w.on("tick", func(context.Context, *cajun.Self) error { return errors.New("broken") })
		time.Sleep(4 * time.Second)
		if status, err := c.Status(ctx); err != nil || status.Attempts == 0 || !strings.Contains(status.Reason, "broken") {
			t.Errorf("the status of a failing timer is %+v, %v", status, err)
		}

		w.Must(c.set(ctx, cajun.Timer{Name: "t", Cron: "0 2 * * *", Zone: "Europe/Berlin"}))
		if status, err := c.Status(ctx); err != nil || status.Cron != "0 2 * * *" || status.Zone != "Europe/Berlin" || status.Every != 0 {
			t.Errorf("the status of a cron timer is %+v, %v", status, err)
		}
	})
}

// TestMissingTimer removes a timer as an operator, and then asks for it from outside and in a handler.
func TestMissingTimer(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := testContext(t)
		c := newTimedCounter(t, w, owner)
		for _, want := range []bool{true, false} {
			reply, err := extend.Engine(w.Node(0)).Admin().ChangeTimer(ctx, &adminv1.ChangeTimerRequest{Kind: probev1cajun.CounterKind, Key: c.pid.Key(),
				Name: "t", Change: adminv1.TimerChange_TIMER_CHANGE_REMOVE})
			if err != nil || reply.GetFound() != want {
				t.Fatalf("the removal returns %v, %v, want found: %v", reply, err, want)
			}
		}

		wantMissing := func(ctx context.Context) error {
			_, read := c.Status(ctx)
			for i, err := range []error{read, c.Pause(ctx), c.Resume(ctx), c.Skip(ctx), c.Trigger(ctx)} {
				if !errors.Is(err, cajun.ErrNoTimer) || connect.CodeOf(err) != connect.CodeNotFound {
					return fmt.Errorf("method %d returns %v", i, err)
				}
			}
			return nil
		}
		w.Must(wantMissing(ctx))
		w.Must(c.inHandler(ctx, wantMissing))
		wantOutcome(t, cajun.TimerOf(nil, "t").Pause(ctx), guarantee.NotExecuted, "Pid is empty")
		wantOutcome(t, cajun.TimerOf(c.pid, "").Pause(ctx), guarantee.NotExecuted, "no name")
	})
}

// TestOwnTimer checks that a handler sees its changes of a timer, and that they commit or roll back with its transaction.
func TestOwnTimer(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		ctx := t.Context()
		c := newTimedCounter(t, w, owner)
		isPaused := func(ctx context.Context) error {
			status, err := c.Status(ctx)
			if err == nil && !status.Paused {
				t.Error("a handler does not see the pause")
			}
			return err
		}
		pauseAndTrigger := func(ctx context.Context) error {
			return errors.Join(c.Pause(ctx), c.set(ctx, everyTenSeconds), isPaused(ctx), c.Trigger(ctx))
		}

		undo := errors.New("undo")
		err := cajun.Atomically(ctx, w.Node(0), func(ctx context.Context) error {
			return errors.Join(c.inHandler(ctx, pauseAndTrigger), c.inHandler(ctx, isPaused), undo)
		})
		if err == nil || err.Error() != undo.Error() {
			t.Fatal(err)
		}
		effect, err := cajun.Preview(ctx, w.Node(0), "p", func(ctx context.Context) error { return c.inHandler(ctx, pauseAndTrigger) })
		if err != nil || !strings.Contains(effect.GetText(), "pauses its timer t") || !strings.Contains(effect.GetText(), "triggers its timer t") {
			t.Errorf("the preview is %q, %v", effect.GetText(), err)
		}
		c.want(time.Second, 0, false)

		w.Must(c.inHandler(ctx, pauseAndTrigger))
		c.want(15*time.Second, 1, true)
		w.on("read", func(ctx context.Context, _ *cajun.Self) error {
			wantOutcome(t, c.Resume(ctx), guarantee.NotExecuted, "NO_SIDE_EFFECTS")
			return isPaused(ctx)
		})
		_, err = c.pid.Get(ctx, &probev1.GetRequest{Script: "read"})
		w.Must(err)

		w.Must(c.inHandler(ctx, func(ctx context.Context) error { return errors.Join(c.Resume(ctx), c.set(ctx, everyTenSeconds)) }))
		c.want(time.Second, 1, false)
		w.Must(c.Pause(ctx))
		w.Must(c.inHandler(ctx, func(ctx context.Context) error {
			return errors.Join(cajun.Unschedule(ctx, c.pid, "t"), c.set(ctx, everyTenSeconds))
		}))
		c.want(time.Second, 1, false)
	})
}

// TestTimerPausesItself wants no second call for the tick whose handler has paused the timer.
func TestTimerPausesItself(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		c := newTimedCounter(t, w, owner)
		w.on("tick", func(ctx context.Context, _ *cajun.Self) error {
			call, _ := cajun.CallFrom(ctx)
			status, err := c.Status(ctx)
			if err != nil || status.Next.Sub(call.Due) != 10*time.Second {
				t.Errorf("the tick of %v sees the status %+v, %v", call.Due, status, err)
			}
			return c.Pause(ctx)
		})
		c.want(11*time.Second, 1, true)
		w.Must(c.Resume(t.Context()))
		c.want(time.Second, 1, false)
		c.want(20*time.Second, 2, true)
	})
}

// TestTimerOfStatelessActor reads and changes a timer in a handler whose actor is not loaded.
func TestTimerOfStatelessActor(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		pid := w.echoOn(0, owner, "timed")
		timer := cajun.TimerOf(pid, "t")
		w.on("pause", func(ctx context.Context, _ *cajun.Self) error {
			if _, err := timer.Status(ctx); !errors.Is(err, cajun.ErrNoTimer) {
				t.Errorf("before the timer is set, Status returns %v", err)
			}
			return errors.Join(cajun.Schedule(ctx, pid.Note, new(probev1.EchoRequest), everyTenSeconds), timer.Pause(ctx))
		})
		if _, err := pid.Echo(t.Context(), &probev1.EchoRequest{Text: "pause"}); err != nil {
			t.Fatal(err)
		}
		if status, err := timer.Status(t.Context()); err != nil || !status.Paused {
			t.Errorf("the status is %+v, %v", status, err)
		}
	})
}

// TestTimerOfAnotherActorIsRefused uses a timer in transactions that could not roll it back.
func TestTimerOfAnotherActorIsRefused(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		c := newTimedCounter(t, w, owner)
		try := func(ctx context.Context) error {
			_, read := c.Status(ctx)
			for _, err := range []error{read, c.Pause(ctx), c.Trigger(ctx)} {
				wantOutcome(t, err, guarantee.NotExecuted, "only the actor of the timer")
			}
			return nil
		}
		other := timedCounter{w: w, pid: w.counterOn(0, owner, "other")}
		w.Must(other.inHandler(t.Context(), try))
		w.Must(cajun.Atomically(t.Context(), w.Node(0), try))
		c.want(time.Second, 0, false)
	})
}

// TestTimerTriggersItself wants an end of the chain, as for messages.
func TestTimerTriggersItself(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *probes, owner int) {
		c := newTimedCounter(t, w, owner)
		refused := make(chan error, 8)
		w.on("tick", func(ctx context.Context, _ *cajun.Self) error {
			if err := c.Trigger(ctx); err != nil {
				refused <- err
			}
			return nil
		})
		w.Must(c.Trigger(t.Context()))
		wantOutcome(t, receive(t, "a refusal", refused), guarantee.NotExecuted, "chain")
	})
}

// BenchmarkTimerHandle measures requests from a client node, with the stores and the link in memory. Schedule is the baseline.
func BenchmarkTimerHandle(b *testing.B) {
	w := startProbes(b, 1)
	ctx := b.Context()
	pid := probev1cajun.NewCounterPid(w.Client(), "bench")
	timer := cajun.TimerOf(pid, "t")
	schedule := func() error {
		return cajun.Schedule(ctx, pid.NoteOnce, new(probev1.AddRequest), cajun.Timer{Name: "t", After: time.Hour, Every: time.Hour})
	}
	if err := schedule(); err != nil {
		b.Fatal(err)
	}

	for _, c := range []struct {
		name string
		do   func() error
	}{
		{"schedule", schedule},
		{"status", func() error { _, err := timer.Status(ctx); return err }},
		{"pause", func() error { return timer.Pause(ctx) }},
		{"trigger", func() error { return timer.Trigger(ctx) }},
	} {
		b.Run(c.name, func(b *testing.B) {
			for b.Loop() {
				if err := c.do(); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
