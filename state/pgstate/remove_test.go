//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/seed"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

// indexed returns aCommit with an agenda, and with a change of its entry in index "i". Each version has its own entry.
func indexed(f state.Fence, version uint64) state.Commit {
	c := withAgenda(f, version, "r"+strconv.FormatUint(version, 10), 1)
	c.PutIndex = []state.IndexEntry{{Index: "i", Value: strconv.FormatUint(version+1, 10)}}
	if version > 0 {
		c.DeleteIndex = []state.IndexEntry{{Index: "i", Value: strconv.FormatUint(version, 10)}}
	}
	return c
}

// removal returns the removal of an actor that indexed has written.
func removal(f state.Fence, version uint64) state.Commit {
	return state.Commit{Actor: aCommit(f, 0, "").Actor, Fence: f, Version: version, Remove: true,
		DeleteIndex: []state.IndexEntry{{Index: "i", Value: strconv.FormatUint(version, 10)}}}
}

// wantIndexed checks all data of the actor that indexed has written. Version 0 is an actor that is not stored.
func wantIndexed(t testing.TB, s *Store, version uint64) {
	t.Helper()
	found, err := s.Find(deadline(t), state.Range{Kind: testShard.Kind, Index: "i", Limit: 10})
	if err != nil {
		t.Fatal(err)
	}
	stored, err := s.Scan(deadline(t), testShard, "", 10)
	if err != nil {
		t.Fatal(err)
	}
	if version == 0 {
		wantAgendas(t, s)
		if len(found)+len(stored) > 0 {
			t.Errorf("a removed actor has entries %v and data %v", found, stored)
		}
		return
	}
	wantAgendas(t, s, agendaDue(1))
	want := state.Found{Value: strconv.FormatUint(version, 10), Actor: aCommit(older, 0, "").Actor}
	if !slices.Equal(found, []state.Found{want}) {
		t.Errorf("the index has %v, want %v", found, want)
	}
	if len(stored) != 1 || stored[0].Version != version || len(stored[0].Rows) != 1 {
		t.Errorf("stored are %v, want one actor at version %d", stored, version)
	}
}

// TestRemovalHolds starts another operation while a removal is running. The removal has compared its fence and version,
// and waits for a row.
func TestRemovalHolds(t *testing.T) {
	t.Parallel()
	commit := func(c state.Commit) func(*Store, context.Context) error {
		return func(s *Store, ctx context.Context) error { return s.Commit(ctx, []state.Commit{c}) }
	}
	for name, c := range map[string]struct {
		other   func(*Store, context.Context) error
		refused bool
		version uint64
	}{
		"create again":   {other: commit(indexed(older, 0)), version: 1},
		"write":          {other: commit(indexed(older, 2)), refused: true},
		"write a record": {other: commit(aCommit(older, 2, "r")), refused: true},
		"remove":         {other: commit(removal(older, 2)), refused: true},
		"check": {other: commit(state.Commit{Actor: aCommit(older, 0, "").Actor, Fence: older, Version: 2, Check: true}),
			refused: true},
		"check that it is gone": {other: commit(state.Commit{Actor: aCommit(older, 0, "").Actor, Fence: older, Check: true})},
		"seal":                  {other: func(s *Store, ctx context.Context) error { return seal(s, ctx, newer) }},
	} {
		t.Run(name, func(t *testing.T) {
			s := open(t, newSchema(t))
			watch := admin(t)
			mustSeal(t, s, older)
			mustCommit(t, s, indexed(older, 0))
			mustCommit(t, s, indexed(older, 1))
			h := holdCommit(t, s, deadline(t), removal(older, 2))
			done := make(chan error, 1)
			go func() { done <- c.other(s, deadline(t)) }()
			until(t, "both wait", func() bool { return watch.waiting(s.schema) == 2 })
			wantIndexed(t, s, 2)
			h.release()
			if err := <-h.done; err != nil {
				t.Error(err)
			}
			err := <-done
			var conflict *state.ConflictError
			if errors.As(err, &conflict) != c.refused || (!c.refused && err != nil) {
				t.Errorf("the other operation: %v; refused must be %v", err, c.refused)
			}
			wantIndexed(t, s, c.version)
		})
	}
}

