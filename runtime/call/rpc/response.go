package rpc

import (
	"bytes"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// This file is the codec of failures for the link and for the store.

// FillFailure writes a failure into a response.
func FillFailure(to *link.Response, f *Failure) {
	to.Code = uint32(f.Code)
	to.Message = f.Message
	to.Outcome = f.Outcome
	to.Reason = f.Reason.Number()
	to.Retryable = f.Retryable
	to.Final = f.Final
	to.InternalText = f.InternalText
	to.Redirect = f.Redirect
	for _, d := range f.Details {
		to.Details = append(to.Details, link.Detail{Type: d.Type, Value: d.Value})
	}
	if causes := f.Causes(); len(causes) > 0 {
		to.Causes, _ = proto.Marshal(&statev1.Failure{Causes: causes}) // its strings are names of types, and hashes
	}
}

// FailureOf returns the failure that a response contains. It copies the data, which the link reuses.
func FailureOf(r *link.Response) *Failure { return decodeFailure(r, false) }

// RetryOf is FailureOf for the response to a call whose transaction must be retried.
func RetryOf(r *link.Response) *Failure { return decodeFailure(r, true) }

func decodeFailure(r *link.Response, retriesTransaction bool) *Failure {
	f := &Failure{Code: connect.Code(r.Code), Message: r.Message, Outcome: r.Outcome, Retryable: r.Retryable,
		Final: r.Final, InternalText: r.InternalText, RetryTransaction: retriesTransaction}
	for _, d := range r.Details {
		f.Details = append(f.Details, &connect.ErrorDetail{Type: d.Type, Value: bytes.Clone(d.Value)})
	}
	if r.Redirect != nil {
		copied := *r.Redirect
		f.Redirect = &copied
	}
	if len(r.Causes) > 0 {
		sent := new(statev1.Failure)
		_ = proto.Unmarshal(r.Causes, sent) // the failure counts without them, as that of an older node does
		f.causes = sent.GetCauses()
	}

	f.Reason = reasonWithNumber(r.Reason)
	if r.Reason == 0 {
		upgradeSent(f)
	}
	return f
}

// Stored returns the failure in its stored form.
func (f *Failure) Stored() *statev1.Failure {
	stored := &statev1.Failure{Code: uint32(f.Code), Message: f.Message, InternalText: f.InternalText,
		Outcome: uint32(EncodeOutcome(f.Outcome)), Causes: f.Causes()}
	for _, d := range f.Details {
		stored.Details = append(stored.Details, &statev1.Detail{Type: d.Type, Value: d.Value})
	}
	return stored
}

// StoredFailure returns a stored failure as the final reply of a call with this outcome.
func StoredFailure(stored *statev1.Failure, outcome guarantee.Outcome) *Failure {
	f := &Failure{Code: connect.Code(stored.GetCode()), Message: stored.GetMessage(), Outcome: outcome,
		InternalText: stored.GetInternalText(), Final: true, causes: stored.GetCauses()}
	for _, d := range stored.GetDetails() {
		f.Details = append(f.Details, &connect.ErrorDetail{Type: d.GetType(), Value: d.GetValue()})
	}
	f.Reason = decodeReason(f)
	return f
}
