package stream

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file gives the cause of a stream's context a code, so that an iterator can tell who has ended the stream.

// codedCause is a cause with a code for connect.CodeOf. It has the text of the cause, and matches it with errors.Is.
type codedCause struct {
	error
	code connect.Code
}

// Unwrap returns the code first, because the cause of a caller's context may have a code of its own.
func (c *codedCause) Unwrap() []error { return []error{connect.NewError(c.code, c.Error()), c.error} }

// WithCode returns the cause that the iterator of a stream sees. Its code is:
//
//   - Canceled if the reader is gone, also because its deadline has passed.
//   - Unavailable if the actor has moved or left memory, or if its node cannot serve.
//   - Aborted otherwise, for example if the stream was not opened.
//
// rpc.ErrClosed stays as it is, because it is public, and programs may compare it with ==.
func WithCode(cause error) error {
	code := connect.CodeAborted
	switch {
	case cause == rpc.ErrClosed:
		return cause
	case isReaderGone(cause):
		code = connect.CodeCanceled
	case errors.Is(cause, rpc.ErrMoved), errors.Is(cause, ErrPassivated), errors.Is(cause, ErrSuspended):
		code = connect.CodeUnavailable
	}
	return &codedCause{cause, code}
}

func isReaderGone(cause error) bool {
	return errors.Is(cause, errNoReader) || errors.Is(cause, context.Canceled) || errors.Is(cause, context.DeadlineExceeded)
}

// Cancel ends the stream with a cause.
func (p *Producer) Cancel(cause error) { p.cancel(WithCode(cause)) }

// loseReader ends a stream that has no reader any more. That is not always the reader's decision.
func (p *Producer) loseReader() {
	switch {
	case p.isFinished.Load(): // the reader leaves because it was told the end
		p.cancel(&codedCause{errNoReader, connect.CodeAborted})
	case !p.Owner.MaySend(): // this node may be the one that is cut off
		p.Cancel(ErrSuspended)
	default:
		p.Cancel(errNoReader)
	}
}

// finish tells the reader how the events have ended, and ends the context, so that goroutines of the handler which wait for it return.
func (p *Producer) finish(fail *rpc.Failure) {
	hasReaderLeft := fail != nil && fail.Reason == rpc.CallerLeft
	if !hasReaderLeft {
		p.isFinished.Store(true)
	}
	p.sendEnd(fail)
	p.loseReader()
}
