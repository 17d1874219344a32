package rpc

import (
	"errors"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
)

// Reason says why a call has failed, if a part of the engine acts on that. Frames and stored replies have no field for it, because all
// releases send the same codes. So Because sets the codes of a reason, and decodeReason finds it again where a failure enters the node.
type Reason uint8

const (
	// NoReason is the Reason of all other failures.
	NoReason Reason = iota
	// Conflict means that other work was in the way of the transaction, or that what it has read is outdated.
	Conflict
	// NoPreview ends a whole preview, because it cannot be undone. It travels like a Conflict, so that no handler can ignore it.
	NoPreview
	// NoRoom means that another node has not run the call, for example because a poison message runs alone there.
	NoRoom
	// FirstInQuarantine means that a suspected poison message has got to the front of the node's quarantine, and runs at the next attempt.
	FirstInQuarantine
	// Hung means that the code of stored work is abandoned. Whoever stores the work counts that.
	Hung
	// GivenUp is Hung for work that must not be retried.
	GivenUp
	// Deadlock means that a process was failed to break a deadlock. The processes that wait for it pass that on.
	Deadlock

	// The other reasons do not leave their node.

	// MethodMissing means that the actor's node does not have the method, but other nodes may.
	MethodMissing
	// CallerLeft means that the caller has stopped waiting.
	CallerLeft
)

const (
	// hungType is the full name of the error detail of Hung and GivenUp.
	hungType = "cajun.link.v1.AbandonedAttempt"
	// deadlockText begins the text of a Deadlock. It is stored and sent, so never reword it.
	deadlockText = "a child process was not executed, because it is in a deadlock: "
)

// Because returns the failure for a reason that other nodes learn.
func Because(r Reason, format string, args ...any) *Failure {
	f := Refuse(connect.CodeAborted, format, args...)
	f.Reason = r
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
	case Hung, GivenUp:
		f.Code = connect.CodeDeadlineExceeded
		f.Outcome = guarantee.NotCommitted
		f.Details = []*connect.ErrorDetail{{Type: hungType}}
		f.Final = r == GivenUp
	case Deadlock:
		f.Code = connect.CodeFailedPrecondition
		f.Message = CleanText(deadlockText + f.Message)
	default:
		panic("rpc: no codes stand for the reason")
	}
	return f
}

// decodeReason undoes Because for a failure that was sent or stored.
func decodeReason(f *Failure) Reason {
	isRefusal := f.Outcome == guarantee.NotExecuted
	switch {
	case f.Code == connect.CodeFailedPrecondition && strings.HasPrefix(f.Message, deadlockText):
		return Deadlock
	case f.Code == connect.CodeDeadlineExceeded && f.Outcome == guarantee.NotCommitted && f.Final: // no other timeout of the engine is final
		return GivenUp
	case slices.ContainsFunc(f.Details, isHungDetail):
		return Hung
	case IsOfHandler(f.Outcome):
	case f.Code == connect.CodeAborted: // the reply to a request to store a transaction does not carry RetryTransaction
		return Conflict
	case f.Code == connect.CodeFailedPrecondition && f.RetryTransaction:
		return NoPreview
	case f.Code == connect.CodeResourceExhausted && isRefusal:
		return NoRoom
	case f.Code == connect.CodeAlreadyExists && isRefusal && f.Retryable:
		return FirstInQuarantine
	}
	return NoReason
}

func isHungDetail(d *connect.ErrorDetail) bool { return d != nil && d.Type == hungType }

// HasHung reports whether the reason is Hung or GivenUp.
func (f *Failure) HasHung() bool { return f.Reason == Hung || f.Reason == GivenUp }

// WrapsHung reports whether err wraps the error of such a failure.
func WrapsHung(err error) bool {
	e, _ := errors.AsType[*connect.Error](err)
	return e != nil && slices.ContainsFunc(e.Details(), isHungDetail)
}

// Abandoned returns the failure of code that has not returned after its deadline, and whose changes are never stored.
func Abandoned(format string, args ...any) *Failure {
	return Refuse(connect.CodeDeadlineExceeded, format, args...).WithOutcome(guarantee.NotCommitted)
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
