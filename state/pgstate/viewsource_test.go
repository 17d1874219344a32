//go:build slow

package pgstate

import (
	"fmt"
	"strings"
	"testing"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// wantBarriers checks that each view which reads stored bytes has a barrier. That protects them whatever the plan is.
func (s *site) wantBarriers() {
	s.Helper()
	s.want(s.db, `select bool_and('security_barrier=true' = any (coalesce(v.reloptions, '{}')))::text
from pg_depend d join pg_rewrite r on r.oid = d.objid join pg_class v on v.oid = r.ev_class join pg_class t on t.oid = d.refobjid
where d.classid = 'pg_rewrite'::regclass and d.refobjsubid > 0 and not starts_with(v.relname, 'readable_')
  and t.relname in ('actors', 'actor_rows', 'collections', 'collection_rows') and t.relnamespace = '`+s.store.schema+`'::regnamespace`, "true")
}

// showRooms shows a kind with messages and a history. Each room has as many rows in both as its key says.
func (s *site) showRooms(sizes ...int) {
	spec := rowspec.History(&cajunv1.Actor{History: true})
	rooms := declare(s, "chat.v1.Room", "int64 n = 1; optional string text = 2;")
	messages := declareRows(s, 1, "messages", "int64 number = 1; string text = 2; int64 n = 3;")
	history := state.Table{Kind: rooms.Kind, Name: rooms.Name, State: spec.Row, Collection: &state.CollectionTable{Number: spec.Number, Name: spec.Name, Key: spec.Key}}
	for _, size := range sizes {
		var rows, entries []string
		for i := 1; i <= size; i++ {
			rows = append(rows, fmt.Sprintf(`number: %d text: "%[1]d" n: %[1]d`, i))
			entries = append(entries, fmt.Sprintf(`number: %d changes {field: "n" old: "%[1]d"}`, i))
		}
		s.putRows(messages, fmt.Sprint(size), rows...)
		s.putRows(history, fmt.Sprint(size), entries...)
		s.putText(rooms, fmt.Sprint(size), fmt.Sprintf(`n: %d text: "%d"`, size, size+1))
	}
	s.putText(rooms, "first", "n: 1")
	if err := s.keeper().check(deadline(s), []state.Table{rooms, messages, history}); err != nil {
		s.Fatal(err)
	}
}

// TestViewDecodesLast sorts and joins without statistics, with right ones, and with those of many small collections.
func TestViewDecodesLast(t *testing.T) {
	s := newSite(t)
	const size = 2001
	s.showRooms(3, size)
	const analyze = "analyze {store}.collections, {store}.collection_rows"
	for _, change := range []string{"", analyze, `insert into {store}.collections (id, kind, shard, key, collection, key_text)
  select row_number() over (), kind, shard, convert_to(i::text, 'UTF8'), collection, i from {store}.collections, generate_series(4, 2000) i where key = '3';
insert into {store}.collection_rows select c.id, lead, name, value from {store}.collection_rows r join {store}.collections first on first.id = r.owner
  join {store}.collections c on c.collection = first.collection and c.id < 10000 where first.key = '3';` + analyze} {
		s.do(change)
		s.wantWork("select min(n + length(text)) from (select * from {v}.room_messages where key = '2001' order by number desc limit 50) m", size-49+4, 3*size, 50)
		s.wantWork("select max(n) from (select * from {v}.room_messages where key = '2001' order by number limit 50) m", 50, 3*size, 50)
		s.wantWork("select min(old::int) from (select * from {v}.room_history where key = '2001' order by number desc limit 50) h", size-49, 3*size, 2*50) // the entry and its change
	}
	s.multiply(2000)
	const some = "key = any (array(select key from chosen where key in ('7', '8')))"
	s.wantWork("select count(text) from {v}.room_messages where "+some, 6, 40, 6)
	s.wantWork("select count(old) from {v}.room_history where "+some, 6, 40, 2*6)
	s.wantWork("select count(n) from {v}.room join chosen using (key)", 51, 3*size, 51)
}

// TestViewInQueries compares the views with tables that have the same rows, because PostgreSQL mixes their joins with those of a query.
func TestViewInQueries(t *testing.T) {
	s := newSite(t)
	s.showRooms(1, 2, 5)
	s.do("create temp table room as table {v}.room; create temp table room_messages as table {v}.room_messages; create temp table room_history as table {v}.room_history")
	queries := []string{
		"select n, text, count(*) from {v}.room group by cube (n, text)",
		"select * from {v}.room r where not exists (select from {v}.room_messages m where m.text = r.text)",
		"select key, (select max(m.text) from {v}.room_messages m where m.n < r.n) from {v}.room r where text in (select old from {v}.room_history)",
		"select * from {v}.room r left join lateral (select * from {v}.room_messages where key = r.key order by number desc limit 2) m on true",
		"select * from {v}.room r left join lateral (select r.text, m.n from {v}.room_messages m where m.number > r.n) m on true",
	}
	for _, join := range []string{"join", "left join", "right join", "full join"} {
		for _, from := range []string{"{v}.room a %s {v}.room b on a.text = b.key", "{v}.room a %s {v}.room_messages b using (key)",
			"{v}.room_messages b %s {v}.room a on a.n = b.number %[1]s {v}.room_history h on h.old = a.text"} {
			for _, where := range []string{"true", "a.text > '2'", "b.text is null"} {
				rest := " from " + fmt.Sprintf(from, join) + " where " + where
				queries = append(queries, "select *"+rest, "select count(a.key)"+rest)
			}
		}
	}
	for _, settings := range []string{"set jit = off", "set enable_hashjoin = off; set join_collapse_limit = 1"} {
		s.do(settings)
		for _, query := range queries {
			query = "select q::text from (" + query + ") q order by 1"
			want, err := s.query(s.db, strings.ReplaceAll(query, "{v}", "pg_temp"))
			if got, failure := s.query(s.db, query); got != want || err != nil || failure != nil {
				t.Errorf("%s\nhas %s, %v\nwant %s, %v", query, got, failure, want, err)
			}
		}
	}
}

// TestViewSourceIsPrivate has a role that gets all new tables of the store. The next program drops the source.
func TestViewSourceIsPrivate(t *testing.T) {
	s := newSite(t)
	role := s.role()
	s.do("alter default privileges in schema {store} grant select on tables to " + role)
	old, next := s.programs()
	s.show(old)
	s.show(next)
	s.want(s.db, "select has_table_privilege('"+role+"', oid, 'select')::text from pg_class where relname ~ '_source$' and relnamespace = '"+s.store.schema+"'::regnamespace", "false")
}

// TestViewHidesKeysFromOperators has a reader's operator, which PostgreSQL calls for rows and also for the values in its statistics.
func TestViewHidesKeysFromOperators(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Account", "int64 cents = 1;")
	s.putText(table, "shown", "cents: 1")
	s.put(table.Kind, "deleted", nil, false)
	s.put("a.Other", "first", []byte("\x08\x09"), false)
	s.multiply(200)
	s.show(table)
	analyst := s.analyst()
	analyst.exec(`create function pg_temp.sees(a text, b text) returns bool language plpgsql cost 0.001 as $$ begin assert a = b, a; return true; end $$;
create operator pg_temp.<<< (function = pg_temp.sees, leftarg = text, rightarg = text, restrict = scalarltsel)`)
	s.want(analyst, "select key from {v}.account where pg_temp.sees(key, 'shown')", "shown")
	s.want(analyst, "select key from {v}.account where key operator(pg_temp.<<<) 'shown'", "shown")
}

// TestViewWithOtherRights checks that an administrator's policy holds for a view that reads with the rights of another role.
func TestViewWithOtherRights(t *testing.T) {
	for _, change := range []string{"owner to {role}", "set (security_invoker = on)"} {
		s := newSite(t)
		if strings.HasPrefix(change, "set") && s.db.number("select current_setting('server_version_num')::int") < 150000 {
			continue
		}
		table := declare(t, "a.Account", `syntax = "proto2"; message State { optional string note = 1 [default = "{source}"]; optional int32 n = 2; }`)
		s.putText(table, "a", "n: 1")
		s.putText(table, "b", "n: 2")
		running := s.show(table)
		analyst := s.analyst()
		role, _ := s.query(analyst, "select current_user::text")
		s.do(strings.ReplaceAll(`grant select on {store}.actors, {store}.actor_rows to {role}; alter table {store}.actors enable row level security;
create policy one on {store}.actors using (key = 'a'); alter view {v}.account `+change, "{role}", role))
		s.check(running, table)
		s.wantRest(running, table)
		s.want(analyst, "select key || note from {v}.account", "a{source}")
		s.wantBarriers()
	}
}

func TestViewSourcesHaveNoColumnForGrowth(t *testing.T) {
	s := newSite(t)
	s.showRooms(1)
	s.want(s.db, `select count(*)::text from information_schema.columns join information_schema.views using (table_schema, table_name)
where starts_with(table_name, '_cajun') and column_name = 'shard' and table_schema = '`+s.store.schema+"'", "0")
}
