package process

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/base/goroutineid"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// This file tells the search for deadlocks which other processes a process waits for, and when that may have changed. The search is in
// package waitgraph. In doubt, a process counts as one that can go on.

// deadlockText begins the error of the victim of a deadlock. Stored errors and other nodes match this text, so never reword it.
const deadlockText = "a child process was not executed, because it is in a deadlock: "

// DeadlockFailure returns the error of the process that is failed to break a cycle. Processes that have run pass it on to their callers,
// so it names the victim.
func DeadlockFailure(victim *linkv1.DeadlockVictim) *statev1.Failure {
	text := fmt.Sprintf("%s%s. The removed child is %s, which %s has started. That child will not run later. "+
		"Let one of these processes use another actor or method, or give the method a queue with a higher at_once",
		deadlockText, victim.GetCycle(), victim.GetName(), victim.GetParent())
	return &statev1.Failure{Code: uint32(connect.CodeFailedPrecondition), Message: rpc.CleanText(text)}
}

// Refuse returns the changes that end a process whose code has not begun, and send the failure to its awaiter.
func (s *Processes) Refuse(key string, number uint64, row *statev1.StoredTask, failure *statev1.Failure) []journal.Change {
	var n Notices
	changes := s.ended(key, number, row, nil, ending{failure: failure}, &n)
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
// repeated without a timer of its own. r.mu is held.
func (r *Run) noteIdle() {
	for s := range r.active {
		if s.kind == statev1.Step_KIND_CALL {
			r.process.SearchDeadlock(r.process.key, r.process.number)
			return
		}
	}
}

// noteStepRests is called when a step ends or begins to wait. If another one is blocked in a call, the run does not store that it only waits,
// although it may. r.mu is held.
func (r *Run) noteStepRests() {
	if r.blockedCalls > 0 {
		r.process.SearchDeadlock(r.process.key, r.process.number)
	}
}

// WaitsOf returns the processes that a process waits for, in a fixed order. It returns none if anything else can let the process go on,
// such as a running step, a retry, a Sleep or a Wait. The caller holds the lock of j.
func (s *Processes) WaitsOf(key string, number uint64, j *journal.Actor) []*linkv1.ProcessWait {
	s.mu.Lock()
	defer s.mu.Unlock()
	if p := s.byKey[key][number]; p != nil && p.run != nil {
		p.run.mu.Lock()
		defer p.run.mu.Unlock()
		if p.run.over != errWaits {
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
			isDropped := step.GetChild().GetIsPostponed() && isCancelled(step, row, stored) && !step.GetIsCompensation()
			if !isDropped {
				waits[name] = waitForChild(s.awaiter(key, number), name, step)
			}
		case step.GetKind() == statev1.Step_KIND_WAIT, step.GetKind() == statev1.Step_KIND_SLEEP:
			if step.GetIsCompensation() || !isCancelled(step, row, stored) {
				return nil
			}
		}
	}
	return byStepName(waits)
}

// activeWaits is WaitsOf for a process with a run. r.mu is held.
func (r *Run) activeWaits(j *journal.Actor) []*linkv1.ProcessWait {
	isIdle := r.over == nil && r.result == nil && len(r.queue) == 0 && r.choosing.Load() == 0 && time.Since(r.since) >= shortHold
	if !isIdle {
		return nil
	}

	p := r.process
	isProcessCancelled := j.Process(p.number).GetMessage().GetCancelledNanos() != 0
	waits := make(map[string]*linkv1.ProcessWait)
	hasCall := false
	for s := range r.active {
		stored := j.Step(p.number, s.name)
		missesCancellation := (s.isLost() || (isProcessCancelled && !s.isCompensation)) && !stored.GetIsCancelled()
		switch {
		case s.hasBranches():
		case missesCancellation:
			return nil
		case s.calling.wait != nil:
			waits[s.name] = s.calling.wait
			hasCall = true
		case s.isWaiting && stored.GetChild() != nil && stored.GetEndedNanos() == 0:
			waits[s.name] = waitForChild(p.awaiter(p.key, p.number), s.name, stored)
		default:
			return nil
		}
	}

	var onlyWaits bool
	if hasCall { // while a step runs, nothing looks whether the goroutines of the program are blocked
		onlyWaits = !r.hasForeign && len(r.ofSteps) == 0 && !r.isBetweenSteps()
	} else {
		onlyWaits = r.isSurelyIdle()
	}
	if !onlyWaits {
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
	// wait is the call in which the function is blocked, or nil.
	wait *linkv1.ProcessWait
	// hasWaited is true if the latest attempt has been blocked in a call.
	hasWaited bool
}

// noteAttempt is called with the context of each attempt of a Step.
func (s *step) noteAttempt(ctx context.Context) {
	s.run.mu.Lock()
	defer s.run.mu.Unlock()
	s.calling = calling{attemptEnds: ctx.Done()}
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

	r := s.run
	goroutine := goroutineid.Own()
	r.mu.Lock()
	defer r.mu.Unlock()
	if s.hasTimeLimit() || !r.inner[goroutine] || ctx.Done() != s.calling.attemptEnds {
		return func() {}
	}

	wait := &linkv1.ProcessWait{
		Kind:       to.Kind,
		Key:        to.Key,
		Method:     method,
		Awaiter:    &statev1.Awaiter{CallKey: callKey},
		BeganNanos: s.row.GetBeganNanos(),
		Attempt:    attempt.id,
	}
	s.calling.wait = wait
	s.calling.hasWaited = true
	r.blockedCalls++
	r.process.SearchDeadlock(r.process.key, r.process.number)
	return func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.blockedCalls--
		if s.calling.wait == wait {
			s.calling.wait = nil
		}
	}
}

// hasTimeLimit reports whether the step may stop waiting for a process by itself. Each attempt has a timeout, at which the function may give
// up. That is no limit once the step has been retried, because each attempt waits for the same process. r.mu is held.
func (s *step) hasTimeLimit() bool {
	m := s.run.row.GetMessage()
	hasLastAttempt := s.options.Retry.MaxAttempts > 0 || m.GetMaxAttempts() > 0
	isFirstAttempt := s.row.GetFailures() == 0
	return hasLastAttempt || isFirstAttempt
}

// isDeadlockVictim reports whether the function of a step has returned the error of a process that was failed to break a deadlock. That
// error is the stored reply for the key of the call, so each retry would get it again, and the step would keep the others waiting.
func (s *step) isDeadlockVictim(err error) bool {
	reply, ok := errors.AsType[*connect.Error](err)
	if !ok || reply.Code() != connect.CodeFailedPrecondition || !strings.HasPrefix(reply.Message(), deadlockText) {
		return false
	}

	s.run.mu.Lock()
	defer s.run.mu.Unlock()
	return s.calling.hasWaited
}
