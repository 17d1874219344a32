//go:build slow

package pgstate

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/hiddenfields"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
	"github.com/cajun-go/cajun/state"
)

// declareHistory returns the table of the history of a kind. Its proto file has the message State, and then perhaps one for rows.
func declareHistory(t testing.TB, messages string) state.Table {
	t.Helper()
	spec := rowspec.History(&cajunv1.Actor{History: true})
	history := &state.CollectionTable{Number: spec.Number, Name: spec.Name, Key: spec.Key}
	const head = `syntax = "proto3"; import "google/protobuf/any.proto"; import "cajun/v1/options.proto"; `
	all := protosource.Compile(t, head+messages).Messages()
	for _, name := range []protoreflect.Name{"State", "Rows"} {
		if m := all.ByName(name); m != nil {
			history.Recorded = append(history.Recorded, m)
		}
	}
	return state.Table{Kind: "chat.v1.Room", Name: "chat.v1.Room", State: spec.Row, Collection: history}
}

// TestViewOfHistory checks that a node recognizes this view, whose query has another form. It follows the programs of a kind.
func TestViewOfHistory(t *testing.T) {
	s := newSite(t)
	show := func(fields, want string, earlierNames ...string) {
		t.Helper()
		table := declareHistory(t, "message State { Entry in = 9; "+fields+" } message Entry { int32 n = 1 [debug_redact = true]; }")
		table.Collection.EarlierNames = map[protoreflect.FullName][]string{"State.a": earlierNames, "State.c": earlierNames}
		s.wantRest(s.show(table), table)
		s.putRows(table, "go", `number: 1 changes {field: "a" old: "1"} changes {field: "b" new: "2"}`, "number: 2")
		s.want(s.analyst(), "select concat_ws(' ', key, number, field, old, new) from {v}.room_history order by 1", want)
	}
	const shown, hidden = "go 1 a 1\ngo 1 b 2\ngo 2", "go 1 a (hidden)\ngo 1 b 2\ngo 2"
	show("int32 a = 1;", shown)
	show("int32 c = 1 [debug_redact = true];", hidden, "a")
	s.db.exec("drop view " + s.views + ".room_history")
	show("int32 a = 1;", hidden, "c") // a node of the first program repairs the view
	show("int32 a = 1; int32 d = 4;", shown, "c")
}

// hiddenChanges has stored changes, and how the view shows them if that differs. Each secret has a $.
func hiddenChanges() map[string]string {
	return map[string]string{
		`name = "a \"pin\": b"`:                    "",
		`gone = {"pin":"a"}`:                       "",
		`plain = {"pin":"a"}`:                      "",
		`in = {"plain":{"pin":"a"},"name":"\\\\"}`: "",
		`in = {}`:                                         "",
		`(unknown fields) = (not listed)`:                 "",
		`cards[all] = {"name":"a"}`:                       "",
		`secrets = (changes not listed: 3)`:               "",
		`pin = "$"`:                                       `pin = (hidden)`,
		`cards[0].pin = "$"`:                              `cards[0].pin = (hidden)`,
		`cards[0].name = "a"`:                             "",
		`both["a"] = {"pin":"$"}`:                         `both = (hidden)`,
		`inner.code = "$"`:                                `inner.code = (hidden)`,
		`list[2].in.pin = "$"`:                            `list[2].in.pin = (hidden)`,
		`more["a\"].b"].pin = "$"`:                        `more["a\"].b"].pin = (hidden)`,
		`vault["$"].name = "$"`:                           `vault = (hidden)`,
		`more["pin"] = {"code":"$"}`:                      `more["pin"] = {"code":(hidden)}`,
		`secrets["$"] = {"name":"$"}`:                     `secrets[(hidden)] = (hidden)`,
		`cards[from "a, b", "$" up to "c"] = {"pin":"$"}`: `cards[from "a, b", (hidden) up to "c"] = {"pin":(hidden)}`,
		`any = {"@type":"x/A","value":{"pin":"$"}}`:       `any = {"@type":"x/A","value":(hidden)}`,

		`list = {"pin":"$\"}$ü\\","list":[{},{"pin":"$"}],"name":"ü"}`: `list = {"pin":(hidden),"list":[{},{"pin":(hidden)}],"name":"ü"}`,
		`in = {"vault":{"$":{"name":"$"}},"more":{"pin":{"pin":"$"}}}`: `in = {"vault":(hidden),"more":{"pin":{"pin":(hidden)}}}`,
	}
}

