package journal

import (
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file has the state for the assertions of group commit, see packages group and invariant. No decision of the engine reads it, so
// it checks them independently.

// audit is what a loaded Actor keeps in builds with invariants.
type audit struct {
	// lock guards the actor, or is nil. See GuardWith.
	lock Lock
	// fence is the one that the state store has accepted for the load.
	fence state.Fence
	// flushed is the position of the actor at the start of its latest flush.
	flushed uint32
	// isBehind is true if the latest staged turn is a write-behind turn. ordinary is then the position before the first of those in a row.
	isBehind bool
	ordinary uint32
	// stored is the highest position up to which the state store has confirmed all turns.
	stored atomic.Uint32
}

// A Lock guards an Actor.
type Lock interface{ AssertLocked() }

// beginAudit is called when the actor has been loaded under a fence.
func (a *Actor) beginAudit(fence state.Fence) {
	if invariant.Enabled {
		a.audit.Set(&audit{fence: fence})
	}
}

// GuardWith makes the methods of the actor assert a lock from now on, in builds with invariants. See Actor for the exceptions.
func (a Writer) GuardWith(lock Lock) {
	if invariant.Enabled {
		a.audit.Get().lock = lock
	}
}

func (a *Actor) assertLocked() {
	if invariant.Enabled {
		if audit := a.audit.Get(); audit != nil && audit.lock != nil {
			audit.lock.AssertLocked()
		}
	}
}

// AssertLoadedUnder asserts that the actor was loaded from this shard under this epoch.
func (a *Actor) AssertLoadedUnder(shard state.Shard, epoch uint64) {
	if invariant.Enabled {
		loaded := a.audit.Get().fence.Epoch
		if a.shard.ID != shard || loaded != epoch {
			invariant.Violated("only the owner's epoch stages a write: the actor was loaded from %s under epoch %d, and is written "+
				"by the owner of %s under epoch %d", a.shard.ID, loaded, shard, epoch)
		}
	}
}

// assertFence asserts that a commit of the actor has the fence of its load. With a later fence, the store would accept a state that
// ignores what another owner has stored in between.
func (a *Actor) assertFence(c *state.Commit) {
	if invariant.Enabled {
		if loaded := a.audit.Get().fence; c.Fence != loaded {
			invariant.Violated("a commit has the fence of its actor's load: it has %v, and the load had %v", c.Fence, loaded)
		}
	}
}

// auditFlush asserts that the previous flush of the actor is stored, and returns the turns of the next one.
func (a *Actor) auditFlush() Dependency {
	if !invariant.Enabled {
		return Dependency{}
	}

	audit := a.audit.Get()
	previous := Dependency{audit, audit.flushed}
	invariant.Check(previous.IsStored(), "a flush begins only after the previous flush of each actor is stored")
	audit.flushed = a.position
	return a.allTurns()
}

// auditStaged asserts that write-behind turns and other turns are never unstored together. t has just been staged.
func (a *Actor) auditStaged(t *Write) {
	if !invariant.Enabled {
		return
	}

	audit := a.audit.Get()
	before := Dependency{audit, a.position - 1}
	if t.IsWriteBehind != audit.isBehind {
		invariant.Check(before.IsStored(), "write-behind turns and other turns are staged only when those of the other sort are stored")
	}
	if t.IsWriteBehind {
		invariant.Check(t.HasOnlyStateAndTimers(), "a write-behind turn changes only the state and the timers")
	}
	if t.IsWriteBehind && !audit.isBehind {
		audit.ordinary = before.position
	}
	audit.isBehind = t.IsWriteBehind
}

// AssertNoWriteBehind asserts that all write-behind turns of the actor are stored.
func (a *Actor) AssertNoWriteBehind() {
	a.assertLocked()
	if invariant.Enabled && a.audit.Get().isBehind {
		invariant.Check(a.allTurns().IsStored(), "a transaction sees an actor only when its write-behind turns are stored")
	}
}

// TurnsBeforeWriteBehind returns the turns that were staged so far, without the write-behind turns at their end.
func (a *Actor) TurnsBeforeWriteBehind() Dependency {
	a.assertLocked()
	if invariant.Enabled && a.audit.Get().isBehind {
		return a.TurnsUpTo(uint64(a.audit.Get().ordinary))
	}
	return a.allTurns()
}

// A Dependency names the turns of one load of an actor up to a position. It is only for assertions. The zero value has no turns, and
// builds without invariants have no other.
type Dependency struct {
	of       *audit
	position uint32
}

// TurnsUpTo returns the turns up to a result of Position.
func (a *Actor) TurnsUpTo(position uint64) Dependency {
	a.assertLocked()
	if !invariant.Enabled {
		return Dependency{}
	}
	return Dependency{a.audit.Get(), uint32(position)}
}

// allTurns returns the turns that were staged so far.
func (a *Actor) allTurns() Dependency { return a.TurnsUpTo(uint64(a.position)) }

// IsStored reports whether the state store has confirmed the turns. It needs no lock.
func (d Dependency) IsStored() bool {
	return d.of == nil || isAtLeast(d.of.stored.Load(), d.position)
}

// confirm notes that the state store has the turns.
func (d Dependency) confirm() {
	if !invariant.Enabled || d.of == nil {
		return
	}

	for {
		stored := d.of.stored.Load()
		if isAtLeast(stored, d.position) || d.of.stored.CompareAndSwap(stored, d.position) {
			return
		}
	}
}

// isAtLeast compares positions, which wrap around.
func isAtLeast(position, other uint32) bool { return int32(position-other) >= 0 }
