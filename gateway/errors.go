package gateway

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// publicError returns the error for clients outside the cluster. It keeps the code and the outcome.
// It keeps the texts of a handler's *connect.Error and texts about the request. It replaces
// internal texts, for example addresses of nodes and texts of ordinary Go errors, and drops their details.
func publicError(err error) *connect.Error {
	e := new(connect.Error)
	if !errors.As(err, &e) || e == nil || rpc.IsForeign(e) {
		return withOutcome(connect.NewError(connect.CodeInternal, "the call failed"),
			cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED).WithCause(hide(err))
	}

	status, details := statusOf(e)
	code := e.Code()
	message := e.Message()
	reason := rpc.ReasonOf(e)
	needsLog := false
	switch {
	case status.GetInternalText():
		message = rpc.ActorFailed + passedLimit(code, reason)
		needsLog = true
		if isUnexpected(e) {
			code = connect.CodeInternal
		}
	case rpc.IsOfHandler(cajun.OutcomeOf(e)):
	default:
		message, needsLog = rpc.PublicText(e)
	}

	details = rpc.WithoutReason(details)
	if status.GetInternalText() || e.IsRemote() {
		details = rpc.OnlyLimit(details)
	}
	if needsLog {
		err = hide(err)
	}

	out := connect.NewError(code, message)
	for _, d := range details {
		out = out.WithDetail(d)
	}
	if reason.IsShortOfRoom() {
		out = out.WithCause(errNoRoom)
	}
	return withOutcome(out, status.GetOutcome()).WithCause(err)
}

// passedLimit returns a fixed text for the limit whose error a handler has passed on, or "". Without it, a client would take the code
// for overload, and repeat its call. The error's own text stays hidden, because it can contain the keys of other actors.
func passedLimit(code connect.Code, reason rpc.Reason) string {
	switch {
	case code != connect.CodeResourceExhausted:
	case reason == rpc.PassedSize:
		return ", because the call needs too many actors, rows or bytes: ask for less, because a retry usually fails, too"
	case reason == rpc.PassedMessages:
		return ", because the call sends too many messages, or too many messages wait"
	case reason == rpc.PassedTimers:
		return ", because an actor has too many timers"
	}
	return ""
}

// isUnexpected reports whether a handler has failed with an error that it did not write for its callers: an ordinary Go
// error, or the error of a call that the handler has made. The code of such an error says nothing about the request of
// the client. Only codes about time and capacity apply to the client, too, unless they are those of another service.
func isUnexpected(err error) bool {
	e := new(connect.Error)
	if !errors.As(err, &e) {
		return false
	}
	switch e.Code() {
	case connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeCanceled, connect.CodeResourceExhausted,
		connect.CodeAborted:
		return rpc.HasForeignCode(e)
	}
	status, _ := statusOf(e)
	return status.GetInternalText()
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
