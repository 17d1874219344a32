package rpc

import (
	"slices"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
)

// This file has the errors with which a handler keeps its changes.

// keepingError is the result of Keep.
type keepingError struct{ error }

// Unwrap returns the error.
func (e *keepingError) Unwrap() error { return e.error }

// Keep marks an error as one that commits the changes of the code which returns it. It returns nil for nil.
func Keep(err error) error {
	if err == nil {
		return nil
	}
	return &keepingError{err}
}

// Keeps reports whether err wraps a result of Keep, other than that of a called handler.
func Keeps(err error) bool { return HasOwnMark[*keepingError](err) }

// HasOwnMark reports whether err wraps an error of the type Mark. Unlike errors.As, it does not look into the error of a call. A mark there
// is that of an interceptor, or of a function of Atomically.
func HasOwnMark[Mark error](err error) bool {
	switch e := err.(type) {
	case Mark:
		return true
	case *connect.Error:
		return !hasStatus(e) && HasOwnMark[Mark](e.Unwrap())
	case interface{ Unwrap() error }:
		return HasOwnMark[Mark](e.Unwrap())
	case interface{ Unwrap() []error }:
		return slices.ContainsFunc(e.Unwrap(), HasOwnMark[Mark])
	}
	return false
}

// KeptError is HandlerError for a handler whose changes are kept. Nodes that do not know the outcome take it for MaybeExecuted. It is
// final, so they do not repeat the call.
func KeptError(err error) *Failure {
	f := HandlerError(err)
	f.Outcome = guarantee.Kept
	f.Final = true
	return f
}

// Concluded returns the error of a function with the outcome of its transaction, and without the mark of Keep. It returns nil for nil.
func Concluded(err error, o guarantee.Outcome) error {
	if err == nil {
		return nil
	}
	return &concludedError{text: err.Error(), call: OwnError(err).WithOutcome(o).Err()}
}

// concludedError has the text of a function's error. That error is the cause of call.
type concludedError struct {
	text string
	call error
}

func (e *concludedError) Error() string { return e.text }

// Unwrap returns the error with the outcome.
func (e *concludedError) Unwrap() error { return e.call }
