// Package seam has the one interface through which a simulation sees and disturbs a node. In production, the seam is nil.
//
// Options replace the stores, the link and the clock already. So the seam only has what a node does between these and the program.
package seam

import (
	"context"

	"google.golang.org/protobuf/proto"
)

// A Seam belongs to one node. Its methods may block, and are called by many goroutines.
type Seam interface {
	// Session returns the ID of the node's session, which is random otherwise. It decides which shards the node gets.
	Session() string
	// Jitter returns a number from 0 to 1 for the pause before a call is retried, which is random otherwise.
	Jitter(kind, key string) float64
	// Run is called in place of each attempt of the program's code. It calls run at most once, with a child of ctx.
	Run(ctx context.Context, c Code, run func(context.Context) error) error
	// Send is called before each attempt to deliver a stored message. The key is empty for SendAll.
	Send(kind, key, method string)
	// Transacted is called on the goroutine of Atomically, before that returns.
	Transacted(ctx context.Context)
	// Undo is called when an undo takes back a change of an actor's state. It must not block.
	Undo(kind, key string)
	// LacksVersion is called when a process is due, and has to wait for a node with its version. It must not block.
	LacksVersion(kind, key, method string, version uint32)
	// Remember returns the result of compute, which is the same for each node with this key. Nobody changes it. A search starts
	// thousands of nodes, and these would spend a quarter of its time on their schemas.
	Remember(key any, compute func() ([]byte, error)) ([]byte, error)
}

// Sort tells what a Code is.
type Sort uint8

// The sorts of code.
const (
	Handler Sort = iota // a handler of a call, a message or a timer
	Turn                // the function of a Turn in a process
	Step                // the function of a Step
)

// Code describes a function of the program.
type Code struct {
	Sort      Sort
	Kind, Key string
	// Name is that of the method for a Handler, and otherwise that of the step.
	Name string
	// Request is nil unless the code is a Handler.
	Request proto.Message
	// WriteBehind is nil unless the code is a Handler of a kind with the option store_within.
	WriteBehind WriteBehind
}

// WriteBehind shows the write-behind turns of an actor in memory. It stays valid after the handler has returned.
type WriteBehind interface {
	// IsUnstored reports whether the actor has such turns that a crash would lose. It takes no lock.
	IsUnstored() bool
	// Hurry begins their commit. It does not wait for the store.
	Hurry()
}

// Result is Seam.Run for code with a result.
func Result[T any](ctx context.Context, s Seam, c Code, run func(context.Context) (T, error)) (result T, err error) {
	err = s.Run(ctx, c, func(ctx context.Context) (err error) {
		result, err = run(ctx)
		return err
	})
	return result, err
}
