//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/state"
)

const testCollection = 1 << 32

// changing returns aCommit with a change of testCollection.
func changing(version uint64, change state.CollectionChange) state.Commit {
	c := aCommit(older, version, "r")
	change.Collection = testCollection
	c.Collections = []state.CollectionChange{change}
	return c
}

// putting returns a commit for put_v5 if the actor is stored. With one key, it has no other row.
func putting(version uint64, keys ...string) state.Commit {
	var change state.CollectionChange
	for _, key := range keys {
		change.Put = append(change.Put, state.Row{Name: key})
	}
	c := changing(version, change)
	if version > 0 && len(keys) == 1 {
		c.Put = nil
	}
	return c
}

func rowQuery(collection uint64, limit int, spans ...state.Span) state.RowQuery {
	return state.RowQuery{Actor: aCommit(older, 0, "").Actor, Fence: older, Collection: collection, Spans: spans, Limit: limit}
}

// useCollections calls each function of addition 4. The actor of aCommit must not be stored.
func useCollections(t *testing.T, s *Store) {
	t.Helper()
	mustCommit(t, s, putting(0, "a"))
	mustCommit(t, s, putting(1, "b"))
	mustCommit(t, s, putting(2, "a", "b"))
	for _, spans := range [][]state.Span{{state.AllKeys()}, {state.KeySpan("a"), state.KeySpan("b")}} {
		if page, err := s.Rows(deadline(t), rowQuery(testCollection, 9, spans...)); err != nil || len(page.Rows) != 2 {
			t.Fatal(page, err)
		}
	}
	ctx := state.WithFirstRows(deadline(t), &state.FirstRows{Prefixes: []string{"r"}, Limit: 1})
	_, loading := s.Load(ctx, aCommit(older, 0, "").Actor, older)
	if _, err := s.Scan(ctx, testShard, "", 9); err != nil || loading != nil {
		t.Fatal(loading, err)
	}
	mustCommit(t, s, changing(3, state.CollectionChange{Purge: []state.Span{state.AllKeys()}, Remove: true}))
	mustCommit(t, s, removal(older, 4))
}

// TestGaps checks the table that the views read.
func TestGaps(t *testing.T) {
	s := open(t, newSchema(t))
	a := admin(t)
	mustSeal(t, s, older)
	for version, step := range []struct {
		change state.CollectionChange
		want   string
	}{
		{state.CollectionChange{SetsGaps: true}, `{}`},
		{state.CollectionChange{SetsGaps: true, Gaps: []state.Span{{To: "\x00"}, {From: "a", To: "b"}}}, `{"\\x","\\x00","\\x61","\\x62"}`},
		{state.CollectionChange{Delete: []string{"a"}}, `{"\\x","\\x00","\\x61","\\x62"}`},
		{state.CollectionChange{SetsGaps: true, Put: []state.Row{{Name: "a"}}}, `{}`},
		{state.CollectionChange{Remove: true, Delete: []string{"a"}}, ``},
	} {
		mustCommit(t, s, changing(uint64(version), step.change))
		var got string
		err := a.QueryRow(a.ctx, inSchema(s.schema, "select coalesce(max(gaps::text), '') from {schema}.collections where key_text = 'a'")).Scan(&got)
		if err != nil || got != step.want {
			t.Errorf("after commit %d, the gaps are %s, want %s: %v", version, got, step.want, err)
		}
	}
}

