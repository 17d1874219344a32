package group

import (
	"cmp"
	"errors"
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
)

// Called is what a transaction has done with an actor that it has called.
type Called struct {
	*Participant
	// Position is the position of the actor's journal when the transaction called it.
	Position uint64
	// Commit is the ID of the prepared turn that the transaction stores, or nil if it has not changed the actor.
	Commit []byte
	// IsLocked is true if the transaction has locked the actor.
	IsLocked bool
	// Staged is called while the group is locked, if the transaction has changed the actor. After gets the result of the
	// commit, and may be nil.
	Staged func()
	After  func(error)
}

// Joiner is a transaction that several turns of an actor share.
type Joiner interface {
	// Join returns the commits of other nodes for Write.With. An error ends the staging.
	Join() ([]state.Commit, error)
	// Staged is called when the turn was staged.
	Staged()
}

// ErrOutdated is returned if an actor has got another turn since the transaction has called it.
var ErrOutdated = errors.New("an actor was changed after the transaction had called it")

// Stage stages a turn, and the changes of the actors that its handler has called. If there is no room, it first waits
// until earlier turns are stored. The function after gets the result of the commit, and then reply. Each of them may be
// nil, and so may shared.
//
// Stage returns ErrOutdated, the error of Join, or that of Err if the actor must be loaded again. Then it has staged
// nothing.
func (m *Participant) Stage(t journal.Write, called []Called, shared Joiner, after func(error), reply *DeferredReply) error {
	for {
		groups := lockGroups(make([]*group, 0, 4), m, called)
		ahead, err := m.stageLocked(t, called, shared, after, reply)
		for _, g := range groups {
			g.mu.Unlock()
		}
		if ahead == nil {
			return err
		}
		<-ahead.done
	}
}

// stageLocked is Stage for a caller that has locked all groups. It returns the batch to wait for if there is no room.
func (m *Participant) stageLocked(t journal.Write, called []Called, shared Joiner, after func(error), reply *DeferredReply) (
	ahead *batch, err error,
) {
	m.AssertLocked()
	if m.failed != nil {
		return nil, m.failed.err
	}
	ahead = m.flushBehind()
	if ahead != nil {
		return ahead, nil
	}
	if shared != nil {
		t.With, err = shared.Join()
		if err != nil {
			return nil, err
		}
	}

	// Validate what the transaction has seen, and find the actors that must be in the same batch.
	joined := append(make([]*Participant, 0, 4), m)
	for _, p := range called {
		p.AssertLocked()
		if p.failed != nil || p.Journal.Position() != p.Position {
			return nil, ErrOutdated
		}
		invariant.Check(!p.IsWriteBehind(), "a transaction has seen no unstored write-behind turn")
		switch {
		case p.Commit != nil:
			if !p.undoLaterTurns() {
				return nil, ErrOutdated
			}
			joined = append(joined, p.Participant)
		case p.IsUnstored():
			joined = append(joined, p.Participant)
		default:
			// The version is compared also under a lock, which the actor may have given up for a change that another node stores.
			t.Reads = append(t.Reads, p.Journal.Check())
			if p.IsLocked {
				joined = append(joined, p.Participant) // so that the next turns of the actor do not outdate the read
			}
		}
	}

	// Make sure that the batch has room.
	size := m.Journal.Size(t)
	hasRoom := m.Journal.HasRoom(size)
	for _, p := range called {
		if p.Commit != nil {
			more := p.Journal.Prepared()
			size = size.Plus(more)
			hasRoom = hasRoom && p.Journal.HasRoom(more)
		}
	}
	mayBeCut := len(t.Statements) > 0 || slices.ContainsFunc(joined, (*Participant).hasSteps)
	if mayBeCut && t.With != nil && m.owner.LocksOthers() {
		hasRoom = false // the turn shares the transaction of earlier ones, so it could not be undone without them
	}
	if ahead := makeRoom(joined, size, hasRoom); ahead != nil {
		return ahead, nil
	}

	// Add the turns. Nothing fails from here on.
	var s step
	if mayBeCut {
		transaction := m.Journal.NumberStatements(&t)
		s = newStep(transaction, joined, called)
	}
	for _, p := range called {
		if p.Commit != nil {
			p.Journal.Adopt()
			p.Staged()
			p.staged(p.After)
		}
	}
	m.Journal.Stage(t)
	if shared != nil {
		shared.Staged()
	}
	m.staged(after)
	if reply != nil {
		m.addReply(reply.tell)
	}

	mergeGroups(joined, size)
	if mayBeCut {
		b := m.in.Load().next
		s.end = m.waiting.mark()
		b.steps = append(b.steps, s)
	}
	return nil, nil
}

// undoLaterTurns undoes the prepared turns after the one that the transaction stores. It returns false if that one is gone.
func (p *Called) undoLaterTurns() bool {
	_, ok := p.Journal.Restore(p.Commit)
	return ok
}

// staged notes that a turn was staged.
func (m *Participant) staged(after func(error)) {
	if after != nil {
		m.addAfter(after)
	}
	m.pending.Store(turnsPending)
	m.isOpen.Store(true)
}

// lockGroups locks the groups of all actors of a transaction, and appends them to the empty list groups.
func lockGroups(groups []*group, m *Participant, called []Called) []*group {
	if len(called) == 0 {
		return append(groups, m.lock())
	}
	for {
		groups = append(groups[:0], m.in.Load())
		for _, p := range called {
			if g := p.in.Load(); !slices.Contains(groups, g) {
				groups = append(groups, g)
			}
		}
		slices.SortFunc(groups, func(a, b *group) int { return cmp.Compare(a.order, b.order) })
		for _, g := range groups {
			g.mu.Lock()
		}

		// An actor changes its group only under the lock of that group, so it may have done so until now.
		hasMoved := func(m *Participant) bool { return !slices.Contains(groups, m.in.Load()) }
		if !hasMoved(m) && !slices.ContainsFunc(called, func(p Called) bool { return hasMoved(p.Participant) }) {
			return groups
		}
		for _, g := range groups {
			g.mu.Unlock()
		}
	}
}
