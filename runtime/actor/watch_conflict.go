package actor

import (
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// This file keeps evaluations of watches out of the way of other work. A writer wakes the watches of its actor before its handler runs. If
// that handler then calls an actor whose watched handler waits for the writer's actor, both would wait for ever.

// isWatchWithoutLocks reports whether a call belongs to an evaluation of a watch without locks.
func (c *call) isWatchWithoutLocks() bool {
	return c.transaction != nil && c.transaction.IsWatchWithoutLocks()
}

// passesWatches reports whether a turn of a watch without locks that calls other actors must give way to the call. A writer would spoil the
// evaluation anyway, and a handler that waits for the call may be the one that the turn waits for.
func (c *call) passesWatches() bool {
	return !c.isWatchWithoutLocks() && (c.nested || !c.method.spec.Options.NoSideEffects)
}

// callingWatch returns the running call if it is of a watch without locks, and its handler has called an actor. The caller holds a.mu.
func (a *activation) callingWatch() *call {
	invariant.Held(&a.mu)
	if c := a.current; c != nil && c.isWatchWithoutLocks() {
		if s := c.scope(); s != nil && s.hasCalled.Load() {
			return c
		}
	}
	return nil
}

// meetWatches lets a new call pass a turn of a watch without locks. Turn.enlist does that for the calls that have come earlier. The caller
// holds a.mu.
func (a *activation) meetWatches(c *call) {
	invariant.Held(&a.mu)
	mustWait := a.phase == phaseRunning || a.lock != nil
	if mustWait && c.isWatchWithoutLocks() {
		a.woundLater(c, nil)
		return
	}
	if running := a.callingWatch(); running != nil && c.passesWatches() {
		running.turn().retry(retryTransaction("another call needs %s", a.self.Kind()))
	}
}

// patience is how long a call of a watch without locks waits behind the same turn of another one before it suspects a deadlock.
const patience = 50 * time.Millisecond

// woundLater is woundYounger for a call of a watch without locks. Many watches read the same actors, and few of them wait for each other. With
// woundYounger, they would hardly ever finish. before is the call behind which c has waited at the last look.
func (a *activation) woundLater(c, before *call) {
	time.AfterFunc(patience, func() {
		if c.state.Load() != callQueued || c.turn().original.Load() != nil || a.shard.ctx.Err() != nil {
			return
		}

		a.mu.Lock()
		running := a.callingWatch()
		a.mu.Unlock()

		isStuck := running != nil && running == before
		if isStuck && (c.transaction.Age.Before(running.transaction.Age) || c.overtakes(running)) {
			running.turn().retry(retryTransaction("an older watch needs %s", a.self.Kind()))
		}
		if c.interruption() == nil {
			a.woundLater(c, running)
		}
	})
}
