//go:build slow

package pgstate

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// explained opens a store with one connection, which reports the plan of each statement. The plans contain the settings
// of auto_explain's option set, such as log_analyze.
func explained(t *testing.T, options string) (s *Store, plans func() []string) {
	s, all := explainedAll(t, options)
	return s, func() []string {
		return slices.DeleteFunc(all(), func(plan string) bool { return strings.Contains(plan, "pg_catalog") })
	}
}

// explainedAll is explained with the statements that read the catalogs.
func explainedAll(t *testing.T, options string) (s *Store, plans func() []string) {
	pgtest.Private(t)
	var all []string
	s = open(t, newSchema(t), func(c *pgxpool.Config) {
		c.MaxConns = 1
		c.ConnConfig.OnNotice = func(_ *pgconn.PgConn, n *pgconn.Notice) { all = append(all, n.Message) }
		c.AfterConnect = func(ctx context.Context, conn *pgx.Conn) error {
			_, err := conn.Exec(ctx, `load 'auto_explain'; set auto_explain.log_min_duration = 0;
				set auto_explain.log_nested_statements = on; set client_min_messages = log;`+options)
			return err
		}
	})
	return s, func() []string {
		seen := all
		all = nil
		return seen
	}
}

// TestPlans checks that no statement scans a whole table. The first plans are made while the tables are empty or have
// few rows, and the connections of a new store keep them.
func TestPlans(t *testing.T) {
	t.Run("no statistics", func(t *testing.T) { testPlans(t, false) })
	t.Run("statistics of small tables", func(t *testing.T) { testPlans(t, true) })
}

func testPlans(t *testing.T, analyzed bool) {
	s, plans := explained(t, "")
	var seals []state.Seal
	for n := range uint32(60) {
		seals = append(seals, state.Seal{Shard: state.Shard{Kind: "k", Number: n}, Fence: older})
	}
	if analyzed {
		mustSeal(t, s, older)
		mustCommit(t, s, indexed(older, 0))
		admin(t).exec(inSchema(s.schema, "analyze {schema}.fences, {schema}.actors, {schema}.actor_rows, {schema}.agendas, "+
			"{schema}.index_entries"))
	}
	for round := range uint64(8) { // often enough that the server switches to a generic plan
		if err := errors.Join(s.Seal(deadline(t), seals)...); err != nil {
			t.Fatal(err)
		}
		planCommits(t, s, seals, round)
		planRemovals(t, s, seals)
		planSessionLock(t, s, seals, round)
		planShortWay(t, s, seals[1].Shard)
	}
	whole := regexp.MustCompile(`Seq Scan on (fences|actors|actor_rows|agendas|index_entries)|(Merge|Hash) (Left |Right |Semi |Anti )?Join`)
	// An index scan without a condition reads the whole index. The condition is in the next line.
	unbound := regexp.MustCompile(`Scan (Backward )?using .*(\n +([^I ]|I[^n]).*|$)`)
	all := plans()
	for _, plan := range all {
		if found := whole.FindString(plan) + unbound.FindString(plan); found != "" {
			t.Errorf("%s in %s", found, plan)
		}
	}
	seen := fmt.Sprint(all)
	for _, want := range []string{"fences_pkey", "actors_pkey", "actor_rows_pkey", "agendas_pkey", "index_entries_pkey", "LockRows", "($6)[s.n] = version", "(name >= ($11)[",
		"(name >= p.first) AND (name < p.behind)", "(ROW(value, key) >= ROW($3, $4)) AND (ROW(value, key) < ROW($5, $6))"} {
		if !strings.Contains(seen, want) {
			t.Errorf("no plan has %s", want)
		}
	}
}

