//go:build slow

package pgstate

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/runtime/commit/index"
	"github.com/cajun-go/cajun/state"
)

const wellKnown = `syntax = "proto3"; import "google/protobuf/any.proto"; import "google/protobuf/struct.proto";
import "google/protobuf/timestamp.proto"; `

// inField returns some bytes as a field of a message.
func inField(number protowire.Number, content string) string {
	return string(protowire.AppendString(protowire.AppendTag(nil, number, protowire.BytesType), content))
}

// wantBoth checks a query of the view, without and with a copy.
func (s *site) wantBoth(t state.Table, sql, want string) {
	s.Helper()
	for _, t.HasCopy = range []bool{false, true} {
		s.show(t)
		s.want(s.db, sql, want)
	}
}

func TestViewHidesInAny(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Order", wellKnown+`message State { google.protobuf.Any one = 1; repeated google.protobuf.Any list = 2;
  map<string, google.protobuf.Any> by = 3; oneof o { State inner = 4; } }`)
	packed := inField(1, "t/Card") + inField(2, "secret")
	s.put(table.Kind, "o", []byte(inField(1, packed)+inField(2, packed)+inField(3, inField(1, "k")+inField(2, packed))+inField(4, inField(1, packed))), false)
	s.wantBoth(table, "select concat(one, list, by, o.inner -> 'one') from {v}.order o", strings.ReplaceAll(`@[@]{"k": @}@`, "@", `{"type_url": "t/Card"}`))
}

func TestViewOfIndexesHidesFields(t *testing.T) {
	s := newSite(t)
	s.do(`insert into {store}.index_entries (kind, index, value, key, shard) select k::bytea, i::bytea, decode('0101', 'hex'), 'k', 0
