//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

func withHomes(t state.Table) state.Table {
	t.HasHomes = true
	return t
}

// homeSite returns a site in a database of its own, because the build of an index waits for the transactions of other tests.
func homeSite(t *testing.T, options string) (s *site, connect func() *raw) {
	other := database(t, options)
	connect = func() *raw {
		ctx := deadline(t)
		cfg := config(t, "admin")
		other(cfg)
		c, err := pgx.ConnectConfig(ctx, cfg.ConnConfig)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close(ctx) })
		return &raw{&pgtest.Conn{TB: t, Conn: c}, ctx}
	}
	return &site{T: t, store: open(t, "cajun", other), db: connect(), views: "actors"}, connect
}

// showHomes starts a node with some tables, a long time after the last one.
func (s *site) showHomes(tables ...state.Table) {
	s.Helper()
	s.do("delete from {store}.meta where starts_with(name, '" + view.Prefix + "')")
	v := s.keeper()
	if err := v.check(deadline(s), tables); err != nil {
		s.Fatal(err)
	}
	until(s.T, "autovacuum has left the tables", func() bool {
		err := v.checkIndexes(deadline(s), tables)
		if err != nil && !errors.Is(err, errBuilding) {
			s.Fatal(err)
		}
		return err == nil
	})
}

// TestViewOfHomePlans counts the rows that PostgreSQL reads for one of many homes, in all tables of the store.
func TestViewOfHomePlans(t *testing.T) {
	s, _ := homeSite(t, "")
	const homes, each = 1000, 5
	spec := rowspec.History(&cajunv1.Actor{History: true})
	rooms := withHomes(declare(t, "chat.v1.Room", "int64 n = 1;"))
	messages := withHomes(declareRows(t, 1, "messages", "int64 number = 1; string text = 2;"))
	history := state.Table{Kind: rooms.Kind, Name: rooms.Name, State: spec.Row, HasHomes: true,
		Collection: &state.CollectionTable{Number: spec.Number, Name: spec.Name, Key: spec.Key}}
	copied := withHomes(declare(t, "chat.v1.User", "int64 n = 1;"))
	copied.HasCopy = true
	s.putRows(messages, "first", `number: 1 text: "a"`, `number: 2 text: "b"`)
	s.putRows(history, "first", `number: 1 changes {field: "n" old: "1"}`)
	s.do(fmt.Sprintf(`create temp table keys as select h %% 64 as shard, h || case when i > 1 then '/' || i else '' end as key
  from generate_series(1, %d) i, generate_series(1, %d) h;
insert into {store}.actors select convert_to(k, 'UTF8'), keys.shard, convert_to(keys.key, 'UTF8'), 1,
    overlay(record placing decode(md5(k || keys.key), 'hex') from 3)
  from {store}.actors, keys, unnest(array['chat.v1.Room', 'chat.v1.User']) k;
insert into {store}.actor_rows select kind, shard, key, 'k/1', '' from {store}.actors;
insert into {store}.collections (id, kind, shard, key, collection, key_text)
  select row_number() over (), kind, keys.shard, convert_to(keys.key, 'UTF8'), collection, keys.key from {store}.collections, keys;
insert into {store}.collection_rows select c.id, lead, name, value from {store}.collection_rows r
  join {store}.collections first on first.id = r.owner join {store}.collections c on c.collection = first.collection and c.id <> first.id;
analyze {store}.actors, {store}.actor_rows, {store}.collections, {store}.collection_rows; set max_parallel_workers_per_gather = 0`, each, homes))
	s.showHomes(rooms, copied, messages, history)
	s.do("analyze")
	type query struct {
		sql   string
		found int
	}
	queries := []query{
		{"select count(n) from {v}.user where home = '7'", each},
		{"select count(n) from {v}.room where home = '7'", each},
		{"select count(n) from {v}.room where home in ('7', '77')", 2 * each},
		{"select count(n) from (values ('7'), ('8')) t (name), lateral (select n from {v}.room where home = t.name offset 0) r", 2 * each},
		{"select count(text) from {v}.room_messages where home = '7'", 2 * each},
		{"select count(field) from {v}.room_history where home = '7'", each},
		{"select count(text) from {v}.room join {v}.room_messages using (home, key) where home = '7'", 2 * each},
	}
	if s.db.number("select current_setting('server_version_num')::int") >= 140000 { // see findIndex
		// With more actors, only a right estimate keeps the server from reading a whole table.
		if plan, _ := s.query(s.db, "explain select from cajun.actors where cajun.home_of(key) = '7'"); !strings.Contains(plan, fmt.Sprintf(" rows=%d ", 2*each)) {
			t.Errorf("the server does not expect %d actors in a home:\n%s", 2*each, plan)
		}
	}
	for _, q := range queries {
		const reads = "select sum(pg_stat_get_xact_tuples_returned(oid))::int from pg_class where relnamespace = 'cajun'::regnamespace"
		s.db.exec("begin")
		read := s.db.number(reads)
		s.want(s.db, "select ("+q.sql+")::text", fmt.Sprint(q.found))
		read = s.db.number(reads) - read
		s.db.exec("commit")
		if read < q.found || read > 20*q.found {
			plan, _ := s.query(s.db, "explain "+q.sql)
			t.Errorf("%s has read %d rows for %d:\n%s", q.sql, read, q.found, plan)
		}
	}
	// Commits and loads must not depend on statistics, so they cannot use the indexes.
	s.db.exec("set enable_seqscan = off; alter table cajun.actors drop constraint actors_pkey")
	if plan, err := s.query(s.db, "explain select from cajun.actors where kind = 'k' and key = 'a'"); err != nil || strings.Contains(plan, "by_home") {
		t.Errorf("a query without a home has the plan %s, %v", plan, err)
	}
}

