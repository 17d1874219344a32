package cajun

import "github.com/cajun-go/cajun/internal/dispatch"

// MaxKey is the maximum length of an actor's key, in bytes.
const MaxKey = 512

// Pid is the address of one actor. Generated Pids embed it, and have the methods of the actor's
// service. A Pid is a value: copy it, compare it, keep it. The actor need not exist before the first call.
//
// A call returns when the caller's context ends, with one exception. A caller on the actor's node
// runs the handler of a quick method on its own goroutine. If such a handler suddenly hangs and
// ignores its context, the call returns only when the handler does. Cajun limits that: see
// "Deadlines of local calls" in docs/delivery.md.
type Pid struct{ pid dispatch.Pid }

// NewPid returns the address of an actor. Generated code calls it.
func NewPid(from Caller, kind *Kind, key string) Pid {
	return Pid{dispatch.NewPid(engineOf(from), kind, key)}
}

// String returns the kind and the key as "kind/key".
func (p Pid) String() string { return p.pid.String() }

// Key returns the key of the actor.
func (p Pid) Key() string { return p.pid.Key() }

func (p Pid) target() dispatch.Pid { return p.pid }

// Target is the address of an actor: a [Pid], or a generated Pid.
type Target interface{ target() dispatch.Pid }

// Caller is a [Node] or a [Self]. A Pid makes its calls through it.
type Caller interface{ caller() dispatch.Caller }

// engineOf returns the caller as the engine knows it, or nil.
func engineOf(from Caller) dispatch.Caller {
	if from == nil {
		return nil
	}
	return from.caller()
}
