package actor

import (
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/mono"
)

// TestTurnClock checks that a turn begins at the end of the one before only once, and never before its call has arrived.
func TestTurnClock(t *testing.T) {
	ended := mono.Now()
	early := ended.Add(-time.Minute)
	late := ended.Add(time.Millisecond)
	want := func(what string, got, want mono.Time) {
		t.Helper()
		if got != want {
			t.Errorf("%s begins at %v, want %v (0 is a new reading)", what, got, want)
		}
	}

	clock := &turnClock{ended: ended}
	want("the next turn", clock.take(early), ended)
	want("the turn after it", clock.take(early), 0)

	clock = &turnClock{ended: ended}
	want("a call that has arrived after the end", clock.take(late), 0)
	want("a turn without a clock", (*turnClock)(nil).take(early), 0)
}
