package script

import (
	"context"
	"runtime"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/ctxowner"
)

// This file has what the goroutines of the program call. They touch no state of the script, but send requests to its leader.

// action is what a branch asks for.
type action uint8

const (
	beginStep action = iota
	beginGroup
	addCompensation
	recall
	refuse
	// finish is the last request of a goroutine.
	finish
)

type request struct {
	action action
	name   string
	kind   statev1.Step_Kind
	work   any
	// limit and branches are those of a group.
	limit        int
	branches     []Code
	compensation Code
	// isInPanic is true if a deferred function makes the request during a panic.
	isInPanic bool
	// err is the reason of refuse, or with finish the result of the code or the error of its panic.
	err                      error
	hasReturned, hasPanicked bool
}

type answer struct {
	// row is that of a step. index and err are those of the branch that has decided a group.
	row   *statev1.Step
	index int
	err   error
	// exits ends the goroutine of the branch. panics is the value of its panic, or nil.
	exits  bool
	panics error
	wasNew bool
}

// Do is a step of the code. It returns the row that End has got. It does not return if the step is refused, or gets no result.
func (x *Script) Do(name string, kind statev1.Step_Kind, work any) *statev1.Step {
	return x.ask(request{action: beginStep, name: name, kind: kind, work: work}).row
}

// Group is a First or All of the code. At most limit branches run at the same time, or all if that is 0. It returns the number and
// the error of the branch that has decided, or -1.
func (x *Script) Group(name string, kind statev1.Step_Kind, limit int, branches []Code) (int, error) {
	a := x.ask(request{action: beginGroup, name: name, kind: kind, limit: limit, branches: branches})
	return a.index, a.err
}

// Compensate adds a compensation to the branch that calls it.
func (x *Script) Compensate(f Code) { x.ask(request{action: addCompensation, compensation: f}) }

// IsNew returns the answer of IsNew that a converted process has stored for the branch that calls it, or true.
func (x *Script) IsNew(name string) bool { return x.ask(request{action: recall, name: name}).wasNew }

// Refuse fails the script in the place of a step. It does not return.
func (x *Script) Refuse(name string, reason error) {
	x.ask(request{action: refuse, name: name, err: reason})
}

// ask sends a request of the code to the leader, and returns the answer. A refused request does not return, because the code would go on
// as if its step had ended.
func (x *Script) ask(r request) answer {
	isBranch, isInPanic := findReturn(inBranch)
	if isBranch && x.isAbandoned() {
		runtime.Goexit()
	}
	b := x.current.Load()
	if !isBranch || b == nil {
		err := outsideOfBranches(r)
		x.host.Refused(err)
		x.Abandon(err) // a branch may wait for this goroutine
		if IsInStep() {
			panic(err) // the goroutine may be that of the actor
		}
		runtime.Goexit()
	}

	r.isInPanic = isInPanic
	x.send(r)
	a := answer{exits: true}
	select {
	case a = <-b.wake:
	case <-x.abandoned:
	}
	if a.panics != nil {
		panic(a.panics)
	}
	if a.exits {
		runtime.Goexit()
	}
	return a
}

func outsideOfBranches(r request) error {
	if r.action == addCompensation {
		return misuse("Compensate is called in a goroutine of the program, or inside of a step: call it in the method or in a branch of " +
			"All or First, before its step")
	}
	return misuse("the step %q begins in a goroutine of the program, or inside of a step: use All or First, or begin it after that step", r.name)
}

func (x *Script) send(r request) {
	select {
	case x.requests <- r:
	case <-x.abandoned:
	}
}

// runBranch is the goroutine of a branch.
func (x *Script) runBranch(code Code) {
	last := request{action: finish}
	defer func() {
		if cause := recover(); cause != nil {
			last.err, last.hasPanicked = x.host.Panicked(cause), true
		}
		x.send(last)
	}()
	ctxowner.Run(context.Background(), ctxowner.Workflow, func() { last.err = callCode(code) })
	last.hasReturned = true
}

// callCode runs the code of a branch. No other goroutine has it in its stack.
//
//go:noinline
func callCode(code Code) error { return code() }

// CallStep runs the function of a Step, a Turn or a Wait, so that IsInStep finds it.
//
//go:noinline
func CallStep(f Code) error { return f() }

// IsInStep reports whether CallStep is in the stack of the caller.
func IsInStep() bool {
	found, _ := findReturn(inStep)
	return found
}

// These are the addresses to which the code of a branch, the function of a step, and a deferred function during a panic return. They are
// constant.
var inBranch, inStep, inPanic = returnOf(callCode), returnOf(CallStep), returnInPanic()

func returnOf(call func(Code) error) uintptr {
	var caller [1]uintptr
	_ = call(func() error {
		runtime.Callers(2, caller[:])
		return nil
	})
	return caller[0]
}

func returnInPanic() (address uintptr) {
	defer func() {
		var caller [1]uintptr
		runtime.Callers(2, caller[:])
		address = caller[0]
		_ = recover()
	}()
	panic("script: this panic only shows its return address")
}

// findReturn reports whether the stack of the caller has a return address, and whether a panic has begun since that call.
func findReturn(wanted uintptr) (found, isInPanic bool) {
	var few [32]uintptr
	for callers := few[:]; ; callers = make([]uintptr, 4*len(callers)) {
		n := runtime.Callers(3, callers)
		for _, address := range callers[:n] {
			isInPanic = isInPanic || address == inPanic
			if address == wanted {
				return true, isInPanic
			}
		}
		if n < len(callers) {
			return false, false
		}
	}
}
