package actor

import (
	"context"
	"slices"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file lets the calls overlap that a handler makes from several goroutines.
//
// A call sets each actor that it reaches to the state that its caller knew when the call began. So two calls that run at the same time
// must not reach one actor: the second one would undo the change of the first one. Therefore:
//
//  1. Calls overlap only if their actors differ.
//  2. The result of a call that has overlapped counts only if its handler has added no call to the transaction. Otherwise the call is
//     dropped like one that is given up, and is made again alone.
//  3. A call that begins beside another one is parallel: its handler is undone as soon as it tries to call an actor. A call that begins
//     first is an ordinary one, so handlers without goroutines notice nothing. It has the earliest place, so the calls of its handler
//     cannot undo the parallel ones.
//
// Each call that counts has touched only its own actor, so the result is that of the order in which the calls have returned.

const (
	// maxParallelCalls bounds the calls of one handler that run at the same time.
	maxParallelCalls = 64
	// maxPassedCalls bounds the waiting calls that a later one can pass.
	maxPassedCalls = 256
)

// callSchedule has the calls of a handler that run or wait. Scope.mu guards it, so its methods are reached through Scope.lockedSchedule.
type callSchedule struct {
	// running has the actors of the running calls. first is its memory until calls overlap.
	running []rpc.ActorID
	first   [1]rpc.ActorID
	waiting []*waitingCall
	period
}

// lockedSchedule returns the schedule of the handler's calls. The caller holds s.mu.
func (s *Scope) lockedSchedule() *callSchedule {
	invariant.Held(&s.mu)
	return &s.schedule
}

// period describes the calls of a schedule since it last had no running call.
type period struct {
	// isExclusive is true if no further call may begin. overlaps is true if one has.
	isExclusive, overlaps bool
	// offersStorer is true if the first call has gone to another node, which may become the storer.
	offersStorer bool
	// longestWait is the longest time for which one of the calls has waited for its actors.
	longestWait time.Duration
}

// waitingCall is a call that waits for other calls of its handler. admitted is closed when it may begin.
type waitingCall struct {
	actor    rpc.ActorID
	habit    *Habit
	admitted chan struct{}
}

// Habit predicts whether the handler of a method calls other actors, from the calls that the transactions of a node have made. It only saves
// attempts of handlers, and no result depends on it. The zero value has no prediction. The calls of a nil *Habit run alone.
type Habit struct {
	// alone is the number of calls that still run alone, because a handler has called an actor. It is 0 before the first result, and
	// callsNobody if calls may overlap.
	alone atomic.Int32
}

const (
	callsNobody = -1
	// Each handler that calls an actor lets aloneAfterCall more calls of its method keep others waiting without need, up to maxAlone.
	// So the calls overlap unless a fifth of them would have to run twice.
	aloneAfterCall, maxAlone = 4, 100
)

func (h *Habit) mustRunAlone() bool { return h == nil || h.alone.Load() > 0 }

func (h *Habit) callsNobody() bool { return h != nil && h.alone.Load() == callsNobody }

// learn notes whether a handler has called an actor. isAwaited is true if other calls have waited for it. learn writes only after
// a change, because all processors read the habit.
func (h *Habit) learn(hasCalled, isAwaited bool) {
	if h == nil {
		return
	}
	was := h.alone.Load()
	now := was
	switch {
	case hasCalled:
		now = min(max(was, 0)+aloneAfterCall, maxAlone)
	case was > 1 && isAwaited:
		now--
	case was == 0 || isAwaited:
		now = callsNobody
	}
	if now != was {
		h.alone.CompareAndSwap(was, now)
	}
}

// Begin waits until a call of the actor may run. habit is that of the called method. Unless Begin fails, the caller must call
// MustRunAlone with the result of the call.
func (s *Scope) Begin(ctx context.Context, actor rpc.ActorID, habit *Habit) *rpc.Failure {
	if s.isSequential {
		habit = nil
	}

	s.mu.Lock()
	calls := s.lockedSchedule()
	if len(calls.running) == 0 {
		calls.running = append(calls.first[:0], actor)
		calls.period = period{isExclusive: !habit.callsNobody()}
		s.owner.admitted().Calls(1)
		s.mu.Unlock()
	} else {
		w := &waitingCall{actor: actor, habit: habit, admitted: make(chan struct{})}
		calls.waiting = append(calls.waiting, w)
		calls.admit()
		s.mu.Unlock()

		isAdmitted := s.await(ctx, w)
		if !isAdmitted {
			return rpc.Interrupted(rpc.CauseOf(ctx), guarantee.NotExecuted, "while another call of the handler was running: calls of one actor, "+
				"and of methods that have lately called other actors, run one after the other")
		}
	}

	retry := s.owner.retried()
	if retry != nil {
		s.end(actor)
	}
	return retry
}

// ContainsAfterCalls waits for the running calls of the handler, and reports whether the transaction then contains the actor of o. The scope
// may be nil.
func (s *Scope) ContainsAfterCalls(ctx context.Context, o *rpc.Call) bool {
	if s == nil {
		return false
	}
	if fail := s.Begin(ctx, o.ActorID, nil); fail != nil {
		return false
	}
	s.end(o.ActorID)
	return s.contains(o)
}

// ContainsAfterCalls is that of the turn's transaction, which may not exist.
func (t *Turn) ContainsAfterCalls(ctx context.Context, o *rpc.Call) bool {
	return t.scope().ContainsAfterCalls(ctx, o)
}

// await waits until a call is admitted. If ctx ends first, it removes the call from the schedule, and returns false.
func (s *Scope) await(ctx context.Context, w *waitingCall) bool {
	select {
	case <-w.admitted:
		if ctx.Err() == nil {
			return true
		}
	case <-ctx.Done():
	}

	s.mu.Lock()
	calls := s.lockedSchedule()
	i := slices.Index(calls.waiting, w)
	if i >= 0 {
		calls.remove(i)
		calls.admit()
	}
	s.mu.Unlock()
	if i < 0 { // the call was admitted meanwhile
		s.end(w.actor)
	}
	return false
}

// end lets the next calls begin after the call of an actor.
func (s *Scope) end(actor rpc.ActorID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	calls := s.lockedSchedule()
	i := slices.Index(calls.running, actor)
	calls.running = slices.Delete(calls.running, i, i+1)
	calls.admit()
	if len(calls.running) == 0 {
		s.owner.admitted().Calls(-1)
	}
}

// has reports whether a call of the actor runs or waits.
func (calls *callSchedule) has(actor rpc.ActorID) bool {
	return slices.Contains(calls.running, actor) || slices.ContainsFunc(calls.waiting, func(w *waitingCall) bool { return w.actor == actor })
}

// admit lets waiting calls begin. They pass a call that must run alone only at the beginning of a period, so that this call does
// not wait for ever.
func (calls *callSchedule) admit() {
	isNew := len(calls.running) == 0
	if isNew && len(calls.waiting) > 0 {
		habit := calls.waiting[0].habit
		isExclusive := habit.mustRunAlone() || (len(calls.waiting) == 1 && !habit.callsNobody())
		calls.period = period{isExclusive: isExclusive}
		calls.begin(0)
	}
	if calls.isExclusive {
		return
	}

	i := 0 // the number of waiting calls that are passed
	for len(calls.running) < maxParallelCalls && i < min(len(calls.waiting), maxPassedCalls) {
		w := calls.waiting[i]
		switch {
		case w.habit.mustRunAlone() && !isNew:
			return
		case w.habit.mustRunAlone() || slices.Contains(calls.running, w.actor):
			i++
		default:
			calls.overlaps = true
			calls.begin(i)
		}
	}
}

// begin lets the i-th waiting call begin.
func (calls *callSchedule) begin(i int) {
	w := calls.waiting[i]
	calls.remove(i)
	calls.running = append(calls.running, w.actor)
	close(w.admitted)
}

// remove removes the i-th waiting call. It moves the earlier ones, because they are usually fewer.
func (calls *callSchedule) remove(i int) {
	copy(calls.waiting[1:], calls.waiting[:i])
	calls.waiting[0] = nil
	calls.waiting = calls.waiting[1:]
}

// MustRunAlone takes the result of a call. It returns true if the call has ended without an effect on the transaction, and has to
// be made again with a nil Habit. Otherwise the caller must call Returned.
func (s *Scope) MustRunAlone(actor rpc.ActorID, habit *Habit, r rpc.Result) bool {
	var told transaction.Changes
	if r.Changes != nil {
		told = *r.Changes
	}

	s.mu.Lock()
	calls := s.lockedSchedule()
	isDropped := calls.overlaps && told.MustRunAlone
	isAwaited := len(calls.waiting) > 0
	calls.isExclusive = calls.isExclusive || !calls.overlaps // a call that began now would not know the changes of this one

	waited := max(0, told.Waited-calls.longestWait) // the waits of calls that overlap do not add up
	calls.longestWait += waited
	s.mu.Unlock()

	s.noteWaits(actor, r.Changes, waited)
	if told.HasCalled || r.Fail == nil {
		habit.learn(told.HasCalled, isAwaited)
	}
	if isDropped {
		s.end(actor)
	}
	return isDropped
}

// offerStorer reports whether the node of the first call may become the storer. That excludes calls that see the unstored changes of
// this node, also if they overlap with the first one.
func (s *Scope) offerStorer() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	calls := s.lockedSchedule()
	calls.offersStorer = calls.offersStorer || !calls.overlaps
	return calls.offersStorer
}

// noteCall notes that the handler of a joined call is about to call an actor. It returns a failure if the call is parallel. That
// includes calls outside of the transaction, because they could wait for an actor that another parallel call has locked.
func (t *Turn) noteCall() *rpc.Failure {
	s := t.scope()
	if s == nil {
		return turnHasEnded()
	}
	s.hasCalled.Store(true)
	if t.call.transaction.IsParallel {
		return s.abort(retryTransaction("the handler calls an actor while other calls of its caller run, so it runs again alone"))
	}
	return nil
}
