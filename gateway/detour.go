package gateway

import (
	"bytes"
	"context"
	"errors"
	"net/http"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/effect"
)

// Detour makes a call in another way, after the interceptors and the authorizer have accepted it. It is for package mcp, and may change
// in every release.
type Detour struct {
	Via string
	// Call returns the reply, or nil without one. Its errors are those of calls.
	Call func(context.Context, DetouredCall) (proto.Message, error)
}

// DetouredCall is the call that a Detour gets.
type DetouredCall struct {
	effect.Call
	// Authorized is what the authorizer has accepted.
	Authorized Request
	// ForClient returns what the client may see of an effect.
	ForClient func(*cajun.Effect) *cajun.Effect
}

func (c *caller) serveDetour(ctx context.Context, in *inbound, call effect.Call, stream connect.ServerStream) error {
	known := make(map[[2]string]effect.Access)
	access := func(kind, key string) effect.Access {
		if _, ok := known[[2]string{kind, key}]; !ok {
			known[[2]string{kind, key}] = c.access(ctx, in.asking(kind, ReadState, key))
		}
		return known[[2]string{kind, key}]
	}
	reply, err := in.detour.Call(ctx, DetouredCall{Call: call, Authorized: in.asking(string(call.Kind.Descriptor().FullName()), in.method, call.Key),
		ForClient: func(e *cajun.Effect) *cajun.Effect { return effect.ForClient(e, access) }})
	if e := new(connect.Error); errors.Is(err, cajun.ErrNoPreview) && errors.As(err, &e) {
		return withOutcome(connect.NewError(e.Code(), e.Message()), cajunv1.Outcome_OUTCOME_NOT_COMMITTED) // it names only methods
	}
	if err != nil {
		return publicError(err)
	}
	if reply == nil {
		reply = dynamicpb.NewMessage(call.Method.Descriptor().Output())
	}
	return send(stream, reply)
}

// access returns what a client may know about an actor.
func (c *caller) access(ctx context.Context, r Request) effect.Access {
	if kind, err := c.node.Kind(ctx, r.Kind); err != nil || reserved(r.Kind) || isInternal(kind, kind.Descriptor()) {
		return effect.Nothing
	}
	if _, err := authorize(ctx, c.config.authorize, r); err != nil {
		return effect.Name
	}
	return effect.Everything
}

// recorded is a response in memory.
type recorded struct {
	bytes.Buffer
	header http.Header
	status int
}

func (r *recorded) Header() http.Header    { return r.header }
func (r *recorded) WriteHeader(status int) { r.status = status }

// record serves a request with JSON, which it changes, and returns the response.
func record(h *handler, r *http.Request, a address, d Detour) *recorded {
	got := &recorded{header: make(http.Header), status: http.StatusOK}
	r.Header.Del("Accept-Encoding")
	t := newTransfer(got, r, h.config.transferTimeout)
	defer t.end()
	h.serve(t, r, a, d)
	return got
}