// TestAdditionWaitsForOtherMigrations holds the lock of all migrations. A node that gave up would not start.
func TestAdditionWaitsForOtherMigrations(t *testing.T) {
	thorough.Only(t, "it waits longer than an addition waits for a table")
	own := database(t, "")
	s := open(t, "cajun", own)
	a := admin(t)
	later := tables("cajun")
	later.Additions = append(later.Additions, "create table {schema}.later ()")
	holder, err := s.connections.Pool.Begin(deadline(t))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := holder.Exec(deadline(t), "select pg_advisory_xact_lock(x'63616a756e'::bigint)"); err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() { done <- later.Prepare(deadline(t), s.connections) }()
	until(t, "the addition has waited longer than for a table", func() bool {
		return len(done) > 0 || a.number(`select count(*) from pg_stat_activity
			where application_name = 'cajun' and wait_event = 'advisory' and query_start < now() - interval '1.1 s'`) > 0
	})
	err = errors.Join(holder.Rollback(deadline(t)), <-done)
	if _, missing := s.connections.Pool.Exec(deadline(t), "table cajun.later"); err != nil || missing != nil {
		t.Fatal(err, missing)
	}
}

// TestPutHoldsFence stops put_v5 at a row. A seal must wait for it, and must refuse the next call.
func TestPutHoldsFence(t *testing.T) {
	t.Run("one row", func(t *testing.T) { testPutHoldsFence(t, "a") })
	t.Run("two rows", func(t *testing.T) { testPutHoldsFence(t, "a", "b") })
}

func testPutHoldsFence(t *testing.T, keys ...string) {
	s := open(t, newSchema(t))
	locker := admin(t)
	a := admin(t)
	mustSeal(t, s, older)
	mustCommit(t, s, putting(0, "a"))
	locker.exec(inSchema(s.schema, "begin; select from {schema}.collection_rows for update"))
	done := make(chan error, 2)
	go func() { done <- s.Commit(deadline(t), []state.Commit{putting(1, keys...)}) }()
	until(t, "the commit waits", func() bool { return a.waiting(s.schema) == 1 })
	go func() { done <- seal(s, deadline(t), newer) }()
	until(t, "the seal waits", func() bool { return len(done) > 0 || a.waiting(s.schema) == 2 })
	if len(done) > 0 {
		t.Error("the seal has ended before the commit")
	}
	locker.exec("commit")
	if err := errors.Join(<-done, <-done); err != nil {
		t.Fatal(err)
	}
	if err := s.Commit(deadline(t), []state.Commit{putting(2, keys...)}); !errors.As(err, new(*state.FencedError)) {
		t.Errorf("got %v, want a FencedError", err)
	}
}

// TestPutOfOneRow checks that put_v5 creates a collection, and writes nothing with another version.
func TestPutOfOneRow(t *testing.T) {
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, ""))
	mustCommit(t, s, putting(1, "a"))
	if err := s.Commit(deadline(t), []state.Commit{putting(1, "b")}); !errors.As(err, new(*state.ConflictError)) {
		t.Errorf("got %v, want a ConflictError", err)
	}
	mustCommit(t, s, putting(2, "c"))
	if page, err := s.Rows(deadline(t), rowQuery(testCollection, 10, state.AllKeys())); err != nil || len(page.Rows) != 2 {
		t.Errorf("got %v, %v, want the rows a and c", page, err)
	}
}

// TestConsecutiveRows puts rows with consecutive numbers. Some commits have only new ones, and some also replace the first or the last.
func TestConsecutiveRows(t *testing.T) {
	s := open(t, newSchema(t))
	mustSeal(t, s, older)
	for version, first := range []int{3, 5, 6, 2, 0} {
		mustCommit(t, s, putting(uint64(version), fmt.Sprintf("%08d", first), fmt.Sprintf("%08d", first+1)))
	}
	if page, err := s.Rows(deadline(t), rowQuery(testCollection, 10, state.AllKeys())); err != nil || len(page.Rows) != 8 {
		t.Errorf("got %v, %v, want 8 rows", page, err)
	}
}

