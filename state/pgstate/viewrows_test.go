//go:build slow

package pgstate

import (
	cryptorand "crypto/rand"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/pgstate/internal/view"
)

// declareRows returns the table of a collection of the kind chat.v1.Room. The key is the field with the number 1.
func declareRows(t testing.TB, number uint32, name, fields string) state.Table {
	t.Helper()
	table := declare(t, "chat.v1.Room", fields)
	table.Collection = &state.CollectionTable{Number: number, Name: name, Key: []protoreflect.FieldDescriptor{table.State.Fields().ByNumber(1)}}
	return table
}

// changeRows commits a change of an actor's collection, and of rows in text format. The actor has a state with only an unknown field.
func (s *site) changeRows(t state.Table, key string, change state.CollectionChange, rows ...string) {
	s.Helper()
	for _, text := range rows {
		m := dynamicpb.NewMessage(t.State)
		if err := prototext.Unmarshal([]byte(text), m); err != nil {
			s.Fatal(err)
		}
		encoded, _ := proto.Marshal(m)
		change.Put = append(change.Put, state.Row{Name: (&rowspec.Spec{Key: t.Collection.Key}).KeyOf(m), Value: append([]byte{}, encoded...)})
	}
	slices.SortFunc(change.Put, func(a, b state.Row) int { return strings.Compare(a.Name, b.Name) })
	change.Collection |= uint64(t.Collection.Number) << 32
	actor := state.Actor{Shard: state.Shard{Kind: t.Kind}, Key: key}
	if err := s.store.Seal(deadline(s), []state.Seal{{Shard: actor.Shard, Fence: older}})[0]; err != nil {
		s.Fatal(err)
	}
	stored, err := s.store.Load(deadline(s), actor, older)
	if err != nil {
		s.Fatal(err)
	}
	mustCommit(s, s.store, state.Commit{Actor: actor, Fence: older, Version: stored.Version,
		Record: []byte(cryptorand.Text()[:18] + inField(2, "\xf8\xff\xff\xff\x0f\x00")), Collections: []state.CollectionChange{change}})
}

func (s *site) putRows(t state.Table, key string, rows ...string) {
	s.Helper()
	s.changeRows(t, key, state.CollectionChange{}, rows...)
}

// gaps hides the rows from the first number up to the second one, and so on.
func gaps(bounds ...int64) state.CollectionChange {
	change := state.CollectionChange{SetsGaps: true}
	for pair := range slices.Chunk(bounds, 2) {
		change.Gaps = append(change.Gaps, state.Span{From: rowspec.Encode(pair[0]), To: rowspec.Encode(pair[1])})
	}
	return change
}

func TestViewOfRows(t *testing.T) {
	s := newSite(t)
	messages := declareRows(t, 1, "messages", `sint64 number = 1; string key = 2; repeated string tags = 3; string pin = 4 [debug_redact = true];`)
	history := declareRows(t, 1<<29-1, "history", "uint64 id = 1;")
	other := messages
	other.Kind = "mail.v1.Room"
	other.Name = "mail.v1.Room"
	s.show(declare(t, "a.RoomHistory", "int32 n = 1;"))
	for _, table := range []state.Table{messages, history, other} {
		s.wantRest(s.show(table), table)
	}
	s.putRows(messages, "go", "number: -3", "", `number: 1 key: "k" tags: "t" pin: "secret"`, "number: 2", "number: 3", "number: 4")
	s.putRows(history, "go", "id: 18446744073709551615")
	s.putRows(other, "go", "number: 77")
	analyst := s.analyst()
	const numbers = "select string_agg(number::text, ' ' order by number) from {v}.room_messages"
	s.want(analyst, "select to_jsonb(m)::text from {v}.room_messages m where number between 0 and 1 order by number",
		`{"key": "", "tags": [], "number": 0, "actor_key": "go"}`+"\n"+`{"key": "k", "tags": ["t"], "number": 1, "actor_key": "go"}`)
	s.want(analyst, "select key || id from {v}.chat_room_history", "go18446744073709551615")
	s.want(analyst, "select number::text from {v}.mail_room_messages", "77")
	s.want(analyst, "delete from {v}.room_messages returning key", "ERROR")
	s.wantBarriers()
	s.want(analyst, numbers, "-3 0 1 2 3 4")
	s.changeRows(messages, "go", gaps(-3, 1, 2, 4))
	s.want(analyst, numbers, "1 4")
	s.changeRows(messages, "go", state.CollectionChange{SetsGaps: true, Gaps: []state.Span{state.AllKeys()}})
	s.changeRows(messages, "go", state.CollectionChange{Collection: 1}, "number: 9") // the next generation
	s.want(analyst, numbers, "9")
}

