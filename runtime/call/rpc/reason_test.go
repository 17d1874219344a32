package rpc

import (
	"testing"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protowire"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// TestReasonsSurviveFrames sends each reason with a code and a text that say nothing about it.
func TestReasonsSurviveFrames(t *testing.T) {
	// Running nodes rely on these numbers.
	numbers := map[Reason]uint32{NoReason: 1, Conflict: 2, NoPreview: 3, FirstInQuarantine: 4, Hung: 5, GivenUp: 6, Deadlock: 7, StoreFull: 8,
		HeldCalls: 9, StreamsFull: 10, WatchesFull: 11, NodeBusy: 12, PassedSize: 13, PassedMessages: 14, PassedTimers: 15,
		FinalError: 16}

	for reason := range CallerLeft + 1 {
		want := reason
		if reason >= firstLocalReason {
			want = NoReason
		}

		received := throughFrame(t, &Failure{Code: connect.CodeResourceExhausted, Message: "node a: the store is full", Reason: reason})
		got := FailureOf(received)
		if got.Reason != want || received.Reason != numbers[want] {
			t.Errorf("reason %d is sent as %d, and read as %d", reason, received.Reason, got.Reason)
		}
		if inError := ReasonOf(got.Err().(*connect.Error)); inError != want {
			t.Errorf("the error of reason %d has reason %d", reason, inError)
		}
	}

	unknown := &link.Response{Code: uint32(connect.CodeAborted), Reason: uint32(firstLocalReason) + 1}
	if got := FailureOf(unknown).Reason; got != NoReason {
		t.Errorf("the reason of a later release is read as %d", got)
	}
}

// throughFrame returns the response that another node gets for a failure.
func throughFrame(t *testing.T, f *Failure) *link.Response {
	t.Helper()
	sent := link.Frame{Response: new(link.Response)}
	FillFailure(sent.Response, f)
	encoder := link.NewEncoder(0, false)
	encoded, err := encoder.Encode(nil, &sent)
	if err != nil {
		t.Fatal(err)
	}
	batch := encoder.Append(nil, &sent, &encoded)

	var received link.Frame
	err = link.WalkBatch(batch, func(field protowire.Number, content []byte) (err error) {
		received, err = link.NewDecoder(0).Frame(field, content)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return received.Response
}

// TestHandlersPassOnFewReasons checks that the reason of a handler's own call does not become that of the call which it serves.
func TestHandlersPassOnFewReasons(t *testing.T) {
	for reason, want := range map[Reason]Reason{Conflict: NoReason, Hung: NoReason, StreamsFull: NoReason, Deadlock: Deadlock} {
		got := HandlerError(Because(reason, "why").Err())
		if got.Reason != want || len(got.Details) > 0 {
			t.Errorf("reason %d is passed on as %+v", reason, got)
		}
	}
}

// TestReasonsKeepTheirCodes guards what nodes of released versions send and expect.
func TestReasonsKeepTheirCodes(t *testing.T) {
	const refused, undone = guarantee.NotExecuted, guarantee.NotCommitted
	for reason, want := range map[Reason]Failure{
		Conflict:          {Code: connect.CodeAborted, Outcome: refused, RetryTransaction: true},
		NoPreview:         {Code: connect.CodeFailedPrecondition, Outcome: refused, RetryTransaction: true},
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
		sent.Reason = 0
		if got := decodeFailure(&sent, f.RetryTransaction).Reason; got != reason {
			t.Errorf("reason %d is read as %d", reason, got)
		}

		FillFailure(&sent, HandlerError(connect.Errorf(want.Code, "mine")))
		sent.Details = nil
		sent.Reason = 0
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
