//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// commit1 commits like version 1 of the package.
func (r *raw) commit1(schema string, commits ...state.Commit) {
	r.Helper()
	refused := r.number("select count(*) from "+inSchema(schema, "{schema}.commit_v1("+commitColumns+")"), commitArgs(commits)...)
	if refused != 0 {
		r.Fatal("version 1 was refused")
	}
}

// version1 creates a schema like version 1 of the package. The schema is bound to a cluster and has a shard sealed by
// older.
func version1(t *testing.T) string {
	t.Helper()
	schema := newSchema(t)
	a := admin(t)
	a.exec(inSchema(schema, "create schema {schema};\n"+tables(schema).Steps[0]))
	a.exec(inSchema(schema, "insert into {schema}.meta values ('version', '1'), ('cluster', 'id')"))
	sealed := a.number("select count(*) from "+inSchema(schema, "{schema}.seal_v1($1, $2, $3::text[]::numeric[], $4, false)"),
		[][]byte{[]byte(testShard.Kind)}, []int64{int64(testShard.Number)}, []string{encodeEpoch(older.Epoch)}, [][]byte{[]byte(older.Session)})
	if sealed != 0 {
		t.Fatal("version 1 could not seal")
	}
	return schema
}

// withAdditions creates a schema with all steps and the first n additions.
func withAdditions(t *testing.T, n int) string {
	t.Helper()
	schema := newSchema(t)
	released := tables(schema)
	released.Additions = released.Additions[:n]
	if err := released.Prepare(deadline(t), open(t, newSchema(t)).connections); err != nil {
		t.Fatal(err)
	}
	return schema
}

// TestMigrateFrom1 checks that the newest version reads the data of version 1.
func TestMigrateFrom1(t *testing.T) {
	schema := version1(t)
	a := admin(t)
	first := aCommit(older, 0, "first")
	a.commit1(schema, first)
	a.commit1(schema, aCommit(older, 1, "second"))

	s := open(t, schema)
	if n := a.number(inSchema(schema, "select convert_from(value, 'UTF8')::int from {schema}.meta where name = 'version'")); n != len(tables(schema).Steps) {
		t.Errorf("the schema has version %d now", n)
	}
	var wrong *state.ClusterError
	if err := s.Bind(deadline(t), "other"); !errors.As(err, &wrong) || wrong.Bound != "id" {
		t.Errorf("Bind to another cluster: %v", err)
	}
	wantRecord(t, s, older, 2, "second")
	wantAgendas(t, s)
	third := aCommit(older, 2, "third")
	third.Agenda = &state.Agenda{Due: 5, Dead: 6}
	mustCommit(t, s, third)
	wantAgendas(t, s, state.Entry{Key: "a", Agenda: *third.Agenda})

	mustSeal(t, s, newer)
	last := aCommit(newer, 3, "last")
	last.Agenda = new(state.Agenda)
	mustCommit(t, s, last)
	wantAgendas(t, s)
	// Another Open finds a schema that is up to date.
	wantRecord(t, open(t, schema), newer, 4, "last")
}

// TestMigrateTogether starts many nodes at once, some on an empty schema and some on a schema of version 1.
func TestMigrateTogether(t *testing.T) {
	t.Parallel()
	const nodes, rounds = 8, 3
	for range rounds {
		schemas := []string{newSchema(t), version1(t)}
		stores := make([]*Store, nodes)
		errs := make([]error, nodes)
		var wg sync.WaitGroup
		for i := range nodes {
			schema := schemas[i%len(schemas)]
			wg.Go(func() { stores[i], errs[i] = OpenConfig(deadline(t), config(t, schema), WithSchema(schema)) })
		}
		wg.Wait()
		for i := range nodes {
			if errs[i] != nil {
				t.Errorf("node %d: %v", i, errs[i])
				continue
			}
			if err := seal(stores[i], deadline(t), state.Fence{Epoch: older.Epoch + uint64(i+1), Session: "s"}); err != nil {
				t.Error(err)
			}
			if err := stores[i].Close(); err != nil {
				t.Error(err)
			}
		}
	}
}

func TestNewerSchema(t *testing.T) {
	schema := newSchema(t)
	open(t, schema)
	known := len(tables(DefaultSchema).Steps)
	admin(t).exec(inSchema(schema, "update {schema}.meta set value = $1 where name = 'version'"), []byte(fmt.Sprint(known+1)))
	_, err := OpenConfig(deadline(t), config(t, schema), WithSchema(schema))
	newer := new(NewerSchemaError)
	if !errors.As(err, &newer) || *newer != (NewerSchemaError{Schema: schema, Version: known + 1, Known: known}) {
		t.Errorf("a schema of a newer version: %v", err)
	}
}

