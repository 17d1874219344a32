//go:build slow

package pgmeta

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata"
)

func put(t testing.TB, s *Store, key, value string, lease metadata.LeaseID) metadata.Result {
	t.Helper()
	r, err := s.Commit(pgtest.Deadline(t), metadata.Txn{Then: []metadata.Op{metadata.Put(key, []byte(value), lease)}})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func grant(t testing.TB, s *Store, ttl time.Duration) metadata.Lease {
	t.Helper()
	lease, err := s.Grant(pgtest.Deadline(t), ttl)
	if err != nil {
		t.Fatal(err)
	}
	return lease
}

// shorten turns the leases of an hour into leases of a second. With that TTL from the start, a lease could end before it has entries.
func shorten(t testing.TB, s *Store, schema string) {
	t.Helper()
	const update = "update {schema}.metadata_leases set ttl = ttl - 3599000, deadline = deadline - 3599000"
	if _, err := s.connections.Pool.Exec(pgtest.Deadline(t), pgclient.InSchema(schema, update)); err != nil {
		t.Fatal(err)
	}
}

// TestEndedOnce lets many leases expire, while several stores are open, commit, and revoke other leases. Each lease
// must end once, and at one revision with its entries. No other change may have this revision.
func TestEndedOnce(t *testing.T) {
	t.Parallel()
	const stores, leases = 5, 20
	schema := pgtest.Schema(t)
	ctx, stop := context.WithCancel(pgtest.Deadline(t))
	defer stop()
	var all []*Store
	for range stores {
		all = append(all, open(t, schema))
	}
	w := all[0].Watch(ctx, "", 1)
	for i := range leases {
		lease := grant(t, all[i%stores], time.Hour)
		put(t, all[i%stores], fmt.Sprint(i, "/a"), "", lease.ID)
		put(t, all[i%stores], fmt.Sprint(i, "/b"), "", lease.ID)
	}
	shorten(t, all[0], schema)
	var commits sync.WaitGroup
	for i, s := range all {
		commits.Go(func() {
			for ctx.Err() == nil {
				lease := grant(t, s, time.Minute)
				put(t, s, fmt.Sprint("busy", i), "", lease.ID)
				if err := s.Revoke(pgtest.Deadline(t), lease.ID); err != nil {
					t.Error(err)
				}
			}
		})
	}
	deleted := make(map[string]int64)
	puts := make(map[int64]bool)
	for last := int64(1); len(deleted) < 2*leases; {
		b, ok := <-w
		if !ok || b.Err != nil {
			t.Fatalf("the watch ended: %v", b.Err)
		}
		for _, e := range b.Events {
			if r := e.Entry.Modified; r != last+1 && (r != last || puts[r] || !e.Deleted) {
				t.Errorf("got %+v after revision %d", e, last)
			}
			last = e.Entry.Modified
			puts[last] = !e.Deleted
			if !e.Deleted || strings.HasPrefix(e.Entry.Key, "busy") {
				continue
			}
			if _, twice := deleted[e.Entry.Key]; twice {
				t.Errorf("%q was deleted twice", e.Entry.Key)
			}
			deleted[e.Entry.Key] = last
		}
	}
	stop()
	commits.Wait()
	for i := range leases {
		if a, b := deleted[fmt.Sprint(i, "/a")], deleted[fmt.Sprint(i, "/b")]; a != b {
			t.Errorf("the entries of a lease were deleted at revisions %d and %d", a, b)
		}
	}
	a := pgtest.Connect(t, pgtest.Server(t))
	if n := a.Number(pgclient.InSchema(schema, "select count(*) from {schema}.metadata_leases")); n != 0 {
		t.Errorf("%d leases are left", n)
	}
}

// TestRenewalsNeverWait holds the lock of all commits, while more commits are waiting than the store has connections.
func TestRenewalsNeverWait(t *testing.T) {
	t.Parallel()
	schema := pgtest.Schema(t)
	s := open(t, schema)
	lease := grant(t, s, time.Minute)
	ctx := pgtest.Deadline(t)
	hold, err := pgtest.Connect(t, pgtest.Server(t)).Begin(ctx)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := hold.Exec(ctx, pgclient.InSchema(schema, "select from {schema}.metadata_revision for update")); err != nil {
		t.Fatal(err)
	}
	var commits sync.WaitGroup
	for i := range 2 * DefaultMaxConns {
		commits.Go(func() { put(t, s, fmt.Sprint(i), "", lease.ID) })
	}
	a := pgtest.Connect(t, pgtest.Server(t))
	pgtest.Until(t, "the commits wait", func() bool {
		return a.Number("select count(*) from pg_stat_activity where application_name = $1 and wait_event_type = 'Lock'",
			schema) == DefaultMaxConns-ownConns
	})
	for range 10 {
		if err := s.KeepAlive(ctx, lease.ID); err != nil {
			t.Error(err)
		}
	}
	if err := hold.Rollback(ctx); err != nil {
		t.Fatal(err)
	}
	commits.Wait()
}

// TestClockSteps changes the time of the previous upkeep, shortly before a lease ends. For the store, that looks like
// an outage, like a step of the server's clock, or like a failover to a server with another clock.
func TestClockSteps(t *testing.T) {
	t.Parallel()
	const ttl = 4 * time.Second
	for name, c := range map[string]struct{ step, least time.Duration }{
		"an outage, or a clock that is ahead": {-time.Hour, ttl - 500*time.Millisecond},
		"a clock that is behind":              {time.Hour, ttl - 500*time.Millisecond},
		"a short outage":                      {-2 * time.Second, 500 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			schema := pgtest.Schema(t)
			s := open(t, schema)
			a := pgtest.Connect(t, pgtest.Server(t))
			lease := grant(t, s, time.Hour)
			r := put(t, s, "k", "", lease.ID)
			stepped := time.Now()
			// The same statement leaves the lease less than two seconds, so that it cannot end before the step.
			a.Do(pgclient.InSchema(schema, `
with upkeep as (update {schema}.metadata_upkeep set seen = {schema}.metadata_clock_v1() + $1::bigint returning passed)
update {schema}.metadata_leases set ttl = $2::bigint, deadline = upkeep.passed + 1900 from upkeep`),
				c.step.Milliseconds(), ttl.Milliseconds())
			b := <-s.Watch(pgtest.Deadline(t), "k", r.Revision)
			if len(b.Events) != 1 || !b.Events[0].Deleted {
				t.Fatalf("got %+v, want the deletion", b)
			}
			if took := time.Since(stepped); took < c.least || took > 10*ttl {
				t.Errorf("the lease ended after %v, want at least %v", took, c.least)
			}
		})
	}
}

