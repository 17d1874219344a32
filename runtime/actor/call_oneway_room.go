package actor

import (
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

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
// got nil already, so its call is kept as "excess": beyond the capacity of the mailbox, or in a handoff buffer. Package peer then holds back
// the further calls of that node.

const (
	// crowdedExcess is the weight of the excess calls from which a node is crowded. See peer.OneWayWeight.
	crowdedExcess = 64 << 20
	// minWindows is the least number of senders whose calls may still be on their way then.
	minWindows = 16
)

// weightOf returns how much a call counts as excess.
func weightOf(key string, c *call) int {
	size := len(key) + proto.Size(c.req)
	for name, value := range c.Headers {
		size += len(name) + len(value)
	}
	return peer.OneWayWeight(size)
}

func (n *node) isCrowded() bool { return n.excess.Load() >= crowdedExcess }

// noRoomForExcess returns the failure of a call for which even the excess has no room, or nil. Senders with backpressure stop earlier.
func (n *node) noRoomForExcess() *rpc.Failure {
	if !n.isCrowded() {
		return nil
	}
	onTheirWay := int64(max(n.View.Snapshot().Len(), minWindows)) * peer.OneWayWindow
	if n.excess.Load() < crowdedExcess+onTheirWay {
		return nil
	}
	return rpc.Because(rpc.NodeBusy, "node %s holds too many one-way calls for actors that are full or move: "+
		"call less often, or shard the work over more actors", n.Node).Exceeds(cajunv1.Limit_LIMIT_MAILBOX)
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

// noRoomInBuffer returns the failure of a one-way call that would enter a handoff buffer, or nil.
func (n *node) noRoomInBuffer(id state.Shard, key string) *rpc.Failure {
	k := n.Kinds[id.Kind]
	if waiting := n.handovers.count(id, key); waiting >= k.capacity {
		return k.mailboxFull(waiting)
	}
	if n.isCrowded() {
		return rpc.Unavailable("the actor is moving to another node, and node %s holds too many one-way calls", n.Node)
	}
	return nil
}

// RoomFor answers a link.TaskAskForRoom. The failure is the one that a local caller would get now.
func (sys *System) RoomFor(r *link.Request) (isCrowded bool, fail *rpc.Failure) {
	isCrowded = sys.isCrowded() || sys.room.Pressure() == memory.Refusing
	k := sys.Kinds[r.Kind]
	if k == nil || int(r.Shard) >= len(k.shards) {
		return isCrowded, nil
	}

	s := k.Shard(r.Shard)
	if s == nil || s.phase.Load() != shardServing {
		return isCrowded, sys.noRoomInBuffer(state.Shard{Kind: r.Kind, Number: r.Shard}, r.Key)
	}
	a := s.find(r.Key)
	if a == nil {
		return isCrowded, s.noMemoryFor(r.Key)
	}

	a.mu.Lock()
	defer a.mu.Unlock()
	a.dropWithdrawn(k.capacity)
	if int(a.queued) >= k.capacity {
		return isCrowded, k.mailboxFull(int(a.queued))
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
	if sys.room.Pressure() == memory.Refusing {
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

	c.extras().excess = weightOf(key, c)
	fail := s.deliver(key, c)
	if fail != nil {
		c.excess = 0
	}
	return fail
}

// countExcess notes that an excess call enters the mailbox. The caller holds a.mu.
func (a *activation) countExcess(c *call) {
	invariant.Held(&a.mu)

	a.rareFields().excess++
	a.shard.node.excess.Add(int64(c.excess))
}

// releaseExcess notes that an excess call leaves the mailbox. The caller holds a.mu.
func (a *activation) releaseExcess(c *call) {
	invariant.Held(&a.mu)

	a.rareFields().excess--
	a.shard.node.excess.Add(-int64(c.excess))
	c.excess = 0
}

// queuedWithoutExcess returns how many calls take the places that the mailbox has for running work. The caller holds a.mu.
func (a *activation) queuedWithoutExcess() int {
	invariant.Held(&a.mu)

	if rare := a.rare.Load(); rare != nil {
		return int(a.queued) - rare.excess
	}
	return int(a.queued)
}
