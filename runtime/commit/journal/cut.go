package journal

import (
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/state"
)

// This file removes turns from a commit whose statement the store has refused. Package group decides which ones.

// NumberStatements marks the statements of a turn as one transaction, which runs after all that were marked before. It returns
// the number of this transaction, or 0 without statements.
func (a *Actor) NumberStatements(t *Write) uint64 {
	a.assertLocked()
	if len(t.Statements) == 0 {
		return 0
	}
	number := a.shard.Journal.serial.Add(1)
	t.Statements = slices.Clone(t.Statements)
	for i := range t.Statements {
		t.Statements[i].Transaction = number
	}
	return number
}

// Checkpoint is the commit of the first turns of an actor, which can take the place of its whole commit. The nil Checkpoint has no
// turns.
type Checkpoint struct {
	turns  invariant.Value[Dependency]
	commit state.Commit
	id     []byte
	ofOthers
	err error
}

// ofOthers has the commits and the checks of other actors that the turns of one actor need.
type ofOthers struct{ with, reads []state.Commit }

func (s *stage) ofOthers() ofOthers {
	if len(s.with) == 0 {
		return ofOthers{s.others, s.reads}
	}
	return ofOthers{slices.Concat(s.with, s.others), s.reads}
}

func othersOf(actors []*Actor) []ofOthers {
	all := make([]ofOthers, len(actors))
	for i, a := range actors {
		if a.draft != nil {
			all[i] = a.staged.ofOthers()
		}
	}
	return all
}

// Checkpoint returns the commit of the turns that are staged now. It has to be encoded now, because later turns change the actor.
func (a *Actor) Checkpoint() *Checkpoint {
	a.assertLocked()
	if a.Waiting() == 0 {
		return nil
	}
	if len(a.prepared.steps) > 0 {
		hidden := a.hidePrepared()
		defer a.showPrepared(hidden)
	}
	p := &Checkpoint{ofOthers: a.staged.ofOthers()}
	p.turns.Set(a.allTurns())
	p.commit, p.id, p.err = a.encode(&a.staged)
	return p
}

// Cut takes actors back to their checkpoints, after Write has returned a *state.StatementError. The keys are the numbers of the
// actors. They must not be used any more, and get no Complete. Call Write again if hasTurns is true.
func (f *Flush) Cut(back map[int]*Checkpoint) (hasTurns bool, err error) {
	f.commits = slices.Clone(f.commits[:len(f.actors)])
	var with, reads []state.Commit
	for i := range f.actors {
		c := &f.commits[i]
		b := &f.before[i]
		switch p, isCut := back[i]; {
		case !isCut:
		case p == nil:
			*c = state.Commit{Actor: c.Actor, Fence: c.Fence, Version: b.version, Check: true}
			b.id = nil
			f.others[i] = ofOthers{}
			b.turns.Set(Dependency{})
		case p.err != nil:
			return false, &flushError{f.actors[i], p.err}
		default:
			*c = p.commit
			b.id = p.id
			f.others[i] = p.ofOthers
			b.turns = p.turns
			c.Version = b.version // an earlier commit may have raised it after the checkpoint
		}

		with = append(with, f.others[i].with...)
		reads = append(reads, f.others[i].reads...)
		hasTurns = hasTurns || b.id != nil
	}
	return hasTurns, f.addCommits(with, reads)
}
