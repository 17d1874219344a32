package transaction

import (
	"math"

	"github.com/cajun-go/cajun/state"
)

// The storer is a commit delegate: the node of a participant that stores a transaction instead of the root's node. Package actor chooses it.

// storerVersion is the version of a part whose commit stays at the storer. No store accepts it, so a node that does not know such
// parts cannot store the transaction without the change.
const storerVersion = math.MaxInt64

// StayAtStorer removes the prepared commit from the part, because only the actor's node can store it.
func (p *Part) StayAtStorer() {
	p.Commit = state.Commit{Actor: p.Commit.Actor, Fence: p.Commit.Fence, Version: storerVersion}
}

// IsAtStorer reports whether the actor's node is the storer: it has the prepared commit, and has to store the transaction.
func (p *Part) IsAtStorer() bool {
	v := p.version()
	return v.IsAtStorer()
}

// IsAtStorer reports whether the version belongs to a part whose commit stays at the storer, see Part.StayAtStorer.
func (v *Version) IsAtStorer() bool { return v.Commit != CommitID{} && v.Number == storerVersion }
