package process

import (
	"context"
	"errors"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file runs the function of a Step or Turn behind the interceptors of the program. The function runs at most once in an attempt, and no
// interceptor can turn its failure into a success, because the step would have no result, and a Turn would commit half of its changes.

// Interceptor wraps an attempt. It returns the error of the attempt.
type Interceptor func(ctx context.Context, next func(context.Context) error) error

// Intercepting is an Options.Caller whose node has interceptors for steps. The first one is the outermost.
type Intercepting interface{ StepInterceptors() []Interceptor }

var errRecovered = errors.New("the function of the step panicked, and an interceptor recovered")

// interception is one attempt on its way through the interceptors.
type interception struct {
	function func(context.Context) ([]byte, error)
	gate     rpc.Gate
	// hasRun is true after the only run of the function. value and failed are its result.
	hasRun bool
	value  []byte
	failed error
}

// intercept runs the interceptors and the function of the step.
func (s *Step) intercept(ctx context.Context, f func(context.Context) ([]byte, error)) ([]byte, error) {
	node, _ := s.Run.Process.Caller.(Intercepting)
	if node == nil || len(node.StepInterceptors()) == 0 {
		return f(ctx)
	}

	run := &interception{gate: rpc.NewGate()}
	run.function = func(passed context.Context) ([]byte, error) { // an interceptor may call it in another goroutine
		return s.runAsOwner(ctx, func() ([]byte, error) { return f(passed) })
	}
	err := run.pass(ctx, node.StepInterceptors())
	switch {
	case IsMistake(run.failed): // a retry would only repeat the effect
		return nil, run.failed
	case run.failed == errRecovered && rpc.Keeps(err): // a panic leaves half of a Turn's changes
		return nil, run.failed
	case err != nil && rpc.Keeps(run.failed): // an interceptor that rewords the error must not undo them
		return nil, rpc.Keep(err)
	case err != nil:
		return nil, err
	case !run.hasRun:
		return nil, Mistake("an interceptor returned no error, although it has not run the step: return what next returned, or an error")
	}
	return run.value, run.failed
}

// pass runs the interceptors, and waits for a function that they have left running.
func (run *interception) pass(ctx context.Context, interceptors []Interceptor) error {
	defer run.gate.Close()
	return run.next(ctx, interceptors)
}

// next runs the remaining interceptors, and then the function.
func (run *interception) next(ctx context.Context, remaining []Interceptor) error {
	if len(remaining) > 0 {
		return remaining[0](ctx, func(ctx context.Context) error { return run.next(ctx, remaining[1:]) })
	}

	if fail := run.gate.Enter(); fail != nil {
		return fail.Err()
	}
	defer run.gate.Leave()
	if !run.hasRun {
		run.hasRun = true
		run.failed = errRecovered // unless it returns
		run.value, run.failed = run.function(ctx)
	}
	return run.failed
}