// TestRemovalFails ends the connection of a removal that has already deleted the index entry.
func TestRemovalFails(t *testing.T) {
	s := open(t, newSchema(t))
	a := admin(t)
	mustSeal(t, s, older)
	mustCommit(t, s, indexed(older, 0))
	h := holdAgenda(t, s, deadline(t), removal(older, 1))
	a.exec(`select pg_terminate_backend(pid) from pg_stat_activity
		where application_name = $1 and wait_event_type = 'Lock'`, s.schema)
	wantUnknown(t, <-h.done)
	h.release()
	wantIndexed(t, s, 1)
}

// deadlocks counts the statements that the server has ended because of a deadlock. The store hides them, because it
// retries.
type deadlocks struct{ atomic.Int64 }

func (d *deadlocks) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	return ctx
}

func (d *deadlocks) TraceQueryEnd(_ context.Context, _ *pgx.Conn, data pgx.TraceQueryEndData) {
	if pgclient.Code(data.Err) == "40P01" {
		d.Add(1)
	}
}

// TestIndexStress changes the index entries of overlapping groups of actors at the same time. Some commits also remove
// or create actors. At the end, the index must match the records, and no deadlock may have occurred.
func TestIndexStress(t *testing.T) {
	t.Parallel()
	const writers, actors = 8, 20
	rounds := thorough.Rounds(10, 60)
	random := seed.For(t)
	var dead deadlocks
	s := open(t, newSchema(t), func(c *pgxpool.Config) { c.ConnConfig.Tracer = &dead })
	mustSeal(t, s, older)
	for n := range actors {
		mustCommit(t, s, change(stressActor(n), state.Snapshot{}, "first"))
	}
	var applied atomic.Int64
	var wg sync.WaitGroup
	for w := range writers {
		wg.Go(func() {
			for round := range rounds {
				err := s.Commit(deadline(t), stressGroup(t, s, random, random.Perm(actors)[:4], fmt.Sprintf("%d/%d", w, round)))
				var conflict *state.ConflictError
				if err == nil {
					applied.Add(1)
				} else if !errors.As(err, &conflict) {
					t.Error(err)
				}
			}
		})
	}
	wg.Wait()
	t.Logf("%d of %d groups were applied", applied.Load(), writers*rounds)
	if n := dead.Load(); n > 0 || applied.Load() == 0 {
		t.Errorf("%d deadlocks", n)
	}
	wantIndexOfRecords(t, s)
}

func stressActor(n int) state.Actor { return state.Actor{Shard: testShard, Key: fmt.Sprint(n)} }

// change returns a commit of an actor whose only index entry always equals its record.
func change(a state.Actor, old state.Snapshot, record string) state.Commit {
	c := state.Commit{Actor: a, Fence: older, Version: old.Version, Record: []byte(record),
		PutIndex: []state.IndexEntry{{Index: "i", Value: record}}}
	if old.Version > 0 {
		c.DeleteIndex = []state.IndexEntry{{Index: "i", Value: string(old.Record)}}
	}
	return c
}

// stressGroup returns changes of actors, and removes some of them. It never creates an actor again, because a commit
// for the first life could then match the second one. Instead, it creates another actor.
func stressGroup(t *testing.T, s *Store, random seed.Random, actors []int, value string) []state.Commit {
	var group []state.Commit
	for _, n := range actors {
		a := stressActor(n)
		old, err := s.Load(deadline(t), a, older)
		if err != nil {
			t.Error(err)
		}
		if old.Version == 0 {
			a.Key = fmt.Sprint(n, " after ", value)
		}
		c := change(a, old, value)
		if old.Version > 0 && random.IntN(30) == 0 {
			c.Remove = true
			c.Record = nil
			c.PutIndex = nil
		}
		group = append(group, c)
	}
	return group
}

// wantIndexOfRecords checks that each actor has one index entry, which equals its record.
func wantIndexOfRecords(t *testing.T, s *Store) {
	t.Helper()
	stored, err := s.Scan(deadline(t), testShard, "", math.MaxInt)
	if err != nil {
		t.Fatal(err)
	}
	want := map[state.Found]bool{}
	for _, a := range stored {
		want[state.Found{Value: string(a.Record), Actor: state.Actor{Shard: testShard, Key: a.Key}}] = true
	}
	found, err := s.Find(deadline(t), state.Range{Kind: testShard.Kind, Index: "i", Limit: math.MaxInt})
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range found {
		if !want[f] {
			t.Errorf("the index has %v, which is not the actor's record", f)
		}
	}
	if len(found) != len(want) {
		t.Errorf("the index has %d entries for %d actors", len(found), len(want))
	}
}
