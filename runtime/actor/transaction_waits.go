package actor

import (
	"hash/maphash"
	"time"

	"github.com/cajun-go/cajun/runtime/actor/admission"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/transaction"
)

// This file tells the root of a transaction how long its calls have waited. These calls are never refused, so only the root's node can
// protect their actors and nodes, by beginning fewer transactions.

// reportWaits adds to the changes of a joined call how long it has waited, with the calls of its handler. Other calls have no
// changes, and only tell admission control whether their actor was loaded for them.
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
		to.Waited = time.Duration(c.timing.waited * 1e9)
	}

	if s := c.scope(); s != nil {
		to.Waited += time.Duration(s.waited.Load())
		to.Loads += int(s.loads.Load())
		to.NodeWait = time.Duration(s.nodeWait.Load())
	}
	shard := c.activation.shard
	switch {
	case c.isWatched() && shard.kind.hasWriteBehind: // its writers do not wait for the store, so a pause of the watch would not help them
		to.NodeWait = max(to.NodeWait, shard.node.gate.ProcessorWait())
	case c.isWatched(), c.peer != nil:
		to.NodeWait = max(to.NodeWait, shard.node.gate.NodeWait())
	}
}

// noteWaits takes the waits from the changes of a call, which may be nil. waited is the part of its wait that has delayed the handler.
func (s *Scope) noteWaits(called rpc.ActorID, from *transaction.Changes, waited time.Duration) {
	if from == nil {
		return
	}

	s.waited.Add(int64(waited))
	s.loads.Add(int64(from.Loads))
	if int64(from.NodeWait) > s.nodeWait.Load() {
		s.nodeWait.Store(int64(from.NodeWait))
	}

	e := s.owner.admitted()
	e.Loaded(from.Loads)
	if e != nil && max(waited, from.NodeWait) >= admission.ShortWait {
		e.WaitedFor(maphash.Comparable(s.node.marks, called), waited, from.NodeWait)
	}
}

// admitted implements scopeOwner.
func (t *Turn) admitted() *admission.Entry { return t.call.entry }

// admitted implements scopeOwner.
func (f *function) admitted() *admission.Entry { return f.entry }
