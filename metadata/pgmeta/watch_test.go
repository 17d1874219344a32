//go:build slow

package pgmeta

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/metadata"
)

// wantEvent checks the next event of a watch.
func wantEvent(t *testing.T, w <-chan metadata.Batch, revision int64) {
	t.Helper()
	select {
	case b := <-w:
		if b.Err != nil || len(b.Events) != 1 || b.Events[0].Entry.Modified != revision {
			t.Fatalf("got %+v, want one event of revision %d", b, revision)
		}
	case <-time.After(20 * time.Second):
		t.Fatalf("no event of revision %d", revision)
	}
}

// TestHistoryIsBounded writes more than the database keeps. A watch that needs the oldest changes ends.
func TestHistoryIsBounded(t *testing.T) {
	t.Parallel()
	schema := pgtest.Schema(t)
	s := open(t, schema)
	first := put(t, s, "small", "", 0)
	for range 20 {
		put(t, s, "large", strings.Repeat("v", 1<<20), 0)
	}
	last := put(t, s, "small", "", 0)
	if b := <-s.Watch(pgtest.Deadline(t), "small", first.Revision-1); !errors.Is(b.Err, metadata.ErrCompacted) {
		t.Errorf("a watch from the start: %d events, %v; want ErrCompacted", len(b.Events), b.Err)
	}
	wantEvent(t, s.Watch(pgtest.Deadline(t), "small", last.Revision-4), last.Revision)
	n := pgtest.Connect(t, pgtest.Server(t)).Number(pgclient.InSchema(schema, "select count(*) from {schema}.metadata_changes"))
	if n < 8 || n > 10 {
		t.Errorf("the database keeps %d changes of 1 MB", n)
	}
}

// TestWatchWithoutNotifications loses all notifications. The upkeep must find the changes.
func TestWatchWithoutNotifications(t *testing.T) {
	t.Parallel()
	schema := pgtest.Schema(t)
	s := open(t, schema)
	other := open(t, schema)
	a := pgtest.Connect(t, pgtest.Server(t))
	var function string
	err := a.QueryRow(pgtest.Deadline(t), "select pg_get_functiondef(($1 || '.metadata_publish_v1')::regproc)", schema).
		Scan(&function)
	if err != nil {
		t.Fatal(err)
	}
	silent := strings.Replace(function, "perform pg_notify('cajun_metadata', '')", "perform 1", 1)
	if silent == function {
		t.Fatal("the function does not notify")
	}
	a.Do(silent)
	w := other.Watch(pgtest.Deadline(t), "", put(t, s, "k", "", 0).Revision)
	began := time.Now()
	for range 5 {
		wantEvent(t, w, put(t, s, "k", "", 0).Revision)
	}
	// Without the upkeep, each change would wait for listenInterval.
	if took := time.Since(began); took > 3*listenInterval || (thorough.On() && took > listenInterval) {
		t.Errorf("5 changes took %v", took)
	}
}

// TestWatchAfterRestore restores an older state of the database. Watches must not continue as if nothing had happened.
func TestWatchAfterRestore(t *testing.T) {
	t.Parallel()
	schema := pgtest.Schema(t)
	s := open(t, schema)
	w := s.Watch(pgtest.Deadline(t), "", put(t, s, "k", "", 0).Revision)
	wantEvent(t, w, put(t, s, "k", "", 0).Revision)
	pgtest.Connect(t, pgtest.Server(t)).Do(pgclient.InSchema(schema, `
with gone as (delete from {schema}.metadata_changes) update {schema}.metadata_revision set revision = 1`))
	if b := <-w; !errors.Is(b.Err, errWentBack) {
		t.Errorf("got %+v, want errWentBack", b)
	}
}

// TestWatchOnDeadConnections drops the state of all connections, like a firewall. The watch must continue soon, without
// an error and without a gap.
func TestWatchOnDeadConnections(t *testing.T) {
	t.Parallel()
	schema := pgtest.Schema(t)
	proxy, through := pgtest.NewProxy(t)
	s := open(t, schema)
	other := open(t, schema, through)
	w := other.Watch(pgtest.Deadline(t), "", put(t, s, "k", "", 0).Revision)
	wantEvent(t, w, put(t, s, "k", "", 0).Revision)
	proxy.Forgets.Add(1)
	lost := time.Now()
	for i := range 10 {
		wantEvent(t, w, put(t, s, fmt.Sprint(i), "", 0).Revision)
	}
	if took := time.Since(lost); thorough.On() && took > 10*time.Second {
		t.Errorf("the watch continued after %v", took)
	}
}

// TestChanged checks which revisions make the reader look for changes. A lower one means that the database went back.
func TestChanged(t *testing.T) {
	ws := newWatches()
	ws.add(t.Context(), "", 5)
	ws.newest = 5
	for revision, want := range map[int64]int{4: 1, 5: 0, 6: 1} {
		ws.wake = make(chan struct{}, 1)
		ws.changed(revision)
		if len(ws.wake) != want {
			t.Errorf("revision %d wakes the reader %d times, want %d", revision, len(ws.wake), want)
		}
	}
}
