package actor

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/telemetry"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file creates the instance of an actor, and removes it from memory.

// hookEffects says which messages and timers of a hook are stored.
type hookEffects uint8

const (
	storeEffects hookEffects = iota
	dropTimers               // the actor is deleted
	dropEffects              // the hook is OnUndo
	joinTurn                 // a locked actor gets another instance, so they are stored with the turn that needs it
)

// runHook runs a hook of an actor. The hook can send messages and set timers, which are stored if
// it returns nil. Its calls to other actors belong to no transaction. Its context ends after the
// node's call timeout, because calls wait for the hook.
func (a *activation) runHook(hook func(context.Context) error, mode hookEffects, needs *call) error {
	c := &call{activation: a, method: a.shard.kind.taskMethod, durable: a.durable,
		callExtras: &callExtras{origin: originHook}}
	c.turn.call, c.turn.caller, c.turn.deadline = c, a.shard.ctx, time.Now().Add(a.shard.node.CallTimeout)
	c.start()
	returned := false
	defer func() {
		c.state.Store(callDone)
		c.turn.close()
		if !returned { // without an error
			e, _ := c.turn.end()
			e.cancel(a.shard.outbox)
		}
	}()
	err := hook(&c.turn)
	if retry := c.turn.retried(); retry != nil { // it could not read rows
		return retryCause{retry}
	}
	if err != nil || mode == dropEffects {
		return err
	}
	e, _ := c.turn.end()
	if e != nil && mode == dropTimers {
		e.changes = slices.DeleteFunc(e.changes, journal.Change.IsCleared)
	}
	if e == nil || len(e.changes) == 0 {
		returned = true
		return nil
	}
	if returned = mode == joinTurn || needs != nil && needs.isShown(); returned {
		needs.adoptHook(e, mode == joinTurn)
		return nil
	}
	if a.lock != nil { // after a deletion in the same transaction
		return errors.New("it cannot send messages or set timers while a transaction has locked the actor")
	}
	turn := journal.Delta{State: a.durable.base, Changes: e.changes}
	if unstorable := a.durable.checkSize(turn); unstorable != nil {
		return unstorable.Cause
	}
	returned = true
	if fail := a.durable.stageDelta(turn, a.durable.afterChanges(c, e)); fail != nil {
		return errors.New(fail.Message)
	}
	return nil
}

// activate creates the instance of the actor and runs OnActivate. c is the call that needs it, or nil.
func (a *activation) activate(c *call) (fail *rpc.Failure) {
	defer func() {
		if p := recover(); p != nil {
			fail = a.activationPanicked(p)
		}
	}()
	host := a.shard.kind
	var state proto.Message
	if host.newState != nil {
		if fail := a.load(); fail != nil {
			return fail
		}
		state = a.durable.state
	}
	if fail := a.construct(state, storeEffects, c); fail != nil {
		return fail
	}
	if state != nil {
		if fail := a.durable.adopt(); fail != nil {
			return fail
		}
	}
	host.metrics.Count(telemetry.Activation)
	return nil
}

// construct runs the constructor and OnActivate. After a failure, the actor has left memory.
func (a *activation) construct(state proto.Message, mode hookEffects, c *call) *rpc.Failure {
	actor, err := a.shard.kind.spawn(&a.self, state)
	if err == nil && isNil(actor) {
		err = errors.New("the function that creates it returned nil")
	}
	if err != nil {
		a.dropMemory()
		return notActivated(a.self.Kind(), err)
	}
	a.setInstance(actor)
	if hook, ok := actor.(activator); ok {
		if err := a.runHook(hook.OnActivate, mode, c); err != nil {
			a.dropMemory()
			if a.shard.ctx.Err() != nil {
				return a.shard.notOwner() // the next owner activates the actor
			}
			return notActivated(a.self.Kind(), err)
		}
	}
	return nil
}

// setInstance replaces the instance of the actor. actor may be nil.
func (a *activation) setInstance(actor any) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.actor, a.hasInstance = actor, actor != nil
}

