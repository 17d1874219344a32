package journal

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/state"
)

// Prepared is a commit of one actor that the turn of another actor writes, see Write.With.
type Prepared struct {
	// ID is the commit ID, which the record also contains.
	ID     []byte
	Commit state.Commit
}

// preparation has the turns of a transaction that is not finished. It lasts until Adopt or End.
type preparation struct {
	stage stage
	// steps is nil before the first Prepare. firstStep saves its allocation, because drafts are reused.
	steps     []step
	firstStep [1]step
	// commits counts all prepared commits, including those that Restore has undone.
	commits int
	// before contains the stored rows of all items that the steps have changed, or nil for new items. The map keys
	// contains the same for calls with idempotency keys.
	before map[string]*statev1.StoredTask
	keys   map[string]*statev1.KeyRow
	// plan is that before the first of these keys.
	plan sweepPlan
}

// step is a turn with the ID of the commit that contains it and all earlier turns.
type step struct {
	turn Write
	id   []byte
}

// Prepare adds a turn of a transaction that is not finished. Adopt stores it with the actor's own turns.
//
// It also returns the commit that another node stores instead. This commit replaces those that Prepare has returned since
// the last End. All of them require the stored version, so the store accepts at most one of them. Store all other turns
// before, and call End afterwards.
//
// The turn must not have With. If Prepare returns an error, the actor has not changed.
func (a Writer) Prepare(t Write) (Prepared, error) {
	a.assertLocked()
	a.AssertNoWriteBehind()
	a.open()
	p := &a.prepared
	if p.commits == maxPrepared {
		err := fmt.Errorf("%w: a transaction may contain at most %d turns of one actor", state.ErrTooLarge, maxPrepared)
		return Prepared{}, &Error{Outcome: guarantee.NotCommitted, Err: err}
	}

	if p.steps == nil {
		p.steps = p.firstStep[:0]
	}

	// Keep the rows that the turn changes, for Restore.
	var changed []string
	if t.clears {
		changed = a.items.clearable()
	}
	for _, c := range t.Changes {
		if removesSteps(c.name) {
			changed = append(changed, a.items.stepRows(numberInName(c.name[len(stepRow):]))...)
			continue
		}
		changed = append(changed, c.name)
	}
	if len(changed) > 0 && p.before == nil {
		p.before = make(map[string]*statev1.StoredTask)
	}
	for _, name := range changed {
		if _, known := p.before[name]; !known {
			p.before[name] = a.items.row(name)
		}
	}
	if t.Reply != nil && t.Call.Key != "" {
		if p.keys == nil {
			p.keys = make(map[string]*statev1.KeyRow)
			p.plan = a.keys.plan
		}
		name := keyName(t.Method, t.Call.Key)
		if _, known := p.keys[name]; !known {
			p.keys[name] = a.keys.rows[name]
		}
	}

	a.resolve(&t)
	a.add(&p.stage, t, a.size(&p.stage, t))
	p.steps = append(p.steps, step{turn: t})
	c, id, err := a.encode(&p.stage)
	if err != nil {
		a.restore(len(p.steps) - 1)
		return Prepared{}, err
	}
	p.steps[len(p.steps)-1].id = id
	p.commits++
	return Prepared{ID: id, Commit: c}, nil
}

// Check returns a commit that writes nothing, and checks that the actor has not changed in the store.
func (a *Actor) Check() state.Commit {
	a.assertLocked()
	return state.Commit{Actor: a.id(), Fence: a.shard.Fence, Version: a.version, Check: true}
}

// Restore undoes in memory what was prepared after the commit with this ID, or everything if id is nil. It returns the
// encoded state of that commit, which must not be modified. If the commit is unknown or was undone, Restore changes
// nothing and returns false.
func (a *Actor) Restore(id []byte) (state []byte, ok bool) {
	a.assertLocked()
	if a.draft == nil {
		if id != nil {
			return nil, false
		}
		return a.State(), true
	}
	n := 0
	if id != nil {
		n = 1 + slices.IndexFunc(a.prepared.steps, func(s step) bool { return bytes.Equal(s.id, id) })
		if n == 0 {
			return nil, false
		}
	}
	if n < len(a.prepared.steps) {
		a.restore(n)
	}
	switch {
	case n > 0:
		return bare(a.prepared.stage.state), true
	case a.Waiting() > 0:
		return bare(a.staged.state), true
	}
	return a.State(), true
}

