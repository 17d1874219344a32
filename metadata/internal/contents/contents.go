// Package contents keeps the entries of a metadata.Store in memory, with the latest changes and the open watches.
package contents

import (
	"bytes"
	"context"
	"iter"
	"slices"
	"strings"
	"sync"

	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/feed"
)

// Contents has the entries of a store. The lock of the store guards all its methods.
type Contents struct {
	// Watches contains the open watches. The store must end them.
	Watches   *feed.Watches
	revision  int64
	entries   map[string]metadata.Entry
	keys      []string // of entries, sorted
	changeLog changeLog
}

// New returns empty contents at revision 1. lock is the lock of the store.
func New(lock sync.Locker) *Contents {
	return &Contents{Watches: feed.NewWatches(lock), revision: 1, entries: make(map[string]metadata.Entry)}
}

// Reset removes all entries and changes, and ends all watches with an error. The contents then have the given revision.
// A watch from a lower revision gets metadata.ErrCompacted.
func (c *Contents) Reset(revision int64, err error) {
	c.Watches.Fail(err)
	c.revision, c.changeLog = revision, changeLog{compacted: revision}
	c.entries = make(map[string]metadata.Entry)
	c.keys = nil
}

// Revision returns the revision of the latest change.
func (c *Contents) Revision() int64 { return c.revision }

// Get returns a copy of the entry under key, and whether it exists.
func (c *Contents) Get(key string) (metadata.Entry, bool) {
	e, ok := c.entries[key]
	return clone(e), ok
}

// List returns copies of all entries whose keys begin with prefix.
func (c *Contents) List(prefix string) metadata.Snapshot {
	snapshot := metadata.Snapshot{Revision: c.revision}
	for e := range c.From(prefix) {
		if !strings.HasPrefix(e.Key, prefix) {
			break
		}
		snapshot.Entries = append(snapshot.Entries, clone(e))
	}
	return snapshot
}

// From yields the entries whose keys are key or higher, in their order. The contents must not change meanwhile.
func (c *Contents) From(key string) iter.Seq[metadata.Entry] {
	return func(yield func(metadata.Entry) bool) {
		start, _ := slices.BinarySearch(c.keys, key)
		for _, k := range c.keys[start:] {
			if !yield(c.entries[k]) {
				return
			}
		}
	}
}

// Bound returns deletions of all entries that are bound to a lease.
func (c *Contents) Bound(lease metadata.LeaseID) (ops []metadata.Op) {
	for e := range c.From("") {
		if e.Lease == lease {
			ops = append(ops, metadata.Delete(e.Key))
		}
	}
	return ops
}

// Holds reports whether all conditions hold.
func (c *Contents) Holds(conds []metadata.Cond) bool {
	return !slices.ContainsFunc(conds, func(cond metadata.Cond) bool { return !c.holds(cond) })
}

func (c *Contents) holds(cond metadata.Cond) bool {
	e, ok := c.entries[cond.Key]
	switch cond.Kind {
	case metadata.CondAbsent:
		return !ok
	case metadata.CondPresent:
		return ok
	case metadata.CondCreatedAt:
		return ok && e.Created == cond.Revision
	case metadata.CondModifiedAt:
		return ok && e.Modified == cond.Revision
	default:
		return false // Validate refuses such conditions
	}
}

// Plan returns the events that the operations would cause at a revision. A deletion of a missing key causes none.
func (c *Contents) Plan(revision int64, ops []metadata.Op) []metadata.Event {
	var events []metadata.Event
	for _, op := range ops {
		old, ok := c.entries[op.Key]
		switch {
		case !op.Delete:
			e := metadata.Entry{
				Key: op.Key, Value: bytes.Clone(op.Value), Created: revision, Modified: revision, Lease: op.Lease,
			}
			if ok {
				e.Created = old.Created
			}
			events = append(events, metadata.Event{Entry: e})
		case ok:
			events = append(events, metadata.Event{Entry: metadata.Entry{Key: op.Key, Modified: revision}, Deleted: true})
		}
	}
	return events
}

// Apply changes the entries at a new revision, and notifies the watches. It keeps the events.
func (c *Contents) Apply(revision int64, events []metadata.Event) {
	c.revision = revision
	if len(events) == 0 {
		return
	}
	for _, e := range events {
		if e.Deleted {
			c.remove(e.Entry.Key)
		} else {
			c.Set(e.Entry)
		}
	}
	c.changeLog.add(revision, events)
	c.Watches.Publish(revision, events)
}

// Set stores an entry without an event.
func (c *Contents) Set(e metadata.Entry) {
	if at, found := slices.BinarySearch(c.keys, e.Key); !found {
		c.keys = slices.Insert(c.keys, at, e.Key)
	}
	c.entries[e.Key] = e
}

func (c *Contents) remove(key string) {
	if at, found := slices.BinarySearch(c.keys, key); found {
		c.keys = slices.Delete(c.keys, at, at+1)
	}
	delete(c.entries, key)
}

// Watch implements metadata.Store. A watch ends with ErrCompacted if it needs changes that are no longer in the change log,
// or if its reader falls that far behind.
func (c *Contents) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	w := c.Watches.Open(ctx, prefix, after)
	if w.After < c.changeLog.compacted {
		w.Fail(metadata.ErrCompacted)
	}
	for _, change := range c.changeLog.since(w.After) {
		w.Pass(change.revision, change.events)
	}
	if w.Closed() {
		c.Watches.Clean(prefix)
	}
	return w.C()
}

// Compact removes the changes below revision from the change log.
func (c *Contents) Compact(revision int64) { c.changeLog.compact(min(revision, c.revision)) }

// clone returns a copy of an entry that the reader may modify.
func clone(e metadata.Entry) metadata.Entry {
	e.Value = bytes.Clone(e.Value)
	return e
}
