package rpc

import (
	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
)

// Abandoned returns the failure of code that has not returned after its deadline, and whose changes are never stored. For a message,
// it counts as a failed attempt.
func Abandoned(format string, args ...any) *Failure {
	return Refuse(connect.CodeDeadlineExceeded, format, args...).WithOutcome(guarantee.NotCommitted)
}

// AbandonedForGood is Abandoned for stored work that must not be retried.
func AbandonedForGood(text string) *Failure {
	f := Abandoned("%s", text)
	f.Final = true
	return f
}

// IsAbandonedForGood reports whether AbandonedForGood has made the failure, on any node. No other timeout of the engine is final, and
// the errors of handlers have another outcome.
func (f *Failure) IsAbandonedForGood() bool {
	return f.Final && f.Code == connect.CodeDeadlineExceeded && f.Outcome == guarantee.NotCommitted
}