// TestOverdueLease checks that a renewal saves a lease that is late, if nobody has ended it. No reader has missed it.
func TestOverdueLease(t *testing.T) {
	schema := pgtest.Schema(t)
	s := open(t, schema)
	a := pgtest.Connect(t, pgtest.Server(t))
	lease := grant(t, s, time.Minute)
	put(t, s, "k", "", lease.ID)
	hold, err := a.Begin(pgtest.Deadline(t))
	if err != nil {
		t.Fatal(err)
	}
	// Without this lock, a store would end the lease.
	_, err = hold.Exec(pgtest.Deadline(t), pgclient.InSchema(schema, "select from {schema}.metadata_upkeep for update"))
	if err != nil {
		t.Fatal(err)
	}
	b := pgtest.Connect(t, pgtest.Server(t))
	b.Do(pgclient.InSchema(schema, "update {schema}.metadata_leases set deadline = 0"))
	if _, found, err := s.Get(pgtest.Deadline(t), "k"); !found || err != nil {
		t.Errorf("found %v, %v", found, err)
	}
	if err := s.KeepAlive(pgtest.Deadline(t), lease.ID); err != nil {
		t.Errorf("KeepAlive: %v", err)
	}
	if err := hold.Rollback(pgtest.Deadline(t)); err != nil {
		t.Fatal(err)
	}
	for range 3 {
		if err := s.upkeepOnce(pgtest.Deadline(t)); err != nil {
			t.Error(err)
		}
	}
	if err := s.KeepAlive(pgtest.Deadline(t), lease.ID); errors.Is(err, metadata.ErrLeaseGone) {
		t.Error("the renewed lease ended")
	}
}
