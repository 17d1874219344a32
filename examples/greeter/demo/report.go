package demo

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"text/tabwriter"

	"github.com/cajun-go/cajun/examples/internal/audit"
	"github.com/cajun-go/cajun/guarantee"
)

// report contains the results of the example.
type report struct {
	Run    string `json:"run"`
	Nodes  int    `json:"nodes"`
	Leader string `json:"leader"`
	Actors int    `json:"actors"`
	Calls  struct {
		AtMostOnce  counts `json:"at_most_once"`
		AtLeastOnce counts `json:"at_least_once"`
		ExactlyOnce counts `json:"exactly_once"`
	} `json:"calls"`
	Killed          string         `json:"killed"`
	Failover        int64          `json:"failover_ms"`
	PlacementBefore map[string]int `json:"placement_before"`
	PlacementAfter  map[string]int `json:"placement_after"`
	ExactlyOnce     struct {
		Expected int64 `json:"expected"`
		Applied  int64 `json:"applied"`
	} `json:"exactly_once"`
	// Declared has the results of the guestbooks, whose methods declare their guarantees. The fields above count only greeters.
	Declared []*methodResult `json:"declared,omitempty"`
	Elapsed  int64           `json:"elapsed_ms"`
	// Verdict is a verdict of package audit, and Violations is the number of actors with a wrong counter.
	Verdict    string `json:"verdict"`
	Violations int    `json:"violations"`

	// firstViolation describes the first wrong counter.
	firstViolation string
}

// counts contains the results of calls.
type counts struct {
	Sent    int64 `json:"sent"`
	OK      int64 `json:"ok"`
	Failed  int64 `json:"failed"`
	Unknown int64 `json:"unknown"`
}

func (c *counts) add(d counts) {
	c.Sent = c.Sent + d.Sent
	c.OK = c.OK + d.OK
	c.Failed = c.Failed + d.Failed
	c.Unknown = c.Unknown + d.Unknown
}

// methodResult contains the results of the calls to one method with a declared guarantee.
type methodResult struct {
	Method   string `json:"method"`
	Delivery string `json:"delivery"`
	counts
	// Applied is the sum of the stored counters.
	Applied int64 `json:"applied"`
	// Moved is the number of guestbooks that have answered from the killed node and from another one.
	Moved int `json:"moved"`
}

// declaredResult returns the entry of a method in Declared. It adds the entry if it is missing.
func (r *report) declaredResult(method declaredMethod) *methodResult {
	for _, result := range r.Declared {
		if result.Method == method.name {
			return result
		}
	}

	result := &methodResult{Method: method.name, Delivery: method.level.String()}
	r.Declared = append(r.Declared, result)
	return result
}

// check records a violation unless the counter of the actor is between low and high. The value of
// low is the number of acknowledged calls. The value of high also includes calls that may
// have been executed.
func (r *report) check(actor string, counted, low, high int64) {
	if counted < low || counted > high {
		r.addViolation("%s counted %d calls instead of %d to %d", actor, counted, low, high)
	}
}

func (r *report) checkAtLeast(actor string, counted, low int64) {
	if counted < low {
		r.addViolation("%s counted %d calls, but %d were acknowledged", actor, counted, low)
	}
}

func (r *report) addViolation(format string, args ...any) {
	if r.Violations == 0 {
		r.firstViolation = fmt.Sprintf(format, args...)
	}
	r.Violations++
}

// setVerdict sets the verdict. It returns nil if all counters are correct.
func (r *report) setVerdict() error {
	switch {
	case r.Violations > 0:
		r.Verdict = audit.Broken
		return fmt.Errorf("%d counters are wrong, the first: %s", r.Violations, r.firstViolation)
	case r.Killed != "" && r.Failover == 0: // such a run proves nothing
		r.Verdict = audit.Open
		return fmt.Errorf("no actor of %s was reached after the kill: use more -calls", r.Killed)
	}
	r.Verdict = audit.Kept
	return nil
}

func (r *report) print(w io.Writer, asJSON bool) error {
	if asJSON {
		return audit.PrintJSON(w, r)
	}
	t := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	fmt.Fprintln(t, "\nNODE\tROLE\tACTORS BEFORE\tACTORS AFTER")
	all := maps.Clone(r.PlacementBefore)
	maps.Copy(all, r.PlacementAfter)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		fmt.Fprintf(t, "%s\t%s\t%d\t%d\n", name, r.role(name), r.PlacementBefore[name], r.PlacementAfter[name])
	}
	fmt.Fprintln(t, "\nDELIVERY\tSENT\tOK\tFAILED\tUNKNOWN")
	for _, row := range []struct {
		name string
		counts
	}{{"AT_MOST_ONCE", r.Calls.AtMostOnce}, {"AT_LEAST_ONCE", r.Calls.AtLeastOnce}, {"EXACTLY_ONCE",
		r.Calls.ExactlyOnce}} {
		fmt.Fprintf(t, "%s\t%d\t%d\t%d\t%d\n", row.name, row.Sent, row.OK, row.Failed, row.Unknown)
	}
	r.printDeclared(t)
	if note := r.unknownNote(); note != "" {
		fmt.Fprintln(t, note)
	}
	fmt.Fprintln(t)
	if r.Killed != "" {
		fmt.Fprintf(t, "Killed with SIGKILL\t%s\n", r.Killed)
		fmt.Fprintf(t, "First answer from a moved actor\tafter %d ms\n", r.Failover)
	}
	fmt.Fprintf(t, "EXACTLY_ONCE calls acknowledged\t%d\n", r.ExactlyOnce.Expected)
	fmt.Fprintf(t, "EXACTLY_ONCE effects in the actors\t%d\n", r.ExactlyOnce.Applied)
	verdict := "all counters are correct"
	if err := r.setVerdict(); err != nil {
		verdict = "FAILED: " + err.Error()
	}
	fmt.Fprintf(t, "Verdict\t%s\n", verdict)
	fmt.Fprintf(t, "Time\t%.1f s\n", float64(r.Elapsed)/1000)
	return t.Flush()
}

// printDeclared writes the table of the guestbooks, if there are any.
func (r *report) printDeclared(w io.Writer) {
	if len(r.Declared) == 0 {
		return
	}

	fmt.Fprintln(w, "\nMETHOD\tDECLARED\tSENT\tOK\tFAILED\tUNKNOWN\tSTORED")
	for _, m := range r.Declared {
		fmt.Fprintf(w, "%s\t%s\t%d\t%d\t%d\t%d\t%d\n", m.Method, m.Delivery, m.Sent, m.OK, m.Failed, m.Unknown, m.Applied)
	}
}

// unknownNote explains the unknown results below their tables, if there are any.
func (r *report) unknownNote() string {
	atMostOnce := r.Calls.AtMostOnce.Unknown
	others := r.Calls.AtLeastOnce.Unknown + r.Calls.ExactlyOnce.Unknown
	for _, m := range r.Declared {
		if m.Delivery == guarantee.AtMostOnce.String() {
			atMostOnce += m.Unknown
		} else {
			others += m.Unknown
		}
	}

	switch {
	case atMostOnce+others == 0:
		return ""
	case r.Killed != "" && others == 0:
		return "UNKNOWN: the node was killed during the call. AT_MOST_ONCE calls are not retried then."
	default:
		return "UNKNOWN: there was no answer in time. The call may have been executed."
	}
}

func (r *report) role(name string) string {
	role := "member"
	if name == r.Leader {
		role = "leader"
	}
	if name == r.Killed {
		role = "killed"
	}
	return role
}