// TestRowsCostTheSame counts the blocks that the server reads for an actor with many rows. Half of the keys have the same first
// eight bytes. The server makes its plans for tiny tables first, and then for large ones.
func TestRowsCostTheSame(t *testing.T) {
	s, plans := explained(t, "set auto_explain.log_analyze = on; set auto_explain.log_buffers = on; set auto_explain.log_timing = off")
	a := admin(t)
	version := uint64(1)
	analyze := inSchema(s.schema, "analyze {schema}.fences, {schema}.actors, {schema}.actor_rows, {schema}.collections, {schema}.collection_rows")
	mustSeal(t, s, older)
	mustCommit(t, s, putting(0, "a", "evt")) // the first deletion must find a row, so that it plans all its statements
	a.exec(inSchema(s.schema, `alter table {schema}.collection_rows set (autovacuum_enabled = off);
		alter table {schema}.actor_rows set (autovacuum_enabled = off);`) + analyze)
	blocks := regexp.MustCompile(`Buffers: shared(?: hit=(\d+))?(?: read=(\d+))?`)
	check := func(what string, err error, isLarge bool) {
		t.Helper()
		all := plans()
		if err != nil || len(all) == 0 {
			t.Fatalf("%s: %d plans, %v", what, len(all), err)
		}
		found := blocks.FindStringSubmatch(all[len(all)-1])
		hit, _ := strconv.Atoi(found[1])
		read, _ := strconv.Atoi(found[2])
		if text := strings.Join(all, "\n"); (isLarge && hit+read > 90) || strings.Contains(text, "JIT:") || strings.Contains(text, "Seq Scan on") {
			t.Errorf("%s has read %d blocks:\n%s", what, hit+read, text)
		}
	}
	work := func(isLarge bool) {
		plans()
		for _, middle := range []string{"00020000", "evt_2026_00020000"} {
			for _, spans := range [][]state.Span{{{To: middle}}, {{From: middle, To: state.EndOfKeys}}, {state.KeySpan(middle + "x")},
				{{From: "evt_2025", To: "evt_2026_00000003"}}, {{From: "evt_2026_00039997", To: "f"}}} {
				for n := range 8 {
					q := rowQuery([]uint64{testCollection, state.RecordRows}[n%2], 10, spans...)
					q.Descending = n&2 != 0
					if n&4 != 0 && spans[0].To != state.EndOfKeys {
						q.Spans = append(q.Spans, state.KeySpan("z"))
					}
					_, err := s.Rows(deadline(t), q)
					check(fmt.Sprintf("%+.30q, variant %d", q.Spans, n), err, isLarge)
				}
			}
			c := changing(version, state.CollectionChange{Delete: []string{middle}, Purge: []state.Span{{From: "evt", To: "evt_2026_00000002"}}})
			c.DeletePrefixes = []string{"c/"}
			check("a deletion", s.Commit(deadline(t), []state.Commit{c}), isLarge)
			check("a put", s.Commit(deadline(t), []state.Commit{putting(version+1, middle)}), isLarge)
			check("two puts", s.Commit(deadline(t), []state.Commit{putting(version+2, "00020000", "00020001")}), isLarge)
			version += 3
		}
		cut := state.WithFirstRows(deadline(t), &state.FirstRows{Prefixes: []string{"0", "evt"}, Limit: 1})
		_, err := s.Load(cut, aCommit(older, 0, "").Actor, older)
		check("a load", err, isLarge)
		_, err = s.Scan(cut, testShard, "", 10)
		check("a scan", err, isLarge)
	}
	work(false)
	a.exec(inSchema(s.schema, `
		insert into {schema}.collection_rows
			select id, ('x' || encode(substr(name, 1, 8), 'hex'))::bit(64)::bigint # (1::bigint << 63), name, ''
			from {schema}.collections, unnest(array['', 'evt_2026_']) prefix, generate_series(1, 40000) n,
				convert_to(prefix || to_char(n, 'FM00000000'), 'UTF8') name on conflict do nothing;
		insert into {schema}.actor_rows select kind, shard, key, name, value from {schema}.actors, {schema}.collection_rows`))
	work(true)
	a.exec(analyze)
	work(false) // the new plans read the catalogue
	work(true)
}
