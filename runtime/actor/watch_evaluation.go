package actor

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file has what differs in an evaluation of a watch. It is a transaction that all calls join, and that stores nothing.

// Evaluation is one evaluation of a watch.
type Evaluation struct {
	transaction.Watch
	// Age is the same in all evaluations until one counts. Locks is true if the evaluation locks the actors that it reads.
	Age   transaction.Age
	Locks bool
	// Call makes the watched call. Check gets what it has seen, while the actors are still locked.
	Call  func(context.Context)
	Check func(context.Context, transaction.Seen) *rpc.Failure
}

// WatchResult describes an evaluation that has ended.
type WatchResult struct {
	transaction.Seen
	// Fail is the reason why the evaluation does not count, or nil. Its Rerun is rpc.Conflict if a writer or another evaluation was in the way.
	Fail *rpc.Failure
	// Waited is how long the calls have waited for their actors, and NodeWait how long work waits on the busiest of their nodes.
	Waited, NodeWait time.Duration
}

// Evaluate makes an evaluation.
func (sys *System) Evaluate(ctx context.Context, eval Evaluation) (r WatchResult) {
	id := transaction.ID{Session: sys.Session.ID(), Number: sys.transactions.NextNumber()}
	f := &function{name: fmt.Sprintf("watch/%d/%x", eval.Age.Began, eval.Age.Random)}
	s := newScope(transaction.Info{ID: id, Age: eval.Age, LockReads: eval.Locks, Watch: &eval.Watch}, sys.node, f, nil)
	f.scope = s
	s.place = transaction.RootPlace(1)
	f.Context, f.stop = context.WithCancelCause(ctx)
	defer f.stop(rpc.ErrTurnEnded)
	if eval.Locks {
		sys.transactions.Open(id, s)
		defer sys.Decide(id, transaction.Decision{})
	}

	eval.Call(f)
	r.Seen = *s.closeWatched()
	r.Waited = time.Duration(s.waited.Load())
	r.NodeWait = max(time.Duration(s.nodeWait.Load()), sys.gate.ProcessorWait())

	r.Fail = f.retried()
	if r.Fail == nil {
		r.Fail = eval.Check(ctx, r.Seen)
	}
	return r
}

// IsEvaluation reports whether ctx is the one with which Evaluate makes its call.
func IsEvaluation(ctx context.Context) bool {
	s, ok := ctx.Value(insideKey{}).(*Scope)
	return ok && s.Watch != nil
}

// isWatched reports whether a call belongs to an evaluation of a watch.
func (c *call) isWatched() bool { return c.sort() == watchTurn }

func notWatchable(m *rpc.Method) *rpc.Failure {
	return rpc.FailedPrecondition("%s was not called, because a watch calls only methods with one reply and the option NO_SIDE_EFFECTS",
		m.Path())
}

// joinWatched makes a call a part of the evaluation, whatever its level is.
func joinWatched(o *rpc.Call) *rpc.Failure {
	if !o.Method.Replies() || !o.Method.Options.NoSideEffects || o.Task.Kind != link.TaskCall {
		return notWatchable(o.Method)
	}
	o.Level = guarantee.AtLeastOnce
	return nil
}

