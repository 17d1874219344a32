package actor

import (
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/call/rpc"
)

// TestFullReceiverIsTransient checks that a refusal because of a full mailbox does not count as a run of the handler.
// The outcome is MaybeExecuted if an earlier reply was lost.
func TestFullReceiverIsTransient(t *testing.T) {
	for outcome, want := range map[guarantee.Outcome]bool{
		guarantee.NotExecuted: true, guarantee.MaybeExecuted: true, guarantee.NotCommitted: false, guarantee.Answered: false,
	} {
		if got := isTransient(&rpc.Failure{Code: connect.CodeResourceExhausted, Outcome: outcome}); got != want {
			t.Errorf("isTransient returned %[2]t for outcome %[1]v", outcome, got)
		}
	}
}
