package journal

import "github.com/cajun-go/cajun/internal/commit/collection"

// This file has what the owner of an actor needs to add entries of the history to a turn.

// Latest returns the encoded state after all turns, including the prepared ones. The caller must not modify it.
func (a *Actor) Latest() []byte {
	switch {
	case a.draft != nil && len(a.prepared.steps) > 0:
		return bare(a.prepared.stage.state)
	case a.Waiting() > 0:
		return bare(a.staged.state)
	}
	return a.State()
}

// OpenRows is Headers for a turn that changes collections without BeginRows.
func (a *Actor) OpenRows() collection.Headers {
	a.openCollections(nil)
	return a.Headers()
}

// FreeBytes returns the limit of a store transaction, and about how much of it is free beside a turn and the prepared ones.
func (a *Actor) FreeBytes(t Delta) (limit, free int) {
	a.open()
	limit = a.shard.Journal.store.Limits().Bytes
	t.State = a.marked(t)
	free = limit - a.size(new(stage), t).Bytes
	for _, c := range a.preparedRows() {
		free -= c.Size().Bytes
	}
	return limit, free
}
