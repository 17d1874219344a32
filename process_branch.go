package cajun

import (
	"context"
	"reflect"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/dispatch"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file has the branches and the children of processes, and their cancellation.

// First runs the branches at the same time, and returns the index and the error of the one that returns first. It stores this
// choice. Each branch must begin its steps with the Process that it gets.
//
// The other branches are cancelled, and First returns after their compensations: see [Process.Compensate]. The index is -1 with
// [ErrRunEnded].
func First[A any](p *Process[A], name string, branches ...func(p *Process[A]) error) (int, error) {
	return first(p.branch, name, p.untyped(branches))
}

// All runs the branches in their order, at most limit of them at the same time. The limit 0 is none. Each branch must begin its steps with
// the Process that it gets, and should set only its own variables, such as its element of a slice.
//
// All returns nil when each branch has. The first error cancels the branches that still run, and All returns it after their
// compensations. To let the others go on, keep the error in a variable, and return nil.
func All[A any](p *Process[A], name string, limit int, branches ...func(p *Process[A]) error) error {
	return all(p.branch, name, limit, p.untyped(branches))
}

// Compensate adds a function that takes back the effect of a step. It runs if the process or the branch of p is cancelled, or returns an
// error. A branch that returns nil passes its compensations on to the code around it. The latest one runs first, after the running steps
// have ended. Its steps survive crashes like all others, and nothing cancels them. If it returns an error, the process becomes a [DeadLetter].
//
// Cancelled code ends at its first step without a result, as with runtime.Goexit. That step may have had its effect, or may not have
// begun. So add a compensation before its step, and let it accept both cases.
func (p *Process[A]) Compensate(f func(p *Process[A]) error) {
	compensate(p.branch, p.untyped([]func(*Process[A]) error{f}))
}

// untyped returns branches that take a branch. Their steps have the options of p.
func (p *Process[A]) untyped(branches []func(*Process[A]) error) []func(branch) error {
	untyped := make([]func(branch) error, len(branches))
	for i, f := range branches {
		untyped[i] = func(b branch) error { return f(&Process[A]{b, p.options}) }
	}
	return untyped
}

//go:noinline // see "Compile time" in docs/architecture.md
func first(parent branch, name string, branches []func(branch) error) (int, error) {
	return parent.(*process.Branch).First(name, engineBranches(branches))
}

//go:noinline // see "Compile time" in docs/architecture.md
func all(parent branch, name string, limit int, branches []func(branch) error) error {
	return parent.(*process.Branch).All(name, limit, engineBranches(branches))
}

//go:noinline // see "Compile time" in docs/architecture.md
func compensate(b branch, f []func(branch) error) {
	b.(*process.Branch).Compensate(engineBranches(f)[0])
}

func engineBranches(branches []func(branch) error) []func(*process.Branch) error {
	all := make([]func(*process.Branch) error, len(branches))
	for i, f := range branches {
		all[i] = func(b *process.Branch) error { return f(b) }
	}
	return all
}

// Await is a step that starts another process once, and returns its reply. method is a process with a reply of a Pid, such as
// agent.Research. Use [All] to await many. The parent needs no memory while it waits.
//
// Each other end of the child is an error as from [Final]: the one that its code has returned, the code canceled after a cancellation, not_found
// after the deletion of its actor, and internal if it has become a [DeadLetter]. A cancellation of the step cancels the child, and waits for its end.
//
// If processes wait for each other in a cycle, one Await returns the code failed_precondition with that cycle. Its child has not run, and never will.
func Await[A any, Req, Res proto.Message](p *Process[A], name string, method func(context.Context, Req) (Res, error), req Req) (Res, error) {
	reply := rpc.TypeOf[Res]()().New().Interface()
	err := await(p.branch, name, method, reply, func(ctx context.Context) error {
		_, err := method(ctx, req)
		return err
	})
	if err != nil && err != ErrRunEnded { // see result.get
		var none Res
		return none, err
	}
	return reply.(Res), err
}

//go:noinline // see "Compile time" in docs/architecture.md
func await(b branch, name string, method any, reply proto.Message, call func(context.Context) error) error {
	read := func(encoded []byte) error {
		if err := rpc.DecodeStored(encoded, reply); err != nil {
			return process.Mistake("the stored reply of the step %q cannot be read: %v: restore a type that fits, and resend the process", name, err)
		}
		return nil
	}
	err := b.(*process.Branch).Await(name, dispatch.StartChild(method, call), process.Result{Type: reflect.TypeOf(reply), Read: read})
	if err != nil { // see process.Read
		proto.Reset(reply)
	}
	return err
}

// Cancel cancels the processes that a method has started in an actor, also those that wait for their turn. Pass the method of a Pid, such as
// order.Fulfil. With [WithIdempotencyKey], it cancels only the process with a reply that the call with this key has started. It is no
// error if there is none. Elements of a queue that are no processes yet stay: see [Queue.Clear].
//
// Cancel returns when the cancellation is stored. No attempt of a step begins after that, apart from those of compensations: see
// [Process.Compensate]. In a handler, the cancellation is stored with the turn. It reaches another actor as a message.
// An actor cannot cancel its own processes after [Self.Delete], or while its own [SendAll] may still bring it a start.
//
// A process that has not begun still runs up to its first step, and then runs its compensations. Only one with a reply may end without a run.
//
//go:noinline
func Cancel(ctx context.Context, method any) error { return dispatch.Cancel(ctx, method) }
