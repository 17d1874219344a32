package actor

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
)

// Turn has all that a handler or another goroutine can do to a call. It is created on first use (turn_lazy.go), and is a context like
// handlerContext. It creates a real context when the handler first asks for Done, because most handlers never do.
type Turn struct {
	// dependencies is for assertStored.
	dependencies invariant.Value[dependencies]

	call *call
	// joined is the latest repeat of this call that arrived before the result. Its field next leads to
	// the other repeats. The activation's mutex guards the list.
	joined *call
	// original is the call that this one repeats, or nil.
	original atomic.Pointer[call]
	// load is the load of the actor that must learn if the caller withdraws the call, or nil.
	load atomic.Pointer[loadWatch]

	// inner is the real context, or nil if it was not needed yet.
	inner atomic.Pointer[innerContext]
	mu    sync.Mutex // guards the creation of inner, and the fields below
	cause error      // the reason if the context has ended before the turn
	// retryBecause is the reason why the turn must run again, or nil.
	retryBecause *rpc.Failure
	// effect collects the messages, timers and calls of the turn. It is created on first use, and not
	// after the handler has returned.
	effect *effects
	ended  bool
	// A turn that cannot roll back either begins a transaction, or sends undeclared one-way calls at once. sentAtOnce is the method of the
	// latest such call, or nil.
	beginsTransaction bool
	sentAtOnce        *rpc.Method
	// shown is the result of Deadline for the deadline shownAt. Two conversions could differ in their wall times.
	shownAt mono.Time
	shown   time.Time
	// sender is the name of the actor in its one-way calls, or empty before the first one.
	sender string
	// producer is the stream that the turn opens, or nil.
	producer *stream.Producer
	// afterCommit has the functions of AfterCommit.
	afterCommit []func()
	span        *telemetry.Span // nil unless the trace is sampled
}

// innerContext is a context with the function that ends it.
type innerContext struct {
	context.Context
	stop context.CancelCauseFunc
}

// insideKey is the context key of a *Turn, or of the *Scope of a function of Atomically.
type insideKey struct{}

// Inside returns the turn that ctx belongs to, or the transaction of a function of Atomically. Both are nil for other contexts.
func Inside(ctx context.Context) (t *Turn, s *Scope) {
	inside := ctx.Value(insideKey{})
	t, _ = inside.(*Turn)
	s, _ = inside.(*Scope)
	return t, s
}

// IsInside reports whether ctx belongs to a handler or to a function of Atomically.
func IsInside(ctx context.Context) bool { return ctx.Value(insideKey{}) != nil }

// TurnFrom returns the turn that ctx belongs to, or nil.
func TurnFrom(ctx context.Context) *Turn {
	t, _ := ctx.Value(insideKey{}).(*Turn)
	return t
}

// CallFrom returns the call that a handler or an inbound interceptor runs for. It returns false elsewhere.
func CallFrom(ctx context.Context) (rpc.Info, bool) {
	if t := TurnFrom(ctx); t != nil && t.call.sort() != hookTurn {
		return t.call.info(), true
	}
	if run, isScreened := ctx.Value(screeningKey{}).(*screening); isScreened {
		return run.info, true
	}
	return rpc.Info{}, false
}

// Deadline implements context.Context.
func (t *Turn) Deadline() (time.Time, bool) {
	at := t.call.deadline
	if at.IsZero() {
		return time.Time{}, false
	}

	t.mu.Lock()
	defer t.mu.Unlock()
	if t.shownAt != at {
		t.shownAt = at
		t.shown = at.Std()
	}
	return t.shown, true
}

// Value implements context.Context.
func (t *Turn) Value(key any) any { return (*handlerContext)(t.call).Value(key) }

// Done implements context.Context.
func (t *Turn) Done() <-chan struct{} { return t.real().Done() }

