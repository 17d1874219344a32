package dispatch

import (
	"context"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/ctxowner"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Pid is the address of an actor, together with the node that makes the calls.
type Pid struct {
	from Ref
	kind *rpc.Kind
	key  string
}

// NewPid returns the address of an actor.
func NewPid(from Caller, kind *rpc.Kind, key string) Pid {
	p := Pid{kind: kind, key: key}
	if from != nil {
		p.from = from.Dispatcher()
	}
	return p
}

// String returns "kind/key".
func (p Pid) String() string {
	if p.kind == nil {
		return "/"
	}
	return p.kind.Name + "/" + p.key
}

// Kind returns the kind of the actor, or nil for an empty Pid.
func (p Pid) Kind() *rpc.Kind { return p.kind }

// Key returns the key of the actor.
func (p Pid) Key() string { return p.key }

// Caller is a Node or a Self. The calls of a Pid go through its Caller.
type Caller interface {
	// Dispatcher refers to the dispatcher that makes the calls. It returns the zero Ref if the Caller has no node.
	Dispatcher() Ref
}

// Ref refers to a Dispatcher, or to none. It hides that type from the compiler of each package that has a Pid or a Caller. For
// the same reason, no method of Ref, Pid, Queue or Read names a Dispatcher. See "Compile time" in docs/architecture.md.
//
// The Refs of a Node and of its actors differ, so two Pids of one actor may differ, too. The first field makes the compiler refuse ==.
type Ref struct {
	_          [0]func()
	dispatcher any
}

// inActor is the content of a Ref for the code of an actor.
type inActor struct{ dispatcher *Dispatcher }

// ForActors returns a Ref to the same dispatcher that refuses contexts which no node has made. Only the context tells which handler makes
// a call, so such a call would leave the handler's transaction unnoticed.
func (r Ref) ForActors() Ref { return Ref{dispatcher: inActor{deref(r)}} }

// refusing is the content of a Ref that makes no calls.
type refusing struct {
	dispatcher *Dispatcher
	why        *rpc.Failure
}

// Refusing returns a Ref to the same dispatcher whose calls all fail.
func (r Ref) Refusing(why *rpc.Failure) Ref { return Ref{dispatcher: &refusing{deref(r), why}} }

// refusal returns the reason why the Ref makes no call with ctx, or nil.
func (r Ref) refusal(ctx context.Context) error {
	switch from := r.dispatcher.(type) {
	case *refusing:
		return from.why.Err()
	case inActor:
		if !ctxowner.HasOwner(ctx) {
			return from.dispatcher.refuseContext(whyUnowned)
		}
	}
	return nil
}

// RefTo returns the Ref to d, which may be nil.
func RefTo(d *Dispatcher) Ref {
	if d == nil {
		return Ref{}
	}
	return Ref{dispatcher: d}
}

// Of returns the dispatcher of a caller. It returns nil if the caller is nil, or has no node.
func Of(from Caller) *Dispatcher {
	if from == nil {
		return nil
	}
	return deref(from.Dispatcher())
}

// deref undoes RefTo.
func deref(r Ref) *Dispatcher {
	switch to := r.dispatcher.(type) {
	case *Dispatcher:
		return to
	case inActor:
		return to.dispatcher
	case *refusing:
		return to.dispatcher
	}
	return nil
}

// ResolveKind returns the dispatcher of a caller, and the identity under which its cluster stores the actors of a kind.
func ResolveKind(ctx context.Context, from Caller, kind *rpc.Kind) (d *Dispatcher, identity string, err error) {
	p := NewPid(from, kind, "")
	d, err = dispatcherOf(ctx, p)
	if err != nil {
		return nil, "", err
	}
	info, ok := d.kindInfo(kind)
	if !ok {
		return nil, "", rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %s", d.Cluster, kind.Name).Err()
	}
	return d, info.Identity, nil
}

// dispatcherOf returns the dispatcher for a new request of a Pid, or the reason why the Pid cannot be used with ctx.
func dispatcherOf(ctx context.Context, p Pid) (*Dispatcher, error) {
	d, err := uncheckedDispatcherOf(ctx, p)
	if err != nil {
		return nil, err
	}
	return d, d.CheckContext(ctx)
}

// uncheckedDispatcherOf is dispatcherOf without Dispatcher.CheckContext.
func uncheckedDispatcherOf(ctx context.Context, p Pid) (*Dispatcher, error) {
	d := deref(p.from)
	if d == nil || p.kind == nil {
		return nil, p.unusable()
	}
	if err := p.from.refusal(ctx); err != nil {
		return nil, err
	}
	return d, nil
}

// unusable returns the error of a Pid without a node.
func (p Pid) unusable() error {
	if p.kind == nil {
		return rpc.Refuse(connect.CodeInvalidArgument, "the Pid is empty: make it with the generated New…Pid function").Err()
	}
	return rpc.Refuse(connect.CodeInvalidArgument,
		"the Pid of %s has no node to call through: make it from a running Node or a handler's Self", p.kind.Name).Err()
}
