package actor

import (
	"slices"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

// This file makes a query of a handler see the earlier turns of its actor, with all that their calls have changed.

// BeforeQuery stores the earlier turns of the handler's actor, because a query only reads what is stored.
func (t *Turn) BeforeQuery() *rpc.Failure {
	c := t.call
	if t.IsOver() || t.hasEnded() {
		return nil // the query of a stream or a goroutine has no order with the turns
	}
	if c.transaction != nil {
		_ = t.withEffects(func(e *effects) *rpc.Failure { e.hasQueried = true; return nil })
	}
	if c.durable == nil || !c.durable.participant.IsPending() {
		return nil
	}
	c.activation.shard.node.workers.Yield(c.activation)
	if c.durable.participant.Settle() != nil {
		t.retry(retryTransaction("an earlier turn of %s could not be stored", c.activation.self.Kind()))
	}
	if t.retried() != nil { // also if the turn has shared the transaction of the earlier ones
		return rpc.Unavailable("the query was not run, because the handler has to run again: return this error")
	}
	return nil
}

// canBeStoredWith reports whether the calls of a handler have changed an actor, and one commit can contain its own actor, too.
func (c *call) canBeStoredWith(called []transaction.Part) bool {
	n := c.activation.shard.node
	return n.journal != nil && slices.ContainsFunc(called, func(p transaction.Part) bool { return p.Writes() }) &&
		n.transactionLimits().Together(c.activation.stateActor(), called[0].Commit.Actor) == nil
}
