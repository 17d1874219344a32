package pgmeta

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/metadata"
	"github.com/cajun-go/cajun/metadata/internal/feed"
)

const (
	// readPause is the minimum time between two reads of changes. So one read returns changes that follow each other
	// quickly. retryPause is the time until the next read after an error.
	readPause  = 10 * time.Millisecond
	retryPause = 250 * time.Millisecond
	// listenInterval is the time after which the connection for notifications is checked. listenPause is the time until
	// another one is opened.
	listenInterval = 10 * time.Second
	listenPause    = time.Second
)

// watches contains the open watches of a store. One goroutine reads the changes for all of them.
type watches struct {
	// wake rings if there may be changes that a watch needs.
	wake sleep.Bell

	mu   sync.Mutex
	open *feed.Watches
	// newest is the highest revision that the store has returned, and last is the latest change that it has read.
	newest int64
	last   landmark
	// unread has changes that callers have got before a read, until a read has found them.
	unread map[landmark]bool
}

func newWatches() *watches {
	ws := &watches{wake: sleep.NewBell(), unread: make(map[landmark]bool)}
	ws.open = feed.NewWatches(&ws.mu)
	return ws
}

// Watch implements metadata.Store. The database keeps the latest 8 MB of changes. A watch ends with ErrCompacted if it
// needs older changes, or if its reader falls that far behind. It survives an outage of the server.
func (s *Store) Watch(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	return s.watches.add(ctx, prefix, after)
}

func (ws *watches) add(ctx context.Context, prefix string, after int64) <-chan metadata.Batch {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	defer ws.wake.Ring()
	return ws.open.Open(ctx, prefix, after).C()
}

// end ends all watches with an error, and refuses new ones.
func (ws *watches) end(err error) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.open.End(err)
}

// changed tells the watches that the database has a revision. A lower revision than before means that the database went
// back, which a read finds out.
func (ws *watches) changed(revision int64) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if slices.ContainsFunc(ws.open.All(), func(w *feed.Watch) bool { return w.After < revision || revision < ws.newest }) {
		ws.wake.Ring()
	}
}

// reading is one read of changes. Watches that were opened later need another one.
type reading struct {
	all     *watches
	watches []*feed.Watch
	// after is the revision after which a watch needs changes.
	after int64
	// events are the events of one revision that were read so far.
	events []metadata.Event
	// known is watches.newest from before the read, and landmarks has watches.last and watches.unread.
	known     int64
	landmarks []landmark
}

func (ws *watches) begin() *reading {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	r := &reading{all: ws, watches: ws.open.All(), known: ws.newest, landmarks: append(slices.Collect(maps.Keys(ws.unread)), ws.last)}
	for i, w := range r.watches {
		if i == 0 || w.After < r.after {
			r.after = w.After
		}
	}
	return r
}

// add adds an event. The events are in the order of their revisions.
func (r *reading) add(e metadata.Event) {
	if len(r.events) > 0 && r.events[0].Entry.Modified != e.Entry.Modified {
		r.publish()
	}
	r.events = append(r.events, e)
}

// publish passes the events of one revision to the watches.
func (r *reading) publish() {
	r.all.mu.Lock()
	defer r.all.mu.Unlock()
	for _, w := range r.watches {
		w.Pass(r.events[0].Entry.Modified, r.events)
	}
	if e := r.events[0].Entry; e.Modified > r.all.last.revision {
		r.all.last = landmarkOf(e)
	}
	r.events = nil
}

// start ends watches that need changes which the database no longer has.
func (r *reading) start(compacted, newest int64) {
	r.all.mu.Lock()
	defer r.all.mu.Unlock()
	for _, w := range r.watches {
		if w.After < compacted {
			w.Fail(metadata.ErrCompacted)
		}
	}
	r.all.newest = max(r.all.newest, newest)
	for _, l := range r.landmarks { // the latest one now stands for all
		delete(r.all.unread, l)
		if l.revision > r.all.last.revision {
			r.all.last = l
		}
	}
}

// end marks the watches as complete up to the newest revision.
func (r *reading) end(newest int64) {
	if len(r.events) > 0 {
		r.publish()
	}
	r.all.mu.Lock()
	defer r.all.mu.Unlock()
	for _, w := range r.watches {
		w.After = max(w.After, newest)
		r.all.open.Clean(w.Prefix)
	}
}

// follow reads new changes for the watches until ctx ends.
func (s *Store) follow(ctx context.Context) {
	for s.watches.wake.Wait(ctx) {
		pause := readPause
		if err := s.read(ctx); err != nil {
			s.watches.wake.Ring()
			pause = retryPause
		}
		sleep.For(ctx, pause)
	}
}

// read reads the changes that the watches need.
func (s *Store) read(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, backgroundTimeout)
	defer cancel()
	var r *reading
	err := s.connections.Ask(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		r = s.watches.begin()
		if len(r.watches) == 0 { // also after a failed attempt, which may have passed some changes
			return nil
		}
		revisions, keys, hashes := landmarkArgs(r.landmarks)
		return s.connections.ReadByKey(ctx, c, r.scan, s.sql.changes, r.after, revisions, keys, hashes)
	})
	if errors.Is(err, errWentBack) {
		return s.skipLost(ctx, r.known)
	}
	return err
}

// scan passes the rows of readChanges to the watches. It passes nothing and returns errWentBack if the database has lost revisions.
func (r *reading) scan(rows pgx.Rows) error {
	var isLost bool
	var newest, compacted int64
	var revision, created, lease *int64
	var key, value []byte
	first := true
	_, err := pgx.ForEachRow(rows, []any{&isLost, &newest, &compacted, &revision, &key, &value, &created, &lease}, func() error {
		if isLost || newest < r.known {
			return errWentBack
		}
		if first {
			r.start(compacted, newest)
			first = false
		}
		switch {
		case revision == nil: // without changes, there is one row with the revision
		case created == nil:
			r.add(metadata.Event{Entry: metadata.Entry{Key: string(key), Modified: *revision}, Deleted: true})
		default:
			r.add(metadata.Event{Entry: metadata.Entry{
				Key: string(key), Value: value, Created: *created, Modified: *revision, Lease: metadata.LeaseID(*lease),
			}})
		}
		return nil
	})
	if err == nil {
		r.end(newest)
	}
	return err
}

// listen waits for notifications until ctx ends. They only make the watches faster, because the upkeep finds new
// revisions, too.
func (s *Store) listen(ctx context.Context) {
	for {
		_ = s.connections.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
			defer c.Conn().Close(ctx) // the pool must not use a connection that listens
			return s.notifications(ctx, c.Conn())
		})
		if !sleep.For(ctx, listenPause) {
			return
		}
	}
}

// notifications wakes the watches after each notification, until the connection breaks.
func (s *Store) notifications(ctx context.Context, c *pgx.Conn) error {
	for {
		// To listen again has no effect, except that it finds dead connections.
		short, cancel := context.WithTimeout(ctx, backgroundTimeout)
		_, err := c.Exec(short, "listen cajun_metadata")
		cancel()
		if err != nil {
			return err
		}
		quiet, cancel := context.WithTimeout(ctx, listenInterval)
		for err == nil {
			s.watches.wake.Ring()
			_, err = c.WaitForNotification(quiet)
		}
		cancel()
		if !pgconn.Timeout(err) {
			return err
		}
	}
}
