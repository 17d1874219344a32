package actor

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// finishPause is the time between two looks at an activation that finishes its turns.
const finishPause = 50 * time.Microsecond

// AwaitFinished waits for the actors whose turns have ended, but which are not idle yet. A caller gets its reply before that. If
// the cluster's time jumped in between, the actor would count as used at the new time. AwaitFinished does not wait for handlers, nor
// for actors that a transaction has locked while isOpen reports true for it. It returns false if ctx ends first.
func (sys *System) AwaitFinished(ctx context.Context, isOpen func(transaction.ID) bool) bool {
	for s := range sys.shards {
		s.backlog.Hurry() // the jump would pass the time of write-behind turns
		for _, a := range s.all() {
			for a.isFinishing(isOpen) {
				if !sleep.For(ctx, finishPause) {
					return false
				}
			}
		}
	}
	return true
}

// isFinishing reports whether the activation stays in memory and has no handler to run, but is not at rest: it still runs, or
// waits for a commit or for a decision that was made. Both can wake it again.
func (a *activation) isFinishing(isOpen func(transaction.ID) bool) bool {
	a.mu.Lock()
	c := a.current
	l := a.lock
	isWanted := a.head != nil || a.departure != departNever
	isBusy := a.phase == phaseRunning || (a.phase == phaseIdle && a.durable != nil && a.durable.participant.IsPending())
	a.mu.Unlock()
	if isWanted || (c != nil && !c.turn().hasEnded()) {
		return false
	}
	return isBusy || (l != nil && !isOpen(l.ID))
}
