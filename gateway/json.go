package gateway

import (
	"context"
	"io"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/runtime/protoiface"
	"google.golang.org/protobuf/types/known/wrapperspb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/schema"
)

// jsonCodec returns the JSON codec for the messages of a kind. A reply may contain an Any of a type
// that no node knows. The codec then writes the encoded message in base64 instead of an error,
// because the call has already taken effect.
func jsonCodec(types *schema.Types) kindJSON {
	codec := connectproto.NewJSONCodec(connectproto.WithTypeResolver(types))
	codec.MarshalOptions.Resolver = anyTypes{types}
	return kindJSON{input.JSONCodec{JSONCodec: codec}}
}

// kindJSON is the JSON codec of a kind. For tools, it also writes zero and false, because a model does not know that a missing field
// has these values.
type kindJSON struct{ input.JSONCodec }

// MarshalWrite implements connect.Codec.
func (c kindJSON) MarshalWrite(ctx context.Context, to io.Writer, m any) error {
	codec := *c.JSONCodec.JSONCodec
	if in, ok := ctx.Value(inboundKey{}).(*inbound); ok && in.detour.Via == ViaTool {
		codec.MarshalOptions.EmitDefaultValues = true
	}
	return codec.MarshalWrite(ctx, to, m)
}

// typed is a reply of one of the gateway's own services that contains messages of a kind.
type typed struct {
	proto.Message
	types *schema.Types
}

// typedJSON is the JSON codec of such services.
type typedJSON struct{ input.JSONCodec }

// MarshalWrite implements connect.Codec.
func (c typedJSON) MarshalWrite(ctx context.Context, to io.Writer, m any) error {
	if t, ok := m.(typed); ok {
		return jsonCodec(t.types).MarshalWrite(ctx, to, t.Message)
	}
	return c.JSONCodec.MarshalWrite(ctx, to, m)
}

// anyTypes finds a type for every name.
type anyTypes struct{ *schema.Types }

// FindMessageByURL implements protoregistry.MessageTypeResolver.
func (t anyTypes) FindMessageByURL(url string) (protoreflect.MessageType, error) {
	if typ, err := t.Types.FindMessageByURL(url); err == nil {
		return typ, nil
	}
	return opaqueType{(*wrapperspb.BytesValue)(nil).ProtoReflect().Type()}, nil
}

// opaqueType is the type of messages whose fields are unknown. Their JSON form is a
// google.protobuf.BytesValue with the encoded message.
type opaqueType struct{ protoreflect.MessageType }

// New implements protoreflect.MessageType.
func (t opaqueType) New() protoreflect.Message { return opaque{t.MessageType.New()} }

type opaque struct{ protoreflect.Message }

// Interface implements protoreflect.Message.
func (m opaque) Interface() protoreflect.ProtoMessage { return m }

// ProtoReflect implements proto.Message.
func (m opaque) ProtoReflect() protoreflect.Message { return m }

// ProtoMethods implements protoreflect.Message. Unmarshal stores the encoded message unchanged.
func (m opaque) ProtoMethods() *protoiface.Methods {
	return &protoiface.Methods{Unmarshal: func(in protoiface.UnmarshalInput) (protoiface.UnmarshalOutput, error) {
		m.Set(m.Descriptor().Fields().ByNumber(1), protoreflect.ValueOfBytes(append([]byte(nil), in.Buf...)))
		return protoiface.UnmarshalOutput{Flags: protoiface.UnmarshalInitialized}, nil
	}}
}

// send sends a reply or an event. An error means that the call was executed, but the reply was not
// sent. For example, JSON cannot represent every timestamp.
func send(stream connect.ServerStream, m any) error {
	err := stream.Send(m)
	if err == nil {
		return nil
	}
	return withOutcome(connect.Errorf(connect.CodeInternal,
		"the call was executed, but its reply cannot be sent: %v; binary messages support all values", err),
		cajunv1.Outcome_OUTCOME_MAYBE_EXECUTED).WithCause(err)
}
