package actor

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"reflect"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/actor/emptymaps"
	"github.com/cajun-go/cajun/runtime/actor/sharing"
	"github.com/cajun-go/cajun/runtime/actor/statefield"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/feature/queue"
	"github.com/cajun-go/cajun/runtime/task/process"
)

// Host describes how a node hosts the actors of a kind.
type Host struct {
	Kind *rpc.Kind
	// Actor is the Go type of the actors.
	Actor reflect.Type
	// Spawn returns a new actor that the node activates. Its arguments are the actor's Self and its
	// stored state, which is nil without State.
	Spawn func(Instance, proto.Message) (any, error)
	// State returns the type of the state. It is nil for actors without state.
	State     func() protoreflect.MessageType
	Handlers  []Handler
	Processes process.Options
	// HandlerReplay runs the handlers twice, unless it is nil.
	HandlerReplay *HandlerReplay
}

// errPassivatesState is why an actor type is refused.
var errPassivatesState = errors.New("an actor with a state cannot have OnPassivate, because a rollback or a crash would lose what it saves: " +
	"change the state in the handlers, with the option store_within if that is frequent, and clean up with " +
	"context.AfterFunc(self.Context(), …) in OnActivate")

// keepsInstances reports whether the kind has the option UNDO_KEEP.
func (h *Host) keepsInstances() bool {
	service, ok := h.Kind.Service()
	return ok && h.State != nil && rpc.OptionsOf(service).GetUndo() == cajunv1.Undo_UNDO_KEEP
}

// Check returns an error if a node cannot host the kind. hasState is true if the node has a state
// store.
func (h *Host) Check(hasState bool) error {
	if err := checkHook(h.Kind.Name, h.Actor, "OnActivate", reflect.TypeFor[activator]()); err != nil {
		return err
	}
	if err := checkHook(h.Kind.Name, h.Actor, "OnPassivate", reflect.TypeFor[passivator]()); err != nil {
		return err
	}
	if err := checkHook(h.Kind.Name, h.Actor, "OnUndo", reflect.TypeFor[undoer]()); err != nil {
		return err
	}
	if h.State != nil && h.Actor.Implements(reflect.TypeFor[passivator]()) {
		return fmt.Errorf("cajun: %s: %w", h.Kind.Name, errPassivatesState)
	}
	if h.keepsInstances() && !h.Actor.Implements(reflect.TypeFor[undoer]()) {
		return fmt.Errorf("cajun: %s has the option UNDO_KEEP, and its actor type %v has no method OnUndo, so writes through its fields "+
			"could be lost after a rollback: add OnUndo(context.Context) error, which reassigns each field that points into the state "+
			"or is derived from it, or remove the option", h.Kind.Name, h.Actor)
	}

	if _, err := fieldEntries(h.Kind.Indexes); err != nil {
		return fmt.Errorf("cajun: an index of %s is invalid: %w", h.Kind.Name, err)
	}
	if i := slices.IndexFunc(h.Kind.Indexes, rpc.Index.IsInHome); i >= 0 && h.Kind.Home == "" {
		return fmt.Errorf("cajun: the index over %s of %s is invalid, because the kind has no option home", h.Kind.Indexes[i].Fields, h.Kind.Name)
	}
	if _, err := h.Kind.Collections(); err != nil {
		return fmt.Errorf("cajun: the collections of %s are invalid: %w", h.Kind.Name, err)
	}

	for _, handler := range h.Handlers {
		m := handler.spec
		isProcess := handler.code != nil
		if isProcess && m.Declared(guarantee.Unspecified) != guarantee.ExactlyOnce {
			return fmt.Errorf("cajun: %s is a process, and must be EXACTLY_ONCE", m.Path())
		}
		if m.Options.Process != (isProcess && m.Replies()) {
			return fmt.Errorf("cajun: %s needs both the option Process and HandleProcessWithReply, or neither", m.Path())
		}
	}

	queuesErr := queue.Check(func(yield func(*rpc.Method, bool) bool) {
		for _, handler := range h.Handlers {
			if !yield(handler.spec, handler.code != nil) {
				return
			}
		}
	}, hasState)
	if err := checkAliases(h); err != nil {
		return err
	}
	if queuesErr != nil {
		return queuesErr
	}

	if hasState {
		return nil
	}
	if h.State != nil {
		return fmt.Errorf("cajun: %s has durable state, and the node has no state store: add cajunpg.With or "+
			"cajunetcd.With, which bring both stores, or WithState", h.Kind.Name)
	}
	for _, handler := range h.Handlers {
		if m := handler.spec; m.Declared(guarantee.Unspecified) == guarantee.ExactlyOnce {
			return fmt.Errorf("cajun: %s is EXACTLY_ONCE, and the node has no state store to remember its calls in: "+
				"add WithState", m.Path())
		}
	}
	return nil
}

