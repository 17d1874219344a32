package actor

import (
	"cmp"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// This file is the side of a participant: it runs the calls that belong to the transaction of another actor.

// join makes the actor ready for a call that belongs to the transaction of another actor.
func (c *call) join() *rpc.Failure {
	a := c.activation
	if invariant.Enabled {
		invariant.Check(a.lock == nil || a.lock.admits(c), "a locked actor runs only the calls of its transaction")
	}
	if a.shard.node.isOver(c.transaction.ID) {
		return retryTransaction("it has ended before the call, or its node has left the cluster")
	}

	relied, isKnown := c.transaction.Relies.Of(a.stateActor())
	if fail := a.follow(c.transaction.Place, relied.Commit); fail != nil {
		return fail
	}
	if c.isWatched() {
		return nil // the actor goes on, and deferReply keeps the reply until the earlier turns are stored
	}

	c.isStorer = c.becomesStorer()
	if fail := c.storeForOtherNode(); fail != nil {
		return fail
	}

	wasOnlyRead := isKnown && relied.Commit == (transaction.CommitID{})
	if wasOnlyRead && !a.durable.hasStill(relied) {
		return retryTransaction("%s was changed after the transaction had read it", a.self.Kind())
	}
	return nil
}

// storeForOtherNode stores the turns of the actor if another node stores the transaction of the call, because its commit names the stored
// version.
func (c *call) storeForOtherNode() *rpc.Failure {
	if c.transaction == nil || c.isWatched() {
		return nil
	}
	if c.isStorer || c.isLocal() { // this node stores the transaction
		return nil
	}

	err := c.activation.flushForOtherNode()
	switch {
	case isOutdated(err):
		return earlierTurnConflicted()
	case err != nil:
		return rpc.Unavailable("an earlier turn of the actor could not be stored")
	}
	return nil
}

// follow makes the actor follow the latest call of a transaction, which is at this place and relies on this prepared commit.
// The commit is zero if the transaction knows of no change of the actor.
//
// A call that its caller has given up may still arrive, run, and call other actors. So the transaction may have locks and changes
// of which it knows nothing. Therefore only the call tells what belongs to the transaction, and never the lock: follow undoes
// every other change. Without a change, the call finds the actor as if it had no lock. follow refuses a call that a later one
// has overtaken, because it would undo the change of that one.
func (a *activation) follow(place transaction.Place, relied transaction.CommitID) *rpc.Failure {
	l := a.lock
	n := 0 // the number of the write that the call relies on
	if l != nil {
		if place.Before(l.latest) {
			return retryTransaction("a later call has reached %s before this one", a.self.Kind())
		}
		l.latest = max(l.latest, place)
		n = l.numberOf(relied)
	}

	reliesOnChange := relied != (transaction.CommitID{})
	switch {
	case reliesOnChange && (n == 0 || a.durable == nil):
		return retryTransaction("%s has lost the changes of the transaction", a.self.Kind())
	case l == nil || a.durable == nil || l.present == n:
		return nil
	}
	return l.restore(n)
}

// joinedScope returns the scope of a handler in the transaction of another actor.
func (c *call) joinedScope() *Scope {
	s := newScope(c.transaction.Info, c.activation.shard.node, c.turn(), c.transaction.Relies)
	s.place = c.transaction.Place
	s.earlierReceivers = c.activation.lock.earlierReceivers(c.transaction.Place)

	if callers, ok := c.transaction.Local.(*[]*durable); ok {
		s.setCallers(*callers, c.durable)
	}
	return s
}

// openJoinedScope returns the scope of a joined call, which a hook may have opened before the handler.
func (c *call) openJoinedScope() *Scope {
	e := c.turn().effects()
	if e.scope.Load() == nil {
		e.scope.Store(c.joinedScope())
	}
	return e.scope.Load()
}

// endJoined ends the turn of a joined call. The result contains the changes of the actor and of the handler's own calls.
func (c *call) endJoined(r rpc.Result) rpc.Result {
	a := c.activation
	if r.Fail == nil {
		c.passivateDeleted()
	}
	e, retry := c.endTurn()
	s := e.scope.Load()
	fail := cmp.Or(retry, r.Fail)

	if fail == nil {
		parts := s.close(false)
		var own []transaction.Part
		own, fail = c.ownParts(r, e, parts)
		if fail == nil && e.deletion.wanted {
			a.retire()
		}
		if fail == nil {
			if len(parts) > 0 {
				own = append(parts, own...)
			}
			r.Changes = c.changesWith(s, own, e.statements)
			return r
		}
	}

	// The caller may act on the error, so the versions that have led to it are validated, too.
	parts := s.close(true)
	if !fail.RetryTransaction { // first, because the undo of an activation drops an actor without a lock from memory
		parts = append(parts, c.readParts()...)
	}
	a.undoTurn(e)
	return rpc.Result{Fail: fail, Changes: c.changesWith(s, parts, nil)}
}

// changesWith returns what a joined call adds to the transaction of its caller. s is the scope of its handler, and is closed.
func (c *call) changesWith(s *Scope, parts []transaction.Part, statements []state.Statement) *transaction.Changes {
	s.mu.Lock()
	defer s.mu.Unlock()

	hasCalled := s.hasCalled.Load()
	mustRunAlone := s.attempts > 0 || (hasCalled && c.transaction.IsParallel)
	return &transaction.Changes{Parts: parts, Statements: statements, HasCalled: hasCalled, MustRunAlone: mustRunAlone}
}

// ownParts returns the part of the called actor in the transaction, if it has one. An actor that has changed is locked.
// called has the parts of the handler's calls.
func (c *call) ownParts(r rpc.Result, e *effects, called []transaction.Part) ([]transaction.Part, *rpc.Failure) {
	// The next turn of the actor may read what these turns have written elsewhere, so it has to wait for them as for a change.
	isAwaited := len(e.statements) > 0 || (e.hasQueried && c.canBeStoredWith(called))
	hasHook := e.hasActivated || e.hasReplaced // a rollback has to end the instance
	isAwaited = isAwaited || (hasHook && c.activation.shard.node.journal != nil)
	if isAwaited {
		if fail := c.activation.load(); fail != nil {
			return nil, retryTransaction("%s cannot be loaded", c.activation.self.Kind())
		}
	}

	d := c.activation.durable
	publishes := c.hasAfterCommit()
	if d == nil {
		if publishes && c.transaction.Preview != transaction.StrictPreview { // nothing of an actor without a state is undone
			c.runAfterCommit()
		}
		return nil, nil
	}

	turn := new(encodedTurn)
	if unstorable := d.encodeTurn(turn, c, r, e); unstorable != nil {
		return nil, unstorable
	}
	showsTasks := c.isPreview() && len(e.previewTasks) > 0
	writes := turn.mustBeStored || publishes || isAwaited || showsTasks
	if !writes {
		return c.readParts(), nil
	}

	if fail := d.stopSharingIfCut(e.scope.Load(), &turn.Write); fail != nil {
		return nil, fail
	}
	return c.writeParts(turn, e)
}

// writeParts locks the called actor with the changes of a turn, and returns its part.
func (c *call) writeParts(turn *encodedTurn, e *effects) ([]transaction.Part, *rpc.Failure) {
	d := c.activation.durable
	publishes := c.hasAfterCommit()
	c.awaitCommit(&turn.Write, e, true)
	l, part, fail := d.lockWith(c.transaction.Info, c.transaction.Place, turn, e)
	if fail != nil {
		return nil, fail
	}

	part.KeepsState = c.keepsState(&turn.Write)
	if c.isPreview() {
		part.Preview = c.describeWrite(l, publishes)
	}
	l.writes[l.present-1].isAtStorer = c.isStorer

	switch {
	case c.isLocal():
		d.describeLocally(&part)
	case c.isStorer:
		part.StayAtStorer()
	default:
		l.isSent = true
	}
	return []transaction.Part{part}, nil
}
