package actor

import (
	"context"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file prepares the calls and the queries that a handler makes.

// maxCallDepth is how deep calls may nest.
const maxCallDepth = 32

// Join prepares a call that a handler makes. It refuses calls that would wait for themselves, and waits for earlier
// messages to the actor. It returns the transaction that the call belongs to, or nil.
func (t *Turn) Join(ctx context.Context, o *rpc.Call) (*Scope, *rpc.Failure) {
	if t.IsOver() {
		return nil, turnHasEnded()
	}
	isCallOrChild := o.Task.Kind == link.TaskCall || o.Task.Kind == link.TaskChildRequest
	if !isCallOrChild && t.call.activation.shard.kind.isForOperators(o.Task.Kind) {
		return nil, rpc.FailedPrecondition("a handler cannot manage dead letters or queues, or delete other actors: use another " +
			"context than the handler's, such as that of a step")
	}
	if fail := t.refuseInHook(o); fail != nil {
		return nil, fail
	}
	if fail := t.deferUndeclared(o); fail != nil {
		return nil, fail
	}
	if fail := t.keepInside(o); fail != nil {
		return nil, fail
	}

	o.Headers = rpc.ForwardTrace(t.call.Headers, o.Headers)
	if o.Task.Kind != link.TaskCall {
		if o.CallID.Key != "" {
			return nil, rpc.Refuse(connect.CodeInvalidArgument,
				"a handler's message to %s was given an idempotency key: "+
					"omit it, because the message is stored with the turn and delivered once anyway", o.Method.Path())
		}
		return nil, nil // the message is sent after the turn, so no actor of the chain waits for it
	}

	if t.call.transaction != nil {
		if fail := t.noteCall(); fail != nil {
			return nil, fail
		}
	}
	if fail := t.stopSharingBefore(o); fail != nil {
		return nil, fail
	}

	a := t.call.activation
	a.shard.node.workers.Yield(a)
	joins := t.owns(o)
	if !joins {
		t.call.makeFinal(a.shard.kind.handlerReplay)
	}

	// Store the earlier turns first if the call could otherwise make their changes visible.
	o.HasWaited = true // the call may first wait for the state store
	d := t.call.durable
	mustStore := !joins
	if t.call.sort() == hookTurn && t.call.transaction == nil {
		mustStore = true // a conflict of the hook must not undo earlier turns
	} else if d.isWriteBehind() {
		mustStore = !t.mayCarryWriteBehind(o, joins)
	}
	if mustStore || (d != nil && d.sends()) { // see followMessages
		if fail := t.storeEarlierTurns(); fail != nil {
			return nil, fail
		}
	}
	if t.call.isStorer { // the called actor is perhaps on another node
		if err := d.participant.Settle(); err != nil {
			return nil, t.callNotMade()
		}
	}

	o.Hops = t.call.Hops
	o.Nested = true
	if o.Method.OneWay {
		o.CallID.Session = t.senderName() // it has no chain
	}

	isDeadlock := o.ActorID == a.id() || slices.ContainsFunc(t.call.Chain, o.HasPath)
	switch {
	case o.Method.OneWay && isDeadlock:
		return nil, nil // waiting would be a deadlock, because the called actor waits for this turn
	case o.Method.OneWay:
		return nil, t.followMessages(ctx, o)
	case isDeadlock:
		return nil, rpc.Refuse(connect.CodeFailedPrecondition,
			"the call would wait for itself: %s: use a one-way call, or pass the necessary data in the request",
			strings.Join(append(append(slices.Clone(t.call.Chain), a.path()), o.Path()), " → "))
	case len(t.call.Chain)+1 >= maxCallDepth:
		return nil, rpc.Refuse(connect.CodeFailedPrecondition, "calls can nest at most %d deep: %s", maxCallDepth,
			strings.Join(t.call.Chain, " → "))
	}

	if fail := t.followMessages(ctx, o); fail != nil {
		return nil, fail
	}
	o.Chain = append(slices.Clip(t.call.Chain), a.path())
	if !joins {
		return nil, nil
	}
	if fail := t.refuseLateTransaction(o); fail != nil {
		return nil, fail
	}
	return t.enlist(o)
}

// senderName returns the name of the actor in its one-way calls.
func (t *Turn) senderName() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.sender == "" {
		a := t.call.activation
		t.sender = rpc.ActorSender(a.shard.node.Session.ID(), a.path())
	}
	return t.sender
}

// keepInside prepares or refuses a call of a turn whose transaction nothing may leave.
func (t *Turn) keepInside(o *rpc.Call) *rpc.Failure {
	switch t.call.sort() {
	case previewTurn:
		return t.scope().joinPreview(o)
	case watchTurn:
		return joinWatched(o)
	case hookTurn:
		if s := t.scope(); s != nil && s.IsPreview() {
			return s.joinPreview(o)
		}
	}
	return nil
}

// storeEarlierTurns stores the changes that a handler has seen before it calls an actor outside of its transaction, because
// the call can depend on them.
func (t *Turn) storeEarlierTurns() *rpc.Failure {
	t.assertYielded()
	if t.IsOver() {
		return turnHasEnded()
	}
	if d := t.call.durable; d != nil {
		if err := d.participant.Settle(); err != nil {
			return t.callNotMade()
		}
	}
	if s := t.scope(); s != nil {
		return s.storeSeen()
	}
	return nil
}

// BeforeQuery stores the earlier turns of the handler's actor, because a query only reads what is stored.
func (t *Turn) BeforeQuery() *rpc.Failure {
	c := t.call
	if t.IsOver() || t.hasEnded() {
		return nil // the query of a stream or a goroutine has no order with the turns
	}
	if c.transaction != nil {
		_ = t.withEffects(func(e *effects) *rpc.Failure {
			e.hasQueried = true
			return nil
		})
	}

	retry := t.scope().stopSharing()
	if retry == nil && c.durable != nil && c.durable.participant.IsPending() {
		if err := c.durable.settle(); err != nil {
			t.retry(retryTransaction("an earlier turn of %s could not be stored", c.activation.self.Kind()))
		}
	}

	if t.retried() != nil {
		return rpc.Unavailable("the query was not run, because the handler has to run again: return this error")
	}
	return nil
}

// canBeStoredWith reports whether the calls of a handler have changed an actor, and one commit can contain its own actor, too.
func (c *call) canBeStoredWith(called []transaction.Part) bool {
	n := c.activation.shard.node
	hasWrites := slices.ContainsFunc(called, func(p transaction.Part) bool { return p.Writes() })
	if n.journal == nil || !hasWrites {
		return false
	}
	return n.together(n.transactionLimits(), c.activation.stateActor(), called[0].Commit.Actor) == nil
}