// TestHomesInViews checks that all views have the beginning of the key as the home, in each encoding.
func TestHomesInViews(t *testing.T) {
	for _, options := range []string{"", "encoding 'LATIN1' locale 'C' template template0"} {
		s, _ := homeSite(t, options)
		rooms := withHomes(declare(t, "chat.v1.Room", "int64 n = 1;"))
		messages := withHomes(declareRows(t, 1, "messages", "int64 number = 1; string home = 2;"))
		s.showHomes(rooms, messages)
		keys := []string{"acme", "acme/", "acme/1/2", "acme2/1", "日本/ö", `a\000/b`, "ä\\\x00/\x00", `b\/` + "\x00", strings.Repeat("\x00", state.MaxKeyBytes)}
		for _, key := range keys {
			s.putRows(messages, key, `number: 1 home: "field"`)
		}
		s.want(s.db, `select count(*)::text from {v}.room r join {v}.room_messages m using (key)
where r.home = m.actor_home and r.home = split_part(key, '/', 1) and m.home = 'field'`, fmt.Sprint(len(keys)))
		s.want(s.db, "select string_agg(key, ' ' order by key) from {v}.room where home = 'acme'", "acme acme/ acme/1/2")
	}
}

// TestHomeColumnDuringUpdates adds and removes a field with the name home. Objects of users keep the meaning of their columns.
func TestHomeColumnDuringUpdates(t *testing.T) {
	s := newSite(t)
	plain := withHomes(declare(t, "a.Player", "int64 n = 1;"))
	with := withHomes(declare(t, "a.Player", "int64 n = 1; string home = 2;"))
	s.putText(with, "acme/1", `n: 5 home: "Rome"`)
	s.wantRest(s.show(plain), plain)
	s.want(s.analyst(), "select to_jsonb(p)::text from {v}.player p", `{"n": 5, "key": "acme/1", "home": "acme"}`)
	s.do("create view {v}.tenants as select home from {v}.player")
	s.show(withHomes(declare(t, "a.Player", "int64 n = 1; int64 more = 3;")))
	s.want(s.db, "select count(*)::text from pg_views where schemaname = '{v}'", "2") // a new last field needs no new view
	s.wantRest(s.show(with), with)
	s.want(s.db, "select actor_home || home from {v}.player", "acmeRome")
	s.want(s.db, "select home from {v}.tenants", "acme")
	s.do("create view {v}.cities as select home from {v}.player")
	s.show(withHomes(declare(t, "a.Player", "int64 n = 1; reserved 2; bool last = 4;")))
	s.want(s.db, "select coalesce(home, 'null') from {v}.cities", "null")
	s.show(declare(t, "a.Player", "int64 n = 1;")) // the kind has begun again without homes
	s.want(s.db, "select coalesce(home, 'null') from {v}.tenants", "null")
}

// TestViewIndexIsBuiltBesideCommits holds a build up with an open transaction, and then interrupts it.
func TestViewIndexIsBuiltBesideCommits(t *testing.T) {
	table := declare(t, "a.Player", "int64 n = 1;")
	t.Run("key", func(t *testing.T) { interruptBuild(t, "cajun.actors_by_key", table) })
	t.Run("home", func(t *testing.T) { interruptBuild(t, "cajun.actors_by_home", withHomes(table)) })
}

func interruptBuild(t *testing.T, index string, tables ...state.Table) {
	s, connect := homeSite(t, "")
	s.do("drop index if exists " + index)
	valid := "select string_agg(indisvalid::text, ' ') from pg_index where starts_with(indexrelid::regclass::text, '" + index + "')"
	const builder = "from pg_stat_activity where datname = current_database() and query like 'create index%' and wait_event_type = 'Lock'"
	mustSeal(t, s.store, older)
	open := connect()
	open.exec("begin; lock table cajun.actors in row exclusive mode")
	first := make(chan error, 1)
	go func() { first <- s.keeper().checkIndexes(t.Context(), tables) }()
	until(t, "the build waits", func() bool { return s.db.number("select count(*) "+builder) == 1 })
	mustCommit(t, s.store, aCommit(older, 0, "x"))

	s.do("delete from {store}.meta where starts_with(name, '" + view.Prefix + "')")
	if err := s.keeper().checkIndexes(deadline(t), tables); !errors.Is(err, errBuilding) {
		t.Errorf("a second node has not left the build alone: %v", err)
	}
	s.db.exec("select pg_terminate_backend(pid) " + builder)
	if err := <-first; err == nil || !strings.Contains(s.log.String(), "an index is missing") {
		t.Errorf("the interrupted build has returned %v, and logged %s", err, &s.log)
	}
	s.want(s.db, valid, "false")
	open.exec("commit")
	s.showHomes(tables...)
	s.want(s.db, valid, "true")
	s.db.exec("drop index " + index)
	s.showHomes(tables...)
	s.want(s.db, valid, "true")
}

// TestHomeIndexNeedsOwner checks that a node which may not build the index says so.
func TestHomeIndexNeedsOwner(t *testing.T) {
	s := newSite(t)
	tables := []state.Table{withHomes(declare(t, "a.Player", "int64 n = 1;"))}
	role := s.role()
	s.do("grant usage on schema {store} to " + role + "; grant all on all tables in schema {store} to " + role)
	s.as(role)
	if err := s.keeper().checkIndexes(deadline(t), tables); err == nil || !strings.Contains(s.log.String(), "run a node with the role that does") {
		t.Errorf("checkIndexes has returned %v, and logged %s", err, &s.log)
	}
	tables[0].HasHomes = false
	if err := s.keeper().checkIndexes(deadline(t), tables); err != nil {
		t.Errorf("a program without homes wants an index: %v", err)
	}
}
