package process

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/internal/goroutines"
	"github.com/cajun-go/cajun/internal/seam"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file makes one attempt of the steps that run a function which can fail: Step and Turn.

const (
	// DefaultTimeout is the timeout of a step if the method declares none.
	DefaultTimeout = 5 * time.Minute
	// graceTime is how long a step waits for its function after the end of its context.
	graceTime = 100 * time.Millisecond
)

// Attempt is one call of the function of a step.
type Attempt struct {
	// Number is 1 for the first attempt. Elapsed is the time from the begin of the first attempt to the begin of this one.
	Number  int
	Elapsed time.Duration
}

// StepOptions replace the options of the method for a Step or Turn. A field that is zero leaves the option.
type StepOptions struct {
	Timeout time.Duration
	Retry   guarantee.RetryPolicy
}

// Check returns the mistake in the options of a step, or nil.
func (o StepOptions) Check(name string) error {
	if min(o.Timeout, o.Retry.InitialBackoff, o.Retry.MaxBackoff) < 0 || o.Retry.MaxAttempts < 0 || o.Retry.MaxAttempts > math.MaxInt32 {
		return Mistake("the options of the step %q are %+v: use positive values, or 0 for those of the method", name, o)
	}
	return nil
}

type attemptKey struct{}

// attemptValue is the value of attemptKey.
type attemptValue struct {
	Attempt
	id   uint64
	step *Step
	keys *usedKeys
	// start is the message that has started the process.
	start *statev1.Message
}

// AttemptID returns a number for the attempt that a context belongs to, or 0. Each later attempt in the shard has a higher one.
func AttemptID(ctx context.Context) uint64 {
	a, _ := ctx.Value(attemptKey{}).(attemptValue)
	return a.id
}

// AttemptFrom returns the attempt that a context belongs to. It is the zero value outside of Step and Turn.
func AttemptFrom(ctx context.Context) Attempt {
	a, _ := ctx.Value(attemptKey{}).(attemptValue)
	return a.Attempt
}

// StepName returns the name of the Step or Turn that a context belongs to, or "".
func StepName(ctx context.Context) string {
	if a, ok := ctx.Value(attemptKey{}).(attemptValue); ok {
		return a.step.Name
	}
	return ""
}

// CallFrom describes the step that a context belongs to as a call, with the headers of the start. It returns false outside of steps.
func CallFrom(ctx context.Context) (rpc.Info, bool) {
	a, ok := ctx.Value(attemptKey{}).(attemptValue)
	if !ok {
		return rpc.Info{}, false
	}
	r := a.step.Run
	return rpc.Info{Kind: r.Method.Spec.Kind.Name, Key: r.Process.Key, Method: r.Method.Spec.Name, ID: r.keyAfter(a.start, a.step.Name),
		Level: guarantee.AtLeastOnce, Values: a.start.GetHeaders()}, true
}

// withAttempt returns the context for the function of a step.
func (s *Step) withAttempt(ctx context.Context) context.Context {
	r := s.Run
	clock := s.Run.Process.Clock
	a := attemptValue{Attempt: Attempt{Number: int(s.Row.GetFailures()) + 1}, id: r.Process.FirstNumber + r.Process.attempts.Add(1), step: s,
		keys: new(usedKeys)}
	if a.Number > 1 {
		a.Elapsed = time.Duration(max(0, clock.Now()-s.Row.GetBeganNanos()))
	}
	r.Mu.Lock()
	defer r.Mu.Unlock()
	a.start = r.Row.GetMessage()
	// Only the row of the process counts crashes. The first one is no attempt, because the step may not have begun before it.
	if retry := r.Row.GetRetry(); retry.GetCrashes() > 1 && !r.HasProgressed {
		a.Number += int(retry.GetCrashes()) - 1
		a.Elapsed = max(a.Elapsed, clock.Since(retry.GetFirstNanos()))
	}
	return context.WithValue(ctx, attemptKey{}, a)
}

// outcome is what the function of a step has returned.
type outcome struct {
	value []byte
	err   error
}

// Call is one attempt of a Step.
type Call struct {
	Func func(ctx context.Context, key string) ([]byte, error)
	// Yields is asked after a move has held back the attempt of a process with a queue, whose rate has counted it long ago. If it
	// returns true, the run ends with ErrYields. It may be nil, which stands for true.
	Yields func() bool
}

