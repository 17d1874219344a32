package process

import (
	"context"
	"maps"
	"slices"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/goroutineid"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file tells the search for deadlocks which other processes a process waits for, and when that may have changed. The search is in
// package waitgraph. In doubt, a process counts as one that can go on.

// DeadlockFailure returns the error of the process that is failed to break a cycle. Processes that have run pass it on to their callers,
// so it names the victim.
func DeadlockFailure(victim *linkv1.DeadlockVictim) *statev1.Failure {
	f := rpc.Because(rpc.Deadlock, "%s. The removed child is %s, which %s has started. That child will not run later. "+
		"Let one of these processes use another actor or method, or give the method a queue with a higher at_once",
		victim.GetCycle(), victim.GetName(), victim.GetParent())
	return &statev1.Failure{Code: uint32(f.Code), Message: f.Message}
}

// Refuse returns the changes that end a process whose code has not begun, and send the failure to its awaiter.
func (s *Processes) Refuse(key string, number uint64, row *statev1.StoredTask, failure *statev1.Failure) []journal.Change {
	var n Notices
	changes := s.ended(key, number, row, nil, Ending{failure: failure}, &n)
	return append(changes, s.Post(n)...)
}

// NoteStart is called before a process joins the line of its method. If it has to wait there, it may close a cycle. The caller holds
// the lock of j.
func (s *Processes) NoteStart(key, method string, j *journal.Actor) {
	line := j.InStartOrder(method)
	if len(line) < j.Queue(method).AtOnce() {
		return
	}
	if first := line[0]; len(s.WaitsOf(key, first, j)) > 0 {
		s.SearchDeadlock(key, first)
	}
}

// noteIdle is called when a run stores that it only waits. That also follows each question of an Await for its child, so the search is
// repeated without a timer of its own. r.Mu is held.
func (r *Run) noteIdle() {
	for _, s := range r.driver.open {
		if s.Kind == statev1.Step_KIND_CALL {
			r.Process.SearchDeadlock(r.Process.Key, r.Process.Number)
			return
		}
	}
}

// NoteStepRests is called when a step ends or begins to wait. If another one is blocked in a call, the run does not store that it only waits,
// although it may. r.Mu is held.
func (r *Run) NoteStepRests() {
	if r.blockedCalls > 0 {
		r.Process.SearchDeadlock(r.Process.Key, r.Process.Number)
	}
}

// WaitsOf returns the processes that a process waits for, in a fixed order. It returns none if anything else can let the process go on,
// such as a running step, a retry, a Sleep or a Wait. The caller holds the lock of j.
func (s *Processes) WaitsOf(key string, number uint64, j *journal.Actor) []*linkv1.ProcessWait {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.byKey[key][number]; p != nil && p.run != nil {
		p.run.Mu.Lock()
		defer p.run.Mu.Unlock()
		if p.run.Over != ErrWaits {
			return p.run.activeWaits(j)
		}
	}
	return s.storedWaits(key, number, j)
}

// storedWaits is WaitsOf for a process without a run.
func (s *Processes) storedWaits(key string, number uint64, j *journal.Actor) []*linkv1.ProcessWait {
	row := j.Process(number)
	if !j.IsAsleep(number) || row.GetRetry() != nil {
		return nil
	}

	stored := func(name string) *statev1.Step { return j.Step(number, name) }
	waits := make(map[string]*linkv1.ProcessWait)
	for name, step := range j.Steps(number) {
		switch {
		case step.GetEndedNanos() != 0:
		case step.GetChild() != nil:
			isDropped := step.GetChild().GetIsPostponed() && IsCancelled(step, row, stored) && !step.GetIsCompensation()
			if !isDropped {
				waits[name] = waitForChild(s.awaiter(key, number), name, step)
			}
		case step.GetKind() == statev1.Step_KIND_WAIT, step.GetKind() == statev1.Step_KIND_SLEEP:
			if step.GetIsCompensation() || !IsCancelled(step, row, stored) {
				return nil
			}
		}
	}
	return byStepName(waits)
}

// activeWaits is WaitsOf for a process with a run. r.Mu is held.
func (r *Run) activeWaits(j *journal.Actor) []*linkv1.ProcessWait {
	if r.Over != nil {
		return nil
	}

	p := r.Process
	isProcessCancelled := j.Process(p.Number).GetMessage().GetCancelledNanos() != 0
	waits := make(map[string]*linkv1.ProcessWait)
	for _, s := range r.driver.open {
		stored := j.Step(p.Number, s.Name)
		missesCancellation := (s.IsLost() || (isProcessCancelled && !s.IsCompensation())) && !stored.GetIsCancelled()
		switch {
		case HasBranches(s.Kind):
		case missesCancellation:
			return nil
		case s.calling.wait != nil:
			waits[s.Name] = s.calling.wait
		case s.IsWaiting && stored.GetChild() != nil && stored.GetEndedNanos() == 0:
			waits[s.Name] = waitForChild(p.awaiter(p.Key, p.Number), s.Name, stored)
		default:
			return nil
		}
	}

	if !r.driver.isBlocked {
		return nil
	}
	return byStepName(waits)
}

// waitForChild describes the wait of an Await that has not ended.
func waitForChild(parent *statev1.Awaiter, name string, step *statev1.Step) *linkv1.ProcessWait {
	child := step.GetChild()
	return &linkv1.ProcessWait{
		Kind:        child.GetKind(),
		Key:         child.GetKey(),
		Method:      child.GetMethod(),
		Awaiter:     requestAbout(parent, name, child, false).GetAwaiter(),
		BeganNanos:  step.GetBeganNanos(),
		IsPostponed: child.GetIsPostponed(),
		IsCancelled: step.GetIsCancelled(),
	}
}

func byStepName(waits map[string]*linkv1.ProcessWait) (sorted []*linkv1.ProcessWait) {
	for _, name := range slices.Sorted(maps.Keys(waits)) {
		sorted = append(sorted, waits[name])
	}
	return sorted
}

// calling is what the function of a Step does with other processes. The lock of the run guards it.
type calling struct {
	// attemptEnds is the channel Done of the latest attempt's context.
	attemptEnds <-chan struct{}
	// goroutine is the number of the one that runs its function, or 0 in a first attempt.
	goroutine uint64
	// wait is the call in which the function is blocked, or nil.
	wait *linkv1.ProcessWait
	// HasWaited is true if the latest attempt has been blocked in a call.
	hasWaited bool
}

// noteAttempt is called with the context of each attempt of a Step.
func (s *Step) noteAttempt(ctx context.Context) {
	s.Run.Mu.Lock()
	defer s.Run.Mu.Unlock()
	s.calling = calling{attemptEnds: ctx.Done()}
}

// noteGoroutine is called with that context in the goroutine of the function. Its number is slow to find, and only retries need it.
func (s *Step) noteGoroutine(ctx context.Context) {
	if AttemptFrom(ctx).Number == 1 {
		return
	}
	goroutine := goroutineid.Own()
	s.Run.Mu.Lock()
	defer s.Run.Mu.Unlock()
	if s.calling.attemptEnds == ctx.Done() {
		s.calling.goroutine = goroutine
	}
}

// BeginCall is called before a call waits for the reply of a process, and its result after that.
//
// The call blocks a process only if the function of a retried Step makes it in its own goroutine, and without a deadline or a
// cancellation of its own.
func BeginCall(ctx context.Context, to rpc.ActorID, method, callKey string) (end func()) {
	attempt, _ := ctx.Value(attemptKey{}).(attemptValue)
	s := attempt.step
	if s == nil {
		return func() {}
	}

	r := s.Run
	goroutine := goroutineid.Own()
	r.Mu.Lock()
	defer r.Mu.Unlock()
	if s.hasTimeLimit() || goroutine != s.calling.goroutine || ctx.Done() != s.calling.attemptEnds {
		return func() {}
	}

	wait := &linkv1.ProcessWait{
		Kind:       to.Kind,
		Key:        to.Key,
		Method:     method,
		Awaiter:    &statev1.Awaiter{CallKey: callKey},
		BeganNanos: s.Row.GetBeganNanos(),
		Attempt:    attempt.id,
	}
	s.calling.wait = wait
	s.calling.hasWaited = true
	r.blockedCalls++
	r.Process.SearchDeadlock(r.Process.Key, r.Process.Number)
	return func() {
		r.Mu.Lock()
		defer r.Mu.Unlock()
		r.blockedCalls--
		if s.calling.wait == wait {
			s.calling.wait = nil
		}
	}
}

// hasTimeLimit reports whether the step may stop waiting for a process by itself. Each attempt has a timeout, at which the function may give
// up. That is no limit once the step has been retried, because each attempt waits for the same process. r.Mu is held.
func (s *Step) hasTimeLimit() bool {
	m := s.Run.Row.GetMessage()
	hasLastAttempt := s.Options.Retry.MaxAttempts > 0 || m.GetMaxAttempts() > 0
	isFirstAttempt := s.Row.GetFailures() == 0
	return hasLastAttempt || isFirstAttempt
}

// isDeadlockVictim reports whether the function of a step has returned the error of a process that was failed to break a deadlock. That
// error is the stored reply for the key of the call, so each retry would get it again, and the step would keep the others waiting.
func (s *Step) isDeadlockVictim(err error) bool {
	if err == nil || rpc.OwnError(err).Reason != rpc.Deadlock {
		return false
	}

	s.Run.Mu.Lock()
	defer s.Run.Mu.Unlock()
	return s.calling.hasWaited
}
