package gateway

import (
	"context"
	"net/http"
	"sync/atomic"

	"connectrpc.com/connect/v2"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/extend"
)

// inbound is the HTTP request of a call.
type inbound struct {
	address
	request  *http.Request
	response *response
	detour   extend.Detour
	// pass is set if the call is for a watch.
	pass *pass
	// opened is called when the actor has opened the stream. It may be nil.
	opened func()
	// headers has the headers frame that was the latest when a socket got the call. It is nil over HTTP.
	headers *headersFrame
	// noCallStatus leaves the CallStatus out of errors.
	noCallStatus bool
	// calledNext reports whether the user's interceptors have passed the call on. nextError is the
	// error that they got then.
	calledNext atomic.Bool
	nextError  atomic.Pointer[error]
}

// outcomeWithoutReply returns the outcome of a call that failed outside of the actor.
func (in *inbound) outcomeWithoutReply() cajunv1.Outcome {
	if in.calledNext.Load() {
		return cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED
	}
	return cajunv1.Outcome_OUTCOME_NOT_EXECUTED
}

type inboundKey struct{}

func inboundFrom(ctx context.Context) (*inbound, error) {
	in, ok := ctx.Value(inboundKey{}).(*inbound)
	if !ok {
		return nil, refuse(connect.CodeInternal,
			"an interceptor has replaced the context of the request: derive the new context from the one that the interceptor "+
				"got")
	}
	return in, nil
}

// asking returns the question whether the client may call a method of an actor.
func (in *inbound) asking(kind, method, key string) Request {
	return Request{Kind: kind, Method: method, Key: key, Via: in.detour.Via, Header: in.request.Header, PeerAddr: in.request.RemoteAddr, TLS: in.request.TLS}
}
