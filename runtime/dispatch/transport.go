package dispatch

import (
	"context"
	"errors"
	"io"
	"strings"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
)

// IdempotencyKeyHeader is the request header with the idempotency key of a call. ReplayedHeader is
// a response header. It is "true" if the response was stored for an earlier call with the same key.
const (
	IdempotencyKeyHeader = "Idempotency-Key"
	ReplayedHeader       = "Idempotency-Replayed"
)

// NewTransport returns a transport that calls one actor through from, without HTTP. Pass it to
// connect.NewClient with any client that is generated for Connect v2. It is safe for concurrent
// use.
//
// Errors, outcomes (OutcomeOf), deadlines, cancellation and the options in the context (WithLevel,
// WithIdempotencyKey, WithHeader) work as for a Pid. In a handler, such a call is a nested one. The
// request's headers reach the handler in the same way as headers of WithHeader. Their names are in
// lower case, and several values of one name are joined by ", ". The header Idempotency-Key works
// like WithIdempotencyKey, and does not reach the handler. A reply that was stored for an earlier call has
// the response header Idempotency-Replayed.
//
// A server stream opens when the client has sent its request. Close it or end its context to free
// it. Services that are not actors are refused with NotFound, and methods with a stream of requests
// with Unimplemented.
func NewTransport(from Caller, key string) connect.Transport {
	return &transport{from: from, key: key}
}

type transport struct {
	from Caller
	key  string
	// specs caches the descriptions of the called methods.
	mu    sync.Mutex
	specs map[procedure]*rpc.Method
}

// procedure is a method with the message types that a client uses. They are nil until the client has sent its request.
type procedure struct {
	desc           protoreflect.MethodDescriptor
	request, reply protoreflect.MessageType
}

// maxProcedures bounds the cache of a transport.
const maxProcedures = 1024

// cached returns the description of a procedure, which it creates with the function describe if necessary. Package
// dispatch remembers the owners of actors per description, so equal calls must have the same one.
func (t *transport) cached(p procedure, describe func() *rpc.Method) *rpc.Method {
	t.mu.Lock()
	defer t.mu.Unlock()
	m := t.specs[p]
	if m == nil {
		m = describe()
		if t.specs == nil || len(t.specs) >= maxProcedures {
			t.specs = make(map[procedure]*rpc.Method)
		}
		t.specs[p] = m
	}
	return m
}

// typed returns the description of a method with the message types of the client. reply is nil for a stream.
func (t *transport) typed(m *rpc.Method, desc protoreflect.MethodDescriptor, request, reply proto.Message) *rpc.Method {
	p := procedure{desc: desc, request: request.ProtoReflect().Type()}
	if reply != nil {
		p.reply = reply.ProtoReflect().Type()
	}
	return t.cached(p, func() *rpc.Method {
		own := *m
		own.Request = rpc.FixedType(p.request)
		if p.reply != nil {
			own.Reply = rpc.FixedType(p.reply)
		}
		return &own
	})
}

// NewClientStream implements connect.Transport.
func (t *transport) NewClientStream(ctx context.Context, spec connect.Spec) (connect.ClientStream, error) {
	method, fail := t.method(spec)
	if fail != nil {
		return nil, fail.Err()
	}
	info, ok := connect.CallInfoForClientContext(ctx)
	if ok {
		info.Spec = spec
		info.Protocol = "cajun"
		info.Codec = connect.CodecNameProto
	}

	desc, _ := spec.Schema.(protoreflect.MethodDescriptor) // method has checked it
	call := &unaryStream{ctx: ctx, transport: t, spec: method, desc: desc, info: info}
	if method.Streams {
		var end context.CancelFunc
		call.ctx, end = context.WithCancel(ctx)
		return &eventStream{unaryStream: call, end: end}, nil
	}
	return call, nil
}