// checkHook refuses an actor whose method has the name of a hook but another signature, because the
// runtime would never call it. A method with a proto message as argument belongs to the actor's
// service, so it is allowed.
func checkHook(kind string, actor reflect.Type, name string, hook reflect.Type) error {
	if actor.Kind() == reflect.Interface || actor.Implements(hook) {
		return nil
	}
	m, found := actor.MethodByName(name)
	if !found && actor.Kind() != reflect.Pointer {
		m, found = reflect.PointerTo(actor).MethodByName(name)
	}
	if !found || (m.Type.NumIn() > 2 && m.Type.In(2).Implements(reflect.TypeFor[proto.Message]())) {
		return nil
	}
	return fmt.Errorf("cajun: the actor type %v of %s has a method %s that the runtime will not call, because its type "+
		"is %v: it must be func(context.Context) error, with the same receiver type as the actor", actor, kind, name, m.Type)
}

// isNil reports whether v is nil or contains a nil pointer, map, function, slice or channel.
func isNil(v any) bool {
	if v == nil {
		return true
	}
	switch r := reflect.ValueOf(v); r.Kind() {
	case reflect.Pointer, reflect.Map, reflect.Func, reflect.Interface, reflect.Slice, reflect.Chan:
		return r.IsNil()
	}
	return false
}

// activator is implemented by actors that prepare something when they enter memory.
type activator interface {
	OnActivate(context.Context) error
}

// passivator is implemented by actors that clean up when they leave memory.
type passivator interface {
	OnPassivate(context.Context) error
}

// NewHosted returns what one node has of a kind. Several nodes can share a Host. identity is the name under which the
// cluster stores the kind, and service has the names of its methods.
func NewHosted(host Host, identity string, service *statev1.ServiceSchema) *Hosted {
	k := &Hosted{spec: host.Kind, identity: identity, spawn: host.Spawn, handlerReplay: host.HandlerReplay,
		methods:    make(map[string]*hostedMethod, len(host.Handlers)),
		taskMethod: &hostedMethod{Handler: Handler{spec: rpc.TaskMethod(host.Kind)}}, capacity: host.Kind.Mailbox(),
		processes: host.Processes, shards: make([]atomic.Pointer[Shard], host.Kind.ShardCount())}

	var stateType protoreflect.MessageType
	if state := host.State; state != nil {
		k.newState = func() proto.Message { return state().New().Interface() }
		k.keepsInstances = host.keepsInstances()
		k.maps = sync.OnceValue(func() *emptymaps.Layout { return emptymaps.NewLayout(k.newState()) })
		k.index = indexEntries(host.Kind.Indexes)
		for _, x := range host.Kind.Indexes {
			if x.IsUnique() {
				k.unique++
			}
		}
		k.ttl = host.Kind.TTL
		k.collections = make(collection.Specs)
		specs, _ := host.Kind.Collections() // Host.Check has returned the error
		for _, s := range specs {
			k.collections[s.Number] = s
		}
		stateType = state()
		k.canNest = sync.OnceValue(func() bool {
			return isRecursive(state().Descriptor(), make(map[protoreflect.FullName]bool))
		})
		k.sharing = sync.OnceValue(func() *sharing.Finder { return sharing.NewFinder(k.newState()) })
		k.layout = sync.OnceValue(func() *sharing.Layout { return sharing.NewLayout(k.newState()) })
		k.stateFields = statefield.NewChecker(k.newState())
	}

	k.features = sync.OnceValue(k.listFeatures)
	for _, handler := range host.Handlers {
		m := newHostedMethod(handler)
		m.hasRows = len(k.collections) > 0
		if older, ok := host.Processes.OlderVersions[process.NameOf(m.spec)]; ok && m.process != nil {
			m.process.Older = &older
		}
		k.methods[handler.spec.Name] = m
		k.hasWriteBehind = k.hasWriteBehind || m.spec.Options.StoreWithin > 0
		if m.spec.OneWay || m.process != nil {
			m.queue.Rules = queue.Rules(m.spec.Options.Queue, m.process != nil)
			m.queue.IsDeclared = m.spec.Options.Queue != nil
		}
	}

	k.name(service)
	k.addFeatures(stateType)
	return k
}

