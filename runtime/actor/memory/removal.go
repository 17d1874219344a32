package memory

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// This file chooses the actors that leave memory.

// Actor describes an actor in memory.
type Actor struct {
	Handle
	// LastUsed is a time of Config.Tick.
	LastUsed int64
	// Allocated is the most that the turns of an actor without a state have added to the heap, if it was used since Keeper.MeteredSince.
	Allocated int64
	// Size is an estimate of the bytes that the node has allocated for the actor. It lacks what the actor's own code has allocated.
	Size   int32
	Status Status
}

// A Handle removes an actor.
type Handle interface {
	// Evict makes the actor leave memory, and returns true. It returns false if the actor was used after lastUsed, or is in use.
	Evict(lastUsed int64) bool
	// IsLeaving reports whether the actor is still on its way out of memory.
	IsLeaving() bool
}

// Status tells whether an actor can leave memory.
type Status uint8

const (
	// Stored is an idle actor that loses nothing if it leaves. Unstored is an idle actor without a state.
	Stored Status = iota
	Unstored
	// Busy is an actor with a state that runs or is locked. Running is such an actor without a state.
	Busy
	Running
	// Pinned is an idle actor that cannot leave, such as one with a stream.
	Pinned
	Leaving
	// Waiting is an actor that has not entered memory yet.
	Waiting
)

const (
	// fewActors is the number of actors that a node may always have. So few actors are rarely the reason why the memory is full.
	fewActors = 16
	// hotTime is how long an actor counts as hot after its use. Some hot actors stay, because they would be loaded again at once.
	hotTime = time.Second
	// batch is how many actors leave at the same time, because each may need a goroutine. batchTime bounds the wait for them.
	batch, batchTime = 256, 100 * time.Millisecond
)

// census is a count of the actors.
type census struct {
	stored, unstored candidates
	statuses         [Waiting + 1]int
	// leaving is the size of the actors that are leaving.
	leaving int64
}

// candidates are idle actors, and the sum of their sizes.
type candidates struct {
	actors []Actor
	size   int64
}

func (k *Keeper) count() *census {
	c := new(census)
	for a := range k.Actors {
		c.statuses[a.Status]++
		switch a.Status {
		case Stored:
			c.stored = candidates{append(c.stored.actors, a), c.stored.size + int64(a.Size)}
		case Unstored:
			c.unstored = candidates{append(c.unstored.actors, a), c.unstored.size + int64(a.Size)}
		case Leaving:
			c.leaving += max(int64(a.Size), k.leaverSize)
		}
	}
	return c
}

// count returns the number of actors in memory.
func (c *census) count() (n int) {
	for _, of := range c.statuses[:Waiting] {
		n += of
	}
	return n
}

// relieve clears the cache and removes actors, because the heap is above a mark. It returns true if it has freed memory, and has measured
// the effect.
func (k *Keeper) relieve(ctx context.Context, r Reading, m marks) bool {
	if k.ClearCache != nil {
		freed := k.ClearCache()
		if freed >= m.step() { // that may spare all actors
			k.collect(ctx)
			k.settle(false)
			return true
		}
	}

	c := k.count()
	k.share.bound(c, r.Live, m)
	own := m.above(k.share.others)
	isOver := r.Live > own.most
	if !isOver {
		k.overSince = time.Time{}
	} else if k.overSince.IsZero() {
		k.overSince = time.Now()
		k.isConfirmed = false
		k.losses.isOpen = false
	}
	removed := k.removeStored(ctx, c, r.Live, own)
	if little := own.step() / 8; removed >= little || (removed > 0 && !(isOver && k.wasFruitless)) {
		*c = census{} // it would keep the actors alive
		after, _ := k.collect(ctx)
		k.wasFruitless = isOver && r.Live-after.Live < little // new actors may have entered otherwise
		k.settle(k.wasFruitless && k.isFull())
		return true
	}
	if k.losses.spares(r.Live, m) {
		c.statuses[Unstored] = 0 // the node goes on as if they had left
	}
	canLose := c.statuses[Unstored] > 0 && c.count() > fewActors
	switch {
	case !isOver:
		k.settle(false)
		return false
	case c.leaving > 0 && !k.isFull(), canLose && !k.mayLose(c):
		k.isConfirmed = false
		k.settle(false)
		return false
	case !k.isConfirmed, canLose:
		*c = census{} // it would count as memory that the removal frees
		k.isConfirmed = true
		r, _ = k.collect(ctx)
		if r.Live > m.above(k.share.others).most && canLose { // the heap may have shrunk since the latest collection
			k.removeUnstored(ctx, r.Live, m)
		}
	case c.count() <= fewActors:
		k.share.others = r.Live
	default:
		k.settle(true)
		return false
	}
	k.settle(false)
	return true
}

// removeStored removes actors with a state until the heap is a bit below the mark keep. It returns their size.
func (k *Keeper) removeStored(ctx context.Context, c *census, live int64, own marks) (size int64) {
	if live <= own.keep {
		return 0
	}
	excess := live - max(own.keep-own.step()/2, k.share.others+own.step()/4)
	// The sizes lack what the code of the actors has allocated, so the actors give up the same part of their sizes as of their heap.
	sizes := c.stored.size + c.unstored.size + c.leaving
	known := min(1, float64(sizes)/float64(live-k.share.others))
	wanted := int64(float64(excess)*known) - c.leaving
	kept := int64(float64(own.step()/2) * known)
	hot := k.Tick() - int64(hotTime)
	removed := evict(ctx, c.stored.actors, func(a Actor) bool {
		if size > wanted || (live <= own.most && a.LastUsed > hot && c.stored.size-size <= kept) {
			return false
		}
		size += int64(a.Size)
		return true
	})
	if removed == 0 {
		return 0
	}
	k.leaverSize = size / int64(removed)
	k.warn("the memory is near its limit, so the least recently used actors leave it; their next calls load them again")
	return size
}

// sortByUse puts the least recently used actors first.
func sortByUse(actors []Actor) {
	slices.SortFunc(actors, func(a, b Actor) int { return cmp.Compare(a.LastUsed, b.LastUsed) })
}

// evict removes actors, the least recently used first, until goes returns false. It returns their number.
func evict(ctx context.Context, actors []Actor, goes func(Actor) bool) (removed int) {
	sortByUse(actors)
	if end := slices.IndexFunc(actors, func(a Actor) bool { return !goes(a) }); end >= 0 {
		actors = actors[:end]
	}
	for some := range slices.Chunk(actors, batch) {
		for _, a := range some {
			if a.Evict(a.LastUsed) {
				removed++
			}
		}
		for began := time.Now(); time.Since(began) < batchTime && slices.ContainsFunc(some, Actor.IsLeaving); {
			if !sleep.For(ctx, batchTime/500) {
				return removed
			}
		}
	}
	return removed
}
