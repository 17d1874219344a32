//go:build slow

package pgstate

import (
	"fmt"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/cajun-go/cajun/internal/stall"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// TestViewCopyRunsCodeWithOwnersPath gives the table code that names other objects without their schema.
func TestViewCopyRunsCodeWithOwnersPath(t *testing.T) {
	s := siteIn(t, database(t, ""))
	table, copied := s.accounts()
	s.do(fmt.Sprintf(`revoke create on schema public from public; create table audit (op text);
create function note() returns trigger language plpgsql as $$ begin insert into audit values (tg_op); return null; end $$;
create function twice(n bigint) returns bigint language sql immutable as 'select 2 * n';
create function doubled(n bigint) returns bigint language plpgsql immutable as 'begin return twice(n); end';
create trigger each_row after insert or update or delete on %s for each row execute function note();
create trigger first before delete on %[1]s execute function note();
alter table %[1]s add check (doubled(cents) > 0)`, copied))
	if s.db.number("select current_setting('server_version_num')::int") < 170000 { // later versions refuse such an index on any table
		s.do(fmt.Sprintf("create index on %s (doubled(cents))", copied))
	}
	const notes = "select coalesce(string_agg(op, ' '), '') from "

	s.putText(table, "a", "cents: 3")
	s.do("delete from {store}.actors where key = 'b'")
	s.want(s.db, balances+s.wantExact(table), "a=3")
	s.want(s.db, notes+"public.audit", "UPDATE DELETE DELETE")

	// A pass ends with an analysis of the index.
	s.do("update {store}._copy_list set after_part = -1")
	s.fill(table)

	// The setting of the role counts. That of the session does not, and neither do its temporary tables.
	s.do(fmt.Sprintf(`create schema owners; create table owners.audit (op text); create schema callers; create table callers.audit (op text);
alter role current_user in database %s set search_path = owners, public; create temporary table audit (op text); set search_path = callers`,
		s.db.Config().Database))
	s.putText(table, "c", "cents: 4")
	s.want(s.db, notes+"owners.audit", "INSERT")
	s.want(s.db, notes+"callers.audit", "")
	s.want(s.db, notes+"pg_temp.audit", "")
	s.want(s.db, "show search_path", "callers")
}

// TestViewCopyAvoidsOpenSchemas lets each role create objects in public, as PostgreSQL 13 and 14 do by default.
func TestViewCopyAvoidsOpenSchemas(t *testing.T) {
	s := siteIn(t, database(t, ""))
	table, copied := s.accounts()
	s.do("grant create on schema public to public; create table public.audit ()")
	s.beforeInsert(copied, "insert into audit default values")

	s.putText(table, "a", "cents: 3")
	s.wantRefusal(table, `"audit" does not exist`)

	s.do("revoke create on schema public from public")
	s.putText(table, "a", "cents: 4")
	s.fill(table)
	s.want(s.db, balances+s.wantExact(table), "a=4 b=2")
}

// TestViewCopyUsesNothingOnOwnersPath has functions and operators on the owner's path with the names of those that Cajun uses.
func TestViewCopyUsesNothingOnOwnersPath(t *testing.T) {
	s := siteIn(t, database(t, ""))
	table, _ := s.accounts()
	const fails = " language plpgsql as $$ begin raise 'the wrong function'; end $$;"
	s.do("create function unnest({store}._copy_row[]) returns setof {store}._copy_row" + fails +
		"create function get_byte(bytea, int) returns int" + fails +
		"create function record_image_ne(record, record) returns boolean" + fails +
		"create function same(bigint, bigint) returns boolean" + fails +
		"create operator = (function = same, leftarg = bigint, rightarg = bigint);" +
		"alter database " + s.db.Config().Database + " set search_path = public, pg_catalog")

	s.putText(table, "a", "cents: 3")
	s.do("delete from {store}.actors where key = 'b'")
	s.want(s.db, "select reason from cajun._copy_backlog", "")
	s.want(s.db, balances+"cajun.account_copy", "a=3")
}

func TestViewCopyReportsDetail(t *testing.T) {
	s := newSite(t)
	table, copied := s.accounts()
	s.beforeInsert(copied, "raise 'refused' using detail = 'The audit is closed.'")
	s.putText(table, "a", "cents: 3")
	s.wantRefusal(table, "refused: The audit is closed.")

	// This detail would only quote the row, with the key of its actor.
	s.do("drop trigger mine on " + copied + "; alter table " + copied + " add constraint small check (cents < 3)")
	s.wantRefusal(table, "small")
	if log := s.log.String(); !strings.Contains(log, "The audit is closed.") || strings.Contains(log, "Failing row") {
		t.Errorf("the log is: %s", log)
	}
}

func TestViewCopyLogsNoData(t *testing.T) {
	const key = "alice@example.com"
	for _, c := range []struct{ change, reason string }{
		{"create table {store}.known (k text primary key); insert into {store}.known values ('a'), ('b'); " +
			"alter table COPY add constraint is_known foreign key (key) references {store}.known", "is_known"},
		{"create unique index is_single on COPY ((case key when 'b' then 'b' else '" + key + "' end))", "is_single"},
		{"alter table COPY add check (cents < 3 or key::int > 0)", "22P02"},
		{"alter table COPY add check (cents < 3 or key::jsonb is not null)", "22P02"},
	} {
		s := newSite(t)
		table, copied := s.accounts()
		s.do(strings.ReplaceAll(c.change, "COPY", copied))
		s.putText(table, key, "cents: 3")
		s.wantRefusal(table, c.reason)
		if log := s.log.String(); strings.Contains(log, "alice") || !strings.Contains(log, c.reason) {
			t.Errorf("the log is: %s", log)
		}
	}
}

func TestViewWarningsHaveNoData(t *testing.T) {
	for _, refusal := range []*pgconn.PgError{
		{Code: "22P02", Message: `invalid input syntax for type integer: "alice"`, Detail: "alice"},
		{Code: "23505", Message: "could not create unique index", Detail: "Key (key)=(alice) is duplicated."},
		{Code: "44000", Message: "new row violates check option", Detail: "Failing row contains (alice)."},
	} {
		text := withoutData(fmt.Errorf("a step: %w", refusal)).Error()
		if strings.Contains(text, "alice") || !strings.Contains(text, refusal.Code) {
			t.Errorf("the warning is: %s", text)
		}
	}
}

// putApart inserts or updates 100 actors whose states are in rows, with one statement for each table.
func (s *site) putApart(cents int) {
	s.Helper()
	s.do(fmt.Sprintf(`insert into {store}.actors select 'a.Account', 1, i::text::bytea, 1, decode(repeat('00', 18), 'hex') from generate_series(1, 100) i
  on conflict (kind, shard, key) do update set version = 2;
insert into {store}.actor_rows (kind, shard, key, name, value) select kind, shard, key, 'v/', decode('08%02x', 'hex') from {store}.actors where shard = 1
  on conflict (kind, shard, key, name) do update set value = excluded.value`, cents))
}

func TestViewCopyWritesLargeStatesTogether(t *testing.T) {
	for _, layout := range []string{"", "actor_rows key"} {
		s := newSite(t)
		if layout != "" {
			s.db.partition(s.store.schema, layout)
		}
		table, copied := s.accounts()
		s.do("create table {store}.writes ()")
		s.beforeInsert(copied, "insert into "+s.store.schema+".writes default values")
		wantWrites := func(rows string) {
			t.Helper()
			s.want(s.db, "select concat(count(*), ' ', sum(cents)) from "+s.wantExact(table)+" where _cajun_part = 1", rows)
			if n := s.db.number("select count(*) from " + s.store.schema + ".writes"); n > 2 {
				t.Errorf("with the layout %q, the commit has %d subtransactions", layout, n)
			}
			s.do("delete from {store}.writes")
		}

		s.putApart(1)
		wantWrites("100 100")
		s.putApart(2)
		wantWrites("100 200")
		s.do("delete from {store}.actor_rows")
		wantWrites("0 ")
	}
}

// TestViewCopyStaysExactWithoutStatementTriggers covers a database as release v0.5.0 leaves it, and one that an administrator has changed.
func TestViewCopyStaysExactWithoutStatementTriggers(t *testing.T) {
	for _, change := range []string{
		"drop function {store}._copy_on_states cascade",
		"alter table {store}.actor_rows disable trigger _copies_insert",
		`create or replace function {store}._copy_on_actor_rows() returns trigger language plpgsql as $$ begin return null; end $$`,
	} {
		s := newSite(t)
		table, _ := s.accounts()
		s.do(change)
		s.putApart(1)
		s.want(s.db, "select count(*)::text from "+s.wantExact(table), "102")

		c, err := s.keeper().read(deadline(t))
		if err != nil || c.planCopy(table) == nil {
			t.Fatalf("a node would not repair %q: %v", change, err)
		}
		s.fill(table)
		s.wantNoDDL(table)
	}
}

// wantNoDDL checks that a node that starts replaces no function of a copy.
func (s *site) wantNoDDL(t state.Table) {
	s.Helper()
	versions := fmt.Sprintf("select string_agg(xmin::text, ' ' order by oid) from pg_proc where pronamespace = '%s'::regnamespace and starts_with(proname, '%s')",
		s.store.schema, view.CopyPrefix)
	before, err := s.query(s.db, versions)
	if err != nil {
		s.Fatal(err)
	}
	s.show(t)
	s.want(s.db, versions, before)
}

// TestViewsReportStalledWork checks that a node lists what fails, until it or another node has done the work.
func TestViewsReportStalledWork(t *testing.T) {
	s := newSite(t)
	reader := admin(t)
	table, copied := s.accounts()
	board := new(stall.Board)
	node := s.keeper()
	wantStalled := func(table state.Table, want, reason string) {
		t.Helper()
		_ = node.check(stall.With(deadline(t), board), []state.Table{table})
		var got []string
		for _, one := range board.List() {
			got = append(got, string(one.Work)+" "+one.Subject)
			if !strings.Contains(one.Err.Error(), reason) {
				t.Errorf("the error %v lacks %q", one.Err, reason)
			}
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%q are stalled, want %q", got, want)
		}
	}

	s.do("alter table " + copied + " add constraint small check (cents < 3)")
	s.putText(table, "a", "cents: 3")
	wantStalled(table, "sql_copy a.Account", "small")
	s.do("alter table " + copied + " drop constraint small")
	s.fill(table)
	wantStalled(table, "", "")

	next := withCopy(declare(t, "a.Account", "int64 cents = 1; string name = 2;"))
	reader.exec("begin; table " + s.views + ".account")
	wantStalled(next, "sql_views a.Account", "lock")
	reader.exec("rollback")
	s.fill(next)
	wantStalled(next, "", "")
}
