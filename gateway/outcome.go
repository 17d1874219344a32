package gateway

import (
	"strings"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// OutcomeHeader is the response header of a failed call with its outcome: NOT_EXECUTED, NOT_COMMITTED, ANSWERED, KEPT or
// MAYBE_EXECUTED. A stream that has already begun has it as a trailer. gRPC clients find it in the trailers of each failed call.
const OutcomeHeader = "Cajun-Outcome"

// refuse returns the error of a call that did not reach an actor.
func refuse(code connect.Code, format string, args ...any) error {
	return notExecuted(connect.Errorf(code, format, args...))
}

// notExecuted adds the outcome NOT_EXECUTED to an error.
func notExecuted(e *connect.Error) error {
	return withOutcome(e, cajunv1.Outcome_OUTCOME_NOT_EXECUTED)
}

func withOutcome(e *connect.Error, outcome cajunv1.Outcome) *connect.Error {
	detail, err := connectproto.NewErrorDetail(&cajunv1.CallStatus{Outcome: outcome})
	if err != nil {
		return e
	}
	return e.WithDetail(detail)
}

// statusOf returns the CallStatus of an error, and its other details.
func statusOf(e *connect.Error) (status *cajunv1.CallStatus, others []*connect.ErrorDetail) {
	status = new(cajunv1.CallStatus)
	for _, d := range e.Details() {
		if d.Type != string(status.ProtoReflect().Descriptor().FullName()) || proto.Unmarshal(d.Value, status) != nil {
			others = append(others, d)
		}
	}
	return status, others
}

// replaceOutcome returns the error of another call as the error of the served call. It keeps the
// code, the public text and the details, and sets the outcome of the served call.
func replaceOutcome(err error, outcome cajunv1.Outcome) *connect.Error {
	return withOutcome(withoutStatus(publicError(err)), outcome)
}

// withoutStatus returns the error without its CallStatus.
func withoutStatus(e *connect.Error) *connect.Error {
	_, others := statusOf(e)
	return rpc.Reworded(e, e.Message(), others)
}

// forClient returns an error as the client gets it, with or without its CallStatus, and the value of OutcomeHeader.
// Errors of all protocols pass it, so it bounds their texts, which can quote the request.
func forClient(e *connect.Error, noCallStatus bool) (visible *connect.Error, outcome string) {
	status, _ := statusOf(e)
	if noCallStatus {
		e = withoutStatus(e)
		isTooLarge := status.GetOutcome() == cajunv1.Outcome_OUTCOME_NOT_EXECUTED && rpc.ExceededIn(e.Details()).GetLimit() == cajunv1.Limit_LIMIT_SIZE
		if isTooLarge { // no actor has written its detail
			e = rpc.Reworded(e, e.Message(), nil)
		}
	}
	if text := rpc.ClientText(e.Message()); text != e.Message() {
		e = rpc.Reworded(e, text, e.Details())
	}
	return e, strings.TrimPrefix(status.GetOutcome().String(), "OUTCOME_")
}