// run handles the calls of a method. actor is the value that Host.Spawn has returned.
type run func(ctx context.Context, actor any, req proto.Message) (proto.Message, error)

// Handler is a method and the function that handles it.
type Handler struct {
	spec *rpc.Method
	run  run
	// code is the process.Code of a process, if run only starts it. The interface hides its type from the programs that keep a
	// Handler, see "Compile time" in docs/architecture.md.
	code any
}

// NewHandler returns a Handler that calls f for each call of m. f returns a nil reply for one-way
// methods.
func NewHandler(
	m *rpc.Method, f func(ctx context.Context, actor any, req proto.Message) (proto.Message, error),
) Handler {
	return Handler{spec: m, run: f}
}

// NewStreamHandler returns a Handler that calls f for each call of a method that replies with a
// stream of events. f runs like any handler. The runtime reads the events after f has returned,
// until the context of f ends.
func NewStreamHandler(
	m *rpc.Method, f func(ctx context.Context, actor any, req proto.Message) (iter.Seq2[proto.Message, error], error),
) Handler {
	return Handler{spec: m, run: func(ctx context.Context, actor any, req proto.Message) (proto.Message, error) {
		p := stream.From(ctx)
		if p == nil {
			return nil, connect.Errorf(connect.CodeInternal,
				"an inbound interceptor has replaced the context of %s: derive the new context from the given one", m.Path())
		}
		return nil, p.Fill(ctx, func(ctx context.Context) (iter.Seq2[proto.Message, error], error) {
			return f(ctx, actor, req)
		})
	}}
}

// hostedMethod is a method that this node can run.
type hostedMethod struct {
	Handler
	// names has all names, the identity first. It is nil for tasks that name no method.
	names []string
	// process is nil unless the method starts a process.
	process *process.Method
	// inline decides about the calls outside of transactions.
	inline inlinePolicy
	// shared has the attributes of local calls.
	shared sharedAttributes
	// lane admits new calls, and storingLane those that only store work for the method. Both are nil for tasks that name no method.
	lane, storingLane *admission.Lane
	// metrics counts the calls. It is nil without metrics.
	metrics *telemetry.MethodCounters
	// replyCycles searches the replies. It returns nil if their type cannot have a cycle.
	replyCycles func() *sharing.Finder
	// hasRows is true if the kind has collections.
	hasRows bool
	queue   queue.Method
	// level is the delivery guarantee of the method on this node. isWarnedOf is true after the warning about a call with a lower one.
	level      guarantee.Level
	isWarnedOf atomic.Bool
}

func (m *hostedMethod) newRequest() proto.Message { return m.spec.Request().New().Interface() }

func newHostedMethod(h Handler) *hostedMethod {
	processors := int32(runtime.GOMAXPROCS(0))
	m := &hostedMethod{
		Handler: h, inline: inlinePolicy{limit: processors},
		replyCycles: sync.OnceValue(func() *sharing.Finder {
			if !isRecursive(h.spec.Reply().Descriptor(), make(map[protoreflect.FullName]bool)) {
				return nil
			}
			return sharing.NewFinder(h.spec.Reply().New().Interface())
		}),
	}
	m.process = ProcessOf(h) // each node has metrics of its own
	return m
}

// ProcessOf returns the method of a process, without the settings of a node. It returns nil for other handlers.
func ProcessOf(h Handler) *process.Method {
	code, isProcess := h.code.(process.Code)
	if !isProcess {
		return nil
	}
	return &process.Method{Spec: h.spec, Code: code}
}

// isRecursive reports whether messages of the type can be nested without a limit. The map visited
// has true for the types that contain m, and false for types that are known not to be recursive.
func isRecursive(m protoreflect.MessageDescriptor, visited map[protoreflect.FullName]bool) bool {
	if recursive, found := visited[m.FullName()]; found {
		return recursive
	}
	visited[m.FullName()] = true
	for i := range m.Fields().Len() {
		if field := m.Fields().Get(i).Message(); field != nil && isRecursive(field, visited) {
			return true
		}
	}
	visited[m.FullName()] = false
	return false
}
