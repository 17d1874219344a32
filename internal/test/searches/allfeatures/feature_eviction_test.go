package allfeatures

import (
	"context"
	"maps"
	"math/rand/v2"
	"strings"
	"sync"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/simulation/faults"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/engine"
)

// Passivation lets actors leave memory by their own wish, or after a short idle_timeout.
func (catalog) Passivation() feature {
	return feature{50, nil, func(w *history, r *rand.Rand) {
		idle := faults.Pick(r, 0, 0, time.Second)
		w.kinds = append(w.kinds, func(k *cajun.Kind) { k.IdleTimeout = idle })
		if r.IntN(4) == 0 { // this cell never stays
			key := faults.Pick(r, w.cells...)
			w.activators = append(w.activators, func(_ context.Context, a *actor) {
				if a.self.Key() == key && w.isLoaded.Load() {
					a.self.Passivate()
				}
			})
		}
		w.addStep(2, func(d draft) *step {
			if d.actor == "" {
				return nil
			}
			return &step{text: "passivate", do: func(_ context.Context, r *run) error { r.actor.self.Passivate(); return nil }}
		})
	}}
}

// Eviction gives the nodes a memory that has room for only a few actors.
func (catalog) Eviction() feature {
	return feature{25, nil, func(w *history, _ *rand.Rand) {
		g := &gauge{w: w, actors: map[string]context.Context{}}
		w.options = append(w.options, extend.WithConfig(func(c *engine.Config) error { c.Gauge = g; return nil }))
		w.constructors = append(w.constructors, g.add)
		w.inspections = append(w.inspections, func(context.Context) {
			for i := range w.nodes {
				var metrics strings.Builder
				_ = w.cluster.Node(i).WriteMetrics(&metrics)
				for line := range strings.Lines(metrics.String()) {
					if strings.HasPrefix(line, "cajun_memory_evictions") {
						w.locked(func() { w.numbers["evictions"] += int(numberAfter(line, " ")) })
					}
				}
			}
		})
	}}
}

// A gauge replaces the measurement of the memory, which would depend on other tests.
type gauge struct {
	w  *history
	mu sync.Mutex
	// actors has the context of the latest instance of each actor.
	actors map[string]context.Context
	cycles uint64
}

func (g *gauge) add(a *actor) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.actors[a.self.Key()] = a.self.Context()
}

// Read stays below the share of the limit from which a node refuses actors.
func (g *gauge) Read() memory.Reading {
	const limit = 32 << 20
	if !g.w.isLoaded.Load() {
		return memory.Reading{Percent: 100, GoLimit: 1 << 40}
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	g.cycles++
	maps.DeleteFunc(g.actors, func(_ string, instance context.Context) bool { return instance.Err() != nil })
	live := int64(min(len(g.actors), 5)) * limit / 8
	return memory.Reading{GoLimit: limit, Percent: 100, Cycles: g.cycles, Live: live, Heap: live}
}

func (*gauge) Collect(bool) {}
