package rpc

import (
	"errors"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// This file decides which errors are written for clients outside the cluster.

// These texts take the place of internal ones.
const (
	// ActorFailed and NotConfigured replace texts that only the log has.
	ActorFailed   = "the actor failed"
	NotConfigured = "the actor's node is not configured for this call"
	// HeldCalls begins the runtime's error when too many calls wait.
	HeldCalls = "too many calls wait for owners of their actors"
	// TooManyStreams is the text for clients if a node refuses a further stream.
	TooManyStreams = "the actor's node already serves the maximum number of streams"
)

// fullStore is part of the errors of a store without free space. These errors also contain the
// address of the store.
const fullStore = "the store is full"

// PublicText returns the text for clients in place of the runtime's own text.
func PublicText(code connect.Code, message string, exceeded *cajunv1.ExceededLimit) string {
	limit := exceeded.GetLimit()
	switch code {
	case connect.CodeInvalidArgument:
		// The client knows its own key, but not the key that callKey returns.
		if rest, ok := strings.CutPrefix(message, `call key:"`+GatewayKeyPrefix); ok {
			_, rest, _ = strings.Cut(rest, `"`)
			return "a call with this Idempotency-Key" + rest
		}
	case connect.CodeUnavailable:
		return "the actor cannot be reached now"
	case connect.CodeDeadlineExceeded:
		return "the deadline passed before the actor had answered"
	case connect.CodeCanceled:
		return "the call was cancelled before the actor had answered"
	case connect.CodeResourceExhausted:
		switch {
		case limit == cajunv1.Limit_LIMIT_OVERLOAD && exceeded.GetOneActor():
			return "too many calls wait for this actor"
		case limit == cajunv1.Limit_LIMIT_OVERLOAD:
			return "the actor's node is overloaded"
		case limit == cajunv1.Limit_LIMIT_MEMORY:
			return "the memory of the actor's node is full"
		case strings.Contains(message, fullStore):
			return "the actor's state cannot be stored now: " + fullStore
		case strings.HasPrefix(message, HeldCalls):
			return HeldCalls // the rest of the text is internal
		case strings.HasPrefix(message, "node "):
			return TooManyStreams
		}
	case connect.CodeNotFound:
		return "there is no such service"
	case connect.CodeFailedPrecondition:
		return NotConfigured
	case connect.CodeUnimplemented:
		return "the actor's node runs another version of the service, without this method"
	case connect.CodeInternal, connect.CodeUnknown, connect.CodeDataLoss:
		return ActorFailed
	}
	return message
}

// AddEarlier adds the text of an earlier attempt, which may be "", to a failure that is no answer. That text can name nodes and stores, so
// it is left out where clients would get it.
func (f *Failure) AddEarlier(text string) {
	if text == "" || text == f.Message || f.IsAnswer() {
		return
	}

	both := CleanText(f.Message + "; an earlier attempt has failed: " + text)
	isShownWhole := ExceededIn(f.Details) != nil || f.Reason == NoPreview
	isHidden := !isShownWhole && PublicText(f.Code, both, nil) == PublicText(f.Code, f.Message, nil)
	if isHidden {
		f.Message = both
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
	return PublicText(e.Code(), e.Message(), nil) != e.Message()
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

// ForProgram returns the error of a call as programs get it. It marks a private error as remote, so that a server of Connect
// does not send it to its client.
//
//go:noinline // see "Compile time" in docs/architecture.md
func ForProgram(err error) error {
	if err == nil {
		return nil
	}
	e, _ := errors.AsType[*connect.Error](err)
	switch {
	case e == nil, e.IsRemote(), !isPrivate(e):
		return err
	case err == error(e):
		return e.WithRemote()
	}
	return &markedError{err, e.WithRemote()}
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
