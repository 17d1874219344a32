package journal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/commit/collection"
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
// Call Write next, and then Complete for each actor. Flush the actors again only after that. If BeginFlush or Write returns an
// error, the actors must not be used any more. Failure returns the error of each actor.
func BeginFlush(actors []*Actor) (*Flush, error) {
	f := &Flush{journal: actors[0].shard.Journal, actors: actors, before: make([]stored, 0, len(actors))}
	limits := f.journal.store.Limits()

	// Collect what the turns need of other actors, and find the room that is left in the transaction of the store.
	var with, reads []state.Commit
	left := Size{Rows: limits.Rows, Bytes: limits.Bytes}
	for _, a := range actors {
		a.assertLocked()
		if a.draft == nil {
			continue
		}
		if len(a.staged.statements) > 0 && f.others == nil {
			f.others = othersOf(actors)
		}
		with = append(with, a.staged.with...)
		with = append(with, a.staged.others...)
		reads = append(reads, a.staged.reads...)
		left.Rows -= a.staged.size.Rows
		left.Bytes -= a.staged.size.Bytes
	}

	// Encode the commit of each actor.
	f.commits = make([]state.Commit, 0, len(actors)+len(with)+len(reads))
	alone := 0
	for _, a := range actors {
		if a.draft != nil && a.staged.alone {
			f.alone = a
			alone++
		}
		onlySweeps := a.draft != nil && a.staged.onlySweeps()
		if onlySweeps && !a.life(a.staged.state).hasData {
			f.keepsUse = true
		}

		before := stored{version: a.version, state: a.state, index: a.storedIndex(), used: a.used, birth: a.birth, apart: a.apart,
			hasRecorded: a.recorded() > 0}
		before.turns.Set(a.auditFlush())
		if of := a.collections; of != nil {
			before.headers = of.flushed
			before.rows = of.rows
			before.added = of.rows.Added()
		}

		c, id, err := a.beginFlush(left)
		if err != nil {
			return nil, &flushError{a, err}
		}
		before.id = id
		left.Rows -= len(c.Delete)
		f.commits = append(f.commits, c)
		f.before = append(f.before, before)
	}
	if alone > 1 {
		f.alone = nil
	}

	return f, f.addCommits(with, reads)
}

// addCommits adds the commits of other actors and the claims to those of the flushed actors.
func (f *Flush) addCommits(with, reads []state.Commit) error {
	if len(f.actors)+len(with)+len(reads) > 1 {
		if err := f.addOthers(with, reads); err != nil {
			return err
		}
	}

	var twice *claim
	f.claims, twice = claimsOf(f.commits)
	if twice != nil {
		return f.taken(*twice)
	}
	// A field was unique before the actors were divided among databases. Its claim stays, or else the actor could never change again.
	f.claims = slices.DeleteFunc(f.claims, func(c claim) bool {
		limits := f.journal.store.Limits()
		return c.Remove && limits.Partition(c.Actor.Shard) != limits.Partition(f.commits[0].Actor.Shard)
	})
	return nil
}

// taken returns the error of a claim that another actor has. If several turns take values, it is unknown which one is the reason.
// Then all of them run again, each alone.
func (f *Flush) taken(c claim) error {
	e := &TakenError{Kind: c.kind, Field: c.entry.Index, Entry: c.entry}
	if f.alone != nil {
		e.Actor = f.alone.id()
	}
	if field := f.journal.Unique.Field; field != nil {
		e.Field = field(c.kind, c.entry.Index)
	}
	return e
}

// IsAlone reports whether the turn of the actor with this number, and what it has called, are the whole commit.
func (f *Flush) IsAlone(i int) bool { return f != nil && f.alone == f.actors[i] }

// addOthers adds the commits and checks of actors that are not in the flush. Each actor appears once.
func (f *Flush) addOthers(with, reads []state.Commit) error {
	own := len(f.commits)
	at := make(map[state.Actor]int, own+len(with)+len(reads))
	for i := range f.commits {
		at[f.commits[i].Actor] = i
	}
	if len(at) < own { // an actor was read, has left memory, and is back
		return &Error{Outcome: guarantee.NotCommitted, Outdated: true, Err: errors.New("an actor was loaded again")}
	}

	for n, c := range append(with, reads...) {
		i, twice := at[c.Actor]
		if !twice {
			at[c.Actor] = len(f.commits)
			f.commits = append(f.commits, c)
			continue
		}
		// A read of another node is checked by its version only. It could be later than a change in this commit.
		isRead := n >= len(with) && i < own
		known := &f.commits[i]
		isCovered := c.Check && known.Version == c.Version && (known.Check || isRead)
		if !isCovered {
			return &Error{Outcome: guarantee.NotCommitted, Outdated: true,
				Err: &state.ConflictError{Actor: c.Actor, Expected: c.Version}}
		}
	}
	return nil
}

