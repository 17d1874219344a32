//go:build slow

package pgstate

import (
	"context"
	cryptorand "crypto/rand"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/internal/test/support/pgserver"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// programs returns two versions of a kind with a copy, and stores an actor. The second one renames, hides and adds a field.
func (s *site) programs() (old, next state.Table) {
	old = declare(s, "a.Account", "int64 cents = 1; string pin = 2; message In { int32 n = 1; } In in = 3;")
	next = declare(s, "a.Account", "int64 amount = 1; string pin = 2 [debug_redact = true]; message In { int32 n = 1; } In in = 3; bool vip = 4;")
	old.HasCopy = true
	next.HasCopy = true
	s.putText(old, "a", `cents: 5 pin: "secret" in { n: 1 }`)
	return old, next
}

const (
	account = "select to_jsonb(a)::text from {v}.account a"
	oldRow  = `{"in": {"n": 1}, "key": "a", "pin": "secret", "cents": 5}`
	nextRow = `{"in": {"n": 1}, "key": "a", "vip": false, "amount": 5}`
)

// do runs statements in which {v} is the schema of the views, and {store} that of the store.
func (s *site) do(sql string) {
	s.Helper()
	s.db.exec(strings.NewReplacer("{v}", s.views, "{store}", s.store.schema).Replace(sql))
}

// role creates a role.
func (s *site) role() string {
	role := "role_" + strings.ToLower(cryptorand.Text())
	s.db.exec("create role " + role)
	s.Cleanup(func() { admin(s).exec("drop owned by " + role + " cascade; drop role " + role) })
	return role
}

// as lets the next nodes have a role.
func (s *site) as(role string) {
	s.store = open(s, s.store.schema, func(c *pgxpool.Config) { c.ConnConfig.RuntimeParams["role"] = role })
}

// wantRest checks that nodes change nothing more.
func (s *site) wantRest(v *views, t state.Table) {
	s.Helper()
	c, err := v.read(deadline(s))
	if err != nil {
		s.Fatal(err)
	}
	if c.plan(t, false) != nil || c.planCopy(t) != nil || len(c.leftovers()) > 0 {
		s.Errorf("the node does not come to rest: %v", c.leftovers())
	}
}

// TestViewSurvivesAdministrators changes the database beside a running node. Then the next program starts, and the old one again.
func TestViewSurvivesAdministrators(t *testing.T) {
	for _, c := range []struct{ action, query, want string }{
		{action: "drop view {v}.account"},
		{action: "drop schema {v} cascade"},
		{action: "drop table {copy} cascade"},
		{action: "drop function {f}_1 cascade"},
		{action: "drop function {f}_skip"},
		{action: "alter function {f}_2 rename to other"},
		{action: "alter table {copy} rename to other"},
		{action: "alter table {copy} set schema {v}"},
		{action: "alter table {copy} drop cents cascade"},
		{action: "alter table {copy} rename cents to other"},
		{action: "alter table {copy} disable trigger all; delete from {copy}; alter table {copy} enable trigger all"},
		{action: "truncate {store}._copy_list, {store}._copy_backlog, {copy}"},
		{action: "drop function {store}._copy_on_actors cascade"},
		{action: "truncate {copy}; create index on {copy} (cents); cluster {store}.actors using actors_pkey"},
		{action: "delete from {store}.meta where starts_with(name, 'view')"},
		{"alter view {v}.account rename to mine", "select to_jsonb(a)::text from {v}.mine a", nextRow},
		{"create schema {v}_2; alter view {v}.account set schema {v}_2", "select to_jsonb(a)::text from {v}_2.account a", nextRow},
		{"alter schema {v} rename to {v}_2", "select to_jsonb(a)::text from {v}_2.account a", nextRow},
		{"comment on view {v}.account is null; comment on schema {v} is null", "select obj_description('{v}.account'::regclass)::jsonb ->> 'kind'", "a.Account"},
		{"comment on view {v}.account is 'A'; comment on schema {v} is 'B'; comment on column {v}.account.key is 'C'; comment on column {v}.account.pin is 'D'",
			"select concat(obj_description('{v}.account'::regclass), obj_description('{v}'::regnamespace), col_description('{v}.account'::regclass, 1))", "ABC"},
		{"create view {v}.mine as select * from {v}.account", "select concat(key, cents, pin, m.in) from {v}.mine m", `a5{"n": 1}`},
		{"create materialized view {v}.mine as select cents from {v}.account", "select cents::text from {v}.mine", "5"},
		{"create function {v}.mine(a {v}.account) returns bigint language sql as 'select a.cents'", "select {v}.mine(a)::text from {v}._account_old_1 a", "5"},
	} {
		t.Run(c.action, func(t *testing.T) {
			t.Parallel()
			s := newSite(t)
			t.Cleanup(func() { admin(t).exec("drop schema if exists " + s.views + "_2 cascade") })
			old, next := s.programs()
			copied := s.fill(old)
			running := s.show(old)
			s.do(strings.NewReplacer("{copy}", copied, "{f}", "{v}."+view.Prefix+view.Program(old)).Replace(c.action))
			s.check(running, old)
			s.want(s.db, account, oldRow)
			s.wantExact(old)
			s.wantRest(s.show(next), next)
			s.wantRest(s.show(old), old)
			s.want(s.db, account, nextRow)
			s.want(s.db, "select pin from "+s.wantExact(next), "does not exist")
			if c.query != "" {
				s.want(s.db, c.query, c.want)
			}
		})
	}
}

func TestWatchedViewComesBack(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Account", "int64 cents = 1;")
	v := s.keeper()
	table.IsWatched = true
	v.pause = time.Millisecond
	ctx, stop := context.WithCancel(deadline(t))
	var node sync.WaitGroup
	defer node.Wait()
	defer stop()
	node.Go(func() { v.keep(ctx, []state.Table{table}) })
	for range 3 {
		until(t, "the view exists", func() bool { return s.db.number("select count(*) from pg_views where schemaname = $1", s.views) == 1 })
		s.do("drop view {v}.account")
	}
}

func TestViewIsRepairedByOlderProgram(t *testing.T) {
	s := newSite(t)
	old, next := s.programs()
	older := s.show(old)
	newer := s.show(next)
	s.do("drop schema {v} cascade")
	s.check(older, old)
	s.want(s.db, account, `{"in": {"n": 1}, "key": "a", "cents": 5}`)
	s.check(newer, next)
	s.check(older, old)
	s.want(s.db, account, nextRow)
}

// TestViewHidesForBothPrograms has two programs, each of which shows what the other one hides.
func TestViewHidesForBothPrograms(t *testing.T) {
	s := newSite(t)
	first := declare(t, "a.Account", "int32 a = 1 [debug_redact = true]; int32 b = 2;")
	second := declare(t, "a.Account", "int32 a = 1; int32 b = 2 [debug_redact = true];")
	s.putText(first, "k", "a: 1 b: 2")
	s.show(first)
	running := s.show(second)
	restarted := s.show(first)
	s.check(running, second)
	s.want(s.db, account, `{"key": "k"}`)
	s.wantRest(restarted, first)
}

func TestViewKeepsColumnsForOthers(t *testing.T) {
	s := newSite(t)
	old, next := s.programs()
	copied := s.fill(old)
	s.do("create view {v}.mine as select cents, pin from {v}.account; create view {v}.raw as select pin from " + copied)
	analyst := s.analyst()
	s.show(next)
	s.want(analyst, account, nextRow)
	s.want(analyst, "select count(pin)::text from {v}.raw", "0")
	if !strings.Contains(s.log.String(), "view="+s.views+"._account_old_1") {
		t.Errorf("the log does not name the kept view:\n%s", &s.log)
	}
	last := declare(t, "a.Account", "uint64 total = 1;")
	running := s.show(last)
	s.want(analyst, "select concat(cents, pin) from {v}.mine", "5")
	s.do("drop view {v}.mine, {v}.raw")
	s.check(running, last)
	s.want(s.db, "select viewname::text from pg_views where schemaname = '{v}'", "account")
	s.wantRest(running, last)
}

// TestViewKeepsTypesForOthers checks that no value of a wider or another type breaks the views of users.
func TestViewKeepsTypesForOthers(t *testing.T) {
	s := newSite(t)
	s.show(declare(t, "a.Account", "bool tries = 1; uint32 small = 2; uint32 large = 3; string name = 4; string mail = 5; int64 zip = 6; string n = 7;"))
	s.do("create view {v}.mine as select * from {v}.account")
	next := declare(t, "a.Account", "int64 tries = 1; uint64 small = 2; uint64 large = 3; bytes name = 4; repeated string mail = 5; string zip = 8; int64 n = 9;")
	s.putText(next, "a", `tries: 5 small: 2 large: 18446744073709551615 name: "Zoë" mail: "x" mail: "y" zip: "N1" n: 7`)
	s.show(next)
	s.want(s.db, "select m::text from {v}.mine m", "(a,t,2,,Zoë,y,,7)")
}

// TestViewWithRoles has the roles of docs/postgres.md, and a node that an administrator starts once.
func TestViewWithRoles(t *testing.T) {
	s := newSite(t)
	first := s.role()
	owner := s.role()
	limited := s.role()
	s.do("create schema {store}_2 authorization " + first)
	s.store, s.views = open(t, s.store.schema+"_2", func(c *pgxpool.Config) { c.ConnConfig.RuntimeParams["role"] = first }), view.Schemas(s.store.schema + "_2")[0]
	s.do("grant usage on schema {store} to " + limited + "; grant select, insert, update, delete on all tables in schema {store} to " + limited)
	old, next := s.programs()
	s.store = open(t, s.store.schema)
	s.show(old)
	s.do("reassign owned by " + first + " to " + owner + "; alter default privileges for role " + owner + " revoke execute on functions from public")
	analyst := s.analyst()
	s.do("alter view {v}.account owner to " + first)
	s.as(owner)
	copied := s.fill(next)
	s.want(analyst, account, nextRow)

	s.as(limited)
	s.do("delete from {store}.actors")
	s.show(next)
	s.want(s.db, "select count(*)::text from "+copied, "0")

	s.as(owner) // may not create a schema
	s.putText(old, "a", "cents: 5 in { n: 1 }")
	s.do("alter schema {v} rename to {v}_2")
	s.wantRest(s.show(next), next)
	s.want(analyst, "select to_jsonb(a)::text from {v}_2.account a", nextRow)
}

// TestViewDuringBackup holds the copy as pg_dump does.
func TestViewDuringBackup(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	old, next := s.programs()
	copied := s.fill(old)
	backup := admin(t)
	v := s.keeper()
	backup.exec("begin; lock table " + copied + " in access share mode")
	if err := v.check(deadline(t), []state.Table{next}); pgclient.Code(err) != lockNotAvailable {
		t.Errorf("got %v, want that the copy is locked", err)
	}
	s.want(s.db, account, nextRow)
	backup.exec("commit")
	s.check(v, next)
	s.want(s.db, "select pin from "+copied, "does not exist")
}

// siteIn returns a site in a database of its own.
func siteIn(t *testing.T, database func(*pgxpool.Config)) *site {
	cfg := config(t, "admin")
	database(cfg)
	conn := fmt.Sprintf("host=%s port=%d user=%s password='%s' dbname=%s", cfg.ConnConfig.Host, cfg.ConnConfig.Port, cfg.ConnConfig.User,
		cfg.ConnConfig.Password, cfg.ConnConfig.Database)
	return &site{T: t, store: open(t, "cajun", database), db: &raw{pgtest.Connect(t, conn), deadline(t)}, views: "actors"}
}

// TestViewAfterRestore restores a dump without comments, owners and rights into a database with unusual settings and guards.
func TestViewAfterRestore(t *testing.T) {
	pgtest.Private(t) // pg_dump has the version of the server
	from := siteIn(t, database(t, ""))
	old, next := from.programs()
	from.show(old)
	from.show(next)
	to := database(t, "", "search_path = ''", "datestyle = 'German'", "timezone = 'Asia/Kathmandu'", "bytea_output = escape", "quote_all_identifiers = on",
		"standard_conforming_strings = off", "default_transaction_isolation = serializable", "intervalstyle = sql_standard")
	cfg := config(t, "")
	dump := filepath.Join(t.TempDir(), "dump")
	to(cfg)
	c := from.db.Config()
	for _, command := range [][]string{{"pg_dump", "-Fc", "--no-comments", "-f", dump, "-d", c.Database},
		{"pg_restore", "--no-owner", "--no-acl", "--exit-on-error", "-d", cfg.ConnConfig.Database, dump}} {
		cmd := exec.CommandContext(deadline(t), filepath.Join(pgserver.Binaries(), command[0]), command[1:]...)
		cmd.Env = append(os.Environ(), "PGHOST="+c.Host, fmt.Sprint("PGPORT=", c.Port), "PGUSER="+c.User, "PGPASSWORD="+c.Password)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%s: %v: %s", command[0], err, out)
		}
	}
	s := siteIn(t, to)
	s.do(`create publication everything for all tables; create table public.audit (tag text);
create function public.audit() returns event_trigger language plpgsql as $$ begin insert into public.audit values (tg_tag); end $$;
create event trigger audit on ddl_command_end execute function public.audit()`)
	s.wantExact(next)
	s.show(old)
	s.want(s.db, account, nextRow)
	s.want(s.db, "select distinct tag from public.audit", "COMMENT")
	last := declare(t, "a.Account", "int64 total = 1;")
	last.HasCopy = true
	s.wantRest(s.show(last), last)
	s.putText(old, "a", "cents: 6")
	s.want(s.db, "select total::text from "+s.fill(last), "6")
	s.want(s.db, account, `{"key": "a", "total": 6}`)
}

