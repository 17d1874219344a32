package actor

import (
	"hash/maphash"
	"time"

	"github.com/cajun-go/cajun/internal/actor/admission"
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/transaction"
)

// This file tells the root of a transaction how long its calls have waited. These calls are never refused, so only the root's node can
// protect their actors and nodes, by beginning fewer transactions.

// reportWaits adds to the changes of a joined call how long it has waited, with the calls of its handler. Other calls have no
// changes, and only tell their lane whether their actor was loaded for them.
func (c *call) reportWaits(to *transaction.Changes, loaded bool) {
	if to == nil {
		if loaded {
			c.entry.Loaded(1)
		}
		return
	}
	if loaded {
		to.Loads = 1
	} else {
		to.Waited = time.Duration(c.turn.timing.waited * 1e9)
	}
	if s := c.turn.scope(); s != nil {
		to.Waited += time.Duration(s.waited.Load())
		to.Loads += int(s.loads.Load())
		to.NodeWait = time.Duration(s.nodeWait.Load())
	}
	if c.peer != nil {
		to.NodeWait = max(to.NodeWait, c.activation.shard.node.gate.NodeWait())
	}
}

// Await makes a call of the transaction with send, and takes the waits from its result. Call it between Begin and Returned.
func (s *Scope) Await(called rpc.ActorID, send func() rpc.Result) rpc.Result {
	e := s.owner.admitted()
	e.Calls(1)
	defer e.Calls(-1)
	r := send()
	s.noteWaits(called, r.Changes)
	return r
}

// noteWaits takes the waits from the changes of a call, which may be nil.
func (s *Scope) noteWaits(called rpc.ActorID, from *transaction.Changes) {
	if from == nil {
		return
	}
	s.waited.Add(int64(from.Waited))
	s.loads.Add(int64(from.Loads))
	if int64(from.NodeWait) > s.nodeWait.Load() {
		s.nodeWait.Store(int64(from.NodeWait))
	}
	e := s.owner.admitted()
	if e.Loaded(from.Loads); e != nil && max(from.Waited, from.NodeWait) >= admission.ShortWait {
		e.WaitedFor(maphash.Comparable(s.node.marks, called), from.Waited, from.NodeWait)
	}
}

// admitted implements scopeOwner.
func (t *Turn) admitted() *admission.Entry { return t.call.entry }

// admitted implements scopeOwner.
func (f *function) admitted() *admission.Entry { return f.entry }
