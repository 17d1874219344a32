package queues_test

import (
	"context"
	"log/slog"
	"slices"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	queuesv1 "github.com/cajun-go/cajun/internal/test/support/gen/queues/v1"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// A commit has the state, and must still have room for the elements that move to the front.
func TestLargeElementsBesideLargeState(t *testing.T) {
	atSite(t, func(s *site) {
		s.deploy(queued(cajun.QueueOptions{}))
		s.pause(s.method(0))
		for _, n := range span(1, 12) {
			s.check(s.method(0)(s.t.Context(), &queuesv1.Job{Number: n, Padding: make([]byte, 110<<10)}))
		}
		ballast := slices.Repeat([]int64{-1}, 75<<10) // each takes ten bytes
		s.inActor("w", func(_ context.Context, c *clerk) error { c.state.Numbers = ballast; return nil })
		s.resume(s.method(0))
		s.Advance(time.Minute)
		s.inActor("w", func(_ context.Context, c *clerk) error { c.state.Numbers = c.state.Numbers[len(ballast):]; return nil })
		s.want(0, span(1, 12)...)
	})
}

func TestLargeFailuresLeaveRoomForOtherMethods(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	atSite(t, func(s *site) {
		s.deploy(queued(cajun.QueueOptions{}), rules{})
		s.fail(cajun.RetryIn(errAway, time.Hour), span(1, 330)...)
		padding := make([]byte, 110<<10)
		for _, n := range span(1, 330) {
			s.check(s.method(0)(s.t.Context(), &queuesv1.Job{Number: n, Padding: padding}))
		}
		s.want(0)
		s.send(s.method(1), 1000)
		s.want(0, 1000)
		s.fail(nil, span(1, 330)...)
		s.Advance(2 * time.Hour)
		if s.status(s.method(0)).Length+len(s.letters()) > 0 {
			s.t.Fatalf("the status: %+v", s.status(s.method(0)))
		}
	}, cajun.WithLogger(slog.New(slog.DiscardHandler)))
}
