//go:build slow

package pgstate

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/internal/loads"
)

// partition replaces tables with partitioned ones, like an administrator. Each is a name and the column of the hash.
func (r *raw) partition(schema string, tables ...string) {
	r.Helper()
	for _, table := range tables {
		name, column, _ := strings.Cut(table, " ")
		r.exec(inSchema(schema, fmt.Sprintf(`alter table {schema}.%[1]s rename to before;
			create table {schema}.%[1]s (like {schema}.before including all) partition by hash (%[2]s);
			create table {schema}.%[1]s_0 partition of {schema}.%[1]s for values with (modulus 2, remainder 0);
			create table {schema}.%[1]s_1 partition of {schema}.%[1]s for values with (modulus 2, remainder 1);
			insert into {schema}.%[1]s table {schema}.before; drop table {schema}.before cascade`, name, column)))
	}
}

// crowd is the number of actors that commitCrowd creates. One of two partitions gets all of them in one of 2^31 cases.
const crowd = 32

// commitCrowd creates actors that have a row in each table, and two in actor_rows.
func commitCrowd(t *testing.T, s *Store) (all []state.Actor) {
	t.Helper()
	mustSeal(t, s, older)
	var commits []state.Commit
	for n := range crowd {
		c := indexed(older, 0)
		c.Actor.Key, c.Collections, c.Put = fmt.Sprint(n), putting(0, "a").Collections, append(c.Put, state.Row{Name: "prefix"})
		all, commits = append(all, c.Actor), append(commits, c)
	}
	mustCommit(t, s, commits...)
	return all
}

// TestDeletionsInPartitions partitions the tables of an open store, and then uses each statement that deletes by position.
func TestDeletionsInPartitions(t *testing.T) {
	t.Parallel()
	s := withoutShortWays(open(t, newSchema(t)))
	a := admin(t)
	actors := commitCrowd(t, s)
	a.partition(s.schema, "actors key", "actor_rows key", "agendas key", "index_entries key", "collection_rows owner")
	entry := []state.IndexEntry{{Index: "i", Value: "1"}}
	mustCommit(t, s, state.Commit{Actor: actors[0], Fence: older, Version: 1, Delete: []string{"row"}, DeletePrefixes: []string{"pre"},
		Agenda: new(state.Agenda), DeleteIndex: entry, Collections: []state.CollectionChange{{Collection: testCollection, Delete: []string{"a"}}}})
	mustCommit(t, s, state.Commit{Actor: actors[1], Fence: older, Version: 1, Remove: true, DeleteIndex: entry})
	for table, want := range map[string]int{"actors": crowd - 1, "actor_rows": 2 * (crowd - 2), "agendas": crowd - 2,
		"index_entries": crowd - 2, "collection_rows": crowd - 1} {
		if n := a.number(inSchema(s.schema, "select count(*) from {schema}."+table)); n != want {
			t.Errorf("%s has %d rows, want %d", table, n, want)
		}
	}
	open(t, s.schema)
}

// TestInheritance moves a row to a child table while the store is open. The row then has the position of another one.
func TestInheritance(t *testing.T) {
	t.Parallel()
	s := open(t, newSchema(t))
	a := admin(t)
	c := changing(1, state.CollectionChange{Delete: []string{"a"}})
	c.Actor = commitCrowd(t, s)[0]
	a.exec(inSchema(s.schema, `create table {schema}.archive () inherits ({schema}.collection_rows);
		with moved as (delete from {schema}.collection_rows where ctid = '(0,2)' returning *) insert into {schema}.archive table moved`))
	mustCommit(t, s, c)
	if n := a.number(inSchema(s.schema, "select count(*) from {schema}.collection_rows")); n != crowd-1 {
		t.Errorf("there are %d rows, want %d", n, crowd-1)
	}

	ctx, cancel := context.WithCancel(deadline(t))
	var watch sync.WaitGroup
	defer watch.Wait()
	defer cancel()
	watch.Go(func() { s.Limits().Losses.Watch(ctx, func(int) { t.Error("the same server counts as a new one") }) })
	until(t, "the store has noticed the child", func() bool { return s.unfitTable() != nil })
	_, opening := OpenConfig(deadline(t), config(t, s.schema), WithSchema(s.schema))
	for _, err := range []error{opening, s.Commit(deadline(t), []state.Commit{aCommit(older, 0, "r")})} {
		if err == nil || !strings.Contains(err.Error(), "inherits from") {
			t.Errorf("got %v, want a refusal", err)
		}
	}
}