// Err implements context.Context. It creates no real context while the turn goes on.
func (t *Turn) Err() error {
	if t.inner.Load() == nil && !t.IsOver() {
		if t.interruption() == nil {
			return nil
		}
		if t.call.caller != nil && t.call.caller.Err() != nil {
			t.cancel(rpc.CauseOf(t.call.caller)) // at once, because context.AfterFunc has a delay
		}
	}

	err := t.real().Err()
	if err == nil {
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if errors.Is(t.cause, context.DeadlineExceeded) {
		return context.DeadlineExceeded // the caller has noticed the deadline first
	}
	return err
}

// real returns the real context, which it creates on first use.
func (t *Turn) real() context.Context {
	if inner := t.inner.Load(); inner != nil {
		return inner
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if inner := t.inner.Load(); inner != nil {
		return inner
	}

	inner := t.makeInner()
	t.inner.Store(inner)
	if t.cause != nil {
		inner.stop(t.cause)
	}
	// close may have run just before inner was stored.
	if t.IsOver() {
		inner.stop(rpc.ErrTurnEnded)
	}
	return inner
}

func (t *Turn) makeInner() *innerContext {
	ctx, stop := context.WithCancelCause(context.Background())
	cancel := func() {}
	release := func() bool { return true }
	if !t.call.deadline.IsZero() {
		ctx, cancel = context.WithDeadline(ctx, t.call.deadline.Std())
	}
	if t.call.caller != nil {
		release = context.AfterFunc(t.call.caller, func() { t.cancel(rpc.CauseOf(t.call.caller)) })
	}
	return &innerContext{ctx, func(cause error) {
		release()
		stop(cause)
		cancel()
	}}
}

// cancel cancels the context. The first cause is kept.
func (t *Turn) cancel(cause error) {
	t.mu.Lock()
	t.cancelLocked(cause)
}

// cancelLocked cancels the context and unlocks t.mu, which the caller has locked.
func (t *Turn) cancelLocked(cause error) {
	invariant.Held(&t.mu)
	if t.cause == nil {
		t.cause = cause
	}
	inner := t.inner.Load()
	producer := t.producer
	t.mu.Unlock()

	if producer != nil {
		producer.Cancel(cause)
	}
	if inner != nil {
		inner.stop(cause)
	}
}

// close ends the context after the turn.
func (t *Turn) close() {
	if inner := t.inner.Load(); inner != nil {
		inner.stop(rpc.ErrTurnEnded)
	}
}

// IsPassivation reports whether the turn, which may be nil, is that of OnPassivate.
func (t *Turn) IsPassivation() bool { return t != nil && t.call.rules.isPassivation }

// IsOver reports whether the turn has ended.
func (t *Turn) IsOver() bool { return t.call.state.Load() == callDone }

// interruption returns the reason why the turn's caller has stopped waiting, or nil.
func (t *Turn) interruption() error { return t.call.interruption() }

// cancellation returns the cause if the context was cancelled, and otherwise nil.
func (t *Turn) cancellation() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.cause
}

// retry cancels the turn's context. The turn is undone and runs again. retry has no effect after the handler has returned.
func (t *Turn) retry(why *rpc.Failure) {
	t.mu.Lock()
	if t.ended {
		t.mu.Unlock()
		return
	}
	t.retryBecause = cmp.Or(t.retryBecause, why) // also if the context has ended already
	t.cancelLocked(retryCause{why})
}

// retried returns the reason why the turn must run again, or nil.
func (t *Turn) retried() *rpc.Failure {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.retryBecause
}

// hasEnded reports whether the handler has returned.
func (t *Turn) hasEnded() bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.ended
}

// leftBecause returns the reason if the turn was cancelled before it had to run again, and otherwise nil.
func (t *Turn) leftBecause() error {
	t.mu.Lock()
	defer t.mu.Unlock()
	if _, isRetry := t.cause.(retryCause); isRetry {
		return nil
	}
	return t.cause
}

// retryCause is the cause that cancels a turn whose transaction is retried.
type retryCause struct{ why *rpc.Failure }

func (r retryCause) Error() string { return "cajun: " + r.why.Message }
