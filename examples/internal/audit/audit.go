// Package audit reports what an example has found out about itself.
package audit

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"text/tabwriter"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
)

// These are the verdicts.
const (
	Kept   = "kept"
	Broken = "broken"
	// Open is the verdict of a run that proves nothing.
	Open = "open"
	// MaxComplaints is the maximum number of error texts in a report.
	MaxComplaints = 20
)

// Findings are the errors that the audit of an example has found. They are a part of its report.
type Findings struct {
	// Verdict is one of the verdicts above, and Violations is the number of errors.
	Verdict    string   `json:"verdict"`
	Violations int      `json:"violations"`
	Complaints []string `json:"complaints,omitempty"`
}

// AddViolations adds errors of the audit.
func (f *Findings) AddViolations(complaints ...string) {
	f.Violations += len(complaints)
	room := MaxComplaints - len(f.Complaints)
	f.Complaints = append(f.Complaints, complaints[:min(room, len(complaints))]...)
}

// Judge sets the verdict. It returns nil if there were no errors. The argument tells why the run proves nothing, or is nil.
func (f *Findings) Judge(open error) error {
	switch {
	case f.Violations > 0:
		f.Verdict = Broken
		return fmt.Errorf("the audit found %d errors, the first: %s", f.Violations, f.Complaints[0])
	case open != nil:
		f.Verdict = Open
		return open
	}
	f.Verdict = Kept
	return nil
}

// Row is a line of a report for people.
type Row struct{ What, Result string }

// Rowf returns a row with a formatted result.
func Rowf(what, format string, args ...any) Row { return Row{what, fmt.Sprintf(format, args...)} }

// Print writes the rows and the findings. The argument err is the result of Judge.
func (f *Findings) Print(w io.Writer, err error, rows ...Row) error {
	t := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	verdict := "no errors found"
	if err != nil {
		verdict = "FAILED: " + err.Error()
	}
	rows = append(rows, Row{"Verdict", verdict})
	for _, complaint := range f.Complaints[min(1, len(f.Complaints)):] {
		rows = append(rows, Row{"", complaint})
	}
	fmt.Fprintln(t)
	for _, r := range rows {
		fmt.Fprintf(t, "%s\t%s\n", r.What, r.Result)
	}
	return t.Flush()
}

// PrintJSON writes a report as one JSON object.
func PrintJSON(w io.Writer, report any) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	return e.Encode(report)
}

const (
	// timeout is the time for accepted work to end, and Pause the pause between two audits. After an audit without errors,
	// the next one is secondLook later, to find late duplicates.
	timeout    = time.Minute
	Pause      = 250 * time.Millisecond
	secondLook = 2 * time.Second
)

// Repeat collects evidence and checks it until two audits in a row find no errors, because accepted messages may still
// be in transit, and failed work is retried after some time. After a minute it returns the errors.
func Repeat[E any](ctx context.Context, collect func(context.Context) (E, error), check func(E) []string) (E, []string, error) {
	deadline := time.Now().Add(timeout)
	for wasClean := false; ; {
		e, err := collect(ctx)
		if err != nil {
			return e, nil, err
		}
		found := check(e)
		isClean := len(found) == 0
		if (isClean && wasClean) || time.Now().After(deadline) {
			return e, found, nil
		}
		pause := Pause
		wasClean = isClean
		if isClean {
			pause = secondLook
		}
		if !sleep.For(ctx, pause) {
			return e, nil, context.Cause(ctx)
		}
	}
}
