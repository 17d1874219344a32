package actor

import (
	"cmp"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

// This file ends a turn after its handler has returned.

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
		a.retire()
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
		d.undoAnswer()
		if a.durable != d || c.durableOneWay() { // the handler runs again
			return r
		}
	}
	delta, changes, unstorable := d.encodeTurn(c, r, e)
	if unstorable == nil {
		if e != nil {
			delta.Statements = e.statements
		}
		if !changes && len(delta.Statements) == 0 && !mustStore(parts) && (len(parts) == 0 || !d.hasPending()) {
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
	d.base = delta.State
	if r = d.stageResult(delta, r, after, s, parts); r.Fail != nil && r.Fail.RetryTransaction {
		d.base = before
		a.undoTurn(nil)
	}
	return r
}

// runAfterCommit calls the functions of AfterCommit after a turn without changes, when earlier turns are stored.
func (c *call) runAfterCommit() {
	run := c.turn.takeAfterCommit(nil)
	if d := c.activation.durable; d != nil {
		d.participant.Lock()
		defer d.participant.Unlock()
		if d.participant.Err() != nil || d.participant.After(run) {
			return
		}
	}
	run(nil)
}
