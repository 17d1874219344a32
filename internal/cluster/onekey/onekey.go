// Package onekey follows a single key of a metadata store.
package onekey

import (
	"slices"

	"github.com/cajun-go/cajun/metadata"
)

// Follower is a metadata.Follower for one key. It ignores other keys that begin with Key.
type Follower struct {
	Key string
	// Observe gets the entry of the key at a revision of the store. The entry is zero if the key does not exist.
	Observe func(e metadata.Entry, revision int64)
}

// Reset implements metadata.Follower.
func (f Follower) Reset(s metadata.Snapshot) {
	var e metadata.Entry
	if i := slices.IndexFunc(s.Entries, func(e metadata.Entry) bool { return e.Key == f.Key }); i >= 0 {
		e = s.Entries[i]
	}
	f.Observe(e, s.Revision)
}

// Apply implements metadata.Follower.
func (f Follower) Apply(b metadata.Batch) {
	for _, ev := range b.Events {
		switch {
		case ev.Entry.Key != f.Key:
		case ev.Deleted:
			f.Observe(metadata.Entry{}, ev.Entry.Modified)
		default:
			f.Observe(ev.Entry, ev.Entry.Modified)
		}
	}
}
