package unversioned

import (
	"cmp"
	"context"
	"errors"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/goroutineid"
	"github.com/cajun-go/cajun/internal/task/process"
)

// This file has the steps that run a function which can fail: Step and Turn.

// Step runs f beside the actor, and stores its result. The key is the same in all runs.
func (b *Branch) Step(name string, o process.StepOptions, f func(ctx context.Context, key string) ([]byte, error), result process.Result) error {
	s := b.newStep(name, statev1.Step_KIND_STEP, result)
	s.Options = o
	row, err := s.do(func(s *step) bool {
		return s.succeeded(o.Check(name)) && s.attempts(func() bool { return s.conclude(s.call(f)) })
	})
	return cmp.Or(err, b.run.ErrorOf(name, row))
}

// call is one attempt of a Step.
func (s *step) call(f func(context.Context, string) ([]byte, error)) ([]byte, error) {
	r := s.run
	var goroutine uint64
	return s.Call(process.Call{
		Func: func(ctx context.Context, key string) ([]byte, error) {
			goroutine = goroutineid.Own()
			return r.runStep(ctx, goroutine, key, f)
		},
		IsInner:      s.role == inStep,
		MayBeAwaited: s.role.isOfProgram(), // the function of a step may have started this goroutine
		Yields:       r.hasOneAttempt,
		Exited:       func() error { return r.whyExited(goroutine) },
	})
}

// runStep runs the function of a step. identify finds it by its name.
//
//go:noinline
func (r *run) runStep(ctx context.Context, goroutine uint64, key string, f func(context.Context, string) ([]byte, error)) ([]byte, error) {
	defer r.enterStep(goroutine)()
	return f(ctx, key)
}

// whyExited returns the error of a step whose function has ended its goroutine, or nil if no inner step has done so.
func (r *run) whyExited(goroutine uint64) error {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	defer delete(r.innerFailures, goroutine)
	switch {
	case r.innerFailures[goroutine] != nil:
		return r.innerFailures[goroutine]
	case r.Over != nil && r.ofSteps[goroutine]: // a step inside of it has met the end of the run
		return process.ErrStopped
	}
	return nil
}

// conclude stores the result of a function, and reports whether it is one.
func (s *step) conclude(value []byte, err error) bool {
	switch {
	case err != nil:
		return s.concludeError(err)
	case len(value) > process.MaxResult:
		return s.succeeded(process.CheckResult(s.Name, value)) && s.store(value, nil)
	}
	return s.hold(value) || s.store(value, nil)
}

// concludeError is conclude for an error. One that is not final fails the attempt.
func (s *step) concludeError(err error) bool {
	if s.IsLost() || err == process.ErrCut {
		return false
	}
	failure, end := s.Judge(err, s.isAbandoned(err))
	switch {
	case end != nil:
		return s.succeeded(end)
	case failure != nil:
		return s.store(nil, failure)
	}
	s.fail(err)
	return s.Row.GetEndedNanos() != 0
}

// isAbandoned reports whether the code has cancelled the step after the final error of another one, for example with the context of
// an errgroup. Each further attempt would end in the same way.
func (s *step) isAbandoned(err error) bool {
	s.run.Mu.Lock()
	mayBeCancelled := s.role.isOfProgram() && s.run.hasRefusal
	s.run.Mu.Unlock()
	return mayBeCancelled && !process.IsFinal(err) && errors.Is(err, context.Canceled)
}

// Turn runs f in a turn of the actor. The changes and the result are stored together.
func (b *Branch) Turn(name string, o process.StepOptions, f func(ctx context.Context, actor any) ([]byte, error), result process.Result) error {
	return b.turnOfActor(name, o, func(ctx context.Context, a process.Actor) ([]byte, error) { return f(ctx, a.Instance()) }, result)
}

func (b *Branch) turnOfActor(name string, o process.StepOptions, f func(context.Context, process.Actor) ([]byte, error), result process.Result) error {
	s := b.newStep(name, statev1.Step_KIND_TURN, result)
	s.Options = o
	row, err := s.do(func(s *step) bool {
		return s.succeeded(o.Check(name)) && s.attempts(func() bool { return s.turn(f) })
	})
	return cmp.Or(err, b.run.ErrorOf(name, row))
}

// turn is one attempt of a Turn.
func (s *step) turn(f func(context.Context, process.Actor) ([]byte, error)) bool {
	ended, value, err := s.RunTurn(f)
	if err != nil {
		return s.concludeError(err)
	}
	s.Value = value
	s.setRow(ended)
	return true
}

// hasOneAttempt reports whether no attempt runs beside that of the caller. The end of the run would wait for another one, and nothing could
// cancel it meanwhile.
func (r *run) hasOneAttempt() bool {
	r.Mu.Lock()
	defer r.Mu.Unlock()
	return r.attempting == 1
}
