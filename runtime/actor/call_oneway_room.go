package actor

import (
	"errors"
	"time"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/state"
)

// This file decides whether there is room for a one-way call at AT_MOST_ONCE. A local caller gets the refusal. A caller on another node has
// got nil already, so its call is kept as "excess": in a mailbox that has no room for it, or in a handoff buffer. Package peer then holds
// back the further calls of that node.

// noRoomForExcess returns the failure of a call for which even the reserve of the budget has no room, or nil. Senders with backpressure
// stop earlier.
func (n *node) noRoomForExcess() *rpc.Failure {
	if n.room.Calls.Fits(memory.Promised, 0, 0) {
		return nil
	}
	return rpc.Because(rpc.NodeBusy, "node %s holds too many one-way calls for actors that are full or move: "+
		"call less often, or raise its memory limit", n.Node).Exceeds(cajunv1.Limit_LIMIT_MAILBOX)
}

// mailboxFull returns the failure of a call to an actor for which so many calls wait.
func (k *Hosted) mailboxFull(waiting int) *rpc.Failure {
	return rpc.Exceeded(cajunv1.Limit_LIMIT_MAILBOX, "the mailbox of %s is full (%d messages): "+
		"call less often, shard the work over more actors, or raise mailbox_capacity", k.spec.Name, waiting)
}

func isMailboxFull(f *rpc.Failure) bool { return f != nil && errors.Is(f.Err(), rpc.ErrMailboxFull) }

// noMemoryFor returns the failure of a one-way call whose actor would get no room in memory now, or nil.
func (s *Shard) noMemoryFor(key string) *rpc.Failure {
	if s.node.room.Pressure() != memory.Refusing || s.find(key) != nil {
		return nil
	}
	s.kind.metrics.Count(telemetry.NoRoom)
	return s.kind.memoryFull(s.node)
}

// noRoomInBuffer returns the failure of a one-way call of this weight that would enter a handoff buffer, or nil.
func (n *node) noRoomInBuffer(id state.Shard, key string, weight int64) *rpc.Failure {
	k := n.Kinds[id.Kind]
	if waiting := n.handovers.count(id, key); waiting >= k.capacity {
		return k.mailboxFull(waiting)
	}
	if !fitsOneWay(&n.room.Calls, n.handovers.weight(), weight) {
		return rpc.Unavailable("the actor is moving to another node, and node %s holds too many one-way calls", n.Node)
	}
	return nil
}

// isCrowded reports whether other nodes have to ask before each one-way call.
func (n *node) isCrowded() bool {
	return n.room.Calls.IsCrowded() || n.room.Pressure() == memory.Refusing
}

// RoomFor answers a link.TaskAskForRoom. The failure is the one that a local caller would get now.
func (sys *System) RoomFor(r *link.Request) (isCrowded bool, fail *rpc.Failure) {
	isCrowded = sys.isCrowded()
	k := sys.Kinds[r.Kind]
	if k == nil || int(r.Shard) >= len(k.shards) {
		return isCrowded, nil
	}

	weight := peer.AskedWeight(r)
	s := k.Shard(r.Shard)
	if s == nil || s.phase.Load() != shardServing {
		return isCrowded, sys.noRoomInBuffer(state.Shard{Kind: r.Kind, Number: r.Shard}, r.Key, weight)
	}
	a := s.find(r.Key)
	if a == nil && !fitsOneWay(&sys.room.Calls, 0, weight) {
		return isCrowded, k.callsFillMemory()
	}
	if a == nil {
		return isCrowded, s.noMemoryFor(r.Key)
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	a.dropWithdrawn()
	switch {
	case int(a.queued) >= k.capacity:
		return isCrowded, k.mailboxFull(int(a.queued))
	case !fitsOneWay(&sys.room.Calls, a.weightOfCalls(), weight):
		return isCrowded, k.callsFillMemory()
	}
	return isCrowded, nil
}

// acceptOneWay is Accept for a one-way call. s is nil unless this node serves the epoch that the sender has named.
func (sys *System) acceptOneWay(s *Shard, to *callee, session string, r *link.Request, now time.Time) *rpc.Failure {
	c, fail := to.call(session, r, now)
	if fail != nil {
		return fail
	}
	sys.checkDelivery(c)

	isFull, fail := sys.keepOneWay(s, state.Shard{Kind: r.Kind, Number: r.Shard}, r.Epoch, r.Key, c, sys.noRoomForExcess)
	if isFull {
		sys.Network.ReportFull(session, rpc.ActorID{Kind: r.Kind, Key: r.Key})
	}
	if sys.isCrowded() {
		sys.Network.ReportFull(session, rpc.ActorID{})
	}
	return fail
}

// keepOneWay puts a call whose caller has got nil into its mailbox, or into the handoff buffer of an epoch. s serves that epoch, or is nil.
// noRoom may refuse excess. isFull is true if the actor has no room for further calls.
func (n *node) keepOneWay(s *Shard, id state.Shard, epoch uint64, key string, c *call, noRoom func() *rpc.Failure) (isFull bool, _ *rpc.Failure) {
	for {
		if s != nil {
			fail := s.deliver(key, c)
			if isMailboxFull(fail) {
				isFull = true
				fail = s.deliverExcess(key, c, noRoom)
			}
			if !isRedirect(fail) {
				return isFull, fail
			}
			c.acceptedBefore = s.outbox.Sequencer.Last()
		}

		c.weigh()
		if fail := noRoom(); fail != nil {
			return true, fail
		}
		s = n.handovers.buffer(id, newBufferedCall(key, epoch, c))
		if s == nil {
			return n.handovers.count(id, key) >= n.Kinds[id.Kind].capacity, nil
		}
	}
}

// deliverExcess is deliver for a call whose mailbox is full.
func (s *Shard) deliverExcess(key string, c *call, noRoom func() *rpc.Failure) *rpc.Failure {
	if fail := noRoom(); fail != nil {
		return fail
	}

	c.extras().isExcess = true
	fail := s.deliver(key, c)
	if fail != nil {
		c.isExcess = false
	}
	return fail
}

// queuedWithoutExcess returns how many calls take the places that the mailbox has for running work. The caller holds a.mu.
func (a *activation) queuedWithoutExcess() int {
	invariant.Held(&a.mu)

	if rare := a.rare.Load(); rare != nil {
		return int(a.queued) - rare.excess
	}
	return int(a.queued)
}
