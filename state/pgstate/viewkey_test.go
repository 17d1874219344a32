//go:build slow

package pgstate

import (
	"errors"
	"fmt"
	"log/slog"
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/state"
)

// multiply gives the actor "first" of each kind n copies, whose keys are numbers. The table chosen has 50 of these keys.
func (s *site) multiply(n int) {
	s.do(fmt.Sprintf(`insert into {store}.actors (kind, shard, key, version, record)
select kind, i %% 16, convert_to(i::text, 'UTF8'), 1, overlay(record placing decode(md5(i::text), 'hex') from 3)
  from {store}.actors, generate_series(1, %d) i where key = 'first';
create temp table chosen as select i::text as key from generate_series(1, 50) i; analyze {store}.actors, {store}.actor_rows, chosen`, n))
}

// wantWork checks the result of a query, the most rows that it reads in the store, and the most messages that it decodes.
func (s *site) wantWork(sql string, want, maxRead, maxDecoded int) {
	s.Helper()
	const calls = "select coalesce(sum(calls), 0)::int from pg_stat_xact_user_functions where schemaname = $1 and funcname ~ '_[0-9]+$'"
	const reads = "select sum(pg_stat_get_xact_tuples_returned(oid))::int from pg_class where relnamespace = $1::text::regnamespace"
	s.db.exec("begin; set local track_functions = pl; set local max_parallel_workers_per_gather = 0")
	defer s.db.exec("commit")
	decoded := s.db.number(calls, s.views)
	read := s.db.number(reads, s.store.schema)
	s.want(s.db, "select ("+sql+")::text", fmt.Sprint(want))
	decoded, read = s.db.number(calls, s.views)-decoded, s.db.number(reads, s.store.schema)-read
	if read == 0 || read > maxRead || decoded > maxDecoded {
		plan, _ := s.query(s.db, "explain "+sql)
		s.Errorf("%s has read %d rows and decoded %d, want at most %d and %d:\n%s", sql, read, decoded, maxRead, maxDecoded, plan)
	}
}

func TestViewFindsKeys(t *testing.T) {
	const drop = "drop index cajun.actors_by_key"
	for _, c := range []struct {
		name                   string
		before, after          string
		hasPartitions, hasCopy bool
		indexes                int
	}{
		{name: "a new store", indexes: 1},
		{name: "existing data, and a copy", before: drop, hasCopy: true, indexes: 1},
		{name: "interrupted after the build", before: drop, after: "create index on cajun.actors " + keyIndex("cajun").definition, indexes: 1},
		{name: "partitions of a new store", hasPartitions: true, indexes: 3},
		{name: "existing partitions", before: drop, hasPartitions: true, indexes: 2},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, _ := homeSite(t, "")
			table := declare(t, "a.Account", "int64 cents = 1;")
			table.HasCopy = c.hasCopy
			table.HasHomes = c.hasPartitions
			s.putText(table, "first", "cents: 1")
			s.put(table.Kind, "apart", []byte("\x08\x05"), true)
			s.put("a.Other", "7", []byte("\x08\x09"), false)
			s.do("alter table cajun.actors set (autovacuum_enabled = off);" + c.before)
			if c.hasPartitions {
				s.db.partition("cajun", "actors key")
			}
			s.multiply(10_000)
			s.do(c.after + "; set random_page_cost = 1.1") // or 50 keys would be too many for so small a table
			s.showHomes(table)
			s.want(s.db, "select count(*)::text from pg_indexes where indexdef like '%key_of%'", fmt.Sprint(c.indexes))
			s.wantWork("select cents from {v}.account where key = '7'", 1, 20, 1)
			s.wantWork("select sum(cents) from {v}.account where key in ('7', 'apart', 'none')", 6, 30, 2)
			s.wantWork("select sum(cents) from {v}.account join chosen using (key) where key = any (array(select key from chosen))", 50, 300, 50)
			s.wantWork("select sum(cents) from chosen c left join lateral (select * from {v}.account where key = c.key offset 0) a on true", 50, 300, 50)
			if plan, _ := s.query(s.db, "explain select from {v}.account where key = '7'"); !fewRows.MatchString(plan) {
				t.Errorf("the server expects many actors with one key:\n%s", plan)
			}
			if table.HasHomes {
				s.wantWork("select cents from {v}.account where home = '7'", 1, 20, 1)
			}
		})
	}
}

var fewRows = regexp.MustCompile(`^.* rows=\d `)

