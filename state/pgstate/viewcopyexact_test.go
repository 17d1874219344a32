//go:build slow

package pgstate

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// beforeInsert gives a table an administrator's trigger.
func (s *site) beforeInsert(table, statements string) {
	s.Helper()
	s.do(fmt.Sprintf(`create function {store}.mine() returns trigger language plpgsql as $$ begin %s; return new; end $$;
create trigger mine before insert on %s execute function {store}.mine()`, statements, table))
}

func TestViewCopyOfLargeCommit(t *testing.T) {
	s := newSite(t)
	table := withCopy(declare(t, "a.Account", "repeated string notes = 1;"))
	s.put(table.Kind, "a", []byte(strings.Repeat(inField(1, strings.Repeat("n", 1000)), 4)), false)
	copied := s.fill(table)
	const add = "insert into {store}.actors select kind, shard, i::text::bytea, 1, record from {store}.actors, generate_series(%d, %d) i where key = 'a'"
	s.do(fmt.Sprintf(add, 1, 256))
	s.want(s.db, "select count(*)::text from "+s.wantExact(table), "257")

	// A commit that has used up its time leaves the rows to the nodes.
	s.beforeInsert(copied, "perform pg_sleep(1)")
	s.do(fmt.Sprintf(add, 257, 260))
	s.want(s.db, "select count(*)::text from "+copied, "257")
	s.want(s.db, "select count(*)::text from {v}.account", "261")
}

func TestViewCopyOutlastsShortLocks(t *testing.T) {
	s := newSite(t)
	table, copied := s.accounts()
	s.do("create sequence {store}.waits")
	s.beforeInsert(copied, "if nextval('{store}.waits') < 4 then raise lock_not_available; end if")
	s.putText(table, "a", "cents: 3")
	s.want(s.db, balances+copied, "a=3 b=2")
}

func TestViewCopyNoticesEditsWithoutTriggers(t *testing.T) {
	s := newSite(t)
	s.db.partition(s.store.schema, "actors key")
	table, copied := s.accounts()
	part, _ := s.query(s.db, "select tableoid::regclass::text from "+s.store.schema+".actors where key = 'b'")
	s.put(table.Kind, "c", []byte("\x08\x03"), true)
	const asReplica = "set local session_replication_role = replica; "
	for _, c := range [][2]string{
		{asReplica + "delete from " + copied, "a=1 b=2 c=3"},
		{asReplica + "delete from {store}.actors where key = 'a'", "b=2 c=3"},
		{"truncate {store}.actor_rows", "b=2"},
		{"update " + part + " set record = set_byte(record, 21, 7) where key = 'b'", "b=7"},
	} {
		s.do(c[0])
		s.want(s.db, balances+"{v}.account", c[1])
		s.want(s.db, balances+s.fill(table), c[1])
	}
}

// TestViewCopyWithForcedPolicy has a policy that would silently keep a deleted row.
func TestViewCopyWithForcedPolicy(t *testing.T) {
	s := newSite(t)
	_, copied := s.accounts()
	s.do(fmt.Sprintf(`grant usage on schema {store} to %s; grant all on all tables in schema {store} to %[1]s;
alter function {store}._copy_on_actors owner to %[1]s; alter table %[2]s enable row level security, force row level security;
delete from {store}.actors where key = 'a'`, s.role(), copied))
	s.want(s.db, "select code from "+s.store.schema+"._copy_backlog", "42501")
}

// TestViewCopyRefusesEditsOfTriggers has triggers that change the table inside of Cajun's own writes, in commits and in passes.
func TestViewCopyRefusesEditsOfTriggers(t *testing.T) {
	for _, when := range []string{"after update on %s for each row", "after insert on %s", "before insert on %s"} {
		s := newSite(t)
		table, copied := s.accounts()
		s.do(fmt.Sprintf(`create function {store}.mine() returns trigger language plpgsql as $$
  begin delete from %s where key = 'b'; return null; end $$; create trigger mine `+when+" execute function {store}.mine()", copied, copied))
		s.putText(table, "a", "cents: 3")
		s.want(s.db, balances+"{v}.account", "a=3 b=2")
		s.wantRefusal(table, "a trigger writes")
		s.want(s.db, balances+copied, "a=1 b=2")

		// A trigger may write other tables.
		s.do(`create table {store}.audit (); create or replace function {store}.mine() returns trigger language plpgsql as $$
  begin insert into {store}.audit default values; return null; end $$`)
		s.fill(table)
		s.putText(table, "b", "cents: 4")
		s.want(s.db, balances+s.wantExact(table), "a=3 b=4")
	}
}

