package history

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/store/stateschema"
	auditv1 "github.com/cajun-go/cajun/internal/test/support/gen/audit/v1"
	"github.com/cajun-go/cajun/internal/test/support/hiddenfields"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

func testHider(t *testing.T) *Hider {
	const head = `syntax = "proto3"; import "google/protobuf/any.proto"; `
	old := protosource.Compile(t, head+`message State { string code = 2; State inner = 3; }`).Messages()
	now := protosource.Compile(t, head+`
message State { string name = 1; string pin = 2 [debug_redact = true]; State in = 3; repeated State list = 4; map<string, State> more = 5;
  map<string, State> vault = 6 [debug_redact = true]; google.protobuf.Any any = 7; }
message Rows { repeated State cards = 1; repeated State secrets = 2 [debug_redact = true]; }`).Messages()
	state := now.Get(0)
	rows := now.Get(1).Fields()
	key := []protoreflect.FieldDescriptor{state.Fields().Get(0), state.Fields().Get(1)}
	return NewHider(state, []*rowspec.Spec{{Field: rows.Get(0), Key: key}, {Field: rows.Get(1), Key: key[:1]}},
		[]*statev1.StateSchema{stateschema.Describe(old.Get(0))}, nil)
}

// TestHideRemoved has a program without the collections and the fields of the state, which still has their messages.
func TestHideRemoved(t *testing.T) {
	schemas := func(m proto.Message) []*statev1.StateSchema {
		return []*statev1.StateSchema{stateschema.Describe(m.ProtoReflect().Descriptor())}
	}
	now := protosource.Compile(t, `syntax = "proto3"; message State { string by_token = 20; }`).Messages().Get(0) // with the name of one
	h := NewHider(now, nil, schemas(new(auditv1.AccountState)), schemas(new(auditv1.AccountRows)))
	for field, want := range map[string]string{`by_token["§"]`: "by_token (hidden)", "address.door_code": "address (hidden)", "owner": "owner 1"} {
		c := &historyv1.Change{Field: field, New: new("1")}
		h.Hide(&historyv1.Entry{Changes: []*historyv1.Change{c}})
		if c.GetField()+" "+c.GetNew() != want {
			t.Errorf("%s becomes %v, want %s", field, c, want)
		}
	}
}

func TestHideRemovedAfterRenameOfPackage(t *testing.T) {
	before := protosource.Compile(t, `syntax = "proto3"; package old; message State { Address gone = 99; } message Address { string door_code = 2; }`)
	h := NewHider(new(auditv1.AccountState).ProtoReflect().Descriptor(), nil, []*statev1.StateSchema{stateschema.Describe(before.Messages().Get(0))}, nil)
	c := &historyv1.Change{Field: "gone.door_code", New: new("1")}
	h.Hide(&historyv1.Entry{Changes: []*historyv1.Change{c}})
	if c.GetNew() != "(hidden)" {
		t.Errorf("the change is %v", c)
	}
}

// TestHideUnderSharedName has a map of the state beside the collection that replaces it.
func TestHideUnderSharedName(t *testing.T) {
	all := protosource.Compile(t, `syntax = "proto3"; import "cajun/v1/options.proto"; message State { map<string, string> cards = 1; }
message Rows { repeated Card cards = 1 [(cajun.v1.rows).key = "pin"]; } message Card { int32 pin = 1 [debug_redact = true]; }`).Messages()
	spec, err := rowspec.Of(all.Get(1).Fields().Get(0))
	if err != nil {
		t.Fatal(err)
	}
	c := &historyv1.Change{Field: "cards[4711]", New: new(`{"pin":4711}`)}
	NewHider(all.Get(0), []*rowspec.Spec{spec}, nil, nil).Hide(&historyv1.Entry{Changes: []*historyv1.Change{c}})
	if c.GetField()+c.GetNew() != `cards[(hidden)]{"pin":(hidden)}` {
		t.Errorf("the change is %v", c)
	}
}

func TestHideKeysOfFormerCollection(t *testing.T) {
	both := protosource.Compile(t, `syntax = "proto3"; package audit.v1; message State { repeated Address doors = 1; } message Address {}`).Messages().Get(0)
	c := &historyv1.Change{Field: `doors["4711"]`}
	NewHider(both, nil, nil, []*statev1.StateSchema{stateschema.Describe(both)}).Hide(&historyv1.Entry{Changes: []*historyv1.Change{c}})
	if c.GetField() != "doors" {
		t.Errorf("the change is %v", c)
	}
}

