//go:build slow

package pgstate

import (
	cryptorand "crypto/rand"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

func withCopy(t state.Table, indexes ...[]string) state.Table {
	t.HasCopy = true
	t.Indexes = &state.TableIndexes{Fields: indexes}
	return t
}

// fill starts a node with a table, and returns the name of its copy.
func (s *site) fill(t state.Table) string {
	s.Helper()
	s.show(t)
	return s.wantExact(t)
}

// wantExact checks that the views read a copy, and that it has what they would decode. It returns the name of the copy.
func (s *site) wantExact(t state.Table) string {
	s.Helper()
	c, err := s.keeper().read(deadline(s))
	if err != nil {
		s.Fatal(err)
	}
	stored, _ := c.copyOf(t)
	for _, v := range c.viewsOf(view.Identity(t)) {
		if v.origin.IsKept || v.HasOtherRights {
			continue
		}
		if plan, err := s.query(s.db, "explain verbose table "+v.String()); !strings.Contains(plan, "_copy_guard") {
			s.Fatalf("%s does not read the copy: %v\n%s", v, err, plan)
		}
		s.want(s.db, fmt.Sprintf("select d::text from ((table %s except all table %s) union all (table %[2]s except all table %[1]s)) d",
			v, c.Store+"."+view.Decoded(stored.Definition)), "")
	}
	return stored.Table
}

// index lets a node that has just started build the indexes of a copy.
func (s *site) index(t state.Table) {
	s.Helper()
	s.do("delete from {store}.meta where starts_with(name, '_cajun_')")
	if err := s.keeper().indexCopy(deadline(s), t); err != nil {
		s.Fatal(err)
	}
}

func (s *site) wantIndexes(table, want string) {
	s.Helper()
	s.want(s.db, `select split_part(pg_get_indexdef(indexrelid), 'USING ', 2) collate "C" from pg_index
where indisvalid and not indisprimary and indrelid = '`+table+"'::regclass order by 1", want)
}

// wantRefusal checks that a node reports why a copy is not exact.
func (s *site) wantRefusal(t state.Table, reason string) {
	s.Helper()
	if err := s.keeper().check(deadline(s), []state.Table{t}); err == nil || !strings.Contains(err.Error(), reason) {
		s.Errorf("the node reports %v, want %q", err, reason)
	}
}

const balances = "select string_agg(key || '=' || cents, ' ' order by key) from "

// accounts returns a kind with a copy and the actors a=1 and b=2.
func (s *site) accounts() (t state.Table, copied string) {
	t = withCopy(declare(s, "a.Account", "int64 cents = 1;"))
	s.putText(t, "a", "cents: 1")
	s.putText(t, "b", "cents: 2")
	return t, s.fill(t)
}

func TestViewCopyFollowsCommits(t *testing.T) {
	s := newSite(t)
	table, copied := s.accounts()
	s.putText(table, "a", "cents: 7")
	s.put(table.Kind, "b", []byte("\x08\x08"), true)
	s.put(table.Kind, "c\x00", []byte("\x08\x00"), false)
	s.put(table.Kind, "without a state", nil, false)
	s.put("a.Other", "a", []byte("\x08\x09"), false)
	s.want(s.db, balances+copied, `a=7 b=8 c\000=0`)
	s.do("update {store}.actor_rows set value = decode('0809', 'hex'); delete from {store}.actors where key > 'c'")
	s.put(table.Kind, "a", nil, false)
	s.want(s.analyst(), balances+"{v}.account", "b=9")
	s.do("delete from {store}.actor_rows")
	s.want(s.db, "select count(*)::text from "+s.wantExact(table), "0")
}

func TestViewCopyOfRows(t *testing.T) {
	s := newSite(t)
	messages := withCopy(withHomes(declareRows(t, 1, "messages", "sint64 number = 1; repeated string tags = 2;")))
	var rows []string
	for i := range 20_500 {
		rows = append(rows, fmt.Sprint("number: ", i-3))
	}
	s.putRows(messages, "x/go", rows[:450]...)
	s.putRows(messages, "x/c", `number: 1000 tags: "t"`)
	s.changeRows(messages, "x/go", gaps(5, 446))
	copied := s.fill(messages)
	numbers := "select string_agg(number::text, ' ' order by number) from " + copied + " where home = 'x'"
	s.putRows(declareRows(t, 2, "others", "sint64 number = 1;"), "x/go", "number: 77")
	s.want(s.db, numbers, "-3 -2 -1 0 1 2 3 4 446 1000")
	s.changeRows(messages, "x/go", gaps(-3, 1, 3, 7, 8, 446), "number: 7")
	s.changeRows(messages, "x/go", state.CollectionChange{Delete: []string{rowspec.Encode(int64(2))}})
	s.changeRows(messages, "x/c", state.CollectionChange{Remove: true, Purge: []state.Span{state.AllKeys()}})
	s.want(s.db, numbers, "1 7 446")
	all := state.CollectionChange{SetsGaps: true, Gaps: []state.Span{state.AllKeys()}}
	s.changeRows(messages, "x/go", all)
	s.changeRows(messages, "x/go", state.CollectionChange{Collection: 1}, "number: 7") // the next generation
	s.want(s.db, numbers, "7")
	s.wantExact(messages)

	// A commit deletes a long range itself. If it cannot, the nodes do that. On a slow machine, the time would be a reason for that, too.
	s.do("create or replace function {store}." + view.CopyPrefix + "in_time(tries int) returns boolean language sql as 'select true'")
	for i := 0; i < len(rows); i += 4100 {
		s.putRows(messages, "x/many", rows[i:i+4100]...)
	}
	s.changeRows(messages, "x/many", gaps(-2, 20_496))
	s.want(s.db, numbers, "-3 7 20496")
	s.wantExact(messages)
	s.changeRows(messages, "x/many", all)
	s.putRows(messages, "x/more", rows[:3000]...)
	s.putRows(messages, "x/more", rows[3000:6000]...)
	administrator := admin(t)
	administrator.exec("begin; lock table " + copied)
	s.changeRows(messages, "x/more", all)
	administrator.exec("commit")
	s.want(s.db, "select count(*)::text from {v}.room_messages", "1")
	s.want(s.db, "select count(*)::text from "+s.fill(messages), "1")

	s.wantRefusal(withCopy(declareRows(t, 1, "messages", "sint64 number = 1 [debug_redact = true];")), "keys of the rows")
	s.want(s.db, numbers, "does not exist")
}

// TestViewCopyFailsNoCommit makes the table refuse a change. The view stays right, and the table catches up.
func TestViewCopyFailsNoCommit(t *testing.T) {
	for _, c := range []struct{ do, undo, reason string }{
		{"alter table {t} add constraint mine unique (cents)", "alter table {t} drop constraint mine", "mine"},
		{"alter table {t} add constraint mine unique (cents) initially deferred", "alter table {t} drop constraint mine", "deferrable"},
		{"alter table {t} add mine int generated always as (1 / (cents - 7)) stored", "alter table {t} drop mine", "division"},
		{"create function {t}_f() returns trigger language plpgsql as 'begin assert false; end'; " +
			"create trigger mine after insert on {t} execute function {t}_f()", "drop trigger mine on {t}", "assert"},
		{"create function {t}_f() returns trigger language plpgsql as 'begin return null; end'; " +
			"create trigger mine before update on {t} for each row execute function {t}_f()", "drop trigger mine on {t}", "trigger mine"},
		{"create rule mine as on delete to {t} do instead nothing", "drop rule mine on {t}", "rule"},
		{"create rule mine as on insert to {t} do instead nothing", "drop rule mine on {t}", "rule"},
		{"begin; lock table {t} in exclusive mode", "commit", "lock"},
	} {
		t.Run(c.do, func(t *testing.T) {
			t.Parallel()
			s := newSite(t)
			administrator := admin(t)
			table, copied := s.accounts()
			administrator.exec(strings.ReplaceAll(c.do, "{t}", copied))
			s.putText(table, "b", "cents: 7")
			s.putText(table, "c", "cents: 7")
			s.do("delete from {store}.actors where key = 'a'")
			s.want(s.db, balances+"{v}.account", "b=7 c=7")
			s.wantRefusal(table, c.reason)
			administrator.exec(strings.ReplaceAll(c.undo, "{t}", copied))
			s.want(s.db, balances+s.fill(table), "b=7 c=7")
		})
	}
}

func TestViewCopyGetsRowsBesideRefusedOne(t *testing.T) {
	s := newSite(t)
	table, copied := s.accounts()
	s.do("alter table " + copied + " add check (key <> 'a' or cents = 1); update {store}.actors set record = set_byte(record, 21, 7)")
	s.wantRefusal(table, "check")
	s.want(s.db, balances+copied, "a=1 b=7")
}

func TestViewCopyIsNotReadWhileInexact(t *testing.T) {
	s := newSite(t)
	reader := admin(t)
	table, copied := s.accounts()
	const all = balances + "{v}.account"
	s.do("update " + copied + " set cents = 0")
	s.want(s.db, all, "a=1 b=2")

	reader.exec("begin isolation level repeatable read; select 1")
	s.fill(table)
	s.want(reader, all, "a=1 b=2")

	// A cached plan reads the table, and nobody has discarded it.
	reader.exec("rollback")
	s.do("prepare cached as " + all + "; execute cached; update {store}._copy_list set after_part = -1")
	s.want(s.db, "execute cached", "not exact")
	s.fill(table)

	s.do("alter table {store}.actors disable trigger all")
	s.putText(table, "a", "cents: 3")
	s.want(s.db, all, "a=3 b=2")
	s.do("alter table {store}.actors enable trigger all")
	s.want(s.db, all, "a=3 b=2")
	s.want(s.db, balances+s.fill(table), "a=3 b=2")

	s.do("drop trigger _copy_update on {store}.actors")
	s.putText(table, "a", "cents: 4")
	s.fill(withCopy(declare(t, "a.Other", "int64 n = 1;")))
	s.want(s.db, all, "a=4 b=2")

	s.fill(table)
	s.do("truncate {store}.actors")
	s.want(s.db, "select count(*)::text from {v}.account", "0")
}

// TestViewCopyWaitsForCommit lets a pass meet an actor that a running commit deletes.
func TestViewCopyWaitsForCommit(t *testing.T) {
	s := newSite(t)
	commit := admin(t)
	table, copied := s.accounts()
	s.do("truncate " + copied)
	commit.exec("begin; delete from " + s.store.schema + ".actors where key = 'a'")
	s.wantRefusal(table, "lock")
	commit.exec("commit")
	s.want(s.db, balances+s.fill(table), "b=2")

	// A new copy waits for a commit that does not know it.
	other := withCopy(declare(t, "a.Other", "int64 cents = 1;"))
	commit.exec(inSchema(s.store.schema, "begin; insert into {schema}.actors select 'a.Other', shard, key, version, record from {schema}.actors"))
	s.wantRefusal(other, "lock")
	commit.exec("commit")
	s.want(s.db, balances+s.fill(other), "b=2")

	// The snapshot of a commit is older than the pass.
	s.do("delete from " + copied)
	commit.exec("begin isolation level repeatable read; select 1")
	s.fill(table)
	commit.exec("delete from " + s.store.schema + ".actors; commit")
	s.want(s.db, "select count(*)::text from "+s.fill(table), "0")
}

// TestViewCopyBesideCommits alters and fills a copy again and again, while others create, change and delete its actors.
func TestViewCopyBesideCommits(t *testing.T) {
	s := newSite(t)
	s.accounts()
	var writers sync.WaitGroup
	stop := make(chan struct{})
	defer writers.Wait()
	defer close(stop)
	for shard := range 2 {
		db := admin(t)
		writers.Go(func() {
			for i := 0; ; i++ {
				sql := fmt.Sprintf(`insert into {schema}.actors select kind, %d, '%d', 1, set_byte(record, 21, %d) from {schema}.actors where key = 'a'
on conflict (kind, shard, key) do update set record = excluded.record; delete from {schema}.actors where shard = %[1]d and key = '%[4]d'`, shard, i%301, i%127, (i%301+1+i%7*40)%400)
				select {
				case <-stop:
					return
				default:
				}
				for statement := range strings.SplitSeq(inSchema(s.store.schema, sql), ";") {
					if _, err := db.Exec(t.Context(), statement); err != nil {
						t.Error(err)
						return
					}
				}
			}
		})
	}
	for i := range 4 {
		table := withCopy(declare(t, "a.Account", fmt.Sprintf("%s cents = 1; bool f%d = 2;", []string{"uint64", "int64"}[i%2], i)))
		differences := fmt.Sprintf(`select case when {schema}._copy_is_exact('%s', null) then count(*) else -1 end from {schema}.actors a
full join {schema}.account_copy c on (a.shard, a.key) = (_cajun_part, _cajun_name) where cents is distinct from get_byte(record, 21)`, view.CopyFor(table).ID())
		n := -1
		until(t, "the copy counts as exact", func() bool {
			if s.keeper().check(deadline(t), []state.Table{table}) == nil {
				n = s.db.number(inSchema(s.store.schema, differences))
			}
			return n >= 0
		})
		if n > 0 {
			t.Errorf("%d rows differ", n)
		}
	}
}

func TestViewCopyKeepsWhatAdministratorsAdd(t *testing.T) {
	s := siteIn(t, database(t, ""))
	old := withCopy(declare(t, "a.Account", "string a = 1; string b = 2; int32 n = 3; message In { string pin = 1; string city = 2; } In in = 4;"),
		[]string{"a", "b"}, []string{"in.pin"}, []string{"n", "in.city"})
	next := withCopy(declare(t, "a.Account", "string b = 1; string a = 2; uint64 n = 3; message In { string pin = 1 [debug_redact = true]; string city = 2; } In in = 4;"),
		[]string{"b", "a"}, []string{"in.pin"}, []string{"n", "in.city"})
	next.Name = "a.Wallet"
	s.putText(old, "k", `a: "red apples" n: 3 in { pin: "secret" }`)
	copied := s.fill(old)
	s.index(old)
	s.do(`alter table cajun.account_copy replica identity full, add mine int default 7;
create index on cajun.account_copy using gin (to_tsvector('simple', a)); create publication mine for table cajun.account_copy`)
	s.fill(next)
	s.index(next)
	s.wantIndexes(copied, "btree (b, a)\nbtree (key)\nbtree (n, ((\"in\" ->> 'city'::text)))\ngin (to_tsvector('simple'::regconfig, b))")
	s.want(s.db, `select concat(b, n, "in") from cajun.account_copy where mine = 7`, `red apples3{"city": ""}`)
	s.want(s.db, "select concat(relname, relreplident) from pg_publication_rel join pg_class c on c.oid = prrelid", "account_copyf")
}

func TestViewCopyWithLargeValues(t *testing.T) {
	s := newSite(t)
	table := withCopy(declare(t, "a.Account", "string name = 1; int64 cents = 2; repeated string notes = 3;"), []string{"name"}, []string{"cents", "name"})
	copied := s.fill(table)
	s.index(table)
	var long strings.Builder
	for range 1000 {
		long.WriteString(cryptorand.Text())
	}
	reader := admin(t)
	reader.exec("begin; table " + s.views + ".account")
	s.put(table.Kind, "a", []byte(inField(1, long.String())), false)
	s.put(table.Kind, "b", []byte(inField(3, strings.Repeat("n", 600_000))), true)
	s.want(s.db, balances+"{v}.account", "a=0 b=0")
	s.want(s.db, balances+copied, "b=0")
	s.wantRefusal(table, "index row")
	reader.exec("rollback")
	s.index(table)
	s.wantIndexes(copied, "btree (key)")
	s.want(s.db, balances+s.fill(table), "a=0 b=0")
	for range 2 {
		s.index(table)
		s.wantIndexes(copied, "btree (cents)\nbtree (key)\nspgist (name)")
	}
	s.put(table.Kind, "a", []byte(inField(1, strings.Repeat(long.String(), 25))), false)
	s.wantExact(table)
	s.putText(table, "a", `name: "short"`)
	s.index(table)
	s.wantIndexes(copied, "btree (cents, name)\nbtree (key)\nbtree (name)")
}

func TestViewCopyStaysWhileWanted(t *testing.T) {
	s := newSite(t)
	table, copied := s.accounts()
	plain := declare(t, "a.Account", "int64 cents = 1;")
	v := s.show(plain)
	s.check(v, plain)
	s.wantExact(table)
	s.show(table)
	var log strings.Builder
	v.grace, v.log = 0, slog.New(slog.NewTextHandler(&log, nil))
	s.check(v, plain)
	s.wantExact(table)
	s.check(v, plain)
	s.want(s.db, balances+copied, "does not exist")
	if !strings.Contains(log.String(), "is dropped") {
		t.Errorf("the log lacks the dropped table: %s", &log)
	}
	s.want(s.db, "select count(*)::text from pg_trigger where tgrelid = '"+s.store.schema+".actors'::regclass", "0")
	s.putText(table, "a", "cents: 3")
	s.want(s.db, balances+"{v}.account", "a=3 b=2")
	s.want(s.db, balances+s.fill(table), "a=3 b=2")
}

// TestShortLivedNodesDropUnwantedCopy has nodes that look only once. Between the first two, the cluster is stopped for a day.
func TestShortLivedNodesDropUnwantedCopy(t *testing.T) {
	s := newSite(t)
	table, copied := s.accounts()
	plain := declare(t, "a.Account", "int64 cents = 1;")
	lookAfter := func(pause time.Duration) {
		s.db.exec("update "+s.store.schema+`.meta set value = (select convert_to(concat_ws(' ', n[1], n[2] - $1::bigint, n[3]), 'UTF8')
			from cast(string_to_array(convert_from(value, 'UTF8'), ' ') as numeric[]) as parts (n)) where starts_with(name, 'unwanted ')`,
			int64(pause.Seconds()))
		s.show(plain)
	}
	s.show(plain)
	lookAfter(24 * time.Hour)
	s.wantExact(table)
	for range copyGrace / viewPause {
		lookAfter(viewPause)
	}
	s.want(s.db, balances+copied, "does not exist")
	s.want(s.db, "select count(*)::text from "+s.store.schema+".meta where starts_with(name, 'unwanted ')", "0")
}

func TestViewCopyAfterNewLayout(t *testing.T) {
	s := newSite(t)
	table := withCopy(declare(t, "a.Account", "int64 shard = 1;"))
	s.putText(table, "first", "shard: 1")
	s.db.partition(s.store.schema, "actors key")
	s.fill(table)
	s.multiply(160)
	s.wantExact(table)
	s.db.exec(growSQL(t, s.store.schema, 2))
	s.want(s.db, "select count(*)::text from "+s.fill(table), "80")
}

// TestViewCopyKeepsPolicies gives a view to an owner who may not see all actors.
func TestViewCopyKeepsPolicies(t *testing.T) {
	s := newSite(t)
	table, _ := s.accounts()
	s.do(fmt.Sprintf(`grant select on all tables in schema {store} to %s; alter view {v}.account owner to %[1]s;
alter table {store}.actors enable row level security; create policy mine on {store}.actors using (key = 'a')`, s.role()))
	s.wantRest(s.show(table), table)
	s.want(s.db, balances+"{v}.account", "a=1")
}