// TestViewCopyNoticesSettingsWithoutCommit changes the table so that a crash would empty it, or that the view would find no row.
func TestViewCopyNoticesSettingsWithoutCommit(t *testing.T) {
	for _, c := range []struct{ do, undo, reason string }{
		{"set unlogged", "set logged", "unlogged"},
		{"enable row level security, force row level security", "no force row level security", "row-level security"},
	} {
		s := newSite(t)
		owner := s.role() // policies do not apply to a superuser
		s.do(fmt.Sprintf("create schema {store}_2 authorization %s; grant create on database %s to %[1]s", owner, s.db.Config().Database))
		s.store = open(t, s.store.schema+"_2", func(c *pgxpool.Config) { c.ConnConfig.RuntimeParams["role"] = owner })
		s.views = view.Schemas(s.store.schema)[0]
		table, copied := s.accounts()
		s.do("alter table " + copied + " " + c.do)
		s.wantRefusal(table, c.reason)
		s.want(s.db, balances+"{v}.account", "a=1 b=2")
		s.do("alter table " + copied + " " + c.undo)
		s.want(s.db, balances+s.fill(table), "a=1 b=2")
	}
}

func TestViewCopyWithNamesOfPostgreSQL(t *testing.T) {
	s := newSite(t)
	table := withCopy(declare(t, "a.Box", "int32 xmin = 1; int32 ctid = 2; int32 one = 3; int32 tries = 4; int32 is_large = 5; int32 excluded = 6; int32 c = 7;"),
		[]string{"xmin"})
	copied := s.fill(table)
	s.index(table)
	s.putText(table, "a", "xmin: 1 ctid: 2")
	s.want(s.db, "select concat(xmin, ctid) from {v}.box", "12")
	s.wantIndexes(copied, "btree (_cajun_xmin)\nbtree (key)")
	s.do("delete from {store}.actors")
	s.wantExact(table)
}

func TestViewCopyGivesReadersNoLocks(t *testing.T) {
	s := newSite(t)
	s.accounts()
	s.do("grant usage on schema {store} to public")
	id, _ := s.query(s.db, "select id from "+s.store.schema+"._copy_list")
	for _, call := range []string{"select %s._copy_step('%s', now())::text", "select %s._copy_settle('%s')::text"} {
		s.want(s.analyst(), fmt.Sprintf(call, s.store.schema, id), "only a role")
	}
}

// TestViewCopyCatchesUpBetweenChecks has a reader that keeps the view from changing.
func TestViewCopyCatchesUpBetweenChecks(t *testing.T) {
	s := newSite(t)
	reader := admin(t)
	table, copied := s.accounts()
	reader.exec("begin; table " + s.views + ".account")
	defer reader.exec("rollback")
	v := s.keeper()
	v.pause = time.Hour
	var node sync.WaitGroup
	defer node.Wait()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	node.Go(func() { v.keep(ctx, []state.Table{table}) })
	until(t, "the first check is over", func() bool {
		return s.db.number("select count(*) from pg_stat_activity where starts_with(query, 'select array(select id') and application_name = $1", s.store.schema) > 0
	})
	s.do("delete from " + copied)
	until(t, "the table is filled", func() bool {
		got, _ := s.query(s.db, balances+copied)
		return got == "a=1 b=2"
	})
}

func TestViewCopyFallsBehindBesideReader(t *testing.T) {
	s := newSite(t)
	reader := admin(t)
	table, copied := s.accounts()
	s.do("create unique index mine on " + copied + " (cents)")
	s.do("prepare cached as " + balances + "{v}.account; execute cached")
	reader.exec("begin; table " + s.views + ".account")
	defer reader.exec("rollback")
	s.putText(table, "a", "cents: 2")
	s.want(s.db, "execute cached", "a=2 b=2")
	s.want(s.analyst(), balances+"{v}.account", "a=2 b=2")
	s.want(reader, balances+"{v}.account", "a=2 b=2")
	s.wantRefusal(table, "mine")
	s.putText(table, "a", "cents: 3")
	s.want(s.db, balances+s.fill(table), "a=3 b=2")
}

func TestViewCopyExchangesUniqueValues(t *testing.T) {
	s := newSite(t)
	table, copied := s.accounts()
	s.do("create unique index mine on " + copied + " (cents)")
	s.putText(table, "a", "cents: 2")
	s.putText(table, "b", "cents: 1")
	s.putText(table, "c", "cents: 1")
	s.wantRefusal(table, "mine")
	s.want(s.db, balances+copied, "a=1 b=2")
	s.putText(table, "c", "cents: 3")
	s.want(s.db, balances+s.fill(table), "a=2 b=1 c=3")
}

