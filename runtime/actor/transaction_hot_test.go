package actor

import (
	"fmt"
	"testing"
	"time"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

func TestRemoteDelays(t *testing.T) {
	const ms = time.Millisecond
	start := time.Unix(1000, 0)
	end := start.Add(3 * time.Second)
	id := rpc.ActorID{Kind: "a.Account", Key: "shop"}
	for name, tt := range map[string]struct {
		// A delay of this length ends after each step. So many other actors are delayed once in each step.
		length, step time.Duration
		others       int
		share        float64
	}{
		"mostly blocked":         {length: 8 * ms, step: 10 * ms, share: 0.8},
		"seldom blocked":         {length: 4 * ms, step: 10 * ms},
		"concurrent calls":       {length: 30 * ms, step: 10 * ms, share: 1},
		"slow handler":           {length: 200 * ms, step: 200 * ms},
		"beside too many others": {length: 8 * ms, step: 10 * ms, others: 50, share: 0.8},
	} {
		t.Run(name, func(t *testing.T) {
			var r remoteDelays
			delayOthers := func(n int, now time.Time) {
				for i := range n {
					r.add(rpc.ActorID{Key: fmt.Sprint(now.UnixNano(), "-", i)}, now.Add(-ms), now)
				}
				if len(r.of) > maxDelayedActors {
					t.Fatalf("the table has %d actors", len(r.of))
				}
			}
			delayOthers(100*tt.others, start)
			for now := start; !now.After(end); now = now.Add(tt.step) {
				r.add(id, now.Add(-tt.length), now)
				delayOthers(tt.others, now)
			}

			got := r.hot(end)[id]
			if got.Share < tt.share-0.01 || got.Share > tt.share+0.01 {
				t.Errorf("the share is %.2f, want %.2f", got.Share, tt.share)
			}
			if tt.share > 0 && got.Since.After(start.Add(hotWindow/2)) {
				t.Errorf("it is hot only since %v after the start", got.Since.Sub(start))
			}
			if later := r.hot(end.Add(hotWindow)); len(later) > 0 {
				t.Errorf("after the load, these are still hot: %v", later)
			}
		})
	}
}
