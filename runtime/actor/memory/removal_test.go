package memory

import (
	"log/slog"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// cachingGauge is a process whose heap is full as long as it has a cache.
type cachingGauge struct {
	quietGauge
	cache int64
}

func (g *cachingGauge) Read() Reading {
	return Reading{GoLimit: 1 << 30, Percent: 100, Live: g.cache, Heap: g.cache}
}

func TestCacheGoesBeforeActors(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		g := new(cachingGauge)
		k := New(Config{Gauge: g, Logger: slog.New(slog.DiscardHandler), Tick: func() int64 { return 0 },
			Actors: func(func(Actor) bool) {},
			ClearCache: func() int64 {
				freed := g.cache
				g.cache = 0
				return freed
			}})

		g.cache = 1 << 20
		k.Step(t.Context())
		if g.cache == 0 {
			t.Error("the cache is cleared although the memory has room")
		}

		g.cache = 1 << 30
		k.Actors = func(func(Actor) bool) { t.Error("the keeper looks for actors to remove") }
		k.Step(t.Context())
		if g.cache != 0 {
			t.Error("the cache stays although the memory is full")
		}
	})
}