// activationPanicked drops an actor whose constructor or hook has panicked with p, and returns the failure for its call.
func (a *activation) activationPanicked(p any) *rpc.Failure {
	a.shard.notify(NoticePanic, a.self.key, "the actor panicked while it was activated", fmt.Sprint(p))
	a.shard.node.Logger.Error("an actor panicked while it was activated", a.logFields("panic", p, "stack", string(debug.Stack()))...)
	a.dropMemory()
	return rpc.Refuse(connect.CodeInternal, "%s panicked while it was activated; its stack is in the log of node %s",
		a.self.Kind(), a.shard.node.Node)
}

// deactivate runs OnPassivate and removes the instance of the actor.
func (a *activation) deactivate() {
	if s := a.suspendStamp(); s != nil {
		defer a.rareFields().stamp.Store(s) // a call may keep the activation in memory
	}
	defer a.dropMemory()
	a.undoReadsForHook()
	a.runPassivator(storeEffects, nil)
}

// undoReadsForHook keeps OnPassivate from sending what a read has changed.
func (a *activation) undoReadsForHook() {
	if _, ok := a.actor.(passivator); ok && a.durable != nil {
		a.durable.undoReads()
	}
}

// runPassivator runs OnPassivate, if the actor has it. Errors are logged. needs is the call for joinTurn.
func (a *activation) runPassivator(mode hookEffects, needs *call) {
	hook, ok := a.actor.(passivator)
	if !ok || a.shard.phase.Load() == shardGone {
		return
	}
	defer func() {
		if p := recover(); p != nil {
			a.shard.node.Logger.Error("OnPassivate panicked", a.logFields("panic", p, "stack", string(debug.Stack()))...)
		}
	}()
	if a.durable != nil && a.durable.isUndone {
		a.tryOnUndo() // the hook must not report derived values that were undone
	}
	if err := a.runHook(hook.OnPassivate, mode, needs); err != nil {
		a.shard.node.Logger.Warn("OnPassivate failed", a.logFields("error", err)...)
	}
}

// delete implements owner.
func (a *activation) delete(ctx context.Context) *rpc.Failure {
	t := TurnFrom(ctx)
	if t == nil || t.call.activation != a || t.call.origin == originHook {
		return rpc.FailedPrecondition("%s cannot be deleted here: call Delete in a handler of the same actor, with the "+
			"handler's context", a.self.Kind())
	}
	want := func(e *effects) *rpc.Failure { e.deletion.wanted = true; return nil }
	if a.shard.node.journal == nil {
		return t.withEffects(want)
	}
	return t.change("the deletion of the actor", want)
}

// retire removes the instance of a deleted actor from memory. The next call creates another instance with an empty
// state.
func (a *activation) retire() {
	if a.actor != nil {
		a.runPassivator(dropTimers, nil)
		a.shard.kind.metrics.Count(telemetry.Passivation)
	}
	if a.durable != nil {
		a.durable.deletes = true
	}
	a.dropInstance()
}

// passivateIfIdle passivates the actor if it was last used before the given time of the coarse
// clock.
func (a *activation) passivateIfIdle(before int64) (leaving bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.isIdleSince(before) && !a.isWatchedAfter(before) {
		a.beginPassivation()
	}
	return a.departure != departNever
}

// isIdleSince reports whether nobody has used the actor after this time of the coarse clock. The caller holds a.mu.
func (a *activation) isIdleSince(at int64) bool {
	return a.phase == phaseIdle && a.lastUsed <= at && len(a.streams) == 0
}

// beginPassivation makes an idle actor leave memory, unless a call arrives before. The caller holds a.mu.
func (a *activation) beginPassivation() {
	a.departure = departIfUnused
	a.wake(false)
}

// leaveMemory removes the activation from its shard. It returns false if calls have arrived
// meanwhile. Then the actor is activated again.
func (a *activation) leaveMemory() bool {
	a.mu.Lock()
	a.departure = departNever
	if a.head != nil || a.wantsBackground() || a.background.hasWork() && a.shard.phase.Load() == shardServing {
		a.mu.Unlock()
		return false
	}
	a.phase = phaseRemoved
	a.mu.Unlock()
	a.shard.remove(a)
	return true
}
