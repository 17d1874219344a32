package gateway

import (
	"context"
	"errors"
	"net/http"
	"sync"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connecthttp"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/schema"
)

// compressMin is the minimum size of a compressed reply, in bytes.
const compressMin = 1 << 10

// routes collects the procedures that Connect mounts.
type routes map[string]http.Handler

// Handle implements connecthttp.ServeMux.
func (r routes) Handle(pattern string, h http.Handler) { r[pattern] = h }

// mount adds all procedures of a server.
func (ks *kindServers) mount(r routes, server *connect.Server, binary, json connect.Codec) {
	ks.mountWith(r, server, binary, json, ks.gzip)
}

func (ks *kindServers) mountWith(r routes, server *connect.Server, binary, json connect.Codec, gzip connect.Compressor) {
	connecthttp.Mount(r, server, connecthttp.WithCodecs(binary, json), connecthttp.WithCompressors(gzip),
		connecthttp.WithReadMaxBytes(ks.caller.config.maxMessage), connecthttp.WithCompressMinBytes(compressMin))
}

// kindServer serves one kind with its current schema.
type kindServer struct {
	kind *schema.Kind
	// internal is true if the gateway hides the kind.
	internal bool
	routes   routes
	// procedures is the server behind routes, and json its codec. Watches call it without HTTP.
	procedures *connect.Server
	json       kindJSON
	// eventJSON is the codec for the events of streams.
	eventJSON *eventJSON
	// files returns the files of the schema, for reflection.
	files func() *protoregistry.Files
}

// methodName returns the name in the proto file of the method with a name or an alias.
func (s *kindServer) methodName(name string) string {
	if m, ok := s.kind.Method(name); ok {
		return string(m.Descriptor().Name())
	}
	return name
}

// decode decodes a request that Connect does not read, and adds its memory to a charge.
func (s *kindServer) decode(charge *budget.Charge, data []byte, isBinary bool, to any) error {
	m, ok := to.(proto.Message)
	var err error
	switch {
	case !ok:
		err = connectproto.ErrNotProtoMessage
	case isBinary:
		err = input.UnmarshalBinary(charge, s.kind.Types().AtHand(), data, m.ProtoReflect().Descriptor(), m)
	default:
		err = input.UnmarshalJSON(charge, s.json.UnmarshalOptions, data, m)
	}

	if err == nil {
		return nil
	}
	if refusal := input.Refusal(err); refusal != nil {
		return refusal
	}
	return connect.Errorf(connect.CodeInvalidArgument, "unmarshal message: %v", err)
}

// kindServers creates and keeps the servers of the kinds that clients call.
type kindServers struct {
	caller caller
	gzip   connect.Compressor
	forms  *eventForms

	mu sync.Mutex
	// byName has at most one entry per name and alias of the cluster's kinds.
	byName map[string]*kindServer
}

// server returns the server of the kind with this name. It creates a new server after the
// schema of the kind has changed.
func (ks *kindServers) server(ctx context.Context, name string) (*kindServer, error) {
	kind, err := ks.caller.node.Kind(ctx, name)
	if err != nil {
		return nil, ks.unknown(name, err)
	}
	ks.mu.Lock()
	defer ks.mu.Unlock()
	d := ks.byName[name]
	if d == nil || d.kind != kind {
		d = ks.newServer(kind)
		ks.byName[name] = d
	}
	if d.internal {
		return nil, noService(name)
	}
	return d, nil
}

// method returns a public method and its server. It replaces an alias in the address with the method's name.
func (ks *kindServers) method(ctx context.Context, a *address) (*kindServer, *schema.Method, error) {
	server, err := ks.server(ctx, a.service)
	if err != nil {
		return nil, nil, err
	}

	asked := *a
	a.method = server.methodName(a.method)
	m, ok := server.kind.Method(a.method)
	if !ok || server.routes[a.procedure()] == nil {
		return nil, nil, noMethod(asked)
	}
	return server, m, nil
}

