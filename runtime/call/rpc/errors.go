package rpc

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

var (
	// ErrClosed means that the node was closed.
	ErrClosed = errors.New("cajun: the node is closed")
	// ErrMoved cancels the turns and streams that still run when their shard moves.
	ErrMoved = errors.New("cajun: the actor is moving to another node")
	// ErrTurnEnded cancels the context of a handler after its end.
	ErrTurnEnded = errors.New("cajun: the turn is over; " +
		"a handler's context must not be used after the handler has returned")
)

// statusType is the full name of the error detail that every failed call has.
const statusType = "cajun.v1.CallStatus"

// NewError returns the error of a call with this outcome.
func NewError(code connect.Code, outcome guarantee.Outcome, format string, args ...any) error {
	return Refuse(code, format, args...).WithOutcome(outcome).Err()
}

// OutcomeOf returns the outcome of a failed call. It returns MaybeExecuted for errors that do not
// come from a call, and for nil.
func OutcomeOf(err error) guarantee.Outcome {
	return DecodeOutcome(statusOf(err).GetOutcome())
}

// IsOfHandler reports whether an error with this outcome is one that the handler has returned.
func IsOfHandler(o guarantee.Outcome) bool { return o == guarantee.Answered || o == guarantee.Kept }

// DecodeOutcome converts an outcome from its encoded form.
func DecodeOutcome(o cajunv1.Outcome) guarantee.Outcome {
	switch o {
	case cajunv1.Outcome_OUTCOME_NOT_EXECUTED:
		return guarantee.NotExecuted
	case cajunv1.Outcome_OUTCOME_NOT_COMMITTED:
		return guarantee.NotCommitted
	case cajunv1.Outcome_OUTCOME_ANSWERED:
		return guarantee.Answered
	case cajunv1.Outcome_OUTCOME_KEPT:
		return guarantee.Kept
	}
	return guarantee.MaybeExecuted
}

// EncodeOutcome converts an outcome to its encoded form.
func EncodeOutcome(o guarantee.Outcome) cajunv1.Outcome {
	switch o {
	case guarantee.NotExecuted:
		return cajunv1.Outcome_OUTCOME_NOT_EXECUTED
	case guarantee.NotCommitted:
		return cajunv1.Outcome_OUTCOME_NOT_COMMITTED
	case guarantee.Answered:
		return cajunv1.Outcome_OUTCOME_ANSWERED
	case guarantee.Kept:
		return cajunv1.Outcome_OUTCOME_KEPT
	}
	return cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED
}

// statusOf returns the status that an error contains, or an empty one.
func statusOf(err error) *cajunv1.CallStatus {
	status := new(cajunv1.CallStatus)
	if e := new(connect.Error); errors.As(err, &e) && e != nil {
		for _, d := range e.Details() {
			if d.Type == statusType && proto.Unmarshal(d.Value, status) == nil {
				return status
			}
		}
	}
	return status
}

// Failure describes why an attempt of a call has failed. Err converts it to the error that the
// caller gets.
type Failure struct {
	Code    connect.Code
	Message string
	Details []*connect.ErrorDetail
	Outcome guarantee.Outcome
	Reason  Reason
	// Retryable is true if another attempt may succeed. The caller's node then retries as far as the
	// delivery level allows.
	Retryable bool
	// InternalText is true if Message is the text of an ordinary Go error, which callers outside the
	// cluster must not see.
	InternalText bool
	// RetryTransaction is true if the transaction of the call must be retried.
	RetryTransaction bool
	// Final is true if every repeat of the call gets the same failure.
	Final bool
	// NotActivated is true if the constructor or OnActivate has failed. It is not sent to other nodes.
	NotActivated bool
	// Redirect names the owner of the shard if the receiver does not own it.
	Redirect *link.Redirect
	// Cause is the reason of the failure on the node that has made it. It may be nil. origin says whether the caller gets it.
	Cause  error
	origin origin
	// causes is what errors.Is and errors.As find if the caller does not get Cause.
	causes Causes
}

// An origin says whose error the Cause of a failure is.
type origin uint8