// method returns the description of a procedure's method.
func (t *transport) method(spec connect.Spec) (*rpc.Method, *rpc.Failure) {
	desc, ok := spec.Schema.(protoreflect.MethodDescriptor)
	if !ok {
		return nil, rpc.Refuse(connect.CodeInvalidArgument,
			"the call of %s has no proto schema: use a client that protoc-gen-connect-go has generated", spec.Procedure)
	}
	if desc.IsStreamingClient() {
		return nil, rpc.Refuse(connect.CodeUnimplemented, "%s takes a stream of requests, which actors do not support",
			spec.Procedure)
	}
	if desc.IsStreamingServer() != (spec.StreamType == connect.StreamTypeServer) {
		return nil, rpc.Refuse(connect.CodeUnimplemented,
			"the client calls %s as a %v method, but its schema says otherwise: "+
				"generate the client again", spec.Procedure, spec.StreamType)
	}

	t.mu.Lock()
	known := t.specs[procedure{desc: desc}]
	t.mu.Unlock()
	if known != nil {
		return known, nil
	}

	service, ok := desc.Parent().(protoreflect.ServiceDescriptor)
	if !ok {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the schema of %s belongs to no service", spec.Procedure)
	}
	kind, ok := rpc.DescribeKind(service, string(service.FullName()))
	if !ok {
		return nil, rpc.Refuse(connect.CodeNotFound, "the service %s is not an actor: add the option (cajun.v1.durable_actor) or (cajun.v1.actor) to it",
			service.FullName())
	}
	return t.cached(procedure{desc: desc}, func() *rpc.Method {
		method := rpc.DescribeMethod(kind, desc)
		method.Reply = rpc.FixedType(knownType(desc.Output()))
		return &method
	}), nil
}

// knownType returns the generated type of a message, or a dynamic one if the program has no
// generated type.
func knownType(message protoreflect.MessageDescriptor) protoreflect.MessageType {
	if t, err := protoregistry.GlobalTypes.FindMessageByName(message.FullName()); err == nil && t.Descriptor() == message {
		return t
	}
	return dynamicpb.NewMessageType(message)
}

// unaryStream is one call with one reply. The call is made when the client asks for the reply,
// because that shows which message type the client uses.
type unaryStream struct {
	ctx       context.Context
	transport *transport
	spec      *rpc.Method
	desc      protoreflect.MethodDescriptor
	info      *connect.CallInfo

	mu       sync.Mutex
	request  proto.Message
	sent     chan struct{} // closed when the request is there; nil if nobody waits
	closed   bool
	received bool
}

// SendHeaders implements connect.ClientStream. The headers are sent with the request.
func (s *unaryStream) SendHeaders() error { return nil }

// Send implements connect.ClientStream.
func (s *unaryStream) Send(msg any) error {
	req, ok := msg.(proto.Message)
	if !ok {
		return rpc.Refuse(connect.CodeInvalidArgument, "the request of %s is a %T and not a proto message", s.spec.Path(),
			msg).Err()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	switch {
	case s.closed:
		return io.EOF
	case s.request != nil:
		return rpc.Refuse(connect.CodeInternal, "%s takes only one request, and the client has sent two", s.spec.Path()).Err()
	}
	s.request = req
	s.wake()
	return nil
}

// CloseSend implements connect.ClientStream.
func (s *unaryStream) CloseSend() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.closed = true
	s.wake()
	return nil
}

// Close implements connect.ClientStream. A running call continues until its context ends.
func (s *unaryStream) Close() error { return s.CloseSend() }

// wake wakes the goroutine that waits for the request. The caller holds s.mu.
func (s *unaryStream) wake() {
	invariant.Held(&s.mu)

	if s.sent != nil {
		close(s.sent)
		s.sent = nil
	}
}

// Receive implements connect.ClientStream. It makes the call.
func (s *unaryStream) Receive(msg any) error {
	if s.received {
		return io.EOF
	}
	s.received = true
	reply, ok := msg.(proto.Message)
	if !ok {
		return rpc.Refuse(connect.CodeInvalidArgument,
			"the reply of %s cannot be read into a %T, which is not a proto message", s.spec.Path(), msg).Err()
	}
	req, err := s.await()
	if err != nil {
		return err
	}
	spec := s.transport.typed(s.spec, s.desc, req, reply)

	replayed := false
	ctx := NoteReplay(s.options(), &replayed)
	got, err := NewPid(s.transport.from, spec.Kind, s.transport.key).Invoke(ctx, spec, req)
	err = rpc.ForConnectClient(err)
	if replayed && s.info != nil {
		s.info.ResponseHeader().Set(ReplayedHeader, "true")
	}
	if err != nil {
		return err
	}

	if got == nil {
		got = new(emptypb.Empty) // one-way methods have no reply
	}
	return copyMessage(reply, got)
}

