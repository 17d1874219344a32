package dispatch

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// TestManyReadersGetFewerResults checks the time between the runs of a busy actor, and that a quiet one does not wait.
func TestManyReadersGetFewerResults(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		p := new(pacer)
		p.readers.Store(5000)
		if quiet, busy := p.untilTick(), p.untilTick(); quiet != 0 || busy != 310*time.Millisecond {
			t.Errorf("the first run waits for %v, and the next one for %v", quiet, busy)
		}
	})
}

// TestRunsGiveWayToOverload counts the runs of 1,000 feeds of different actors in one second.
func TestRunsGiveWayToOverload(t *testing.T) {
	for nodeWait, want := range map[time.Duration][2]int64{
		0:                      {20_000, 100_000},
		400 * time.Millisecond: {1000, 1400}, // the rests of the feeds alone would allow 3,000
	} {
		bubble.Test(t, func(t *testing.T) {
			d := new(Dispatcher)
			kind := new(rpc.Kind)
			end := time.Now().Add(time.Second)
			d.watches.init()
			var feeds sync.WaitGroup
			var runs atomic.Int64
			for i := range 1000 {
				d.watches.mu.Lock()
				f := &feed{Dispatcher: d, pacer: d.watches.pacerOf(Pid{kind: kind, key: fmt.Sprint(i)})}
				d.watches.mu.Unlock()
				feeds.Go(func() {
					for range 20 {
						slot, _ := f.enter(t.Context(), false)
						slot.leave(actor.WatchResult{NodeWait: nodeWait})
						if time.Now().After(end) {
							return
						}
						runs.Add(1)
					}
				})
			}
			feeds.Wait()
			if runs.Load() < want[0] || runs.Load() > want[1] {
				t.Errorf("with a wait of %v on the nodes, there are %d runs, want %v", nodeWait, runs.Load(), want)
			}
		})
	}
}