const (
	// ofEngine is an error of Cajun. A handler that returns the error of the call does not pass it on.
	ofEngine origin = iota
	// ofCaller is an error of the caller's own code, which it gets back.
	ofCaller
	// ofHandler is an error of the actor's code. The caller gets only its causes, as it does on another node.
	ofHandler
)

// Refuse returns the failure of a call that has not run. A retry would fail, too.
func Refuse(code connect.Code, format string, args ...any) *Failure {
	return &Failure{Code: code, Message: CleanText(fmt.Sprintf(format, args...)), Outcome: guarantee.NotExecuted}
}

// Unstorable returns the failure of a call whose reply or state cannot be stored or sent. It
// becomes the stored reply, because another attempt of the handler would have the same result.
func Unstorable(code connect.Code, format string, args ...any) *Failure {
	f := Refuse(code, format, args...)
	f.Outcome = guarantee.NotCommitted
	f.Final = true
	return f
}

// IsAnswer reports whether the failure is the final reply to the call: the handler has returned an
// error, or a result that cannot be stored.
func (f *Failure) IsAnswer() bool {
	return IsOfHandler(f.Outcome) || (f.Final && f.Outcome != guarantee.NotExecuted)
}

// IsLasting reports whether an error concerns the request or its sender, so that another attempt would end in the same way.
func IsLasting(err error) bool {
	switch connect.CodeOf(err) {
	case connect.CodeInvalidArgument, connect.CodePermissionDenied, connect.CodeUnauthenticated:
		return true
	}
	return errors.Is(err, ErrTooLarge)
}

// FailedPrecondition is Refuse with the code FailedPrecondition, for calls that are not allowed
// here.
func FailedPrecondition(format string, args ...any) *Failure {
	return Refuse(connect.CodeFailedPrecondition, format, args...)
}

// Unavailable returns the failure of an attempt that has not run. A retry may succeed.
func Unavailable(format string, args ...any) *Failure {
	return &Failure{Code: connect.CodeUnavailable, Message: CleanText(fmt.Sprintf(format, args...)),
		Outcome: guarantee.NotExecuted, Retryable: true}
}

// LeaseRefused returns the failure of a call on a node whose lease a full store has not renewed. It is not retried, because an operator
// has to act first.
func LeaseRefused(full error) *Failure {
	f := Unavailable("the node takes no calls, because it cannot renew its lease: %v", full)
	f.Code = connect.CodeResourceExhausted
	f.Reason = StoreFull
	f.Retryable = false
	return f
}

// Lost returns the failure of an attempt whose reply cannot arrive any more. The handler may have
// run.
func Lost(format string, args ...any) *Failure {
	return Unavailable(format, args...).WithOutcome(guarantee.MaybeExecuted)
}

// WithCause sets the cause and returns f.
func (f *Failure) WithCause(err error) *Failure {
	f.Cause = err
	return f
}

// WithOutcome sets the outcome and returns f.
func (f *Failure) WithOutcome(o guarantee.Outcome) *Failure {
	f.Outcome = o
	return f
}

// Err returns the error for the caller, with the outcome of this call. Outcomes of other calls,
// which the handler has made, are not part of the error. Err returns nil if f is nil.
func (f *Failure) Err() error {
	if f == nil {
		return nil
	}
	e := connect.NewError(f.Code, f.Message)
	for _, d := range f.Details {
		e = e.WithDetail(d)
	}
	status := &cajunv1.CallStatus{Outcome: EncodeOutcome(f.Outcome), InternalText: f.InternalText}
	if d, err := connectproto.NewErrorDetail(status); err == nil {
		e = e.WithDetail(d)
	}
	e = f.Reason.addTo(e)
	if limit := f.limit(); limit != nil {
		e = e.WithCause(engineCause{limit})
	}
	return e.WithCause(f.causeForCaller())
}

// causeForCaller returns what errors.Is and errors.As find in the error of the failure, or nil.
func (f *Failure) causeForCaller() error {
	switch {
	case len(f.causes) > 0:
		return &carriedError{f.causes}
	case f.Cause == nil, f.origin == ofHandler:
		return nil
	case f.origin == ofEngine:
		return engineCause{f.Cause}
	}
	return f.Cause
}