// TestViewOfRowsHasKeysOfActors joins the views of a kind and of its collection.
func TestViewOfRowsHasKeysOfActors(t *testing.T) {
	for _, options := range []string{"", "encoding 'LATIN1' locale 'C' template template0"} {
		other := database(t, options)
		s := &site{T: t, store: open(t, "cajun", other)}
		cfg := config(t, "analyst")
		rooms := declare(t, "chat.v1.Room", "int64 n = 1;")
		messages := declareRows(t, 1, "messages", "int64 number = 1;")
		for _, key := range []string{"anna", "Jörg", "日本", `a\000`, "ä\\\x00"} {
			s.putRows(messages, key, "number: 1")
		}
		rooms.HasCopy = true
		if err := s.keeper().check(deadline(t), []state.Table{rooms, messages}); err != nil {
			t.Fatal(err)
		}
		other(cfg)
		analyst, err := pgx.ConnectConfig(deadline(t), cfg.ConnConfig)
		if err != nil {
			t.Fatal(err)
		}
		var joined int
		err = analyst.QueryRow(deadline(t), "select count(*) from actors.room join actors.room_messages using (key) where n = 0").Scan(&joined)
		analyst.Close(deadline(t))
		if err != nil || joined != 5 {
			t.Errorf("%q: the join has %d rows, want 5, %v", options, joined, err)
		}
	}
}

func TestViewOfRowsDuringUpdates(t *testing.T) {
	s := newSite(t)
	row := func(name string) string { return "select to_jsonb(m)::text from {v}." + name + " m" }
	old := declareRows(t, 1, "messages", "int32 n = 1; string text = 2;")
	next := declareRows(t, 1, "posts", "int64 number = 1; string text = 2;")
	s.putRows(old, "go", `n: 5 text: "a"`)
	running := s.show(old)
	analyst := s.analyst()
	s.do("create view {v}.mine as select n, text from {v}.room_messages")
	next.Name = "chat.v1.Hall"
	s.wantRest(s.show(next), next)
	s.wantRest(s.show(old), old)
	for _, name := range []string{"room_messages", "room_posts", "hall_posts"} {
		s.want(s.db, row(name), `{"key": "go", "text": "a", "number": 5}`)
	}
	s.want(s.db, row("mine"), `{"n": 5, "text": "a"}`)

	// A collection with another key gets the name. The old program does not take it back.
	last := declareRows(t, 2, "messages", "string text = 1;")
	s.putRows(last, "go", `text: "b"`)
	v := s.show(last)
	s.check(running, old)
	s.wantRest(s.show(old), old)
	s.wantRest(v, last)
	s.want(analyst, row("room_messages"), `{"key": "go", "text": "b"}`)
	s.want(s.db, "select text from {v}.chat_room_messages", "a")

	for _, action := range []string{"drop view {v}.room_messages", "drop schema {v} cascade", "alter view {v}.room_messages rename to moved",
		"comment on view {v}.room_messages is null; delete from {store}.meta where starts_with(name, 'view')"} {
		s.do(action)
		s.check(v, last)
		s.wantRest(v, last)
		s.want(s.db, row("room_messages"), `{"key": "go", "text": "b"}`)
	}
	// Nodes of release v0.3.0 keep the functions that a comment names, and replace the views whose comment has their kind.
	s.want(s.db, "select obj_description('{v}.room_messages'::regclass)::jsonb ->> 'kind'", "chat.v1.Room/2")
}

func TestViewOfRowsHidesFields(t *testing.T) {
	s := newSite(t)
	const all = "select coalesce(string_agg(to_jsonb(m)::text, ''), 'none') from {v}.room_messages m"
	shown := declareRows(t, 1, "messages", "int64 card = 1; string text = 2;")
	whole := declareRows(t, 1, "messages", "int64 card = 1; string text = 2;")
	whole.Collection.IsHidden = true
	s.putRows(shown, "go", `card: 4711 text: "a"`)
	s.wantRest(s.show(whole), whole)
	s.want(s.db, all, "does not exist")
	s.show(shown)
	s.want(s.db, all, `{"key": "go", "card": 4711, "text": "a"}`)
	s.show(declareRows(t, 1, "messages", "int64 card = 1 [debug_redact = true]; string text = 2;"))
	s.want(s.db, all, `{"key": "go", "text": "a"}`)
	s.wantRest(s.show(whole), whole) // a rollback
	s.wantRest(s.show(shown), shown)
	s.want(s.db, all, "none")
	s.want(s.db, "select count(*)::text from "+s.store.schema+".meta where starts_with(name, 'hidden')", "0") // they are for indexes of the state
}

