package journal

import (
	"github.com/cajun-go/cajun/state"
)

// This file keeps idle actors small. Most of them have only a state and a few answered calls, and do without the two parts here.

// extras has the stored things that most actors do not have. All these actors point to Journal.noExtras, or to Journal.onlyApart.
// So extras can always be read, but must be changed through Actor.own.
type extras struct {
	// items has the messages, dead letters, timers and processes, and keys the answered calls with idempotency keys.
	items
	keys keys
	// packs is nil unless the store has some.
	packs packs
	// obsolete has the names of rows that the next commits delete. These rows belong to expired keys and ended
	// sessions.
	obsolete []string
	// apart is true if the state is in a row, see isApart.
	apart bool
	// collections is nil until the actor has used one.
	collections *collections
}

// own returns the extras of the actor for a change.
func (a *Actor) own() *extras {
	if a.sharesExtras() {
		a.extras = &extras{apart: a.apart}
		a.keepsPast = a.shard.KeepsPast
	}
	return a.extras
}

func (a *Actor) sharesExtras() bool {
	j := a.shard.Journal
	return a.extras == &j.noExtras || a.extras == &j.onlyApart
}

// discard lets the next commits delete these rows.
func (a *Actor) discard(rows ...string) {
	if len(rows) > 0 {
		a.own().obsolete = append(a.obsolete, rows...)
	}
}

// draft has what an actor needs to make its next commit. It is nil if there are no turns to store, and if the index entries in the
// store follow from the state. Actor.open makes it available.
type draft struct {
	// staged has the turns of the next commit. prepared has those of a transaction that is not finished.
	staged   stage
	prepared preparation
	index    indexed
}

// open gives the actor a draft, unless it has one.
func (a *Actor) open() {
	if a.draft == nil {
		stored := a.storedIndex()
		a.openWith(indexed{stored: stored, latest: stored, latestOf: a.state})
	}
}

// openWith gives the actor a draft without turns.
func (a *Actor) openWith(index indexed) {
	a.draft, _ = a.shard.Journal.drafts.Get().(*draft)
	if a.draft == nil {
		a.draft = new(draft)
	}
	a.index = index
	a.index.by = a.shard.Index
	a.index.key = a.key
}

// storedIndex returns the index entries that the store has.
func (a *Actor) storedIndex() []state.IndexEntry {
	switch {
	case a.draft != nil:
		return a.index.stored
	case a.shard.Index == nil:
		return nil
	}
	return a.shard.Index(a.key, a.state)
}

// shrink drops the parts that the actor does not need now.
func (a *Actor) shrink() {
	if a.Waiting() > 0 || (a.draft != nil && a.prepared.steps != nil) {
		return
	}
	j := a.shard.Journal
	if a.draft != nil && a.index.follows(a.state) {
		*a.draft = draft{}
		j.drafts.Put(a.draft)
		a.draft = nil
	}

	if a.sharesExtras() {
		return
	}
	hasNoRows := a.items.isEmpty() && len(a.steps)+len(a.packs)+len(a.keys.rows)+len(a.obsolete) == 0
	switch {
	case !hasNoRows || a.keys.plan.due != 0 || a.collections != nil:
	case a.apart:
		a.extras = &j.onlyApart
	default:
		a.extras = &j.noExtras
	}
}