func TestHide(t *testing.T) {
	h := testHider(t)
	hide := func(field, value string) string {
		c := &historyv1.Change{Field: field, Old: new(value), New: new(value)}
		h.Hide(&historyv1.Entry{Changes: []*historyv1.Change{c}})
		if c.GetOld() != c.GetNew() {
			t.Errorf("the old and the new value differ: %v", c)
		}
		return c.GetField() + " = " + c.GetNew()
	}
	for stored, want := range map[string]string{
		`name = "a \"pin\": b"`:                           "",
		`gone = {"pin":"a"}`:                              "",
		`in = {}`:                                         "",
		`(unknown fields) = (none)`:                       "",
		`cards[all] = {"name":"a"}`:                       "",
		`secrets = (not listed: 3)`:                       "",
		`[gone.pin] = "§"`:                                `[gone.pin] = (hidden)`,
		`in = {"[gone.pin]":"§"}`:                         `in = {"[gone.pin]":(hidden)}`,
		`pin = "§"`:                                       `pin = (hidden)`,
		`cards[0].pin = "§"`:                              `cards[0].pin = (hidden)`,
		`cards[0].name = "a"`:                             "",
		`inner.code = "§"`:                                `inner.code = (hidden)`,
		`list[2].in.pin = "§"`:                            `list[2].in.pin = (hidden)`,
		`more["a].b"].pin = "§"`:                          `more["a].b"].pin = (hidden)`,
		`vault["§"].name = "§"`:                           `vault = (hidden)`,
		`more["pin"] = {"code":"§"}`:                      `more["pin"] = {"code":(hidden)}`,
		`secrets["§"] = {"name":"§"}`:                     `secrets[(hidden)] = (hidden)`,
		`cards[from "a, b", "§" up to "c"] = {"pin":"§"}`: `cards[from "a, b", (hidden) up to "c"] = {"pin":(hidden)}`,
		`list = {"pin":"§\"}§","list":[{},{"pin":"§"}],"name":"ü"}`:                 `list = {"pin":(hidden),"list":[{},{"pin":(hidden)}],"name":"ü"}`,
		`in = {"vault":{"§":{"name":"§"}},"more":{"a":{"pin":"§"}}}`:                `in = {"vault":(hidden),"more":{"a":{"pin":(hidden)}}}`,
		`any = {"@type":"x/audit.v1.Address","value":{"city":"a","door_code":"§"}}`: `any = {"@type":"x/audit.v1.Address","value":{"city":"a","door_code":(hidden)}}`,
		`any = {"@type":"x/audit.v1.AccountState","value":{"address":{"old":"§"}}}`: `any = {"@type":"x/audit.v1.AccountState","value":{"address":{"old":(hidden)}}}`,
		`any = {"@type":"x/Unknown","value":{"pin":"§"}}`:                           `any = {"@type":"x/Unknown","value":(hidden)}`,
	} {
		if want == "" {
			want = stored
		}
		for _, text := range []string{stored, want} { // an entry that has no secrets stays as it is
			if field, value, _ := strings.Cut(text, " = "); hide(field, value) != want {
				t.Errorf("%s becomes %s, want %s", text, hide(field, value), want)
			}
		}
		field, value, _ := strings.Cut(stored, " = ")
		for n := len("a…"); n < len(stored); n++ {
			if got := hide(field, cut(value, n)) + hide(cut(field, n), value); strings.Contains(got, "§") {
				t.Errorf("%s, cut at %d, becomes %s", stored, n, got)
			}
			if safe := cut(value, n); want == stored && hide(field, safe) != field+" = "+safe {
				t.Errorf("%s becomes %s", safe, hide(field, safe))
			}
		}
	}
}

func TestHideAfterEdits(t *testing.T) {
	for name, c := range hiddenfields.Cases() {
		t.Run(name, func(t *testing.T) {
			state, rows, ofState, ofRows := c.Deploy(t)
			var specs []*rowspec.Spec
			if rows != nil {
				specs = append(specs, &rowspec.Spec{Field: rows.Fields().Get(0)})
			}
			for stored, want := range c.Changes {
				field, value, _ := strings.Cut(stored, " = ")
				got := &historyv1.Change{Field: field, New: &value}
				NewHider(state, specs, ofState, ofRows).Hide(&historyv1.Entry{Changes: []*historyv1.Change{got}})
				if got.GetField()+" = "+got.GetNew() != want {
					t.Errorf("%s becomes %v, want %s", stored, got, want)
				}
			}
		})
	}
}