func TestViewOfRemovedRows(t *testing.T) {
	s := newSite(t)
	const all = "select coalesce(string_agg(text, ''), 'none') from {v}.report"
	rows := declareRows(t, 1, "messages", "int64 card = 1; string text = 2;")
	kind := func(hidden ...protoreflect.FieldDescriptor) state.Table {
		table := declare(t, rows.Kind, "string secret = 2 [debug_redact = true];") // the name and the number are equal by chance
		table.Removed = &state.RemovedCollections{Hidden: map[uint32][]protoreflect.FieldDescriptor{1: hidden}}
		return table
	}
	s.putRows(rows, "go", `card: 4711 text: "a"`)
	running := s.show(rows)
	s.db.exec(fmt.Sprintf("create view %s.report as select text from %[1]s.room_messages", s.views))
	s.show(kind())
	s.want(s.db, all, "a")
	s.show(kind(rows.State.Fields().ByName("text")))
	s.wantRest(running, rows)
	s.want(s.db, all, "none")
	s.want(s.db, "select count(*)::text from {v}.room_messages", "0")
	s.show(declareRows(t, 1, "messages", "int64 card = 1; string text = 2 [debug_redact = true];"))
	s.want(s.db, "select to_jsonb(m)::text from {v}.room_messages m", `{"key": "go", "card": 4711}`)
}

// TestViewOfRowsPlans counts the rows that PostgreSQL reads, and those that it decodes.
func TestViewOfRowsPlans(t *testing.T) {
	s := newSite(t)
	const actors, small, large = 1000, 10, 10_000
	table := declareRows(t, 1, "messages", "int64 number = 1; string author = 2; string text = 3;")
	rows := make([]string, large)
	for i := range rows {
		rows[i] = fmt.Sprintf(`number: %d author: "Ann" text: "hello"`, i+1)
	}
	s.putRows(table, "go", rows...)
	s.do(fmt.Sprintf(`insert into {store}.collections (id, kind, shard, key, collection, key_text)
  select i, kind, shard, convert_to(i::text, 'UTF8'), collection, i from {store}.collections, generate_series(1, %d) i;
insert into {store}.collection_rows select i, lead, name, value from {store}.collection_rows, generate_series(1, %[1]d) i where lead <= %d;
analyze {store}.collections, {store}.collection_rows; set track_functions = pl; set max_parallel_workers_per_gather = 0`, actors, small))
	s.show(table)
	const last = "(select max(number) - 50 from {v}.room_messages where key = 'go')"
	for _, c := range []struct {
		from                 string
		found, read, decoded int
	}{
		{"{v}.room_messages where key = '7'", small, small, small},
		{"{v}.room_messages where key in ('7', '8') and number = 3", 2, 2, 2},
		{"{v}.room_messages where key = 'go' and number between 5001 and 5050", 50, 50, 50},
		{"{v}.room_messages where key = 'go' and number > " + last, 50, large + 50, 50},
		{"(values ('7'), ('8')) r (key), lateral (select * from {v}.room_messages where key = r.key offset 0) m", 2 * small, 2 * small, 2 * small},
	} {
		const calls = "select coalesce(sum(calls), 0)::int from pg_stat_xact_user_functions where schemaname = $1 and funcname ~ '_[0-9]+$'"
		const reads = `select sum(pg_stat_get_xact_tuples_returned(oid))::int from pg_class
			where relnamespace = $1::text::regnamespace and starts_with(relname, 'collection')`
		s.db.exec("begin")
		decoded := s.db.number(calls, s.views)
		read := s.db.number(reads, s.store.schema)
		s.want(s.db, "select count(author || text)::text from "+c.from, fmt.Sprint(c.found))
		decoded, read = s.db.number(calls, s.views)-decoded, s.db.number(reads, s.store.schema)-read
		s.db.exec("commit")
		if read < c.found || read > c.read+20 || decoded != c.decoded { // the planner reads the ends of indexes
			t.Errorf("%s has read %d rows and decoded %d, want %d and %d", c.from, read, decoded, c.read, c.decoded)
		}
	}
}

func TestViewOfRowsWithLongNames(t *testing.T) {
	s := newSite(t)
	for number := range uint32(2) {
		table := declareRows(t, number+1, fmt.Sprint(strings.Repeat("x", 70), number), "bytes id = 1;")
		s.putRows(table, "go", fmt.Sprintf(`id: "%d"`, number))
		s.wantRest(s.show(table), table)
		s.want(s.db, "select encode(id, 'escape') from {v}."+view.Names(table.Kind, table.Collection)[0], fmt.Sprint(number))
	}
}