// TestReadsWaitForPartitions lets each read wait for an administrator who replaces one of its tables. The URL asks for
// isolation levels at which the read would miss the rows.
func TestReadsWaitForPartitions(t *testing.T) {
	t.Parallel()
	for mode, level := range map[pgx.QueryExecMode]pgx.TxIsoLevel{
		pgx.QueryExecModeCacheStatement: pgx.RepeatableRead,
		pgx.QueryExecModeExec:           pgx.Serializable,
	} {
		t.Run(mode.String(), func(t *testing.T) {
			t.Parallel()
			s := open(t, newSchema(t), func(c *pgxpool.Config) {
				c.MaxConns = 1
				c.ConnConfig.DefaultQueryExecMode = mode
				c.ConnConfig.RuntimeParams["default_transaction_isolation"] = string(level)
			})
			a := admin(t)
			observer := admin(t)
			ctx := deadline(t)
			actor := commitCrowd(t, s)[0]
			r := state.Range{Kind: testShard.Kind, Index: "i", Limit: 10}
			rows := func(collection uint64, spans ...state.Span) func() (any, error) {
				q := rowQuery(collection, 10, spans...)
				q.Actor = actor
				return func() (any, error) { return s.Rows(ctx, q) }
			}
			witness := func(read func(state.Range) error) func() (any, error) {
				return func() (any, error) {
					r := r
					r.Witness = &state.Witness{Actor: actor, Version: 1}
					err := read(r)
					return r.Witness.Holds(), err
				}
			}
			for n, c := range []struct {
				table string
				read  func() (any, error)
			}{
				{"actor_rows", func() (any, error) { return s.Load(ctx, actor, older) }},
				{"actor_rows", func() (any, error) { return s.Load(asNode(t), actor, older) }},
				{"actors", func() (any, error) {
					l := &loads.Load{Actor: actor, Fence: older}
					err := s.loadMany(ctx, []*loads.Load{l})
					return l.Snapshot, err
				}},
				{"actor_rows", func() (any, error) { return s.Scan(ctx, testShard, "", 2) }},
				{"agendas", func() (any, error) { return s.Agenda(ctx, testShard, "", 2) }},
				{"agendas", func() (any, error) { return s.AgendaShards(ctx, testShard.Kind, 0, 2) }},
				{"index_entries", func() (any, error) { return s.Find(ctx, r) }},
				{"index_entries", func() (any, error) { return s.Count(ctx, r) }},
				{"actors", witness(func(r state.Range) error { _, err := s.Count(ctx, r); return err })},
				{"fences", func() (any, error) { return s.Fences(ctx, state.Shard{}, 2) }},
				{"collection_rows", rows(testCollection, state.KeySpan("a"))},
				{"collections", rows(testCollection, state.KeySpan("a"), state.KeySpan("b"))},
				{"actor_rows", rows(state.RecordRows, state.KeySpan("row"))},
			} {
				var want string
				for range 7 { // a prepared statement then has its generic plan
					want = fmt.Sprint(c.read())
				}
				a.exec(inSchema(s.schema, "begin; lock table {schema}."+c.table))
				got := make(chan string, 1)
				go func() { got <- fmt.Sprint(c.read()) }()
				until(t, "the read waits", func() bool { return observer.waiting(s.schema) > 0 })
				a.replaceLocked(s.schema, c.table, n)
				if got := <-got; got != want || !strings.HasSuffix(got, "<nil>") {
					t.Errorf("read %d of %s: got %s, want %s", n, c.table, got, want)
				}
			}
		})
	}
}

// replaceLocked replaces a table with a copy, and commits. The number makes the name of the old table unique.
func (r *raw) replaceLocked(schema, table string, n int) {
	r.Helper()
	r.exec(inSchema(schema, fmt.Sprintf(`alter table {schema}.%[1]s rename to before%[2]d;
		create table {schema}.%[1]s (like {schema}.before%[2]d including all);
		insert into {schema}.%[1]s table {schema}.before%[2]d; commit`, table, n)))
}

// TestMomentWaitsForPartitions begins a moment while an administrator replaces each of its tables.
func TestMomentWaitsForPartitions(t *testing.T) {
	t.Parallel()
	s := open(t, newSchema(t))
	a := admin(t)
	observer := admin(t)
	ctx := deadline(t)
	q := rowQuery(testCollection, 10, state.AllKeys())
	q.Actor = commitCrowd(t, s)[0]
	read := func() string {
		m, err := s.OpenMoment(ctx)
		if err != nil {
			return err.Error()
		}
		defer m.Close()
		return fmt.Sprint(m.Load(ctx, q.Actor, older)) + fmt.Sprint(m.Scan(ctx, testShard, "", 2)) + fmt.Sprint(m.Rows(ctx, q))
	}

	want := read()
	for n, table := range []string{"fences", "actors", "actor_rows", "collections", "collection_rows"} {
		a.exec(inSchema(s.schema, "begin; lock table {schema}."+table))
		got := make(chan string, 1)
		go func() { got <- read() }()
		until(t, "the moment waits", func() bool { return observer.waiting(s.schema) > 0 })
		a.replaceLocked(s.schema, table, n)
		if got := <-got; got != want || strings.Count(got, "<nil>") != 3 {
			t.Errorf("%s: got %s, want %s", table, got, want)
		}
	}
}

// TestPartitionsOfTheManual runs the statement of the manual on a table with a view and a further role.
func TestPartitionsOfTheManual(t *testing.T) {
	manual, err := os.ReadFile("../../docs/postgres.md")
	if err != nil {
		t.Fatal(err)
	}
	recipe := regexp.MustCompile("(?s)## Table partitioning.*?```sql(.*?)```").FindSubmatch(manual)[1]
	role, plain := plainRole(t)
	schema := open(t, newSchema(t)).schema
	a := admin(t)
	a.grantUse(schema, role)
	s := open(t, schema, plain)
	c := changing(1, state.CollectionChange{Delete: []string{"a"}})
	c.Actor = commitCrowd(t, s)[0]
	a.exec(inSchema(schema, "create view {schema}.shown with (security_barrier) as select name from {schema}.collection_rows"))
	a.exec(inSchema(schema, strings.ReplaceAll(string(recipe), "cajun.", "{schema}.")))
	mustCommit(t, s, c)
	if n := a.number(inSchema(schema, `select count(*) from {schema}.shown, pg_class v
		where v.oid = '{schema}.shown'::regclass and v.reloptions = '{security_barrier=true}'`)); n != crowd-1 {
		t.Errorf("the view has %d rows, want %d", n, crowd-1)
	}
}