// TestViewOfRelease starts with the objects that release v0.3.0 has created.
func TestViewOfRelease(t *testing.T) {
	released, err := os.ReadFile("testdata/view_v0.3.0.sql")
	if err != nil {
		t.Fatal(err)
	}
	for _, hasComments := range []bool{true, false} {
		s := newSite(t)
		table := declare(t, "a.Account", wellKnown+"message State { int64 cents = 1; google.protobuf.Any detail = 2; }")
		table.HasCopy = true
		s.put(table.Kind, "a", []byte("\x08\x05"+inField(2, inField(2, "secret"))), false)
		s.do(string(released) + "; create view {v}.mine as select cents, detail from {v}.account")
		const comment = "select obj_description('{v}.account'::regclass)"
		before, _ := s.query(s.db, comment)
		if !hasComments {
			s.do("comment on schema {v} is null; comment on view {v}.account is null")
		}
		s.wantRest(s.show(table), table)
		s.want(s.db, "select cents || detail::text from {v}.mine", `5{"type_url": ""}`)
		s.want(s.db, "select state::text from "+s.store.schema+"."+view.Prefix+parseMark(before).newest()+"_copy", "does not exist")

		// A node of that release finds its definition outdated, and fills no copy. It cannot finish a replacement.
		after, _ := s.query(s.db, comment)
		if hasComments && parseMark(after).Definitions[0] != parseMark(before).newest() {
			t.Errorf("the comment %s has lost the definition of %s", after, before)
		}
		if strings.Contains(after, `"copy"`) {
			t.Errorf("the comment %s announces a copy", after)
		}
		s.want(s.db, "drop function {v}._cajun_"+parseMark(after).newest()+"_this_view_needs_a_newer_cajun()", "is not a function")
	}
}
