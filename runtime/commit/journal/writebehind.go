package journal

import (
	"errors"
	"slices"

	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/state"
)

// This file has what the journal knows about write-behind turns, see package group.

// HasOnlyStateAndTimers reports whether the write changes nothing but the state and the timers of its actor.
func (w *Write) HasOnlyStateAndTimers() bool {
	hasOtherItems := slices.ContainsFunc(w.Changes, func(c Change) bool { return c.name[:2] != timerRow })
	hasOtherData := w.Reply != nil || w.Rows != nil || w.Sweep != nil || w.imported != nil || len(w.Statements) > 0
	hasOtherActors := len(w.With)+len(w.Others)+len(w.Reads) > 0
	removesActor := w.deletes || w.clears || w.replaces
	return !hasOtherItems && !hasOtherData && !hasOtherActors && !removesActor
}

// ChangesUnique reports whether a commit with this state takes or releases the value of a unique index. It compares with the latest
// flush, so no turn that changes such a value may be staged.
func (a *Actor) ChangesUnique(encoded []byte) bool {
	a.assertLocked()
	a.open()
	put, remove := a.index.changes(encoded)
	return slices.ContainsFunc(put, state.IndexEntry.IsUnique) || slices.ContainsFunc(remove, state.IndexEntry.IsUnique)
}

// HasClaims reports whether the commit takes or releases the value of a unique index.
func (f *Flush) HasClaims() bool { return len(f.claims) > 0 }

// coalescedSize is size for a write-behind turn that follows others. It replaces their state and their rows of the same timers, so any
// number of such turns fit into a commit.
func (a *Actor) coalescedSize(s *stage, t Write) Size {
	size := Size{Rows: a.indexRows(t.state) - s.indexRows, own: len(t.state) - len(s.state)}
	size.Rows += max(a.stateRows(t.state)-s.stateRows, 0)
	for i, c := range t.Changes {
		isReplaced := slices.ContainsFunc(t.Changes[i+1:], c.IsAboutSame)
		if isReplaced {
			continue
		}

		earlier, isChanged := s.changes[c.name]
		size.own += proto.Size(c.row) - proto.Size(earlier)
		if !isChanged {
			size.Rows++
			size.own += len(c.name) + rowOverhead
		}
	}
	size.Bytes = size.own
	return size
}

// errWritesLost is the reason of a commit that was given up after maxWrites.
var errWritesLost = errors.New("nothing was stored")

// MayWriteAgain reports whether an error of Flush.Write may pass. Nothing was stored then, and Write can be called again.
func MayWriteAgain(err error) bool {
	if e, ok := errors.AsType[*Error](err); ok {
		return errors.Is(e.Err, errWritesLost)
	}
	return errors.Is(err, state.ErrFull)
}
