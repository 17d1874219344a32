package journal

import (
	"context"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/state"
)

// Write describes one change of an actor. Any code may fill one, and only the holder of the actor's Writer can stage it. Its Cause
// decides what else it does, see cause.go.
type Write struct {
	Cause Cause
	// UseReserve is for a write that stores little besides the state, such as the begin or the end of a stored task. It lets the
	// commit exceed MaxTurn, also if the Cause does not.
	UseReserve bool
	// Wakes is true if the actor has to look for background work after the commit.
	Wakes bool
	// Alone is set for a write that the store may refuse because of its contents. It should share its commit with no other one.
	Alone bool
	// Unpacks gives each packed process rows of its own, see pack.go.
	Unpacks bool
	// IsWriteBehind is true for a write-behind turn. Only package group sets it.
	IsWriteBehind bool
	// IsRecorded is true when the history has seen the write.
	IsRecorded bool
	// hasState is true after SetState, creates is set by CreateActor, deletes and clears by DeleteActor, and replaces by ReplaceActor.
	hasState, creates, deletes, clears, replaces bool
	// outgrows is the result of outgrowsRecord. It is kept, so that a prepared turn has the same commit after each Restore.
	outgrows bool
	// state is the argument of SetState. Within this package, it is the state to store after Actor.resolve.
	state []byte
	// Author is nil if no call has caused the write.
	Author Author
	// Call and Method identify the call, if its Reply must be remembered. Watermark and Open tell which calls the
	// caller will not repeat, see guarantee.Window.
	Call      guarantee.CallID
	Method    string
	Watermark uint64
	Open      []uint64
	Reply     *statev1.Reply
	// Changes are the changes of the actor's items: at most MaxChanges or MaxSharedChanges, and at most one change per item.
	Changes []Change
	// Rows has the changes of collections, or is nil.
	Rows *collection.Changes
	// Sweep deletes expired idempotency keys, or is nil. See NextSweep.
	Sweep *Sweep
	// Statements run on the program's tables in the same transaction of the store. See NumberStatements.
	Statements []state.Statement
	// With contains commits and checks of other actors. The store applies them together with the write, or refuses all
	// of them. With replaces the With of earlier writes in the same commit, so it must repeat their commits if they are
	// still needed.
	With []state.Commit
	// Others is With for a write whose transaction has nothing in common with those of earlier ones. Their commits stay.
	Others []state.Commit
	// Reads contains checks of unchanged actors of the same journal, from Check. The store applies the write only if they
	// have not changed. A write that has read an actor comes before a later one of this actor, also in the same commit.
	Reads []state.Commit

	// imported has the idempotency keys of Import, or is nil.
	imported *[]ImportedRow
	then     func(error)
}

// Author is the call that has caused a write.
type Author interface {
	// Entry returns an entry of the history that names the call.
	Entry() *historyv1.Entry
}

// SetState offers the encoded state that the actor has in memory. The Cause decides whether it is stored. Otherwise, and without
// SetState, the latest state stays.
func (w *Write) SetState(encoded []byte) {
	w.state = encoded
	w.hasState = true
}

// CreateActor makes the actor exist after the write, even if its state is empty. It is for changes that the stored state does not show, such
// as one from the constructor's default to zero.
func (w *Write) CreateActor() { w.creates = true }

// DeleteActor makes the write store no state, and end the actor's Birth. If clears is true, it also removes the timers, dead letters
// and processes, before Changes are applied. Messages stay.
func (w *Write) DeleteActor(clears bool) {
	w.deletes = true
	w.clears = clears
}

// Deletes reports whether DeleteActor was called.
func (w *Write) Deletes() bool { return w.deletes }

// Clears reports whether the deletion removes timers, dead letters or processes.
func (w *Write) Clears() bool { return w.clears }

// Change adds changes of items.
func (w *Write) Change(changes ...Change) { w.Changes = append(w.Changes, changes...) }

// ChangesItems reports whether the write changes messages, timers, dead letters, processes or queues.
func (w *Write) ChangesItems() bool { return len(w.Changes) > 0 || w.clears || w.replaces }

// Then adds a function that gets the result of a submitted write once, after those that were added before. It may run on any goroutine,
// and the actor is not locked then. A nil function is ignored.
func (w *Write) Then(f func(error)) {
	if first := w.then; first == nil {
		w.then = f
	} else if f != nil {
		w.then = func(err error) {
			first(err)
			f(err)
		}
	}
}

// OnStored is Then for a function that only runs after a success.
func (w *Write) OnStored(f func()) {
	if f == nil {
		return
	}
	w.Then(func(err error) {
		if err == nil {
			f()
		}
	})
}

// Callback returns a function that calls those of Then, or nil if there are none.
func (w *Write) Callback() func(error) { return w.then }

// StateAfter returns the encoded state that the actor has after a write. The caller must not modify it.
func (a *Actor) StateAfter(w *Write) []byte {
	a.assertLocked()
	if w.deletes {
		return nil
	}
	latest := a.Latest()
	switch rule := w.Cause.rule().state; {
	case !w.hasState, rule == keepsState, rule == changesState && !a.Exists():
		return latest
	}
	return bare(w.state)
}

// Latest returns the encoded state after all writes, including the prepared ones. The caller must not modify it.
func (a *Actor) Latest() []byte {
	a.assertLocked()
	return bare(a.latestStored())
}

// latestStored is Latest in the form in which it is stored.
func (a *Actor) latestStored() []byte {
	switch {
	case a.draft != nil && len(a.prepared.steps) > 0:
		return a.prepared.stage.state
	case a.Waiting() > 0:
		return a.staged.state
	}
	return a.state
}

// resolve gives a copy of a write the state to store.
func (a *Actor) resolve(w *Write) {
	w.state = a.storedAfter(w)
	w.outgrows = a.outgrowsRecord(w)
	w.UseReserve = w.UseReserve || w.Cause.rule().usesReserve
}

// Writer is an actor with the right to stage writes. Only Shard.Open makes one, so code that has just an *Actor cannot add to a commit.
type Writer struct{ *actor }

// actor keeps other packages from setting the field of a Writer.
type actor = Actor

// Open is Load for the owner of the actor. It may leave timers unread, see TimerQuery.
func (s *Shard) Open(ctx context.Context, key string) (Writer, error) {
	a, err := s.load(withFirstTimers(ctx), key, true)
	return Writer{a}, err
}

// Actor returns the actor without the right to stage writes.
func (a Writer) Actor() *Actor { return a.actor }

// Stage adds a write to those that the next commit stores. From then on all methods except State take it into account. Call HasRoom
// before.
func (a Writer) Stage(t Write) {
	a.assertLocked()
	a.open()
	a.resolve(&t)
	a.add(&a.staged, t, a.size(&a.staged, t))
	a.position++ // only now, so that no later turn gets the same birth
	a.addRows(t.Rows)
	a.auditStaged(&t)
}
