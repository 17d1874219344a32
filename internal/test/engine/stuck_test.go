package engine_test

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/test/bubble"
	probev1 "github.com/cajun-go/cajun/internal/test/gen/probe/v1"
	"github.com/cajun-go/cajun/internal/test/gen/probe/v1/probev1cajun"
	"github.com/cajun-go/cajun/runtime/engine"
)

// The other tests of stuck code are in package seams.

// untilAbandoned is longer than a node lets code with the default deadline run.
const untilAbandoned = 6 * time.Minute

func TestMetricsOfStuckHandlers(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, cajun.WithLogger(slog.New(slog.DiscardHandler)))
		w.hold("stuck")
		const stuck, abandoned = `cajun_handlers_stuck_total{cajun_kind="probe.v1.Counter"}`,
			`cajun_handlers_abandoned_total{cajun_kind="probe.v1.Counter"}`

		_, _ = probev1cajun.NewCounterPid(w.Node(0), "a").Add(t.Context(), &probev1.AddRequest{Script: "stuck"})
		wantMetrics(t, w.Node(0), map[string]string{stuck: "0", abandoned: "0"})
		time.Sleep(11 * time.Second)
		wantMetrics(t, w.Node(0), map[string]string{stuck: "1", abandoned: "0"})
		time.Sleep(untilAbandoned)
		wantMetrics(t, w.Node(0), map[string]string{stuck: "1", abandoned: "1"})
	})
}

// TestStuckHandlerOfStream checks that the abandonment ends the streams of the old instance, and that its events reach nobody.
func TestStuckHandlerOfStream(t *testing.T) {
	fakeTime(t, 2, func(t *testing.T, w *world, owner int) {
		pid, held := w.counterOn(0, owner, "a"), w.hold("stuck")
		firstError := func(script string) (struct{}, error) {
			events, err := pid.Watch(t.Context(), &probev1.GetRequest{Script: script})
			if err != nil {
				return struct{}{}, err
			}
			for _, err := range events {
				if err != nil {
					return struct{}{}, err
				}
			}
			return struct{}{}, nil
		}
		open := async(func() (struct{}, error) { return firstError("") })
		time.Sleep(time.Second)
		opening := async(func() (struct{}, error) { return firstError("stuck") })
		time.Sleep(untilAbandoned)

		if receive(t, "the open stream", open).err == nil || receive(t, "the stuck stream", opening).err == nil {
			t.Error("a stream of the abandoned instance has ended without an error")
		}
		if n := engine.PartsOf(w.Node(owner).Runtime()).Actors().Streams(); n != 0 {
			t.Errorf("the node counts %d streams", n)
		}

		held.release()
		reply, err := pid.Add(t.Context(), &probev1.AddRequest{Amount: 1})
		if err != nil || reply.GetSum() != 1 {
			t.Errorf("the next call gets %v, %v", reply, err)
		}
	}, cajun.WithLogger(slog.New(slog.DiscardHandler)))
}

// TestStuckHandlerOnCallersGoroutine blocks a handler that was always quick. Its caller stays blocked, but not its actor.
func TestStuckHandlerOnCallersGoroutine(t *testing.T) {
	t.Parallel()
	bubble.Test(t, func(t *testing.T) {
		w := newWorld(t, 1, cajun.WithLogger(slog.New(slog.DiscardHandler)))
		pid, held := probev1cajun.NewEchoPid(w.Node(0), "a"), w.hold("stuck")
		echo := func(ctx context.Context, text string) (*probev1.EchoReply, error) {
			return pid.Echo(ctx, &probev1.EchoRequest{Text: text})
		}
		for range 100 {
			_, _ = echo(t.Context(), "")
			time.Sleep(time.Millisecond)
		}

		stuck := async(func() (*probev1.EchoReply, error) { return echo(t.Context(), "stuck") })
		time.Sleep(untilAbandoned)
		if len(stuck) > 0 {
			t.Fatal("the handler has not run on the goroutine of its caller")
		}
		if _, err := echo(t.Context(), ""); err != nil {
			t.Errorf("after the abandonment, a call fails: %v", err)
		}

		held.release()
		if got := receive(t, "the blocked caller", stuck); got.err == nil {
			t.Errorf("the caller of the abandoned handler gets %v", got.value)
		}
		if _, err := echo(t.Context(), ""); err != nil {
			t.Errorf("after the end of the handler, a call fails: %v", err)
		}
	})
}
