package cajun

import (
	"context"
	"iter"
	"reflect"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/spec/queuespec"
	"github.com/cajun-go/cajun/runtime/actor"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/engine"
)

// This file is for generated code. Programs rarely use it directly.

// GeneratedV3 exists so that code which was generated for another version does not compile. Upgrade the module and its plugin together.
const GeneratedV3 = true

// GeneratedV1 and GeneratedV2 make outdated generated code fail with an instruction. That code uses them as constants, so the compiler
// reports an error, and prints this type.
var GeneratedV1, GeneratedV2 struct {
	_ int `fix:"this file was generated for an older Cajun: run buf generate"`
}

// Kind describes an actor type. Generated code creates one for each service, and it must not be modified afterwards. A zero field selects
// the default of its option in cajun/v1/options.proto. The fields are:
//
//	Name            string                       // the full name of the service
//	Aliases         []string                     // other full names of the same actors
//	MethodAliases   map[string][]string          // the earlier names of methods, by their current names
//	Delivery        guarantee.Level              // the level of methods that declare none
//	IdleTimeout     time.Duration                // how long an idle actor stays in memory before passivation
//	TTL             time.Duration                // the time without a call after which an actor is deleted; 0 is never
//	MailboxCapacity int                          // how many calls can wait for one actor
//	Shards          int                          // the number of shards
//	Home            string                       // the name of the partition key, such as "tenant"; empty without homes
//	Schema          *protoreflect.FileDescriptor // the file of the service; without it, only generated code can call the kind
//	Indexes         []Index                      // the indexes over fields of the state
//	Comments        map[string]string            // the comments of the service, its methods and their requests' fields, by full name
//	PidMethods      interface{ List() []any }    // the method values of the Pid that Watch and QueueOf can take; may be nil
//
// The methods of a *Kind are:
//
//	Idle() time.Duration                             // IdleTimeout, or DefaultIdleTimeout
//	Mailbox() int                                    // MailboxCapacity, or DefaultMailboxCapacity
//	ShardCount() int                                 // Shards, or DefaultShards
//	Service() (protoreflect.ServiceDescriptor, bool) // the descriptor of the service; false without a Schema
//	HasSQLCopy() bool                                // whether the service has the option sql_copy
//	Internal() []string                              // the names that the option internal hides from gateways
type Kind = rpc.Kind

// MethodOptions are the options of a method in its proto file. The fields are:
//
//	Delivery      guarantee.Level          // the declared level, or Unspecified
//	Timeout       time.Duration            // applies to calls whose context has no deadline
//	Retry         guarantee.RetryPolicy    // the backoff and the maximum number of attempts
//	NoSideEffects bool                     // the method is read-only
//	Immutable     bool                     // local calls pass pointers to requests and replies instead of copies
//	StoreWithin   time.Duration            // write-behind: changes are stored within this time, after the reply
//	Version       uint32                   // the version of new workflows, or 0
//	OldestVersion uint32                   // the oldest version that the workflow's code supports
//	Once          Once                     // limits an actor to one workflow of the method, or 0
//	KeyField      protoreflect.FieldNumber // the field of the request with the actor's key, or 0
//	Queue         *QueueOptions            // the settings of the method's queue, or nil without one
//	Process       bool                     // the method is a workflow with a reply
type MethodOptions = rpc.MethodOptions

// Once is the option once of a workflow. With 0, each start runs.
type Once = rpc.Once

const (
	// OnceWhileOpen drops a start while the actor has an open workflow of the method.
	OnceWhileOpen Once = rpc.OnceWhileOpen
	// OnceEver drops each start after the first one, until the actor is deleted.
	OnceEver Once = rpc.OnceEver
)

// QueueOptions are the settings of a method's queue in its proto file. The fields are:
//
//	StrictOrder bool          // a failing element blocks those behind it
//	AtOnce      int           // the concurrency limit: workflows per actor; 0 means 1
//	Rate        int           // the rate limit: attempts started per period; 0 means no limit
//	Per         time.Duration // the length of that period
//	MaxLength   int           // the length at which the queue rejects new elements; 0 means no limit
type QueueOptions = queuespec.Options

