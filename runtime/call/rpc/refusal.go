package rpc

import (
	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/guarantee"
)

// This file decides which failures of a message, a tick or a job end its retries at once. Such work would otherwise block the later
// work of its sender for a day.

// EndsRetries reports whether stored work that has failed like this is given up.
func (f *Failure) EndsRetries() bool {
	return f.Reason == GivenUp || f.Reason == FinalError || f.isWrittenRefusal()
}

// IsOnlyRefusal reports whether EndsRetries is true only because of the code of a handler's error. f may be nil.
func (f *Failure) IsOnlyRefusal() bool {
	return f != nil && f.Reason != FinalError && f.isWrittenRefusal()
}

// isWrittenRefusal reports whether a handler has rejected the request itself, and has not asked for a retry. The errors of the engine and of
// other services have an internal text, and may pass whatever their code is. Unimplemented passes with the next deployment.
func (f *Failure) isWrittenRefusal() bool {
	if f.Outcome != guarantee.Answered || f.InternalText {
		return false
	}
	if pause, _ := f.NamedPause(); pause > 0 {
		return false
	}

	switch f.Code {
	case connect.CodeInvalidArgument, connect.CodeFailedPrecondition, connect.CodeOutOfRange, connect.CodeNotFound,
		connect.CodeAlreadyExists, connect.CodePermissionDenied, connect.CodeUnauthenticated:
		return true
	}
	return false
}
