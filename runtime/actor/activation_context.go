package actor

import (
	"context"
	"errors"

	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/stream"
)

// This file tells an instance that it has ended, through its context.
//
// The instances of an activation share its Self, so each of them has a number as well. The activation remembers why its latest
// instances have ended. So an instance gets the right context whenever it asks, and one that never asks has none.

// Instance is the Self of one instance of an actor.
type Instance struct {
	*Self
	number uint32
}

// Context returns a context that ends with the instance. It is safe for concurrent use.
func (i Instance) Context() context.Context { return i.owner.contextOf(i.number) }

// instances is what an activation knows about its instances. The activation's mutex guards it.
type instances struct {
	// latest is the number of the latest instance.
	latest uint32
	// ends has the end of the latest instance first, and then those of its predecessors.
	ends [3]instanceEnd
	// isEvicted is true if the memory limit has begun the latest passivation.
	isEvicted bool
}

// instanceEnd is the reason why an instance has ended.
type instanceEnd uint8

const (
	notEnded instanceEnd = iota
	endPassivated
	endEvicted
	endDeleted
	endImported
	endMoved
	endRolledBack
	endPanicked
	endAbandoned
	endNotActivated
	endRepeated
	endReloaded
	endWithShard // the context of the shard has the cause
	endForgotten // instances.ends has no room for it any more
)

// String completes the sentence "the instance has ended because ...".
func (e instanceEnd) String() string {
	return [...]string{
		endPassivated:   "the actor was passivated",
		endEvicted:      "the actor was evicted to free memory",
		endDeleted:      "the actor was deleted",
		endImported:     "an import has replaced the actor's data",
		endMoved:        "the actor is moving to another node",
		endRolledBack:   "a rollback needs a new instance",
		endPanicked:     "its code has panicked or ended its goroutine",
		endAbandoned:    "its code was abandoned after its deadline",
		endNotActivated: "its constructor or OnActivate has failed",
		endRepeated:     "its constructor has modified the state, and runs again to check the default values",
		endReloaded:     "the actor has to be loaded again, for example after a failed commit",
		endWithShard:    "the actor's node has lost its shard",
		endForgotten:    "newer instances have replaced it",
	}[e]
}

// cause returns the cause for the context of an instance.
func (e instanceEnd) cause() error {
	return errors.New("cajun: the instance has ended because " + e.String())
}

// instanceContext is the context of an instance. Package alias does not enter the types of this package, so an actor can keep it in
// a field, although it leads to the contexts of all other actors.
type instanceContext struct {
	context.Context
	cancel context.CancelCauseFunc
}

func newInstanceContext(parent context.Context) *instanceContext {
	ctx, cancel := context.WithCancelCause(parent)
	return &instanceContext{ctx, cancel}
}

// Value implements context.Context.
func (c *instanceContext) Value(key any) any {
	if _, isOwner := key.(ctxowner.Key); isOwner {
		return ctxowner.Instance{}
	}
	return c.Context.Value(key)
}

// contextOf implements owner.
func (a *activation) contextOf(number uint32) context.Context {
	a.mu.Lock()
	defer a.mu.Unlock()

	end := endForgotten
	age := a.instances.latest - number
	if age < uint32(len(a.instances.ends)) {
		end = a.instances.ends[age]
	}

	switch end {
	case notEnded:
		invariant.Check(age == 0, "an instance ends before its successor begins")
		rare := a.rareFields()
		if rare.context == nil {
			rare.context = newInstanceContext(a.shard.ends.instances)
		}
		return rare.context
	case endWithShard:
		return newInstanceContext(a.shard.ends.instances)
	}

	ended := newInstanceContext(context.WithoutCancel(a.shard.ends.instances))
	ended.cancel(end.cause())
	return ended
}

// beginInstance returns the Instance for a constructor that is about to run.
func (a *activation) beginInstance() Instance {
	a.endContext(endNotActivated) // a constructor may have ended its goroutine

	a.mu.Lock()
	defer a.mu.Unlock()

	all := &a.instances
	all.latest++
	copy(all.ends[1:], all.ends[:])
	all.ends[0] = notEnded
	return Instance{a.currentSelf(), all.latest}
}

// endContext ends the context of the latest instance. The first reason is kept. It comes before OnPassivate, so that the hook can wait
// for the goroutines of the instance.
func (a *activation) endContext(why instanceEnd) {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.instances.ends[0] != notEnded {
		return
	}

	if a.shard.ends.instances.Err() != nil {
		why = endWithShard
	}
	a.instances.ends[0] = why

	rare := a.rare.Load()
	if rare == nil || rare.context == nil {
		return
	}
	if why == endWithShard {
		rare.context.cancel(context.Cause(a.shard.ends.instances))
	} else {
		rare.context.cancel(why.cause())
	}
	rare.context = nil
}

// departureEnd returns the reason why an actor leaves memory in order.
func (a *activation) departureEnd() instanceEnd {
	a.mu.Lock()
	defer a.mu.Unlock()
	switch {
	case a.shard.phase.Load() != shardServing:
		return endMoved
	case a.instances.isEvicted && a.departure != departWhenEmpty:
		return endEvicted
	}
	return endPassivated
}

// assertContextLasts comes before a handler.
func (a *activation) assertContextLasts() {
	if invariant.Enabled {
		a.mu.Lock()
		defer a.mu.Unlock()
		invariant.Check(a.instances.ends[0] == notEnded, "an instance that has ended runs no handler")
	}
}

// shardEnds has the parents of the contexts that outlast a turn. They end with the shard, and have causes for the program.
type shardEnds struct {
	instances, streams             context.Context
	cancelInstances, cancelStreams context.CancelCauseFunc
}

func newShardEnds(shard context.Context) shardEnds {
	var e shardEnds
	e.instances, e.cancelInstances = context.WithCancelCause(shard)
	e.streams, e.cancelStreams = context.WithCancelCause(shard)
	return e
}

// leave ends the instances and the streams of a shard. If the node is closed, they have ended before, with rpc.ErrClosed.
func (e shardEnds) leave(why instanceEnd, cause error) {
	e.cancelInstances(why.cause())
	e.cancelStreams(stream.WithCode(cause))
}
