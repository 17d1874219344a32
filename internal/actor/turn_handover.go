package actor

import (
	"context"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/group"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// This file passes the turns of an actor to its group, which stores them.

// stageDelta hands over a turn that answers no call. It returns a failure if the turn cannot be stored. after gets the result
// of the commit, and may be nil.
func (d *durable) stageDelta(t journal.Delta, after func(error)) *rpc.Failure {
	return d.handOver(t, after, nil, nil, nil)
}

// stageUpkeep is stageDelta for a turn that no handler and no use of the actor has caused. It keeps the latest state.
func (d *durable) stageUpkeep(t journal.Delta, after func(error)) {
	t.State, t.UseReserve, t.Unused = d.latestState(), true, true
	d.stageDelta(t, after)
}

// stageResult is stageDelta for the turn of a call with result r, which waits for the commit. If s is not nil, it is the
// transaction of the turn, and parts come from the calls of the handler. The called actors of this node are free then.
//
// If the store may refuse the turn because of its contents, stageResult also waits until it is stored or refused, and so do the
// called actors. The earlier turns of the actors are stored first.
func (d *durable) stageResult(t journal.Delta, r rpc.Result, after func(error), s *Scope, parts []transaction.Part) rpc.Result {
	if t.Alone = d.mayBeRefused(t, parts); t.Alone {
		d.activation.shard.node.workers.Yield(d.activation)
		_ = d.participant.Settle() // the hand-over returns the error
		for _, p := range parts {
			if c, ok := p.Local.(*calledActor); ok {
				_ = c.participant.Settle()
			}
		}
	}
	if s != nil && len(t.Statements) > 0 {
		s.root.isNeeded.Store(true) // a later turn that shared the transaction would be refused with it
	}
	reply := new(group.HeldReply)
	if fail := d.handOver(t, after, s, parts, reply); fail != nil {
		return rpc.Failed(fail)
	}
	if d.reply = reply; t.Alone {
		_ = d.participant.Settle() // the reply gets the error
	}
	if s != nil {
		s.handedOver(parts)
	}
	return r
}

// handOver passes a turn to the group. Only its transaction may do that for a locked actor, because each turn contains the state, with
// the changes that are only prepared.
func (d *durable) handOver(t journal.Delta, after func(error), s *Scope, parts []transaction.Part,
	reply *group.HeldReply) *rpc.Failure {
	a := d.activation
	if l := a.lock; l != nil && (s == nil || s.ID != l.ID) {
		return notHandedOver(rpc.Unavailable("nothing was stored, because a transaction has locked the actor"), after)
	}
	a.shard.node.workers.Yield(a) // the hand-over may wait for the state store
	after = d.recordOther(&t, after)
	var shared group.Joiner
	var called []group.Called
	if s != nil {
		shared, called = &joining{durable: d, scope: s, parts: remoteParts(parts)}, calledParts(parts)
	}
	if err := d.participant.HandOver(t, called, shared, after, reply); err != nil {
		fail := undoneBy(err)
		if s != nil {
			fail = retryTransaction("%v", err).WithCause(err)
		}
		return notHandedOver(fail, after)
	}
	if len(t.Changes) > 0 || t.Clear {
		d.participant.Lock()
		d.updateFlags()
		d.participant.Unlock()
	}
	return nil
}

// notHandedOver returns a failure, and tells it to after, which may be nil.
func notHandedOver(fail *rpc.Failure, after func(error)) *rpc.Failure {
	if after != nil {
		after(fmt.Errorf("%w: %s", storedtask.ErrNotHandedOver, fail.Message))
	}
	return fail
}

// Go implements group.Owner. A drain waits for the flight.
func (d *durable) Go(flight func()) {
	s := d.activation.shard
	s.enter()
	go func() {
		defer s.leave()
		flight()
	}()
}

// Context implements group.Owner.
func (d *durable) Context() context.Context { return d.activation.shard.ctx }

// LocksOthers implements group.Owner.
func (d *durable) LocksOthers() bool { return d.root != nil }

// IsShared implements group.Owner.
func (d *durable) IsShared() bool { return d.root.inUse() && !d.root.isNeeded.Load() }

// Launched implements group.Owner.
func (d *durable) Launched() {
	d.planSweep()
	if d.root == nil {
		return
	}
	if d.root.inUse() {
		d.root.running.owner.retry(retryTransaction("the turns before it had to be stored"))
	}
	d.root.ended, d.root = true, nil
}

// Failed implements group.Owner.
func (d *durable) Failed(err error) {
	d.accepted.Store(1) // makes the next call check for the failure before its turn
	a := d.activation
	a.shard.noteFence(err)
	a.mu.Lock()
	defer a.mu.Unlock()
	a.wake(false)
}

// afterChanges returns a function for the result of a commit. After a success it delivers the messages
// of the turn. If the result is unknown, the outbox finds it out.
func (d *durable) afterChanges(c *call, e *effects) func(error) {
	a := d.activation
	out, key := a.shard.outbox, a.self.key
	return func(err error) {
		if err != nil {
			if e.lose(a, err); e != nil && e.hasActivated {
				a.rareFields().hasLostHook.Store(true)
			}
			if fail := notCommitted(err); c.isStoredTask() && !fail.Retryable {
				a.mu.Lock()
				w := a.background.work()
				w.failed = append(w.failed, failedTask{c, fail})
				a.mu.Unlock()
			}
			c.noteUndone()
			a.retryBackground()
			return
		}
		a.failures.Store(0)
		if e.deletes() {
			e.deletion.stored(a)
		}
		if e.deletes() || e != nil && (len(e.changes) > 0 || e.rows.Changes().NeedsUpkeep()) || c.origin == originTimer {
			if e != nil && len(e.reserved) > 0 {
				out.Add(key, e.outbox, false)
			}
			if e != nil {
				out.LogUnsent(e.endless)
			}
			a.wakeBackground()
		}
	}
}

// afterTurn returns a function for the result of the commit with this delta, or nil if nothing waits for it.
func (d *durable) afterTurn(c *call, delta journal.Delta, e *effects, succeeded bool) (after func(error)) {
	if len(delta.Changes) > 0 || delta.Clear || delta.Rows.NeedsUpkeep() {
		after = d.afterChanges(c, e)
	}
	if succeeded && len(c.turn.afterCommit) > 0 {
		after = c.turn.takeAfterCommit(after)
	}
	return after
}

// mayBeRefused reports whether the store may refuse a turn with these parts because of its contents. The store may
// refuse new values of unique fields. It may also refuse a turn again after it has refused a shared commit. Statements count only
// if the store cannot tell whose statement it has refused.
func (d *durable) mayBeRefused(t journal.Delta, parts []transaction.Part) bool {
	return len(t.Statements) > 0 && !d.activation.shard.node.State.Limits().SharesStatements ||
		d.activation.unsharedTurns.Load() > 0 || d.takesUnique(t.State) ||
		slices.ContainsFunc(parts, func(p transaction.Part) bool {
			if c, ok := p.Local.(*calledActor); ok {
				return p.Writes() && c.durable.takes((*journal.Actor).TakesPrepared)
			}
			return slices.ContainsFunc(p.Commit.PutIndex, state.IndexEntry.IsUnique)
		})
}

// takesUnique reports whether a state has new values of unique fields.
func (d *durable) takesUnique(state []byte) bool {
	return d.takes(func(j *journal.Actor) bool { return j.Takes(state) })
}

func (d *durable) takes(isTaken func(*journal.Actor) bool) bool {
	if d.activation.shard.kind.unique == 0 {
		return false
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	return isTaken(d.journal)
}
