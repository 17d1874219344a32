package messages

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// A commit has the state, and must still have room for the elements that move to the front.
func TestLargeElementsBesideLargeState(t *testing.T) {
	withClerks(t, func(w *clerks) {
		w.deploy(queued(cajun.QueueOptions{}))
		w.pause(w.method(0))
		for _, n := range span(1, 12) {
			w.Must(w.method(0)(w.TB.Context(), &queuesv1.Job{Number: n, Padding: make([]byte, 110<<10)}))
		}
		ballast := slices.Repeat([]int64{-1}, 75<<10) // each takes ten bytes
		w.inActor("w", func(_ context.Context, c *clerk) error { c.state.Numbers = ballast; return nil })
		w.resume(w.method(0))
		w.Advance(time.Minute)
		w.inActor("w", func(_ context.Context, c *clerk) error { c.state.Numbers = c.state.Numbers[len(ballast):]; return nil })
		w.want(0, span(1, 12)...)
	})
}

func TestLargeFailuresLeaveRoomForOtherMethods(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	withClerks(t, func(w *clerks) {
		w.deploy(queued(cajun.QueueOptions{}), rules{})
		w.fail(cajun.RetryIn(errAway, time.Hour), span(1, 330)...)
		padding := make([]byte, 110<<10)
		for _, n := range span(1, 330) {
			w.Must(w.method(0)(w.TB.Context(), &queuesv1.Job{Number: n, Padding: padding}))
		}
		w.want(0)
		w.send(w.method(1), 1000)
		w.want(0, 1000)
		w.fail(nil, span(1, 330)...)
		w.Advance(2 * time.Hour)
		if w.status(w.method(0)).Length+len(w.deadLetters()) > 0 {
			w.Fatalf("the status: %+v", w.status(w.method(0)))
		}
	}, harness.Quiet())
}
