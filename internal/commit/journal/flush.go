package journal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/base/invariant"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// maxWrites limits how often a commit is written if the store keeps losing it.
const maxWrites = 5

// Flush is a commit of several actors on its way to the store. The store applies it as a whole, or not at all.
type Flush struct {
	journal *Journal
	// commits has one commit for each actor in the order of actors, and then the commits and checks of other actors.
	commits []state.Commit
	actors  []*Actor
	before  []stored
	// claims has the commits of claims, see unique.go. alone is the only actor with a turn that is Write.Alone, or nil.
	claims []claim
	alone  *Actor
	// keepsUse is true if the commit does not begin the Retention of an actor again. See rule 4 in lifetime.go.
	keepsUse bool
	// others has what each actor adds of other actors, for Cut. It is nil without statements.
	others []ofOthers
}

// stored is what the store has about an actor until a commit is applied.
type stored struct {
	// turns has those that the store has after the commit.
	turns invariant.Value[Dependency]

	version uint64
	state   []byte
	index   []state.IndexEntry
	used    int64
	birth   uint32
	apart   bool
	// hasRecorded is true if the record may have callers.
	hasRecorded bool
	// id is the ID of the commit, or nil if it only checks the actor.
	id []byte
	// probes counts how often the search for an unknown outcome has written the actor.
	probes uint64
	// headers describes the collections. rows is nil without them, and added is its number of turns with this commit.
	headers collection.Headers
	rows    *collection.Rows
	added   uint64
}

// BeginFlush begins to store the turns that were added to these actors. From then on, the actors behave as if the turns were
// stored, and take further ones. An actor without turns must be unchanged when the commit is stored.
//
// Call Write next, and then Land for each actor. Launch the actors again only after that. If Launch or Write returns an
// error, the actors must not be used any more. Failure returns the error of each actor.
func BeginFlush(actors []*Actor) (*Flush, error) {
	l := &Flush{journal: actors[0].shard.Journal, actors: actors, before: make([]stored, 0, len(actors))}
	limits := l.journal.store.Limits()
	var with, reads []state.Commit
	left := Size{Rows: limits.Rows, Bytes: limits.Bytes}
	for _, a := range actors {
		if a.draft == nil {
			continue
		}
		if len(a.staged.statements) > 0 && l.others == nil {
			l.others = othersOf(actors)
		}
		with, reads = append(append(with, a.staged.with...), a.staged.others...), append(reads, a.staged.reads...)
		left.Rows = left.Rows - a.staged.size.Rows
		left.Bytes = left.Bytes - a.staged.size.Bytes
	}
	l.commits = make([]state.Commit, 0, len(actors)+len(with)+len(reads))
	alone := 0
	for _, a := range actors {
		if a.draft != nil && a.staged.alone {
			l.alone, alone = a, alone+1
		}
		l.keepsUse = l.keepsUse || (a.draft != nil && a.staged.onlySweeps() && !a.life().hasData(a.staged.state))
		before := stored{version: a.version, state: a.state, index: a.storedIndex(), used: a.used, birth: a.birth, apart: a.apart, hasRecorded: a.recorded() > 0}
		before.turns.Set(a.auditFlush())
		if of := a.collections; of != nil {
			before.headers, before.rows, before.added = of.flushed, of.rows, of.rows.Added()
		}
		c, id, err := a.beginFlush(left)
		if err != nil {
			return nil, &flushError{a, err}
		}
		before.id, left.Rows = id, left.Rows-len(c.Delete)
		l.commits, l.before = append(l.commits, c), append(l.before, before)
	}
	if alone > 1 {
		l.alone = nil
	}
	return l, l.complete(with, reads)
}

// complete adds the commits of other actors and the claims to those of the launched actors.
func (l *Flush) complete(with, reads []state.Commit) error {
	if len(l.actors)+len(with)+len(reads) > 1 {
		if err := l.addOthers(with, reads); err != nil {
			return err
		}
	}
	var twice *claim
	if l.claims, twice = claimsOf(l.commits); twice != nil {
		return l.taken(*twice)
	}
	// A field was unique before the actors were divided among databases. Its claim stays, or else the actor could never change again.
	l.claims = slices.DeleteFunc(l.claims, func(c claim) bool {
		limits := l.journal.store.Limits()
		return c.Remove && limits.Partition(c.Actor.Shard) != limits.Partition(l.commits[0].Actor.Shard)
	})
	return nil
}

// taken returns the error of a claim that another actor has. If several turns take values, it is unknown which one is the reason.
// Then all of them run again, each alone.
func (l *Flush) taken(c claim) error {
	e := &TakenError{Kind: c.kind, Field: c.entry.Index, Entry: c.entry}
	if l.alone != nil {
		e.Actor = l.alone.id()
	}
	if field := l.journal.Unique.Field; field != nil {
		e.Field = field(c.kind, c.entry.Index)
	}
	return e
}

// IsAlone reports whether the turn of the actor with this number, and what it has called, are the whole commit.
func (l *Flush) IsAlone(i int) bool { return l != nil && l.alone == l.actors[i] }

