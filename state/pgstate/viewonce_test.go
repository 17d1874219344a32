//go:build slow

package pgstate

import (
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// historyOf returns the table of the history of a kind.
func historyOf(t state.Table) state.Table {
	spec := rowspec.History(&cajunv1.Actor{History: true})
	return state.Table{Kind: t.Kind, Name: t.Name, State: spec.Row, Collection: &state.CollectionTable{
		Number: spec.Number, Name: spec.Name, Key: spec.Key, Recorded: []protoreflect.MessageDescriptor{t.State}}}
}

// wantCalls checks how many functions decode or hide for a query, and the most calls of one of them.
func (s *site) wantCalls(sql string, maxFunctions, maxCalls int) {
	s.Helper()
	const from = " from pg_stat_xact_user_functions where schemaname = $1 and funcname ~ '_([0-9]+|hide_change)$'"
	db := admin(s) // the counters of a new connection are 0
	defer db.Close(deadline(s))
	db.exec("begin; set local track_functions = pl; set local max_parallel_workers_per_gather = 0; set local jit = off; set local search_path = " + s.views)
	plan, err := s.query(db, "explain (analyze, timing off) "+sql)
	if err != nil {
		s.Fatal(err)
	}
	functions := db.number("select count(*)"+from, s.views)
	calls := db.number("select coalesce(max(calls), 0)"+from, s.views)
	if functions > maxFunctions || calls > maxCalls || (calls == 0 && maxCalls > 0) {
		s.Errorf("%s has called %d functions up to %d times, want at most %d and %d:\n%s", sql, functions, calls, maxFunctions, maxCalls, plan)
	}
}

// showLists shows n rooms with some lists. The first room has n messages with the same lists, and n entries in its history.
// The table facts has ten rows for each of them.
func (s *site) showLists(n, lists int, hasCopy bool) {
	fields := "int64 number = 1; string text = 2; string pin = 3 [debug_redact = true];"
	for i := range lists {
		fields += fmt.Sprintf("repeated string list%d = %d;", i, i+4)
	}
	rooms := declare(s, "chat.v1.Room", fields)
	messages := declareRows(s, 1, "messages", fields)
	rooms.HasCopy = hasCopy
	var rows, entries []string
	for i := range n {
		rows = append(rows, fmt.Sprintf(`number: %d text: "%[1]d" list0: "a"`, i))
		entries = append(entries, fmt.Sprintf(`number: %d changes {field: "text" old: "%[1]d"}`, i))
	}
	s.putRows(messages, "first", rows...)
	s.putRows(historyOf(rooms), "first", entries...)
	s.putText(rooms, "first", `number: 1 list0: "a"`)
	s.multiply(n - 1)
	if err := s.keeper().check(deadline(s), []state.Table{rooms, messages, historyOf(rooms)}); err != nil {
		s.Fatal(err)
	}
	s.do(fmt.Sprintf(`create table {v}.facts as select i::text as key, i::int8 as number from generate_series(1, %d) i, generate_series(1, 10);
create table {v}.chosen as table chosen; analyze {v}.facts, {v}.chosen, {store}.collections, {store}.collection_rows`, n))
}

// TestViewDecodesJSONOnce also has more lists than PostgreSQL would order as joins.
func TestViewDecodesJSONOnce(t *testing.T) {
	const n = 400
	for _, c := range []struct {
		lists   int
		hasCopy bool
	}{{1, false}, {40, false}, {9, true}} {
		t.Run(fmt.Sprint(c), func(t *testing.T) {
			s := newSite(t)
			s.showLists(n, c.lists, c.hasCopy)
			if c.hasCopy {
				s.wantCalls("select * from room", 0, 0)
				s.do("truncate {store}.room_copy")
			}
			for _, sql := range []string{
				"select list0 -> 0, list0 -> 1 from {t} where list0 ? 'a'",
				"select list0 from {t} join facts using ({id})",
				"select list0 from facts left join {t} using ({id})",
				"select count(*) from {t} join chosen c on list0 ? c.key",
				"select list0, e from {t}, jsonb_array_elements(list0) e",
				"select text from {t}",
			} {
				s.wantCalls(strings.NewReplacer("{t}", "room", "{id}", "key").Replace(sql), 1, n)
				s.wantCalls(strings.NewReplacer("{t}", "room_messages", "{id}", "number").Replace(sql), 1, n)
			}
			s.wantCalls("select r.list0, m.list0 from room r join room_messages m using (key)", 2, n)
			s.wantCalls("select r.list0, m.number from room r join room_messages m using (key) where key = 'first'", 1, 1)
			s.wantCalls("select a.list0, b.list0 from room_messages a join room_messages b on a.key = b.key and b.number between a.number - 20 and a.number", 1, 2*n)
			s.wantCalls("select * from room r, lateral (select * from room_messages where key = r.key order by number desc limit 50) m where r.key = 'first'", 2*c.lists+2, 50)
			s.wantCalls("select * from room where key = '7'", c.lists+1, 1)
			joined := 50
			if c.hasCopy {
				joined = n // the planner moves no join into a branch of a union
			}
			s.wantCalls("select * from room join chosen using (key)", c.lists+1, joined)
			s.wantCalls("select * from room_messages where key = 'first' order by number desc limit 50", c.lists+1, 50)
			s.wantWork("select count(list0) from {v}.room_messages where text = '7'", 1, 3*n, n+1)
			s.wantWork("select count(list0) from {v}.room where key = '7'", 1, 20+n, 1)
		})
	}
}

func TestViewHidesChangesOnce(t *testing.T) {
	const n, functions = 400, 3 // for the list of changes, for a change, and for hiding
	s := newSite(t)
	s.showLists(n, 1, false)
	s.wantCalls("select field, old, new from room_history where old <> 'b'", functions, n)
	s.wantCalls("select field, old from room_history join facts using (number)", functions, n)
	s.wantCalls("select field, old from facts left join room_history using (number)", functions, n)
	s.wantCalls("select count(*) from room_history join chosen c on old > c.key", functions, n)
	s.wantCalls("select old from room_history join chosen c on number > length(c.key)", functions, n)
	s.wantCalls("select count(*) from room_history", functions-1, n)
	s.wantCalls("select * from room_history where key = 'first' order by number desc limit 50", functions+2, 50)
}

// TestViewDecodesOnlyFieldOnce has a function that returns no record.
func TestViewDecodesOnlyFieldOnce(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Account", "optional int64 n = 1;")
	s.putText(table, "a", "n: 1")
	s.show(table)
	s.wantCalls("select n from account where n between 0 and 2", 1, 1)
}
