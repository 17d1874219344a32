package rpc

import (
	"errors"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
)

// The errors of calls that have exceeded a limit. They match with errors.Is also if the actor is on
// another node.
var (
	ErrMailboxFull     = errors.New("cajun: the actor's mailbox is full")
	ErrTooManyMessages = errors.New("cajun: the actor has too many stored messages")
	ErrTooManyTimers   = errors.New("cajun: the actor has too many timers")
	ErrTooLarge        = errors.New("cajun: the message is too large")
	ErrOverloaded      = errors.New("cajun: the node is overloaded")
	ErrInvalidKey      = errors.New("cajun: the key is not valid")
	ErrMemoryFull      = errors.New("cajun: the memory of the actor's node is full")
)

// limitType is the full name of the error detail with an exceeded limit.
const limitType = "cajun.v1.ExceededLimit"

// Exceeds adds the exceeded limit to the details, and returns f.
func (f *Failure) Exceeds(l cajunv1.Limit) *Failure {
	f.Details = appendExceeded(f.detailsWithRoom(), &cajunv1.ExceededLimit{Limit: l})
	return f
}

// Exceeded returns the failure of a call that has not run because of a limit.
func Exceeded(l cajunv1.Limit, format string, args ...any) *Failure {
	return Refuse(connect.CodeResourceExhausted, format, args...).Exceeds(l)
}

// IsTooLarge reports whether the call has exceeded a limit of size.
func (f *Failure) IsTooLarge() bool { return errors.Is(f.limit(), ErrTooLarge) }

// IsMemoryFull reports whether a node has refused the call because its memory is full.
func (f *Failure) IsMemoryFull() bool { return errors.Is(f.limit(), ErrMemoryFull) }

// Overloaded returns the failure of a call that a node has refused, because it could not finish it in time. why is a clause. isOneActor is true
// if only the called actor has too many calls.
func Overloaded(node, why string, retryAfter time.Duration, isOneActor bool) *Failure {
	retryAfter = retryAfter.Round(10 * time.Millisecond)
	f := Refuse(connect.CodeResourceExhausted, "node %s is overloaded (%s): try again in %v", node, why, retryAfter)
	f.Details = appendExceeded(nil, &cajunv1.ExceededLimit{Limit: cajunv1.Limit_LIMIT_OVERLOAD, RetryAfterMillis: uint32(retryAfter.Milliseconds()),
		OneActor: isOneActor})
	return f
}

// IsFromFullNode reports whether a node has refused the call because it has too many calls of this method for all its actors.
func (f *Failure) IsFromFullNode() bool {
	if f.Code != connect.CodeResourceExhausted || f.Outcome != guarantee.NotExecuted {
		return false
	}
	l := ExceededIn(f.Details)
	return l.GetLimit() == cajunv1.Limit_LIMIT_OVERLOAD && !l.GetOneActor()
}

// AsksForPause notes in the reason for the retry of a transaction how long that has to pause first.
func (f *Failure) AsksForPause(d time.Duration) {
	f.Details = appendExceeded(nil, &cajunv1.ExceededLimit{RetryAfterMillis: uint32(max(0, d.Milliseconds()))})
}

// Pause returns the time that AsksForPause has noted, or 0. f may be nil.
func (f *Failure) Pause() time.Duration {
	if f == nil {
		return 0
	}
	return time.Duration(ExceededIn(f.Details).GetRetryAfterMillis()) * time.Millisecond
}

// RefusesAttempts notes in a failure of Overloaded that it is the answer to several attempts of a call, including the first one.
func (f *Failure) RefusesAttempts(n uint32) {
	l := ExceededIn(f.Details)
	l.Attempts = n
	f.Details = appendExceeded(nil, l)
}

// RefusedAttempts returns the number that RefusesAttempts has noted, or 0.
func (f *Failure) RefusedAttempts() int { return int(ExceededIn(f.Details).GetAttempts()) }

// RetryAfter returns when a call that has failed with err can be made again, or 0 if the error does not say that.
func RetryAfter(err error) time.Duration {
	e := new(connect.Error)
	if !errors.As(err, &e) || e == nil {
		return 0
	}
	return time.Duration(ExceededIn(e.Details()).GetRetryAfterMillis()) * time.Millisecond
}

func appendExceeded(details []*connect.ErrorDetail, l *cajunv1.ExceededLimit) []*connect.ErrorDetail {
	if d, err := connectproto.NewErrorDetail(l); err == nil {
		return append(details, d)
	}
	return details
}

// ExceededIn returns the exceeded limit among the details of an error, or nil.
func ExceededIn(details []*connect.ErrorDetail) *cajunv1.ExceededLimit {
	for _, d := range details {
		if d.Type != limitType {
			continue
		}
		if exceeded := new(cajunv1.ExceededLimit); proto.Unmarshal(d.Value, exceeded) == nil {
			return exceeded
		}
	}
	return nil
}

// OnlyLimit returns the details without all but the exceeded limit.
func OnlyLimit(details []*connect.ErrorDetail) []*connect.ErrorDetail {
	return slices.DeleteFunc(slices.Clone(details), func(d *connect.ErrorDetail) bool { return d.Type != limitType })
}

// limit returns the error of the exceeded limit, or nil.
func (f *Failure) limit() error {
	switch ExceededIn(f.Details).GetLimit() {
	case cajunv1.Limit_LIMIT_MAILBOX:
		return ErrMailboxFull
	case cajunv1.Limit_LIMIT_MESSAGES:
		return ErrTooManyMessages
	case cajunv1.Limit_LIMIT_TIMERS:
		return ErrTooManyTimers
	case cajunv1.Limit_LIMIT_SIZE:
		return ErrTooLarge
	case cajunv1.Limit_LIMIT_KEY:
		return ErrInvalidKey
	case cajunv1.Limit_LIMIT_OVERLOAD:
		return ErrOverloaded
	case cajunv1.Limit_LIMIT_MEMORY:
		return ErrMemoryFull
	}
	return nil
}

// These notes name a limit in the text of an error that a handler passes on. They are stored and sent, so never reword them.
const (
	sizeNote     = " (a limit of size)"
	messagesNote = " (a limit of messages)"
	timersNote   = " (the limit of timers)"
)

// notePassedLimit notes the limit whose error a handler has returned. The detail is not passed on, because it would say that the call
// of that handler has exceeded the limit itself.
func (f *Failure) notePassedLimit(l cajunv1.Limit) {
	switch l {
	case cajunv1.Limit_LIMIT_SIZE:
		f.Reason = PassedSize
		f.Message += sizeNote
	case cajunv1.Limit_LIMIT_MESSAGES:
		f.Reason = PassedMessages
		f.Message += messagesNote
	case cajunv1.Limit_LIMIT_TIMERS:
		f.Reason = PassedTimers
		f.Message += timersNote
	}
}

// RequestTooLarge returns the failure of a call whose request has more bytes than the limit.
func RequestTooLarge(m *Method, size, limit int) *Failure {
	f := Exceeded(cajunv1.Limit_LIMIT_SIZE, "the request of %s has %d bytes, at most %d are allowed: send less at a time",
		m.Path(), size, limit)
	f.Final = true
	return f
}
