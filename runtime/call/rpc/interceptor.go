package rpc

import (
	"context"
	"maps"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
)

// Info describes a call to its handler and to interceptors.
type Info struct {
	// Kind, Key and Method name the called method. Kind is the full name of the actor's service. An outbound
	// interceptor gets the name that the caller uses, which may be an alias.
	Kind, Key, Method string
	// Operation is the name of an Operation, and Name that of its workflow, timer or queue. Other calls have neither.
	Operation, Name string
	// ID identifies the call. All attempts of the call have the same ID. Pass it to other systems as an idempotency
	// key. It is empty for outbound interceptors.
	ID string
	// Level is the delivery level of the call.
	Level guarantee.Level
	// Repeat is true if an earlier attempt of this call may have run. It is not set for a new call with the same
	// idempotency key.
	Repeat bool
	// Due is the time at which a timer's call was due, and Ticks is the number of due times that it stands for. Other calls
	// have none.
	Due   time.Time
	Ticks int
	// Peer is the session of the calling node.
	Peer string
	// Values has the headers of the call. Do not change them.
	Values map[string]string
	// Origin is the call itself, for the package that runs the interceptors. Interceptors pass it on unchanged.
	Origin any
}

// Header returns the value of a header, or "" without it.
func (i Info) Header(key string) string { return i.headers()[key] }

// Headers calls yield for each header of the call, in no particular order.
func (i Info) Headers(yield func(key, value string) bool) { maps.All(i.headers())(yield) }

// headers returns Values, and tells the call that somebody has asked. The result of a watch may then differ between its readers.
func (i Info) headers() map[string]string {
	if call, ok := i.Origin.(interface{ NoteHeaders() }); ok {
		call.NoteHeaders()
	}
	return i.Values
}

// Invoker makes a call, or runs a turn.
type Invoker func(ctx context.Context, call Info, req proto.Message) (proto.Message, error)

// Interceptor wraps every call that a node makes (WithOutbound), or every turn that it runs (WithInbound). It may
// change the context and the request, and may return without a call of next. It may call next several times, see
// Gate. The reply is nil for one-way methods and for streams.
type Interceptor func(next Invoker) Invoker

// Chain returns last wrapped by the interceptors, with the first one outermost. It returns nil without interceptors,
// so that calls skip them at no cost.
func Chain(interceptors []Interceptor, last Invoker) Invoker {
	if len(interceptors) == 0 {
		return nil
	}
	for i := len(interceptors) - 1; i >= 0; i-- {
		last = interceptors[i](last)
	}
	return last
}

// A Gate guards the innermost invoker of one call, because an interceptor may call next from other goroutines. These calls run one at a
// time, and none outlives the interceptors. So they need no other lock, and the result of the call covers all of them.
type Gate chan struct{}

// NewGate returns an open gate.
func NewGate() Gate {
	g := make(Gate, 1)
	g.Leave()
	return g
}

// Enter waits for the end of a running call of next. It returns a failure if the gate is closed.
func (g Gate) Enter() *Failure {
	if _, isOpen := <-g; !isOpen {
		return Refuse(connect.CodeInternal, "an interceptor called next after it had returned, so nothing was executed: wait for next")
	}
	return nil
}

// Leave follows a successful Enter.
func (g Gate) Leave() { g <- struct{}{} }

// Close waits for the end of a running call of next, and refuses later ones.
func (g Gate) Close() {
	<-g
	close(g)
}
