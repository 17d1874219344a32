//go:build slow

package schemas

import (
	"strings"
	"testing"
)

// TestDefaultsAreComparedByValue gives the code the spelling of another compiler.
func TestDefaultsAreComparedByValue(t *testing.T) {
	const source = `syntax = "proto2"; message A { optional float b = 1 [default = 0.1]; }`
	for spelling, want := range map[string]string{"0.10000000149011612": "", "1e-1": "", "0.2": "has an older A.b"} {
		f := generatedFrom(t, source)
		f.generated.MessageType[0].Field[0].DefaultValue = &spelling
		normalize(f.generated)
		link(t, f, source)
		if got := f.Stale(); got != want {
			t.Errorf("with %s, Stale returns %q", spelling, got)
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
