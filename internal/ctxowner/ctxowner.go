// Package ctxowner tells whether a context belongs to the code of the program that the calling goroutine runs. A call with another context
// would escape the rollback of that code, or be made again by each of its runs.
//
// The context names its owner as a value, and the stack names the owner of the running code. A goroutine that the code starts has a stack of
// its own, so it runs no code in this sense.
package ctxowner

import (
	"context"
	"reflect"
	"runtime"

	"github.com/cajun-go/cajun/internal/invariant"
)

// Sort tells what a piece of code is.
type Sort uint8

// The sorts of code.
const (
	Actor       Sort = iota // code that has a Self: a handler, a hook, a constructor, or a Turn or condition of a workflow
	Step                    // the function of a Step
	Transaction             // the function of Atomically
	Workflow                // the code of a workflow between its steps
	sorts
)

// Key is the context key of the owner of a context. The owner is a pointer that stands for one piece of code, or else Instance or Node.
// Each context that a node gives to the program has one.
type Key struct{}

// Instance owns the result of Self.Context, which is the way out of an actor's transaction.
type Instance struct{}

// Node owns the contexts that belong to no code, such as that of a stream after its handler has returned.
type Node struct{}

// HasOwner reports whether ctx comes from a node.
func HasOwner(ctx context.Context) bool { return ctx.Value(Key{}) != nil }

// WithOwner returns a context for a new piece of code.
func WithOwner(ctx context.Context) context.Context { return &owned{ctx} }

// owned is a context that is its own owner.
type owned struct{ context.Context }

// Value implements context.Context.
func (o *owned) Value(key any) any {
	if _, isOwner := key.(Key); isOwner {
		return o
	}
	return o.Context.Value(key)
}

// Run calls f as the code that owns ctx. For code that gets no context, pass context.Background().
func Run(ctx context.Context, sort Sort, f func()) {
	owner := ctx.Value(Key{})
	spell(numberOf(owner)+uint64(sort), f)
	runtime.KeepAlive(owner) // no other owner may get its address
}

// Foreign reports whether the goroutine runs code that must not use ctx, and the sort of that code. Only the innermost code counts.
func Foreign(ctx context.Context) (_ Sort, isForeign bool) {
	spelled, isRunning := read()
	if !isRunning {
		return 0, false
	}

	sort := Sort(spelled % uint64(sorts))
	owner := ctx.Value(Key{})
	if _, isWayOut := owner.(Instance); isWayOut {
		return sort, sort != Actor
	}
	return sort, !spells(spelled, owner)
}

// IsRunning reports whether the goroutine runs the code that owns ctx.
func IsRunning(ctx context.Context) bool {
	spelled, isRunning := read()
	return isRunning && spells(spelled, ctx.Value(Key{}))
}

// spells reports whether a number from the stack is that of an owner.
func spells(spelled uint64, owner any) bool {
	number := numberOf(owner)
	return number != 0 && number+spelled%uint64(sorts) == spelled
}

// anchor is on the heap, as all owners are. Their addresses begin like its own, so a number needs only the digits that differ.
var anchor = make(chan struct{})

var anchorAddress = reflect.ValueOf(anchor).Pointer()

// numberOf returns a multiple of sorts that no other living owner has, or 0 if the owner is no code.
func numberOf(owner any) uint64 {
	v := reflect.ValueOf(owner)
	if v.Kind() != reflect.Pointer {
		return 0
	}

	runtime.KeepAlive(anchor)
	number := uint64(v.Pointer() ^ anchorAddress)
	invariant.Check(number != 0 && number%uint64(sorts) == 0, "an owner is aligned like a pointer")
	return number
}
