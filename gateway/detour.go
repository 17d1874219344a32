package gateway

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/effect"
)

func (c *caller) serveDetour(ctx context.Context, in *inbound, call effect.Proposal, stream connect.ServerStream) error {
	known := make(map[[2]string]effect.Access)
	access := func(kind, key string) effect.Access {
		if _, ok := known[[2]string{kind, key}]; !ok {
			known[[2]string{kind, key}] = c.access(ctx, in.asking(kind, ReadState, key))
		}
		return known[[2]string{kind, key}]
	}
	reply, err := in.detour.Call(ctx, DetouredCall{Proposal: call,
		Authorized: in.asking(string(call.Kind.Descriptor().FullName()), in.method, call.Key),
		ForClient:  func(e *cajun.Effect) *cajun.Effect { return effect.ForClient(e, access) }})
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
	if kind, err := c.node.Kind(ctx, r.Kind); err != nil || isHidden(kind) {
		return effect.Nothing
	}
	if _, err := authorize(ctx, c.config.authorize, r); err != nil {
		return effect.Name
	}
	return effect.Everything
}
