package memory

import (
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// quietGauge is a process that allocates nothing.
type quietGauge struct{}

func (quietGauge) Read() Reading { return Reading{GoLimit: 1 << 30, Percent: 100} }
func (quietGauge) Collect(bool)  {}

// TestLargeCommitsAreNoLightActors lets many large commits end between two readings. Their memory was allocated before, so they must
// not pass for actors that allocate little: all waiting actors would then enter at once.
func TestLargeCommitsAreNoLightActors(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		k := New(Config{Gauge: quietGauge{}, Logger: slog.New(slog.DiscardHandler), Tick: func() int64 { return 0 }})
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
			commits = append(commits, k.Storing(lightSize))
			if !keepsRoom() {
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

// lineUp lets work of these ranks wait in this order, until the test ends. The channel gets the ranks that enter.
func lineUp(t *testing.T, k *Keeper, order ...Rank) <-chan Rank {
	entered := make(chan Rank, len(order))
	for _, rank := range order {
		go func() {
			if k.Enter(t.Context(), Request{Rank: rank}) == nil {
				entered <- rank
			}
		}()
		synctest.Wait()
		if len(entered) > 0 {
			t.Fatalf("rank %d has entered without room", rank)
		}
	}
	return entered
}

// TestResidentsGoOnInAFullMemory checks that an actor in memory waits only for a short time, also behind a new actor.
func TestResidentsGoOnInAFullMemory(t *testing.T) {
	for reason, happen := range map[string]func(*Keeper){
		"no actor can leave": func(k *Keeper) { k.settle(true) },
		"the growth has paused": func(k *Keeper) {
			for range 2 {
				<-time.After(growthPeriod)
				k.measure()
				k.settle(false)
			}
		},
	} {
		bubble.Test(t, func(t *testing.T) {
			k := New(Config{Gauge: fullGauge{}, Logger: slog.New(slog.DiscardHandler), Tick: func() int64 { return 0 }})
			k.others = 0
			k.share = share{}
			k.overAt = 1
			k.Resized(1 << 30)
			entered := lineUp(t, k, Awaited, Ordinary, Resident)
			happen(k)
			synctest.Wait()
			if len(entered) != 1 || <-entered != Resident {
				t.Errorf("if %s, the actor in memory has to go on, and only that one", reason)
			}
		})
	}
}

// TestResidentsKeepNoNewActorsOut checks that both get their room in the order of their arrival.
func TestResidentsKeepNoNewActorsOut(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		k := New(Config{Gauge: quietGauge{}, Logger: slog.New(slog.DiscardHandler), Tick: func() int64 { return 0 }})
		for k.Resized(1 << 30); k.TryEnter(Resident); {
		}
		order := []Rank{Resident, Ordinary, Resident, Ordinary}
		entered := lineUp(t, k, order...)
		for i, want := range order {
			k.Entered()()
			if got := <-entered; got != want {
				t.Errorf("room %d has gone to rank %d, want %d", i, got, want)
			}
		}
	})
}
