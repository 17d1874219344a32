package rpc

import (
	"cmp"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/protocopy"
	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/state"
)

// Defaults of what a kind declares.
const (
	DefaultIdleTimeout     = 60 * time.Second
	DefaultMailboxCapacity = 1024
	DefaultShards          = 1024
)

// Kind describes an actor kind as its proto service declares it. Generated code creates one per
// service. It is immutable after that. Zero fields stand for the defaults in
// cajun/v1/options.proto.
type Kind struct {
	// Name is the full name of the service.
	Name string
	// Aliases are other full names of the same actors.
	Aliases []string
	// MethodAliases has the earlier names of methods, by their present names.
	MethodAliases map[string][]string
	// Delivery is the level of methods that declare none.
	Delivery guarantee.Level
	// IdleTimeout is how long an unused actor stays in memory.
	IdleTimeout time.Duration
	// TTL is the time without a call after which the cluster deletes an actor, or 0 for never.
	TTL time.Duration
	// MailboxCapacity is how many messages may wait for one actor.
	MailboxCapacity int
	// Shards is the number of shards into which the keys are divided.
	Shards int
	// Home is the option home, such as "tenant". It is empty if the actors have no homes. Only hosts use it. Callers take it from
	// the cluster's record of the kind, because their code may be older.
	Home string
	// Schema points to the descriptor of the file that declares the service. The descriptor may be set
	// later than the Kind, during the initialisation of packages. Nodes that host the kind publish the
	// schema for gateways. Without a schema, only generated code can call the kind.
	Schema *protoreflect.FileDescriptor
	// Indexes are the indexes over fields of the state.
	Indexes []Index
	// Comments has the comments of the service, its methods, and the fields of their requests, by full names. Descriptors of
	// generated code have none.
	Comments map[string]string
	// PidMethods lists the method values of the generated Pid that Watch and QueueOf can take. It may be nil. A list or a function in
	// this place would be a cycle of initialization, because these methods refer to the Kind.
	PidMethods interface{ List() []any }
}

// Index is an index over fields of the state.
type Index struct {
	// Name identifies the index in the state store. It contains the numbers and encodings of the fields, see package
	// index.
	Name string
	// Fields are the names of the fields for people, such as "phase, ends".
	Fields string
}

// IsUnique reports whether no two actors may have the same values.
func (x Index) IsUnique() bool { return state.IndexEntry{Index: x.Name}.IsUnique() }

// IsInHome reports whether the index begins with the home of the actors.
func (x Index) IsInHome() bool { return state.IndexEntry{Index: x.Name}.IsInHome() }

// Mailbox returns the maximum number of calls that wait for an actor.
func (k *Kind) Mailbox() int { return orDefault(k.MailboxCapacity, DefaultMailboxCapacity) }

// Idle returns how long an actor stays in memory without a call.
func (k *Kind) Idle() time.Duration { return orDefault(k.IdleTimeout, DefaultIdleTimeout) }

// ShardCount returns the number of shards.
func (k *Kind) ShardCount() int { return orDefault(k.Shards, DefaultShards) }

// orDefault returns v, or fallback if v is not positive.
func orDefault[T int | time.Duration](v, fallback T) T {
	if v <= 0 {
		return fallback
	}
	return v
}

// MethodOptions are the options of a method in its proto file.
type MethodOptions struct {
	// Delivery is the declared level, if any.
	Delivery guarantee.Level
	// Timeout bounds calls whose context has no deadline.
	Timeout time.Duration
	// Retry configures the backoff and the number of attempts.
	Retry guarantee.RetryPolicy
	// NoSideEffects is true if the method changes nothing.
	NoSideEffects bool
	// Immutable is true if neither the caller nor the handler modifies requests and replies
	// afterwards. Local calls then pass pointers instead of copies.
	Immutable bool
	// StoreWithin turns on write-behind: changes are stored within this time, after the reply. With 0, they are stored before it.
	StoreWithin time.Duration
	// Version is the version of new processes, or 0. The code supports all versions from OldestVersion to Version.
	Version, OldestVersion uint32
	// Once says whether an actor drops the start of a process because of an earlier one.
	Once Once
	// KeyField is the number of the request field with the actor's key, or 0 without such a field.
	KeyField protoreflect.FieldNumber
	// Queue is nil unless the method has a queue.
	Queue *queuespec.Options
	// Process is true for a process with a reply.
	Process bool
}

// Once is the option once of a process. Its values are those of cajun.v1.Once, and with 0, each start runs.
type Once uint8

const (
	OnceWhileOpen Once = iota + 1
	OnceEver
)

// Method describes a method to its callers and to its host.
type Method struct {
	Kind *Kind
	Name string
	// Aliases are the earlier names, the oldest one first.
	Aliases []string
	OneWay  bool
	// Streams is true if the method replies with a stream of events.
	Streams bool
	Options MethodOptions
	// Request and Reply return the types of the messages. For a stream, Reply returns the type of the
	// events. Reply is nil for one-way methods.
	Request, Reply func() protoreflect.MessageType
	// RequestCopier and ReplyCopier copy these messages for local calls. They may be nil, or those of other types.
	RequestCopier, ReplyCopier *protocopy.Copier
	// RawKey is the request field with the actor's key if requests are only known in encoded form.
	// KeyField is 0 then.
	RawKey protoreflect.FieldDescriptor
	// Start describes the message with which a step starts the method. It is nil unless that is a process with a reply.
	Start *Method
}

// CallRetry returns the retry options for the attempts of a call. The options of a one-way method
// are not for these attempts, but for the attempts of its handler. Those of a process are for its steps.
func (s *Method) CallRetry() guarantee.RetryPolicy {
	if s.OneWay || s.Options.Process {
		return guarantee.RetryPolicy{}
	}
	return s.Options.Retry
}

