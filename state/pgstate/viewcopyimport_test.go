//go:build slow

package pgstate

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/bulk/tablefile"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// hiding returns the change that stages or drops a generation.
func hiding(generation uint64) state.CollectionChange {
	return state.CollectionChange{Collection: generation, SetsGaps: true, Gaps: []state.Span{state.AllKeys()}}
}

// changeGenerations commits changes of the first collection of the actor "go" together with other rows.
func (s *site) changeGenerations(t state.Table, rows []state.Row, changes ...state.CollectionChange) {
	s.Helper()
	actor := state.Actor{Shard: state.Shard{Kind: t.Kind}, Key: "go"}
	stored, err := s.store.Load(deadline(s), actor, older)
	if err != nil {
		s.Fatal(err)
	}
	for i := range changes {
		changes[i].Collection |= 1 << 32
	}
	record := fmt.Sprintf("%018d", stored.Version) + inField(2, "\xf8\xff\xff\xff\x0f\x00")
	mustCommit(s, s.store, state.Commit{Actor: actor, Fence: older, Version: stored.Version, Record: []byte(record), Put: rows, Collections: changes})
}

func TestViewsShowStagedRowsAtOnce(t *testing.T) {
	for _, c := range []struct {
		rows, size int
		isWritten  bool
	}{{3, 1, true}, {5001, 1, false}, {24, 200_000, false}} {
		s := newSite(t)
		messages := withCopy(declareRows(t, 1, "messages", "sint64 number = 1; string text = 2;"))
		s.putRows(messages, "go", "number: 1", "number: -5")
		copied := s.fill(messages)
		const summary = "select count(*) || ' from ' || min(number) from "
		for first, step := 0, 1+c.rows/8; first < c.rows; first += step {
			var rows []string
			for i := first; i < min(first+step, c.rows); i++ {
				rows = append(rows, fmt.Sprintf("number: %d text: %q", i, strings.Repeat("t", c.size)))
			}
			s.changeRows(messages, "go", hiding(9), rows...)
		}
		s.want(s.db, summary+s.wantExact(messages), "2 from -5")

		// A handler has deleted a range in the same commit.
		shown := gaps(0, 1)
		shown.Collection = 9
		s.changeGenerations(messages, nil, hiding(0), shown)
		want := fmt.Sprint(c.rows-1, " from 1")
		s.want(s.db, summary+"{v}.room_messages", want)
		if c.isWritten {
			s.want(s.db, summary+s.wantExact(messages), want)
		} else {
			s.want(s.db, "select count(*)::text from "+copied, "0")
		}
		s.want(s.db, summary+s.fill(messages), want)
	}
}

func TestViewCopyGetsNoRowsFromSweep(t *testing.T) {
	s := newSite(t)
	messages := withCopy(declareRows(t, 1, "messages", "sint64 number = 1;"))
	s.putRows(messages, "go", "number: 1", "number: 2")
	s.changeGenerations(messages, nil, hiding(0))
	copied := s.fill(messages)
	s.do(`create table {store}.audit (); create function {store}.mine() returns trigger language plpgsql as $$
  begin insert into {store}.audit default values; return null; end $$;
create trigger mine after insert on ` + copied + " for each row execute function {store}.mine()")
	rest := state.Span{From: rowspec.Encode(int64(2)), To: state.EndOfKeys}
	header, _ := proto.Marshal(&statev1.CollectionHeader{Gaps: [][]byte{[]byte(rest.From), []byte(rest.To)}, IsDropped: true})
	s.changeGenerations(messages, []state.Row{{Name: "r/\x00\x00\x00\x01\x00\x00\x00\x00", Value: header}},
		state.CollectionChange{SetsGaps: true, Gaps: []state.Span{rest}, Purge: []state.Span{{To: rest.From}}})
	s.want(s.db, "select count(*)::text from "+s.store.schema+".audit", "0")
	s.want(s.db, "select count(*)::text from "+s.wantExact(messages), "0")
}

