package actor

import (
	"bytes"
	"context"

	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file refuses the queries whose result would contradict their transaction.
//
// A query reads the state store, which has no change of a transaction before the commit. So a query is refused if it would miss a change
// of its kind of actors: one that a call has returned to the transaction, or one that the querying handler has made. A call that is still
// running counts as later than the query, and that includes the handlers that wait for the querying one.
//
// The store keeps no snapshot between two reads. So a function of Atomically, which promises a consistent view, gets one query.

// queryOutside is the way out for a handler.
const queryOutside = "If the committed states are enough for a handler, pass the query Self.Context()"

// BeginQuery prepares a query for the actors of the kind with this name and identity. It returns a failure if the transaction of ctx does
// not allow the query.
func BeginQuery(ctx context.Context, name, identity string) *rpc.Failure {
	t, s := Inside(ctx)
	if t != nil {
		return t.beginQuery(ctx, name, identity)
	}
	if s != nil {
		return s.beginQuery(name, identity)
	}
	return nil
}

// beginQuery is BeginQuery for a handler or a hook.
func (t *Turn) beginQuery(ctx context.Context, name, identity string) *rpc.Failure {
	if fail := t.BeforeQuery(); fail != nil { // first, because the changes of earlier turns are no reason for a refusal
		return fail
	}
	if t.scope().hasChanged(identity) {
		return missesCall(name)
	}

	c := t.call
	mayHaveChangedKind := c.activation.stateActor().Shard.Kind == identity && !c.method.spec.Options.NoSideEffects
	// Another goroutine must not read the state, because the handler may write it meanwhile.
	if mayHaveChangedKind && ctxowner.IsRunning(ctx) && t.hasChangedActor() {
		return rpc.FailedPrecondition("the query of %s was not run, because it would miss what the handler has changed in its own actor, "+
			"which is not committed yet: query before the change. %s", name, queryOutside)
	}
	return nil
}

// beginQuery is BeginQuery for a function of Atomically.
func (s *Scope) beginQuery(name, identity string) *rpc.Failure {
	if s.hasChanged(identity) {
		return missesCall(name)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if s.hasQueried && !s.closed {
		return rpc.FailedPrecondition("the query of %s was not run, because it would read another snapshot than the earlier query or page "+
			"in this Atomically: read all that you need with one States, or query before Atomically, and call the actors inside it", name)
	}
	s.hasQueried = true
	return nil
}

func missesCall(name string) *rpc.Failure {
	return rpc.FailedPrecondition("the query of %s was not run, because it would miss what an earlier call of its transaction has changed, "+
		"which is not committed yet: query before that call, and then call the actors for their present states. %s", name, queryOutside)
}

// hasChanged reports whether the code of s, which may be nil, is running and relies on a change of an actor of the kind with this identity.
func (s *Scope) hasChanged(identity string) bool {
	if s == nil {
		return false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return false
	}
	for _, v := range s.view.Versions().All() {
		if v.Actor.Shard.Kind == identity && v.IsChanged() {
			return true
		}
	}
	return false
}

// hasChangedActor reports whether the handler is running, and has changed the state of its actor, or has created or deleted it.
func (t *Turn) hasChangedActor() (hasChanged bool) {
	_ = t.withEffects(func(e *effects) *rpc.Failure { // the turn cannot end meanwhile, so no other one uses the state
		if !e.closed && !t.IsOver() && e.durable != nil {
			createsByRow := e.rows.HasWrites() && !e.durable.exists()
			hasChanged = e.deletes() || e.changesStateInHook() || createsByRow || t.call.hasChangedState(e.durable)
		}
		return nil
	})
	return hasChanged
}

// hasChangedState reports whether the running code has changed the state. A hook has found it with the defaults of the constructor.
func (c *call) hasChangedState(d *durable) bool {
	if hook, isHook := c.work.(*hookWork); isHook {
		return !bytes.Equal(d.presentState(), hook.before)
	}
	return d.isChanged()
}

// keepsState reports whether the write of a joined call is that of a read, and follows no change of its transaction.
func (c *call) keepsState(w *journal.Write) bool {
	if w.Cause != journal.ByRead {
		return false
	}
	relied, _ := c.transaction.Relies.Of(c.activation.stateActor())
	return !relied.IsChanged()
}
