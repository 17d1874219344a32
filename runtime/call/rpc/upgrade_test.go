package rpc

import (
	"testing"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/link"
)

// TestFramesWithoutReason has texts that nodes of v0.7.0 send.
func TestFramesWithoutReason(t *testing.T) {
	for text, want := range map[string]Reason{
		"the turn could not be stored, and its changes are undone: state: the store is full: db7": StoreFull,
		"too many calls wait for owners of their actors: node a cannot be reached":                HeldCalls,
		"node a already sends 65536 streams, which is the maximum: use more nodes":                StreamsFull,
		"node a reads states for 64 other loops: try again later":                                 NodeBusy,
		"the mailbox of shop.v1.Cart is full (1024 messages)":                                     NoReason,
	} {
		sent := &link.Response{Code: uint32(connect.CodeResourceExhausted), Message: text, Outcome: guarantee.NotExecuted}
		if got := FailureOf(sent).Reason; got != want {
			t.Errorf("%q has reason %d, want %d", text, got, want)
		}

		sent.Outcome = guarantee.Answered
		if got := FailureOf(sent).Reason; got != NoReason {
			t.Errorf("%q of a handler has reason %d", text, got)
		}
	}

	reused := &link.Response{Code: uint32(connect.CodeInvalidArgument), Message: `call key:"gateway:Zm9v" was made before`, Outcome: guarantee.NotExecuted}
	if got := FailureOf(reused).Message; got != "a call with this Idempotency-Key was made before" {
		t.Errorf("a reused key has the text %q", got)
	}
}

func TestStoredFailuresKeepPassedLimits(t *testing.T) {
	for note, c := range map[string]struct {
		limit  cajunv1.Limit
		reason Reason
	}{
		" (a limit of size)":     {cajunv1.Limit_LIMIT_SIZE, PassedSize},
		" (a limit of messages)": {cajunv1.Limit_LIMIT_MESSAGES, PassedMessages},
		" (the limit of timers)": {cajunv1.Limit_LIMIT_TIMERS, PassedTimers},
	} {
		f := HandlerError(Exceeded(c.limit, "too much").Err())
		stored := StoredFailure(&statev1.Failure{Code: uint32(f.Code), Message: f.Message, InternalText: f.InternalText}, f.Outcome)
		if f.Message != "too much"+note || f.Reason != c.reason || stored.Reason != c.reason {
			t.Errorf("%v is passed on as %+v, and stored as %+v", c.limit, f, stored)
		}
	}
}