// planCommits runs the statements for commits with rows and agendas.
func planCommits(t *testing.T, s *Store, seals []state.Seal, version uint64) {
	t.Helper()
	var group []state.Commit
	for n, seal := range seals {
		c := aCommit(older, version, "r")
		c.Actor.Shard = seal.Shard
		c.Delete = []string{"gone"}
		c.Agenda = &state.Agenda{Due: int64(n % 2)} // set or removed
		group = append(group, c)
	}
	mustCommit(t, s, group...)
	if snap, err := s.Load(deadline(t), group[0].Actor, older); err != nil || snap.Version != version+1 {
		t.Fatal(snap, err)
	}
	if list, err := s.Agenda(deadline(t), group[1].Actor.Shard, "", 10); err != nil || len(list) != 1 {
		t.Fatal(list, err)
	}
	if list, err := s.AgendaShards(deadline(t), "k", 0, 100); err != nil || len(list) != 30 {
		t.Fatal(list, err)
	}
}

// planSessionLock runs the statements of commit_v10.
func planSessionLock(t *testing.T, s *Store, seals []state.Seal, round uint64) {
	t.Helper()
	var group []state.Commit
	for _, seal := range seals {
		group = append(group, state.Commit{Actor: state.Actor{Shard: seal.Shard, Key: fmt.Sprint("stored ", round)}, Fence: older})
	}
	for range 2 {
		mustCommit(t, s, group...)
		for i := range group {
			group[i].Version++
			group[i].Put, group[i].Delete = []state.Row{{Name: "row"}}, []string{"gone"}
		}
	}
	for i := range group {
		group[i] = state.Commit{Actor: group[i].Actor, Fence: older, Version: 2, Remove: true}
	}
	mustCommit(t, s, group...)
}

// planRemovals runs the statements for index entries, prefixes, removals and lists.
func planRemovals(t *testing.T, s *Store, seals []state.Seal) {
	t.Helper()
	var create, change, remove []state.Commit
	one := []state.IndexEntry{{Index: "i", Value: "1"}}
	two := []state.IndexEntry{{Index: "i", Value: "2"}}
	for n, seal := range seals {
		a := state.Actor{Shard: seal.Shard, Key: fmt.Sprint(n)}
		create = append(create, state.Commit{Actor: a, Fence: older, PutIndex: one})
		change = append(change, state.Commit{Actor: a, Fence: older, Version: 1, PutIndex: two, DeleteIndex: one,
			DeletePrefixes: []string{"prefix"}})
		remove = append(remove, state.Commit{Actor: a, Fence: older, Version: 2, Remove: true, DeleteIndex: two})
	}
	mustCommit(t, s, create...)
	mustCommit(t, s, change...)
	for _, descending := range []bool{false, true} {
		r := state.Range{Kind: "k", Index: "i", Descending: descending, Limit: 10}
		if list, err := s.Find(deadline(t), r); err != nil || len(list) != r.Limit {
			t.Fatal(list, err)
		}
	}
	if list, err := s.Scan(deadline(t), seals[0].Shard, "", 10); err != nil || len(list) != 2 {
		t.Fatal(list, err)
	}
	mustCommit(t, s, remove...)
}

// planShortWay runs the statements of commit_one_v6.
func planShortWay(t *testing.T, s *Store, shard state.Shard) {
	t.Helper()
	a := state.Actor{Shard: shard, Key: "alone"}
	entries := []state.IndexEntry{{Index: "i"}}
	mustCommit(t, s, state.Commit{Actor: a, Fence: older, Put: []state.Row{{Name: "r"}}, PutIndex: entries, Agenda: &state.Agenda{Due: 1}})
	mustCommit(t, s, state.Commit{Actor: a, Fence: older, Version: 1, Delete: []string{"r"}, DeleteIndex: entries, Agenda: new(state.Agenda)})
	mustCommit(t, s, state.Commit{Actor: a, Fence: older, Version: 2, Remove: true})
}