// await waits for the request.
func (s *unaryStream) await() (proto.Message, error) {
	s.mu.Lock()
	for s.request == nil && !s.closed {
		sent := make(chan struct{})
		s.sent = sent
		s.mu.Unlock()
		select {
		case <-sent:
		case <-s.ctx.Done():
			return nil, rpc.Interrupted(rpc.CauseOf(s.ctx), guarantee.NotExecuted, "before the request was sent").Err()
		}
		s.mu.Lock()
	}
	defer s.mu.Unlock()
	if s.request == nil {
		return nil, rpc.Refuse(connect.CodeInvalidArgument, "the call of %s was closed before its request was sent",
			s.spec.Path()).WithCause(errors.New("no request")).Err()
	}
	return s.request, nil
}

// options returns the context of the call with the request's headers.
func (s *unaryStream) options() context.Context {
	if s.info == nil || s.info.RequestHeader().Len() == 0 {
		return s.ctx
	}
	o := callOptionsFrom(s.ctx)
	headers := make(map[string]string, len(o.headers)+s.info.RequestHeader().Len())
	for name, values := range s.info.RequestHeader().All() {
		if name == IdempotencyKeyHeader {
			if o.key == nil && len(values) > 0 {
				o.key = &callKey{key: values[0]}
			}
			continue
		}
		headers[strings.ToLower(name)] = rpc.ValidText(strings.Join(values, ", "))
	}
	for name, value := range o.headers {
		headers[name] = value
	}
	o.headers = headers
	return o.in(s.ctx)
}

// eventStream is one call that replies with a stream. The call is made when the client has sent its
// request, so that the client gets all later events.
type eventStream struct {
	*unaryStream
	// end ends the context of the call, so that Close does not wait until the actor opens the stream.
	end     context.CancelFunc
	opening sync.Once
	reader  *stream.Reader
	err     error // the reason without a reader, or the end of the stream
}

// CloseSend implements connect.ClientStream.
func (s *eventStream) CloseSend() error {
	err := s.unaryStream.CloseSend()
	s.mu.Lock()
	sent := s.request != nil
	s.mu.Unlock()
	if sent {
		s.opening.Do(s.open)
	}
	return err
}

// open makes the call.
func (s *eventStream) open() {
	req, err := s.await()
	if err != nil {
		s.err = err
		return
	}
	spec := s.transport.typed(s.spec, s.desc, req, nil)
	pid := NewPid(s.transport.from, spec.Kind, s.transport.key)
	s.reader, s.err = openStream(s.options(), pid, spec, req)
	s.err = rpc.ForConnectClient(s.err)
	if s.err != nil {
		s.end()
	}
}

// Receive implements connect.ClientStream.
func (s *eventStream) Receive(msg any) error {
	to, ok := msg.(proto.Message)
	if !ok {
		return rpc.Refuse(connect.CodeInvalidArgument,
			"an event of %s cannot be read into a %T, which is not a proto message", s.spec.Path(), msg).Err()
	}
	s.opening.Do(s.open)
	if s.err != nil {
		return s.err
	}

	event, fail := s.reader.Next()
	switch {
	case fail != nil:
		s.err = rpc.ForConnectClient(rpc.CallerError(s.ctx, time.Time{}, fail.Err()))
	case event == nil:
		s.err = io.EOF
	default:
		return copyMessage(to, event)
	}
	s.reader.Close()
	s.end()
	return s.err
}

// Close implements connect.ClientStream.
func (s *eventStream) Close() error {
	err := s.unaryStream.CloseSend()
	s.end()
	s.opening.Do(func() {
		s.err = rpc.Interrupted(context.Canceled, guarantee.NotExecuted, "before the stream was opened").Err()
	})
	if s.reader != nil {
		s.reader.Fail(rpc.Interrupted(context.Canceled, guarantee.MaybeExecuted, "while the stream was open"))
		s.reader.Close()
	}
	return err
}

// copyMessage makes to equal to from. The Go types of the messages can differ. proto.Merge would turn -0.0 into 0.0.
func copyMessage(to, from proto.Message) error {
	if err := rpc.Recode(to, from); err != nil {
		return rpc.UnreadableReply(err).Err()
	}
	return nil
}
