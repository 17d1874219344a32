//go:build slow

package schemas

import (
	"strings"
	"testing"
)

// TestDefaultsAreComparedByValue gives the code the spelling of another compiler.
func TestDefaultsAreComparedByValue(t *testing.T) {
	for _, c := range []struct {
		kind, declared string
		same, others   []string
	}{
		{"float", "0.1", []string{"0.10000000149011612", "1e-1"}, []string{"0.2"}},
		{"double", "1e10", []string{"10000000000", "1e+10"}, []string{"10000000001", "inf"}},
		{"int32", "-0", []string{"0", "-0"}, []string{"1"}},
		{"uint64", "0xffffffffffffffff", []string{"18446744073709551615"}, []string{"18446744073709551614"}},
		{"bytes", `"'\xff"`, []string{`'\377`, `\'\xff`, `\047\377`}, []string{`'`}},
		{"string", `"1"`, []string{"1"}, []string{"01"}},
		{"Size", "S", []string{"S", "SMALL"}, []string{"LARGE", "GONE"}},
		{"google.protobuf.FileOptions.OptimizeMode", "SPEED", []string{"SPEED"}, []string{"CODE_SIZE"}},
	} {
		source := `syntax = "proto2"; import "google/protobuf/descriptor.proto";
enum Size { option allow_alias = true; SMALL = 0; S = 0; LARGE = 1; }
message A { optional ` + c.kind + ` b = 1 [default = ` + c.declared + `]; }`
		f := generatedFrom(t, source)
		link(t, f, source)
		if stale := f.Stale(); stale != "" {
			t.Errorf("fresh code with the %s %s %s", c.kind, c.declared, stale)
		}
		for want, spellings := range map[string][]string{"": c.same, "has an older A.b": c.others} {
			for _, spelling := range spellings {
				f.generated.MessageType[0].Field[0].DefaultValue = &spelling
				if got := f.Stale(); got != want {
					t.Errorf("with the %s %s, Stale returns %q", c.kind, spelling, got)
				}
			}
		}
	}
}

func TestSyntaxErrorOnWhichTheParserPanics(t *testing.T) {
	_, _, err := parse("a.proto", []byte(`syntax = "proto2"; message A { extensions 1 to 9 [verification = UNVERIFIED], 20; }`))
	if err == nil || !strings.HasPrefix(err.Error(), "a.proto") {
		t.Errorf("the error is %v", err)
	}
}

func TestFeaturesOfEdition2024InBraces(t *testing.T) {
	f := generatedFrom(t, `edition = "2023"; option features.field_presence = IMPLICIT; message A { int32 b = 1; }`)
	link(t, f, `edition = "2024";
option features = {enforce_naming_style: STYLE_LEGACY, field_presence: IMPLICIT, [pb.go] {api_level: API_OPEN}};
message A {
  option features = {enforce_naming_style: STYLE2024};
  int32 b = 1;
}`)
	if stale := f.Stale(); stale != "" {
		t.Errorf("the code %s", stale)
	}
}

// TestOneofsAreComparedByName gives the code a filter that has removed the first oneof.
func TestOneofsAreComparedByName(t *testing.T) {
	for oneof, want := range map[string]string{"y": "", "x": "has an older A.c"} {
		f := generatedFrom(t, `syntax = "proto3"; message A { oneof `+oneof+` { int32 c = 2; } }`)
		link(t, f, `syntax = "proto3"; message A { oneof x { int32 b = 1; } oneof y { int32 c = 2; } }`)
		f.notInCode = map[string]bool{"A.b": true, "A.x": true, "A.y": true}
		if got := f.Stale(); got != want {
			t.Errorf("in the oneof %s, Stale returns %q", oneof, got)
		}
	}
}
