package history

import (
	"fmt"
	"strings"
	"testing"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// erased returns a change as "field=value" after the erasure of a path, with X for the mark.
func erased(path string, keyPosition uint32, field, value string) string {
	c := &historyv1.Change{Field: field, New: &value}
	paths := []*adminv1.ErasedPath{{Names: strings.Split(path, "/"), KeyPosition: keyPosition}}
	newEraser(paths, "olga").erase(&historyv1.Entry{Changes: []*historyv1.Change{c}})
	return strings.ReplaceAll(c.GetField()+"="+c.GetNew(), "(erased by olga)", "X")
}

func TestEraser(t *testing.T) {
	for _, test := range []struct {
		path               string
		keyPosition        uint32
		field, value, want string
	}{
		{"mail", 0, "mail", `"a"`, "mail=X"},
		{"mail", 0, "mailed", `"a"`, `mailed="a"`},
		{"mail", 0, "mail", "(hidden)", "mail=(hidden)"},
		{"mail", 0, "mail", `"(erased by a)"`, "mail=X"},
		{"a", 0, `a.b["k.]"].c`, "1", "a.b[(erased)].c=X"},
		{"a/b", 0, "a.c", "1", "a.c=1"},
		{"a/b", 0, "a", `{"b":{"x":"},"},"c":{"b":1}}`, `a={"b":"X","c":{"b":1}}`},
		{"a/b", 0, "a", `"of another type"`, "a=X"},
		{"a/b/c", 0, "a[2]", `{"b":[{"c":1,"d":2},{"c":[3]}]}`, `a[2]={"b":[{"c":"X","d":2},{"c":"X"}]}`},
		{"a/*/c", 0, `a["k"].c`, "1", `a["k"].c=X`},
		{"a/b/*/c", 0, "a", `{"b":{"c":{"c":1,"d":2}}}`, `a={"b":{"c":{"c":"X","d":2}}}`},
		{"a/b", 0, "a", `{"@type":"t","value":{"b":1,"c":2}}`, `a={"@type":"t","value":{"b":"X","c":2}}`},
		{"[p.x]", 0, "[p.x].a", "1", "[p.x].a=X"},
		{"rows/to", 2, `rows[from 1, "to" up to 2, "b"]`, "(x)", "rows[from 1, (erased) up to 2, (erased)]=(x)"},
		{"rows", 0, "rows[all]", "(x)", "rows[all]=(x)"},
		{"rows/b", 0, "rows", "(changes not listed: 3)", "rows=(changes not listed: 3)"},
		{"a/b", 0, "a", `{"c":1,"b":"An…`, `a={"c":1,"b":"X"…`},
	} {
		if got := erased(test.path, test.keyPosition, test.field, test.value); got != test.want {
			t.Errorf("%+v: %s", test, got)
		}
	}
}

// TestEraserOfCutTexts cuts a name and a value at each place. The secret is the only text with the digit 7.
func TestEraserOfCutTexts(t *testing.T) {
	const value = `{"n":"1","to":[{"mail":"7\"7","n":2},{"mail":"7,7}"}],"mail":"kept"}`
	for i := 1; i < len(value); i++ {
		if got := erased("rows/to/mail", 0, "rows[1]", value[:i]+"…"); strings.Contains(got, "7") || !strings.HasSuffix(got, "…") {
			t.Errorf("%s becomes %s", value[:i], got)
		}
	}
	for path, field := range map[string]string{"people/*/mail": `people["ann"].mail`, "people": `people["777"].mail`} {
		for i := 1; i < len(field); i++ {
			if got := erased(path, 0, field[:i]+"…", `"77"`); strings.Contains(got, "7") {
				t.Errorf("%s becomes %s", field[:i], got)
			}
		}
	}
}

func TestPathsOfEarlierPrograms(t *testing.T) {
	const message, text = 11, 9
	schema := func(people, mail, removed string) *statev1.StateSchema {
		root := &statev1.SchemaMessage{Fields: []*statev1.SchemaField{
			{Number: 1, Name: people, Type: message, Index: 1, Cardinality: statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP},
			{Number: 2, Name: "rows", Type: message, Index: 2, Key: []uint32{9, 3}}}}
		if removed != "" {
			root.Fields = append(root.Fields, &statev1.SchemaField{Number: 3, Name: removed, Type: text})
		}
		return &statev1.StateSchema{Messages: []*statev1.SchemaMessage{root,
			{Fields: []*statev1.SchemaField{{Number: 1, Name: "key", Type: text}, {Number: 2, Name: "value", Type: message, Index: 2}}},
			{Fields: []*statev1.SchemaField{{Number: 3, Name: mail, Type: text}}}}}
	}
	schemas := []*statev1.StateSchema{schema("folks", "email", "fax"), schema("people", "email", "telefax"), schema("people", "mail", "")}
	for field, want := range map[string]string{
		"people.mail": "[folks * email]0 [people * email]0 [people * mail]0 ",
		"folks":       "[folks]0 [people]0 ",
		"telefax":     "[fax]0 [telefax]0 ",
		"rows.mail":   "[rows email]2 [rows mail]2 ",
		"fax.number":  "",
	} {
		got := ""
		names, _ := ParseField(field)
		for _, p := range PathsOf(names, schemas) {
			got += fmt.Sprintf("%v%d ", p.GetNames(), p.GetKeyPosition())
		}
		if got != want {
			t.Errorf("%s has the paths %s, want %s", field, got, want)
		}
	}
}

// The field note has become memo, and a new field has taken its name.
func TestNamesakes(t *testing.T) {
	schema := func(names ...string) *statev1.StateSchema {
		root := new(statev1.SchemaMessage)
		for i, name := range names {
			root.Fields = append(root.Fields, &statev1.SchemaField{Number: uint32(i + 1), Name: name, Type: 9})
		}
		return &statev1.StateSchema{Messages: []*statev1.SchemaMessage{root}}
	}
	schemas := []*statev1.StateSchema{schema("fax", "note"), schema("telefax", "memo"), schema("telefax", "memo", "note")}
	for field, want := range map[string]string{"memo": "[note]", "note": "[memo]", "telefax": "[]", "unknown": "[]"} {
		if got := fmt.Sprint(Namesakes([]string{field}, schemas)); got != want {
			t.Errorf("%s has the namesakes %s, want %s", field, got, want)
		}
	}
}
