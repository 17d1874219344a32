package actor

import (
	"context"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/group"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/runtime/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// This file is the one path of writes. Each takes it to one of three places: submit and submitFor pass it to the actor's group, which
// stores it, and lockWith keeps it for a transaction. journal.Cause has the rules that differ between writes.

// submit passes a write that answers no call to the group. It returns a failure if the write cannot be stored.
func (d *durable) submit(w journal.Write) *rpc.Failure { return d.stage(&w, nil, nil, nil) }

// submitFor is submit for the write of a call with result r, which waits for the commit. If s is not nil, it is the
// transaction of the turn, and parts come from the calls of the handler.
func (d *durable) submitFor(w *journal.Write, r rpc.Result, s *Scope, parts []transaction.Part) rpc.Result {
	reply := new(group.DeferredReply)
	if fail := d.stageTurn(w, s, parts, reply); fail != nil {
		return rpc.Failed(fail)
	}
	d.noteStagedTurn()
	d.reply = reply
	return r
}

// stageTurn stages the write of a handler or a hook. s and reply may be nil. The called actors of this node are free then.
//
// If the store may refuse the write because of its contents, stageTurn also waits until it is stored or refused, and so do the
// called actors. The earlier turns of the actors are stored first.
func (d *durable) stageTurn(w *journal.Write, s *Scope, parts []transaction.Part, reply *group.DeferredReply) *rpc.Failure {
	w.Alone = d.mayBeRefused(w, parts)
	if w.Alone {
		_ = d.settle() // stage returns the error
		for _, p := range parts {
			if c, ok := p.Local.(*calledActor); ok {
				_ = c.participant.Settle()
			}
		}
	}
	if s != nil && len(w.Statements) > 0 {
		s.root.isNeeded.Store(true) // a later turn that shared the transaction would be refused with it
	}

	if fail := d.stage(w, s, parts, reply); fail != nil {
		return fail
	}
	if w.Alone {
		_ = d.participant.Settle() // who waits for the commit gets the error
	}
	if s != nil {
		s.afterStaging(parts)
	}
	return nil
}

// stage passes a write to the group. Only its transaction may do that for a locked actor, because each write contains the state, with
// the changes that are only prepared.
func (d *durable) stage(w *journal.Write, s *Scope, parts []transaction.Part, reply *group.DeferredReply) *rpc.Failure {
	a := d.activation
	after := d.finish(w)
	if l := a.lock; l != nil && (s == nil || s.ID != l.ID) {
		return notStaged(rpc.Unavailable("nothing was stored, because a transaction has locked the actor"), after)
	}

	a.shard.node.workers.Yield(a) // the group may wait for the state store
	var shared group.Joiner
	var called []group.Called
	if s != nil {
		shared = &joining{durable: d, scope: s, parts: remoteParts(parts)}
		called = calledParts(parts)
	}
	a.assertYielded()
	if err := d.participant.Stage(*w, called, shared, after, reply); err != nil {
		fail := undoneBy(err)
		if s != nil {
			fail = retryTransaction("%v", err).WithCause(err)
		}
		return notStaged(fail, after)
	}
	invariant.Check(a.durable == d, "only the latest load of an actor stages a write")

	if w.ChangesItems() {
		d.participant.Lock()
		d.updateFlags()
		d.participant.Unlock()
	}
	return nil
}

// finish does for each write what its cause and its contents ask for. It returns the function for the result of the commit, or nil if
// nothing waits for that.
func (d *durable) finish(w *journal.Write) func(error) {
	d.assertOwnersEpoch()

	a := d.activation
	d.record(w)
	if w.Cause.WakesWatches() {
		a.endStamp()
	}

	a.noteProcessChanges(w)

	then := w.Callback()
	wakes := w.Wakes || w.Rows.NeedsUpkeep()
	if !wakes && !w.ChangesItems() && !w.Cause.IsBackground() {
		return then
	}
	return func(err error) {
		if then != nil {
			then(err)
		}
		if err != nil {
			a.retryBackground()
			return
		}
		a.failures.Store(0)
		if wakes {
			a.wakeBackground()
		}
	}
}

// checkSize returns a failure if a write is too large for any commit, and otherwise nil. Such a write must not be submitted, because
// the others of its commit would fail, too. Those of the background need no check, because the reserve has room for them.
func (d *durable) checkSize(w *journal.Write) *rpc.Failure {
	d.record(w)
	d.participant.Lock()
	defer d.participant.Unlock()
	if d.participant.Err() != nil {
		return nil // stage returns the failure
	}

	err := d.journal.CheckSize(*w)
	if err == nil {
		return nil
	}
	f := notCommitted(err)
	f.Final = !f.Retryable
	return f
}

// afterCommit passes the result of the unstored writes to f: at once if there are none, or if they have failed. The caller holds
// d.participant.
func (d *durable) afterCommit(f func(error)) {
	d.participant.AssertLocked()
	if err := d.participant.Err(); err != nil {
		f(err)
		return
	}

	isDeferred := d.participant.After(f)
	if !isDeferred {
		f(nil)
	}
}

// settle frees the worker, and waits until the writes of the actor are stored. After an error, the actor must be loaded again.
func (d *durable) settle() error {
	d.activation.shard.node.workers.Yield(d.activation)
	return d.participant.Settle()
}

// notStaged returns a failure, and tells it to after, which may be nil.
func notStaged(fail *rpc.Failure, after func(error)) *rpc.Failure {
	if after != nil {
		after(fmt.Errorf("%w: %s", storedtask.ErrNotStaged, fail.Message))
	}
	return fail
}

// BeginFlush implements group.Owner.
func (d *durable) BeginFlush() { d.activation.shard.enter() }

// EndFlush implements group.Owner.
func (d *durable) EndFlush() { d.activation.shard.leave() }

// Context implements group.Owner.
func (d *durable) Context() context.Context { return d.activation.shard.ctx }

// LocksOthers implements group.Owner.
func (d *durable) LocksOthers() bool {
	d.participant.AssertLocked()
	return d.root != nil
}

// IsShared implements group.Owner. The group calls it only after LocksOthers, which asserts the lock.
func (d *durable) IsShared() bool { return d.root.inUse() && !d.root.isNeeded.Load() }

// FlushStarted implements group.Owner.
func (d *durable) FlushStarted() {
	d.participant.AssertLocked()
	d.assertOwnersEpoch()

	d.planLazyJobs()
	if d.root == nil {
		return
	}
	if d.root.inUse() {
		d.root.running.owner.retry(retryTransaction("the turns before it had to be stored"))
	}
	d.root.ended = true
	d.root = nil
}

// Failed implements group.Owner.
func (d *durable) Failed(err error) {
	d.participant.AssertLocked()
	a := d.activation
	a.shard.noteFence(err)

	a.mu.Lock()
	defer a.mu.Unlock()
	a.wake(false)
}

// mayBeRefused reports whether the store may refuse a turn with these parts because of its contents. The store may
// refuse new values of unique fields. It may also refuse a turn again after it has refused a shared commit. Statements count only
// if the store cannot tell whose statement it has refused.
func (d *durable) mayBeRefused(w *journal.Write, parts []transaction.Part) bool {
	a := d.activation
	hasUnsharedStatements := len(w.Statements) > 0 && !a.shard.node.State.Limits().SharesStatements
	if hasUnsharedStatements || a.unsharedTurns.Load() > 0 {
		return true
	}
	if d.takes(func(j *journal.Actor) bool { return j.Takes(j.StateAfter(w)) }) {
		return true
	}

	return slices.ContainsFunc(parts, func(p transaction.Part) bool {
		if c, ok := p.Local.(*calledActor); ok {
			return p.Writes() && c.durable.takes((*journal.Actor).TakesPrepared)
		}
		return slices.ContainsFunc(p.Commit.PutIndex, state.IndexEntry.IsUnique)
	})
}

// takes calls isTaken with the locked journal, if the kind has unique fields.
func (d *durable) takes(isTaken func(*journal.Actor) bool) bool {
	if d.activation.shard.kind.unique == 0 {
		return false
	}
	d.participant.Lock()
	defer d.participant.Unlock()
	return isTaken(d.journal)
}

// submitUpkeep submits some changes of stored tasks, unless there are none.
func (d *durable) submitUpkeep(changes ...journal.Change) {
	if len(changes) > 0 {
		d.submit(journal.Write{Cause: journal.ByUpkeep, Changes: changes})
	}
}
