package gateway

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// publicError returns the error for clients outside the cluster, see rpc.Public. Its cause is for the gateway and its log.
func publicError(err error) *connect.Error {
	public, needsLog := rpc.Public(err)
	if e, _ := errors.AsType[*connect.Error](err); e != nil && !rpc.IsForeign(e) && rpc.ReasonOf(e).IsShortOfRoom() {
		public = public.WithCause(errNoRoom)
	}
	if needsLog {
		err = hide(err)
	}
	return public.WithCause(err)
}

// ownError returns the error of the gateway, or of the user's code in it, with a code and a text. Connect would send
// ordinary Go errors and errors of other servers without a text. The log gets their texts, unless a context has ended.
func ownError(err error) *connect.Error {
	e := new(connect.Error)
	switch {
	case errors.As(err, &e) && e != nil && !rpc.IsForeign(e):
		return e
	case errors.Is(err, context.DeadlineExceeded):
		return connect.NewError(connect.CodeDeadlineExceeded, "the deadline passed").WithCause(err)
	case errors.Is(err, context.Canceled):
		return connect.NewError(connect.CodeCanceled, "the call was cancelled").WithCause(err)
	}
	return connect.NewError(connect.CodeInternal, "the gateway failed; see its log").WithCause(hide(err))
}

// receiveError returns the error of a request that could not be read. If Connect's error has the
// code unknown, the request is invalid, for example because of malformed base64 in the query. The
// gateway has not called anything else at this point.
func receiveError(err error) error {
	e := ownError(err)
	if status, _ := statusOf(e); status.GetOutcome() != cajunv1.Outcome_OUTCOME_UNSPECIFIED {
		return e // transfer.Read has set the outcome
	}
	if e.Code() == connect.CodeUnknown {
		e = connect.NewError(connect.CodeInvalidArgument, e.Message()).WithCause(err)
	}
	return notExecuted(e)
}

// authorizeError returns the error of a call that the function of WithAuthorize refused. If the
// function returned the error of another call, the text may be internal, and the outcome does not
// apply to the refused call.
func authorizeError(err error) error {
	e := new(connect.Error)
	own := errors.As(err, &e) && e != nil && !rpc.IsForeign(e)
	var status *cajunv1.CallStatus
	if own {
		status, _ = statusOf(e)
	}
	switch {
	case status.GetOutcome() != cajunv1.Outcome_OUTCOME_UNSPECIFIED:
		return replaceOutcome(err, cajunv1.Outcome_OUTCOME_NOT_EXECUTED)
	case own:
	case errors.Is(err, context.DeadlineExceeded):
		e = connect.NewError(connect.CodeDeadlineExceeded, "the deadline passed before the call was allowed").WithCause(err)
	case errors.Is(err, context.Canceled):
		e = connect.NewError(connect.CodeCanceled, "the call was cancelled before it was allowed").WithCause(err)
	default:
		e = connect.NewError(connect.CodePermissionDenied, "the call is not allowed").WithCause(err)
	}
	return notExecuted(e)
}
