package state

import "sync/atomic"

// A Witness asks a store to read the version of one actor together with a Range. That saves the caller a round trip: a node learns in
// this way that an index is still complete. A store may ignore the witness, and the caller then loads the actor itself.
//
// The methods are safe for concurrent use.
type Witness struct {
	// Actor is the actor, and Version is the version that the caller expects.
	Actor   Actor
	Version uint64

	agrees, differs atomic.Bool
}

// Report tells the caller which version the actor has, or 0 if it is not stored. The version must be as of the moment of the entries,
// or later. A store calls Report before it returns or yields an entry, even if the range is empty.
func (w *Witness) Report(version uint64) {
	if version == w.Version {
		w.agrees.Store(true)
	} else {
		w.differs.Store(true)
	}
}

// Holds reports whether a store has reported the expected version, and no store another one. So it is false if several databases
// have reported, because only one of them has the actor.
func (w *Witness) Holds() bool { return w.agrees.Load() && !w.differs.Load() }
