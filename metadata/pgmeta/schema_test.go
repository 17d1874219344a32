//go:build slow

package pgmeta

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/metadata"
)

// without counts the tables of a schema that have no primary key.
const without = `select count(*) from pg_class c where c.relnamespace = $1::regnamespace and c.relkind = 'r'
and not exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary)`

// released prepares a schema like release v0.2.0, and returns how its nodes open it.
func released(t *testing.T, schema string) func() {
	t.Helper()
	tables := pgclient.Tables{Schema: schema, Meta: "metadata_meta", Steps: tables(schema).Steps[:1]}
	open := func() {
		t.Helper()
		conns, err := pgclient.Open(pgtest.Deadline(t), pgtest.Config(t, schema), metadata.ErrClosed)
		if err != nil {
			t.Fatal(err)
		}
		defer conns.Close()
		if err := tables.Prepare(pgtest.Deadline(t), conns); err != nil {
			t.Fatal(err)
		}
	}
	open()
	return open
}

// TestPrimaryKeys adds the missing primary key to the tables of a release, whose programs do not notice an addition. During a dump, the
// start fails, because all requests would wait behind the migration.
func TestPrimaryKeys(t *testing.T) {
	t.Parallel()
	schema := pgtest.Schema(t)
	a := pgtest.Connect(t, pgtest.Server(t))
	openReleased := released(t, schema)
	commit := func(key string) {
		t.Helper()
		a.Do(pgclient.InSchema(schema, "select {schema}.metadata_commit_v1('{}', '{}', '{}', array[$1::bytea], array['v'::bytea], '{0}')"), []byte(key))
	}
	commit("k")
	commit("k")

	dump := pgtest.Connect(t, pgtest.Server(t))
	dump.Do("begin")
	dump.Do(pgclient.InSchema(schema, "lock table {schema}.metadata_changes in access share mode"))
	early, err := OpenConfig(pgtest.Deadline(t), pgtest.Config(t, schema), WithSchema(schema))
	if err == nil {
		early.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "start this program again when it has ended") {
		t.Errorf("during a dump, Open returns %v", err)
	}
	dump.Do("rollback")

	s := open(t, schema)
	if n := a.Number(without, schema); n != 0 {
		t.Errorf("%d tables have no primary key", n)
	}
	w := s.Watch(pgtest.Deadline(t), "k", 1)
	commit("k")
	for events := 0; events < 3; {
		b := <-w
		if b.Err != nil {
			t.Fatal(b.Err)
		}
		events += len(b.Events)
	}
	openReleased()
}

// TestPublication runs each kind of write in a database with a publication for all tables.
func TestPublication(t *testing.T) {
	t.Parallel()
	a := pgtest.Connect(t, pgtest.Server(t))
	name := fmt.Sprint("published_", time.Now().UnixNano())
	a.Do("create database " + name)
	t.Cleanup(func() { pgtest.Connect(t, pgtest.Server(t)).Do("drop database " + name + " with (force)") })
	published := func(c *pgxpool.Config) { c.ConnConfig.Database = name }
	cfg := pgtest.Config(t, "publication")
	published(cfg)
	p, err := pgx.ConnectConfig(pgtest.Deadline(t), cfg.ConnConfig)
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close(pgtest.Deadline(t))
	if _, err := p.Exec(pgtest.Deadline(t), "create publication everything for all tables"); err != nil {
		t.Fatal(err)
	}
	s := open(t, "cajun", published)
	for range 11 { // the server deletes the oldest changes
		put(t, s, "large", strings.Repeat("v", 1<<20), 0)
	}
	for _, end := range []func(metadata.LeaseID) error{
		func(id metadata.LeaseID) error { return s.Revoke(pgtest.Deadline(t), id) },
		func(metadata.LeaseID) error { shorten(t, s, "cajun"); return nil }, // ends after its TTL
	} {
		lease := grant(t, s, time.Hour)
		if err := s.KeepAlive(pgtest.Deadline(t), lease.ID); err != nil {
			t.Error(err)
		}
		r := put(t, s, "bound", "", lease.ID)
		w := s.Watch(pgtest.Deadline(t), "bound", r.Revision)
		if err := end(lease.ID); err != nil {
			t.Error(err)
		}
		if b := <-w; len(b.Events) != 1 || !b.Events[0].Deleted {
			t.Errorf("got %+v, want the end of the lease", b)
		}
	}
}

// TestReplacedEntries lets each request that compares or reads entries wait for an administrator who replaces their table.
func TestReplacedEntries(t *testing.T) {
	t.Parallel()
	for name, finds := range map[string]func(*Store) (bool, error){
		"Get": func(s *Store) (bool, error) {
			_, exists, err := s.Get(pgtest.Deadline(t), "key")
			return exists, err
		},
		"List": func(s *Store) (bool, error) {
			list, err := s.List(pgtest.Deadline(t), "")
			return len(list.Entries) == 1, err
		},
		"Commit": func(s *Store) (bool, error) {
			r, err := s.Commit(pgtest.Deadline(t), metadata.Txn{If: []metadata.Cond{metadata.Present("key")}})
			return r.Applied, err
		},
	} {
		schema := pgtest.Schema(t)
		s := open(t, schema, func(c *pgxpool.Config) {
			c.ConnConfig.RuntimeParams["default_transaction_isolation"] = "repeatable read"
		})
		put(t, s, "key", "value", 0)
		admin := pgtest.Connect(t, pgtest.Server(t))
		observer := pgtest.Connect(t, pgtest.Server(t))
		admin.Do(pgclient.InSchema(schema, "begin; lock table {schema}.metadata_entries"))

		got := make(chan string, 1)
		go func() { got <- fmt.Sprint(finds(s)) }()
		pgtest.Until(t, "the request waits", func() bool {
			return observer.Number("select count(*) from pg_stat_activity where application_name = $1 and wait_event_type = 'Lock'", schema) > 0
		})
		admin.Do(pgclient.InSchema(schema, `alter table {schema}.metadata_entries rename to before;
			create table {schema}.metadata_entries (like {schema}.before including all);
			insert into {schema}.metadata_entries table {schema}.before; commit`))
		if got := <-got; got != "true <nil>" {
			t.Errorf("%s finds the entry: %s", name, got)
		}
	}
}
