package cajun

import (
	"context"
	"iter"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// DynamicKind is an actor type that is known only by its descriptor. Programs without its generated code, such as gateways, use it to call
// actors. [Node.Kind] returns it. It is immutable.
type DynamicKind schema.Kind

// Name returns the full name that was passed to [Node.Kind]. It can be an alias.
func (k *DynamicKind) Name() string { return (*schema.Kind)(k).Name() }

// Descriptor returns the descriptor of the service. Its name differs from Name if Name is an alias.
func (k *DynamicKind) Descriptor() protoreflect.ServiceDescriptor {
	return (*schema.Kind)(k).Descriptor()
}

// Types returns the message types of the actor type. It returns nil if they are the generated types, which is the case if this node hosts
// the actor type and no other host has a newer version.
func (k *DynamicKind) Types() *dynamicpb.Types { return (*schema.Kind)(k).Types().Schema() }

// Method returns the method with this name, and whether it exists.
func (k *DynamicKind) Method(name string) (*DynamicMethod, bool) {
	m, ok := (*schema.Kind)(k).Method(name)
	return (*DynamicMethod)(m), ok
}

// DynamicMethod is a method of a [DynamicKind]. It is immutable.
type DynamicMethod schema.Method

// Reply is the result of [DynamicMethod.Call]. The fields are:
//
//	Message  proto.Message // the reply, or nil after an error
//	Replayed bool          // the reply or the error was recorded for an earlier call with the same idempotency key
//
// Message is an Empty for a one-way method. It is also an Empty, with the reply as its unknown fields, if [DynamicMethod.NewRequest] has
// returned one.
type Reply = schema.Reply

// Descriptor returns the descriptor of the method.
func (m *DynamicMethod) Descriptor() protoreflect.MethodDescriptor {
	return (*schema.Method)(m).Descriptor()
}

// OneWay reports whether the method is one-way.
func (m *DynamicMethod) OneWay() bool { return (*schema.Method)(m).OneWay() }

// Streams reports whether the method replies with a stream of events.
func (m *DynamicMethod) Streams() bool { return (*schema.Method)(m).Streams() }

// NoSideEffects reports whether the method has the option NO_SIDE_EFFECTS.
func (m *DynamicMethod) NoSideEffects() bool { return (*schema.Method)(m).NoSideEffects() }

// Level returns the delivery level of calls through the node. A caller can raise it with [WithLevel].
func (m *DynamicMethod) Level(n *Node) guarantee.Level {
	return (*schema.Method)(m).Level(n.engine())
}

// NewRequest returns an empty message to decode a request into. With binary, the request must be in protobuf's binary form. If this program
// does not have the generated types, the message is then an Empty, which keeps the request as unknown fields. That costs a fraction of the
// CPU time of a dynamic message.
func (m *DynamicMethod) NewRequest(binary bool) proto.Message {
	return (*schema.Method)(m).NewRequest(binary)
}

// Key returns the actor's key from the request's key field, and whether the field is set. The request must come from
// NewRequest.
func (m *DynamicMethod) Key(req proto.Message) (string, bool) { return (*schema.Method)(m).Key(req) }

// KeyField returns the request's field with the actor's key, or nil if no field has the option.
func (m *DynamicMethod) KeyField() protoreflect.FieldDescriptor {
	return (*schema.Method)(m).KeyField()
}

// Call calls the method of the actor with this key. The request must come from NewRequest, and must not be used
// afterwards. Errors, deadlines, cancellation and the options in the context work as for a generated Pid.
func (m *DynamicMethod) Call(ctx context.Context, from Caller, key string, req proto.Message) (Reply, error) {
	reply, err := (*schema.Method)(m).Call(ctx, engineOf(from), key, req)
	return reply, rpc.ForProgram(err)
}

// Open is Call for a method that replies with a stream. The events have the same form as the request.
func (m *DynamicMethod) Open(ctx context.Context, from Caller, key string, req proto.Message) (iter.Seq2[proto.Message,
	error], error) {
	events, err := (*schema.Method)(m).Open(ctx, engineOf(from), key, req)
	if err != nil {
		return nil, rpc.ForProgram(err)
	}
	return typed[proto.Message](events), nil
}

// Watch is [Watch] for the method of the actor with this key. The request must come from NewRequest. The replies have the same form as
// the request.
func (m *DynamicMethod) Watch(ctx context.Context, from Caller, key string, req proto.Message) iter.Seq2[proto.Message, error] {
	read, err := (*schema.Method)(m).ReadOf(engineOf(from), key, req)
	return typed[proto.Message](follow(ctx, read, err))
}

const (
	// IdempotencyKeyHeader is the request header that has the same effect as [WithIdempotencyKey].
	IdempotencyKeyHeader = "Idempotency-Key"
	// ReplayedHeader is a response header. Its value is "true" if an earlier call with the same key got
	// this reply.
	ReplayedHeader = "Idempotency-Replayed"
)

// NewTransport returns a transport with which clients generated by protoc-gen-connect-go call the actor with this key, without HTTP. Pass
// it to connect.NewClient. It is safe for concurrent use.
//
// Errors, outcomes, deadlines, cancellation, [WithLevel], [WithIdempotencyKey] and [WithHeader] work as they do for a Pid. In a handler,
// the call is part of the handler's transaction. Request headers reach the called handler as with [WithHeader]. Their names are lower case,
// and multiple values are joined by ", ". The header Idempotency-Key has the same effect as [WithIdempotencyKey].
//
// A server stream is open once the client has sent its request. To release it, close it or cancel the context. Calls fail with NotFound if
// the service is not an actor type, and with Unimplemented for a client-streaming method.
func NewTransport(from Caller, key string) connect.Transport {
	return dispatch.NewTransport(engineOf(from), key)
}
