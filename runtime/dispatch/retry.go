package dispatch

import (
	"context"
	"math/rand/v2"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/rpc"
)

const (
	// maxWaitingCalls bounds how many calls of a node wait for an owner at the same time.
	maxWaitingCalls = 16 << 10
	// moveWait is how long a call waits for a change of a moving shard's record before the next
	// attempt.
	moveWait = 100 * time.Millisecond
	// maxServeWaits is how often a call asks an owner to answer when it serves the shard. After that,
	// the call retries with backoff.
	maxServeWaits = 8
)

// callWithRetries finds the owner of the actor and sends the call to it. It retries as far as the
// delivery level allows.
func (s *sender) callWithRetries(ctx context.Context, o *outgoing) rpc.Result {
	waiting := false
	defer func() {
		if waiting {
			s.waitingCalls.Add(-1)
		}
	}()
	// The first attempt does not watch the shard records, because a second one is rare. A change
	// that is missed costs only a short pause.
	var changed <-chan struct{}
	for attempt := 1; ; attempt++ {
		r := s.attempt(ctx, o)
		if r.Fail == nil {
			return r
		}
		fail := new(*r.Fail) // other calls may share the failure
		r.Fail = fail
		if o.failed != nil {
			o.failed(fail)
		}
		if fail.Outcome != guarantee.NotExecuted {
			o.tries++
		}
		o.HasWaited = true
		o.lastOutcome = fail.Outcome
		if o.outcome = o.outcome.After(fail.Outcome); o.Level == guarantee.ExactlyOnce && fail.IsAnswer() {
			o.outcome = fail.Outcome // the stored failure is the result of all attempts
		}
		fail.Outcome = o.outcome
		if !o.mayRetry(fail) {
			return r
		}
		if !waiting {
			if waiting = true; s.waitingCalls.Add(1) > maxWaitingCalls {
				fail.Code = connect.CodeResourceExhausted
				fail.Message = "too many calls wait for owners of their actors: " + fail.Message
				return r
			}
		}
		if cause := s.waitForRetry(ctx, o, changed, attempt); cause != nil {
			late := rpc.Interrupted(cause, o.outcome, "while the call was retried; the last attempt failed: "+fail.Message)
			late.Retryable = true // the sender of a message retries
			r.Fail = late.WithCause(cause)
			return r
		}
		if o.target != nil {
			o.target.metrics.Retried()
		}
		o.span.Event("cajun.retry", fail.Message)
		changed = s.Table.Changed()
	}
}

// waitForRetry waits before the next attempt: for the backoff with jitter, or until the shard
// records change. It returns the reason if the caller stops waiting.
func (s *sender) waitForRetry(ctx context.Context, o *outgoing, changed <-chan struct{}, attempt int) error {
	if o.redirect != nil || o.unservedEpoch != 0 || o.claimed {
		o.claimed = false
		return nil // the next owner is known
	}
	pause := o.Method.CallRetry().Pause(attempt, rand.Float64())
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
	case <-ctx.Done():
		return rpc.CauseOf(ctx)
	case <-s.Context.Done():
		return rpc.CauseOf(s.Context)
	}
	return nil
}

// waitForMove waits until the record of a moving shard changes, or for moveWait.
func (s *sender) waitForMove(ctx context.Context, o *outgoing) *rpc.Failure {
	changed := s.Table.Changed()
	timer := time.NewTimer(min(moveWait, o.Remaining()))
	defer timer.Stop()
	select {
	case <-changed:
	case <-timer.C:
	case <-ctx.Done():
	case <-s.Context.Done():
	}
	return rpc.Unavailable("the actor is moving to another node")
}
