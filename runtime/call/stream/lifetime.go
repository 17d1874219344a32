package stream

import (
	"context"
	"errors"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

var (
	// ErrPassivated ends the streams of an actor that leaves memory.
	ErrPassivated = errors.New("cajun: the actor has left memory")
	// ErrSuspended ends the streams of a node that cannot confirm its lease.
	ErrSuspended = errors.New("cajun: the actor's node cannot serve now")
	// errNoReader ends a stream whose reader has stopped reading.
	errNoReader = errors.New("cajun: the stream has no reader any more")
)

// lifetime is the time in which a stream is open on the actor's node.
type lifetime struct {
	ctx    context.Context
	cancel context.CancelCauseFunc // takes a cause that has its code
	stop   context.CancelFunc      // frees the deadline of ctx
}

// newLifetime returns a lifetime that ends with parent, and at the deadline unless that is zero.
func newLifetime(parent context.Context, deadline time.Time) lifetime {
	l := lifetime{stop: func() {}}
	l.ctx, l.cancel = context.WithCancelCause(parent)
	if !deadline.IsZero() {
		l.ctx, l.stop = context.WithDeadlineCause(l.ctx, deadline, WithCode(context.DeadlineExceeded))
	}
	return l
}

// reason returns the failure that has ended the stream early, or nil.
func (l *lifetime) reason() *rpc.Failure {
	if l.ctx.Err() == nil {
		return nil
	}
	fail := &rpc.Failure{Code: connect.CodeUnavailable, Outcome: guarantee.MaybeExecuted,
		Message: "the stream has ended because "}
	switch cause := context.Cause(l.ctx); {
	case errors.Is(cause, ErrPassivated):
		fail.Message += "the actor has left its node's memory"
	case errors.Is(cause, ErrSuspended):
		fail.Message += "the actor's node cannot serve now"
	case errors.Is(cause, rpc.ErrMoved):
		fail.Message += "the actor is moving to another node"
	case errors.Is(cause, rpc.ErrClosed):
		fail.Message += "the actor's node was closed"
	case isReaderGone(cause):
		return rpc.Interrupted(cause, guarantee.MaybeExecuted, "while the stream was open")
	default:
		fail.Message += "the actor's node has lost it"
	}
	fail.Message += ": open it again"
	return fail
}

// handlerFailure returns the failure of a stream that has begun, and whose handler has made a mistake.
func handlerFailure(format string, args ...any) *rpc.Failure {
	fail := rpc.Refuse(connect.CodeInternal, format, args...)
	fail.Outcome = guarantee.MaybeExecuted
	return fail
}
