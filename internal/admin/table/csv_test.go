package table

import (
	"encoding/csv"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/test/support/protosource"
)

const source = `syntax = "proto2"; import "google/protobuf/any.proto"; import "google/protobuf/duration.proto";
message State { optional string s = 1; optional int32 tries = 2 [default = 3]; optional google.protobuf.Any detail = 3;
  optional google.protobuf.Duration long = 4; optional string pin = 5 [debug_redact = true]; optional int64 n = 6; }`

// export returns some columns of states as CSV, or the error.
func export(t *testing.T, columns string, isExact bool, states ...string) string {
	t.Helper()
	state := dynamicpb.NewMessageType(protosource.Compile(t, source).Messages().Get(0))
	types := new(protoregistry.Types)
	if err := types.RegisterMessage(state); err != nil {
		t.Fatal(err)
	}
	r := &reading{Source: Source{State: state, Types: types}, request: &adminv1.ReadTableRequest{Columns: strings.Fields(columns)}}
	if err := r.parse(); err != nil {
		return err.Error()
	}
	for _, text := range states {
		a := query.Stored{Key: "k", State: state.New().Interface()}
		if err := (prototext.UnmarshalOptions{Resolver: types}).Unmarshal([]byte(text), a.State); err != nil {
			t.Fatal(err)
		}
		if err := r.add(a); err != nil {
			t.Fatal(err)
		}
	}
	return toCSV(r.columns, r.rows, isExact)
}

func TestCSVIsReadBack(t *testing.T) {
	text := export(t, "s", true, ``, `s: ""`, `s: "\n\n"`, `s: "a\rb"`, `s: "\\."`, `s: " \"x\", "`, `s: "=1;-2\000"`, ``)
	lines, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	if want := []string{"s", "", "", "\n\n", "a\rb", `\.`, ` "x", `, "=1;-2\x00", ""}; err != nil || !slices.Equal(slices.Concat(lines...), want) {
		t.Errorf("got %q, %v, want %q", lines, err, want)
	}
}

func TestCSVCells(t *testing.T) {
	for _, c := range []struct{ columns, state, want string }{
		{"s tries detail", ``, ",3,"},
		{"s key", `s: ""`, `"",k`},
		{"s", `s: "\\."`, `"\."`},
		{"s", `s: "-15"`, `-15`},
		{"s", `s: "12345678901"`, `12345678901`},
		{"s", `s: "-1.5"`, `-1.5`},
		{"s", `s: "0.5"`, `0.5`},
		{"s", `s: "4111111111111111"`, `'4111111111111111`},
		{"s", `s: "01067"`, `'01067`},
		{"s", `s: "'01067"`, `''01067`},
		{"s", `s: "+4930"`, `'+4930`},
		{"s", `s: "1.50"`, `'1.50`},
		{"s", `s: "12e3"`, `'12e3`},
		{"s", `s: "17/4"`, `17/4`},
		{"s", `s: "2026-01-04"`, `2026-01-04`},
		{"s", `s: "e12"`, `e12`},
		{"n", `n: -999999999999999`, `-999999999999999`},
		{"n", `n: 9007199254740993`, `9007199254740993`},
		{"s", `s: "-1+2\000"`, `'-1+2\000`},
		{"long", `long { seconds: 315576000000 }`, "315576000000s"},
		{"detail", `detail { [t/State] { s: "a" pin: "secret" } }`, `"{""@type"":""t/State"",""s"":""a""}"`},
	} {
		if _, got, _ := strings.Cut(export(t, c.columns, false, c.state), "\n"); got != c.want+"\n" {
			t.Errorf("%s of %s: got %q, want %q", c.columns, c.state, got, c.want)
		}
	}
}

func TestBytesOfAnyAreNoColumn(t *testing.T) {
	if got := export(t, "detail.value", false); !strings.Contains(got, "there is no column") {
		t.Errorf("got %q", got)
	}
}

func TestAnysInEachOtherEnd(t *testing.T) {
	got := export(t, "detail", false, strings.Repeat("detail { [t/State] {", 50)+strings.Repeat("}}", 50))
	if n := strings.Count(got, "@type"); n != 20 {
		t.Errorf("%d levels in %s", n, got)
	}
}
