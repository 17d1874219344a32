package memory

import (
	"sync/atomic"
	"time"
)

// This file notices states that grow fast in memory. Their actors have entered while they were small, and handlers are faster than
// commits, removals and collections. So the turns of actors in memory then need room, like those of new actors.

const (
	// growthPeriod is the time in which the states may allocate a step of the marks without reservations.
	growthPeriod = time.Second
	// stateCopies is how many bytes a turn and its commit allocate for each byte of a state.
	stateCopies = 6
)

// stateGrowth measures how fast the states in memory grow.
type stateGrowth struct {
	// allowed is how many more bytes they may get in the present period. It is negative if they have got more.
	allowed atomic.Int64
	// isFast is true if they have got more in this period, or in the one before.
	isFast atomic.Bool
	// began is the start of the period. Keeper.mu guards it.
	began time.Time
}

// Resized reports that a turn has changed the size of a state in memory by so many bytes.
func (k *Keeper) Resized(by int) {
	if by == 0 || !k.IsLimited() || k.states.allowed.Add(-int64(by)) >= 0 || k.states.isFast.Swap(true) {
		return
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	k.read()
	k.expectHeavy()
}

// AreStatesGrowing reports whether an actor in memory has to call Enter before a turn that may change its state. It takes no lock.
func (k *Keeper) AreStatesGrowing() bool { return k.states.isFast.Load() }

// advance begins the next period if it is time for that.
func (g *stateGrowth) advance(m marks) {
	if time.Since(g.began) >= growthPeriod {
		g.began = time.Now()
		g.isFast.Store(g.allowed.Swap(m.step()/stateCopies) < 0)
	}
}
