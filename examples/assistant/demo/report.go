package demo

import (
	"errors"
	"io"

	"github.com/cajun-go/cajun/examples/internal/audit"
	"github.com/cajun-go/cajun/examples/internal/harness"
)

// Report contains the results of the example.
type Report struct {
	Killed int `json:"killed"`
	// Unexpected counts nodes that ended without a kill, and Crashed those of them that ended because of a panic or a signal.
	Unexpected int `json:"ended_unasked"`
	Crashed    int `json:"crashed"`
	Questions  int `json:"questions"`
	// Ends counts the questions that were answered, and the others by the codes of their errors.
	Ends map[string]int `json:"ends"`
	// Version2 counts the answered questions that had version 2.
	Version2 int `json:"version_2"`
	// Restarts counts how often a user has seen an answer begin again.
	Restarts int    `json:"restarts"`
	Spent    uint32 `json:"spent_tokens"`
	Elapsed  int64  `json:"elapsed_ms"`
	audit.Findings
}

func newReport(e *evidence, killed int, nodes harness.Group) *Report {
	r := &Report{Killed: killed, Questions: len(e.questions), Ends: map[string]int{}}
	r.Unexpected, r.Crashed = nodes.Exits()
	for _, q := range e.questions {
		r.Ends[q.end()]++
		r.Restarts += q.restarts()
		if q.err == nil && e.hasTopics[q.number] {
			r.Version2++
		}
	}
	for _, b := range e.budgets {
		r.Spent += b.GetSpent()
	}
	r.AddViolations(e.audit()...)
	if r.Crashed > 0 {
		r.AddViolations("nodes have crashed; their output is above")
	}
	return r
}

// SetVerdict sets the verdict. It returns nil if there were no errors.
func (r *Report) SetVerdict() error {
	hasBothVersions := 0 < r.Version2 && r.Version2 < r.Ends[answered]
	if r.Killed == 0 || !hasBothVersions || r.Restarts == 0 || r.Questions < len(scripts()) {
		return r.Judge(errors.New("too little has happened to prove anything: use a longer -duration"))
	}
	return r.Judge(nil)
}

func (r *Report) print(w io.Writer, asJSON bool) error {
	if asJSON {
		return audit.PrintJSON(w, r)
	}
	row := audit.Rowf
	return r.Print(w, r.SetVerdict(),
		row("Killed with SIGKILL", "%d nodes", r.Killed),
		row("Ended without a kill", "%d nodes, %d of them by a crash", r.Unexpected, r.Crashed),
		row("Questions", "%d: %d answered, %d stopped, %d beyond the budget", r.Questions, r.Ends[answered], r.Ends["canceled"],
			r.Ends["failed_precondition"]),
		row("Answers", "%d with version 1, %d with version 2", r.Ends[answered]-r.Version2, r.Version2),
		row("Failed questions", "%d in a child, %d in the middle of the answer", r.Ends["permission_denied"], r.Ends["unavailable"]),
		row("Answers that began again", "%d times", r.Restarts),
		row("Spent tokens", "%d", r.Spent),
		row("Time", "%.1f s", float64(r.Elapsed)/1000),
	)
}
