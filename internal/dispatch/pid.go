package dispatch

import (
	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/call/rpc"
)

// Pid is the address of an actor, together with the node that makes the calls.
type Pid struct {
	from *Dispatcher // nil if the Caller has no node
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
	// Dispatcher makes the calls. It returns nil if the Caller has no node.
	Dispatcher() *Dispatcher
}

// ResolveKind returns the dispatcher of a caller, and the identity under which its cluster stores the actors of a kind.
func ResolveKind(from Caller, kind *rpc.Kind) (d *Dispatcher, identity string, err error) {
	p := NewPid(from, kind, "")
	if d = p.from; d == nil || kind == nil {
		return nil, "", p.unusable()
	}
	info, ok := d.kindInfo(kind)
	if !ok {
		return nil, "", rpc.Refuse(connect.CodeNotFound, "no node of cluster %q has ever hosted the kind %s", d.Cluster, kind.Name).Err()
	}
	return d, info.Identity, nil
}

// unusable returns the error of a Pid without a node.
func (p Pid) unusable() error {
	if p.kind == nil {
		return rpc.Refuse(connect.CodeInvalidArgument, "the Pid is empty: make it with the generated New…Pid function").Err()
	}
	return rpc.Refuse(connect.CodeInvalidArgument,
		"the Pid of %s has no node to call through: make it from a running Node or a handler's Self", p.kind.Name).Err()
}