// Index is an index over fields of an actor's state. Programs read it with a [Query]. The fields are:
//
//	Name   string // identifies the index in the state store; the generator makes it from the numbers and types of the fields
//	Fields string // the human-readable field names, such as "phase, ends"
//
// Its method IsUnique() bool reports whether the index is a unique constraint, and IsInHome() bool whether the index begins with the home
// of the actors.
type Index = rpc.Index

// Method is a method with one reply.
type Method[Req, Res proto.Message] struct{ method *rpc.Method }

// OneWay is a method without a reply.
type OneWay[Req proto.Message] struct{ method *rpc.Method }

// Stream is a method that replies with a stream of events. It is AT_MOST_ONCE.
type Stream[Req, Event proto.Message] struct{ method *rpc.Method }

// NewMethod describes a method with one reply.
func NewMethod[Req, Res proto.Message](kind *Kind, name string, opts MethodOptions) *Method[Req, Res] {
	return &Method[Req, Res]{rpc.NewMethod(kind, name, opts, rpc.TypeOf[Req](), rpc.TypeOf[Res]())}
}

// NewOneWay describes a one-way method.
func NewOneWay[Req proto.Message](kind *Kind, name string, opts MethodOptions) *OneWay[Req] {
	return &OneWay[Req]{rpc.NewOneWay(kind, name, opts, rpc.TypeOf[Req]())}
}

// NewStream describes a server-streaming method.
func NewStream[Req, Event proto.Message](kind *Kind, name string, opts MethodOptions) *Stream[Req, Event] {
	return &Stream[Req, Event]{rpc.NewStream(kind, name, opts, rpc.TypeOf[Req](), rpc.TypeOf[Event]())}
}

// Call calls the method of an actor and returns the reply. An error is always a *connect.Error.
// [OutcomeOf] returns whether the call was executed.
func (m *Method[Req, Res]) Call(ctx context.Context, p Pid, req Req) (Res, error) {
	reply, err := p.pid.Invoke(ctx, m.method, req)
	if err != nil {
		var none Res
		return none, rpc.ForProgram(err)
	}
	return reply.(Res), nil
}

// Send calls a one-way method of an actor. At AT_MOST_ONCE, nil means that the message was sent, not that it has arrived. At higher levels,
// nil means that the message is durable.
func (m *OneWay[Req]) Send(ctx context.Context, p Pid, req Req) error {
	_, err := p.pid.Invoke(ctx, m.method, req)
	return rpc.ForProgram(err)
}

// Open calls a streaming method of an actor, and returns its events once the handler has returned. Range over them only once. The deadline
// of ctx applies to the whole stream. Without a deadline, the call timeout applies only to opening it. Break out of the loop or cancel ctx
// to release the stream on both sides.
//
// The stream ends with an error if the handler's iterator does. It also ends if the actor moves, is passivated or evicted, or its node
// fails. The code is then Unavailable, and a new stream reaches the actor again. No event before the error is lost or duplicated. Every
// error is a *connect.Error.
func (m *Stream[Req, Event]) Open(ctx context.Context, p Pid, req Req) (iter.Seq2[Event, error], error) {
	events, err := p.pid.Open(ctx, m.method, req)
	if err != nil {
		return nil, rpc.ForProgram(err)
	}
	return typed[Event](events), nil
}

// typed returns messages as their type M. An error comes with the zero value.
func typed[M proto.Message](messages iter.Seq2[proto.Message, error]) iter.Seq2[M, error] {
	return func(yield func(M, error) bool) {
		messages(func(message proto.Message, err error) bool {
			m, _ := message.(M)
			return yield(m, rpc.ForProgram(err))
		})
	}
}

// Handler pairs a method with the function that handles it for actors of the Go type A.
type Handler[A any] struct{ handler actor.Handler }

// Handle makes fn the handler of m.
func Handle[A any, Req, Res proto.Message](m *Method[Req, Res],
	fn func(A, context.Context, Req) (Res, error)) Handler[A] {
	return Handler[A]{actor.NewHandler(m.method, func(ctx context.Context, actor any, req proto.Message) (proto.Message,
		error) {
		return fn(actor.(A), ctx, req.(Req))
	})}
}

