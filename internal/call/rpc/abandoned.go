package rpc

import (
	"errors"
	"slices"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
)

// abandonedType is the full name of the error detail of AbandonedAttempt.
const abandonedType = "cajun.link.v1.AbandonedAttempt"

// Abandoned returns the failure of code that has not returned after its deadline, and whose changes are never stored.
func Abandoned(format string, args ...any) *Failure {
	return Refuse(connect.CodeDeadlineExceeded, format, args...).WithOutcome(guarantee.NotCommitted)
}

// AbandonedAttempt is Abandoned for stored work. Whoever stores the work counts it.
func AbandonedAttempt(text string) *Failure {
	f := Abandoned("%s", text)
	f.Details = []*connect.ErrorDetail{{Type: abandonedType}}
	return f
}

// IsAbandonedAttempt reports whether AbandonedAttempt or AbandonedForGood has made the failure, on any node.
func (f *Failure) IsAbandonedAttempt() bool {
	return f.IsAbandonedForGood() || slices.ContainsFunc(f.Details, isAbandonedDetail)
}

// WrapsAbandonedAttempt reports whether err wraps the error of an AbandonedAttempt.
func WrapsAbandonedAttempt(err error) bool {
	e, _ := errors.AsType[*connect.Error](err)
	return e != nil && slices.ContainsFunc(e.Details(), isAbandonedDetail)
}

func isAbandonedDetail(d *connect.ErrorDetail) bool { return d != nil && d.Type == abandonedType }

// AbandonedForGood is AbandonedAttempt for work that must not be retried.
func AbandonedForGood(text string) *Failure {
	f := AbandonedAttempt(text)
	f.Final = true
	return f
}

// IsAbandonedForGood reports whether AbandonedForGood has made the failure, on any node. No other timeout of the engine is final, and
// the errors of handlers have another outcome.
func (f *Failure) IsAbandonedForGood() bool {
	return f.Final && f.Code == connect.CodeDeadlineExceeded && f.Outcome == guarantee.NotCommitted
}
