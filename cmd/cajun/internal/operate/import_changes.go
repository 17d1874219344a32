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
	_, err = fmt.Fprintf(o.out, "%s\n    %s", before, text)
	return err
}

// importReport is the output as JSON, behind the changes. It has no result if nothing was begun.
type importReport struct {
	Preview importer.Preview `json:"preview"`
	Result  *importer.Result `json:"result"`
}

// printReport ends the output as JSON.
func (o *importOutput) printReport(r importReport) error {
	text, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	if o.changes > 0 { // they have opened the object
		text = append([]byte("\n  ],"), text[1:]...)
	}
	_, err = fmt.Fprintf(o.out, "%s\n", text)
	return err
}
