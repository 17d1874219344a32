package actor

import (
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file asserts two rules of group commit, see package group. It does nothing in builds without invariants.
//
// The check of replies does not use the lists in which they wait. A turn notes the positions of the journals that it has seen, and its
// reply compares them with what the state store has confirmed.

// dependencies has the turns that the reply of a turn may show.
type dependencies struct {
	// own has those of the turn's actor. hasOwn is true when it is set.
	own    journal.Dependency
	hasOwn bool
	// called has those of the actors on this node that the handler has called.
	called []journal.Dependency
}

// noteOwnTurns makes the reply of the call depend on all turns that its actor has staged so far. Only the first note counts, because
// the reply of a staged turn does not wait for the writes behind it. d may be nil.
func (c *call) noteOwnTurns(d *durable) {
	if !invariant.Enabled || d == nil {
		return
	}
	needs := c.turn().dependencies.Get()
	if needs.hasOwn {
		return
	}

	d.participant.Lock()
	needs.own = d.journal.TurnsUpTo(d.journal.Position())
	if c.mayShowWriteBehind() {
		needs.own = d.journal.TurnsBeforeWriteBehind()
	}
	d.participant.Unlock()
	needs.hasOwn = true
	c.turn().dependencies.Set(needs)
}

// noteStagedTurn is noteOwnTurns for the running call, whose write has just been staged.
func (d *durable) noteStagedTurn() {
	if !invariant.Enabled {
		return
	}

	a := d.activation
	a.mu.Lock()
	c := a.current
	a.mu.Unlock()
	if c != nil {
		c.noteOwnTurns(d)
	}
}

// noteCalledTurns makes the reply of the call depend on the turns that its handler has seen at other actors of this node.
func (c *call) noteCalledTurns(parts []transaction.Part) {
	if !invariant.Enabled {
		return
	}

	needs := c.turn().dependencies.Get()
	for _, p := range parts {
		if called, ok := p.Local.(*calledActor); ok {
			called.participant.Lock()
			needs.called = append(needs.called, called.journal.TurnsUpTo(called.position))
			called.participant.Unlock()
		}
	}
	c.turn().dependencies.Set(needs)
}

// assertStored asserts that a successful reply leaves only when the turns that it depends on are stored. The exceptions are:
//
//   - A reply within a transaction that this node stores, as the node of its root or as its storer. The transaction is stored with or
//     after the turns that it has seen, and the reply of its root waits for that.
//   - Turns that are only prepared, which have no position. So a called actor replies before its transaction is stored. A root that
//     has a storer does wait for the decision (actorLock.defersResult), but only its earlier turns are checked here.
//   - A call without a caller, such as a timer or a one-way call. No reply leaves.
//   - Write-behind turns, for a call that may show them (call.mayShowWriteBehind). All other turns before them are stored.
func (c *call) assertStored(r rpc.Result) {
	if !invariant.Enabled || r.Fail != nil {
		return
	}
	isWithinTransaction := c.transaction != nil && (c.isLocal() || c.isStorer)
	hasCaller := c.waiter != nil || c.peer != nil
	if isWithinTransaction || !hasCaller {
		return
	}

	needs := c.turn().dependencies.Get()
	invariant.Check(needs.own.IsStored(), "a reply leaves only when the turns of its actor are stored")
	for _, turns := range needs.called {
		invariant.Check(turns.IsStored(), "a reply leaves only when the turns that it has seen at called actors are stored")
	}
}

// assertNoWriteBehind asserts that the handler of the call sees no unstored write-behind turn, unless it may show them.
func (c *call) assertNoWriteBehind() {
	d := c.activation.durable
	if !invariant.Enabled || d == nil || c.mayShowWriteBehind() {
		return
	}

	d.participant.Lock()
	defer d.participant.Unlock()
	d.journal.AssertNoWriteBehind()
}

// assertOwnersEpoch asserts that the journal was loaded under the epoch with which this node got the actor's shard. The node may have
// lost the shard since. Then the state store refuses the commit.
func (d *durable) assertOwnersEpoch() {
	if invariant.Enabled {
		s := d.activation.shard
		d.journal.AssertLoadedUnder(s.id, s.epoch)
	}
}

// assertPrepared runs the stages that call.isPrepared has skipped, and asserts that they have nothing to do.
func (c *call) assertPrepared() {
	if !invariant.Enabled {
		return
	}

	a := c.activation
	_, isOver := c.prepare()
	invariant.Check(!isOver, "no skipped stage ends a turn")
	invariant.Check(a.actor != nil && a.durable == nil && a.lock == nil, "no skipped stage loads, drops or locks the actor")
	if t := c.usedTurn(); t != nil { // a caller that leaves creates it, too
		t.mu.Lock()
		defer t.mu.Unlock()
		invariant.Check(t.effect == nil && t.afterCommit == nil, "no skipped stage has an effect")
	}
}

// assertEnded runs the stages after the handler of a turn that has skipped them, and asserts that they have nothing to do.
func (c *call) assertEnded(r *rpc.Result) {
	if !invariant.Enabled {
		return
	}

	a := c.activation
	hadInstance := a.actor != nil
	ended := c.end(*r)
	isSame := ended.Fail == nil && ended.Kept == r.Kept && ended.Message == r.Message && ended.Changes == nil
	invariant.Check(isSame && len(ended.Payload) == len(r.Payload), "no skipped stage changes the result of a turn")
	invariant.Check(a.durable == nil && (a.actor != nil) == hadInstance, "no skipped stage loads or drops the actor")
}
