package rpc

import (
	"testing"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// TestReasonsKeepTheirCodes guards what nodes of released versions send and expect.
func TestReasonsKeepTheirCodes(t *testing.T) {
	const refused, undone = guarantee.NotExecuted, guarantee.NotCommitted
	for reason, want := range map[Reason]Failure{
		Conflict:          {Code: connect.CodeAborted, Outcome: refused, RetryTransaction: true},
		NoPreview:         {Code: connect.CodeFailedPrecondition, Outcome: refused, RetryTransaction: true},
		NoRoom:            {Code: connect.CodeResourceExhausted, Outcome: refused, Retryable: true},
		FirstInQuarantine: {Code: connect.CodeAlreadyExists, Outcome: refused, Retryable: true},
		Hung:              {Code: connect.CodeDeadlineExceeded, Outcome: undone},
		GivenUp:           {Code: connect.CodeDeadlineExceeded, Outcome: undone, Final: true},
		Deadlock:          {Code: connect.CodeFailedPrecondition, Outcome: refused},
	} {
		f := Because(reason, "why")
		hasFlags := f.RetryTransaction == want.RetryTransaction && f.Retryable == want.Retryable && f.Final == want.Final
		if f.Code != want.Code || f.Outcome != want.Outcome || !hasFlags {
			t.Errorf("reason %d is sent as %+v, want %+v", reason, f, want)
		}

		var sent link.Response
		FillFailure(&sent, f)
		if got := decodeFailure(&sent, f.RetryTransaction).Reason; got != reason {
			t.Errorf("reason %d is read as %d", reason, got)
		}

		FillFailure(&sent, HandlerError(connect.Errorf(want.Code, "mine")))
		sent.Details = nil
		if got := FailureOf(&sent).Reason; got != NoReason {
			t.Errorf("the error of a handler with the code %v is read as reason %d", want.Code, got)
		}
	}

	if stored := StoredFailure(&statev1.Failure{Code: uint32(connect.CodeAborted)}, undone); stored.Reason != Conflict {
		t.Error("the refusal of a request to store a transaction is no conflict")
	}
	victim := &statev1.Failure{Code: uint32(connect.CodeFailedPrecondition),
		Message: "a child process was not executed, because it is in a deadlock: a → b → a"}
	if passedOn := HandlerError(StoredFailure(victim, guarantee.Answered).Err()); passedOn.Reason != Deadlock {
		t.Errorf("the stored error of a victim is read as %+v", passedOn)
	}
}

// TestFullReceiverIsTransient checks that a refusal because of a full mailbox does not count as a run of the handler.
// The outcome is MaybeExecuted if an earlier reply was lost.
func TestFullReceiverIsTransient(t *testing.T) {
	for outcome, want := range map[guarantee.Outcome]bool{
		guarantee.NotExecuted: true, guarantee.MaybeExecuted: true, guarantee.NotCommitted: false, guarantee.Answered: false,
	} {
		if got := (&Failure{Code: connect.CodeResourceExhausted, Outcome: outcome}).IsTransient(); got != want {
			t.Errorf("IsTransient returned %[2]t for outcome %[1]v", outcome, got)
		}
	}
}
