package actor

import (
	"context"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
	"github.com/cajun-go/cajun/link"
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
	if o.Task.Kind.IsAboutDeadLetters() || o.Task.Kind.IsAboutQueue() || o.Task.Kind == link.TaskDelete {
		return nil, rpc.FailedPrecondition("a handler cannot manage dead letters or queues, or delete other actors: use another " +
			"context than the handler's, such as that of a step")
	}
	if t.call.isShown() {
		if fail := t.scope().joinShown(o); fail != nil {
			return nil, fail
		}
	}
	if t.call.isWatched() {
		if fail := joinWatched(o); fail != nil {
			return nil, fail
		}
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
	a := t.call.activation
	a.shard.node.workers.Yield(a)
	joins := t.owns(o)
	if !joins {
		t.call.makeFinal(a.shard.kind.rehearsal)
	}
	o.HasWaited = true                                             // the call may first wait for the state store
	if d := t.call.durable; !joins || d != nil && d.sends.Load() { // see followMessages
		if fail := t.storeEarlierTurns(); fail != nil {
			return nil, fail
		}
	}
	if t.call.isStorer && t.call.durable.participant.Settle() != nil { // the called actor is perhaps on another node
		return nil, callNotMade()
	}
	o.Hops, o.Nested = t.call.Hops, true
	caller, called := a.path(), o.Path()
	inCircle := called == caller || slices.Contains(t.call.Chain, called)
	switch {
	case o.Method.OneWay && inCircle:
		return nil, nil // waiting would be a deadlock, because the called actor waits for this turn
	case o.Method.OneWay:
		return nil, t.followMessages(ctx, o)
	case inCircle:
		return nil, rpc.Refuse(connect.CodeFailedPrecondition,
			"the call would wait for itself: %s: use a one-way call, or pass the necessary data in the request",
			strings.Join(append(append(slices.Clone(t.call.Chain), caller), called), " → "))
	case len(t.call.Chain)+1 >= maxCallDepth:
		return nil, rpc.Refuse(connect.CodeFailedPrecondition, "calls can nest at most %d deep: %s", maxCallDepth,
			strings.Join(t.call.Chain, " → "))
	}
	if fail := t.followMessages(ctx, o); fail != nil {
		return nil, fail
	}
	o.Chain = append(slices.Clone(t.call.Chain), caller)
	if joins {
		return t.enlist(o)
	}
	return nil, nil
}

// deadlockSuspicion is how long a call waits for a message while other turns may wait for the
// calling actor. After that, the runtime assumes a deadlock.
const deadlockSuspicion = time.Second

// deadlockCheck is how often such a call checks for other turns that wait for the actor.
const deadlockCheck = 20 * time.Millisecond

// followMessages blocks a call of a handler until the earlier messages from its actor to the called
// one were handled, or have failed once. Only messages of earlier turns count. The wait ends with
// the call's deadline.
func (t *Turn) followMessages(ctx context.Context, o *rpc.Call) *rpc.Failure {
	a := t.call.activation
	if d := t.call.durable; d != nil && !d.sends.Load() {
		return nil
	}
	wait := a.shard.outbox.Wait(a.self.key, o.ActorID)
	if wait == nil {
		return nil
	}
	defer wait.End()
	defer t.beginWaitForMessages(o).End()
	ctx, cancel := context.WithDeadline(ctx, o.Deadline)
	defer cancel()
	suspicious := time.Now().Add(deadlockSuspicion)
	look := time.NewTicker(deadlockCheck)
	defer look.Stop()
	for {
		changed := wait.Changed()
		if changed == nil {
			return nil
		}
		select {
		case <-changed:
			a.storeUpdates(t)
		case <-look.C:
			// The handler of the message may wait for this actor, which then has to let it pass.
			late := time.Now().After(suspicious)
			retry := retryTransaction("an earlier message to %s has to be handled first", o.Method.Kind.Name)
			switch undone := t.retried(); {
			case undone != nil: // ctx may not end with the turn's context
				return rpc.Interrupted(retryCause{undone}, guarantee.NotExecuted, "while an earlier message of the calling actor was not handled yet")
			case t.call.origin == originHook:
			case late && t.call.isMessage:
				retry.Retryable = true // by the sender of the message, whose calls then stop waiting: see IsDeadlockRetry
				t.retry(retry)
			case a.isAwaitedBy(o.Path(), t), late && (a.isAwaited(t) || t.scope() != nil && a.hasUpdates()):
				t.retry(retry)
			}
		case <-ctx.Done():
			if t.call.durableOneWay() { // this does not count as a failed run of the message's handler
				t.retry(retryTransaction("an earlier message to %s was not handled in time", o.Method.Kind.Name))
			}
			return rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted,
				"while an earlier message of the calling actor was not handled yet"+wait.Failure())
		case <-a.shard.ctx.Done():
			return rpc.Interrupted(rpc.CauseOf(a.shard.ctx), guarantee.NotExecuted,
				"while an earlier message of the calling actor was not handled yet")
		}
	}
}

// storeEarlierTurns stores the changes that a handler has seen before it calls an actor outside of its transaction, because
// the call can depend on them.
func (t *Turn) storeEarlierTurns() *rpc.Failure {
	if t.IsOver() {
		return turnHasEnded()
	}
	if d := t.call.durable; d != nil {
		d.participant.Lock()
		isShared := d.root.inUse()
		d.participant.Unlock()
		if isShared {
			return nil // the transaction is stored as a whole
		}
		if d.participant.Settle() != nil {
			return callNotMade()
		}
	}
	if s := t.scope(); s != nil {
		return s.storeSeen()
	}
	return nil
}

// storeUpdates stores the updates of the actor's messages while its turn waits for other actors. A
// receiver has space for more messages only after that. A turn with a transaction stores nothing
// before its end.
func (a *activation) storeUpdates(turn *Turn) {
	_ = turn.withEffects(func(e *effects) *rpc.Failure {
		if !e.closed && e.scope.Load() == nil && a.load() == nil {
			a.stageUpdates()
		}
		return nil
	})
}

// hasUpdates reports whether updates of the actor's messages are not stored yet.
func (a *activation) hasUpdates() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.background.pending != nil && len(a.background.pending.updates) > 0
}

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
		n.together(n.transactionLimits(), c.activation.stateActor(), called[0].Commit.Actor) == nil
}
