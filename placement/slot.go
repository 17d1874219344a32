package placement

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/state"
)

// slot is the state of a manager's work on one shard. It exists while the manager serves the shard, claims it, or has
// another task for it. At most one goroutine works on a slot.
type slot struct {
	shard state.Shard
	busy  bool
	// epoch is the epoch that the host serves, or 0 if it does not serve the shard. drained is set after Drain has
	// returned.
	epoch   uint64
	drained bool
	// fenced is set if the state store has a newer owner than epoch.
	fenced bool
	// asked is set if the shard must be claimed. waiters are the callers of Claim that wait for the result.
	asked   bool
	waiters []chan claimed
	// failure is the error of a store since the first current caller began to wait, or nil.
	failure error
	// stale is set if the table may be older than a write of this slot.
	stale bool
	// floor is the epoch of a fence that refused an earlier seal.
	floor uint64
	// fencedOff is set if the fence has refused the latest ownership of this node.
	fencedOff bool
	// targetAlive is the revision of a record whose target is alive although the view does not show it.
	targetAlive int64
	// interrupt cancels a running Drain, and wake ends a pause.
	interrupt context.CancelFunc
	wake      sleep.Bell
	// gap is the latest wait before a drain. It has a cancel function while it lasts.
	gap gapWait
	// pauses counts the calls of pause since the node last became the owner.
	pauses int
	// refusals counts consecutive refusals by a fence, and refused is the time of the last one. See pauseAfterRefusal.
	refusals int
	refused  time.Time
}

// claimed is the result of a Claim.
type claimed struct {
	record Record
	err    error
}

// answerLocked sends a result to all callers that wait for a claim.
func (m *Manager) answerLocked(sl *slot, rec Record, err error) {
	invariant.Held(&m.mu)

	for _, w := range sl.waiters {
		w <- claimed{rec, err}
	}
	sl.waiters = nil
	sl.asked = false
	sl.failure = nil
}

// refusalWindow is the time without a refusal by a fence after which refusals are counted from 0 again.
const refusalWindow = time.Minute

var (
	// refusalBackoff gives the pauses of pauseAfterRefusal.
	refusalBackoff = sleep.Backoff{First: 50 * time.Millisecond, Longest: 10 * time.Second}
	// stepBackoff gives the pauses of a slot whose step cannot go on.
	stepBackoff = sleep.Backoff{First: 50 * time.Millisecond, Longest: 2 * time.Second, Jitter: sleep.AroundStep}
)

// pauseAfterRefusal waits after a fence has refused this node, before the node claims the shard again. The first two
// refusals cause no pause. One of them drops the shard, and the other one reports the epoch above which the node must
// claim.
//
// Further refusals mean that another process claims the shard too, such as a cluster that was started from a copy of
// the metadata. The pauses prevent that both claim ever higher epochs without end.
func (sl *slot) pauseAfterRefusal(ctx context.Context) {
	if time.Since(sl.refused) > refusalWindow {
		sl.refusals = 0
	}
	sl.refusals++
	if sl.refusals > 2 {
		refusalBackoff.Wait(ctx, sl.refusals-2)
	}
	sl.refused = time.Now()
}

// pause waits with exponential backoff. It ends early if the record or the members change, or if ctx ends.
func (sl *slot) pause(ctx context.Context) {
	sl.pauses++
	sl.wake.Sleep(ctx, stepBackoff.Pause(sl.pauses))
}
