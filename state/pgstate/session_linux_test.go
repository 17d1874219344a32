//go:build slow

package pgstate

import (
	"context"
	"errors"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
)

// meddling has a function that changes all that a session can keep, and a view of these things.
const meddling = `
create sequence {schema}.numbers;
create table {schema}.late (n int);
create function {schema}.meddle() returns void language plpgsql as $$ begin
  perform pg_advisory_lock(7), pg_advisory_lock_shared(8), nextval('{schema}.numbers');
  create temp table mine (n int);
  listen news;
  execute 'declare held cursor with hold for select pg_sleep(60)';
  execute 'prepare "My plan" as select 1';
  set app.tenant = 'other'; set synchronous_commit = off; set search_path = nowhere; set timezone = 'Asia/Tokyo';
  set default_transaction_read_only = on; set statement_timeout = '1h'; set application_name = 'other';
  set session authorization pg_monitor; set role pg_read_all_stats;
end $$;
create function {schema}.meddle_late() returns trigger language plpgsql as $$ begin perform {schema}.meddle(); return null; end $$;
create constraint trigger late after insert on {schema}.late initially deferred for each row execute function {schema}.meddle_late();
create function {schema}.forget() returns void language plpgsql as $$ begin deallocate all; end $$;
create function {schema}.last() returns bigint language plpgsql as $$ begin return lastval(); exception when others then return 0; end $$;
create view {schema}.session as select concat_ws(' ', session_user, current_user, nullif(current_setting('app.tenant', true), ''),
  (select string_agg(setting, ' ' order by name) from pg_settings where name in ('synchronous_commit', 'search_path', 'TimeZone',
    'default_transaction_read_only', 'statement_timeout', 'lock_timeout', 'application_name')),
  (select count(*) from pg_locks where locktype = 'advisory' and objid in (7, 8)), to_regclass('pg_temp.mine'),
  (select count(*) from pg_listening_channels()), (select count(*) from pg_cursors where is_holdable),
  (select count(*) from pg_prepared_statements where from_sql), {schema}.last()) as all_of_it`

// TestStatementsLeaveNothing checks that a session is as before after statements that were committed or refused.
func TestStatementsLeaveNothing(t *testing.T) {
	for name, configure := range map[string]func(*testing.T, *pgxpool.Config){
		"direct": func(*testing.T, *pgxpool.Config) {},
		"pooler": func(t *testing.T, c *pgxpool.Config) { pgtest.NewPooler(t)(c) },
		"hook": func(_ *testing.T, c *pgxpool.Config) {
			c.AfterConnect = func(ctx context.Context, c *pgx.Conn) error {
				_, err := c.Exec(ctx, "set app.tenant = 'own'; set search_path = own; set role "+pgx.Identifier{c.Config().User}.Sanitize())
				return err
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			pgtest.Private(t) // the functions need a superuser
			schema := newSchema(t)
			s := open(t, schema, func(c *pgxpool.Config) {
				c.MaxConns, c.ConnConfig.RuntimeParams["timezone"] = 1, "Europe/Berlin"
				configure(t, c)
			})
			mustSeal(t, s, older)
			admin(t).exec(inSchema(schema, meddling))
			checkSessions(t, s)
		})
	}
}

func checkSessions(t *testing.T, s *Store) {
	session := func() (all string, pid int) {
		t.Helper()
		err := s.connections.Pool.QueryRow(deadline(t), inSchema(s.schema, "select *, pg_backend_pid() from {schema}.session")).Scan(&all, &pid)
		if err != nil {
			t.Fatal(err)
		}
		return all, pid
	}
	want, pid := session()
	version := uint64(0)
	for _, statements := range [][]string{
		{"select {schema}.meddle()"}, {"select {schema}.meddle()", "select 1/0"}, {"insert into {schema}.late values (1)"},
		{"select {schema}.forget()"}, {"select {schema}.forget()", "select 1/0"},
	} {
		c := aCommit(older, version, "r")
		for _, sql := range statements {
			c.Statements = append(c.Statements, state.Statement{SQL: inSchema(s.schema, sql)})
		}
		err := s.Commit(deadline(t), []state.Commit{c})
		if isRefused := errors.As(err, new(*state.StatementError)); isRefused != (len(statements) == 2) || (!isRefused && err != nil) {
			t.Fatalf("%q: %v", statements, err)
		}
		if err == nil {
			version++
		}
		got, now := session()
		if got != want {
			t.Errorf("after %q, the session has\n%s, want\n%s", statements, got, want)
		}
		if now != pid && statements[0] != "select {schema}.forget()" && !s.connections.Pooled {
			t.Errorf("after %q, the store has a new connection", statements)
		}
		mustCommit(t, s, aCommit(older, version, "r"))
		version++
	}
}

// TestSequenceKeepsItsCache checks that commits use the numbers that their session has taken.
func TestSequenceKeepsItsCache(t *testing.T) {
	t.Parallel()
	s := open(t, newSchema(t), database(t, ""), func(c *pgxpool.Config) { c.MaxConns = 1 })
	mustSeal(t, s, older)
	if _, err := s.connections.Pool.Exec(deadline(t), "create table lines (id int generated always as identity (cache 100))"); err != nil {
		t.Fatal(err)
	}
	for version := range uint64(3) {
		c := aCommit(older, version, "r")
		c.Statements = []state.Statement{{SQL: "insert into lines default values"}}
		mustCommit(t, s, c)
	}
	var last int
	if err := s.connections.Pool.QueryRow(deadline(t), "select max(id) from lines").Scan(&last); err != nil || last != 3 {
		t.Errorf("the third row has the number %d: %v", last, err)
	}
}

// TestDeferredTriggerIsLimited checks that the time of a deferred trigger counts as that of the statements.
func TestDeferredTriggerIsLimited(t *testing.T) {
	t.Parallel()
	schema := newSchema(t)
	s := open(t, schema)
	mustSeal(t, s, older)
	admin(t).exec(inSchema(schema, `create table {schema}.slow (n int);
		create function {schema}.nap() returns trigger language plpgsql as $$ begin perform pg_sleep(4); return null; end $$;
		create constraint trigger nap after insert on {schema}.slow initially deferred for each row execute function {schema}.nap()`))
	c := aCommit(older, 0, "r")
	c.Statements = []state.Statement{{SQL: inSchema(schema, "insert into {schema}.slow values (1)")},
		{SQL: "select set_config('statement_timeout', '0', true)"}}
	refused := new(state.StatementError)
	if err := s.Commit(deadline(t), []state.Commit{c}); !errors.As(err, &refused) || refused.Code != "57014" || refused.Actor != c.Actor {
		t.Errorf("Commit = %v, want a timeout", err)
	}
	mustCommit(t, s, aCommit(older, 0, "r"))
}
