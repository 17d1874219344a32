//go:build slow

package pgstate

import (
	"bytes"
	"context"
	cryptorand "crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// site is a store with views.
type site struct {
	*testing.T
	store *Store
	db    *raw
	// views is the schema of the views.
	views string
	log   bytes.Buffer
}

func newSite(t *testing.T) *site {
	t.Helper()
	schema := newSchema(t)
	s := &site{T: t, store: open(t, schema), db: admin(t), views: view.Schemas(schema)[0]}
	t.Cleanup(func() { admin(t).exec("drop schema if exists " + s.views + " cascade") })
	return s
}

// declare returns the table of a kind whose state is the message State in a proto file.
func declare(t testing.TB, kind, source string) state.Table {
	t.Helper()
	if !strings.HasPrefix(source, "syntax") && !strings.HasPrefix(source, "edition") {
		source = `syntax = "proto3"; package t; message State {` + source + `}`
	}
	return state.Table{Kind: kind, Name: kind, State: protosource.Compile(t, source).Messages().ByName("State")}
}

// keeper returns the views of a node that has just started.
func (s *site) keeper() *views {
	return newViews(s.store, slog.New(slog.NewTextHandler(&s.log, nil)))
}

// show starts a node with a table, and returns it.
func (s *site) show(t state.Table) *views {
	s.Helper()
	v := s.keeper()
	s.check(v, t)
	return v
}

// update lets a node that has just started change the views of a table once.
func (s *site) update(t state.Table) error {
	v := s.keeper()
	c, err := v.read(deadline(s))
	if err != nil {
		return err
	}
	return v.update(deadline(s), c, t, (*catalog).plan)
}

// check lets a node look at its views, a long time after the last claim.
func (s *site) check(v *views, t state.Table) {
	s.Helper()
	s.db.exec("delete from " + s.store.schema + ".meta where starts_with(name, '" + view.Prefix + "')")
	err := v.check(deadline(s), []state.Table{t})
	// A node goes on like that, because one look has a limit in real time. A slow machine needs more looks, so only a standstill fails.
	progress := fmt.Sprintf("select concat(array(select (after_part, after_name)::text from %s._copy_list), (select count(*) from %[1]s._copy_backlog))",
		s.store.schema)
	for ctx, before := deadline(s), ""; errors.Is(err, errUnfinished) && ctx.Err() == nil; {
		err = v.check(deadline(s), []state.Table{t})
		if now, failure := s.query(s.db, progress); failure == nil && now != before {
			ctx = deadline(s)
			before = now
		}
	}
	if err != nil {
		s.Fatal(err)
	}
}

// put stores an encoded state, as the journal does: in the record, or apart in a row.
func (s *site) put(kind, key string, encoded []byte, apart bool) {
	s.Helper()
	record := &statev1.ActorRecord{CommitId: []byte(cryptorand.Text()[:16]), State: encoded}
	row := []byte(nil)
	if apart {
		record.State = nil
		row = encoded
	}
	stored, err := proto.Marshal(record)
	if err != nil {
		s.Fatal(err)
	}
	s.db.exec(inSchema(s.store.schema, `with r as (insert into {schema}.actor_rows (kind, shard, key, name, value)
  select $1::bytea, 0, $2::bytea, $4::bytea, $5::bytea where $5::bytea is not null)
insert into {schema}.actors (kind, shard, key, version, record) values ($1, 0, $2, 1, $3) on conflict (kind, shard, key) do update set record = excluded.record`),
		[]byte(kind), []byte(key), stored, []byte(journal.StateRow), row)
}

func (s *site) putText(t state.Table, key, text string) {
	s.Helper()
	m := dynamicpb.NewMessage(t.State)
	if err := prototext.Unmarshal([]byte(text), m); err != nil {
		s.Fatal(err)
	}
	encoded, _ := proto.Marshal(m)
	s.put(t.Kind, key, encoded, false)
}

// query returns the rows of a query, in which {v} is the schema of the views.
func (s *site) query(db *raw, sql string) (string, error) {
	rows, err := db.Query(deadline(s), strings.ReplaceAll(sql, "{v}", s.views))
	if err != nil {
		return "", err
	}
	lines, err := pgx.CollectRows(rows, pgx.RowTo[string])
	return strings.Join(lines, "\n"), err
}

func (s *site) want(db *raw, sql, want string) {
	s.Helper()
	if got, err := s.query(db, sql); got != want && (err == nil || want == "" || !strings.Contains(err.Error(), want)) {
		s.Errorf("%s\nhas %s, %v\nwant %s", sql, got, err, want)
	}
}

// analyst returns a connection with the rights that the manual grants.
func (s *site) analyst() *raw {
	role := "analyst_" + strings.ToLower(cryptorand.Text())
	s.db.exec(fmt.Sprintf("create role %s; grant usage on schema %s to %[1]s; grant select on all tables in schema %[2]s to %[1]s", role, s.views))
	s.Cleanup(func() { admin(s).exec("drop owned by " + role + " cascade; drop role " + role) })
	db := admin(s)
	db.exec("set role " + role)
	return db
}

func TestViewNames(t *testing.T) {
	s := newSite(t)
	long := strings.Repeat("x", 70)
	for _, kind := range []string{"shop.v1.CartItem", "till.v1.CartItem", "till.v2.CartItem", "a.HTTPOrder", "a.User", "a." + long + "1", "a." + long + "2"} {
		table := declare(t, kind, "string key = 1; int32 select = 2; bool "+long+"a = 3; bool "+long+"b = 4;")
		s.show(table)
		s.putText(table, kind, `key: "k" select: 2`)
	}
	for name, kind := range map[string]string{"cart_item": "shop.v1.CartItem", "till_cart_item": "till.v1.CartItem",
		"till_v2_cart_item": "till.v2.CartItem", "http_order": "a.HTTPOrder", "user": "a.User"} {
		s.want(s.db, `select actor_key || key || "select" from {v}.`+name, kind+"k2")
	}
	s.want(s.db, "select count(*)::text from pg_views where schemaname = '{v}'", "7")
	for store, want := range map[string]string{"cajun": "actors", "cajun_prod": "actors_prod", "shop": "shop_actors"} {
		if got := view.Schemas(store)[0]; got != want {
			t.Errorf("the views of %s are in %s, want %s", store, got, want)
		}
	}
}

func TestViewKeepsOutOfOtherSchemas(t *testing.T) {
	s := newSite(t)
	s.db.exec("create schema " + s.views)
	other := view.Schemas(s.store.schema)[1]
	t.Cleanup(func() { admin(t).exec("drop schema " + other + " cascade") })
	s.show(declare(t, "a.Actor", "int32 n = 1;"))
	s.want(s.db, "select count(*)::text from pg_class where relnamespace = '{v}'::regnamespace", "0")
	s.want(s.db, "select count(*)::text from "+other+".actor", "0")
	if !strings.Contains(s.log.String(), "schema="+other) {
		t.Errorf("the log does not name %s:\n%s", other, &s.log)
	}
}

func TestViewHidesFields(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Patient", `string name = 1; string diagnosis = 2 [debug_redact = true];
message Card { string bank = 1; string pin = 2 [debug_redact = true]; } repeated Card cards = 3;`)
	s.show(table)
	s.putText(table, "p", `name: "Ann" diagnosis: "secret" cards { bank: "b" pin: "secret" }`)
	s.put("a.Other", "secret", []byte("\x0a\x06secret"), false)
	s.put(table.Kind, "without a state", nil, false)
	analyst := s.analyst()
	s.want(analyst, "select to_jsonb(p)::text from {v}.patient p", `{"key": "p", "name": "Ann", "cards": [{"bank": "b"}]}`)
	s.want(analyst, "select key::text from "+s.store.schema+".actors", "permission denied")
	s.want(analyst, "delete from {v}.patient returning key", "ERROR")

	// Functions of the reader see neither other kinds nor the stored bytes.
	own := s.views + "_own"
	s.db.exec("create schema " + own + "; grant all on schema " + own + " to public")
	t.Cleanup(func() { admin(t).exec("drop schema if exists " + own + " cascade") })
	analyst = s.analyst()
	analyst.exec(`set enable_indexscan = off; set enable_bitmapscan = off; set search_path = ` + own + `, pg_catalog;
create function get_byte(raw bytea, at int) returns int language plpgsql as $$ begin raise 'saw %', raw; end $$;
create function sees(key text) returns bool language plpgsql cost 0.001 as $$ begin assert key <> 'secret'; return true; end $$`)
	s.want(analyst, "select name || cards::text from {v}.patient where sees(key)", `Ann[{"bank": "b"}]`)
	s.wantBarriers()
}

func TestViewDuringUpdates(t *testing.T) {
	s := newSite(t)
	const all = "select to_jsonb(a)::text from {v}.account a"
	old := declare(t, "a.Account", "int64 cents = 1; string owner = 2;")
	next := declare(t, "a.Account", "int64 amount = 1; reserved 2; bool vip = 3;")
	s.putText(old, "a", `cents: 5 owner: "Ann"`) // before there is a view
	s.show(old)
	analyst := s.analyst()
	s.want(analyst, all, `{"key": "a", "cents": 5, "owner": "Ann"}`)
	s.show(next)
	s.want(analyst, all, `{"key": "a", "vip": false, "amount": 5}`)
	s.show(old) // an old node restarts
	s.want(analyst, all, `{"key": "a", "vip": false, "amount": 5}`)

	last := declare(t, "a.Account", "int64 amount = 1; string city = 4;")
	last.Name = "a.Wallet" // with the alias a.Account
	s.show(last)
	s.want(analyst, all, `{"key": "a", "city": "", "amount": 5}`)
	s.want(s.db, "select amount::text from {v}.wallet", "5")
	s.want(s.db, `select count(distinct split_part(proname, '_', 3))::text from pg_proc where pronamespace = '{v}'::regnamespace`, "1")
}

// TestViewHidesAfterRollback checks that debug_redact counts also in a program whose view was replaced before.
func TestViewHidesAfterRollback(t *testing.T) {
	s := newSite(t)
	hidden := declare(t, "a.Patient", "string name = 1; string diagnosis = 2 [debug_redact = true];")
	s.show(hidden)
	s.show(declare(t, "a.Patient", "string name = 1; string diagnosis = 2;"))
	s.show(hidden)
	s.want(s.db, "select diagnosis from {v}.patient", "does not exist")
}

// TestViewWaitsForNoQuery holds a view with a transaction. Commits go on, and the node replaces the view afterwards.
func TestViewWaitsForNoQuery(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	s.show(declare(t, "a.Account", "int64 cents = 1;"))
	reader := admin(t)
	reader.exec("begin; select * from " + s.views + ".account")
	next := declare(t, "a.Account", "int64 amount = 1;")
	if err := s.update(next); pgclient.Code(err) != lockNotAvailable {
		t.Errorf("the node has not given up: %v", err)
	}
	var node sync.WaitGroup
	node.Go(func() { s.store.View(deadline(t), []state.Table{next}, slog.New(slog.DiscardHandler)) })
	until(t, "the node waits for the view", func() bool { return s.db.waiting(s.store.schema) > 0 })
	if err := errors.Join(seal(s.store, deadline(t), older), s.store.Commit(deadline(t), []state.Commit{aCommit(older, 0, "r")})); err != nil {
		t.Error(err)
	}
	until(t, "the node gives up", func() bool { return s.db.waiting(s.store.schema) == 0 })
	reader.exec("commit")
	node.Wait()
	s.want(s.db, "select count(amount)::text from {v}.account", "0")
}

func TestViewWithoutRights(t *testing.T) {
	s := newSite(t)
	role := "node_" + strings.ToLower(cryptorand.Text())
	s.db.exec(fmt.Sprintf("create role %s; grant usage on schema %s to %[1]s; grant all on all tables in schema %[2]s to %[1]s", role, s.store.schema))
	t.Cleanup(func() { admin(t).exec("drop owned by " + role + " cascade; drop role " + role) })
	s.store = open(t, s.store.schema, func(c *pgxpool.Config) { c.ConnConfig.RuntimeParams["role"] = role })
	table := declare(t, "a.Account", "int64 cents = 1;")
	_, statement, ok := strings.Cut(fmt.Sprint(s.update(table)), "let an administrator run: ")
	if !ok {
		t.Fatal("the error has no statement")
	}
	s.db.exec(statement)
	s.show(table)
	s.want(s.db, "select count(cents)::text from {v}.account", "0")
	s.wantBarriers()
}

// TestViewPlans checks how often PostgreSQL decodes a state, and that it expects all rows.
func TestViewPlans(t *testing.T) {
	s := newSite(t)
	const n = 2500 // more than one step of a pass over a copy
	table := declare(t, "a.Visit", "string doctor = 1; int64 cents = 2; bool paid = 3; repeated string notes = 4;")
	s.putText(table, "first", `doctor: "Lee" cents: 3 notes: "n"`)
	s.db.exec(inSchema(s.store.schema, fmt.Sprintf(`insert into {schema}.actors (kind, shard, key, version, record)
select kind, i %% 16, convert_to(i::text, 'UTF8'), 1, overlay(record placing decode(md5(i::text), 'hex') from 3) from {schema}.actors, generate_series(2, %d) i;
create table {schema}.bills as select i::text as visit from generate_series(2, %[1]d) i; analyze {schema}.actors, {schema}.actor_rows, {schema}.bills`, n)))
	s.show(table)
	s.db.exec("set track_functions = pl; set max_parallel_workers_per_gather = 0")
	check := func(sql, want string, decoded int) {
		t.Helper()
		const calls = "select coalesce(sum(calls), 0)::int from pg_stat_xact_user_functions where schemaname = $1 and funcname ~ '_[0-9]+$'"
		s.db.exec("begin")
		defer s.db.exec("commit")
		before := s.db.number(calls, s.views)
		s.want(s.db, sql, want)
		if got := s.db.number(calls, s.views) - before; got > decoded {
			t.Errorf("%s has decoded %d states, want at most %d", sql, got, decoded)
		}
	}
	const grouped, joined = "select doctor || count(*) || sum(cents) from {v}.visit group by doctor", "select sum(cents)::text from {v}.visit v join %s.bills b on b.visit = v.key"
	check(grouped, "Lee25007500", n)
	check("select count(*)::text from {v}.visit", "2500", 0)
	check("select cents::text from {v}.visit where key = 'first'", "3", 1)
	check("select sum(cents)::text from {v}.visit where doctor = 'Lee'", "7500", 2*n)
	check(fmt.Sprintf(joined, s.store.schema), "7497", n)
	if plan, _ := s.query(s.db, "explain "+fmt.Sprintf(joined, s.store.schema)); !regexp.MustCompile(`(Hash|Merge) Cond: .*b\.visit`).MatchString(plan) {
		t.Errorf("the join reads one table for each row of the other one:\n%s", plan)
	}
	s.db.exec("set max_parallel_workers_per_gather = 2; set min_parallel_table_scan_size = 0; set parallel_setup_cost = 100; set parallel_tuple_cost = 0")
	if plan, _ := s.query(s.db, "explain (analyze, verbose) "+grouped); !regexp.MustCompile(`(?s)Workers Planned.*Output: [^\n]*_cajun_`).MatchString(plan) {
		t.Errorf("workers do not decode the states:\n%s", plan)
	}
	s.want(s.db, grouped, "Lee25007500")
	table.HasCopy = true
	s.fill(table)
	s.db.exec("set max_parallel_workers_per_gather = 0")
	check(grouped, "Lee25007500", 0)
}

// TestViewPassesNoKeys checks that the view of a kind does not read the other rows of its actors, such as idempotency keys.
func TestViewPassesNoKeys(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Visit", "int64 cents = 1;")
	s.putText(table, "first", `cents: 3`)
	s.db.exec(inSchema(s.store.schema, `insert into {schema}.actors (kind, shard, key, version, record)
select kind, i % 16, convert_to(i::text, 'UTF8'), 1, record from {schema}.actors, generate_series(2, 2000) i;
insert into {schema}.actor_rows select kind, shard, key, convert_to('k/' || i, 'UTF8'), '' from {schema}.actors, generate_series(1, 10) i;
analyze {schema}.actors, {schema}.actor_rows`))
	s.show(table)
	plan, _ := s.query(s.db, "explain analyze select sum(cents) from {v}.visit")
	if !regexp.MustCompile(`on actor_rows.*never executed`).MatchString(plan) || strings.Contains(plan, "Seq Scan on actor_rows") {
		t.Errorf("the view reads actor_rows:\n%s", plan)
	}
}

// TestReadFreesMoment checks that the server ends a statement whose reader is stuck.
func TestReadFreesMoment(t *testing.T) {
	s := newSite(t)
	s.db.exec(inSchema(s.store.schema, `insert into {schema}.actors (kind, shard, key, version, record)
  select 'k', 0, convert_to(i::text, 'UTF8'), 1, convert_to(repeat('r', 1000000), 'UTF8') from generate_series(1, 30) i;
insert into {schema}.index_entries (kind, index, value, shard, key) select kind, 'i', '', shard, key from {schema}.actors`))
	ctx, cancel := context.WithCancel(deadline(t))
	defer cancel()
	active := func() int {
		return s.db.number("select count(*) from pg_stat_activity where application_name = $1 and state = 'active'", s.store.schema)
	}
	_ = s.store.Read(ctx, state.Range{Kind: "k", Index: "i", Limit: 100}, "row", func(state.FoundActor) bool {
		if active() == 0 {
			t.Error("the result is too small for this test")
		}
		cancel()
		until(t, "the statement has ended", func() bool { return active() == 0 })
		return false
	})
}
