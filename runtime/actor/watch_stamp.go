package actor

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file tells watches when an actor may have changed. Each actor that an evaluation reads gives it a stamp: a version number in memory, which
// ends before the next turn that may change the actor. A transaction has run a turn at each of its actors before its commit. So if all stamps of
// an evaluation are valid after its last call, the evaluation has seen a consistent snapshot, and no part of a transaction without the rest.

// stamp names the present state of an actor. The mutex of stamps guards the fields that change.
type stamp struct {
	number  uint64
	actor   stampedActor
	waiters map[sleep.Bell]struct{}
	// lastAwaited is the end of the latest wait on the node's coarse clock.
	lastAwaited int64
}

// stampedActor identifies an actor during one ownership of its shard.
type stampedActor struct {
	shard *Shard
	key   string
}

// stamps has the stamps of a node. The zero value is ready to use.
type stamps struct {
	mu    sync.Mutex
	last  uint64
	valid map[uint64]*stamp
	// suspended has the ended stamps whose waiters still wait. See suspendStamp. hasSuspended is true unless it is empty.
	suspended    map[stampedActor]*stamp
	hasSuspended atomic.Bool
}

// takeStamp returns the stamp of the actor's present state. Only the activation's own goroutine calls it.
func (a *activation) takeStamp() transaction.Stamp {
	n := a.shard.node
	own := &a.rareFields().stamp
	all := &n.stamps
	s := own.Load()
	all.mu.Lock()
	isValid := s != nil && all.valid[s.number] == s
	all.mu.Unlock()
	if isValid {
		return transaction.Stamp{Session: n.Session.ID(), Number: s.number}
	}

	a.endStamp() // it may be suspended
	all.mu.Lock()
	if all.valid == nil {
		all.valid = make(map[uint64]*stamp)
		all.suspended = make(map[stampedActor]*stamp)
	}
	all.last++
	s = &stamp{number: all.last, actor: stampedActor{a.shard, a.self.key}, waiters: make(map[sleep.Bell]struct{})}
	all.valid[s.number] = s
	all.mu.Unlock()

	own.Store(s)
	if a.shard.phase.Load() == shardGone { // Shard.drop may have missed it
		a.endStamp()
	}
	return transaction.Stamp{Session: n.Session.ID(), Number: s.number}
}

// endStamp tells the watches that the actor may change. It costs one load if no watch has ever read the actor.
func (a *activation) endStamp() {
	if rare := a.rare.Load(); rare != nil {
		s := rare.stamp.Swap(nil)
		if s != nil {
			a.shard.node.endStamp(s)
		}
	}
}

// fewWaiters is the number of waiters that a writer wakes itself.
const fewWaiters = 8

func (n *node) endStamp(s *stamp) {
	all := &n.stamps
	all.mu.Lock()
	delete(all.valid, s.number)
	all.forgetSuspended(s)
	waiters := s.waiters
	s.waiters = nil
	all.mu.Unlock()

	ring := func() {
		for bell := range waiters {
			bell.Ring()
		}
	}
	if len(waiters) <= fewWaiters {
		ring()
	} else {
		n.Tasks.Go(ring)
	}
}

// forgetSuspended removes a stamp from all.suspended, if it is there. The caller holds all.mu.
func (all *stamps) forgetSuspended(s *stamp) {
	invariant.Held(&all.mu)
	if all.suspended[s.actor] == s {
		delete(all.suspended, s.actor)
		all.hasSuspended.Store(len(all.suspended) > 0)
	}
}

// suspendStamp ends the stamp of a watched actor that leaves memory, but does not wake its waiters, because their evaluations would load the
// actor again at once. They wait until the actor may change, or their time is over. It returns nil if it has not suspended a stamp.
func (a *activation) suspendStamp() *stamp {
	rare := a.rare.Load()
	if rare == nil || a.shard.kind.newState == nil { // an actor without a state loses all that its watches show
		return nil
	}
	all := &a.shard.node.stamps
	s := rare.stamp.Load()
	all.mu.Lock()
	defer all.mu.Unlock()
	if s == nil || len(s.waiters) == 0 || a.shard.phase.Load() != shardServing {
		return nil
	}
	rare.stamp.Store(nil)
	delete(all.valid, s.number)
	all.suspended[s.actor] = s
	all.hasSuspended.Store(true)
	return s
}

// inheritStamp gives a new activation the suspended stamp of its actor.
func (a *activation) inheritStamp() {
	all := &a.shard.node.stamps
	if !all.hasSuspended.Load() {
		return
	}
	all.mu.Lock()
	defer all.mu.Unlock()
	if s := all.suspended[stampedActor{a.shard, a.self.key}]; s != nil {
		a.rareFields().stamp.Store(s)
	}
}

// endSuspendedStamps wakes the watches of the actors that are not in memory, because the ownership ends.
func (s *Shard) endSuspendedStamps() {
	var own []*stamp
	all := &s.node.stamps
	all.mu.Lock()
	for actor, suspended := range all.suspended {
		if actor.shard == s {
			own = append(own, suspended)
		}
	}
	all.mu.Unlock()
	for _, suspended := range own {
		s.node.endStamp(suspended)
	}
}

// isWatchedAfter reports whether a watch has waited for the actor after this time of the coarse clock.
func (a *activation) isWatchedAfter(at int64) bool {
	rare := a.rare.Load()
	if rare == nil {
		return false
	}
	all := &a.shard.node.stamps
	s := rare.stamp.Load()
	all.mu.Lock()
	defer all.mu.Unlock()
	isValid := s != nil && all.valid[s.number] == s
	return isValid && (len(s.waiters) > 0 || s.lastAwaited > at)
}

// AwaitStamps returns those of the node's stamps that have ended. If all are valid, it first waits until one ends, but not longer than
// wait. A node whose lease is not confirmed returns all of them, because another node may have changed the actors.
func (sys *System) AwaitStamps(ctx context.Context, numbers []uint64, wait time.Duration) (ended []uint64) {
	all := &sys.stamps
	if wait > 0 {
		bell := sleep.NewBell()
		awaited := all.addWaiter(numbers, bell)
		if len(awaited) == len(numbers) {
			bell.Sleep(ctx, wait)
		}
		all.removeWaiter(awaited, bell, sys.coarseClock.Load())
	}

	all.mu.Lock()
	for _, number := range numbers {
		if all.valid[number] == nil {
			ended = append(ended, number)
		}
	}
	all.mu.Unlock()

	if sys.Session.Check() != nil || sys.Context.Err() != nil {
		return numbers
	}
	return ended
}

// addWaiter makes the valid stamps ring the bell at their end, and returns them.
func (all *stamps) addWaiter(numbers []uint64, bell sleep.Bell) (awaited []*stamp) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, number := range numbers {
		if s := all.valid[number]; s != nil {
			s.waiters[bell] = struct{}{}
			awaited = append(awaited, s)
		}
	}
	return awaited
}

func (all *stamps) removeWaiter(awaited []*stamp, bell sleep.Bell, now int64) {
	all.mu.Lock()
	defer all.mu.Unlock()
	for _, s := range awaited {
		s.lastAwaited = now
		delete(s.waiters, bell)
		if len(s.waiters) == 0 {
			all.forgetSuspended(s)
		}
	}
}
