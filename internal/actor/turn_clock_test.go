package actor

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// TestTurnClock checks that a turn begins at the end of the one before only once, and never before its call has arrived.
func TestTurnClock(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		now := time.Now()
		ended := now.Add(-time.Second)
		early := now.Add(-time.Minute)
		late := now.Add(-time.Millisecond)
		want := func(what string, got, want time.Time) {
			t.Helper()
			if !got.Equal(want) {
				t.Errorf("%s begins at %v, want %v", what, got, want)
			}
		}

		clock := &turnClock{ended: ended}
		want("the next turn", clock.begin(early), ended)
		want("the turn after it", clock.begin(early), now)

		clock = &turnClock{ended: ended}
		want("a call that has arrived after the end", clock.begin(late), now)
		want("a turn without a clock", (*turnClock)(nil).begin(early), now)
	})
}