// Write returns when the outcome of the commit is known: nil if it is stored. The context of each actor limits its part
// in the search for an unknown outcome, but not the write itself.
func (f *Flush) Write(contexts []context.Context) error {
	err := f.writeUntilKnown(contexts)
	if invariant.Enabled && err == nil {
		for i := range f.before {
			f.before[i].turns.Get().confirm()
		}
	}
	return err
}

// writeUntilKnown writes the commit, and writes it again each time that the store has certainly lost it.
func (f *Flush) writeUntilKnown(contexts []context.Context) error {
	for n := 1; ; n++ {
		err := f.write(n > 1)
		if fenced, ok := errors.AsType[*state.FencedError](err); ok && fenced.Shard.Kind == claimKind {
			if err := f.sealClaims(); err != nil {
				return err
			}
			err = f.write(true)
		}
		if err == nil || notWritten(err) {
			return err
		}

		f.journal.logger.Debug("the store did not report whether a commit was stored; its calls wait until that is known",
			"actors", len(f.actors), "error", err)
		if stored, err := f.findStored(contexts); err != nil || stored {
			return err
		}

		if f.keepsUse {
			return &Error{Outcome: guarantee.NotCommitted, Outdated: true, Err: errors.New("the state store has lost a write")}
		}
		// This write can never be applied any more, so write it again.
		if n == maxWrites {
			return &Error{Outcome: guarantee.NotCommitted,
				Err: fmt.Errorf("the state store has lost %d writes of these turns; %w", n, errWritesLost)}
		}
	}
}

// write writes the commit once.
func (f *Flush) write(overdue bool) error {
	for {
		all := f.commits[:len(f.commits):len(f.commits)]
		for _, c := range f.claims {
			all = append(all, c.Commit)
		}
		err := f.journal.write(all, overdue)
		conflict, isConflict := errors.AsType[*state.ConflictError](err)
		if !isConflict || conflict.Actor.Shard.Kind != claimKind {
			return err
		}

		refused := slices.IndexFunc(f.claims, func(c claim) bool { return c.Actor == conflict.Actor })
		var again bool
		f.claims, again = withoutMissing(f.claims, refused)
		if !again {
			return f.taken(f.claims[refused])
		}
	}
}

// sealClaims makes the store accept the claims. Only the first commit with a claim of a shard needs that, on whichever node.
func (f *Flush) sealClaims() error {
	var seals []state.Seal
	for _, c := range f.claims {
		if seal := (state.Seal{Shard: c.Actor.Shard, Fence: claimFence}); !slices.Contains(seals, seal) {
			seals = append(seals, seal)
		}
	}

	ctx, cancel := context.WithTimeout(f.journal.ctx, writeTimeout)
	defer cancel()
	if err := cmp.Or(f.journal.store.Seal(ctx, seals)...); err != nil {
		return &Error{Outcome: guarantee.NotCommitted, Err: fmt.Errorf("the store cannot be prepared for unique fields: %w", err)}
	}
	return nil
}

// findStored finds out whether the commit was stored. One actor decides for all. If its shard has a new owner, only that
// owner knows, so the next actor is asked.
func (f *Flush) findStored(contexts []context.Context) (stored bool, err error) {
	for i, a := range f.actors {
		b := &f.before[i]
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
		id, err = probe.findStored(contexts[i], b.id)
		if err != nil {
			continue
		}
		if id == nil { // the probe has raised the version, so the next write must require that one
			b.probes += probe.version - b.version
			b.version = probe.version
			f.commits = slices.Clone(f.commits) // the store may still read the lost write
			f.commits[i].Version = probe.version
		}
		return id != nil, nil
	}
	return false, err
}

// Complete tells the actor with this number that the commit is stored. The caller holds the lock of the actor.
func (f *Flush) Complete(i int) {
	f.actors[i].assertLocked()
	b := &f.before[i]
	f.actors[i].version += b.probes
	if b.rows != nil && b.id != nil {
		b.rows.Stored(b.added, b.id)
	}
}
