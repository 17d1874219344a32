package journal

import "github.com/cajun-go/cajun/runtime/commit/collection"

// This file has what the owner of an actor needs to add entries of the history to a turn.

// OpenRows is Headers for a turn that changes collections without BeginRows.
func (a *Actor) OpenRows() collection.Headers {
	a.assertLocked()
	a.openCollections(nil)
	return a.Headers()
}

// FreeBytes returns the limit of a store transaction, and about how much of it is free beside a turn and the prepared ones.
func (a *Actor) FreeBytes(t Write) (limit, free int) {
	a.assertLocked()
	a.open()
	limit = a.shard.Journal.store.Limits().Bytes
	a.resolve(&t)
	free = limit - a.size(new(stage), t).Bytes
	for _, c := range a.preparedRows() {
		free -= c.Size().Bytes
	}
	return limit, free
}
