package actor

import (
	"bytes"
	"cmp"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

// This file ends a turn after its handler has returned, and encodes what it has changed.

// stage ends the turn of a call that belongs to no transaction of another actor. It hands the changes over, unless the turn has
// no answer.
func (c *call) stage(r rpc.Result) rpc.Result {
	a := c.activation
	e, retry := c.turn.end()
	var s *Scope
	if e != nil {
		if s = e.scope.Load(); s != nil {
			defer func() { s.leave(e.durable) }()
		}
	}
	if r.Fail != nil && r.Fail.IsAnswer() && c.durableOneWay() {
		retry = cmp.Or(retry, c.checkReads()) // otherwise the run would count as failed
	}
	if r.Fail != nil || retry != nil {
		if r = rpc.Failed(c.turnFailure(r.Fail, retry, s)); !r.Fail.IsAnswer() {
			a.undoTurn(e)
			return rpc.Failed(c.notStored(r.Fail))
		}
	}
	if s != nil && a.durable == nil && s.isStored() {
		if a.load() != nil {
			return rpc.Failed(retryTransaction("%s cannot be loaded", a.self.Kind()))
		}
		e.durable = a.durable
	}
	switch d := a.durable; {
	case d == nil, e == nil && c.storesNothing && d.state == nil: // there is nothing to compare or to store
	case s != nil && s.hasStorer():
		r = d.handToStorer(c, r, e)
	default:
		r = d.stageTurn(c, r, e)
	}
	if r.Fail != nil {
		if !r.Fail.IsAnswer() {
			r.Fail = c.notStored(r.Fail)
		}
		return r
	}
	if len(c.turn.afterCommit) > 0 {
		c.runAfterCommit()
	}
	if e.deletes() {
		a.retire(nil)
	}
	return r
}

// turnFailure returns the failure of a turn whose handler has failed, or has to run again because of retry. s is its
// transaction, or nil.
func (c *call) turnFailure(fail, retry *rpc.Failure, s *Scope) *rpc.Failure {
	// The answer of the handler is not reliable if its shard is gone, or if its caller has left while it called other actors. The
	// next run may have another result.
	switch cause := c.turn.interruption(); {
	case retry != nil:
		fail = retry
	case !fail.IsAnswer():
	case c.activation.shard.ctx.Err() != nil:
		fail = c.interruptedTurn(rpc.ErrMoved)
	case cause != nil && s != nil:
		fail = c.interruptedTurn(cause)
	}
	return c.actualOutcome(fail)
}

// stageTurn hands over the changes of a turn whose handler has answered with a reply or an error. If the turn fits into no
// commit, it is undone, and the caller gets the reason.
func (d *durable) stageTurn(c *call, r rpc.Result, e *effects) rpc.Result {
	a, fail := d.activation, r.Fail
	var s *Scope
	var parts []transaction.Part
	if e != nil {
		if s = e.scope.Load(); s != nil {
			parts = s.close(fail != nil)
		}
	}
	if fail != nil {
		e.cancel(a.shard.outbox)
		d.undoAfterError()
		if a.durable != d || c.durableOneWay() { // the handler runs again
			return r
		}
	}
	turn, unstorable := d.encodeTurn(c, r, e)
	delta := turn.Delta
	if unstorable == nil {
		if e != nil {
			delta.Statements = e.statements
		}
		if !turn.mustBeStored && len(delta.Statements) == 0 && !mustStore(parts) && (len(parts) == 0 || !d.hasPending()) {
			return r
		}
		if s != nil {
			delta.With = d.commitsWith(s, parts)
		}
		unstorable = d.checkSize(delta)
	}
	if unstorable != nil {
		switch a.undoTurn(e); {
		case s != nil && s.isShared(): // the turn may fit into a separate commit
			return rpc.Failed(retryTransaction("%s", unstorable.Message))
		case a.durable != d || fail != nil || !unstorable.Final:
			return rpc.Failed(unstorable)
		}
		return d.stageTurn(c, rpc.Failed(c.actualOutcome(unstorable)), e) // the reason is the stored result
	}
	if delta.Reply != nil && fail != nil {
		r = storedResult(delta.Reply) // the same error as for a repeat
	}
	after := d.afterTurn(c, delta, e, fail == nil)
	if c.turn.span != nil {
		after = c.turn.span.Commit(after)
	}
	before := d.base
	d.base = turn.base
	c.entry.Stores(len(delta.State))
	if r = d.stageResult(delta, r, after, s, parts); r.Fail != nil && r.Fail.RetryTransaction {
		d.base = before
		a.undoTurn(nil)
	}
	a.noteStatements(delta.Statements)
	return r
}

// encodedTurn is what a turn changes at its actor, with a reply that must be stored.
type encodedTurn struct {
	journal.Delta
	// base is durable.base after the turn.
	base []byte
	// mustBeStored is false if the turn has changed nothing.
	mustBeStored bool
}

// encodeTurn encodes a turn. The state and the effects of one that has failed are undone already.
//
// Only a handler that succeeds and may have effects stores what the activation has changed. Otherwise a read or a refused call would
// create a deleted actor again, with the defaults of its constructor. The exception is durable.stateOfHook.
func (d *durable) encodeTurn(c *call, r rpc.Result, e *effects) (turn encodedTurn, unstorable *rpc.Failure) {
	fail := r.Fail
	deletes, changes := fail == nil && e.deletes(), false
	storesActivation := fail == nil && (!c.method.spec.Options.NoSideEffects && !c.isUpkeepOfProcess() || e != nil && e.stateOfHook != nil)
	delta := journal.Delta{State: d.base, UseReserve: fail != nil || c.origin != originCaller && c.storedTask.Step == ""}
	switch {
	case c.unfinished != nil:
		delta.Changes = c.unfinished.changes(d, c.storedTask, fail)
	case c.isStoredTask():
		delta.Changes = d.changesAfterSuccess(c)
	}
	if e != nil {
		delta.Changes, delta.Rows = append(delta.Changes, e.changes...), e.rows.Changes()
	}
	if deletes {
		if unstorable = d.clearForHandler(&delta, &e.deletion); unstorable != nil {
			return turn, unstorable
		}
		changes = len(d.base) > 0 || d.hasStoredState()
	} else if fail == nil && d.state != nil {
		if delta.State, changes, unstorable = d.stateAfter(c); unstorable != nil {
			return turn, unstorable
		}
		if d.hasProcesses.Load() && (changes || storesActivation && d.isActivationUnstored()) {
			if unstorable = d.checkWaits(c, &delta); unstorable != nil {
				return turn, unstorable
			}
		}
	}
	if turn.base = delta.State; d.activated != nil && !storesActivation {
		delta.State = d.latestState()
	}
	if c.isRemembered() {
		c.addReply(&delta, r)
	}
	if changes || deletes || delta.Rows != nil {
		d.recordTurn(&delta, c, e, deletes)
	}
	turn.Delta = delta
	turn.mustBeStored = c.isRemembered() || changes || len(delta.Changes) > 0 || delta.Rows != nil || delta.Clear || d.mustStoreUse(delta.State)
	return turn, nil
}

// stateAfter returns the encoded state after a turn, and whether it has changed. It restores the old state if the method must
// not change it.
func (d *durable) stateAfter(c *call) (encoded []byte, changed bool, unstorable *rpc.Failure) {
	if d.uncompared != 0 { // see turn_read.go
		return d.base, false, nil
	}
	a := d.activation
	after, err := encodeState(d.state)
	if err == nil && bytes.Equal(after, d.base) {
		return d.base, false, nil
	}
	if err == nil {
		err = a.shard.kind.checkNesting(after)
	}
	switch {
	case err != nil:
		return nil, false, rpc.Unstorable(connect.CodeInternal, "the actor's state cannot be encoded, and the turn is undone: %v", err)
	case !c.method.spec.Options.NoSideEffects:
		if a.noteSize(after); d.watch.IsLinkDue() {
			d.noteLink()
		}
		return after, true, nil
	}
	a.shard.node.Logger.Error(forbiddenChange, c.logFields()...)
	if err := d.rollback(); err != nil {
		return nil, false, rpc.Unstorable(connect.CodeDataLoss, "the actor's state before the turn cannot be restored: %v", err)
	}
	return d.base, false, nil
}