// restore keeps the first n steps and undoes the others.
func (a *Actor) restore(n int) {
	for name, row := range a.prepared.before {
		a.own().items.apply(Change{name: name, row: row})
	}
	for name, row := range a.prepared.keys {
		a.own().keys.forget(name)
		a.keys.plan = a.prepared.plan
		if row != nil {
			a.own().keys.remember(name, row)
		}
	}
	p := &a.prepared
	if s := &p.stage; s.archived != 0 || s.clearedEnds.last != 0 {
		a.own().archived -= s.archived
		a.ends.add(s.clearedEnds.first)
		a.ends.add(s.clearedEnds.last)
	}
	if unread := p.stage.clearedTimers; unread != nil {
		a.own().unread = unread
		a.listed = nil
	}
	for _, c := range p.stage.calls {
		a.window(c.session).Drop(c.sequence)
	}

	// All steps are undone now. Apply those that stay again.
	p.stage = stage{}
	p.steps = p.steps[:n]
	for _, s := range p.steps {
		a.add(&p.stage, s.turn, a.size(&p.stage, s.turn))
	}
}

// End finishes the preparation. id is the ID of the commit that was stored, or nil if none was stored. End returns
// false if the actor does not have that state in memory any more. Then load it again.
func (a *Actor) End(id []byte) bool {
	a.assertLocked()
	if _, ok := a.Restore(id); !ok {
		return false
	}
	if id != nil {
		a.staged = a.prepared.stage
		for _, c := range a.staged.rows {
			a.addRows(c)
		}
		if of := a.collections; of != nil {
			of.rows.Stored(of.rows.Added(), id)
		}
		a.staged.used = a.life(a.staged.state).usedAt()
		agenda := a.agenda(a.staged.state, a.staged.used)
		a.applied(state.Commit{Agenda: &agenda})
		a.position++
		a.allTurns().confirm()
	}
	if a.draft != nil {
		a.prepared = preparation{}
	}
	a.shrink()
	return true
}

// Prepared returns how much Adopt adds to the next commit.
func (a *Actor) Prepared() Size {
	a.assertLocked()
	a.open()
	return a.prepared.stage.size
}

// Adopt converts the prepared turns into turns that the next commit writes. Restore undoes those before that do not
// belong to the transaction any more.
func (a Writer) Adopt() {
	a.assertLocked()
	a.open()
	steps := a.prepared.steps
	if a.Waiting() == 0 && a.collections == nil { // Stage would build the same stage again
		a.staged = a.prepared.stage
		for i := range steps {
			a.position++
			a.auditStaged(&steps[i].turn)
		}
	} else {
		a.restore(0)
		for _, s := range steps { // restore has only shortened the list
			a.Stage(s.turn)
		}
	}
	a.prepared = preparation{}
}

// Resolve finds out which of the prepared commits with these IDs was stored, without asking the actor that was supposed
// to write it. It returns the ID of that commit for End, or nil if none was stored and none ever will be. ctx limits
// the attempts. It returns an *Error if the shard has a new owner, or if the store does not answer.
func (a *Actor) Resolve(ctx context.Context, ids ...[]byte) (id []byte, err error) {
	a.assertLocked()
	wasLoadedAfterCommit := slices.ContainsFunc(ids, func(id []byte) bool { return bytes.Equal(id, a.loaded[:]) })
	if !wasLoadedAfterCommit {
		return a.findStored(ctx, ids...)
	}
	if err := a.confirmLoad(ctx); err != nil {
		return nil, unknownOutcome(err)
	}
	return bytes.Clone(a.loaded[:]), nil
}

// confirmLoad returns when the store has confirmed the loaded version. A load may show a commit that a failover can still undo: see state.Store.
func (a *Actor) confirmLoad(ctx context.Context) error {
	for n := 1; ; n++ {
		err := a.shard.Journal.write([]state.Commit{a.Check()}, true)
		isRefused := notWritten(err) && !errors.Is(err, state.ErrFull)
		if err == nil || isRefused || !resolvePause.Wait(ctx, n) {
			return err
		}
	}
}

// TakesPrepared is Takes for the prepared turns.
func (a *Actor) TakesPrepared() bool {
	a.assertLocked()
	return a.draft != nil && len(a.prepared.steps) > 0 && a.Takes(a.prepared.stage.state)
}