// Call runs the function of a step, when there is a place for it. The function has a goroutine of its own, so the step can fail
// without it. It keeps its place until it returns, which bounds such goroutines. The error is ErrStopped or errRevoked if the function has not begun.
func (s *Step) Call(c Call) (value []byte, err error) {
	r := s.Run
	p := s.Run.Process
	timeout := cmp.Or(s.Options.Timeout, time.Duration(r.Row.GetMessage().GetTimeoutNanos()), DefaultTimeout)
	leave := s.passBarrier(c, timeout)
	if leave == nil {
		return nil, ErrStopped
	}
	defer func() { leave() }()
	select {
	case p.Places.steps <- struct{}{}:
	case <-s.Context().Done():
		return nil, ErrStopped
	}
	if r.Method.Admit != nil {
		defer r.Method.Admit(s.Context())()
	}
	if s.Context().Err() != nil {
		<-p.Places.steps
		return nil, ErrStopped
	}
	if !r.Admission.start(s.isBeside) {
		<-p.Places.steps
		return nil, errRevoked
	}
	m := r.Method.Spec
	start := r.Row.GetMessage()
	headers := start.GetHeaders()
	ctx, cancel := context.WithTimeout(ctxowner.WithOwner(s.withAttempt(rpc.WithPrincipalOf(s.Context(), headers))), timeout)
	defer cancel()
	s.noteAttempt(ctx)
	began := time.Now()
	key := r.keyOf(s.Name)
	ctx, span := p.Trace.StartTurn(ctx, telemetry.Subject{Kind: m.Kind.Name, Method: m.Name, Key: p.Key, ID: key, Step: s.Name,
		OneWay: true, ByTimer: start.GetTimer() != ""}, headers, true)
	defer func() {
		r.Method.Metrics.Step(time.Since(began))
		span.EndWith(err)
	}()
	returned := make(chan outcome, 1)
	go s.runFunc(ctx, returned, func() ([]byte, error) {
		s.noteGoroutine(ctx)
		return s.runCode(ctx, seam.Step, func(ctx context.Context) ([]byte, error) { return c.Func(ctx, key) })
	})
	select {
	case o := <-returned:
		return o.value, o.err
	case <-ctx.Done():
	}
	end, _ := ctx.Deadline()
	if s.IsLost() {
		if o, ok := s.awaitCancelled(returned, end); ok {
			return o.value, o.err
		}
	}
	select {
	case o := <-returned:
		return o.value, o.err
	case <-time.After(graceTime):
	}
	if r.CodeContext().Err() != nil {
		r.noteStray(returned, end, leave)
		leave = func() {}
	}
	s.warnOfHang(returned)
	return nil, fmt.Errorf("it has not returned within its timeout of %v, and may still have its effect: pass its context on to "+
		"what it calls: %w", timeout, ctx.Err())
}

// runCode runs the function of a Step or Turn with the interceptors. They pass the seam together, if the node has one.
func (s *Step) runCode(ctx context.Context, sort seam.Sort, f func(context.Context) ([]byte, error)) ([]byte, error) {
	p := s.Run.Process
	if p.Seam == nil {
		return s.intercept(ctx, f)
	}
	code := seam.Code{Sort: sort, Kind: s.Run.Method.Spec.Kind.Name, Key: p.Key, Name: s.Name}
	return seam.Result(ctx, p.Seam, code, func(ctx context.Context) ([]byte, error) { return s.intercept(ctx, f) })
}

// awaitCancelled waits for the function of a cancelled step until its deadline, as long as the cancellation asks for that.
func (s *Step) awaitCancelled(returned <-chan outcome, deadline time.Time) (_ outcome, ok bool) {
	timer := time.NewTimer(time.Until(deadline))
	defer timer.Stop()
	for isAwaited, further := s.IsAwaited(); isAwaited; isAwaited, further = s.IsAwaited() {
		select {
		case o := <-returned:
			return o, true
		case <-further:
		case <-timer.C:
			return outcome{}, false
		case <-s.Run.CodeContext().Done():
			return outcome{}, false
		}
	}
	return outcome{}, false
}

// keyOf returns the key of a step. It differs after each Continue.
func (r *Run) keyOf(step string) string { return r.keyAfter(r.Row.GetMessage(), step) }

// keyAfter is keyOf for the message that has started the process.
func (r *Run) keyAfter(start *statev1.Message, step string) string {
	if n := start.GetContinuations(); n > 0 {
		step = fmt.Sprint(step, "\xff", n) // no name has this byte
	}
	return r.Process.Identify(r.Process.Key, r.Process.Number, step)
}

// runFunc runs the function of a step, and gives its place back. returned is the mark of its goroutine.
func (s *Step) runFunc(ctx context.Context, returned chan<- outcome, f func() ([]byte, error)) {
	var o outcome
	hasReturned := false
	defer func() {
		if cause := recover(); cause != nil {
			o.err = s.Run.Panicked(cause)
		} else if !hasReturned {
			o.err = errExited
		}
		<-s.Run.Process.Places.steps
		returned <- o
	}()
	goroutines.RunMarked(returned, func() { o.value, o.err = s.runAsOwner(ctx, f) })
	hasReturned = true
	if refusal := refusalOf(ctx); refusal != nil {
		o = outcome{err: refusal}
	}
}

