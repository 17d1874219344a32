package simulation

import (
	"maps"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// Settle waits for the users, lets d pass, and then waits for the retries.
func (r *Run) Settle(d time.Duration) {
	if !r.hasStarted() {
		r.Fatal("cajuntest: call Start before Settle")
	}
	r.main.act(func(u *user) {
		u.sleeps++
		r.resumeFaults()
		for _, other := range r.users {
			other.rounds = rounds{}
		}
	})
	defer r.main.act(func(u *user) { u.sleeps-- })
	r.settleUntil(func() bool { return !r.hasUser((*user).isBusy) })
	r.sleep(r.ctx, r.main, d, userTime)
	before := r.awaitRetries()
	r.exclusively(func() {}) // the scenario reads what the effects have written
	r.checkLeftovers(before)
	waiting := ""
	r.settleUntil(func() bool {
		if !r.isSettled && r.hasUser(func(u *user) bool { return u.rounds.all > 0 && u.isAwake() }) {
			return false // no check may see half of a round
		}
		r.hasFaults = false
		r.isSettled = true
		r.covered = nil
		if r.hasUser(func(u *user) bool { return u.again == nil && !u.isBusy() }) {
			waiting = r.waitingNames()
		}
		return waiting != "" || !r.hasUser(func(u *user) bool { return u.again == nil })
	})
	if waiting != "" {
		r.hang("waiting", waiting+" has not returned by the end of Settle. "+adviceForWaits)
		r.FailNow()
	}
}

// hasUser reports whether a condition holds for a user other than the scenario. The caller holds r.mu.
func (r *Run) hasUser(condition func(*user) bool) bool {
	invariant.Held(&r.mu)
	return slices.ContainsFunc(r.users, func(u *user) bool { return u != r.main && condition(u) })
}

// awaitRetries lets retryTime pass without a fault, waits for the users that have woken since, and returns the work that failed at its begin.
// Code that runs for the first time meanwhile still has its points, or a check could pass on work that no fault has ever hit. After such
// a fault, the time begins again.
func (r *Run) awaitRetries() (before []failingTask) {
	for faults := -1; ; {
		isCalm := false
		r.settleUntil(func() bool {
			if r.covered == nil {
				r.covered = maps.Clone(r.counts)
			}
			if r.rollForward() || r.faulting > 0 {
				return false
			}
			isCalm, faults = faults == len(r.result.done.faults), len(r.result.done.faults)
			r.hasFaults = r.hasFaults && !isCalm
			return true
		})
		if isCalm {
			return before
		}
		before = r.failingWork()
		r.sleep(r.ctx, r.main, retryTime, userTime)
		r.settleUntil(func() bool {
			r.rollForward() // a user may wait for work that only the next program can do
			return !r.hasUser(func(u *user) bool { return u.awaitsWork() || u.calls > 0 || u.isAwake() })
		})
		r.sleep(r.ctx, r.main, 0, userTime)
	}
}

// settleUntil waits until a condition holds under the lock. It ends the goroutine if the run has failed or ended, because further checks
// could only report consequences.
func (r *Run) settleUntil(condition func() bool) {
	if !r.poll(func() bool { return r.result.failure != nil || condition() }) || r.Failed() || r.ctx.Err() != nil {
		r.FailNow()
	}
}
