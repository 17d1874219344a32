package actor

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/stream"
	"github.com/cajun-go/cajun/internal/call/telemetry"
	"github.com/cajun-go/cajun/internal/cluster/clustertime"
	"github.com/cajun-go/cajun/internal/commit/group"
	"github.com/cajun-go/cajun/internal/commit/journal"
	"github.com/cajun-go/cajun/internal/task/outbox"
	"github.com/cajun-go/cajun/internal/task/process"
	"github.com/cajun-go/cajun/internal/task/storedtask"
	"github.com/cajun-go/cajun/state"
)

// Turn is the context of a turn. It has the caller's deadline and cancellation, but not its
// values, so that local and remote callers look the same to a handler. It creates a real context
// when the handler first asks for Done, because most handlers never do.
type Turn struct {
	call     *call
	deadline time.Time
	// caller is the context of a local caller, which also ends the turn's context. It is nil for
	// remote callers, which send a cancel.
	caller context.Context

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
	// producer is the stream that the turn opens, or nil.
	producer *stream.Producer
	// afterCommit holds the functions of AfterCommit.
	afterCommit []func()
	span        *telemetry.Span // nil unless the trace is sampled
	timing      turnTiming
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

// CallFrom returns the call that a handler runs for. It returns false outside of handlers.
func CallFrom(ctx context.Context) (rpc.Info, bool) {
	if t := TurnFrom(ctx); t != nil && t.call.origin != originHook {
		return t.call.info(), true
	}
	return rpc.Info{}, false
}

// Deadline implements context.Context.
func (t *Turn) Deadline() (time.Time, bool) { return t.deadline, !t.deadline.IsZero() }

// Value implements context.Context.
func (t *Turn) Value(key any) any {
	switch key.(type) {
	case insideKey:
		return t
	case clustertime.Key:
		return t.call.activation.shard.node.Time
	case rpc.PrincipalKey:
		if principal := t.call.Headers[rpc.PrincipalHeader]; principal != "" {
			return principal
		}
	}
	return nil
}

// Done implements context.Context.
func (t *Turn) Done() <-chan struct{} { return t.real().Done() }

// Err implements context.Context. It creates no real context while the turn goes on.
func (t *Turn) Err() error {
	if t.inner.Load() == nil && !t.IsOver() {
		if t.interruption() == nil {
			return nil
		}
		if t.caller != nil && t.caller.Err() != nil {
			t.cancel(rpc.CauseOf(t.caller)) // at once, because context.AfterFunc has a delay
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
	cancel, release := func() {}, func() bool { return true }
	if !t.deadline.IsZero() {
		ctx, cancel = context.WithDeadline(ctx, t.deadline)
	}
	if t.caller != nil {
		release = context.AfterFunc(t.caller, func() { t.cancel(rpc.CauseOf(t.caller)) })
	}
	return &innerContext{ctx, func(cause error) { release(); stop(cause); cancel() }}
}

// cancel cancels the context. The first cause is kept.
func (t *Turn) cancel(cause error) {
	t.mu.Lock()
	t.cancelLocked(cause)
}

// cancelLocked cancels the context and unlocks t.mu, which the caller has locked.
func (t *Turn) cancelLocked(cause error) {
	if t.cause == nil {
		t.cause = cause
	}
	inner, f := t.inner.Load(), t.producer
	t.mu.Unlock()
	if f != nil {
		f.Cancel(cause)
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

// IsOver reports whether the turn has ended.
func (t *Turn) IsOver() bool { return t.call.state.Load() == callDone }

// interruption returns the reason why the turn's caller has stopped waiting, or nil.
func (t *Turn) interruption() error { return t.interruptionAt(time.Now()) }

// interruptionAt is interruption for a caller that has just read the clock.
func (t *Turn) interruptionAt(now time.Time) error {
	t.mu.Lock()
	cause := t.cause
	t.mu.Unlock()
	switch {
	case cause != nil:
		return cause
	case t.caller != nil && t.caller.Err() != nil:
		return t.caller.Err()
	case !t.deadline.IsZero() && !now.Before(t.deadline):
		return context.DeadlineExceeded
	}
	return nil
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

// attach connects a stream to the turn that opens it. If the turn is cancelled, the stream is, too.
func (t *Turn) attach(p *stream.Producer) {
	t.mu.Lock()
	t.producer = p
	cause := t.cause
	t.mu.Unlock()
	if cause != nil {
		p.Cancel(cause)
	}
}

// startStream starts the turn's stream, if it has one and the turn has succeeded. It returns true
// if the stream is open then.
func (t *Turn) startStream(fail *rpc.Failure) bool {
	t.mu.Lock()
	p := t.producer
	t.producer = nil
	t.mu.Unlock()
	return p != nil && p.Start(fail)
}

// deletion is what a turn does to delete its actor. The turn stores an empty state, and removes the timers and dead
// letters in the same commit. The messages of the actor stay until they are delivered. Replies to calls stay as long as
// a caller can repeat its call, see journal.Actor.Remove.
type deletion struct {
	// wanted is true if the commit of the turn deletes the actor.
	wanted bool
	// numbers has the numbers of the deleted dead letters that their receivers may still remember.
	numbers []outbox.Reservation
	// processes has the numbers of the deleted processes. Their code may still run.
	processes []uint64
}

// errDeleted ends the processes of a deleted actor.
var errDeleted = errors.New("the actor was deleted")

// stored releases the numbers of the deleted dead letters after the commit, and ends the processes.
func (del *deletion) stored(out *outbox.Outbox, processes *process.Processes, key string) {
	for _, r := range del.numbers {
		out.Sequencer.Finish(r.To, r.Sequence)
	}
	processes.End(key, errDeleted, del.processes...)
}

// effects collects the messages, timers and calls to other actors of a turn. They are stored with
// the turn, or not at all. A handler may use several goroutines.
type effects struct {
	mu     group.Mutex // also held during reads of the state store
	closed bool
	// durable is the actor's stored part. An actor without state loads it when the handler first needs
	// it.
	durable *durable
	// reserved has the numbers of the messages to other actors, and outbox has the messages. changes
	// also contains their rows.
	reserved []outbox.Reservation
	outbox   []journal.Outgoing
	changes  []journal.Change
	// statements run on the program's tables in the commit of the transaction.
	statements []state.Statement
	// scope is the transaction of the handler's calls, or nil without such calls.
	scope atomic.Pointer[Scope]
	// hasQueried is true if the handler of a called actor has run a query. See Turn.BeforeQuery.
	hasQueried bool
	// deletion is set if the turn deletes the actor.
	deletion deletion
	// shown describes the messages, timers and statements for a person. hasActivated is true if they contain those of OnActivate.
	shown        []*linkv1.ShownTask
	hasActivated bool
	// hasReplaced is true if they contain those of both hooks, because the instance was replaced under a lock.
	hasReplaced bool
}

// effects returns the effects of the turn, or nil after its end.
func (t *Turn) effects() *effects {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.effect == nil && !t.ended {
		t.call.method.inline.exclude() // the turn may wait for the state store
		t.effect = &effects{durable: t.call.durable}
	}
	if t.ended {
		return nil
	}
	return t.effect
}

// withEffects calls f with the effects of the turn, while they are locked. It returns a failure after the end of the turn.
func (t *Turn) withEffects(f func(*effects) *rpc.Failure) *rpc.Failure {
	e := t.effects()
	if e == nil {
		return turnHasEnded()
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	return f(e)
}

// end is called when the handler has returned. After that, the turn accepts no more effects. It returns them, or nil if there
// are none, and the reason if the turn must run again.
func (t *Turn) end() (e *effects, retry *rpc.Failure) {
	t.mu.Lock()
	e, retry, t.ended = t.effect, t.retryBecause, true
	t.mu.Unlock()
	if e != nil {
		e.mu.Lock()
		defer e.mu.Unlock()
		e.closed = true
		if s := e.scope.Load(); s != nil {
			s.refuseCalls()
		}
	}
	return e, retry
}

// cancel drops the effects of a turn that is not stored, and releases the numbers of its messages.
func (e *effects) cancel(out *outbox.Outbox) {
	if e == nil {
		return
	}
	for _, r := range e.reserved {
		out.Sequencer.Finish(r.To, r.Sequence)
	}
	e.reserved, e.outbox, e.changes, e.statements = nil, nil, nil, nil
}

// lose releases the numbers of the messages after a commit that has failed with err.
func (e *effects) lose(a *activation, err error) {
	if out := a.shard.outbox; errors.Is(err, storedtask.ErrNotHandedOver) {
		e.cancel(out)
	} else if e != nil {
		out.Unconfirmed(a.self.key, e.reserved)
	}
}

// deletes reports whether the turn deletes its actor, unless its handler fails.
func (e *effects) deletes() bool { return e != nil && e.deletion.wanted }

// AfterCommit calls f after the changes of the handler that ctx belongs to are stored. f must
// return quickly. If the handler fails, f is never called. Outside of handlers, AfterCommit calls f
// at once. It returns an error if the handler has returned already.
func AfterCommit(ctx context.Context, f func()) error {
	t := TurnFrom(ctx)
	if t == nil {
		f()
		return nil
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.ended {
		return turnHasEnded().Err()
	}
	t.afterCommit = append(t.afterCommit, f)
	return nil
}

// takeAfterCommit removes the functions of AfterCommit from an ended turn. It returns a function for the result of the
// commit that calls after and then them.
func (t *Turn) takeAfterCommit(after func(error)) func(error) {
	functions := t.afterCommit
	t.afterCommit = nil
	return func(err error) {
		if after != nil {
			after(err)
		}
		if err != nil {
			return
		}
		for _, f := range functions {
			f()
		}
	}
}

// scope returns the transaction of the handler's calls, or nil before the first such call.
func (t *Turn) scope() *Scope {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.effect == nil {
		return nil
	}
	return t.effect.scope.Load()
}