from unnest(array['a.Thing', 'a.Other']) k, unnest(array['1:bool', '11:bool', '11:bool,1:bool', '` + index.Unique("1:bool") + `', '2.2.1:bool', '3.11:bool']) i`)
	s.show(declare(t, "a.Thing", "bool pin = 1 [debug_redact = true]; State next = 2; State all = 3 [debug_redact = true]; bool open = 11;"))
	s.want(s.db, "select kind || count(values) from "+s.store.schema+".readable_index group by kind order by 1", "a.Other6\na.Thing1")
}

func TestViewCutsDeepValues(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Doc", wellKnown+"message State { google.protobuf.Struct data = 1; State next = 2; }")
	nested := func(open, end string, n int) string { return strings.Repeat(open, n) + "1" + strings.Repeat(end, n) }
	for key, text := range map[string]string{"fits": nested(`{"a":`, "}", 100), "objects": nested(`{"a":`, "}", 1000), "lists": `{"a":` + nested("[", "]", 1000) + "}"} {
		m := dynamicpb.NewMessage(table.State)
		if err := protojson.Unmarshal([]byte(`{"data":`+text+"}"), m); err != nil {
			t.Fatal(err)
		}
		encoded, _ := proto.Marshal(m)
		s.put(table.Kind, key, encoded, false)
	}
	chain := ""
	for range 5000 {
		chain = inField(2, chain)
	}
	s.put(table.Kind, "chain", []byte(chain), false)
	s.put(table.Kind, "unknown groups", []byte(strings.Repeat("\x4b", 5000)+strings.Repeat("\x4c", 5000)), false)
	s.wantBoth(table, `select concat(key, ' ', length(regexp_replace(concat(data, next), '[^]}]', '', 'g')), ' ', data::text like '%1%') from {v}.doc order by 1`,
		"chain 100 \nfits 100 t\nlists 100 f\nobjects 100 f\nunknown groups 0 ")
}

// TestViewReadsAnyBytes puts damaged messages into each field that has bytes, as after a change of its type.
func TestViewReadsAnyBytes(t *testing.T) {
	for _, source := range []string{allTypes, withGroups} {
		s := newSite(t)
		random := rand.New(rand.NewPCG(3, 4))
		n := 100
		if thorough.On() {
			n = 1000
		}
		table := declare(t, "t.Thing", strings.Replace(source, "message State {", "message State { repeated State again = 99;", 1))
		plain := declare(t, "t.Thing", source).State
		for i := range n {
			m := dynamicpb.NewMessage(plain)
			fillRandomly(random, m, 2)
			damaged := append(shuffled(t, random, m), 1)
			for range random.IntN(4) {
				copy(damaged[random.IntN(len(damaged)):], []string{"\xff", "\x7f", "\x00", "\x13", "\xff\xff\xff\xff\xff\xff\xff\xff\xff\x01"}[random.IntN(5)])
			}
			from := random.IntN(2) * random.IntN(len(damaged))
			text := string(damaged[from : from+random.IntN(len(damaged)-from)])
			s.put(table.Kind, fmt.Sprint(i), []byte(inField(99, string(damaged[:len(damaged)-1]))+inField(99, text)+inField(protowire.Number(1+i%37), text)), false)
		}
		s.show(table)
		s.want(s.db, "select count(to_jsonb(t))::text from {v}.thing t", fmt.Sprint(n))
		table.HasCopy = true
		s.want(s.db, "select count(*)::text from "+s.fill(table), fmt.Sprint(n))
		s.want(s.db, "select count(to_jsonb(t))::text from {v}.thing t", fmt.Sprint(n))
	}
}

func TestViewAfterChangeOfTypes(t *testing.T) {
	s := newSite(t)
	const inner = "message In { int32 a = 1; int32 b = 2; } "
	s.putText(declare(t, "a.Thing", inner+"bytes text = 1; bytes in = 2; repeated In parts = 3; int64 small = 4; int32 positive = 5; bytes at = 6;"), "k",
		`text: "\377" in: "\010" parts { a: 1 } parts { b: 2 } small: 4294967294 positive: -1 at: "\010"`)
	table := declare(t, "a.Thing", wellKnown+"message State {"+inner+
		"string text = 1; In in = 2; In parts = 3; int32 small = 4; uint32 positive = 5; google.protobuf.Timestamp at = 6; }")
	s.wantBoth(table, `select concat_ws(' ', text, "in", parts, small, positive, at) from {v}.thing`, `\377 {"a": 1, "b": 2} -2 4294967295`)
}

func TestViewShowsOddValues(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Thing", "map<string, int32> m = 1; repeated double d = 2; string zeros = 3;")
	s.putText(table, "k", `m { key: "\000" value: 1 } m { key: "\\000" value: 2 } m { key: "é\\\000" value: 3 } d: [nan, -inf, 0.30000000000000004]
zeros: "`+strings.Repeat(`\000`, 200_000)+`"`)
	s.db.exec("set extra_float_digits = 0; set standard_conforming_strings = off")
	s.wantBoth(table, "select concat_ws(' ', m, d, length(zeros)) from {v}.thing",
		`{"\\000": 2, "\\000\\": 1, "é\\\\000": 3} ["NaN", "-Infinity", 0.30000000000000004] 800000`)
}

func TestViewShowsDeclaredDefaults(t *testing.T) {
	s := newSite(t)
	table := declare(t, "a.Thing", `edition = "2023"; enum E { A = 0; B = 1; } message State { int64 cents = 1; int32 tries = 2 [default = 3];
  string s = 3 [default = "é'"]; E e = 4 [default = B]; double d = 5 [default = -inf]; oneof o { int32 n = 6 [default = 1]; }
  int32 plain = 7 [features.field_presence = IMPLICIT]; map<string, int32> m = 8; }`)
	s.put(table.Kind, "k", []byte(inField(8, "")), false)
	s.wantBoth(table, "select (to_jsonb(t) - 'key')::text from {v}.thing t",
		`{"d": "-Infinity", "e": "B", "m": {"": 0}, "n": null, "s": "é'", "cents": null, "plain": 0, "tries": 3}`)
}

// TestViewLeavesHugeValuesOut has a state of 100 KB whose JSON would have 300 MB.
func TestViewLeavesHugeValuesOut(t *testing.T) {
	if !thorough.On() {
		t.Skip("this test needs much memory: set CAJUN_TESTS=all")
	}
	s := newSite(t)
	table := declare(t, "a.Thing", "message In { int32 "+strings.Repeat("a", 6000)+" = 1; } repeated In list = 1; int32 n = 2;")
	s.put(table.Kind, "k", []byte(strings.Repeat(inField(1, ""), 50_000)+"\x10\x07"), false)
	s.wantBoth(table, "select concat(list, n) from {v}.thing", "7")
}
