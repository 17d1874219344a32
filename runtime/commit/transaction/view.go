package transaction

import (
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// ErrTooLarge is returned if a transaction has more actors, rows or bytes than the state store allows in one commit.
var ErrTooLarge = errors.New("transaction: too large for the state store")

// ActorsError is the ErrTooLarge of a transaction with too many actors.
type ActorsError struct{ Actors, Limit int }

// Error implements error.
func (e *ActorsError) Error() string {
	return fmt.Sprintf("%v: %d actors; at most %d are allowed", ErrTooLarge, e.Actors, e.Limit)
}

// Unwrap returns ErrTooLarge.
func (e *ActorsError) Unwrap() error { return ErrTooLarge }

// View is the state of a transaction as seen by one handler. If the handler fails, its changes do not appear in the
// view of its caller, because the caller does not add them. The zero value is the view of a handler that does not
// depend on any versions yet.
//
// Its methods must not be called concurrently. Use Clone for a copy.
type View struct {
	// relies contains the versions that the handler's caller depends on. parts contains the parts that the calls of the
	// handler have added, and size is their sum.
	relies *Versions
	parts  []Part
	size   size
	// versions is relies, followed by the versions of the parts, and of those that later parts have replaced.
	versions *Versions
}

// size is what parts need of the limits of the state store.
type size struct{ commits, rows, bytes, collectionRows int }

// add adds a commit n times.
func (s *size) add(c state.Commit, n int) {
	s.commits += n * (1 + countClaims(c))
	s.rows += n * c.RowCount()
	s.bytes += n * c.Size()
	s.collectionRows += n * c.CollectionRowCount()
}

// NewView returns the view of a handler whose caller depends on the given versions.
func NewView(versions *Versions) *View { return &View{relies: versions, versions: versions} }

// Clone returns a copy that changes independently.
func (v *View) Clone() View {
	clone := *v
	clone.parts = slices.Clone(v.parts)
	return clone
}

// Versions returns the versions that the next call of the handler depends on.
func (v *View) Versions() *Versions { return v.versions }

// First returns the actor of the first part, and false if there is no part.
func (v *View) First() (state.Actor, bool) {
	if len(v.parts) == 0 {
		return state.Actor{}, false
	}
	return v.parts[0].Commit.Actor, true
}

// indexOf returns the position of an actor's part, or -1. Most transactions have so few parts that a map would cost more.
func indexOf(parts []Part, actor state.Actor) int {
	for i := range parts {
		if a := &parts[i].Commit.Actor; a.Shard.Number == actor.Shard.Number && *a == actor {
			return i
		}
	}
	return -1
}

// Contains reports whether the transaction has read or changed the actor.
func (v *View) Contains(actor state.Actor) bool {
	_, known := v.versions.Of(actor)
	return known
}

// HasLocal reports whether a call has added a part with the field Local.
func (v *View) HasLocal() bool {
	for i := range v.parts {
		if v.parts[i].Local != nil {
			return true
		}
	}
	return false
}

// Add adds the parts of a call that has returned. It returns ErrTooLarge and adds nothing if the parts would then exceed limits.
func (v *View) Add(parts []Part, limits state.Limits) error {
	sum := v.size
	for n := range parts {
		c := parts[n].Commit
		if indexOf(parts[n+1:], c.Actor) >= 0 {
			continue // the later part counts
		}
		sum.add(c, 1)
		if i := indexOf(v.parts, c.Actor); i >= 0 {
			sum.add(v.parts[i].Commit, -1)
		}
	}

	if sum.commits > limits.Commits {
		return &ActorsError{Actors: sum.commits, Limit: limits.Commits}
	}
	if sum.rows > limits.Rows || sum.bytes > limits.Bytes {
		return fmt.Errorf("%w: %d rows and %d bytes; at most %d and %d are allowed", ErrTooLarge, sum.rows, sum.bytes, limits.Rows, limits.Bytes)
	}
	if sum.collectionRows > limits.CollectionRows {
		return fmt.Errorf("%w: %d rows of collections; at most %d are allowed", ErrTooLarge, sum.collectionRows, limits.CollectionRows)
	}

	v.size = sum
	v.parts = slices.Grow(v.parts, len(parts))
	for _, p := range parts {
		if i := indexOf(v.parts, p.Commit.Actor); i >= 0 {
			v.parts[i] = p
		} else {
			v.parts = append(v.parts, p)
		}
		v.versions = v.versions.With(p.version())
	}
	v.dropReplaced()
	return nil
}

// dropReplaced removes the versions of replaced parts if they are the majority. So the list stays proportional to the number of actors, however
// often they are called. It is not done earlier, because other nodes then need all remaining versions again.
func (v *View) dropReplaced() {
	if v.versions.Len()-v.relies.Len() <= 2*len(v.parts) {
		return
	}
	v.versions = v.relies
	for i := range v.parts {
		v.versions = v.versions.With(v.parts[i].version())
	}
}

// countClaims returns how many commits more the journal needs, because an actor takes or releases values of unique fields.
func countClaims(c state.Commit) (n int) {
	for _, entries := range [][]state.IndexEntry{c.PutIndex, c.DeleteIndex} {
		for _, e := range entries {
			if e.IsUnique() {
				n++
			}
		}
	}
	return n
}

// Commits returns the commits that the state store must write or check for the parts.
func (v *View) Commits() []state.Commit {
	commits := make([]state.Commit, 0, len(v.parts))
	for _, p := range v.parts {
		commits = append(commits, p.Commit)
	}
	return commits
}

// Parts returns the parts that the calls of the handler have added.
func (v *View) Parts() []Part { return slices.Clone(v.parts) }

// SharedParts is Parts without a copy. The caller must not modify the parts, and the next Add may.
func (v *View) SharedParts() []Part { return slices.Clip(v.parts) }

// Reads returns the parts to keep if the handler fails. Its changes are undone. But the caller may act on the error,
// which may depend on the data that the handler has read. So these versions must still be checked.
func (v *View) Reads() []Part {
	reads := make([]Part, 0, len(v.parts))
	for _, p := range v.parts {
		if _, isRelied := v.relies.Of(p.Commit.Actor); isRelied {
			continue // the caller depends on the version before the handler's own change
		}
		c := p.Commit
		reads = append(reads, Part{Commit: state.Commit{Actor: c.Actor, Fence: c.Fence, Version: c.Version, Check: true},
			Local: p.Local, Mark: p.Mark})
	}
	return reads
}

// IsEmpty reports whether no call has added a part.
func (v *View) IsEmpty() bool { return len(v.parts) == 0 }
