package stateschema

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// collection returns a file whose message State declares a collection with the number 1.
func collection(name, key, fields string) string {
	return fmt.Sprintf(`import "cajun/v1/options.proto"; import "google/protobuf/timestamp.proto"; enum E { X = 0; }
		message State { repeated Row %s = 1 [(cajun.v1.rows).key = %q]; } message Row { %s }`, name, key, fields)
}

func (m memory) rememberRows(file, code string) *RefusedError {
	m.t.Helper()
	err := Remember(m.t.Context(), m.store, map[string]protoreflect.MessageDescriptor{RowsOf("k"): compile(m.t, file)}, code)
	refused, ok := errors.AsType[*RefusedError](err)
	if err != nil && !ok {
		m.t.Fatal(err)
	}
	return refused
}

// TestChangesOfCollections starts programs one after another. Only the last one may be refused. Both forms of a reset must help it
// if only the rows have changed, and must never allow another key.
func TestChangesOfCollections(t *testing.T) {
	const ab, none, lost = "int64 a = 1; string b = 2;", "message State {}", "stored rows would not be found"
	byA := func(fields string) string { return collection("c", "a", fields) }
	for name, c := range map[string]struct {
		programs []string
		problem  string
		canReset bool
	}{
		"added and removed":    {programs: []string{none, byA(ab), none, byA(ab)}},
		"renamed":              {programs: []string{byA(ab), collection("d", "z", "int64 z = 1; string y = 2;")}},
		"new field":            {programs: []string{byA(ab), byA(ab + "bool c = 3;")}},
		"wider key, and back":  {programs: []string{byA("uint32 a = 1;"), byA("int64 a = 1;"), byA("uint32 a = 1;")}},
		"text becomes bytes":   {programs: []string{byA("string a = 1;"), byA("bytes a = 1;")}},
		"other type of field":  {[]string{byA(ab), byA("int64 a = 1; bool b = 2;")}, `"bool b = 2" was "string b = 2"`, true},
		"field beside an enum": {[]string{byA("E a = 2; E b = 1;"), byA("E a = 2; float b = 1;")}, "read as unset", true},
		"field beside a time": {[]string{byA("google.protobuf.Timestamp a = 1; Row b = 2;"), byA("google.protobuf.Timestamp a = 1; bool b = 2;")},
			"read as unset", true},
		"other key": {[]string{byA(ab), collection("c", "b", ab)},
			`"repeated Row c = 1 [key: string b = 2]" was "repeated Row c = 1 [key: int64 a = 1]" before: ` + lost, false},
		"longer key":          {[]string{byA(ab), collection("c", "a, b", ab)}, lost, false},
		"other order":         {[]string{collection("c", "b, a", ab), collection("c", "a, b", ab)}, lost, false},
		"key has new number":  {[]string{byA("int64 a = 1;"), byA("int64 a = 2;")}, lost, false},
		"key becomes uint64":  {[]string{byA("uint32 a = 1;"), byA("uint64 a = 1;")}, lost, false},
		"key loses its sign":  {[]string{byA("int64 a = 1;"), byA("uint64 a = 1;")}, lost, false},
		"key becomes zigzag":  {[]string{byA("int64 a = 1;"), byA("sint64 a = 1;")}, "read as other values", false},
		"back with other key": {[]string{byA(ab), none, collection("c", "b", ab)}, lost, false},
		"number reused":       {[]string{byA(ab), none, collection("d", "a", ab)}, "the old collection was removed", false},
	} {
		for _, withCode := range []bool{true, false} {
			m := newMemory(t)
			last := c.programs[len(c.programs)-1]
			for _, program := range c.programs[:len(c.programs)-1] {
				if refused := m.rememberRows(program, ""); refused != nil {
					t.Fatalf("%s: %v", name, refused)
				}
			}
			refused := m.rememberRows(last, "")
			if (refused == nil) != (c.problem == "") || !strings.Contains(fmt.Sprint(refused), c.problem) {
				t.Errorf("%s: the error is %v, want %q", name, refused, c.problem)
			}
			if refused == nil {
				break
			}
			if !withCode {
				if _, err := Forget(t.Context(), m.store, "k"); err != nil {
					t.Fatal(err)
				}
			}
			if after := m.rememberRows(last, refused.Code); (after == nil) != c.canReset || (refused.Code != "") != c.canReset {
				t.Errorf("%s: after a reset with the code %q, the error is %v", name, refused.Code, after)
			}
			if m.rememberRows(collection("c", "z", "int64 z = 9;"), "") == nil {
				t.Errorf("%s: a reset has forgotten the key", name)
			}
		}
	}
}

// TestResetKeepsRemovedCollections checks that a reset for one collection does not free the number of another one.
func TestResetKeepsRemovedCollections(t *testing.T) {
	m := newMemory(t)
	second := func(fields string) string { return strings.Replace(collection("d", "a", fields), "d = 1", "d = 2", 1) }
	m.rememberRows(collection("c", "a", "string a = 1;"), "")
	m.rememberRows(second("int64 a = 1; string b = 2;"), "")
	changed := second("int64 a = 1; bool b = 2;")
	if refused := m.rememberRows(changed, m.rememberRows(changed, "").Code); refused != nil {
		t.Fatal(refused)
	}
	if m.rememberRows(collection("c", "a", "int64 a = 1;"), "") == nil {
		t.Error("the number of the removed collection has got another key")
	}
}

// TestKindWithoutCollectionsStoresNothing guards the start of programs that have none.
func TestKindWithoutCollectionsStoresNothing(t *testing.T) {
	m := newMemory(t)
	m.rememberRows("message State {}", "")
	if known, err := Load(t.Context(), m.store, []string{RowsOf("k")}); err != nil || known[RowsOf("k")].version != 0 {
		t.Errorf("the store has %v, %v", known, err)
	}
}
