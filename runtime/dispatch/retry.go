package dispatch

import (
	"context"
	"math/rand/v2"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file repeats the failed attempts of a call, and decides its outcome.

// maxWaitingCalls bounds how many calls of a node wait for an owner at the same time.
const maxWaitingCalls = 16 << 10

// callWithRetries finds the owner of the actor and sends the call to it. It retries as far as the delivery level allows. It sets o.result,
// and returns its failure.
func (s *sender) callWithRetries(ctx context.Context, o *outgoing) *rpc.Failure {
	defer o.endWait()

	o.result = rpc.Result{} // an interceptor or a transaction may repeat the call
	fail := s.attempt(ctx, o)
	if fail != nil {
		fail = s.retry(ctx, o, fail)
		o.result.Fail = fail
	}
	if fail == nil {
		o.outcome = guarantee.MaybeExecuted // if an interceptor repeats the call, and that fails
	}
	return fail
}

// endWait undoes noteWait.
func (o *outgoing) endWait() {
	if o.wait != nil {
		o.wait.End()
		o.wait = nil
	}
}

// retry continues a call whose first attempt has failed.
func (s *sender) retry(ctx context.Context, o *outgoing, first *rpc.Failure) *rpc.Failure {
	waiting := false
	defer func() {
		if waiting {
			s.waitingCalls.Add(-1)
		}
		o.late.Close()
		o.late = nil
	}()

	// The first attempt does not watch the shard records, because a second one is rare. A change
	// that is missed costs only a short pause.
	var changed <-chan struct{}
	isFirstRound := o.outcome == guarantee.NotExecuted // otherwise an interceptor repeats the call
	earlier := ""                                      // the latest failure that tells the caller more than a timeout
	fail := o.orLateReply(first)
	for attempt := 1; fail != nil; attempt++ {
		fail = new(*fail) // other calls may share the failure
		if o.watch != nil {
			o.watch.Failed(fail)
		}
		o.recordFailure(fail, isFirstRound)
		fail.Outcome = o.outcome

		latest := fail.Message
		fail.AddEarlier(earlier)
		if !o.mayRetry(fail) {
			o.noteEarlierAttempts(fail)
			return fail
		}
		if o.lastOutcome != guarantee.MaybeExecuted && !o.knowsNextOwner() { // otherwise it has only timed out, or was redirected
			earlier = latest
		}

		waitsForProcess := o.Method.IsSlow() && fail.Outcome != guarantee.NotExecuted
		if !waiting && !waitsForProcess {
			waiting = true
			count := s.waitingCalls.Add(1)
			if count > maxWaitingCalls {
				fail.Code = connect.CodeResourceExhausted
				fail.Reason = rpc.HeldCalls
				fail.Message = rpc.HeldCallsText + ": " + latest
				return fail
			}
		}

		if cause := s.waitForRetry(ctx, o, changed, attempt); cause != nil {
			late := rpc.Interrupted(cause, o.outcome, "while the call was retried; the last attempt failed: "+fail.Message)
			late.Retryable = true // the sender of a message retries
			return late.WithCause(cause)
		}

		if o.target != nil {
			o.target.metrics.Retried()
		}
		o.span.Event("cajun.retry", latest)
		changed = s.Table.Changed()
		fail = s.attemptAgain(ctx, o)
	}
	return nil
}

// attemptAgain takes the reply to an earlier attempt if one has arrived, and otherwise makes another attempt. It never leaves an attempt
// that is under way, because at AT_LEAST_ONCE that could run behind the next call of the caller.
func (s *sender) attemptAgain(ctx context.Context, o *outgoing) *rpc.Failure {
	var hasArrived bool
	o.result, hasArrived = o.late.Take()
	if hasArrived {
		return o.result.Fail
	}
	return o.orLateReply(s.attempt(ctx, o))
}

// orLateReply returns the failure of an attempt, which may be nil. If that is no answer, it takes the reply to an earlier attempt that has
// arrived meanwhile.
func (o *outgoing) orLateReply(fail *rpc.Failure) *rpc.Failure {
	if fail == nil || fail.IsAnswer() {
		return fail
	}

	late, hasArrived := o.late.Take()
	if hasArrived {
		o.result = late
		return late.Fail
	}
	return fail
}

// noteEarlierAttempts adds to the text of a refused attempt, which speaks only of itself, that the outcome of the call is another one.
func (o *outgoing) noteEarlierAttempts(latest *rpc.Failure) {
	if o.lastOutcome == guarantee.NotExecuted && o.outcome == guarantee.MaybeExecuted {
		latest.Message = rpc.CleanText(latest.Message + "; that was a retry, and an earlier attempt may have been executed")
	}
}

// recordFailure adds a failed attempt to the outcome of the call. isFirstRound is false if an interceptor repeats a call that may have run.
func (o *outgoing) recordFailure(fail *rpc.Failure, isFirstRound bool) {
	if fail.Outcome != guarantee.NotExecuted {
		o.tries++
	} else if isFirstRound && o.areAllRefused(fail) {
		o.outcome = guarantee.NotExecuted
	}

	o.HasWaited = true
	o.lastOutcome = fail.Outcome
	o.outcome = o.outcome.After(fail.Outcome)
	if o.Level == guarantee.ExactlyOnce && fail.IsAnswer() {
		o.outcome = fail.Outcome // the stored failure is the result of all attempts
	}
}

// areAllRefused reports whether the attempts that have ended without an answer have only waited in a mailbox. Either the refusal of the
// latest attempt covers them, or each one has got its own refusal late.
func (o *outgoing) areAllRefused(latest *rpc.Failure) bool {
	if o.tries == 0 || o.maybeSent {
		return false
	}
	return latest.RefusedAttempts() == o.tries+1 || o.late.Refusals() == o.tries
}

// waitForRetry waits before the next attempt: for the backoff with jitter, or until the shard
// records change. It returns the reason if the caller stops waiting.
func (s *sender) waitForRetry(ctx context.Context, o *outgoing, changed <-chan struct{}, attempt int) error {
	if o.knowsNextOwner() {
		o.claimed = false
		return nil
	}

	jitter := rand.Float64()
	if seam := s.Actors.Seam; seam != nil {
		jitter = seam.Jitter(o.Kind, o.Key)
	}
	pause := o.Method.CallRetry().Pause(attempt, jitter)
	left := o.Remaining()
	if left <= 0 {
		return context.DeadlineExceeded
	}

	timer := time.NewTimer(min(pause, left))
	defer timer.Stop()
	select {
	case <-timer.C:
		if pause >= left {
			return context.DeadlineExceeded // no time is left for another attempt
		}
	case <-changed:
	case <-o.late.Arrived():
	case <-ctx.Done():
		return rpc.CauseOf(ctx)
	case <-s.Context.Done():
		return rpc.CauseOf(s.Context)
	}
	return nil
}

// knowsNextOwner reports whether the latest attempt has shown where the next one goes.
func (o *outgoing) knowsNextOwner() bool {
	return o.redirect != nil || o.unservedEpoch != 0 || o.claimed
}
