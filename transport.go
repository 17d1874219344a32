package cajun

import (
	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/dispatch"
)

const (
	// IdempotencyKeyHeader is the request header that has the same effect as [WithIdempotencyKey].
	IdempotencyKeyHeader = "Idempotency-Key"
	// ReplayedHeader is a response header. Its value is "true" if an earlier call with the same key got
	// this reply.
	ReplayedHeader = "Idempotency-Replayed"
)

// NewTransport returns a transport for clients that protoc-gen-connect-go has generated. With it
// they call the actor with this key, without HTTP. Pass it to connect.NewClient. It is safe for concurrent use.
//
// Errors, outcomes, deadlines, cancel, and [WithLevel], [WithIdempotencyKey] and [WithHeader] work as in calls of
// a Pid. In a handler, the call belongs to the handler's transaction. Request headers reach the
// called handler as with [WithHeader]. Their names are in lower case, and several values of one name are joined by
// ", ". The header Idempotency-Key has the same effect as [WithIdempotencyKey].
//
// A server stream is open when the client has sent its request. To free it, close it or end the
// context. A service that is no actor gives a NotFound error. A method that takes a stream of requests gives
// an Unimplemented error.
func NewTransport(from Caller, key string) connect.Transport {
	return dispatch.NewTransport(engineOf(from), key)
}
