package feed

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/cajun-go/cajun/metadata"
)

// Watch is the feed of the changes under one prefix.
type Watch struct {
	*Feed
	Prefix string
	// After is a revision up to which the feed is complete.
	After int64
	// unhook removes the callback for the end of the watch's context.
	unhook func() bool
}

// Pass passes the events of one revision to the watch, unless it has them already. It ignores the events of other
// prefixes.
func (w *Watch) Pass(revision int64, events []metadata.Event) {
	w.pass(revision, under(w.Prefix, events))
}

// pass is like Pass, for events that are all under the prefix of the watch.
func (w *Watch) pass(revision int64, events []metadata.Event) {
	if revision > w.After && len(events) > 0 {
		w.Add(metadata.Batch{Events: events, Revision: revision})
	}
	w.After = max(w.After, revision)
}

// Watches contains the open watches of a store. The lock of the store guards all its methods, except Wait.
type Watches struct {
	lock     sync.Locker
	byPrefix map[string][]*Watch
	// ended is the reason why there are no more watches.
	ended error
	// callbacks counts contexts of watches that may still take the lock.
	callbacks sync.WaitGroup
}

// NewWatches returns Watches without a watch. lock is the lock of the store.
func NewWatches(lock sync.Locker) *Watches {
	return &Watches{lock: lock, byPrefix: make(map[string][]*Watch)}
}

// Open returns a watch that ends with ctx. It has ended already if ctx or the store has.
func (ws *Watches) Open(ctx context.Context, prefix string, after int64) *Watch {
	w := &Watch{Feed: New(), Prefix: prefix, After: max(after, 0)} // there is no lower revision
	switch {
	case ctx.Err() != nil:
		w.End()
	case ws.ended != nil:
		w.Fail(ws.ended)
	default:
		ws.byPrefix[prefix] = append(ws.byPrefix[prefix], w)
		ws.callbacks.Add(1)
		w.unhook = context.AfterFunc(ctx, func() {
			defer ws.callbacks.Done()
			ws.lock.Lock()
			defer ws.lock.Unlock()
			w.End()
			ws.Clean(prefix)
		})
	}
	return w
}

// All returns the watches.
func (ws *Watches) All() []*Watch { return slices.Concat(slices.Collect(maps.Values(ws.byPrefix))...) }

// Publish passes the events of one revision to the watches of their keys. It looks up every prefix of each key, so that
// other watches cost nothing.
func (ws *Watches) Publish(revision int64, events []metadata.Event) {
	told := make(map[string]bool)
	for _, e := range events {
		for end := range len(e.Entry.Key) + 1 {
			prefix := e.Entry.Key[:end]
			if len(ws.byPrefix[prefix]) == 0 || told[prefix] {
				continue
			}
			told[prefix] = true
			mine := under(prefix, events) // all watches of the prefix share this slice
			for _, w := range ws.byPrefix[prefix] {
				w.pass(revision, mine)
			}
			ws.Clean(prefix)
		}
	}
}

// Clean removes the watches of a prefix that have ended.
func (ws *Watches) Clean(prefix string) {
	ws.byPrefix[prefix] = slices.DeleteFunc(ws.byPrefix[prefix], func(w *Watch) bool {
		if w.closed && w.unhook() {
			ws.callbacks.Done()
		}
		return w.closed
	})
	if len(ws.byPrefix[prefix]) == 0 {
		delete(ws.byPrefix, prefix)
	}
}

// Fail ends all watches with an error.
func (ws *Watches) Fail(err error) {
	for prefix, watches := range ws.byPrefix {
		for _, w := range watches {
			w.Fail(err)
		}
		ws.Clean(prefix)
	}
}

// End is like Fail, but also refuses new watches. After that, call Wait without the lock.
func (ws *Watches) End(err error) {
	ws.ended = err
	ws.Fail(err)
}

// Wait returns when no watch will take the lock any more.
func (ws *Watches) Wait() { ws.callbacks.Wait() }

// under returns the events whose keys begin with a prefix.
func under(prefix string, events []metadata.Event) []metadata.Event {
	var found []metadata.Event
	for _, e := range events {
		if strings.HasPrefix(e.Entry.Key, prefix) {
			found = append(found, e)
		}
	}
	return slices.Clip(found) // a reader that appends to it makes a copy
}
