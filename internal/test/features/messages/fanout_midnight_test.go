package messages

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/internal/extend"
	crowdv1 "github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/crowd/v1/crowdv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/engine"
)

// TestMidnight has more timers at one time than a node keeps actors for. Those with a second timer soon after must stay all the same.
func TestMidnight(t *testing.T) {
	thorough.Slow(t, "its simulation is long")
	harness.FakeTime(t, func(t *testing.T) {
		const kept, fans, every = 2048, 2600, 10
		w := startStages(t, 1)
		midnight := w.Now().Add(10 * time.Minute)
		for i := range fans {
			p := crowdv1cajun.NewFanPid(w.Node(0), fanKey(i))
			err := cajun.Schedule(t.Context(), p.Hear, &crowdv1.Song{Number: 1}, cajun.Timer{Name: "first", At: midnight})
			if err == nil && i%every == 0 {
				err = cajun.Schedule(t.Context(), p.Hear, &crowdv1.Song{Number: 2}, cajun.Timer{Name: "second", At: midnight.Add(30 * time.Second)})
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		w.Advance(9 * time.Minute)
		var instances sync.Map
		w.whenHeard(func(_ context.Context, f *fan, _ int64) error {
			if first, _ := instances.LoadOrStore(f.self.Key(), f); first != f {
				t.Errorf("%s was loaded for each timer", f.self.Key())
			}
			return nil
		})
		<-time.After(midnight.Sub(w.Now()) + 45*time.Second)
		inMemory := 0
		for range (actor.Inspector{System: engine.PartsOf(extend.Engine(w.Node(0))).Actors()}).Actors(crowdv1cajun.FanKind) {
			inMemory++
		}
		if inMemory != kept {
			t.Errorf("%d actors are in memory, want %d", inMemory, kept)
		}
		for i := range fans {
			if i%every == 0 {
				w.want(fanKey(i), 1, 2)
			} else {
				w.want(fanKey(i), 1)
			}
		}
	})
}
