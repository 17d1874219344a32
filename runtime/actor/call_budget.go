package actor

import (
	"sync/atomic"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/actor/memory"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file counts calls in the node's budget for them, memory.Keeper.Calls. A call is charged if it has to wait, or if it is large. The
// charge lasts until its answer, because the call also keeps its request while it waits for room, for a commit or for another attempt.

const (
	// callSize is about what a call takes besides its request and its headers, in bytes.
	callSize = 512
	// largeCall is the encoded size from which a call is charged even if it begins at once. Any number of actors can run such calls.
	largeCall = 4 << 10
	// modestMailbox is the weight up to which the calls of an actor cannot be the reason for a full budget.
	modestMailbox = 64 << 10
)

// charge is the part of callExtras about the budget. A call of peer.MinWeight needs none.
type charge struct {
	// isLarge is true for a request of at least largeCall bytes.
	isLarge bool
	// bulk is the weight of the call beyond peer.MinWeight. While the call is charged, holder has these bytes, too, unless it is nil.
	bulk   int64
	holder *atomic.Int64
}

// noteSize takes the encoded size of the request.
func (c *call) noteSize(size int) {
	if size >= largeCall {
		c.ownCharge().isLarge = true
	}
}

// ownCharge returns the charge for a change, which the call shares with no other.
func (c *call) ownCharge() *charge {
	if b := c.broadcast; b != nil && (c.callExtras == &b.running || c.callExtras == &b.accepting) {
		c.callExtras = new(*c.callExtras)
	}
	return &c.extras().charge
}

// weigh measures a call that is not charged, unless that has happened.
func (c *call) weigh() {
	if c.bulk > 0 {
		return
	}

	size := memory.SizeOf(c.req)
	if c.requestCopy != nil {
		size *= 2
	}
	size += callSize
	for name, value := range c.Headers {
		size += len(name) + len(value)
	}
	if size > peer.MinWeight {
		c.ownCharge().bulk = int64(size - peer.MinWeight)
	}
}

// weight returns the bytes of a call that was weighed.
func (c *call) weight() int64 { return peer.MinWeight + c.bulk }

// charge counts a call that was weighed, whether it fits or not. holder may be nil.
func (n *node) charge(c *call, holder *atomic.Int64) {
	invariant.Check(!c.isCharged, "a call is charged once")

	c.isCharged = true
	n.room.Calls.Add(c.weight())
	if c.bulk > 0 && holder != nil {
		c.holder = holder
		holder.Add(c.bulk)
	}
}

// discharge undoes charge, if the call is charged.
func (n *node) discharge(c *call) {
	if !c.isCharged {
		return
	}

	c.isCharged = false
	n.room.Calls.Add(-c.weight())
	if c.holder != nil {
		c.holder.Add(-c.bulk)
		c.holder = nil
	}
}

// charge counts a call that enters the mailbox, if it has to. It returns false if the call does not fit. The caller holds a.mu.
func (a *activation) charge(c *call) bool {
	invariant.Held(&a.mu)

	isBusy := a.phase != phaseIdle || a.head != nil || a.lock != nil
	beginsAtOnce := !isBusy && a.hasInstance
	if c.isCharged || (beginsAtOnce && !c.isLarge) {
		return true
	}

	c.weigh()
	if !a.fits(c) {
		a.dropWithdrawn()
		if !a.fits(c) {
			return false
		}
	}

	// Towards the part of its actor, a small call counts only with peer.MinWeight. So most actors need no rare fields.
	var holder *atomic.Int64
	if (isBusy && c.weight() >= largeCall) || c.weight() > memory.Small {
		holder = &a.rareFields().bulk
	}
	a.shard.node.charge(c, holder)
	return true
}

// fits reports whether the budget has room for a call that was weighed. The caller holds a.mu.
func (a *activation) fits(c *call) bool {
	invariant.Held(&a.mu)

	budget := &a.shard.node.room.Calls
	own := a.weightOfCalls()
	weight := c.weight()
	isSmall := weight <= memory.Small
	isAwaited := c.rank() != memory.Ordinary
	switch {
	case c.isExcess, c.attempt > 0: // the node has taken it before
		return true
	case c.isOneWay():
		return fitsOneWay(budget, own, weight)
	case isAwaited && (isSmall || c.isMessage), a.lock != nil && a.lock.admits(c):
		// The calls that fill the budget may wait for the same turn as this one, and a deadlock is detected only in the mailbox.
		return true
	case own <= modestMailbox && isSmall:
		return budget.Fits(memory.Last, own, weight)
	case own <= modestMailbox, isAwaited:
		return budget.Fits(memory.Preferred, own, weight)
	}
	return budget.Fits(memory.Plain, own, weight)
}

// fitsOneWay is activation.fits for a one-way call of this weight, whose actor has calls of the weight own.
func fitsOneWay(budget *memory.Budget, own, weight int64) bool {
	if own <= modestMailbox && weight <= memory.Small {
		return budget.Fits(memory.Preferred, own, weight)
	}
	return budget.Fits(memory.Plain, own, weight)
}

// weightOfCalls returns about how much of the budget the actor has. The caller holds a.mu.
func (a *activation) weightOfCalls() int64 {
	invariant.Held(&a.mu)

	weight := int64(a.queued) * peer.MinWeight
	if rare := a.rare.Load(); rare != nil {
		weight += rare.bulk.Load()
	}
	return weight
}

// callsFillMemory returns the failure of a call that does not fit into the budget. Clients of gateways get its text.
func (k *Hosted) callsFillMemory() *rpc.Failure {
	return rpc.Exceeded(cajunv1.Limit_LIMIT_MAILBOX, "the mailbox of %s takes no call of this size now, because waiting calls fill their part "+
		"of the node's memory: call again later, send less at a time, or raise the memory limit", k.spec.Name)
}
