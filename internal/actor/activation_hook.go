package actor

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file runs the hooks of an actor, and stores their messages and timers. It warns of what it does not store, because an error
// would cost the hook its other effects, too.

// hookEffects says which messages and timers of a hook are stored.
type hookEffects uint8

const (
	storeEffects hookEffects = iota
	dropTimers               // the actor is deleted
	dropEffects              // the hook is OnUndo
	joinTurn                 // a locked actor gets another instance
)

// runHook runs a hook of an actor for the call that needs it, which may be nil. The hook can send messages, set timers and publish
// events, which take effect if it returns nil. Its calls to other actors belong to no transaction. Its context ends after the node's
// call timeout, because calls wait for the hook.
func (a *activation) runHook(hook func(context.Context) error, mode hookEffects, needs *call) error {
	c := &call{activation: a, method: a.shard.kind.taskMethod, durable: a.durable,
		callExtras: &callExtras{origin: originHook}}
	c.turn.call = c
	c.turn.caller = a.shard.ctx
	c.turn.deadline = time.Now().Add(a.shard.node.CallTimeout)
	c.start()

	isKept := false
	defer func() {
		c.state.Store(callDone)
		c.turn.close()
		if !isKept {
			e, _ := c.turn.end()
			e.cancel(a.shard.outbox)
		}
	}()

	err := hook(&c.turn)
	e, retry := c.turn.end()
	if retry != nil { // for example, it could not read rows
		return retryCause{retry}
	}
	if err != nil {
		return err
	}

	if mode == dropTimers && e != nil {
		if slices.ContainsFunc(e.changes, journal.Change.SetsTimer) {
			a.warnOfLoss("OnPassivate has set a timer of a deleted actor; the timer is dropped")
		}
		e.changes = slices.DeleteFunc(e.changes, journal.Change.IsCleared)
	}

	hasChanges := e != nil && len(e.changes) > 0
	switch {
	case !hasChanges && len(c.turn.afterCommit) == 0:
	case mode == dropEffects:
		a.warnOfLoss("OnUndo has sent a message, changed a timer or published an event; that is dropped: change only fields there")
	case needs.takesHook(mode):
		isKept = true
		if hasChanges {
			needs.adoptHook(e, mode == joinTurn)
		}
		needs.turn.afterCommit = append(needs.turn.afterCommit, c.turn.afterCommit...)
	case !hasChanges:
		c.runAfterCommit()
	default:
		err = a.durable.submitHook(c, e)
		isKept = err == nil
	}
	return err
}

// takesHook reports whether the effects of a hook belong to the turn of c, which may be nil. They do if the hook has seen changes that
// the transaction of c may still undo, or if that may store nothing at all.
func (c *call) takesHook(mode hookEffects) bool {
	return c != nil && c.transaction != nil && (c.activation.lock != nil || mode == dropTimers || c.isPreview())
}

// runActivator runs OnActivate with runHook.
func (a *activation) runActivator(hook activator, mode hookEffects, needs *call) error {
	before := a.durable.presentState()
	return a.runHook(func(ctx context.Context) error {
		err := a.callHook(ctx, "OnActivate", hook.OnActivate)
		e, _ := TurnFrom(ctx).end()
		if err == nil && e != nil && len(e.changes) > 0 {
			e.stateOfHook = a.durable.stateOfHook(before)
		}
		return err
	}, mode, needs)
}

// stateOfHook returns the state if OnActivate has changed it, and that is stored with its messages and timers. A hook that notes what it
// has sent would otherwise send it again after each read. before is the state that the hook has found. No hook creates an actor, and none
// takes a unique value, because a refusal would then fail the reads, too.
func (d *durable) stateOfHook(before []byte) []byte {
	after := d.presentState()
	if bytes.Equal(after, before) {
		return nil
	}

	updatesStoredState := len(after) > 0 && d.hasStoredState()
	if !updatesStoredState || d.activation.shard.kind.checkNesting(after) != nil || d.takesUnique(after) {
		d.isHookSplit = true
		return nil
	}
	return after
}

// warnOfSplitHook warns if the actor leaves memory, and no handler has stored the change that belongs to the messages of OnActivate.
func (d *durable) warnOfSplitHook() {
	if d.isHookSplit && d.isActivationUnstored() && !d.deletes {
		d.activation.warnOfLoss("OnActivate has sent a message or set a timer, but no handler has stored its change of the state, so it " +
			"may do that again: make the change and the message in a handler")
	}
}

// submitHook stores the effects of a hook as a write of their own.
func (d *durable) submitHook(c *call, e *effects) error {
	w := journal.Write{Cause: journal.ByHook, Changes: e.changes}
	if e.stateOfHook != nil {
		d.setActivatedState(&w, e.stateOfHook)
	}
	if unstorable := d.checkSize(&w); unstorable != nil {
		return unstorable.Cause
	}

	c.awaitCommit(&w, e, true)
	w.Then(func(err error) {
		if err != nil {
			d.activation.rareFields().hasLostHook.Store(true)
			d.activation.warnOfLoss("the commit with the messages and timers of a hook has failed; OnActivate runs again, "+
				"but those of OnPassivate may be lost", "error", err)
		}
	})
	if fail := d.submit(w); fail != nil {
		return retryCause{fail}
	}
	return nil
}

// undoReadsForHook keeps OnPassivate from sending what a read has changed.
func (a *activation) undoReadsForHook() {
	if _, ok := a.actor.(passivator); ok && a.durable != nil {
		a.durable.undoReads()
	}
}

// runPassivator runs OnPassivate, if the actor has it. Errors are logged. needs is that of runHook.
func (a *activation) runPassivator(mode hookEffects, needs *call) {
	hook, ok := a.actor.(passivator)
	if !ok || a.shard.phase.Load() == shardGone {
		return
	}
	defer func() {
		if recovered := recover(); recovered != nil {
			p, stack := describePanic(recovered)
			a.shard.node.Logger.Error("OnPassivate panicked", a.logFields("panic", p, "stack", stack)...)
		}
	}()

	d := a.durable
	if d != nil && d.fit != fits {
		a.tryOnUndo() // the hook must not report derived values that were undone
	}
	if a.actor == nil { // OnUndo was abandoned
		return
	}

	before := d.presentState()
	hasChanges := false
	err := a.runHook(func(ctx context.Context) error {
		err := a.callHook(ctx, "OnPassivate", hook.OnPassivate)
		e, _ := TurnFrom(ctx).end()
		hasChanges = e != nil && len(e.changes) > 0
		return err
	}, mode, needs)
	if err != nil {
		a.shard.node.Logger.Warn("OnPassivate failed", a.logFields("error", err)...)
		return
	}

	if mode != dropTimers && !bytes.Equal(before, d.presentState()) {
		a.warnOfLoss("OnPassivate has changed the state; the change is dropped: make it in a handler, or send the actor a message")
	}
	if hasChanges && !needs.takesHook(mode) && a.durable != nil {
		// The hook cannot run again, so no later turn may share its commit, and make it collide. The next call finds a failure.
		_ = a.durable.settle()
	}
}
