package rpc

import (
	"errors"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// The errors of calls that have exceeded a limit. They match with errors.Is also if the actor is on
// another node.
var (
	ErrMailboxFull     = errors.New("cajun: the actor's mailbox is full")
	ErrTooManyMessages = errors.New("cajun: the actor has too many stored messages")
	ErrTooManyTimers   = errors.New("cajun: the actor has too many timers")
	ErrTooLarge        = errors.New("cajun: the message is too large")
	ErrInvalidKey      = errors.New("cajun: the key is not valid")
	ErrMemoryFull      = errors.New("cajun: the memory of the actor's node is full")
)

// limitType is the full name of the error detail with an exceeded limit.
const limitType = "cajun.v1.ExceededLimit"

// Exceeds adds the exceeded limit to the details, and returns f.
func (f *Failure) Exceeds(l cajunv1.Limit) *Failure {
	if d, err := connectproto.NewErrorDetail(&cajunv1.ExceededLimit{Limit: l}); err == nil {
		f.Details = append(f.Details, d)
	}
	return f
}

// Exceeded returns the failure of a call that has not run because of a limit.
func Exceeded(l cajunv1.Limit, format string, args ...any) *Failure {
	return Refuse(connect.CodeResourceExhausted, format, args...).Exceeds(l)
}

// IsMemoryFull reports whether a node has refused the call because its memory is full.
func (f *Failure) IsMemoryFull() bool { return errors.Is(f.limit(), ErrMemoryFull) }

// limit returns the error of the exceeded limit, or nil.
func (f *Failure) limit() error {
	for _, d := range f.Details {
		if d.Type != limitType {
			continue
		}
		exceeded := new(cajunv1.ExceededLimit)
		if proto.Unmarshal(d.Value, exceeded) != nil {
			continue
		}
		switch exceeded.GetLimit() {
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
		case cajunv1.Limit_LIMIT_MEMORY:
			return ErrMemoryFull
		}
	}
	return nil
}

// RequestTooLarge returns the failure of a call whose request has more bytes than the limit.
func RequestTooLarge(m *Method, size, limit int) *Failure {
	f := Exceeded(cajunv1.Limit_LIMIT_SIZE, "the request of %s has %d bytes, at most %d are allowed: send less at a time",
		m.Path(), size, limit)
	f.Final = true
	return f
}
