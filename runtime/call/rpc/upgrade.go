package rpc

import (
	"slices"
	"strings"

	"connectrpc.com/connect/v2"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/protocol"
)

// This file finds the reasons of failures that come without one: stored failures, and those in frames of v0.7.0. Nodes of that release
// decide by the same codes and texts, so none of these may change.

// upgradeSent completes a failure that a node of v0.7.0 has sent.
func upgradeSent(f *Failure) {
	f.Reason = decodeReason(f)

	// Such a node names the hashed key of a gateway's client, which the client does not know.
	rest, namesKey := strings.CutPrefix(f.Message, `call key:"`+GatewayKeyPrefix)
	if namesKey && f.Code == connect.CodeInvalidArgument && !IsOfHandler(f.Outcome) {
		_, rest, _ = strings.Cut(rest, `"`)
		f.Message = GatewayCallText + rest
	}
}

// decodeReason returns the reason that the code, the flags and the text of a failure stand for.
func decodeReason(f *Failure) Reason {
	isExhausted := f.Code == connect.CodeResourceExhausted
	switch {
	case f.Code == connect.CodeFailedPrecondition && strings.HasPrefix(f.Message, deadlockText):
		return Deadlock
	case f.Code == connect.CodeDeadlineExceeded && f.Outcome == guarantee.NotCommitted && f.Final: // no other timeout of the engine is final
		return GivenUp
	case slices.ContainsFunc(f.Details, isHungDetail):
		return Hung
	case isExhausted && f.InternalText:
		return decodePassedLimit(f.Message)
	case IsOfHandler(f.Outcome):
	case f.Code == connect.CodeAborted: // the reply to a request to store a transaction does not carry RetryTransaction
		return Conflict
	case f.Code == connect.CodeFailedPrecondition && f.RetryTransaction:
		return NoPreview
	case f.Code == connect.CodeAlreadyExists && f.Outcome == guarantee.NotExecuted && f.Retryable:
		return FirstInQuarantine
	case isExhausted:
		return decodeShortage(f.Message)
	}
	return NoReason
}

// decodePassedLimit returns the reason for the internal text of a handler's error with the code ResourceExhausted.
func decodePassedLimit(text string) Reason {
	switch {
	case strings.Contains(text, sizeNote):
		return PassedSize
	case strings.Contains(text, messagesNote):
		return PassedMessages
	case strings.Contains(text, timersNote):
		return PassedTimers
	}
	return NoReason
}

// decodeShortage returns the reason for a text of the runtime with the code ResourceExhausted.
func decodeShortage(text string) Reason {
	namesNode := strings.HasPrefix(text, "node ")
	switch {
	case strings.Contains(text, "the store is full"):
		return StoreFull
	case strings.HasPrefix(text, HeldCallsText):
		return HeldCalls
	case namesNode && strings.Contains(text, " streams, which is the maximum"):
		return StreamsFull
	case namesNode:
		return NodeBusy
	}
	return NoReason
}

// InFormatOf returns the causes of a step for a cluster with this version, and modifies them. Nodes of v0.7.0 neither ask a method Is about
// other types nor notice that errors are left out, and each node must give a workflow the same answers.
func (causes Causes) InFormatOf(v protocol.Version) Causes {
	if v >= protocol.V8 {
		return causes
	}
	for _, c := range causes {
		c.IsCut = false
		c.HasIs = false
	}
	return slices.DeleteFunc(causes, func(c *statev1.Cause) bool { return c.GetText() == "" })
}
