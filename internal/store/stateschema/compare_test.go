package stateschema

import (
	"fmt"
	"strings"
	"testing"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// TestChanges compares each program with all programs before it. The text after the last one is a part of the only
// problem, or "" if the program may start. The cases follow the chapter "Updating A Message Type" of protobuf's
// language guide.
func TestChanges(t *testing.T) {
	state := func(fields string) string { return "message State { " + fields + " }" }
	for name, c := range map[string][]string{
		"the same":             {state(`int32 a = 1;`), state(`int32 a = 1;`), ""},
		"new field":            {state(`int32 a = 1;`), state(`int32 a = 1; string b = 2;`), ""},
		"removed field":        {state(`int32 a = 1; string b = 2;`), state(`int32 a = 1;`), ""},
		"renamed field":        {state(`int32 a = 1;`), state(`int32 years = 1;`), ""},
		"field is back":        {state(`int32 a = 1;`), state(``), state(`int32 a = 1;`), ""},
		"number reused":        {state(`int32 a = 1;`), state(``), state(`int32 b = 1;`), `"int32 b = 1" was "int32 a = 1" before: the old field was removed`},
		"reused, other type":   {state(`int32 a = 1;`), state(``), state(`int32 c = 2;`), state(`string b = 1;`), `the old field was removed`},
		"back with other type": {state(`int32 a = 1;`), state(``), state(`string a = 1;`), `read as unset`},

		"field inserted": {state(`int64 debt = 1;`), state(`int64 bonus = 1; int64 debt = 2;`),
			`"int64 debt = 2" was "int64 debt = 1" before: its stored values would stay under the old number`},
		"other number":           {state(`int32 a = 1;`), state(`int32 a = 2;`), `under the old number`},
		"other number and wider": {state(`int32 a = 1;`), state(`int64 a = 2;`), `under the old number`},
		"other number inside":    {state(`M m = 1;`) + `message M { int32 a = 1; }`, state(`N m = 1;`) + `message N { int32 a = 2; }`, `N: "int32 a = 2"`},
		"field replaced":         {state(`int64 a = 1;`), state(`int64 old = 1; string a = 2;`), ""},
		"name freed, then used":  {state(`int32 a = 1;`), state(`int32 old = 1;`), state(`int32 old = 1; int32 a = 2;`), ""},
		"rollback of a name":     {state(`int32 a = 1;`), state(`int32 old = 1;`), state(`int32 old = 1; int32 a = 2;`), state(`int32 a = 1;`), ""},

		"int32 to int64":    {state(`int32 a = 1;`), state(`int64 a = 1;`), ""},
		"uint32 to uint64":  {state(`uint32 a = 1;`), state(`uint64 a = 1;`), ""},
		"uint32 to int64":   {state(`uint32 a = 1;`), state(`int64 a = 1;`), ""},
		"sint32 to sint64":  {state(`sint32 a = 1;`), state(`sint64 a = 1;`), ""},
		"bool to int32":     {state(`bool a = 1;`), state(`int32 a = 1;`), ""},
		"string to bytes":   {state(`string a = 1;`), state(`bytes a = 1;`), ""},
		"enum to int32":     {state(`E a = 1;`) + `enum E { X = 0; }`, state(`int32 a = 1;`), ""},
		"int32 to enum":     {state(`int32 a = 1;`), state(`E a = 1;`) + `enum E { X = 0; }`, ""},
		"int64 to int32":    {state(`int64 a = 1;`), state(`int32 a = 1;`), `read as other values`},
		"int32 to uint32":   {state(`int32 a = 1;`), state(`uint32 a = 1;`), `read as other values`},
		"int64 to uint64":   {state(`int64 a = 1;`), state(`uint64 a = 1;`), `read as other values`},
		"sint32 to int32":   {state(`sint32 a = 1;`), state(`int32 a = 1;`), `"int32 a = 1" was "sint32 a = 1" before: some stored values would be read as other values`},
		"fixed to sfixed":   {state(`fixed32 a = 1;`), state(`sfixed32 a = 1;`), `read as other values`},
		"float to fixed32":  {state(`float a = 1;`), state(`fixed32 a = 1;`), `read as other values`},
		"int32 to fixed32":  {state(`int32 a = 1;`), state(`fixed32 a = 1;`), `read as unset`},
		"float to double":   {state(`float a = 1;`), state(`double a = 1;`), `read as unset`},
		"int32 to string":   {state(`int32 a = 1;`), state(`string a = 1;`), `State: "string a = 1" was "int32 a = 1" before: stored values would be read as unset`},
		"bytes to string":   {state(`bytes a = 1;`), state(`string a = 1;`), `read as other values`},
		"message to string": {state(`M a = 1;`) + `message M {}`, state(`string a = 1;`), `read as other values`},

		"optional":            {state(`int32 a = 1;`), state(`optional int32 a = 1;`), ""},
		"not optional":        {state(`optional int32 a = 1;`), state(`int32 a = 1;`), ""},
		"string to list":      {state(`string a = 1;`), state(`repeated string a = 1;`), ""},
		"message to list":     {state(`State a = 1;`), state(`repeated State a = 1;`), ""},
		"number to list":      {state(`int32 a = 1;`), state(`repeated int32 a = 1;`), `cannot read a list of numbers`},
		"list to string":      {state(`repeated string a = 1;`), state(`string a = 1;`), `"string a = 1" was "repeated string a = 1" before: only one element`},
		"packed to unpacked":  {state(`repeated int32 a = 1;`), state(`repeated int32 a = 1 [packed = false];`), ""},
		"map":                 {state(`map<string, int32> a = 1;`), state(`map<string, int64> a = 1;`), ""},
		"other values in map": {state(`map<string, int32> a = 1;`), state(`map<string, string> a = 1;`), `State.a: "string value = 2" was "int32 value = 2"`},
		"other keys in map":   {state(`map<string, int32> a = 1;`), state(`map<int32, int32> a = 1;`), `State.a: "int32 key = 1" was "string key = 1"`},
		"map to list": {state(`map<string, int32> a = 1;`), state(`repeated E a = 1;`) + `message E { string key = 1; int32 value = 2; }`,
			`"repeated E a = 1" was "map<string, int32> a = 1" before: a map is stored in another way`},

		"message renamed": {state(`M a = 1;`) + `message M { int32 b = 1; }`, `package p; ` + state(`State.N a = 1; message N { int32 b = 1; }`), ""},
		"message replaced": {state(`M a = 1;`) + `message M { int32 b = 1; }`, state(`N a = 1;`) + `message N { string b = 1; }`,
			`N: "string b = 1" was "int32 b = 1"`},
		"message divided": {state(`M a = 1; M b = 2;`) + `message M { int32 x = 1; }`,
			state(`M a = 1; N b = 2;`) + `message M { int32 x = 1; string y = 2; } message N { int32 x = 1; int64 y = 2; }`,
			state(`M a = 1; N b = 2;`) + `message M { int32 x = 1; string y = 2; } message N { int32 x = 1; int64 y = 2; bool z = 3; }`, ""},
		"recursive message": {state(`State a = 1; int32 b = 2;`), state(`State a = 1; string b = 2;`), `read as unset`},
		"delimited message": {`edition = "2023"; message State { State a = 1; }`,
			`edition = "2023"; message State { State a = 1 [features.message_encoding = DELIMITED]; }`, `read as unset`},

		"one field into a oneof":     {state(`int32 a = 1; int32 b = 2;`), state(`oneof o { int32 a = 1; } int32 b = 2;`), ""},
		"new field in a oneof":       {state(`oneof o { int32 a = 1; }`), state(`oneof o { int32 a = 1; int32 b = 2; }`), ""},
		"oneof renamed":              {state(`oneof o { int32 a = 1; int32 b = 2; }`), state(`oneof p { int32 a = 1; int32 b = 2; }`), ""},
		"fields into a oneof":        {state(`int32 a = 1; int32 b = 2;`), state(`oneof o { int32 a = 1; int32 b = 2; }`), `"oneof o {a = 1; b = 2}" was "a = 1; b = 2" before: both fields can be stored`},
		"fields out of a oneof":      {state(`oneof o { int32 a = 1; int32 b = 2; }`), state(`int32 a = 1; int32 b = 2;`), `"a = 1; b = 2" was "oneof o {a = 1; b = 2}" before: programs with the old`},
		"one field out of a oneof":   {state(`oneof o { int32 a = 1; int32 b = 2; }`), state(`oneof o { int32 a = 1; } int32 b = 2;`), `programs with the old`},
		"another field into a oneof": {state(`oneof o { int32 a = 1; } int32 b = 2;`), state(`oneof o { int32 a = 1; int32 b = 2; }`), `both fields can be stored`},

		"enum value added":   {state(`E a = 1;`) + `enum E { X = 0; }`, state(`E a = 1;`) + `enum E { X = 0; Y = 1; }`, ""},
		"enum value removed": {state(`E a = 1;`) + `enum E { X = 0; Y = 1; }`, state(`E a = 1;`) + `enum E { X = 0; }`, ""},
		"enum value renamed": {state(`E a = 1;`) + `enum E { X = 0; Y = 1; }`, state(`E a = 1;`) + `enum E { X = 0; Z = 1; }`, ""},
		"enum value moved": {state(`E a = 1;`) + `enum E { X = 0; Y = 1; }`, state(`E a = 1;`) + `enum E { X = 0; Y = 2; }`,
			`E: "Y = 2" was "Y = 1" before: only the numbers are stored`},
		"enum number reused": {state(`E a = 1;`) + `enum E { X = 0; Y = 1; }`, state(`E a = 1;`) + `enum E { X = 0; }`,
			state(`E a = 1;`) + `enum E { X = 0; Z = 1; }`, `E: "Z = 1" was "Y = 1" before: the old value was removed`},

		"default changed": {`syntax = "proto2"; ` + state(`optional int32 a = 1 [default = 5];`),
			`syntax = "proto2"; ` + state(`optional int32 a = 1 [default = 6];`), `another value`},

		"rollback of a wider type": {state(`int32 a = 1;`), state(`int64 a = 1;`), state(`int32 a = 1;`), ""},
		"fix after a rollback":     {state(`int32 a = 1;`), state(`int64 a = 1;`), state(`int32 a = 1; string b = 2;`), ""},
		"rollback of a list":       {state(`string a = 1;`), state(`repeated string a = 1;`), state(`string a = 1;`), ""},
		"rollback of a new field":  {state(`int32 a = 1;`), state(`int32 a = 1; string b = 2;`), state(`int32 a = 1;`), ""},
		"new type of the rolled back field": {state(`int32 a = 1;`), state(`int32 a = 1; string b = 2;`), state(`int32 a = 1;`),
			state(`int32 a = 1; int32 b = 2;`), `read as unset`},
		"wider, then another type": {state(`uint32 a = 1;`), state(`int64 a = 1;`), state(`uint64 a = 1;`), `read as other values`},
	} {
		t.Run(name, func(t *testing.T) {
			var earlier []*statev1.StateSchema
			want := c[len(c)-1]
			for _, file := range c[:len(c)-2] {
				s := Describe(compile(t, file))
				if found := Compare(s, earlier...); len(found) > 0 {
					t.Fatalf("an earlier program is refused: %v", found)
				}
				earlier = append(earlier, s)
			}
			found := Compare(Describe(compile(t, c[len(c)-2])), earlier...)
			if text := fmt.Sprint(found); len(found) > 1 || (len(found) == 1) != (want != "") || !strings.Contains(text, want) {
				t.Errorf("got %v, want %q", found, want)
			}
		})
	}
}