// errNoService is the cause of the errors of noService.
var errNoService = errors.New("gateway: no such service")

// noService returns the error of a call to an unknown service.
func noService(name string) error {
	if prefix := "/" + name + "/"; prefix == actorsPrefix || prefix == keysPrefix { // the path ends after the key
		return noSuchPath()
	}
	return withOutcome(connect.Errorf(connect.CodeUnimplemented, "the service %s does not exist", name),
		cajunv1.Outcome_OUTCOME_NOT_EXECUTED).WithCause(errNoService)
}

// noMethod returns the error of a call to an unknown method.
func noMethod(a address) error {
	return refuse(connect.CodeUnimplemented, "the service %s has no method %s", a.service, a.method)
}

// unknown returns the error for a kind that cannot be served, and deletes its server.
func (ks *kindServers) unknown(name string, err error) error {
	var e *connect.Error
	if !errors.As(err, &e) {
		return publicError(err)
	}
	switch e.Code() {
	case connect.CodeNotFound:
		return noService(name)
	case connect.CodeUnavailable:
		ks.mu.Lock()
		defer ks.mu.Unlock()
		if d := ks.byName[name]; (d != nil && d.internal) || knownInternal(protoreflect.FullName(name)) {
			return noService(name)
		}
		delete(ks.byName, name)
		ks.caller.config.logger.Debug("a kind cannot be served now", "kind", name, "error", err)
		return notExecuted(connect.Errorf(connect.CodeUnavailable, "no node hosts %s now", name))
	}
	ks.caller.config.logger.Debug("a kind cannot be served", "kind", name, "error", err)
	return publicError(err)
}

// newServer creates the procedures of a kind.
func (ks *kindServers) newServer(kind *schema.Kind) *kindServer {
	c := &ks.caller
	d := &kindServer{kind: kind, internal: isInternal(kind, kind.Descriptor()), routes: routes{},
		files: sync.OnceValue(func() *protoregistry.Files {
			files, err := publicFiles(kind)
			if err != nil {
				c.config.logger.Error("reflection cannot describe a kind, because its schema is invalid without the "+
					"internal methods", "kind", kind.Name(), "error", err)
				return new(protoregistry.Files)
			}
			return files
		})}
	if d.internal {
		return d
	}
	server := connect.NewServer(interceptors(c.config.logger, c.config.interceptors)...)
	var streams []string
	for _, m := range publicMethods(kind) {
		spec := specOf(kind.Name(), m.Descriptor())
		if m.Streams() {
			streams = append(streams, spec.Procedure)
		}
		server.Register(connect.Method{Spec: spec,
			Handler: func(ctx context.Context, _ connect.Spec, stream connect.ServerStream) error {
				return c.serve(ctx, kind, m, stream)
			}})
	}
	d.procedures, d.json = server, jsonCodec(kind.Types())
	binary := input.NewBinaryCodec(kind.Types().AtHand())
	ks.mount(d.routes, server, binary, d.json)

	d.eventJSON = &eventJSON{d.json, ks.forms}
	sharing := routes{}
	ks.mountWith(sharing, server, eventBinary{binary}, d.eventJSON, &eventCompressor{ks.gzip, ks.forms})
	for _, procedure := range streams {
		d.routes[procedure] = sharing[procedure]
	}
	return d
}

// specOf returns the description of a method for Connect.
func specOf(service string, m protoreflect.MethodDescriptor) connect.Spec {
	spec := connect.Spec{Schema: m, Procedure: "/" + service + "/" + string(m.Name())}
	if m.IsStreamingServer() {
		spec.StreamType |= connect.StreamTypeServer
	}
	if options, _ := m.Options().(*descriptorpb.MethodOptions); options.GetIdempotencyLevel() == descriptorpb.MethodOptions_NO_SIDE_EFFECTS {
		spec.IdempotencyLevel = connect.IdempotencyNoSideEffects
	}
	return spec
}
