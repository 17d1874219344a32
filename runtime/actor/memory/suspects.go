package memory

import (
	"cmp"
	"slices"
)

// This file finds the actors without a state that may have grown, and removes none for that. A turn keeps at most its request and what
// the process has allocated meanwhile. That includes garbage and other work, so it can clear an actor, but cannot prove that it is heavy.

// MeteredSince returns the time of Config.Tick from which turns count for Actor.Allocated, or 0 if they need no measuring. It takes no lock.
func (k *Keeper) MeteredSince() int64 { return k.meteredSince.Load() }

// Allocated returns the sum of all allocations of the process so far, in bytes.
func (k *Keeper) Allocated() int64 {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.Gauge.Read().Allocated
}

// weight returns how much the actor may have added to the heap, if it was used since Keeper.MeteredSince.
func (a Actor) weight() int64 { return int64(a.Size) + a.Allocated }

// suspectsOf sorts the actors, and returns them without the lightest ones, which together have added less than little bytes.
func suspectsOf(actors []Actor, little int64) []Actor {
	slices.SortStableFunc(actors, func(a, b Actor) int { return cmp.Compare(a.weight(), b.weight()) })
	for i, a := range actors {
		little -= a.weight()
		if little <= 0 {
			return actors[i:]
		}
	}
	return nil
}

// spread returns at most n of the actors, at equal distances by their weights. The last actor is among them.
func spread(actors []Actor, n int, weight func(Actor) int64) (chosen []Actor) {
	var total, sum, passed int64
	for _, a := range actors {
		total += weight(a)
	}
	for _, a := range actors {
		sum += weight(a)
		if now := int64(float64(sum) / float64(max(1, total)) * float64(n)); now > passed {
			chosen = append(chosen, a)
			passed = now
		}
	}
	return chosen
}