// TestPagesCostTheSame reads pages at the beginning, in the middle and at the end of large lists. It counts the blocks
// of the database that the server reads. The tables have no statistics yet.
func TestPagesCostTheSame(t *testing.T) {
	s, plans := explained(t, "set auto_explain.log_analyze = on; set auto_explain.log_buffers = on")
	const actors, page = 50_000, 10
	key := func(n int) string { return fmt.Sprintf("%06d", n) }
	a := admin(t)
	a.exec(inSchema(s.schema, `insert into {schema}.actors
		select 'k', 1, to_char(n, 'FM000000')::bytea, 1, 'record' from generate_series(1, $1::int) n`), actors)
	// All entries of one half have the same value.
	a.exec(inSchema(s.schema, `insert into {schema}.index_entries
		select 'k', 'i', to_char(least(n, $1::int / 2), 'FM000000')::bytea, to_char(n, 'FM000000')::bytea, 1
		from generate_series(1, $1::int) n`), actors)
	blocks := regexp.MustCompile(`(?s)Limit .*?Buffers: shared hit=(\d+)(?: read=(\d+))?`)
	want := func(what string, got int, err error) {
		t.Helper()
		if err != nil || got != page {
			t.Fatalf("%s: %d entries, %v", what, got, err)
		}
		found := blocks.FindStringSubmatch(fmt.Sprint(plans()))
		if found == nil {
			t.Fatalf("%s: no plan was seen", what)
		}
		hit, _ := strconv.Atoi(found[1])
		read, _ := strconv.Atoi(found[2])
		t.Logf("%s: %d blocks", what, hit+read)
		if hit+read > 3*page {
			t.Errorf("%s: the server has read %d blocks for %d entries", what, hit+read, page)
		}
	}
	for range 7 { // until the plan is generic
		for _, n := range []int{0, actors / 4, actors * 3 / 4, actors - page} {
			at := state.Position{Value: key(min(n, actors/2)), Key: key(n)}
			list, err := s.Find(deadline(t), state.Range{Kind: "k", Index: "i", From: at.Next(), Limit: page})
			want(fmt.Sprint("entries behind ", n), len(list), err)
			at = state.Position{Value: key(min(n+page+1, actors/2)), Key: key(n + page + 1)}
			list, err = s.Find(deadline(t), state.Range{Kind: "k", Index: "i", To: at, Descending: true, Limit: page})
			want(fmt.Sprint("entries before ", n+page+1), len(list), err)
			stored, err := s.Scan(deadline(t), state.Shard{Kind: "k", Number: 1}, key(n), page)
			want(fmt.Sprint("actors behind ", n), len(stored), err)
		}
	}
}

// TestOnePlan checks that the server does not plan the statements of each commit again.
func TestOnePlan(t *testing.T) {
	s, plans := explained(t, "set auto_explain.log_verbose = on")
	mustSeal(t, withoutShortWays(s), older)
	for n := range uint64(10) {
		plans()
		mustCommit(t, s, aCommit(older, n, "x"))
	}
	last := strings.Join(plans(), "\n")
	if !strings.Contains(last, "unnest($") || strings.Contains(last, "unnest('{") {
		t.Errorf("the plans of the tenth commit have its values in place of parameters:\n%s", last)
	}
}

// TestPlansAfterEarlyAnalyze checks that collections are found by their whole key, and that queries use indexes, with the statistics of
// tables that have no row or one row.
func TestPlansAfterEarlyAnalyze(t *testing.T) {
	s, plans := explained(t, "")
	mustSeal(t, s, older)
	wrong := regexp.MustCompile(`Seq Scan on \w+|collections_kind_key_text_idx`)
	for round := range 2 {
		admin(t).exec(inSchema(s.schema, "vacuum analyze {schema}.collections, {schema}.actors, {schema}.actor_rows, {schema}.index_entries"))
		plans()
		useCollections(t, s)
		r := state.Range{Kind: testShard.Kind, Index: "i", Limit: 10}
		_, err := s.Count(deadline(t), r)
		if err = errors.Join(err, s.Read(deadline(t), r, "row", func(state.FoundActor) bool { return true })); err != nil {
			t.Fatal(err)
		}
		for _, plan := range plans() {
			if found := wrong.FindString(plan); found != "" {
				t.Errorf("%s in %s", found, plan)
			}
		}
		c := indexed(older, 0)
		c.Actor.Key, c.Collections = fmt.Sprint(round), putting(0, "a").Collections
		mustCommit(t, s, c)
	}
}
