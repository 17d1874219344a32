package actor

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/runtime/alias"
	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/runtime/stream"
)

// This file makes the instance of an actor fit its state again after an undo.
//
//  1. durable.restore decodes the earlier state. Before that, it asks package alias whether the instance refers to the old memory.
//  2. The next turn calls renew. So no code of the program runs in the middle of an undo, and several undos cost one renewal.
//  3. An instance without aliases stays, and OnUndo runs. Otherwise the constructor makes another one, see replace.

// fitting is what an actor knows about the relation of its instance to its state.
type fitting struct {
	watch alias.Watch
	// isUndone is true between an undo and renew. isStale is true if the instance then refers to memory that has left the state.
	isUndone, isStale bool
}

// rollback restores the state before the turn.
func (d *durable) rollback() error { return d.restore(d.base, true) }

// restore sets the state to an encoded one. It changes the message in place, because the actor holds the pointer. isChanged is
// false if the message has these values already. The instance may need a renewal all the same, because the turn may
// have changed only its fields, or have replaced a part of the state by an equal one.
func (d *durable) restore(encoded []byte, isChanged bool) error {
	a := d.activation
	if d.state == nil {
		return nil
	}
	decode := func() error {
		if !isChanged {
			return nil
		}
		return proto.Unmarshal(encoded, d.state) // resets the message first
	}
	if a.actor == nil {
		return decode()
	}
	finder := a.shard.kind.aliases()
	d.isUndone, d.isStale = true, finder.Refers(&d.watch, a.actor, d.state)
	return finder.KeepMaps(&d.watch, d.state, decode)
}

// undoAnswer undoes a turn whose handler has returned an error. Most of these have not changed the state, and need no decoding.
func (d *durable) undoAnswer() {
	if d.restore(d.base, d.isChanged()) != nil {
		forget(d.activation)
	}
}

// ready makes the instance ready for a handler. c is the call that needs it.
func (a *activation) ready(c *call) *rpc.Failure {
	switch d := a.durable; {
	case a.actor == nil:
		return a.activate(c)
	case d == nil || d.state == nil:
	case d.isUndone:
		return a.renew()
	default:
		a.shard.kind.aliases().BeforeTurn(&d.watch, a.actor, d.state)
	}
	return nil
}

// renew makes the instance fit the state after an undo. After a failure, the actor has left memory.
func (a *activation) renew() (fail *rpc.Failure) {
	d := a.durable
	if _, hasHook := a.actor.(undoer); !hasHook && !d.isStale {
		d.isUndone = false
		return nil
	}
	a.shard.node.workers.yield(a) // the hooks may be slow
	returned := false
	defer func() {
		if p := recover(); p != nil {
			fail = a.activationPanicked(p)
		} else if !returned { // a hook has called runtime.Goexit
			forget(a)
		}
	}()
	if d.isStale || !a.keepInstance() {
		fail = a.replace()
	}
	returned = true
	return fail
}

// keepInstance runs OnUndo. It returns false if the hook has failed or changed the state, so that the fields are not reliable.
func (a *activation) keepInstance() (kept bool) {
	defer func() {
		if p := recover(); p != nil {
			a.shard.notify(NoticePanic, a.self.key, "OnUndo panicked", fmt.Sprint(p))
			a.shard.node.Logger.Error("OnUndo panicked; the actor is created again", about(a, "panic", p, "stack", string(debug.Stack()))...)
		}
	}()
	d := a.durable
	err := a.runHook(a.actor.(undoer).OnUndo, dropEffects, nil)
	if err == nil && d.isChanged() {
		err = errors.New("it has changed the state: change only other fields")
	}
	if err != nil {
		a.shard.node.Logger.Warn("OnUndo failed; the actor is created again", about(a, "error", err)...)
		return false
	}
	d.isUndone = false
	a.shard.kind.aliases().BeforeTurn(&d.watch, a.actor, d.state)
	return true
}

// replace gives the actor another instance, with the same state and the same streams. The hooks run, so that the old instance
// frees its resources and the new one has its own. For everybody else the actor has stayed in memory. So the messages and timers of
// the hooks are dropped, and their changes of the state and those of the constructor are taken back.
func (a *activation) replace() *rpc.Failure {
	d, kind, old := a.durable, a.shard.kind, a.actor
	a.runPassivator(dropEffects)
	d.state = kind.newState() // goroutines of the old instance may still use the old message
	if err := proto.Unmarshal(d.base, d.state); err != nil {
		forget(a)
		return notActivated(a.self.Kind(), err)
	}
	owned := kind.aliases().Owned(d.state)
	if fail := a.construct(d.state, dropEffects, nil); fail != nil {
		return fail
	}
	kind.aliases().Learn(old, a.actor, d.state)
	d.revert(owned)
	if hook, ok := a.actor.(undoer); ok {
		if err := a.runHook(hook.OnUndo, dropEffects, nil); err != nil {
			a.runPassivator(dropEffects)
			forget(a)
			return notActivated(a.self.Kind(), fmt.Errorf("OnUndo: %w", err))
		}
		d.revert(owned)
	}
	a.carryStreams(old)
	return d.adopt()
}

// revert takes back what the constructor or a hook has changed in the state.
func (d *durable) revert(owned alias.Owned) {
	if !d.isChanged() {
		return
	}
	kind := d.activation.shard.kind
	if want := kind.newState(); proto.Unmarshal(d.base, want) == nil {
		kind.aliases().Revert(d.activation.actor, d.state, want, owned)
	}
}

// adopt begins the turns of a new instance. After a failure, the actor has left memory.
func (d *durable) adopt() *rpc.Failure {
	a := d.activation
	if fail := d.rebase(d.state); fail != nil {
		forget(a)
		return fail
	}
	d.fitting = fitting{watch: a.shard.kind.aliases().Watch(a.actor, d.state)}
	return nil
}

// carryStreams passes the readers of an old instance to the present one. It ends the streams that might wait for the old
// instance for ever, so that their readers open them again.
func (a *activation) carryStreams(old any) {
	a.mu.Lock()
	hasStreams := len(a.streams) > 0
	a.mu.Unlock()
	if !hasStreams {
		return
	}
	carried := a.shard.kind.aliases().Carry(old, a.actor, streamOwner{a})
	a.mu.Lock()
	defer a.mu.Unlock()
	for p := range a.streams {
		if !carried.IsComplete || carried.HadChannels && !p.ReadsTopic() {
			p.Cancel(stream.ErrPassivated)
		}
	}
}

// undoer is implemented by actors that derive fields from their state.
type undoer interface {
	OnUndo(context.Context) error
}