// Declared returns the delivery level that the method, its service or the node declares. If the
// service declares EXACTLY_ONCE, methods without side effects get AT_LEAST_ONCE, because they have
// no effect to deduplicate. Streams are always AT_MOST_ONCE.
func (s *Method) Declared(node guarantee.Level) guarantee.Level {
	level := guarantee.Resolve(guarantee.Unspecified, s.Options.Delivery, s.Kind.Delivery, node)
	if s.Streams {
		return guarantee.AtMostOnce // a stream cannot be repeated after some of its events
	}
	if s.Options.NoSideEffects {
		level = min(level, guarantee.AtLeastOnce)
	}
	return level
}

// IsUndeclared reports whether the proto file declares no level for the method or its service. A stream cannot have one.
func (s *Method) IsUndeclared() bool {
	return !s.Streams && cmp.Or(s.Options.Delivery, s.Kind.Delivery) == guarantee.Unspecified
}

// FirstName returns the oldest name of the method. IDs that must survive a rename contain it.
func (s *Method) FirstName() string {
	if len(s.Aliases) > 0 {
		return s.Aliases[0]
	}
	return s.Name
}

func (k *Kind) aliasesOf(method string) []string {
	if k == nil {
		return nil
	}
	return k.MethodAliases[method]
}

// Path returns the full name of the method for error messages.
func (s *Method) Path() string { return s.Kind.Name + "/" + s.Name }

// NewMethod describes a method with one reply. request and reply return the types of the messages.
func NewMethod(kind *Kind, name string, opts MethodOptions, request, reply func() protoreflect.MessageType) *Method {
	m := &Method{Kind: kind, Name: name, Aliases: kind.aliasesOf(name), Options: opts, Request: request, Reply: reply,
		RequestCopier: protocopy.For(request), ReplyCopier: protocopy.For(reply)}
	if opts.Process {
		m.Start = NewOneWay(kind, name, opts, request)
	}
	return m
}

// NewOneWay describes a method without a reply.
func NewOneWay(kind *Kind, name string, opts MethodOptions, request func() protoreflect.MessageType) *Method {
	return &Method{Kind: kind, Name: name, Aliases: kind.aliasesOf(name), Options: opts, OneWay: true, Request: request,
		RequestCopier: protocopy.For(request)}
}

// NewStream describes a method that replies with a stream of events.
func NewStream(kind *Kind, name string, opts MethodOptions, request, event func() protoreflect.MessageType) *Method {
	return &Method{Kind: kind, Name: name, Aliases: kind.aliasesOf(name), Options: opts, Streams: true, Request: request, Reply: event}
}

// TaskMethod describes the requests about the stored tasks of an actor, which call none of the kind's methods. Its name
// is part of stored hashes, so it must not change.
func TaskMethod(kind *Kind) *Method {
	return &Method{Kind: kind, Name: TaskMethodName, Request: TypeOf[*statev1.Message](), Reply: TypeOf[*statev1.DeadList]()}
}

// TaskMethodName is the name of each TaskMethod.
const TaskMethodName = "(task)"

// IsSlow reports whether the callers of the method wait for the reply of a process.
func (s *Method) IsSlow() bool { return s.Options.Process && !s.OneWay }

// OwnTimeout returns the timeout that the method declares for its calls, or 0.
func (s *Method) OwnTimeout() time.Duration {
	if s.IsSlow() {
		return 0
	}
	return s.Options.Timeout
}

// CallTimeout returns how long a call may take whose context has no deadline. The timeout of a process is that of its steps.
func (s *Method) CallTimeout(otherwise time.Duration) time.Duration {
	if s.IsSlow() {
		return guarantee.MaxCallTime
	}
	return orDefault(s.Options.Timeout, otherwise)
}

// HandlerAwaitsProcess refuses the call of a process with a reply from a handler or a transaction.
func HandlerAwaitsProcess(m *Method) *Failure {
	return FailedPrecondition("%s was not called, because it is a workflow, and a handler or a transaction would hold its actors until "+
		"that has ended: start a workflow that calls cajun.Await", m.Path())
}

// FixedType returns a function that returns t.
func FixedType(t protoreflect.MessageType) func() protoreflect.MessageType {
	return func() protoreflect.MessageType { return t }
}

// TypeOf returns a function that returns the message type of a generated Go type. It must not be
// called before all packages are initialised.
func TypeOf[M proto.Message]() func() protoreflect.MessageType {
	return sync.OnceValue(func() protoreflect.MessageType {
		var none M
		return none.ProtoReflect().Type()
	})
}

// Shape is the form of a method's reply.
type Shape uint8

const (
	ShapeReply Shape = iota + 1
	ShapeOneWay
	ShapeStream
)

// Shape returns the form of the method's reply.
func (s *Method) Shape() Shape {
	switch {
	case s.OneWay:
		return ShapeOneWay
	case s.Streams:
		return ShapeStream
	}
	return ShapeReply
}

// Replies reports whether the method has a single reply.
func (s *Method) Replies() bool { return s.Shape() == ShapeReply }

// CheckShape refuses callers that expect another shape than the method has. Callers that expect no reply
// can call a method with one.
func (s *Method) CheckShape(want Shape, kind string) *Failure {
	have := s.Shape()
	if have == want || (want == ShapeOneWay && have == ShapeReply) {
		return nil
	}
	is := [...]string{ShapeReply: "has one reply", ShapeOneWay: "is one-way",
		ShapeStream: "replies with a stream of events"}[have]
	return Refuse(connect.CodeUnimplemented,
		"the method %s of %s %s on the actor's node: it runs an older or newer version of the service", s.Name, kind, is)
}