// addOthers adds the commits and checks of actors that were not launched. Each actor appears once.
func (l *Flush) addOthers(with, reads []state.Commit) error {
	own := len(l.commits)
	at := make(map[state.Actor]int, own+len(with)+len(reads))
	for i := range l.commits {
		at[l.commits[i].Actor] = i
	}
	if len(at) < own { // an actor was read, has left memory, and is back
		return &Error{Outcome: guarantee.NotCommitted, Outdated: true, Err: errors.New("an actor was loaded again")}
	}
	for n, c := range append(with, reads...) {
		i, twice := at[c.Actor]
		if !twice {
			at[c.Actor] = len(l.commits)
			l.commits = append(l.commits, c)
			continue
		}
		// A read of another node is checked by its version only. It could be later than a change in this commit.
		isRead := n >= len(with) && i < own
		if known := &l.commits[i]; known.Version != c.Version || !c.Check || (!known.Check && !isRead) {
			return &Error{Outcome: guarantee.NotCommitted, Outdated: true,
				Err: &state.ConflictError{Actor: c.Actor, Expected: c.Version}}
		}
	}
	return nil
}

// Write returns when the outcome of the commit is known: nil if it is stored. The context of each actor limits its part
// in the search for an unknown outcome, but not the write itself.
func (l *Flush) Write(contexts []context.Context) error {
	err := l.writeUntilKnown(contexts)
	if invariant.Enabled && err == nil {
		for i := range l.before {
			l.before[i].turns.Get().confirm()
		}
	}
	return err
}

// writeUntilKnown writes the commit, and writes it again each time that the store has certainly lost it.
func (l *Flush) writeUntilKnown(contexts []context.Context) error {
	for n := 1; ; n++ {
		err := l.write(n > 1)
		if fenced, ok := errors.AsType[*state.FencedError](err); ok && fenced.Shard.Kind == claimKind {
			if err := l.sealClaims(); err != nil {
				return err
			}
			err = l.write(true)
		}
		if err == nil || notWritten(err) {
			return err
		}
		l.journal.logger.Debug("the store did not report whether a commit was stored; its calls wait until that is known",
			"actors", len(l.actors), "error", err)
		if stored, err := l.findStored(contexts); err != nil || stored {
			return err
		}
		if l.keepsUse {
			return &Error{Outcome: guarantee.NotCommitted, Outdated: true, Err: errors.New("the state store has lost a write")}
		}
		// This write can never be applied any more, so write it again.
		if n == maxWrites {
			return &Error{Outcome: guarantee.NotCommitted,
				Err: fmt.Errorf("the state store has lost %d writes of these turns; nothing was stored", n)}
		}
	}
}

// write writes the commit once.
func (l *Flush) write(overdue bool) error {
	for {
		all := l.commits[:len(l.commits):len(l.commits)]
		for _, c := range l.claims {
			all = append(all, c.Commit)
		}
		err := l.journal.write(all, overdue)
		conflict, isConflict := errors.AsType[*state.ConflictError](err)
		if !isConflict || conflict.Actor.Shard.Kind != claimKind {
			return err
		}
		refused := slices.IndexFunc(l.claims, func(c claim) bool { return c.Actor == conflict.Actor })
		again := false
		if l.claims, again = withoutMissing(l.claims, refused); !again {
			return l.taken(l.claims[refused])
		}
	}
}

// sealClaims makes the store accept the claims. Only the first commit with a claim of a shard needs that, on whichever node.
func (l *Flush) sealClaims() error {
	var seals []state.Seal
	for _, c := range l.claims {
		if seal := (state.Seal{Shard: c.Actor.Shard, Fence: claimFence}); !slices.Contains(seals, seal) {
			seals = append(seals, seal)
		}
	}
	ctx, cancel := context.WithTimeout(l.journal.ctx, writeTimeout)
	defer cancel()
	if err := cmp.Or(l.journal.store.Seal(ctx, seals)...); err != nil {
		return &Error{Outcome: guarantee.NotCommitted, Err: fmt.Errorf("the store cannot be prepared for unique fields: %w", err)}
	}
	return nil
}

// findStored finds out whether the commit was stored. One actor decides for all. If its shard has a new owner, only that
// owner knows, so the next actor is asked.
func (l *Flush) findStored(contexts []context.Context) (stored bool, err error) {
	for i, a := range l.actors {
		b := &l.before[i]
		if b.id == nil {
			continue
		}
		// A copy, because a has changed already and is in use.
		probe := &Actor{shard: a.shard, key: a.key, version: b.version, state: b.state, used: b.used, birth: b.birth,
			extras: &extras{apart: b.apart, collections: &collections{flushed: b.headers}}, draft: &draft{index: indexed{stored: b.index}}}
		if b.hasRecorded {
			probe.sessions = []caller{{isRecorded: true}}
		}
		var id []byte
		if id, err = probe.findStored(contexts[i], b.id); err != nil {
			continue
		}
		if id == nil {
			b.probes += probe.version - b.version
			b.version = probe.version
			l.commits = slices.Clone(l.commits) // the store may still read the lost write
			l.commits[i].Version = probe.version
		}
		return id != nil, nil
	}
	return false, err
}

// Complete tells the actor with this number that the commit is stored.
func (l *Flush) Complete(i int) {
	l.actors[i].assertLocked()
	b := &l.before[i]
	l.actors[i].version += b.probes
	if b.rows != nil && b.id != nil {
		b.rows.Stored(b.added, b.id)
	}
}
