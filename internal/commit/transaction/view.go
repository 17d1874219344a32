package transaction

import (
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/state"
)

// ErrTooLarge is returned if a transaction has more actors, rows or bytes than the state store allows in one commit.
var ErrTooLarge = errors.New("transaction: too large for the state store")

// View is the state of a transaction as seen by one handler. If the handler fails, its changes do not appear in the
// view of its caller, because the caller does not add them. The zero value is the view of a handler that does not
// depend on any versions yet.
//
// Its methods must not be called concurrently.
type View struct {
	// relies contains the versions that the handler's caller depends on. parts contains the parts that the calls of the
	// handler have added.
	relies []Version
	parts  []Part
}

// NewView returns the view of a handler whose caller depends on the given versions. The view keeps the slice.
func NewView(versions []Version) *View { return &View{relies: versions} }

// Versions returns the versions that the next call of the handler depends on.
func (v *View) Versions() []Version {
	all := make([]Version, 0, len(v.relies)+len(v.parts))
	for _, version := range v.relies {
		if indexOf(v.parts, version.Actor) < 0 {
			all = append(all, version)
		}
	}
	for i := range v.parts {
		all = append(all, v.parts[i].version())
	}
	return all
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

// isRelied reports whether the handler's caller depends on a version of the actor.
func (v *View) isRelied(actor state.Actor) bool {
	return slices.ContainsFunc(v.relies, func(version Version) bool { return version.Actor == actor })
}

// Contains reports whether the transaction has read or changed the actor.
func (v *View) Contains(actor state.Actor) bool {
	return indexOf(v.parts, actor) >= 0 || v.isRelied(actor)
}

// Add adds the parts of a call that has returned. It returns ErrTooLarge and adds
// nothing if the parts would then exceed limits. Copies of the view do not change.
func (v *View) Add(parts []Part, limits state.Limits) error {
	all := append(make([]Part, 0, len(v.parts)+len(parts)), v.parts...)
	for _, p := range parts {
		if i := indexOf(all, p.Commit.Actor); i >= 0 {
			all[i] = p
		} else {
			all = append(all, p)
		}
	}
	commits, rows, bytes := len(all), 0, 0
	for _, p := range all {
		commits += countClaims(p.Commit)
		rows, bytes = rows+p.Commit.RowCount(), bytes+p.Commit.Size()
	}
	if commits > limits.Commits || rows > limits.Rows || bytes > limits.Bytes {
		return fmt.Errorf("%w: %d actors, %d rows and %d bytes; at most %d, %d and %d are allowed", ErrTooLarge,
			commits, rows, bytes, limits.Commits, limits.Rows, limits.Bytes)
	}
	v.parts = all
	return nil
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

// Reads returns the parts to keep if the handler fails. Its changes are undone. But the caller may act on the error,
// which may depend on the data that the handler has read. So these versions must still be checked.
func (v *View) Reads() []Part {
	reads := make([]Part, 0, len(v.parts))
	for _, p := range v.parts {
		if v.isRelied(p.Commit.Actor) {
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