// Causes returns the causes that are sent and stored with the failure. Of the engine's own errors, those are the reasons why a store
// has refused a commit.
func (f *Failure) Causes() Causes {
	isRefusedCommit := f.origin == ofEngine && f.Outcome == guarantee.NotCommitted && !f.Retryable && !f.RetryTransaction
	if !isRefusedCommit || f.Cause == nil {
		return f.causes
	}
	causes := CausesOf(engineCause{f.Cause}, f.Message, f.roomForCauses())
	return causes.keep(func(c *statev1.Cause) bool { return !isFate(c) })
}

// HandlerError returns the failure for an error that the code of an actor has returned. It is OwnError, but the caller gets only the
// causes of the error.
func HandlerError(err error) *Failure {
	f := OwnError(err)
	f.origin = ofHandler
	f.causes = CausesOf(err, fmt.Sprintln(err, f.Message), f.roomForCauses()).ForCaller()
	return f
}

// OwnError returns the failure for an error that returns to the code which has made it, without leaving its node. Its outcome is
// Answered. An error of Connect keeps its code, message and details, but not the outcome of another
// call. Every other error, also that of another service, keeps only its text, which is marked as
// internal. An internal text includes the text around the error of Connect, because the log of a
// gateway on another node needs it. OwnError shortens and cleans text and details, so that they
// can be stored and sent.
func OwnError(err error) *Failure {
	f := &Failure{Code: connect.CodeUnknown, Outcome: guarantee.Answered, InternalText: true, Cause: err, origin: ofCaller}
	if e := CodedError(err); e != nil && !IsForeign(e) {
		f.Code = e.Code()
		f.Message = CleanText(e.Message())
		f.InternalText = isInternalText(statusOf(e))
		if whole := err.Error(); f.InternalText && whole != e.Error() {
			if !strings.Contains(whole, e.Message()) {
				whole += ": " + e.Message()
			}
			f.Message = CleanText(whole)
		}
		if reason := ReasonOf(e); reason.isPassedOn() {
			f.Reason = reason
		}
		if f.InternalText {
			f.notePassedLimit(ExceededIn(e.Details()).GetLimit())
		}
		f.addDetails(e.Details())
		return f.addPause(err)
	}
	f.Message = CleanText(err.Error())
	if errors.Is(err, context.DeadlineExceeded) {
		f.Code = connect.CodeDeadlineExceeded
	} else if errors.Is(err, context.Canceled) {
		f.Code = connect.CodeCanceled
	}
	return f.addPause(err)
}

// isInternalText reports whether the text of an error with this status is not meant for callers
// outside the cluster. This is true for ordinary Go errors, and for errors of the runtime about
// calls that a handler has made.
func isInternalText(s *cajunv1.CallStatus) bool {
	return s.GetInternalText() || (s.GetOutcome() != cajunv1.Outcome_OUTCOME_UNSPECIFIED &&
		!IsOfHandler(DecodeOutcome(s.GetOutcome())))
}

// Interrupted returns the failure of a call whose caller has stopped waiting because of cause.
// doing completes the sentence "the deadline passed ...".
func Interrupted(cause error, outcome guarantee.Outcome, doing string) *Failure {
	f := &Failure{Outcome: outcome, Reason: CallerLeft, Cause: cause}
	switch {
	case errors.Is(cause, context.DeadlineExceeded):
		f.Code = connect.CodeDeadlineExceeded
		f.Message = "the deadline passed " + doing
	case errors.Is(cause, ErrClosed):
		f.Code = connect.CodeUnavailable
		f.Message = "the node was closed " + doing
	default:
		f.Code = connect.CodeCanceled
		f.Message = "the caller cancelled the call " + doing
	}
	return f
}

// CauseOf returns why ctx has ended, for Interrupted. The error matches both ctx.Err() and the
// context's cause.
func CauseOf(ctx context.Context) error {
	err := ctx.Err()
	cause := context.Cause(ctx)
	if err == nil || errors.Is(cause, err) || errors.Is(cause, ErrClosed) {
		return cause
	}
	return fmt.Errorf("%w: %w", err, cause)
}

// IsTimeoutOrCancel reports whether the call has failed because of a timeout or a cancellation.
func (f *Failure) IsTimeoutOrCancel() bool {
	return f.Reason == CallerLeft || f.Code == connect.CodeDeadlineExceeded || f.Code == connect.CodeCanceled
}
