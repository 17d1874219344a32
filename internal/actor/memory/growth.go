package memory

import (
	"context"
	"sync/atomic"
)

// This file slows down states that grow in memory. Their actors have entered while they were small, and handlers are faster than
// removals and collections, so the heap would pass its limit otherwise.

// stateCopies is how many bytes a turn and its commit allocate for each byte of a state.
const stateCopies = 6

// allowance is how much the states in memory may grow before the next step.
type allowance struct {
	// left is the rest in bytes, and negative if it is used up.
	left atomic.Int64
	// renewed is closed by the next step, and nil while no actor waits. Keeper.mu guards it.
	renewed chan struct{}
}

// Resized reports that a turn has changed the size of a state in memory by so many bytes. It takes no lock.
func (k *Keeper) Resized(by int) {
	if by != 0 && k.IsLimited() && k.allowance.left.Add(-int64(by)) < 0 {
		k.Bell.Ring()
	}
}

// MayGrow reports whether the states in memory may grow further. It takes no lock.
func (k *Keeper) MayGrow() bool { return k.allowance.left.Load() >= 0 }

// AwaitGrowth waits until MayGrow is true, or ctx ends. Each step allows some growth, so a full memory stops no actor that is in it.
func (k *Keeper) AwaitGrowth(ctx context.Context) {
	for {
		k.mu.Lock()
		if k.MayGrow() {
			k.mu.Unlock()
			return
		}
		if k.allowance.renewed == nil {
			k.allowance.renewed = make(chan struct{})
		}
		renewed := k.allowance.renewed
		k.mu.Unlock()
		select {
		case <-renewed:
		case <-ctx.Done():
			return
		}
	}
}

// renewAllowance gives the states the room that the latest reading has left. The caller holds k.mu.
func (k *Keeper) renewAllowance() {
	k.allowance.left.Store(max(k.marks.ceiling-k.reading.Heap, k.marks.step()) / stateCopies)
	if k.allowance.renewed != nil {
		close(k.allowance.renewed)
		k.allowance.renewed = nil
	}
}