func TestViewCopyNoticesEditsWithoutItsWatch(t *testing.T) {
	for _, edit := range []string{"alter table %s disable trigger %s; delete from %[1]s; alter table %[1]s enable always trigger %[2]s",
		"drop trigger %[2]s on %[1]s; delete from %[1]s"} {
		s := newSite(t)
		table, copied := s.accounts()
		watch, _ := s.query(s.db, "select '_copy_' || id from "+s.store.schema+"._copy_list")
		s.do(fmt.Sprintf(edit, copied, watch))
		s.want(admin(t), balances+"{v}.account", "a=1 b=2")
		s.want(s.db, balances+s.fill(table), "a=1 b=2")
	}
}

// TestCopyOfViewIsImportedUnchanged gives what psql's \copy writes to the reader of imports.
func TestCopyOfViewIsImportedUnchanged(t *testing.T) {
	s := newSite(t)
	table := withHomes(declare(t, "a.All", `syntax = "proto3"; package t; import "google/protobuf/timestamp.proto";
import "google/protobuf/duration.proto"; import "google/protobuf/wrappers.proto"; import "google/protobuf/struct.proto";
message State { string text = 1; optional string note = 2; bytes raw = 3; bool is = 4; Mood mood = 5; sint64 low = 6; uint64 high = 7; float f = 8;
  double d = 9; google.protobuf.Timestamp at = 10; google.protobuf.Duration long = 11; google.protobuf.Int32Value wrapped = 12; State inner = 13;
  repeated string tags = 14; map<int32, State> parts = 15; oneof one { int32 a = 16; string b = 17; } google.protobuf.Struct free = 18; }
enum Mood { MOOD_UNSPECIFIED = 0; MOOD_GOOD = 1; }`))
	states := []string{`text: "a\tb\n\\N \\ \"é\", " note: "" raw: "\x00\xff" is: true mood: MOOD_GOOD low: -9223372036854775808 high: 18446744073709551615
f: 0.1 d: 1.234 at { seconds: 1800000000 nanos: 1000 } long { seconds: -90061 nanos: -500000000 } wrapped {} tags: ["", "x\"\\y"] a: 0
free { fields { key: "k" value { number_value: 1.5 } } }`, `text: "\"quoted\"" mood: 7 f: -inf d: 1e300 at { seconds: -5000000000 } long { seconds: 315576000000 }`,
		`d: 0.5 f: 1e10`}
	states = append(states, fmt.Sprintf("inner { %s } parts { key: -1 value { %s } }", states[0], states[1]))
	for i, text := range states {
		s.putText(table, fmt.Sprint("x/", i), text)
	}
	s.show(table)
	s.db.exec("set timezone = 'Europe/Amsterdam'")
	for _, format := range []string{"csv", "text"} {
		var file bytes.Buffer
		header, _ := s.query(s.db, `select string_agg(attname, '`+map[string]string{"csv": ",", "text": "\t"}[format]+`' order by attnum) from pg_attribute
where attrelid = '{v}.all'::regclass and attnum > 0`) // the text format has no option for it before PostgreSQL 15
		file.WriteString(header + "\n")
		if _, err := s.db.PgConn().CopyTo(deadline(t), &file, "copy (table "+s.views+".all order by key) to stdout (format "+format+")"); err != nil {
			t.Fatal(err)
		}
		r, err := tablefile.Open(bytes.NewReader(file.Bytes()), tablefile.Target{Message: table.State}, tablefile.Options{Exact: true}) // for mood 7
		if err != nil {
			t.Fatalf("%v\n%s", err, &file)
		}
		for _, text := range states {
			record, err := r.Next()
			if err != nil {
				t.Fatalf("%v\n%s", err, &file)
			}
			got := dynamicpb.NewMessage(table.State)
			want := dynamicpb.NewMessage(table.State)
			if err := errors.Join(proto.Unmarshal(record.Value, got), prototext.Unmarshal([]byte(text), want)); err != nil || !proto.Equal(got, want) {
				t.Errorf("%s: got %v, %v, want %v", format, got, err, want)
			}
		}
		if _, err := r.Next(); !errors.Is(err, io.EOF) {
			t.Errorf("%s: %v", format, err)
		}
	}
}
