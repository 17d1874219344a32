package rpc

import (
	"bytes"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/link"
)

// This file is the codec of failures for the link.

// FillFailure writes a failure into a response.
func FillFailure(to *link.Response, f *Failure) {
	to.Code = uint32(f.Code)
	to.Message = f.Message
	to.Outcome = f.Outcome
	to.Retryable = f.Retryable
	to.Final = f.Final
	to.InternalText = f.InternalText
	to.Redirect = f.Redirect
	for _, d := range f.Details {
		to.Details = append(to.Details, link.Detail{Type: d.Type, Value: d.Value})
	}
}

// FailureOf returns the failure that a response contains. It copies the data, which the link reuses.
func FailureOf(r *link.Response) *Failure {
	f := &Failure{Code: connect.Code(r.Code), Message: r.Message, Outcome: r.Outcome, Retryable: r.Retryable,
		Final: r.Final, InternalText: r.InternalText}
	for _, d := range r.Details {
		f.Details = append(f.Details, &connect.ErrorDetail{Type: d.Type, Value: bytes.Clone(d.Value)})
	}
	if r.Redirect != nil {
		copied := *r.Redirect
		f.Redirect = &copied
	}
	return f
}