// HandleOneWay makes fn the handler of m.
func HandleOneWay[A any, Req proto.Message](m *OneWay[Req], fn func(A, context.Context, Req) error) Handler[A] {
	return Handler[A]{actor.NewHandler(m.method, func(ctx context.Context, actor any, req proto.Message) (proto.Message,
		error) {
		return nil, fn(actor.(A), ctx, req.(Req))
	})}
}

// HandleStream makes fn the handler of m. The events are read after fn has returned, while the actor handles other calls, so the iterator
// must not read the actor's fields without a lock: use a [Topic]. The iterator must stop when fn's context ends. That context lasts as long
// as the stream.
func HandleStream[A any, Req, Event proto.Message](m *Stream[Req, Event],
	fn func(A, context.Context, Req) (iter.Seq2[Event, error], error)) Handler[A] {
	return Handler[A]{actor.NewStreamHandler(m.method,
		func(ctx context.Context, actor any, req proto.Message) (iter.Seq2[proto.Message, error], error) {
			events, err := fn(actor.(A), ctx, req.(Req))
			if events == nil || err != nil {
				return nil, err
			}
			stream.NoteReturned(ctx, events)
			return func(yield func(proto.Message, error) bool) {
				events(func(event Event, err error) bool { return yield(event, err) })
			}, nil
		})}
}

// Host makes a node host actors without persisted state. spawn is called on each activation, and returns the new actor.
func Host[A any](kind *Kind, spawn func(*Self) (A, error), handlers ...Handler[A]) Option {
	h := hosting(kind, handlers)
	if spawn != nil {
		h.Spawn = func(self engine.Self, _ proto.Message) (any, error) { return spawn(&Self{self}) }
	}
	return optionFunc(func(c *config) { c.Hosts = append(c.Hosts, h) })
}

// HostWithState makes a node host actors whose state is a message of type S. spawn receives the persisted state, and keeps the pointer.
// Handlers modify the message in place, and it is persisted before the reply is sent. If spawn modifies the message, it runs again on another
// one, so that Cajun finds shared and random default values: see docs/fields.md.
func HostWithState[A any, S proto.Message](kind *Kind, spawn func(*Self, S) (A, error), handlers ...Handler[A]) Option {
	h := hosting(kind, handlers)
	h.State = rpc.TypeOf[S]()
	if spawn != nil {
		h.Spawn = func(self engine.Self, state proto.Message) (any, error) { return spawn(&Self{self}, state.(S)) }
	}
	return optionFunc(func(c *config) { c.Hosts = append(c.Hosts, h) })
}

func hosting[A any](kind *Kind, handlers []Handler[A]) engine.Host {
	h := engine.Host{Host: actor.Host{Kind: kind, Actor: reflect.TypeFor[A]()}}
	for _, handler := range handlers {
		h.Handlers = append(h.Handlers, handler.handler)
	}
	return h
}

// NewQuery returns a query of kind.Indexes[index]. The function pid makes the Pids of the result. The values equal
// belong to the first fields of the index.
func NewQuery[V, P any](from Caller, kind *Kind, index int, pid func(Caller, string) P, equal ...any) Query[P, V] {
	return Query[P, V]{selectByIndex(from, kind, index, equal), func(key string) P { return pid(from, key) }}
}

// NewStateQuery is NewQuery for actors with a state of the type S.
func NewStateQuery[V any, S proto.Message, P any](from Caller, kind *Kind, index int, pid func(Caller, string) P,
	equal ...any) StateQuery[P, V, S] {
	return StateQuery[P, V, S]{NewQuery[V](from, kind, index, pid, equal...)}
}

// NewKeyQuery returns a query of all actors of a type that have a persisted state. The values of the query are their keys.
func NewKeyQuery[S proto.Message, P any](from Caller, kind *Kind, pid func(Caller, string) P) StateQuery[P, string, S] {
	return StateQuery[P, string, S]{Query[P, string]{selectByKey(from, kind), func(key string) P { return pid(from, key) }}}
}

// Unimplemented returns the error of a method that the hosted type does not have. Generated
// Unimplemented types return it.
func Unimplemented(kind, method string) error {
	return connect.Errorf(connect.CodeUnimplemented,
		"%s does not implement %s: add the method to the Go type that is hosted as %s, because the generated Unimplemented "+
			"type has no behaviour",
		kind, method, kind)
}
