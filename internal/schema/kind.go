package schema

import (
	"context"
	"iter"
	"slices"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"
	"google.golang.org/protobuf/types/known/emptypb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/cluster/declared"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// Kind is a kind that is known by its descriptor. Gateways and other programs without its
// generated code use it to call actors. Registry.Kind returns it. It is immutable.
type Kind struct {
	name     string
	service  protoreflect.ServiceDescriptor
	methods  map[string]*Method
	types    *Types
	comments map[string]string
	// internal has the sorted full names of everything that live nodes declare as internal.
	internal []string
	// hosted has all names of the methods. It is nil if no host tells them.
	hosted *statev1.ServiceSchema
}

// Name returns the full name by which Registry.Kind has found the kind. It can be an alias.
func (k *Kind) Name() string { return k.name }

// Descriptor returns the descriptor of the service. Its name differs from Name if Name is an alias.
func (k *Kind) Descriptor() protoreflect.ServiceDescriptor { return k.service }

// Types returns the types that are necessary to convert the kind's messages from and to JSON.
func (k *Kind) Types() *Types { return k.types }

// Comment returns the comment of the service, of a method or of a field of a request in the proto file, or "".
func (k *Kind) Comment(d protoreflect.Descriptor) string { return k.comments[string(d.FullName())] }

// HasState reports whether the actors have a stored state.
func (k *Kind) HasState() bool { return rpc.OptionsOf(k.service).GetState() != "" }

// Method returns the method with this name or alias, and whether it exists.
func (k *Kind) Method(name string) (*Method, bool) {
	if m, ok := k.methods[name]; ok {
		return m, true
	}
	for _, other := range declared.MethodIn(k.hosted, name).GetNames() {
		if m, ok := k.methods[other]; ok {
			return m, true
		}
	}
	return nil, false
}

// Aliases returns the other names under which Method finds a method.
func (k *Kind) Aliases(m *Method) []string {
	names := slices.Clone(declared.MethodIn(k.hosted, m.spec.Name).GetNames())
	return slices.DeleteFunc(names, func(name string) bool { return name == m.spec.Name })
}

// Methods returns the methods in the order of the proto file.
func (k *Kind) Methods() (all []*Method) {
	for i := range k.service.Methods().Len() {
		if m, ok := k.methods[string(k.service.Methods().Get(i).Name())]; ok {
			all = append(all, m)
		}
	}
	return all
}

// Method is a method that is known by its descriptor. It is immutable.
type Method struct {
	desc protoreflect.MethodDescriptor
	// spec has the types of the messages. raw is for requests that are only known in encoded form. It
	// is nil if the types are generated ones.
	spec, raw *rpc.Method
	keyField  protoreflect.FieldDescriptor
}

// Descriptor returns the descriptor of the method.
func (m *Method) Descriptor() protoreflect.MethodDescriptor { return m.desc }

// Spec returns the description of the method for its callers.
func (m *Method) Spec() *rpc.Method { return m.spec }

// SpecOf returns the description with which Call sends a request from NewRequest(binary).
func (m *Method) SpecOf(binary bool) *rpc.Method {
	if m.raw != nil && (binary || m.spec.Request() == (*emptypb.Empty)(nil).ProtoReflect().Type()) {
		return m.raw
	}
	return m.spec
}

// OneWay reports whether the method is one-way.
func (m *Method) OneWay() bool { return m.spec.OneWay }

// NoSideEffects reports whether the method has the option NO_SIDE_EFFECTS.
func (m *Method) NoSideEffects() bool { return m.spec.Options.NoSideEffects }

// Level returns the delivery level of calls through d. A caller can raise it with cajun.WithLevel.
func (m *Method) Level(from dispatch.Caller) guarantee.Level {
	return m.spec.Declared(dispatch.Of(from).Delivery)
}

// NewRequest returns an empty message to decode a request into. With binary, the request must be in
// protobuf's binary form. If the types are not generated ones, the message is then an Empty, which
// keeps the request as unknown fields. That costs a small part of the CPU time of a dynamic
// message.
func (m *Method) NewRequest(binary bool) proto.Message {
	if binary && m.raw != nil {
		return new(emptypb.Empty)
	}
	return m.spec.Request().New().Interface()
}

// Key returns the actor's key from the request's key field, and whether the field is set. The
// request must come from NewRequest.
func (m *Method) Key(req proto.Message) (string, bool) {
	if m.keyField == nil {
		return "", false
	}
	return rpc.KeyIn(m.keyField, req)
}

// KeyField returns the request's field with the actor's key, or nil if no field has the option.
func (m *Method) KeyField() protoreflect.FieldDescriptor { return m.keyField }

// Reply is the result of a call.
type Reply struct {
	// Message is the reply. It is an Empty if the request was one (see NewRequest) and for one-way
	// methods. It is nil after an error.
	Message proto.Message
	// Replayed is true if the reply or error was stored for an earlier call with the same key. See
	// cajun.WithIdempotencyKey.
	Replayed bool
}

// Call calls the method of the actor with this key through from. The request must come from
// NewRequest, and must not be used afterwards. Errors, deadlines, cancellation and the options in
// the context work as for a generated Pid.
func (m *Method) Call(ctx context.Context, from dispatch.Caller, key string, req proto.Message) (Reply, error) {
	spec, fail := m.specFor(req)
	if fail == nil && spec.Streams {
		fail = rpc.Refuse(connect.CodeUnimplemented, "%s replies with a stream: use Open", spec.Path())
	}
	if fail != nil {
		return Reply{}, fail.Err()
	}
	var reply Reply
	ctx = dispatch.NoteReplay(ctx, &reply.Replayed)
	message, err := dispatch.NewPid(from, spec.Kind, key).Invoke(ctx, spec, req)
	if err == nil && message == nil {
		message = new(emptypb.Empty) // the reply of a one-way method
	}
	if err == nil {
		reply.Message = message
	}
	return reply, err
}

// Open is Call for a method that replies with a stream. The events have the same form as the
// request.
func (m *Method) Open(
	ctx context.Context, from dispatch.Caller, key string, req proto.Message,
) (iter.Seq2[proto.Message, error], error) {
	spec, fail := m.streamSpecFor(req)
	if fail != nil {
		return nil, fail.Err()
	}
	return dispatch.NewPid(from, spec.Kind, key).Open(ctx, spec, req)
}

// OpenEncoded is Open for a caller that passes the events on.
func (m *Method) OpenEncoded(
	ctx context.Context, from dispatch.Caller, key string, req proto.Message,
) (iter.Seq2[stream.Encoded, error], error) {
	spec, fail := m.streamSpecFor(req)
	if fail != nil {
		return nil, fail.Err()
	}
	return dispatch.NewPid(from, spec.Kind, key).OpenEncoded(ctx, spec, req)
}

// streamSpecFor is specFor for a method that has to reply with a stream.
func (m *Method) streamSpecFor(req proto.Message) (*rpc.Method, *rpc.Failure) {
	spec, fail := m.specFor(req)
	if fail == nil && !spec.Streams {
		return nil, rpc.Refuse(connect.CodeUnimplemented, "%s does not reply with a stream: use Call", spec.Path())
	}
	return spec, fail
}

// ReadOf returns what dispatch.Watch needs to watch a call. The request must come from NewRequest.
func (m *Method) ReadOf(from dispatch.Caller, key string, req proto.Message) (dispatch.Read, error) {
	spec, fail := m.specFor(req)
	if fail != nil {
		return dispatch.Read{}, fail.Err()
	}
	next := dispatch.NextField(m.desc.Input(), m.desc.Output())
	return dispatch.Read{Pid: dispatch.NewPid(from, spec.Kind, key), Method: spec, Request: req, Next: next}, nil
}

// Streams reports whether the method replies with a stream of events.
func (m *Method) Streams() bool { return m.spec.Streams }

// specFor returns the description of the method that fits a request of NewRequest.
func (m *Method) specFor(req proto.Message) (*rpc.Method, *rpc.Failure) {
	if m.desc.IsStreamingClient() {
		return nil, rpc.Refuse(connect.CodeUnimplemented, "%s takes a stream of requests, which actors do not support",
			m.spec.Path())
	}
	if _, empty := req.(*emptypb.Empty); empty && m.raw != nil {
		return m.raw, nil
	}
	return m.spec, nil
}

// describeHosted returns the description of a kind that this node hosts.
func describeHosted(h Hosted, name string) (*Kind, *rpc.Failure) {
	generated := h.Spec()
	if generated.Schema == nil || *generated.Schema == nil {
		return nil, rpc.Refuse(connect.CodeUnimplemented,
			"the kind %s is hosted without a schema: generate its code with a plugin of this version", generated.Name)
	}
	service, ok := rpc.ServiceIn(*generated.Schema, generated.Name)
	if !ok {
		return nil, rpc.Refuse(connect.CodeInternal, "the schema of the kind %s does not declare it", generated.Name)
	}
	k := &Kind{name: name, service: service, methods: make(map[string]*Method), comments: generated.Comments}
	for i := range service.Methods().Len() {
		desc := service.Methods().Get(i)
		spec := h.Method(string(desc.Name()))
		if spec == nil || spec.Name != string(desc.Name()) {
			continue
		}
		if name != generated.Name {
			alias := *spec
			alias.Kind = &rpc.Kind{Name: name, Delivery: generated.Delivery}
			spec = &alias
		}
		k.methods[spec.Name] = &Method{desc: desc, spec: spec, keyField: rpc.KeyFieldOf(desc.Input())}
	}
	return k, nil
}

// describeRemote returns the description of a kind that other nodes host. Without interceptors, calls can be made
// without the types of their messages.
func (r *Registry) describeRemote(
	service protoreflect.ServiceDescriptor, d decoded, identity, name string,
) (*Kind, *rpc.Failure) {
	kind, ok := rpc.DescribeKind(service, name)
	if !ok {
		return nil, rpc.Refuse(connect.CodeNotFound, "the service %s is not an actor", service.FullName())
	}
	k := &Kind{name: name, service: service, methods: make(map[string]*Method),
		types: &Types{registry: r, identity: identity, schema: dynamicpb.NewTypes(d.files)}, comments: d.comments}
	for i := range service.Methods().Len() {
		desc := service.Methods().Get(i)
		spec := rpc.DescribeMethod(kind, desc)
		spec.Request, spec.Reply = rpc.FixedType(dynamicpb.NewMessageType(desc.Input())),
			rpc.FixedType(dynamicpb.NewMessageType(desc.Output()))
		m := &Method{desc: desc, spec: &spec, keyField: rpc.KeyFieldOf(desc.Input())}
		if !r.HasInterceptors {
			encoded := spec
			encoded.Request, encoded.Reply = rpc.TypeOf[*emptypb.Empty](), rpc.TypeOf[*emptypb.Empty]()
			encoded.Options.KeyField = 0
			encoded.RawKey = m.keyField
			m.raw = &encoded
		}
		k.methods[spec.Name] = m
	}
	return k, nil
}

// Internal reports whether a service or a method of the kind is internal, so that gateways must not
// serve it. It is internal if the schema or a live host declares that. So an old node that
// describes the kind during an upgrade makes nothing public.
func (k *Kind) Internal(d protoreflect.Descriptor) bool {
	isHidden := func(name string) bool {
		_, found := slices.BinarySearch(k.internal, string(d.FullName().Parent().Append(protoreflect.Name(name))))
		return found
	}
	_, isMethod := d.(protoreflect.MethodDescriptor)
	return isHidden(string(d.Name())) || rpc.DeclaresInternal(d) ||
		(isMethod && slices.ContainsFunc(declared.MethodIn(k.hosted, string(d.Name())).GetNames(), isHidden))
}

// withNames returns the kind with the names that live nodes declare as internal now, and with those of its methods. It returns
// the same value if they have not changed.
func (k *Kind) withNames(identity string, members *member.Snapshot) *Kind {
	if k == nil {
		return nil
	}
	var hidden []string
	for m := range members.All() {
		hidden = append(hidden, m.Internal...)
	}
	slices.Sort(hidden)
	hosted := members.Service(identity)
	hidden = slices.Compact(hidden)
	if slices.Equal(hidden, k.internal) && proto.Equal(hosted, k.hosted) {
		return k
	}
	changed := *k
	changed.internal = hidden
	changed.hosted = hosted
	return &changed
}
