package memory

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/test/bubble"
)

// quietGauge is a process that allocates nothing.
type quietGauge struct{}

func (quietGauge) Read() Reading { return Reading{GoLimit: 1 << 30, Percent: 100} }
func (quietGauge) Collect(bool)  {}

// TestLargeCommitsAreNoLightActors lets many large commits end between two readings. Their memory was allocated before, so they must
// not pass for actors that allocate little: all waiting actors would then enter at once.
func TestLargeCommitsAreNoLightActors(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		k := New(Config{Gauge: quietGauge{}, Tick: func() int64 { return 0 }})
		// keepsRoom lets an actor enter after a reading, and reports whether its first turn has a reservation.
		keepsRoom := func() bool {
			k.measure()
			before := k.loading
			if !k.TryEnter(Ordinary) {
				t.Fatal("an actor got no room")
			}
			finish := k.Entered()
			defer finish()
			return k.loading > before
		}
		var commits []func()
		for i := range 2 * sampleSize {
			if commits = append(commits, k.Storing(lightSize)); !keepsRoom() {
				t.Fatalf("the actor after large commit %d has no reservation", i)
			}
		}
		for _, finish := range commits {
			finish()
		}
		if !keepsRoom() {
			t.Error("the actor after the end of the commits has no reservation")
		}
		for range sampleSize {
			keepsRoom()
		}
		if keepsRoom() {
			t.Error("small actors still have reservations")
		}
	})
}

// fullGauge is a process whose heap is above all marks.
type fullGauge struct{ quietGauge }

func (fullGauge) Read() Reading {
	return Reading{GoLimit: 1 << 30, Percent: 100, Live: 1 << 30, Heap: 1 << 30}
}

// TestResidentsGoOnInAFullMemory checks that an actor in memory waits only while others can leave, also behind a new actor.
func TestResidentsGoOnInAFullMemory(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		k := New(Config{Gauge: fullGauge{}})
		k.others, k.share, k.overAt = 0, share{}, 1
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		entered := make(chan Rank, 2)
		for _, rank := range []Rank{Awaited, Resident} {
			go func() {
				if k.Enter(ctx, Request{Rank: rank}) == nil {
					entered <- rank
				}
			}()
		}
		if <-time.After(time.Second); len(entered) > 0 {
			t.Fatalf("rank %d has entered before the node has made room", <-entered)
		}
		k.settle(true)
		if synctest.Wait(); len(entered) != 1 || <-entered != Resident {
			t.Error("the actor in memory has to go on, and only that one")
		}
	})
}
