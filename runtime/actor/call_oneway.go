package actor

import (
	"context"
	"math"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/placement"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file decides where a one-way call at AT_MOST_ONCE runs while its shard moves. Its sender does not repeat it, so the node buffers it
// for the next owner (node_handover.go). A call is in one place at a time, so it never runs twice.
//
// The draining shard runs the call itself if a later call of its sender passes the drain, or if the call is stranded: there is no
// next owner.

// deliverOneWay is deliver for a one-way call of a local caller. The node buffers the call if the shard does not admit it.
func (s *Shard) deliverOneWay(key string, c *call) *rpc.Failure {
	if fail := s.noMemoryFor(key); fail != nil {
		return fail
	}
	fail := s.deliver(key, c)
	if !isRedirect(fail) {
		return fail
	}

	_, fail = s.node.keepOneWay(s, s.id, s.epoch, key, c, func() *rpc.Failure { return s.node.noRoomInBuffer(s.id, key, c.weight()) })
	return fail
}

// open makes a new shard reachable. The one-way calls that have waited for it come first.
func (s *Shard) open() {
	for {
		early := s.node.handovers.takeOrOpen(s)
		if len(early) == 0 {
			return
		}
		s.deliverBuffered(early)
	}
}

// withdraw makes a dropped shard unreachable, and lets the node forward its one-way calls.
func (s *Shard) withdraw() {
	s.kind.shards[s.id.Number].CompareAndSwap(s, nil) // unless a newer ownership has replaced it
	s.node.handovers.wake(s.id)
}

// deliverBuffered puts calls that were buffered for this ownership into their mailboxes. They need no room, because they are in memory
// already.
func (s *Shard) deliverBuffered(calls []bufferedCall) {
	for _, b := range calls {
		_, fail := s.node.keepOneWay(s, s.id, s.epoch, b.key, b.call, func() *rpc.Failure { return nil })
		if fail != nil {
			s.node.handovers.noteDropped(s.id, 1)
		}
	}
}

// Epoch returns the epoch of the ownership.
func (s *Shard) Epoch() uint64 { return s.epoch }

// entersDrainingShard reports whether a draining shard puts the call into a mailbox. Of the one-way calls, only those that were undone do.
func (c *call) entersDrainingShard() bool {
	if c.isOneWay() {
		return c.attempt > 0
	}
	return c.mayPassDrain()
}

// bufferQueued takes the one-way calls out of the mailbox of a shard that drains or is gone, and returns them. Of the other
// calls, the mailbox has only those that pass the drain. The caller holds a.mu.
func (a *activation) bufferQueued() []*call {
	invariant.Held(&a.mu)

	s := a.shard
	isGone := s.phase.Load() == shardGone

	var passing []*call
	for c := a.head; c != nil; c = c.next {
		if !c.isOneWay() {
			passing = append(passing, c)
		}
	}
	mustRunHere := func(c *call) bool {
		return c.attempt > 0 || slices.ContainsFunc(passing, func(later *call) bool { return later.follows(c) })
	}
	leaving := a.removeQueued(math.MaxInt, func(c *call) bool { return c.isOneWay() && (isGone || !mustRunHere(c)) })

	var buffered []bufferedCall
	for _, c := range leaving {
		s.node.discharge(c)
		if c.attempt > 0 { // its handler has begun once
			s.node.handovers.noteDropped(s.id, 1)
			continue
		}
		buffered = append(buffered, newBufferedCall(a.self.key, s.epoch, c))
	}
	s.node.handovers.bufferFirst(s.id, buffered)
	return leaving
}

// takeBackBefore puts the buffered calls that c follows into the mailbox, because c passes the drain. The caller holds a.mu.
func (a *activation) takeBackBefore(c *call) {
	invariant.Held(&a.mu)

	if c.isOneWay() {
		return
	}

	a.takeBack(func(buffered *call) bool {
		buffered.activation = a
		return c.follows(buffered)
	})
}

// takeBack appends the actor's buffered calls that match to the mailbox. They need no admission, because the drain waits for them. The
// caller holds a.mu.
func (a *activation) takeBack(matches func(*call) bool) {
	invariant.Held(&a.mu)

	for _, buffered := range a.shard.node.handovers.take(a.shard, a.self.key, matches) {
		c := buffered.call
		c.activation = a
		a.shard.node.charge(c, &a.rareFields().bulk)

		if a.tail == nil {
			a.head = c
		} else {
			a.tail.next = c
		}
		a.tail = c
		a.queued++
	}

	if a.head != nil && a.lock == nil {
		a.wake(false)
	}
}

const (
	// strandedTime is how long a draining shard goes on with stranded calls although it has got a next owner. All other calls of the shard wait meanwhile.
	strandedTime = 3 * time.Second
	// nextOwnerPause is the time between two looks for a next owner after that.
	nextOwnerPause = 250 * time.Millisecond
)

// finishTurns is waitForTurns for a draining shard, which also runs its stranded calls. Their senders may go on, so it takes those that
// arrive meanwhile only for lateTime.
func (s *Shard) finishTurns(ctx context.Context) bool {
	limit := time.AfterFunc(strandedTime, s.stopStranded)
	defer limit.Stop()

	s.takeBackStranded()
	isIdle := s.waitForTurns(ctx)

	end := time.Now().Add(lateTime)
	for isIdle && time.Now().Before(end) {
		hasWork := s.takeBackStranded()
		if !hasWork {
			break
		}
		isIdle = s.waitForTurns(ctx)
	}
	return isIdle
}

// stopStranded takes the stranded calls out of their mailboxes whenever there is a next owner, until the shard is gone. The node then
// forwards or drops them.
func (s *Shard) stopStranded() {
	if s.ctx.Err() != nil {
		return
	}

	if s.hasNextOwner() {
		for _, a := range s.all() {
			a.rejectQueued(s.notOwner())
		}
	}
	time.AfterFunc(nextOwnerPause, s.stopStranded)
}

// noteTurn is called when a call leaves the mailbox for its turn. A drain goes on while one-way calls begin, whatever their deadlines.
func (s *Shard) noteTurn(c *call) {
	if s.phase.Load() == shardDraining && c.isOneWay() {
		s.oneWayBegan.Store(new(time.Now()))
	}
}

// takeBackStranded puts the buffered calls into their mailboxes if there is no next owner, and reports whether there are any.
func (s *Shard) takeBackStranded() bool {
	if !s.node.handovers.isActive(s.id) || s.hasNextOwner() {
		return false
	}

	keys := s.node.handovers.keys(s)
	for _, key := range keys {
		a, fail := s.activation(key, true)
		if fail != nil {
			return false
		}

		a.mu.Lock()
		if a.phase != phaseRemoved { // otherwise the next round creates another one
			a.takeBack(func(*call) bool { return true })
		}
		a.mu.Unlock()
	}
	return len(keys) > 0
}

// hasNextOwner reports whether another member takes shards of the kind.
func (s *Shard) hasNextOwner() bool {
	candidates := placement.Candidates(s.id.Kind, s.node.View.Snapshot().All())
	return slices.ContainsFunc(candidates, func(c placement.Candidate) bool { return c.Session != s.node.Session.ID() && !c.Draining })
}
