package memory

import (
	"bytes"
	"encoding/json"
	"log/slog"
	"runtime"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/bubble"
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
		gauge, actors := new(ballastGauge), &weightless{all}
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
		gauge, actors := new(ballastGauge), &weightless{all}
		gauge.Collect(false)
		logger := slog.New(slog.NewJSONHandler(&log, nil))
		k := New(Config{Gauge: gauge, Logger: logger, Tick: func() int64 { return 0 }, Actors: func(yield func(Actor) bool) {
			for i := 0; i < actors.count && yield(Actor{Handle: actors, Status: Unstored}); i++ {
			}
		}})
		gauge.ballast = 50 << 20
		for _, end := range []func(){func() { <-time.After(warningPeriod); k.Step(t.Context()) }, k.Finish} {
			before, reported := actors.count, 0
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
			if lost := before - actors.count; lost == 0 || reported != lost {
				t.Errorf("the warnings name %d of %d lost actors", reported, lost)
			}
		}
	})
}
