package memory

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"runtime"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// ballastGauge is the real heap with further data, under a limit of 64 MiB.
type ballastGauge struct {
	Reading
	ballast int64
}

func (g *ballastGauge) Read() Reading { return g.Reading }

func (g *ballastGauge) Collect(bool) {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	live := int64(stats.HeapAlloc) + g.ballast
	g.Reading = Reading{GoLimit: 64 << 20, Percent: 100, Cycles: g.Cycles + 1, Live: live, Heap: live}
}

// weightless stands for actors whose removal frees nothing.
type weightless struct{ count int }

func (w *weightless) Evict(int64) bool { w.count--; return true }
func (*weightless) IsLeaving() bool    { return false }

// TestCensusIsNoFreedMemory has so many actors that their list takes megabytes.
func TestCensusIsNoFreedMemory(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const all = 100_000
		gauge := new(ballastGauge)
		actors := &weightless{all}
		gauge.Collect(false)
		k := New(Config{Gauge: gauge, Logger: slog.New(slog.DiscardHandler), Tick: func() int64 { return 0 }, Actors: func(yield func(Actor) bool) {
			for i := 0; i < actors.count && yield(Actor{Handle: actors, Status: Unstored}); i++ {
			}
		}})
		gauge.ballast = 60 << 20
		gauge.Collect(false)
		for range 10 {
			k.Step(t.Context())
			<-time.After(lossDelay)
		}
		if lost := all - actors.count; lost == 0 || lost > all/20 {
			t.Errorf("%d of %d actors have left", lost, all)
		}
	})
}

// TestWarningsAddUp has several removals between two warnings.
func TestWarningsAddUp(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		const all = 1000
		var log bytes.Buffer
		gauge := new(ballastGauge)
		actors := &weightless{all}
		gauge.Collect(false)
		logger := slog.New(slog.NewJSONHandler(&log, nil))
		k := New(Config{Gauge: gauge, Logger: logger, Tick: func() int64 { return 0 }, Actors: func(yield func(Actor) bool) {
			for i := 0; i < actors.count && yield(Actor{Handle: actors, Status: Unstored}); i++ {
			}
		}})
		gauge.ballast = 50 << 20
		for _, end := range []func(){func() { <-time.After(seldom.DefaultPause); k.Step(t.Context()) }, k.Finish} {
			actors.count = all
			reported := 0
			for range 3 {
				gauge.ballast += 5 << 20
				gauge.Collect(false)
				for range 5 {
					k.Step(t.Context())
					<-time.After(lossDelay)
				}
			}
			end()
			for lines := json.NewDecoder(&log); lines.More(); {
				var line struct{ Actors int }
				if err := lines.Decode(&line); err != nil {
					t.Fatal(err)
				}
				reported += line.Actors
			}
			if lost := all - actors.count; lost == 0 || reported != lost {
				t.Errorf("the warnings name %d of %d lost actors", reported, lost)
			}
		}
	})
}

// grower is an actor that grows outside of its turns, and the gauge of a heap that has only this actor.
type grower struct {
	Reading
	weightless
	size int64
}

func (g *grower) Read() Reading { return g.Reading }

func (g *grower) Collect(bool) {
	g.Cycles, g.Live, g.Heap = g.Cycles+1, g.size*int64(g.count), g.size*int64(g.count)
}

// TestHiddenActorLeavesInTime has one growing actor that no trial finds. It has to leave before the process reaches its limit.
func TestHiddenActorLeavesInTime(t *testing.T) {
	const limit = 100 << 20
	for _, c := range []struct{ goLimit, cgroupLimit, peak int64 }{{0, limit, 85}, {limit, limit, 93}, {limit, 0, 103}} {
		bubble.Test(t, func(t *testing.T) {
			g := &grower{Reading: Reading{GoLimit: c.goLimit, CgroupLimit: c.cgroupLimit, Percent: 100}, weightless: weightless{1}}
			light := &weightless{10_000}
			k := New(Config{Gauge: g, Logger: slog.New(slog.DiscardHandler), Tick: func() int64 { return 0 }, Actors: func(yield func(Actor) bool) {
				more := g.count == 0 || yield(Actor{Handle: &g.weightless, Status: Unstored, LastUsed: 1})
				for i := 0; more && i < light.count; i++ {
					more = yield(Actor{Handle: light, Status: Unstored, LastUsed: int64(i / 5003 * 2)})
				}
			}})
			for g.count > 0 {
				g.size += 1 << 20
				if g.size > c.peak<<20 {
					t.Fatalf("%+v: the actor is still in memory", c)
				}
				g.Collect(false)
				for range 3 {
					k.Step(t.Context())
					<-time.After(lossDelay)
				}
			}
		})
	}
}

// TestSampleMissesAfterHits checks that one unlucky sample does not make the node refuse new actors, and that the further ones end.
func TestSampleMissesAfterHits(t *testing.T) {
	for hits, want := range map[int]int{0: 1, 1: 2, 9: maxHits + 1} {
		k := new(Keeper)
		try := func(freed int64) {
			k.losses.latest = trial{choice: sample, live: 80 << 20, candidates: 1280, removed: 40}
			k.judge(80<<20-freed, marks{limit: 100 << 20})
		}
		for range hits {
			try(1 << 20)
		}
		misses := 0
		for ; !k.losses.isSure && misses <= want; misses++ {
			try(0)
		}
		if misses != want {
			t.Errorf("after %d hits, the samples end with miss %d, want %d", hits, misses, want)
		}
	}
}
