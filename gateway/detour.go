package gateway

import (
	"context"
	"errors"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/effect"
	"github.com/cajun-go/cajun/internal/extend"
)

func (c *caller) serveDetour(ctx context.Context, in *inbound, call effect.Proposal, stream connect.ServerStream) error {
	known := make(map[[2]string]effect.Access)
	access := func(kind, key string) effect.Access {
		if _, ok := known[[2]string{kind, key}]; !ok {
			known[[2]string{kind, key}] = c.access(ctx, in.asking(kind, ReadState, key))
		}
		return known[[2]string{kind, key}]
	}
	reply, err := in.detour.Call(ctx, extend.DetouredCall{Proposal: call,
		Authorized: in.asking(string(call.Kind.Descriptor().FullName()), in.method, call.Key),
		ForClient:  func(e *cajun.Effect) *cajun.Effect { return effect.ForClient(e, access) }})
	if e := new(connect.Error); errors.Is(err, cajun.ErrNoPreview) && errors.As(err, &e) {
		return withOutcome(connect.NewError(e.Code(), e.Message()), cajunv1.Outcome_OUTCOME_NOT_COMMITTED) // it names only methods
	}
	if err != nil {
		return publicError(err)
	}
	if reply == nil {
		reply = noReply(call.Method.Descriptor().Output())
	}
	return send(stream, reply)
}

// noReply returns what interceptors see of a call that has no reply yet.
func noReply(d protoreflect.MessageDescriptor) proto.Message {
	m := dynamicpb.NewMessage(d)
	if _, err := protojson.Marshal(m); err != nil { // for example, because it has required fields
		return new(emptypb.Empty)
	}
	return m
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
