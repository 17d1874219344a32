package actor

import (
	"bytes"
	"context"
	"errors"
	"fmt"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/actor/emptymaps"
	"github.com/cajun-go/cajun/runtime/actor/sharing"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file undoes a turn. If a handler that has called other actors returns an error:
//
//  1. durable.submitTurn drops the messages of the turn, and restores the state with undoAfterError. A turn without an answer, for
//     example one that has to run again, ends in undoTurn instead.
//  2. Scope.close leaves the changes of the called actors out of the transaction. If the error is stored as a reply,
//     rootTransaction.end calls node.Decide after that commit. Otherwise Scope.leave calls it at once.
//  3. node.Decide sends the decision, which lists no change as stored, to the other nodes. There, runtime/engine/connect.go passes
//     it to node.Decide again.
//  4. actorLock.settle restores the state of each called actor, and drops its messages (transaction_decision.go).
//
// Then the instance of each actor has to fit its state again:
//
//  1. durable.restore decodes the earlier state into new memory, unless only a successor will read it, and notes what the instance needs.
//  2. The next turn calls renew. So no code of the program runs in the middle of an undo, and several undos cost one renewal.
//  3. With UNDO_KEEP, the instance stays, and OnUndo runs. Otherwise the constructor makes another one, see replace.

// undoTurn drops the effects of a turn, which may be nil, and restores the state before it.
func (a *activation) undoTurn(e *effects) {
	e.cancel(a.shard.outbox)

	d := a.durable
	hasReplacedUnderLock := e != nil && e.hasReplaced && a.lock != nil
	if d != nil && hasReplacedUnderLock {
		_ = a.lock.setStateTo(a.lock.present) // the activation's change of the state goes with its messages
		return
	}

	if d != nil && !d.isUntouchedByRead() {
		if err := d.rollback(); err != nil {
			a.dropMemory()
			return
		}
	}
	if e != nil && e.hasActivated {
		a.endContext(endRolledBack)
		a.discardInstance() // OnActivate has to set its timers again
	}
}

// undoExitedTurn undoes a turn whose handler has ended its goroutine, and returns its failure.
func (c *call) undoExitedTurn() *rpc.Failure {
	a := c.activation
	e, _ := c.endTurn()
	e.cancel(a.shard.outbox)
	if s := c.scope(); s != nil {
		s.leave(e.durable)
	}
	a.endContext(endPanicked)
	a.discardInstance()
	return c.notStored(endedGoroutine(c.method.spec))
}

// fitting is what an actor knows about the relation of its instance to its state.
type fitting struct {
	// maps says which maps of the state the activation has left nil.
	maps emptymaps.Uses
	fit  fit
	// isTentative is true if an undo may take back what the activation has done. Then each undo needs another activation.
	isTentative bool
	// isUndecoded is true if the message still has undone changes, because no code of the stale instance runs any more. The state is base.
	isUndecoded bool
	// access is that of the latest handler. checksum is that of the state while it is base, or zero. See turn_checksum.go.
	access   stateAccess
	checksum sharing.Checksum
}

// fit is what an instance needs before its next handler.
type fit uint8

const (
	fits   fit = iota
	undone     // OnUndo, because an undo has restored the state
	stale      // a successor, because it may refer to memory that has left the state
)

// rollback restores the state before the turn.
func (d *durable) rollback() error { return d.restoreBase(true) }

// restoreBase is restore for the state before the turn. It leaves the decoding to the next instance if the present one has no use for it.
func (d *durable) restoreBase(isChanged bool) error {
	if d.state == nil || d.isReadAfterUndo() {
		return d.restore(d.base, isChanged)
	}

	d.noteUndo(isChanged)
	d.isUndecoded = true
	return nil
}

// isReadAfterUndo reports whether code of the program may read the present state message after an undo.
func (d *durable) isReadAfterUndo() bool {
	return d.activation.actor == nil || d.mayKeepInstance()
}

// restore sets the state to an encoded one. It changes the message in place, because the actor keeps the pointer. isChanged is
// false if the message has these values already. The instance may need a renewal all the same, because the turn may
// have changed only its fields, or have replaced a part of the state by an equal one.
func (d *durable) restore(encoded []byte, isChanged bool) error {
	a := d.activation
	if d.state == nil {
		return nil
	}
	d.noteUndo(isChanged)

	decode := func() error {
		if !isChanged && !d.isUndecoded {
			return nil
		}
		d.isUndecoded = false
		return proto.Unmarshal(encoded, d.state) // resets the message first
	}
	if a.actor == nil {
		return decode()
	}
	return a.shard.kind.maps().Keep(d.maps, d.state, decode)
}

// noteUndo notes what the instance needs after an undo.
func (d *durable) noteUndo(isChanged bool) {
	a := d.activation
	d.forgetChecksum()
	d.isShared = false
	if a.actor == nil {
		return
	}
	if s := a.shard.node.Seam; s != nil && isChanged && d.isChanged() {
		s.Undo(a.self.Kind(), a.self.key)
	}

	if d.mayKeepInstance() {
		d.fit = undone
	} else {
		d.fit = stale
	}
}

// mayKeepInstance reports whether the instance stays after an undo. Only another activation brings back what an undo has taken from a
// tentative one.
func (d *durable) mayKeepInstance() bool {
	return d.activation.shard.kind.keepsInstances && !d.isTentative && d.fit != stale
}

// undoAfterError undoes a turn whose handler has returned an error. Most of these have not changed the state, and need no decoding.
func (d *durable) undoAfterError() {
	if d.state == nil || d.isUntouchedByRead() {
		return
	}

	needsDecoding := true
	if d.isReadAfterUndo() {
		encoded, isShared, err := d.encode()
		needsDecoding = err != nil || isShared || !bytes.Equal(encoded, d.base)
	}
	if err := d.restoreBase(needsDecoding); err != nil {
		d.activation.dropMemory()
	}
}

// ready makes the instance ready for a handler. c is the call that needs it.
func (a *activation) ready(c *call) (fail *rpc.Failure) {
	if a.shard.kind.newState == nil {
		if a.actor != nil {
			return nil
		}
		return a.activate(c)
	}

	if d := a.durable; d != nil && d.isShared {
		d.endSharing()
	}
	if a.actor == nil || a.durable.fit != fits {
		fail = a.runHooksFor(c)
	}

	// OnActivate is a turn of its own, unless it belongs to that of c.
	if d := a.durable; fail == nil && d != nil && d.isShared && !c.takesHook() {
		d.endSharing()
		fail = a.runHooksFor(c)
	}

	if d := a.durable; fail == nil && d != nil {
		d.beginAccess(c.method.spec)
	}
	return fail
}

// runHooksFor activates or renews an actor with a state. A transaction that has read the actor before has to run again if the hooks
// store a change, because it would see two versions.
func (a *activation) runHooksFor(c *call) (fail *rpc.Failure) {
	if fail := a.load(); fail != nil {
		return fail
	}

	before := a.durable.latestState()
	if a.actor == nil {
		fail = a.activate(c)
	} else {
		fail = a.renew(c)
	}
	if fail != nil || c.transaction == nil {
		return fail
	}

	_, hasRead := c.transaction.Relies.Of(a.stateActor())
	if hasRead && !bytes.Equal(before, a.durable.latestState()) {
		return retryTransaction("a hook has changed %s after the transaction had read it", a.self.Kind())
	}
	return nil
}

// renew makes the instance fit the state after an undo, for the call c. After a failure, the actor has left memory.
func (a *activation) renew(c *call) (fail *rpc.Failure) {
	d := a.durable
	a.shard.node.workers.Yield(a) // the hooks may be slow
	returned := false
	defer func() {
		if p := recover(); p != nil {
			fail = a.activationPanicked(p)
		} else if !returned { // a hook has called runtime.Goexit
			a.dropMemory()
		}
		if fail != nil && a.lock != nil {
			c.turn().effects().cancel(a.shard.outbox) // those of the hooks
		}
	}()

	err := errStale
	if d.fit != stale {
		err = a.tryOnUndo(c)
	}
	_, runsAgain := errors.AsType[*hookRetry](err)
	switch {
	case err == nil:
	case runsAgain:
		d.fit = undone
		fail = a.constructionFailure(c, err)
	case a.actor == nil: // OnUndo was abandoned
		fail = a.activate(c)
	default:
		fail = a.replace(c)
	}
	returned = true
	return fail
}

// errStale says that an instance needs a successor.
var errStale = errors.New("the fields of the instance are not reliable")

// tryOnUndo is runOnUndo for an instance that is replaced after a failure of the hook.
func (a *activation) tryOnUndo(c *call) (err error) {
	defer func() {
		if recovered := recover(); recovered != nil {
			p, stack := describePanic(recovered)
			a.shard.notify(NoticePanic, a.self.key, "OnUndo panicked", fmt.Sprint(p))
			a.shard.node.Logger.Error("OnUndo panicked; the actor is created again", a.logFields("panic", p, "stack", stack)...)
			err = errStale
		}
	}()

	err = a.runOnUndo(c)
	if _, runsAgain := errors.AsType[*hookRetry](err); err != nil && !runsAgain {
		a.shard.node.Logger.Warn("OnUndo failed; the actor is created again", a.logFields("error", err)...)
	}
	return err
}

// runOnUndo runs OnUndo for c, which may be nil, if the actor has it.
func (a *activation) runOnUndo(c *call) error {
	a.durable.fit = fits
	instance, ok := a.actor.(undoer)
	if !ok {
		return nil
	}
	return a.runHook(a.hookFor(c, hook{name: "OnUndo", run: instance.OnUndo, rules: undoRules, replaces: true}))
}

// replace gives the actor another instance for the call c, which may be nil. That is an activation, except that the streams stay.
func (a *activation) replace(c *call) *rpc.Failure {
	d := a.durable
	old := a.actor
	before := d.base

	a.endContext(endRolledBack)
	d.state = a.shard.kind.newState() // goroutines of the old instance may still use the old message
	d.isUndecoded = false
	if err := proto.Unmarshal(d.base, d.state); err != nil {
		a.dropMemory()
		return notActivated(a.self.Kind(), err)
	}
	if fail := a.construct(d.state, c, true); fail != nil {
		return fail
	}
	if fail := d.adopt(); fail != nil {
		return fail
	}

	// The earlier turns may not be stored yet, so a refused commit can take back a change of the activation, too.
	d.isTentative = !bytes.Equal(before, d.base) || (c != nil && c.hasReplaced())
	if err := a.runOnUndo(c); err != nil {
		a.endContext(endRolledBack)
		a.dropMemory()
		return a.constructionFailure(c, fmt.Errorf("OnUndo: %w", err))
	}
	a.carryStreams(old)
	return nil
}

// hasReplaced reports whether the turn contains effects of the hooks of a replacement.
func (c *call) hasReplaced() bool {
	c.turn().mu.Lock()
	defer c.turn().mu.Unlock()
	return c.turn().effect != nil && c.turn().effect.hasReplaced
}

// adopt begins the turns of a new instance. After a failure, the actor has left memory.
func (d *durable) adopt() *rpc.Failure {
	a := d.activation
	before := d.base
	if fail := d.rebase(); fail != nil {
		a.dropMemory()
		return fail
	}
	d.fitting = fitting{maps: a.shard.kind.maps().Uses(d.state), isTentative: a.lock != nil && !bytes.Equal(before, d.base)}
	return nil
}

// undoer is implemented by actors that derive fields from their state.
type undoer interface {
	OnUndo(context.Context) error
}
