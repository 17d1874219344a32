package rpc

import (
	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
)

// Rerun is the reason why a call has to be made again. The link has no field for it, so this file maps it to the codes and flags
// that all releases send.
type Rerun uint8

const (
	// NoRerun is the Rerun of all other failures.
	NoRerun Rerun = iota
	// Conflict means that other work was in the way of the transaction, or that what it has read is outdated.
	Conflict
	// NoPreview ends a whole preview, because it cannot be undone. It travels like a Conflict, so that no handler can ignore it.
	NoPreview
	// NoRoom means that the node has not run the call, for example because another poison message runs alone.
	NoRoom
	// FirstInQuarantine means that a suspected poison message has got to the front of the node's quarantine, and runs at the next attempt.
	FirstInQuarantine
)

// Because returns the failure for a reason other than NoRerun.
func Because(r Rerun, format string, args ...any) *Failure {
	f := Refuse(connect.CodeAborted, format, args...)
	switch r {
	case Conflict:
		f.RetryTransaction = true
	case NoPreview:
		f.Code = connect.CodeFailedPrecondition
		f.RetryTransaction = true
	case NoRoom:
		f.Code = connect.CodeResourceExhausted
		f.Retryable = true
	case FirstInQuarantine:
		f.Code = connect.CodeAlreadyExists
		f.Retryable = true
	default:
		panic("rpc: this version has no failure for the reason")
	}
	return f
}

// Rerun returns the reason that a failure stands for. No error of a handler has one. f may be nil.
func (f *Failure) Rerun() Rerun {
	switch {
	case f == nil || IsOfHandler(f.Outcome):
	case f.Code == connect.CodeAborted: // the reply to a request to store a transaction does not carry RetryTransaction
		return Conflict
	case f.RetryTransaction && f.Code == connect.CodeFailedPrecondition:
		return NoPreview
	case f.Outcome == guarantee.NotExecuted && f.Code == connect.CodeResourceExhausted:
		return NoRoom
	case f.Outcome == guarantee.NotExecuted && f.Code == connect.CodeAlreadyExists && f.Retryable:
		return FirstInQuarantine
	}
	return NoRerun
}

// IsTransient reports whether an attempt has failed for a reason that does not depend on its message. Such an attempt is repeated as
// long as the reason lasts.
func (f *Failure) IsTransient() bool {
	noRoom := f.Code == connect.CodeResourceExhausted && !f.Final
	mayNotHaveRun := f.Outcome == guarantee.NotExecuted || f.Outcome == guarantee.MaybeExecuted
	if mayNotHaveRun && (f.IsTimeoutOrCancel() || noRoom) {
		return true
	}

	// A handler may also return that an actor which it has called got no room in memory.
	return f.Retryable || f.RetryTransaction || f.IsMemoryFull()
}
