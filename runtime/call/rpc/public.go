package rpc

import (
	"cmp"
	"errors"
	"slices"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"

	connectv1 "connectrpc.com/connect"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// This file decides which errors are written for clients outside the cluster.

const (
	// ActorFailed replaces the text of a fault, which only the log has.
	ActorFailed = "the actor failed"
	// HeldCallsText begins the text of HeldCalls. Clients do not get the rest.
	HeldCallsText = "too many calls wait for owners of their actors"
)

// Public returns an error as clients outside the cluster get it, without causes. It keeps the outcome, the errors of Connect that a
// handler has created, and texts about the request. It replaces internal texts, for example addresses of nodes and texts of ordinary Go
// errors, and drops their details. needsLog is true if the result does not tell what has happened.
func Public(err error) (public *connect.Error, needsLog bool) {
	e, _ := errors.AsType[*connect.Error](err)
	if e == nil || IsForeign(e) {
		return withStatus(connect.NewError(connect.CodeInternal, "the call failed"), cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED), true
	}

	status := statusOf(e)
	code := e.Code()
	message := e.Message()
	switch {
	case status.GetInternalText():
		message = ActorFailed + passedLimit(code, ReasonOf(e))
		needsLog = true
		if IsUnexpected(e) {
			code = connect.CodeInternal
		}
	case IsOfHandler(OutcomeOf(e)):
	default:
		message, needsLog = PublicText(e)
	}

	details := slices.DeleteFunc(WithoutReason(e.Details()), isStatusDetail)
	if status.GetInternalText() || e.IsRemote() {
		details = OnlyLimit(details)
	}
	public = connect.NewError(code, message)
	for _, d := range details {
		public = public.WithDetail(d)
	}
	return withStatus(public, status.GetOutcome()), needsLog
}

func withStatus(e *connect.Error, outcome cajunv1.Outcome) *connect.Error {
	detail, _ := connectproto.NewErrorDetail(&cajunv1.CallStatus{Outcome: outcome}) // it has only a number
	return e.WithDetail(detail)
}

func isStatusDetail(d *connect.ErrorDetail) bool { return d.Type == statusType }

// hasStatus reports whether e is the error of a call.
func hasStatus(e *connect.Error) bool {
	return e != nil && slices.ContainsFunc(e.Details(), isStatusDetail)
}

// passedLimit returns a fixed text for the limit whose error a handler has passed on, or "". Without it, a client would take the code
// for overload, and repeat its call. The error's own text stays hidden, because it can contain the keys of other actors.
func passedLimit(code connect.Code, reason Reason) string {
	switch {
	case code != connect.CodeResourceExhausted:
	case reason == PassedSize:
		return ", because the call needs too many actors, rows or bytes: ask for less, because a retry usually fails, too"
	case reason == PassedMessages:
		return ", because the call sends too many messages, or too many messages wait"
	case reason == PassedTimers:
		return ", because an actor has too many timers"
	}
	return ""
}

// IsUnexpected reports whether a handler has failed with an error that it did not write for its callers: an ordinary Go
// error, or the error of a call that the handler has made. The code of such an error says nothing about the request of
// the client. Only codes about time and capacity apply to the client, too, unless they are those of another service.
func IsUnexpected(err error) bool {
	e := new(connect.Error)
	if !errors.As(err, &e) {
		return false
	}
	switch e.Code() {
	case connect.CodeUnavailable, connect.CodeDeadlineExceeded, connect.CodeCanceled, connect.CodeResourceExhausted,
		connect.CodeAborted:
		return HasForeignCode(e)
	}
	return statusOf(e).GetInternalText()
}

// PublicText returns the text for clients of an error of the runtime. needsLog is true if that text does not tell what has happened.
func PublicText(e *connect.Error) (text string, needsLog bool) {
	text, needsLog = fixedText(e.Code(), ReasonOf(e), ExceededIn(e.Details()))
	return cmp.Or(text, e.Message()), needsLog
}

// fixedText is PublicText for the parts of a failure. It returns "" if clients may see the runtime's own text.
func fixedText(code connect.Code, reason Reason, exceeded *cajunv1.ExceededLimit) (text string, needsLog bool) {
	switch code {
	case connect.CodeUnavailable:
		return "the actor cannot be reached now", false
	case connect.CodeDeadlineExceeded:
		return "the deadline passed before the actor had answered", false
	case connect.CodeCanceled:
		return "the call was cancelled before the actor had answered", false
	case connect.CodeResourceExhausted:
		return shortageText(reason, exceeded), false
	case connect.CodeNotFound:
		return "there is no such service", false
	case connect.CodeFailedPrecondition:
		return "the actor's node is not configured for this call", true
	case connect.CodeUnimplemented:
		return "the actor's node runs another version of the service, without this method", false
	case connect.CodeInternal, connect.CodeUnknown, connect.CodeDataLoss:
		return ActorFailed, true
	}
	return "", false
}

// shortageText is fixedText for the code ResourceExhausted. Each failure whose text names a node or a store needs a case here.
func shortageText(reason Reason, exceeded *cajunv1.ExceededLimit) string {
	switch limit := exceeded.GetLimit(); {
	case limit == cajunv1.Limit_LIMIT_OVERLOAD && exceeded.GetOneActor():
		return "too many calls wait for this actor"
	case limit == cajunv1.Limit_LIMIT_OVERLOAD:
		return "the actor's node is overloaded"
	case limit == cajunv1.Limit_LIMIT_MEMORY:
		return "the memory of the actor's node is full"
	case reason == StoreFull:
		return "the actor's state cannot be stored now: the store is full"
	case reason == HeldCalls:
		return HeldCallsText
	case reason == StreamsFull:
		return "the actor's node already serves the maximum number of streams"
	case reason == WatchesFull:
		return "the node already serves the maximum number of live queries"
	case reason == NodeBusy:
		return "a node has too many calls of this sort now"
	}
	return ""
}

// AddEarlier adds the text of an earlier attempt, which may be "", to a failure that is no answer. That text can name nodes and stores, so
// it is left out where clients would get it.
func (f *Failure) AddEarlier(text string) {
	if text == "" || text == f.Message || f.IsAnswer() {
		return
	}

	fixed, _ := fixedText(f.Code, f.Reason, nil)
	isShownWhole := fixed == "" || ExceededIn(f.Details) != nil || f.Reason == NoPreview
	if !isShownWhole {
		f.Message = CleanText(f.Message + "; an earlier attempt has failed: " + text)
	}
}

// isPrivate reports whether e is the error of a call, with a text that clients must not see. The errors of limits are not private,
// because clients need their code to slow down.
func isPrivate(e *connect.Error) bool {
	status := statusOf(e)
	switch {
	case status.GetInternalText():
		return true
	case !isInternalText(status), ExceededIn(e.Details()) != nil:
		return false
	}

	// A gateway removes the reason together with the private text.
	hasPassedGateway := e.IsRemote() && !hasReason(e)
	fixed, _ := fixedText(e.Code(), ReasonOf(e), nil)
	return fixed != "" && !hasPassedGateway
}

// markPrivate returns a copy of a private error that is marked as remote, and stays private.
func markPrivate(e *connect.Error) *connect.Error {
	if !hasReason(e) {
		e = NoReason.withDetail(e)
	}
	return e.WithRemote()
}

// IsForeign reports whether e is the error of another service, which a client of Connect has received. Its code, text and details
// are not meant for the callers of this program.
func IsForeign(e *connect.Error) bool { return e.IsRemote() && !isPrivate(e) }

// foreignType is the full name of the error detail of MarkForeign.
const foreignType = "cajun.state.v1.ForeignError"

// MarkForeign notes that a failure still has the code and the details of another service's error.
func (f *Failure) MarkForeign() {
	f.InternalText = true
	f.Details = append([]*connect.ErrorDetail{{Type: foreignType}}, f.detailsWithRoom()...)
}

// HasForeignCode reports whether e comes from a failure with MarkForeign.
func HasForeignCode(e *connect.Error) bool {
	return slices.ContainsFunc(e.Details(), func(d *connect.ErrorDetail) bool { return d.Type == foreignType })
}

// ForProgram returns the error of a call as programs get it, so that their servers send only what is public. For connect-go v2, it marks a
// private error as remote. It returns other errors unchanged.
//
//go:noinline // see "Compile time" in docs/architecture.md
func ForProgram(err error) error {
	if _, isDone := err.(*callError); isDone || err == nil {
		return err
	}
	e, _ := errors.AsType[*connect.Error](err)
	_, hasOwnCode := firstCoded(err).(*connectv1.Error) // the program has wrapped the error of a call
	switch {
	case e == nil, !hasStatus(e), IsForeign(e), hasOwnCode:
		return err
	case e.IsRemote(), !isPrivate(e):
		return &callError{err}
	case err == error(e):
		return &callError{markPrivate(e)}
	}
	return &callError{&markedError{err, markPrivate(e)}}
}

// markedError is an error around a private one, for example from an interceptor.
type markedError struct {
	error
	marked *connect.Error
}

// Unwrap lets errors.As find the marked copy first.
func (e *markedError) Unwrap() []error { return []error{e.marked, e.error} }

// ForOperator removes the mark of ForProgram, because operators may see internal texts.
func ForOperator(err error) error {
	e, _ := errors.AsType[*connect.Error](err)
	if !e.IsRemote() || IsForeign(e) {
		return err
	}
	return Reworded(e, e.Message(), e.Details())
}

// Reworded returns an error with the code of e, another text and other details. Its cause is e.
func Reworded(e *connect.Error, text string, details []*connect.ErrorDetail) *connect.Error {
	out := connect.NewError(e.Code(), text).WithCause(e)
	for _, d := range details {
		out = out.WithDetail(d)
	}
	return out
}
