package rpc

import (
	"errors"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/link"
)

// This file has the errors with which a failed attempt names its pause.

// MaxNamedPause is the longest pause that a failed attempt can name.
const MaxNamedPause = 24 * time.Hour

// pausingError is an error that names the pause before the next attempt.
type pausingError struct {
	error
	pause *cajunv1.NamedPause
}

// Unwrap returns the error.
func (e *pausingError) Unwrap() error { return e.error }

// WithPause returns err with the pause before the next attempt. It returns err itself if that is nil, or if the pause is not positive.
func WithPause(err error, pause time.Duration, wholeQueue bool) error {
	if err == nil || pause <= 0 {
		return err
	}
	millis := (min(pause, MaxNamedPause) + time.Millisecond - 1) / time.Millisecond
	return &pausingError{err, &cajunv1.NamedPause{Millis: uint32(millis), WholeQueue: wholeQueue}}
}

// pauseType is the full name of the error detail with a named pause.
const pauseType = "cajun.v1.NamedPause"

// addPause adds the pause that a handler's error names as a detail, so that it reaches the sender of a message.
func (f *Failure) addPause(err error) *Failure {
	if named, ok := errors.AsType[*pausingError](err); ok {
		if d, err := connectproto.NewErrorDetail(named.pause); err == nil {
			f.Details = append([]*connect.ErrorDetail{d}, f.detailsWithRoom()...)
		}
	}
	return f
}

// detailsWithRoom returns the details, without the last one if a link could not carry a further one.
func (f *Failure) detailsWithRoom() []*connect.ErrorDetail {
	return f.Details[:min(len(f.Details), link.MaxDetails-1)]
}

// NamedPause returns the pause that the error of a handler has named, or 0.
func (f *Failure) NamedPause() (pause time.Duration, wholeQueue bool) {
	for _, d := range f.Details {
		if d.Type != pauseType {
			continue
		}
		if named := new(cajunv1.NamedPause); proto.Unmarshal(d.Value, named) == nil {
			return min(time.Duration(named.GetMillis())*time.Millisecond, MaxNamedPause), named.GetWholeQueue()
		}
	}
	return 0, false
}

// IsQueueFull reports whether the receiver has refused a message, because too many wait for it.
func (f *Failure) IsQueueFull() bool {
	return !f.IsAnswer() && errors.Is(f.limit(), ErrTooManyMessages)
}
