package process

import (
	"context"
	"errors"
	"time"

	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file stores how a run has ended.

// runAndConclude runs the process until it ends, fails, or only waits, and stores which of them.
func (p *Process) runAndConclude() {
	r := p.run
	end := r.driver.Execute()
	if !errors.Is(end, ErrAgain) {
		end = r.conclude(end)
	}
	if errors.Is(end, ErrAgain) && r.driver.pass != nil {
		_ = r.driver.storeLog() // after an error, the next run repeats the last step
	}

	hasKept := (end == ErrWaits || errors.Is(end, ErrAgain)) && r.driver.completeKept()
	p.leave(end == ErrWaits || hasKept, hasKept)
	if hasKept {
		p.Places.Cache.shrink(maxCached)
	}
	hasLostShard := errors.Is(end, ErrStopped) && p.Context.Err() != nil
	if !hasLostShard && !r.hasWokenQueue(end) {
		p.Wake(p.Key) // for the next process, or the next run
	}
}

// hasWokenQueue reports whether the end of a run that has left needs no further wake-up, because its turn has made room in a queue. A rate
// counts an attempt until its run has left.
func (r *Run) hasWokenQueue(end error) bool {
	hasRate := r.AsksQueue || r.isCounted
	return r.sharesTurns && end == ErrDone && !r.Ending.Continues() && !hasRate
}

// leave ends the presence of a run. The process stays in memory if it waits. hasKept is the result of completeKept.
func (p *Process) leave(waits, hasKept bool) {
	s := p.Processes
	defer s.Places.end() // without the lock
	s.mu.Lock()
	defer s.mu.Unlock()
	p.run.cancel(nil)
	p.metrics.Add(-1, 1)
	p.run = nil
	p.arrivals = nil
	if k := p.parking.kept; k != nil && hasKept {
		s.Places.Cache.add(k)
	} else {
		p.dropKept()
		p.releaseParked()
	}
	if !waits {
		s.forget(p)
	}
	s.running--
	if s.running == 0 && s.IsDraining() {
		select {
		case s.idle <- struct{}{}:
		default:
		}
	}
}

// conclude stores how a run has ended. It returns ErrAgain if the process has to run again at once.
func (r *Run) conclude(end error) error {
	if errors.Is(end, ErrStopped) {
		return end
	}
	difference, isStop := end.(stop)
	if isStop && !Differs(r.Row) {
		r.Process.Logger.Warn(`a workflow has stopped, because its code differs from its stored steps; "cajun waiting" has the reason`,
			"kind", r.Method.Spec.Kind.Name, "method", r.Method.Spec.Name)
	}

	for attempt := 1; ; attempt++ {
		var dead *statev1.StoredTask
		err := r.commitTurn(TurnWork{sharedRows: r.rowsOfEnd(end)}, func(ctx context.Context, a Actor, row *statev1.StoredTask) (changes []journal.Change, err error) {
			switch pause, isPause := end.(*paused); {
			case isStop:
				changes = r.stopChanges(row, difference)
			case isPause:
				changes, dead, err = r.pauseChanges(a, row, pause)
			case end == ErrDone && row.GetMessage().GetCancelledNanos() != 0 && r.Ending.MayCompensate:
				return nil, ErrAgain
			case end == ErrDone:
				r.Process.keepOnly(nil) // after Continue, an old wait could end a new one with its name
				var n Notices
				e, err := r.storedEnding(a, row.GetAwaiter())
				if err != nil {
					return nil, err
				}
				changes = r.Process.ended(r.Process.Key, r.Process.Number, row, e.Steps, e, &n)
				changes = append(changes, r.Process.Post(n)...)
			case end == ErrWaits:
				changes, err = r.sleepChanges(a, row)
			case end == ErrYields && r.HasPassedQueue:
				next := proto.CloneOf(row)
				next.WaitsNanos = r.Process.Clock.Now() // see journal.Actor.PassesQueue
				changes = []journal.Change{journal.PutProcess(r.Process.Number, next)}
			case end == ErrYields:
				changes, err = r.AwakeChanges(ctx, a, row)
			default:
				changes, dead = r.failureChanges(a, row, end)
			}
			return changes, err
		})
		switch {
		case err == nil:
			if dead != nil {
				r.Process.DeadLetter(dead)
			} else if f := r.Ending.failure; end == ErrDone && f != nil && !r.Ending.isCancelled && r.Row.GetAwaiter() == nil {
				r.logFailure(f)
			}
			return end
		case errors.Is(err, ErrStopped), errors.Is(err, ErrAgain):
			return err
		}
		r.Process.Logger.Warn("cannot persist the end of a workflow; retrying", "kind", r.Method.Spec.Kind.Name,
			"method", r.Method.Spec.Name, "error", err)
		if !backoff.Wait(r.Context, attempt) {
			return ErrStopped
		}
	}
}

// logFailure logs the error of a process that has ended without an awaiter.
func (r *Run) logFailure(f *statev1.Failure) {
	text := "a workflow failed, and its compensations have run"
	if r.Method.KeepsReply() {
		text = "a workflow failed without a caller that waits; its result has the error"
	}
	r.Process.Logger.Warn(text, "kind", r.Method.Spec.Kind.Name, "method", r.Method.Spec.Name, "error", f.GetMessage())
}

// failureChanges returns the changes after a failed run. The process runs again later, or becomes a dead letter, which is returned
// too. The steps of a dead letter stay, so that it can continue.
func (r *Run) failureChanges(a Actor, row *statev1.StoredTask, cause error) (changes []journal.Change, dead *statev1.StoredTask) {
	r.Method.Metrics.Failed()
	t, changes := r.addFailure(a, row, cause)
	next := attempt.WithRetry(row, t)
	if final := new(Final); errors.As(cause, &final) {
		next.Retry.RetryNanos = 0
		next.FailedStep = final.step
	}
	more, dead := r.retryChanges(next)
	return append(changes, more...), dead
}

// addFailure returns the record of a row with one more failure, and the change of its queue if there is one.
func (r *Run) addFailure(a Actor, row *statev1.StoredTask, cause error) (*statev1.RetryState, []journal.Change) {
	fail := failedAttempt(cause)
	next, changes := a.AddFailure(row, fail)
	return next.GetRetry(), changes
}

// failedAttempt describes the error of a step or a run.
func failedAttempt(cause error) *attempt.Failure {
	fail := &attempt.Failure{Reason: cause.Error(), Timeout: time.Second, Abandoned: rpc.WrapsHung(cause)}
	fail.Pause, fail.PausesQueue = rpc.OwnError(cause).NamedPause()
	if WaitsForMemory(cause) {
		fail.WaitForMemory()
	}
	return fail
}

// retryChanges returns the changes that store the row of a process after a failure. It modifies the row, and returns it as dead if the
// retries have ended.
func (r *Run) retryChanges(next *statev1.StoredTask) (changes []journal.Change, dead *statev1.StoredTask) {
	p := r.Process
	next.WaitsNanos = 0
	if attempt.FateOf(next.GetRetry()) == attempt.GiveUp {
		next.Since = p.Clock.Now() / 1e6
		next.Inbox = true
		return append(p.GiveUp(next), journal.RemoveProcess(p.Number), journal.PutDead(p.Number, next)), next
	}
	r.Mu.Lock()
	defer r.Mu.Unlock()
	isPause := IsPause(r.Over)
	if due := r.NextDue(); due > p.Clock.Now() || (due != 0 && isPause) { // a wait must end in time
		next.Retry.RetryNanos = min(next.Retry.RetryNanos, due)
	}
	return []journal.Change{journal.PutProcess(p.Number, next)}, nil
}
