package admission

import (
	"testing"
	"time"
)

// TestFallsGetTimeToShow checks when a lane takes a queue in the state store for that store's own time. Calls would then wait in that queue.
func TestFallsGetTimeToShow(t *testing.T) {
	const takes = 300 * time.Millisecond
	s := state{limit: 12, descent: descent{first: 48, limit: 48, takes: takes, since: time.Now()}}
	for _, c := range []struct {
		after        time.Duration
		isFull, want bool
	}{{takes, true, false}, {2 * takes, true, true}, {3 * takes, false, false}, {4 * takes, false, true}} {
		x := sample{pressure: pressure{now: s.descent.since.Add(c.after), commits: requests{takes: takes}}, isFull: c.isFull}
		if got := s.relearn(&x, Commits).relearns == Commits; got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}

// TestShorteningIgnoresChanceEnds checks that the first fall for the shortened target does not depend on how many commits have just ended.
func TestShorteningIgnoresChanceEnds(t *testing.T) {
	const limit, want = 40, 28
	l := NewGate(Config{MaxRunning: limit}).NewLane("kind", "method")
	var last *Entry
	for range limit {
		last = l.Enter(Work{}, nil)
	}
	var u usual
	u.add(last, 400*time.Millisecond) // 100 calls per second

	for _, ends := range []float64{40, 100, 140} {
		x := sample{pressure: pressure{now: time.Now()}, running: limit, usual: u, ends: ends}
		if got := (state{limit: limit}).shorten(&x, wait{least: 7}).limit; got != want {
			t.Errorf("after %v ends per second, the limit is %d, want %d", ends, got, want)
		}
	}
}