// TestViewOfHistoryHidesEarlierValues has changes from the time before their fields got debug_redact, also cut at each place.
func TestViewOfHistoryHidesEarlierValues(t *testing.T) {
	table := declareHistory(t, `
message State { string name = 1; string pin = 2 [debug_redact = true]; State in = 3; repeated State list = 4; map<string, State> more = 5;
  map<string, State> vault = 6 [debug_redact = true]; google.protobuf.Any any = 7; Plain plain = 8; map<string, State> both = 9; }
message Plain { string pin = 1; }
message Rows { repeated State cards = 1 [(cajun.v1.rows).key = "name, pin"]; repeated State both = 3 [(cajun.v1.rows).key = "name"];
  repeated State secrets = 2 [debug_redact = true, (cajun.v1.rows).key = "name"]; }`)
	table.Collection.EarlierNames = map[protoreflect.FullName][]string{"State.pin": {"code"}, "State.in": {"inner"}}
	change := func(field, value string) string {
		return fmt.Sprintf(" changes {field: %q old: %q new: %[2]q}", field, value)
	}
	for options, escape := range map[string]*strings.Replacer{
		"": strings.NewReplacer(), "encoding 'LATIN1' locale 'C' template template0": strings.NewReplacer(`\`, `\\`, "ü", `\303\274`),
	} {
		other := database(t, options)
		s := &site{T: t, store: open(t, "cajun", other)}
		cfg := config(t, "analyst")
		var entries, wants []string
		for stored, want := range hiddenChanges() {
			field, value, _ := strings.Cut(stored, " = ")
			entries = append(entries, "number: "+strconv.Itoa(len(entries)+1)+change(field, value))
			cuts := `method: "cut" number: ` + strconv.Itoa(len(entries)+1)
			for n := range value {
				cuts += change(field, value[:n]+"…")
			}
			for n := range field {
				cuts += change(field[:n]+"…", value)
			}
			entries = append(entries, cuts)
			if want == "" {
				want = stored
			}
			wants = append(wants, escape.Replace(want))
		}
		s.putRows(table, "go", entries...)
		if err := s.keeper().check(deadline(t), []state.Table{table}); err != nil {
			t.Fatal(err)
		}
		other(cfg)
		analyst, err := pgx.ConnectConfig(deadline(t), cfg.ConnConfig)
		if err != nil {
			t.Fatal(err)
		}
		defer analyst.Close(deadline(t))
		const query = `select array_agg(field || ' = ' || new order by number) filter (where method = '' and old = new),
  array_agg(field || ' = ' || new) filter (where strpos(field || old || new, '$') > 0) from actors.room_history`
		var got, leaks []string
		if err := analyst.QueryRow(deadline(t), query).Scan(&got, &leaks); err != nil || !slices.Equal(got, wants) || len(leaks) > 0 {
			t.Errorf("the view has\n%s\nwant\n%s\nsecrets: %q, error: %v", strings.Join(got, "\n"), strings.Join(wants, "\n"), leaks, err)
		}
	}
}

// TestViewOfHistoryAfterRollback lets a program repair the view that does not know a hidden field.
func TestViewOfHistoryAfterRollback(t *testing.T) {
	s := newSite(t)
	first := declareHistory(t, "message State { int32 a = 1; }")
	last := declareHistory(t, "message State { int32 a = 1; In in = 2; } message In { string pin = 1 [debug_redact = true]; }")
	s.show(first)
	s.putRows(first, "go", `number: 1 changes {field: "a" new: "1"} changes {field: "in.pin" new: "4711"}`)
	s.wantRest(s.show(last), last)
	s.db.exec("drop view " + s.views + ".room_history")
	s.wantRest(s.show(first), first)
	s.want(s.db, "select new from {v}.room_history order by field", "1\n(hidden)")
}

func TestViewOfPastHistory(t *testing.T) {
	s := newSite(t)
	without := func(fields string) state.Table {
		history := declareHistory(t, "message State {"+fields+"}")
		return state.Table{Kind: history.Kind, Name: history.Name, State: history.Collection.Recorded[0], PastHistory: history.Collection}
	}
	const query, shown, hidden = "select new from {v}.room_history order by field", "int32 a = 1; int32 pin = 2;", "int32 a = 1; int32 pin = 2 [debug_redact = true];"
	s.show(without(hidden))
	s.want(s.db, query, "does not exist")
	on := declareHistory(t, "message State {"+shown+"}")
	running := s.show(on)
	s.putRows(on, "go", `number: 1 changes {field: "a" new: "1"} changes {field: "pin" new: "4711"}`)
	s.show(without(shown))
	s.want(s.db, query, "1\n4711")
	s.show(without(hidden))
	s.want(s.db, query, "1\n(hidden)")
	s.wantRest(running, on)
	s.show(without(shown + "int32 b = 3 [debug_redact = true];")) // it may be an older program
	s.want(s.db, query, "1\n(hidden)")
	s.show(declareHistory(t, "message State {"+shown+"int32 c = 4; }"))
	s.want(s.db, query, "1\n4711")
}

// TestViewOfHistoryWithRemovedRows also has an older program, which takes a new collection for a removed one.
func TestViewOfHistoryWithRemovedRows(t *testing.T) {
	s := newSite(t)
	const query = "select field || ' ' || new from {v}.room_history order by field"
	without := declareHistory(t, "message State { int32 a = 1; }")
	s.putRows(without, "go", `number: 1 changes {field: "a" new: "1"} changes {field: "cards[7]" new: "{\"pin\":1}"}`)
	s.show(without)
	without.Collection.Removed = map[string]int{"cards": -1}
	s.wantRest(s.show(without), without)
	s.want(s.db, query, "a 1\ncards (hidden)")
	with := declareHistory(t, `message State { int32 a = 1; } message Card { int32 n = 1; int32 pin = 2 [debug_redact = true]; }
message Rows { repeated Card cards = 1 [(cajun.v1.rows).key = "n"]; }`)
	running := s.show(with)
	s.wantRest(s.show(without), without)
	s.check(running, with)
	s.want(s.db, query, "a 1\ncards[7] {\"pin\":(hidden)}")
	reused := declareHistory(t, `message State { int32 a = 1; } message Other { int32 n = 1; int32 code = 2 [debug_redact = true]; }
message Rows { repeated Other cards = 2 [(cajun.v1.rows).key = "n"]; }`)
	reused.Collection.Removed = without.Collection.Removed
	s.wantRest(s.show(reused), reused)
	s.want(s.db, query, "a 1\ncards (hidden)")
}

// TestViewOfHistoryAfterRemovalIsUndone goes back from a program that lacks a hidden field.
func TestViewOfHistoryAfterRemovalIsUndone(t *testing.T) {
	s := newSite(t)
	const query, other = "select new from {v}.room_history", "int32 a = 1 [debug_redact = true];"
	with := declareHistory(t, "message State {"+other+"int32 pin = 2 [debug_redact = true]; }")
	without := declareHistory(t, "message State {"+other+"}")
	s.putRows(with, "go", `number: 1 changes {field: "pin" new: "4711"}`)
	s.show(with)
	running := s.show(without)
	s.wantRest(s.show(with), with)
	s.want(s.db, query, "(hidden)")
	s.check(running, without)
	s.want(s.db, query, "(hidden)")
}

// TestViewOfHistoryFromOlderRelease lets a node make the view that reads no changes, like one of release v0.4.0.
func TestViewOfHistoryFromOlderRelease(t *testing.T) {
	s := newSite(t)
	own := declareHistory(t, "message State { int32 pin = 2 [debug_redact = true]; }")
	older := declareHistory(t, "")
	s.putRows(own, "go", `number: 1 changes {field: "pin" new: "4711"}`)
	running := s.show(own)
	other := s.show(older)
	s.want(s.db, "select new from {v}.room_history", "4711")
	s.check(running, own)
	s.want(s.db, "select new from {v}.room_history", "(hidden)")
	s.wantRest(running, own)
	s.wantRest(other, older)
}

func TestViewOfHistoryAfterEdits(t *testing.T) {
	for name, c := range hiddenfields.Cases() {
		t.Run(name, func(t *testing.T) {
			s := newSite(t)
			table := declareHistory(t, c.Programs[len(c.Programs)-1])
			past := column.NewLineage(c.Deploy(t))
			table.Collection.EarlierNames = past.EarlierNames
			table.Collection.Removed = past.Unreadable
			s.wantRest(s.show(table), table)
			for stored, want := range c.Changes {
				field, value, _ := strings.Cut(stored, " = ")
				s.putRows(table, "go", fmt.Sprintf("number: 1 changes {field: %q new: %q}", field, value))
				s.want(s.db, "select field || ' = ' || new from {v}.room_history", want)
			}
		})
	}
}