// TestViewCopyOfPlainStatement moves a state from the record into a row in one statement, and changes it there. Nodes of v0.7.0 do that.
func TestViewCopyOfPlainStatement(t *testing.T) {
	const updateWithRow = `
with written as (
  update {schema}.actors a set version = $6::bigint + 1, record = $7::bytea
  where a.kind = $1::bytea and a.shard = $2::bigint and a.key = $3::bytea and a.version = $6 and exists (
    select from {schema}.fences f where f.kind = $1 and f.shard = $2 and f.epoch = $4::text::numeric and f.session = $5::bytea for share)
  returning true)
insert into {schema}.actor_rows (kind, shard, key, name, value) select $1, $2, $3, $8::bytea, $9::bytea from written
on conflict (kind, shard, key, name) do update set value = excluded.value`

	s := newSite(t)
	table, _ := s.accounts()
	s.do("insert into {store}.fences (kind, shard, epoch, session) values ('a.Account', 0, 1, 's')")
	for version := range byte(2) {
		s.db.exec(inSchema(s.store.schema, updateWithRow), []byte(table.Kind), 0, []byte("a"), "1", []byte("s"), version+1, make([]byte, 18),
			[]byte("v/"), []byte{8, 7 + version})
		s.want(s.db, balances+s.wantExact(table), fmt.Sprintf("a=%d b=2", 7+version))
	}
}

func TestViewCopyReachesSubscriber(t *testing.T) {
	publisher := pgtest.New(t, "wal_level = logical\nfsync = off\n").Conn
	t.Setenv("CAJUN_POSTGRES", publisher)
	s := newSite(t)
	subscriber := siteIn(t, database(t, ""))
	s.do("create publication everything for all tables")
	table, copied := s.accounts()
	s.do("create publication mine for table " + copied)
	s.do("select pg_create_logical_replication_slot('mine', 'pgoutput')")
	subscriber.do(fmt.Sprintf("create schema %s; create table %s (_cajun_part bigint, _cajun_name bytea, key text, cents bigint, "+
		"primary key (_cajun_part, _cajun_name))", s.store.schema, copied))
	subscriber.do("create subscription mine connection $$" + publisher + "$$ publication mine with (create_slot = false)")
	defer subscriber.do("drop subscription mine")
	await := func(want string) {
		until(t, "the subscriber has "+want, func() bool {
			got, _ := s.query(subscriber.db, balances+copied)
			return got == want
		})
	}
	await("a=1 b=2")
	s.putText(table, "b", "cents: 7")
	s.putText(table, "c", "cents: 8")
	s.do("delete from {store}.actors where key = 'a'")
	await("b=7 c=8")
	s.wantExact(table)

	subscriber.do("alter table " + copied + " add total bigint")
	s.fill(withCopy(declare(t, "a.Account", "int64 total = 1;")))
	until(t, "the subscriber has the renamed field", func() bool { return subscriber.db.number("select count(total) from "+copied) == 2 })
}

// TestViewCopyFallsBehindWithoutDDL lets a table fall behind and catch up, and follows the cached plan of a reader.
func TestViewCopyFallsBehindWithoutDDL(t *testing.T) {
	s := siteIn(t, database(t, ""))
	table, copied := s.accounts()
	s.do("create unique index mine on " + copied + " (cents)")
	s.do(`create table public.commands (tag text);
create function public.note() returns event_trigger language plpgsql as 'begin insert into public.commands values (tg_tag); end';
create event trigger note on ddl_command_start execute function public.note()`)
	s.do("set enable_seqscan = off; set jit = off; prepare cached as select string_agg(key, ' ' order by key) from {v}.account where cents = 2")
	wantPlan := func(usesIndex bool, keys string) {
		t.Helper()
		s.want(s.db, "execute cached", keys)
		if plan, err := s.query(s.db, "explain execute cached"); err != nil || strings.Contains(plan, " mine ") != usesIndex {
			t.Errorf("the plan uses the index: want %t, got %v\n%s", usesIndex, err, plan)
		}
	}

	for range 2 {
		wantPlan(true, "b")
		s.putText(table, "a", "cents: 2")
		wantPlan(false, "a b")
		s.wantRefusal(table, "mine")
		s.putText(table, "a", "cents: 1")
		s.fill(table)
		wantPlan(true, "b")

		s.do("delete from " + copied)
		wantPlan(false, "b")
		s.fill(table)
	}
	s.want(s.db, "table public.commands", "")
}
