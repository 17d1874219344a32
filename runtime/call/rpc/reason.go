package rpc

import (
	"errors"
	"slices"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"

	linkv1 "github.com/cajun-go/cajun/gen/cajun/link/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// Reason says why a call has failed, if the engine or a gateway acts on that. It travels in the frames between nodes, and as a detail of
// the Go error. Stored failures have no field for it, see upgrade.go.
type Reason uint8

// Nodes send these numbers, so add a new reason directly before the local ones.
const (
	// NoReason is the Reason of all other failures.
	NoReason Reason = iota
	// Conflict means that other work was in the way of the transaction, or that what it has read is outdated.
	Conflict
	// NoPreview ends a whole preview, because it cannot be undone. It travels like a Conflict, so that no handler can ignore it.
	NoPreview
	// FirstInQuarantine means that a suspected poison message has got to the front of the node's quarantine, and runs at the next attempt.
	FirstInQuarantine
	// Hung means that the code of stored work is abandoned. Whoever stores the work counts that.
	Hung
	// GivenUp is Hung for work that must not be retried.
	GivenUp
	// Deadlock means that a process was failed to break a deadlock. The processes that wait for it pass that on.
	Deadlock
	// StoreFull means that a store has no free space.
	StoreFull
	// HeldCalls means that too many calls wait for their next attempt on the caller's node.
	HeldCalls
	// StreamsFull means that the actor's node serves its maximum number of streams.
	StreamsFull
	// WatchesFull means that the reader's node serves its maximum number of watches.
	WatchesFull
	// NodeBusy means that a node has reached another one of its limits for concurrent work.
	NodeBusy
	// PassedSize, PassedMessages and PassedTimers mean that a handler has returned the error of such a limit.
	PassedSize
	PassedMessages
	PassedTimers
	// FinalError means that the handler of stored work has marked its error as final.
	FinalError

	// The local reasons do not leave their node.

	// MethodMissing means that the actor's node does not have the method, but other nodes may.
	MethodMissing
	// CallerLeft means that the caller has stopped waiting.
	CallerLeft

	firstLocalReason = MethodMissing
)

const (
	// reasonType is the full name of the error detail with a Reason.
	reasonType = "cajun.link.v1.FailureReason"
	// hungType is the full name of the error detail of Hung and GivenUp.
	hungType = "cajun.link.v1.AbandonedAttempt"
	// deadlockText begins the text of a Deadlock. It is stored and sent, so never reword it.
	deadlockText = "a child process was not executed, because it is in a deadlock: "
)

// Because returns the failure with the code and the flags of a reason.
func Because(r Reason, format string, args ...any) *Failure {
	f := Refuse(connect.CodeAborted, format, args...)
	f.Reason = r
	switch r {
	case Conflict:
		f.RetryTransaction = true
	case NoPreview:
		f.Code = connect.CodeFailedPrecondition
		f.RetryTransaction = true
	case StreamsFull, WatchesFull, NodeBusy:
		f.Code = connect.CodeResourceExhausted
	case FirstInQuarantine:
		f.Code = connect.CodeAlreadyExists
		f.Retryable = true
	case Hung, GivenUp:
		f.Code = connect.CodeDeadlineExceeded
		f.Outcome = guarantee.NotCommitted
		f.Details = []*connect.ErrorDetail{{Type: hungType}}
		f.Final = r == GivenUp
	case Deadlock:
		f.Code = connect.CodeFailedPrecondition
		f.Message = CleanText(deadlockText + f.Message)
	default:
		panic("rpc: no codes stand for the reason")
	}
	return f
}

// Number returns the reason as other nodes get it. It is never 0, which stands for a frame without the field.
func (r Reason) Number() uint32 {
	if r >= firstLocalReason {
		r = NoReason
	}
	return uint32(r) + 1
}

// reasonWithNumber undoes Number. It returns NoReason for a number that this node does not know.
func reasonWithNumber(number uint32) Reason {
	if number == 0 || number > uint32(firstLocalReason) {
		return NoReason
	}
	return Reason(number - 1)
}

// addTo returns the error with the reason as a detail, unless that is NoReason or a local one.
func (r Reason) addTo(e *connect.Error) *connect.Error {
	if r == NoReason || r >= firstLocalReason {
		return e
	}
	return r.withDetail(e)
}

func (r Reason) withDetail(e *connect.Error) *connect.Error {
	detail, err := connectproto.NewErrorDetail(&linkv1.FailureReason{Reason: r.Number()})
	if err != nil {
		return e
	}
	return e.WithDetail(detail)
}

// ReasonOf returns the reason of the failure from which an error was made. It returns NoReason in place of a local one.
func ReasonOf(e *connect.Error) Reason {
	for _, d := range e.Details() {
		if !isReasonDetail(d) {
			continue
		}
		if found := new(linkv1.FailureReason); proto.Unmarshal(d.Value, found) == nil {
			return reasonWithNumber(found.GetReason())
		}
	}
	return NoReason
}

// WithoutReason returns the details without the one that ReasonOf reads.
func WithoutReason(details []*connect.ErrorDetail) []*connect.ErrorDetail {
	return slices.DeleteFunc(slices.Clone(details), isReasonDetail)
}

func hasReason(e *connect.Error) bool { return slices.ContainsFunc(e.Details(), isReasonDetail) }

func isReasonDetail(d *connect.ErrorDetail) bool { return d != nil && d.Type == reasonType }

// isPassedOn reports whether the reason also holds for a handler that returns the error of a call with it.
func (r Reason) isPassedOn() bool {
	return r == Deadlock || r == PassedSize || r == PassedMessages || r == PassedTimers
}

// IsShortOfRoom reports whether a node has too much concurrent work, so that a later attempt may succeed.
func (r Reason) IsShortOfRoom() bool {
	return r == HeldCalls || r == StreamsFull || r == WatchesFull || r == NodeBusy
}

func isHungDetail(d *connect.ErrorDetail) bool { return d != nil && d.Type == hungType }

// HasHung reports whether the reason is Hung or GivenUp.
func (f *Failure) HasHung() bool { return f.Reason == Hung || f.Reason == GivenUp }

// WrapsHung reports whether err wraps the error of such a failure.
func WrapsHung(err error) bool {
	e, _ := errors.AsType[*connect.Error](err)
	return e != nil && slices.ContainsFunc(e.Details(), isHungDetail)
}

// Abandoned returns the failure of code that has not returned after its deadline, and whose changes are never stored.
func Abandoned(format string, args ...any) *Failure {
	return Refuse(connect.CodeDeadlineExceeded, format, args...).WithOutcome(guarantee.NotCommitted)
}

// IsTransient reports whether an attempt has failed for a reason that does not depend on its message. Such an attempt is repeated as
// long as the reason lasts.
func (f *Failure) IsTransient() bool {
	noRoom := f.Code == connect.CodeResourceExhausted && !f.Final
	mayNotHaveRun := f.Outcome == guarantee.NotExecuted || f.Outcome == guarantee.MaybeExecuted
	if mayNotHaveRun && (f.IsTimeoutOrCancel() || noRoom) {
		return true
	}

	// A handler may also return that an actor which it has called got no room in memory.
	return f.Retryable || f.RetryTransaction || f.IsMemoryFull()
}
