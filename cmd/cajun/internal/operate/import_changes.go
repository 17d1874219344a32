package operate

import (
	"encoding/json"
	"fmt"
	"io"

	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/internal/bulk/importer"
)

// importOutput prints the changes of an import while the check finds them, because they may not fit into memory.
type importOutput struct {
	out    io.Writer
	isJSON bool
	// changes counts those that are printed.
	changes int64
}

func (o *importOutput) printChange(c importer.Change) error {
	o.changes++
	if !o.isJSON {
		_, err := fmt.Fprintln(o.out, human.Clean(describeImportChange(c)))
		return err
	}

	text, err := json.Marshal(c)
	if err != nil {
		return err
	}
	before := ","
	if o.changes == 1 {
		before = "{\n  \"changes\": ["
	}
	_, err = fmt.Fprintf(o.out, "%s\n    %s", before, human.PrintableJSON(string(text)))
	return err
}

// importReport is the output as JSON, behind the changes. It has no result if nothing was begun.
type importReport struct {
	Preview importer.Preview `json:"preview"`
	Result  *importer.Result `json:"result"`
}

// printReport ends the output as JSON.
func (o *importOutput) printReport(r importReport) error { return o.printEnd(r) }

// printFailure ends the JSON that the changes of a failed check have begun. Its member "error" shows that they are incomplete.
func (o *importOutput) printFailure(failure error) error {
	if !o.isJSON || o.changes == 0 {
		return nil
	}
	return o.printEnd(map[string]string{"error": failure.Error()})
}

// printEnd prints the members of an object behind the changes.
func (o *importOutput) printEnd(object any) error {
	text, err := json.MarshalIndent(object, "", "  ")
	if err != nil {
		return err
	}
	if o.changes > 0 { // they have opened the object
		text = append([]byte("\n  ],"), text[1:]...)
	}
	_, err = fmt.Fprintf(o.out, "%s\n", human.PrintableJSON(string(text)))
	return err
}
