package rpc

import (
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
)

// TestRerunsKeepTheirCodes guards what nodes of released versions send and expect.
func TestRerunsKeepTheirCodes(t *testing.T) {
	for reason, want := range map[Rerun]Failure{
		Conflict:          {Code: connect.CodeAborted, RetryTransaction: true},
		NoPreview:         {Code: connect.CodeFailedPrecondition, RetryTransaction: true},
		NoRoom:            {Code: connect.CodeResourceExhausted, Retryable: true},
		FirstInQuarantine: {Code: connect.CodeAlreadyExists, Retryable: true},
	} {
		f := Because(reason, "why")
		if f.Code != want.Code || f.RetryTransaction != want.RetryTransaction || f.Retryable != want.Retryable || f.Outcome != guarantee.NotExecuted {
			t.Errorf("reason %d is sent as %+v, want %+v", reason, f, want)
		}
		if got := f.Rerun(); got != reason {
			t.Errorf("reason %d is read as %d", reason, got)
		}
		if got := HandlerError(connect.Errorf(want.Code, "mine")).Rerun(); got != NoRerun {
			t.Errorf("the error of a handler with the code %v is read as reason %d", want.Code, got)
		}
	}
	if stored := (&Failure{Code: connect.CodeAborted, Outcome: guarantee.NotCommitted, Final: true}); stored.Rerun() != Conflict {
		t.Error("the refusal of a request to store a transaction is no conflict")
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
