package actor

import (
	"context"
	"iter"
	"runtime"
	"sync"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/stream"
	"github.com/cajun-go/cajun/internal/call/telemetry"
	"github.com/cajun-go/cajun/internal/task/process"
)

// run handles the calls of a method. actor is the value that Host.Spawn has returned.
type run func(ctx context.Context, actor any, req proto.Message) (proto.Message, error)

// Handler is a method and the function that handles it.
type Handler struct {
	spec *rpc.Method
	run  run
	// process is the code of a process, if run only starts it.
	process *process.Method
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
	inline inlinePolicy
	// metrics counts the calls. It is nil without metrics.
	metrics *telemetry.MethodCounters
	// mayBeInvalid reports whether protobuf can refuse to encode a reply, because of its type.
	mayBeInvalid func() bool
}

func (m *hostedMethod) newRequest() proto.Message { return m.spec.Request().New().Interface() }

func newHostedMethod(h Handler) *hostedMethod {
	m := &hostedMethod{
		Handler: h, inline: inlinePolicy{limit: int32(runtime.GOMAXPROCS(0)), origin: time.Now()},
		mayBeInvalid: sync.OnceValue(func() bool {
			return canBeInvalid(h.spec.Reply().Descriptor(), make(map[protoreflect.FullName]bool))
		}),
	}
	if h.process != nil {
		m.process = &process.Method{Spec: h.process.Spec, Run: h.process.Run} // each node has metrics of its own
	}
	return m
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

// canBeInvalid reports whether protobuf can refuse to encode a message of the type. It refuses text
// that is not UTF-8 and missing required fields.
func canBeInvalid(m protoreflect.MessageDescriptor, seen map[protoreflect.FullName]bool) bool {
	if seen[m.FullName()] {
		return false
	}
	seen[m.FullName()] = true
	if m.RequiredNumbers().Len() > 0 || m.ExtensionRanges().Len() > 0 {
		return true
	}
	for i := range m.Fields().Len() {
		f := m.Fields().Get(i)
		if f.Kind() == protoreflect.StringKind || f.Message() != nil && canBeInvalid(f.Message(), seen) {
			return true
		}
	}
	return false
}