// TestForeignTables checks that Open does not change tables that do not belong to the package.
func TestForeignTables(t *testing.T) {
	for name, table := range map[string]string{
		"other columns": "create table {schema}.meta (id int)",
		"no version":    "create table {schema}.meta (name text, value bytea)",
		"odd version":   "create table {schema}.meta as select 'version' as name, 'two'::bytea as value",
	} {
		schema := newSchema(t)
		a := admin(t)
		a.exec(inSchema(schema, "create schema {schema}; "+table))
		if _, err := OpenConfig(deadline(t), config(t, schema), WithSchema(schema)); err == nil || !strings.Contains(err.Error(), schema) {
			t.Errorf("%s: %v", name, err)
		}
		if n := a.number("select count(*) from pg_tables where schemaname = $1", schema); n != 1 {
			t.Errorf("%s: there are %d tables now", name, n)
		}
	}
}

// plainRole creates a role without rights. It also returns a function that configures a pool to use the role.
func plainRole(t *testing.T) (role string, plain func(*pgxpool.Config)) {
	t.Helper()
	pgtest.Private(t)
	role = fmt.Sprintf("cajun_plain_%d", os.Getpid())
	admin(t).exec("create role " + role + " login")
	t.Cleanup(func() { admin(t).exec("drop owned by " + role + " cascade; drop role " + role) })
	return role, func(c *pgxpool.Config) { c.ConnConfig.User = role }
}

// grantUse grants a role the rights to use a schema.
func (r *raw) grantUse(schema, role string) {
	r.Helper()
	r.exec(inSchema(schema, "grant usage on schema {schema} to "+role))
	r.exec(inSchema(schema, "grant select, insert, update, delete on all tables in schema {schema} to "+role))
	r.exec(inSchema(schema, "grant execute on all functions in schema {schema} to "+role))
}

// TestMigrateKeepsRights checks that a role that could use the schema can still use all of it after another role has
// migrated it.
func TestMigrateKeepsRights(t *testing.T) {
	t.Parallel()
	role, plain := plainRole(t)
	for name, give := range map[string]func(a *raw, schema string){
		"granted": func(a *raw, schema string) { a.grantUse(schema, role) },
		"owned": func(a *raw, schema string) {
			a.exec(inSchema(schema, "grant usage on schema {schema} to "+role))
			for _, table := range []string{"meta", "fences", "actors", "actor_rows"} {
				a.exec(inSchema(schema, "alter table {schema}."+table+" owner to "+role))
			}
		},
		"everybody's": func(a *raw, schema string) { a.grantUse(schema, "public") },
		"functions granted": func(a *raw, schema string) {
			// Many databases take this right from new functions.
			a.exec("alter default privileges revoke execute on functions from public")
			a.exec(inSchema(schema, "revoke execute on all functions in schema {schema} from public"))
			a.grantUse(schema, role)
		},
	} {
		t.Run(name, func(t *testing.T) {
			schema := version1(t)
			defer func() { admin(t).exec("alter default privileges grant execute on functions to public") }()
			give(admin(t), schema)
			open(t, schema)
			s := open(t, schema, plain)
			useCollections(t, s)
			for version, due := range []int64{1, 2, 0, 3} {
				mustCommit(t, s, withAgenda(older, uint64(version), "r", due))
			}
			wantAgendas(t, s, agendaDue(3))
			mustCommit(t, s, removal(older, 4))
			mustCommit(t, s, indexed(older, 0))
			mustCommit(t, s, indexed(older, 1))
			wantIndexed(t, s, 2)
		})
	}
}

// wantNoOpen checks that a store does not open, and that the error contains a text.
func wantNoOpen(t *testing.T, schema string, adjust func(*pgxpool.Config), want string) {
	t.Helper()
	cfg := config(t, schema)
	adjust(cfg)
	s, err := OpenConfig(deadline(t), cfg, WithSchema(schema))
	if err == nil {
		s.Close()
	}
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("Open returns %v, want an error with %q", err, want)
	}
}

// describeSchema returns the rows of the table meta, and the numbers of relations and functions.
func (r *raw) describeSchema(schema string) (text string) {
	r.Helper()
	const describe = `select concat_ws(', ', (select string_agg(name || ' ' || encode(value, 'escape'), ', ' order by name) from {schema}.meta),
		(select count(*) from pg_class where relnamespace = '{schema}'::regnamespace),
		(select count(*) from pg_proc where pronamespace = '{schema}'::regnamespace))`
	if err := r.QueryRow(r.ctx, inSchema(schema, describe)).Scan(&text); err != nil {
		r.Fatal(err)
	}
	return text
}

