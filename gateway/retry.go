package gateway

import (
	"cmp"
	"errors"
	"net/http"
	"strconv"
	"strings"
	"time"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file tells refused clients when to come back.

const (
	// retryAfterHeader has whole seconds. pushbackTrailer has milliseconds, for the retry policies of gRPC.
	retryAfterHeader = "Retry-After"
	pushbackTrailer  = "Grpc-Retry-Pushback-Ms"
	// usualRetry is the time for refusals that name none.
	usualRetry = time.Second
)

// errNoRoom is a cause of the errors for clients after which a later attempt may find room.
var errNoRoom = errors.New("there is no room for the call now")

// noRoom returns the error of a call for which the gateway has no room now.
func noRoom(format string, args ...any) error {
	return notExecuted(connect.Errorf(connect.CodeResourceExhausted, format, args...).WithCause(errNoRoom))
}

// retryAfter returns when a call that was refused for lack of room can be made again. It returns 0 for other errors, and if the call
// may have been executed, because proxies and clients repeat a request with Retry-After by themselves.
func retryAfter(e *connect.Error) time.Duration {
	if e.Code() != connect.CodeResourceExhausted {
		return 0
	}
	status, details := statusOf(e)
	if status.GetOutcome() != cajunv1.Outcome_OUTCOME_NOT_EXECUTED {
		return 0
	}
	switch exceeded := rpc.ExceededIn(details); exceeded.GetLimit() {
	case cajunv1.Limit_LIMIT_OVERLOAD, cajunv1.Limit_LIMIT_MAILBOX, cajunv1.Limit_LIMIT_MEMORY:
		return cmp.Or(time.Duration(exceeded.GetRetryAfterMillis())*time.Millisecond, usualRetry)
	}
	if errors.Is(e, errNoRoom) {
		return usualRetry
	}
	return 0
}

// setRetryAfter adds the result of retryAfter to the response to r.
func setRetryAfter(response http.Header, r *http.Request, e *connect.Error) {
	wait := retryAfter(e)
	if wait == 0 {
		return
	}
	response.Set(retryAfterHeader, strconv.FormatInt(int64((wait+time.Second-1)/time.Second), 10))
	millis := strconv.FormatInt(wait.Milliseconds(), 10)
	switch protocol, _, _ := strings.Cut(r.Header.Get("Content-Type"), "+"); protocol {
	case "application/grpc":
		response.Set(http.TrailerPrefix+pushbackTrailer, millis)
	case "application/grpc-web": // a response without a message has its trailers among the headers
		response.Set(pushbackTrailer, millis)
	}
}

// withRetryAfter adds the header Retry-After of a response to its error, for cajun.RetryAfter.
func withRetryAfter(e *connect.Error, response http.Header) *connect.Error {
	seconds, err := strconv.ParseUint(response.Get(retryAfterHeader), 10, 16)
	if err != nil {
		return e
	}
	detail, err := connectproto.NewErrorDetail(&cajunv1.ExceededLimit{RetryAfterMillis: uint32(seconds * 1000)})
	if err != nil {
		return e
	}
	return e.WithDetail(detail)
}