// runAsOwner calls f as the code of the Step or Turn that has got ctx.
func (s *Step) runAsOwner(ctx context.Context, f func() ([]byte, error)) (value []byte, err error) {
	sort := ctxowner.Step
	if s.Kind == statev1.Step_KIND_TURN {
		sort = ctxowner.Actor
	}
	ctxowner.Run(ctx, sort, func() { value, err = f() })
	return value, err
}

var errExited = errors.New("it has ended its goroutine without a result")

// Judge tells what follows from the error of an attempt whose branch is not cancelled. Either it is the result of the step, or the run must end.
// If both are nil, the caller calls StoreFailure. isFinal makes an error the result that would otherwise be retried.
func (s *Step) Judge(err error, isFinal bool) (result *statev1.Failure, end error) {
	isStopped := s.Context().Err() != nil || errors.Is(err, ErrStopped)
	switch {
	case isStopped:
		return nil, ErrStopped
	case IsMistake(err):
		return nil, fmt.Errorf("%s: %w", s.Name, err)
	case errors.Is(err, ErrNeedsKey), errors.Is(err, ErrForeignContext): // even as Final, because the code would take it for an answer
		return nil, Mistake("%s: %w", s.Name, err)
	case IsFinal(err), isFinal, s.isDeadlockVictim(err):
		return s.Run.Process.stepFailure(err), nil
	case errors.Is(err, ErrTurnIsFull) && s.Kind == statev1.Step_KIND_TURN:
		return nil, Mistake("%s: %w", s.Name, err)
	}
	return nil, nil
}

// ErrTurnIsFull is the cause of a refusal because a turn has sent too many messages. Each further attempt would send them again.
var ErrTurnIsFull = errors.New("the turn has sent too many messages")

// ErrNeedsKey is the cause of a refusal because a call of a step lacks an idempotency key of its own. Each further attempt would do the same.
var ErrNeedsKey = errors.New("a call of the step lacks a key of its own")

// ErrForeignContext is the cause of a refusal because code uses a context that is not its own. Each further attempt would do the same.
var ErrForeignContext = errors.New("the context does not belong to the code")

// RunTurn is one attempt of a Turn. It stores the result with the changes of the actor, and returns the row and the result. The error is
// ErrCut if the step is cancelled, or errRevoked. Other errors are for Judge.
func (s *Step) RunTurn(f func(context.Context, Actor) ([]byte, error)) (*statev1.Step, []byte, error) {
	r := s.Run
	isBeside := s.isBeside
	var ended *statev1.Step
	var value []byte
	err := r.commitStep(s, func(ctx context.Context, a Actor, row *statev1.StoredTask) ([]journal.Change, error) {
		ended = a.Step(r.Process.Number, s.Name)
		if ended.GetEndedNanos() != 0 {
			return nil, nil // an earlier attempt was stored, although its commit has reported nothing
		}
		if s.IsCancelledIn(a, row) {
			return nil, ErrCut
		}
		if !r.Admission.start(isBeside) {
			return nil, errRevoked
		}
		var err error
		attemptCtx := s.withAttempt(ctx)
		value, err = resultInTurn(a, func() ([]byte, error) {
			return s.runCode(attemptCtx, seam.Turn, func(ctx context.Context) ([]byte, error) { return f(ctx, a) })
		})
		switch {
		case err == nil:
			if err := CheckResult(s.Name, value); err != nil {
				return nil, err
			}
			ended = s.Ended(value, nil)
		case isKept(ctx, err):
			value = nil
			ended = s.Ended(nil, r.Process.stepFailure(err))
		default:
			return nil, err
		}
		ended.WantsDeletion = a.HasPostponedDeletion()
		return r.ProgressChanges(a, row, s.Name, ended)
	})
	if err != nil { // after ErrStopped, the turn may still run
		return nil, nil, err
	}
	return ended, value, nil
}

// isKept reports whether the error of a Turn becomes its result, together with its changes. ctx is that of the turn.
func isKept(ctx context.Context, err error) bool {
	return rpc.Keeps(err) && ctx.Err() == nil && !IsMistake(err) && !errors.Is(err, ErrStopped)
}

// resultInTurn returns the result of code of the program that runs in a turn of a, or the reason why it is abandoned.
func resultInTurn[T any](a Actor, f func() (T, error)) (none T, _ error) {
	var result T
	var err error
	abandoned := a.RunCode(func() { result, err = f() })
	if abandoned != nil {
		return none, abandoned
	}
	return result, err
}

func (s *Step) codeID() CodeID { return CodeID{Process: s.Run.Process.Number, Step: s.Name} }
