//go:build slow

package operate

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/bulk/importer"
)

func TestImportPrintsWholeAndPrintableJSON(t *testing.T) {
	const key = "a\u009b2J\u202e"
	change := importer.Change{Key: key}
	report := importReport{Preview: importer.Preview{Examples: []importer.Change{change}}}
	for member, end := range map[string]func(*importOutput) error{
		"preview": func(o *importOutput) error { return o.printReport(report) },
		"error":   func(o *importOutput) error { return o.printFailure(errors.New(key)) },
	} {
		var out strings.Builder
		o := &importOutput{out: &out, isJSON: true}
		var got map[string]any
		err := errors.Join(o.printChange(change), end(o), json.Unmarshal([]byte(out.String()), &got))
		if err != nil || got["changes"] == nil || got[member] == nil || strings.ContainsAny(out.String(), "\u009b\u202e") {
			t.Errorf("the output is %q, with the error %v", out.String(), err)
		}
	}
}