// TestMissingMigrationNeedsOwner opens old schemas with a role that does not own them.
func TestMissingMigrationNeedsOwner(t *testing.T) {
	role, plain := plainRole(t)
	for name, create := range map[string]func(*testing.T) string{
		"steps are missing":            version1,
		"all additions are missing":    func(t *testing.T) string { return withAdditions(t, 0) },
		"the last addition is missing": func(t *testing.T) string { return withAdditions(t, len(tables("").Additions)-1) },
		"the role may run only some": func(t *testing.T) string {
			schema := version1(t)
			admin(t).exec(inSchema(schema, "grant create on schema {schema} to "+role))
			return schema
		},
	} {
		t.Run(name, func(t *testing.T) {
			schema := create(t)
			a := admin(t)
			a.grantUse(schema, role)
			before := a.describeSchema(schema)

			wantNoOpen(t, schema, plain, "start this program once as the owner")
			if after := a.describeSchema(schema); after != before {
				t.Errorf("the schema had %s, and has %s", before, after)
			}

			open(t, schema)
			s := open(t, schema, plain)
			mustSeal(t, s, older)
			useCollections(t, s)
		})
	}
}

// TestMissingRights revokes rights that only some commits and loads need, so a node would fail long after its start.
func TestMissingRights(t *testing.T) {
	role, plain := plainRole(t)
	schema := open(t, newSchema(t)).schema
	a := admin(t)
	a.grantUse(schema, role)
	a.exec(inSchema(schema, "revoke delete on {schema}.collection_rows from "+role))
	a.exec(inSchema(schema, "revoke execute on function {schema}.load_v5, {schema}.commit_one_v6, {schema}.commit_v10 from public, "+role))
	wantNoOpen(t, schema, plain, "lacks rights on collection_rows, commit_one_v6, commit_v10, load_v5")

	a.grantUse(schema, role)
	open(t, schema, plain)
}

// TestReaderOfOldSchema reads a schema of v0.3.0, which has no tables for collections, with a role that may only read.
func TestReaderOfOldSchema(t *testing.T) {
	role, plain := plainRole(t)
	schema := withAdditions(t, 2)
	a := admin(t)
	a.exec(inSchema(schema, "grant usage on schema {schema} to "+role+"; grant select on all tables in schema {schema} to "+role))
	a.exec(inSchema(schema, "insert into {schema}.fences values ($1, $2, $3::text::numeric, $4)"),
		[]byte(testShard.Kind), int64(testShard.Number), encodeEpoch(older.Epoch), []byte(older.Session))
	c := aCommit(older, 0, "r")
	c.Put = append(c.Put, state.Row{Name: "k1", Value: []byte("1")}, state.Row{Name: "k2"}, state.Row{Name: "k3", Value: []byte("3")})
	a.commit1(schema, c)

	cfg := config(t, schema)
	plain(cfg)
	s, err := OpenConfig(pgclient.AsReader(deadline(t)), cfg, WithSchema(schema))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	m, err := s.OpenMoment(deadline(t))
	if err != nil {
		t.Fatal(err)
	}
	defer m.Close()

	cut := state.WithFirstRows(deadline(t), &state.FirstRows{Prefixes: []string{"k"}, Limit: 1})
	if snap, err := m.Load(cut, c.Actor, older); err != nil || len(snap.Rows) != 4 {
		t.Errorf("the load returns %v, %v", snap, err)
	}
	q := rowQuery(state.RecordRows, 2, state.KeySpan("k1"), state.Span{From: "k3", To: "z"})
	for _, want := range []string{`[{"k1" "1"} {"k3" "3"}]`, `[{"row" ""} {"k3" ""}]`} {
		if page, err := m.Rows(deadline(t), q); err != nil || fmt.Sprintf("%q", page.Rows) != want || !page.More {
			t.Errorf("got %q, %v, want %s", page.Rows, err, want)
		}
		q.Descending = true
		q.KeysOnly = true
	}
	if _, err := s.Rows(deadline(t), rowQuery(testCollection, 2, state.AllKeys())); !errors.Is(err, state.ErrInvalid) {
		t.Errorf("a query of a collection returns %v, want ErrInvalid", err)
	}
}

// TestPlainRole checks that the store works with a role that may use the schema but create nothing. If the schema is
// missing, the error names the missing right.
func TestPlainRole(t *testing.T) {
	role, plain := plainRole(t)
	schema := newSchema(t)
	a := admin(t)
	wantNoOpen(t, schema, plain, "allowed to create")
	open(t, schema)
	a.grantUse(schema, role)
	s := open(t, schema, plain)
	if err := s.Bind(deadline(t), "id"); err != nil {
		t.Error(err)
	}
	mustSeal(t, s, older)
	c := aCommit(older, 0, "r")
	c.Delete = []string{"gone"}
	c.Agenda = &state.Agenda{Due: 1}
	mustCommit(t, s, c)
	wantRecord(t, s, older, 1, "r")
	wantAgendas(t, s, state.Entry{Key: "a", Agenda: *c.Agenda})
	mustCommit(t, s, indexed(older, 1))
	wantIndexed(t, s, 2)
	mustCommit(t, s, removal(older, 2))
	wantIndexed(t, s, 0)
	// The lock of the whole table needs no other rights.
	if _, err := s.sendSeals(deadline(t), []state.Seal{{Shard: testShard, Fence: newer}}, true); err != nil {
		t.Error(err)
	}
}
