package actor

import (
	"context"
	"errors"
	"slices"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file tells the decision about a transaction to its participants. Each ends its lock, and rolls back the changes that are not stored.

// Decide ends a transaction. It sends the decision to the locked actors of this node, and to the other nodes that take
// part. It waits for no answers, because a node that misses the decision asks for it.
func (n *node) Decide(id transaction.ID, d transaction.Decision) {
	locks, called := n.transactions.Decide(id, d)
	for _, l := range locks {
		l.decide(d)
	}
	for _, session := range called {
		if session != n.Session.ID() {
			n.Network.Decide(session, id, d)
		}
	}
}

// isOver reports whether this node knows that no further call can belong to a transaction.
func (n *node) isOver(id transaction.ID) bool {
	return n.transactions.HasEnded(id) || n.View.Find(id.Session) == nil
}

// Decision returns whether a transaction of this node is still open. The node does not remember the results of ended
// transactions, so the inquirer must look into the state store. If contended is true, an older transaction waits. The
// running turn is then undone and retried later.
func (n *node) Decision(id transaction.ID, contended bool) transaction.Decision {
	root := n.transactions.RootOf(id)
	if root != nil && contended {
		root.abort(retryTransaction("an older transaction needs an actor that is locked"))
	}
	return transaction.Decision{Open: root != nil, Unknown: root == nil}
}

// inquire asks the node of a transaction's root for the decision.
func (n *node) inquire(ctx context.Context, id transaction.ID, contended bool) (transaction.Decision, error) {
	if id.Session == n.Session.ID() {
		return n.Decision(id, contended), nil
	}
	return n.Network.Inquire(ctx, id, contended)
}

// end tells the actors of a transaction whether it is stored. It reads r.view without the lock of the root's group, because no turn can
// add to a transaction whose flush has begun or failed.
func (r *rootTransaction) end(n *node, err error) {
	d := transaction.Decision{}
	refused := new(journal.Error)
	switch {
	case err == nil:
		d = decisionOf(r.view.Parts())
	case errors.As(err, &refused) && refused.Outcome == guarantee.NotCommitted:
		// The empty decision rolls all changes back.
	default:
		d.Unknown = true
	}
	n.Decide(r.ID, d)
}

// decisionOf returns the decision that the parts are stored.
func decisionOf(parts []transaction.Part) (d transaction.Decision) {
	for _, p := range parts {
		if p.Writes() {
			d.Stored = append(d.Stored, p.ID)
		}
	}
	return d
}

// end ends the lock of an actor after the decision about its transaction.
func (l *actorLock) end() {
	a := l.activation
	if a.durable == nil && l.isInDoubt() {
		if fail := a.load(); fail != nil {
			l.inquireAgain() // only the store can tell the result, so the actor stays locked
			return
		}
	}

	var err error
	if a.durable != nil {
		err = l.settle()
	} else {
		stored := l.decided()
		l.endEffects(stored, l.isStaged)
		if stored == 0 {
			err = errNotKnown
		}
	}

	a.mu.Lock()
	l.timer.Stop()
	a.lock = nil
	a.mu.Unlock()

	if l.isSent || l.ID.Session != a.shard.node.Session.ID() {
		a.noteRemoteDelay(l.began)
	}
	if j := a.shard.node.journal; j != nil && l.isSent {
		j.NoteCommit(state.Actor{Shard: a.shard.id, Key: a.self.key})
	}
	if l.ended != nil {
		l.ended()
	}
	l.root.end(err)
	a.shard.leave()
}

// inquireAgain discards the decision, so that the node asks for it again later.
func (l *actorLock) inquireAgain() {
	a := l.activation
	a.mu.Lock()
	defer a.mu.Unlock()
	l.decision = nil
	l.timer.Reset(inquireAfter)
}

// decisionWithoutMutex returns the decision while the activation's goroutine ends the lock. That goroutine needs no mutex: it has seen
// the decision in nextWork, decide never replaces one, and only the goroutine itself discards it.
func (l *actorLock) decisionWithoutMutex() *transaction.Decision {
	invariant.Check(l.decision != nil, "a lock ends only after its decision")
	return l.decision
}

// assertGroupLockedUnlessDropped asserts that the caller may read isStaged and stored. An actor whose memory is dropped has no group to
// lock. It needs none, because it has left its group, which refuses to stage its writes from then on.
func (l *actorLock) assertGroupLockedUnlessDropped() {
	if invariant.Enabled && l.activation.durable != nil {
		l.activation.durable.participant.AssertLocked()
	}
}

// decided returns the number of the write that is staged or stored, as far as the decision says, or 0.
func (l *actorLock) decided() int {
	l.assertGroupLockedUnlessDropped()
	if l.isStaged {
		return l.stored
	}
	return l.numberOf(l.decisionWithoutMutex().Stored...)
}

// isInDoubt reports whether another node may have stored a prepared write, or may still store it. It is false after the loss of the
// shard, because the next owner loads the result.
func (l *actorLock) isInDoubt() bool {
	l.assertGroupLockedUnlessDropped()
	mayBeStoredElsewhere := l.isSent && !l.isStaged
	return l.decisionWithoutMutex().Unknown && mayBeStoredElsewhere && l.activation.shard.ctx.Err() == nil
}

// settle keeps the stored or staged write and the writes that it is based on, and undoes the others. It returns an error if
// it has undone all, or if their result is unknown.
func (l *actorLock) settle() error {
	a := l.activation
	d := a.durable

	d.participant.Lock()
	isStaged := l.isStaged
	stored := l.decided()
	known := true
	var err error
	if l.isInDoubt() {
		stored, err = l.resolve()
	}
	if isStaged || err != nil {
		d.journal.End(nil) // a late call may have prepared another write
	} else {
		known = d.journal.End(l.commitID(stored))
	}
	d.updateFlags()
	d.participant.Unlock()

	if isStaged {
		a.noteStatements(l.statements())
	}

	// Make the state in memory that of the journal.
	inMemory := stored
	if isStaged && l.writes[stored-1].of != d {
		inMemory = 0 // the actor was loaded after the staging, so it has what has become of the write
	}
	switch {
	case err != nil:
		a.shard.noteFence(err)
		a.dropMemory()
	case !known:
		a.reload()
	case l.present != inMemory:
		_ = l.setStateTo(inMemory)
	}

	l.endEffects(stored, isStaged)
	if err == nil && stored == 0 {
		err = errNotStored
	}
	return err
}

// endEffects lets the effects of the stored write, and of those that it is based on, begin, and drops the others. The effects of a
// write that is staged on this node begin after its commit instead: see afterStored.
func (l *actorLock) endEffects(stored int, isStaged bool) {
	if !isStaged {
		deliverLatest(l.effectsUpTo(stored))
	}

	chain := l.chain(stored)
	for i, w := range l.writes {
		if !slices.Contains(chain, i+1) {
			w.effect.cancel(l.activation.shard.outbox)
		} else if !isStaged && w.after != nil {
			w.after(nil)
		}
	}
}

// resolve finds out in the state store which prepared write is stored, and prevents the others. If
// another node owns the actor now, that node has the stored state, and resolve returns an error. The caller holds the lock of the actor's group.
func (l *actorLock) resolve() (stored int, err error) {
	a := l.activation
	a.durable.participant.AssertLocked()

	ids := make([][]byte, len(l.writes))
	for i, w := range l.writes {
		ids[i] = w.id[:]
	}
	a.shard.node.workers.Yield(a)
	a.assertYielded()
	id, err := a.durable.journal.Resolve(a.shard.ctx, ids...)
	if id == nil {
		return 0, err
	}
	return l.numberOf(transaction.CommitID(id)), err
}

// restore undoes the writes after the n-th one, or all for 0.
func (l *actorLock) restore(n int) *rpc.Failure {
	a := l.activation
	d := a.durable
	d.participant.Lock()
	_, ok := d.journal.Restore(l.commitID(n))
	d.participant.Unlock()
	if !ok {
		return retryTransaction("%s has gone back to a state before the transaction's latest call", a.self.Kind())
	}
	return l.setStateTo(n)
}

// setStateTo sets the state in memory to the one after the n-th prepared write, or to the one before the lock for 0.
func (l *actorLock) setStateTo(n int) *rpc.Failure {
	a := l.activation
	d := a.durable
	l.present = n
	d.base = l.base
	if n > 0 {
		d.base = l.writes[n-1].base
	}

	if err := d.rollback(); err != nil {
		a.dropMemory()
		return retryTransaction("the earlier state of %s cannot be restored: %v", a.self.Kind(), err)
	}
	if l.needsNewInstance() {
		a.discardInstance()
	}
	return nil
}

// needsNewInstance reports whether the instance in memory does not fit the restored state: a call of the transaction has deleted the
// actor, or the messages and timers of OnActivate are undone.
func (l *actorLock) needsNewInstance() bool {
	for i, w := range l.writes {
		if w.effect.deletes() {
			return true
		}
		if w.effect.hasActivated && !slices.Contains(l.chain(l.present), i+1) {
			return true
		}
	}
	return false
}
