package rpc

import (
	"context"
	"errors"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/ended"
)

// contextGrace is how long callerContextErr waits for a context to end after its deadline.
const contextGrace = 10 * time.Millisecond

// callerContextErr returns the reason why the context of a caller has ended, or nil. It treats a
// context as ended as soon as the deadline has passed, because the actor's node can notice that
// first. The parameter limit is the deadline of the call, or zero.
func callerContextErr(ctx context.Context, limit time.Time) error {
	now := time.Now()
	if d, ok := ctx.Deadline(); ok && ctx.Err() == nil && !now.Before(d) {
		timer := time.NewTimer(contextGrace)
		defer timer.Stop()
		select {
		case <-ctx.Done():
		case <-timer.C:
			return context.DeadlineExceeded
		}
	}
	if ctx.Err() == nil && !limit.IsZero() && !now.Before(limit) {
		return context.DeadlineExceeded
	}
	return ended.Why(ctx)
}

// CallerError makes err match context.DeadlineExceeded, context.Canceled and the cause of the
// caller's context if that context has ended. Otherwise the error matches none of them, even if the
// actor's handler has returned such an error. If the handler has answered with an error, the
// context counts only if the code of the answer is DeadlineExceeded or Canceled. The parameter
// limit is the deadline of the call, or zero.
func CallerError(ctx context.Context, limit time.Time, err error) error {
	if err == nil {
		return nil
	}
	why := callerContextErr(ctx, limit)
	if why != nil && IsOfHandler(OutcomeOf(err)) {
		if code := connect.CodeOf(err); code != connect.CodeDeadlineExceeded && code != connect.CodeCanceled {
			why = nil
		}
	}

	matchesContext := matchesEqually(err, why, context.DeadlineExceeded) && matchesEqually(err, why, context.Canceled)
	hasEnded := why != nil && ctx.Err() != nil
	if matchesContext && (!hasEnded || errors.Is(err, context.Cause(ctx))) {
		return err
	}

	e, ok := err.(*connect.Error)
	if !ok { // an interceptor has wrapped the error
		return callerEndedError{foreignContextError{err}, why}
	}
	authored := connect.NewError(e.Code(), e.Message())
	for _, d := range e.Details() {
		authored = authored.WithDetail(d)
	}
	if e.IsRemote() {
		authored = authored.WithRemote()
	}
	if cause := e.Unwrap(); cause != nil {
		authored = authored.WithCause(foreignContextError{cause})
	}
	return authored.WithCause(why)
}

// matchesEqually reports whether both errors match the target, or none of them.
func matchesEqually(x, y, target error) bool { return errors.Is(x, target) == errors.Is(y, target) }

// callerEndedError is an error together with the reason why its caller's context has ended.
type callerEndedError struct {
	error
	why error
}

// Unwrap lets errors.Is and errors.As find both errors.
func (e callerEndedError) Unwrap() []error {
	if e.why == nil {
		return []error{e.error}
	}
	return []error{e.error, e.why}
}

// foreignContextError hides that an error is a timeout or cancellation of another context than the
// caller's, for example a context of the handler. Otherwise it matches the same errors.
type foreignContextError struct{ error }

// Is implements the interface of errors.Is.
func (f foreignContextError) Is(target error) bool {
	return target != context.DeadlineExceeded && target != context.Canceled && errors.Is(f.error, target)
}

// As implements the interface of errors.As.
func (f foreignContextError) As(target any) bool { return errors.As(f.error, target) }