// TestViewFindsOddKeys looks for each key as the view of a collection shows it.
func TestViewFindsOddKeys(t *testing.T) {
	for _, encoding := range []string{"UTF8", "LATIN1", "SQL_ASCII", "EUC_JP"} {
		s, _ := homeSite(t, "encoding '"+encoding+"' locale 'C' template template0")
		rooms := declare(t, "chat.v1.Room", "int64 n = 1;")
		messages := declareRows(t, 1, "messages", "int64 number = 1;")
		keys := []string{"a", "A", "a ", "\x01\x7f'", "日本/ö", `a\000`, `\`, "ä\\\x00", strings.Repeat("\x00", state.MaxKeyBytes), strings.Repeat("😀", state.MaxKeyBytes/4)}
		for _, key := range keys {
			s.putRows(messages, key, "number: 1")
		}
		s.showHomes(rooms, messages)
		s.putText(rooms, "first", "n: 1")
		s.multiply(1000)
		const sql = `select count(n) from {v}.room_messages m, lateral (select * from {v}.room where key = m.key collate "default" offset 0) r`
		s.wantWork(sql, len(keys), 200, len(keys))
	}
}

// TestViewIndexLeavesCommitsAlone checks that updates stay on their page, and that no query by the stored key can use the index.
func TestViewIndexLeavesCommitsAlone(t *testing.T) {
	s := newSite(t)
	s.put("a.Account", "a", nil, false)
	s.do("begin; update {store}.actors set version = 2, record = 'new'")
	s.want(s.db, "select pg_stat_get_xact_tuples_hot_updated('"+s.store.schema+".actors'::regclass)::text", "1")
	s.do("commit; set enable_seqscan = off; alter table {store}.actors drop constraint actors_pkey")
	if plan, err := s.query(s.db, "explain select from "+s.store.schema+".actors where kind = 'k' and shard = 1 and key = 'a'"); err != nil || strings.Contains(plan, "by_key") {
		t.Errorf("a load has the plan %s, %v", plan, err)
	}
}

// TestViewIndexAfterUpdate begins with a store that lacks addition 8, and in which a write is under way.
func TestViewIndexAfterUpdate(t *testing.T) {
	s, connect := homeSite(t, "")
	addition := inSchema("cajun", tables("cajun").Additions[7])
	tables := []state.Table{withHomes(declare(t, "a.Account", "int64 cents = 1;"))}
	s.do("drop function cajun.key_of cascade")
	s.putText(tables[0], "first", "cents: 1")
	s.putText(tables[0], "Jörg", "cents: 2")
	s.multiply(2000)

	writer := connect()
	writer.exec("begin; lock table cajun.actors in row exclusive mode")
	s.do("set lock_timeout = 1;" + addition + "reset lock_timeout")
	writer.exec("commit")
	s.show(tables[0])
	s.do("create view mine as table {v}.account")
	s.want(s.db, "select cents::text from mine where key = 'Jörg'", "2")

	// Another node is claiming the first index of the table, so this one must not begin the second.
	writer.exec("begin; insert into cajun.meta values ('_cajun_actors_by_key', '0')")
	if err := s.keeper().checkIndexes(deadline(t), tables); !errors.Is(err, errBuilding) {
		t.Errorf("the node has not left the table alone: %v", err)
	}
	const valid = "select count(*)::text from pg_index where indrelid = 'cajun.actors'::regclass and indisvalid and not indisprimary"
	s.want(s.db, valid, "0")
	writer.exec("rollback")
	var nodes sync.WaitGroup
	for range 3 {
		nodes.Go(func() { s.store.View(deadline(t), tables, slog.New(slog.DiscardHandler)) })
	}
	nodes.Wait()
	s.want(s.db, valid, "2")
	s.wantWork("select cents from mine where key = 'Jörg'", 2, 20, 1)
}

// TestViewKnowsProgramsInOtherEncoding plans as after a restore into a database with another encoding.
func TestViewKnowsProgramsInOtherEncoding(t *testing.T) {
	s := newSite(t)
	history := historyOf(declare(t, "a.Account", "string pin = 1 [debug_redact = true];"))
	c, err := s.show(history).read(deadline(t))
	if err != nil {
		t.Fatal(err)
	}
	c.IsUTF8 = !c.IsUTF8
	if change := c.plan(history, true); change == nil || change.isNew {
		t.Error("the node must replace the view, and must not count as a new program")
	}
}