// endWatched is endJoined for an evaluation of a watch. The result contains the stamps of the actor and of the handler's own calls.
func (c *call) endWatched(r rpc.Result) rpc.Result {
	a := c.activation
	e, retry := c.endTurn()
	s := e.scope.Load()
	seen := s.closeWatched()
	seen.IsPolled = seen.IsPolled || e.hasQueried

	d := a.durable
	if e.hasReplaced || e.hasActivated {
		a.undoTurn(e) // nothing stores the messages of the hooks
	} else if d != nil && d.state != nil && a.actor != nil {
		if _, _, fail := d.stateAfter(c); fail != nil {
			a.undoTurn(e)
			r = rpc.Failed(fail)
		}
	}
	if c.storeForLog(e) != nil && retry == nil {
		retry = retryTransaction("an earlier turn of %s could not be stored", a.self.Kind())
	}
	// A locked actor would not store its earlier turns, except for write-behind turns.
	if c.transaction.LockReads && a.lock == nil && !a.durable.isWriteBehind() {
		err := a.durable.flush()
		if err != nil && retry == nil {
			retry = retryTransaction("an earlier turn of %s could not be stored", a.self.Kind())
		}
	}

	if cause := c.interruption(); cause != nil && r.Fail != nil {
		r.Fail = c.interruptedTurn(cause) // the error of the handler may be that of its context
	}
	r.Changes = c.changesWith(s, nil, nil)
	r.Changes.Seen = seen
	fail := cmp.Or(retry, r.Fail)
	switch {
	case fail != nil && !fail.IsAnswer():
		seen.IsPolled = true
		return rpc.Result{Fail: fail, Changes: r.Changes}
	case fail == nil && c.hasAfterCommit():
		c.runAfterCommit()
	}

	if c.transaction.LockReads {
		a.lockFor(c.transaction.Info, c.transaction.Place)
	}
	seen.Stamps = append(seen.Stamps, a.takeStamp())
	if c.isInLog() {
		seen.Lives = append(seen.Lives, a.life(e))
	}
	return c.packReply(r)
}

// closeWatched ends the scope with its handler, and returns what that has seen.
func (s *Scope) closeWatched() *transaction.Seen {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	return cmp.Or(s.seen, new(transaction.Seen))
}

// See adds to what the handler depends on in an evaluation of a watch.
func (s *Scope) See(seen transaction.Seen) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return
	}
	if s.seen == nil {
		s.seen = new(transaction.Seen)
	}
	s.seen.Add(seen)
}

// addSeen is Returned for an evaluation of a watch. seen is nil if the call has no result of its handler.
func (s *Scope) addSeen(seen *transaction.Seen, fail *rpc.Failure) *rpc.Failure {
	if seen != nil {
		s.See(*seen)
	}
	switch {
	case seen == nil && fail == nil:
		return s.abort(retryTransaction("a reply has come without a stamp"))
	case seen == nil, fail != nil && !fail.IsAnswer():
		return s.noteFailure(fail)
	}
	return fail
}

// noteFailure takes the failure of a call that has no stamp. The handler may ignore it, and nothing would tell the watch when the
// call works again. So a failure that can pass ends the evaluation, and after another one the watch polls.
func (s *Scope) noteFailure(fail *rpc.Failure) *rpc.Failure {
	isRefusal := fail.Outcome == guarantee.NotExecuted && fail.Code != connect.CodeUnavailable
	if !fail.IsTransient() && (isRefusal || fail.Code == connect.CodeInternal) {
		s.See(transaction.Seen{IsPolled: true})
		return fail
	}
	why := *fail
	why.RetryTransaction = true
	why.Retryable = false
	return s.abort(&why)
}

// watchedScope returns the scope of the code that ctx belongs to if it runs for a watch, and otherwise nil.
func watchedScope(ctx context.Context) *Scope {
	t, s := Inside(ctx)
	if t != nil && t.call.isWatched() {
		s = t.scope()
	}
	if s == nil || s.Watch == nil {
		return nil
	}
	return s
}

// NoteFailedCall tells a watch about a call that has returned err, because the call may have failed before Scope.Returned. fail is nil
// if the error comes from an outbound interceptor.
func NoteFailedCall(ctx context.Context, fail *rpc.Failure, err error) {
	s := watchedScope(ctx)
	switch {
	case s == nil:
	case fail != nil && !fail.IsAnswer():
		s.noteFailure(fail)
	case fail == nil && rpc.OutcomeOf(err) != guarantee.Answered:
		s.See(transaction.Seen{IsPolled: true})
	}
}

// NoteHeaders notes that code of the program has asked for a header of the turn. t may be nil.
func (t *Turn) NoteHeaders() {
	if t == nil || !t.call.isWatched() {
		return
	}
	if s := t.scope(); s != nil {
		s.See(transaction.Seen{IsPersonal: true})
	}
}

// NoteHeaders is that of the call's turn, for rpc.Info.
func (c *call) NoteHeaders() { c.turn().NoteHeaders() }
