package rpc

import (
	"context"
	"hash/fnv"
	"maps"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
	"github.com/cajun-go/cajun/state"
)

// DefaultCallTimeout bounds the calls for which the program has chosen no deadline.
const DefaultCallTimeout = 30 * time.Second

// ActorID identifies an actor by its key and the identity of its kind, which does not change when the kind is renamed.
type ActorID struct{ Kind, Key string }

// Path returns the name of the actor in call chains and error messages.
func (a ActorID) Path() string { return a.Kind + "/" + a.Key }

// HasPath reports whether Path returns path.
func (a ActorID) HasPath(path string) bool {
	kind, key, _ := strings.Cut(path, "/") // the name of a kind has no slash
	return kind == a.Kind && key == a.Key
}

// Call is an outgoing call to an actor. The caller's node fills it, and the actor's node runs it. If these are two
// nodes, a link.Request carries its fields.
type Call struct {
	link.Envelope
	// Method describes the method as the caller knows it.
	Method *Method
	// Alias is empty, or the one of the method's names that the hosts know.
	Alias string
	ActorID
	// Shard is the number of the actor's shard.
	Shard uint32
	// Epoch is that of the shard's owner, if the attempt goes to another node.
	Epoch uint64
	// Task is the task of the actor's owner, if that is not just to run the method and to reply.
	Task link.Task
	Timing
	// Request is the request. It is nil for a stored message, whose encoded request is Payload.
	Request proto.Message
	Payload []byte
	// Repeat is true if an earlier attempt of the call may have run.
	Repeat bool
	// Nested is true if a turn or a function of Atomically waits for the call. A draining shard accepts such calls,
	// because the drain waits for turns.
	Nested bool
	// IsOwn is true for a stored message of an actor to itself.
	IsOwn bool
	// Watermark and Open tell which calls of the caller to the actor will not be repeated: all below Watermark, except
	// those in Open. So the actor can forget their replies. Watermark is 0 if the actor stores no replies for the call.
	Watermark uint64
	Open      []uint64
	// Transaction describes the transaction that the call belongs to, or is nil.
	Transaction *transaction.CallData
}

// MethodName returns the name by which the call asks for its method.
func (c *Call) MethodName() string {
	if c.Alias != "" {
		return c.Alias
	}
	return c.Method.Name
}

// NodeCall returns a call that another node answers itself, with a reply of this type. It ends with the deadline of ctx.
func NodeCall(ctx context.Context, task link.TaskKind, request proto.Message, reply func() protoreflect.MessageType) *Call {
	end, _ := ctx.Deadline()
	return &Call{Method: &Method{Kind: new(Kind), Reply: reply}, Task: link.Task{Kind: task}, Request: request,
		Timing: Timing{Deadline: mono.Of(end), HasWaited: true}}
}

// StateActor returns the actor's ID in the state store.
func (c *Call) StateActor() state.Actor {
	return state.Actor{Shard: state.Shard{Kind: c.Kind, Number: c.Shard}, Key: c.Key}
}

// IsOneWay reports whether the caller waits for no answer at all.
func (c *Call) IsOneWay() bool { return c.Method.OneWay && c.Task.Kind == link.TaskCall }

// ActorSender returns the name of an actor as the sender of calls. It begins with the session of its node, and has no key, because it
// is in the ID of one-way calls.
func ActorSender(session, path string) string {
	hash := fnv.New64a()
	hash.Write([]byte(path))
	return session + "." + strconv.FormatUint(hash.Sum64(), 36)
}

// NodeOfSender returns the session of the node that has made a one-way call with this ID.
func NodeOfSender(id guarantee.CallID) string {
	session, _, _ := strings.Cut(id.Session, ".") // see ActorSender
	return session
}

// IsMessage reports whether a task is, or is about, a stored message of another actor. Such a message belongs to the
// shard of its sender, and not to the node that has sent it.
func IsMessage(task link.TaskKind, id guarantee.CallID) bool {
	return task != link.TaskCall && guarantee.IsShardCaller(id.Session)
}

// BindKey is CheckKeyField for the request of a call. If the key field is required and empty, the call gets a copy with the
// key, because protobuf could not encode the request otherwise.
func (c *Call) BindKey() *Failure {
	if fail := CheckKeyField(c.Method, c.Key, c.Request); fail != nil || c.Method.Options.KeyField == 0 {
		return fail
	}
	m := c.Request.ProtoReflect()
	field := m.Descriptor().Fields().ByNumber(c.Method.Options.KeyField)
	if field.Cardinality() == protoreflect.Required && !m.Has(field) {
		c.Request = c.Method.RequestCopier.Clone(c.Request) // the caller owns the request
		FillKeyField(c.Method, c.Key, c.Request)
	}
	return nil
}

// ForwardTrace copies the headers of W3C Trace Context to a nested call, so that a trace contains
// the whole chain. It also copies ApproverHeader, because an approval covers the whole chain.
func ForwardTrace(from, to map[string]string) map[string]string {
	for _, h := range []string{"traceparent", "tracestate", "baggage", ApproverHeader} {
		v, ok := from[h]
		if _, set := to[h]; !ok || set || len(to) >= link.MaxHeaders {
			continue
		}
		merged := map[string]string{h: v}
		maps.Copy(merged, to)
		to = merged
	}
	return to
}

// Timing is how long a call can take.
type Timing struct {
	// Began is the time at which the call was made. It serves as the present time while HasWaited is false.
	Began    mono.Time
	Deadline mono.Time
	// Grace is how much longer than the deadline the caller waits for another node. So that node can still answer that the
	// deadline has passed.
	Grace time.Duration
	// Resend ends the wait for another node after this time, so that the caller can send the call again. Zero means that the
	// caller waits until the deadline.
	Resend time.Duration
	// OwnDeadline is true if the caller's context does not have the deadline. Then the call watches the deadline.
	OwnDeadline bool
	// HasWaited is true if the call may have waited since Began.
	HasWaited bool
}

// Now returns the present time. It does not read the clock if the call has not waited.
func (t *Timing) Now() mono.Time {
	if t.HasWaited {
		return mono.Now()
	}
	return t.Began
}

// Remaining returns the time until the deadline of the call.
func (t *Timing) Remaining() time.Duration { return t.Deadline.Sub(t.Now()) }

// ImportedCall begins the idempotency key of a line of an import. Such a key also keeps a panic, and the refusal of a unique field or a statement.
// Otherwise a continued import would run the line behind later ones, although it has reported its failure.
const ImportedCall = "cajun import "

// GoesAhead reports whether a request is exempt from guarantee.MaxOutstanding. Calls wait while an import has closed their actor, so they must
// not delay its steps.
func GoesAhead(task link.TaskKind) bool { return task == link.TaskImport }
