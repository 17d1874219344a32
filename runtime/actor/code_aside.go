package actor

import (
	"context"
	"runtime"
	"runtime/debug"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/actor/workers"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file runs code of the program on a second goroutine, so that the activation can stop waiting for it. See code.go.

// asideRun is one run of such code. It is a workers.Job.
type asideRun struct {
	workers.Link
	// name describes the code in texts. It is empty for the handler of the current call.
	name string
	// turn is the context of the code, or nil. deadline is zero if it is that of the current call.
	turn     *Turn
	deadline time.Time
	// guard points to ownGuard, or to that of a call.
	guard    *guard
	ownGuard guard

	f        func()
	watchdog *watchdog
	// ended gets one value: when f has ended, or when it is abandoned.
	ended       chan struct{}
	hasReturned bool
	panicked    *asidePanic
}

// asidePanic carries a panic to the goroutine of the activation.
type asidePanic struct {
	value any
	stack []byte
}

// describePanic returns the value and the stack of a panic that the caller has just recovered.
func describePanic(recovered any) (value any, stack string) {
	if p, ok := recovered.(*asidePanic); ok {
		return p.value, string(p.stack)
	}
	return recovered, string(debug.Stack())
}

// Run implements workers.Job.
func (r *asideRun) Run() {
	defer func() {
		if p := recover(); p != nil {
			r.panicked = &asidePanic{p, debug.Stack()}
		}
		isInTime := r.guard.leave()
		if isInTime {
			r.ended <- struct{}{}
		} else {
			r.watchdog.abandoned.Add(-1)
		}
	}()

	ctx := context.Background()
	if r.turn != nil {
		ctx = r.turn
	}
	r.guard.run(ctx, r.f)
	r.hasReturned = true
}

// runAside calls f and waits for it. A panic or runtime.Goexit of f continues in the caller.
//
// runAside returns a failure if f is abandoned. The actor has no instance then, and the caller must not use variables that f sets.
// f must not use the activation, except through its Turn.
func (a *activation) runAside(r *asideRun, f func()) *rpc.Failure {
	n := a.shard.node
	r.f = f
	r.watchdog = &n.watchdog
	r.ended = make(chan struct{}, 1)
	if r.guard == nil {
		r.guard = &r.ownGuard
	}

	outer := a.shard.aside.set(a, r) // a handler replay runs hooks between two attempts of a handler
	r.guard.enter(mono.Now())
	n.workers.Run(r)
	<-r.ended
	a.shard.aside.set(a, outer)

	switch {
	case r.guard.isAbandoned() && r.name == "":
		return a.dropAbandoned(r.turn.call.handlerName(), r.turn)
	case r.guard.isAbandoned():
		return a.dropAbandoned(r.name, r.turn)
	case r.panicked != nil:
		panic(r.panicked)
	case !r.hasReturned:
		runtime.Goexit()
	}
	return nil
}

// abandonedCode is the error of a hook or constructor that is abandoned.
type abandonedCode struct {
	error
	guard *guard
}

// Unwrap returns the error.
func (e *abandonedCode) Unwrap() error { return e.error }

// callHook calls a hook with the context that runHook has made.
func (a *activation) callHook(ctx context.Context, name string, hook func(context.Context) error) error {
	t := TurnFrom(ctx)
	var err error
	run := &asideRun{name: name, turn: t, deadline: t.call.deadline.Std()}
	fail := a.runAside(run, func() { err = hook(ctx) })
	if fail != nil {
		return &abandonedCode{fail.Err(), run.guard}
	}
	return err
}

// callConstructor returns a new instance of the actor.
func (a *activation) callConstructor(state proto.Message) (any, error) {
	var instance any
	var err error
	self := a.beginInstance()
	run := &asideRun{name: "the constructor", deadline: time.Now().Add(a.shard.node.CallTimeout)}
	fail := a.runAside(run, func() { instance, err = a.shard.kind.spawn(self, state) })
	if fail != nil {
		return nil, &abandonedCode{fail.Err(), run.guard}
	}
	return instance, err
}

// invokeAside is invoke for a stored task. abandoned is nil if the handler has returned.
func (c *call) invokeAside(ctx context.Context) (_ proto.Message, abandoned *rpc.Failure, _ error) {
	var reply proto.Message
	var err error
	instance := c.activation.actor
	abandoned = c.activation.runAside(&asideRun{turn: c.turn(), guard: &c.guard}, func() { reply, err = c.invoke(ctx, instance) })
	if abandoned != nil {
		return nil, abandoned, nil
	}
	return reply, nil, err
}

// asideRuns has the code that the activations of a shard wait for. It is not a part of each activation, so that idle ones stay small.
type asideRuns struct {
	mu   sync.Mutex
	runs map[*activation]*asideRun
}

// set replaces the run of an activation, and returns the one before. Both may be nil.
func (s *asideRuns) set(a *activation, r *asideRun) (before *asideRun) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before = s.runs[a]
	if r == nil {
		delete(s.runs, a)
		return before
	}

	if s.runs == nil {
		s.runs = make(map[*activation]*asideRun)
	}
	s.runs[a] = r
	return before
}

// of returns the run of an activation, or nil.
func (s *asideRuns) of(a *activation) *asideRun {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.runs[a]
}
