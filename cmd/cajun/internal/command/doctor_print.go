package command

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"

	"github.com/cajun-go/cajun/cmd/cajun/internal/doctor"
	"github.com/cajun-go/cajun/cmd/cajun/internal/human"
	"github.com/cajun-go/cajun/internal/cluster/storedwork"
)

// This file prints what the doctor has found.

// inFolder returns a position in the project as a path from this folder.
func inFolder(dir, where string) string { return path.Join(filepath.ToSlash(dir), where) }

// printFindings prints findings with the paths of their files from this folder.
func printFindings(w io.Writer, dir string, found []doctor.Finding) {
	for _, finding := range found {
		finding.Where = inFolder(dir, finding.Where)
		fmt.Fprintln(w, finding)
	}
}

// printPlan prints what a deployment changes.
func printPlan(w io.Writer, plan []doctor.Step) {
	for i, s := range plan {
		if i == 0 || s.Against != plan[i-1].Against {
			fmt.Fprintf(w, "Plan against %s:\n", human.Clean(s.Against))
		}
		fmt.Fprintf(w, "  %s\n", human.Clean(s.Kind+" "+s.Change))
		if s.Stored != nil {
			fmt.Fprintf(w, "    concerns: %s\n", cmp.Or(storedwork.Text(s.Stored), "nothing that is stored"))
		}
		if s.Back != "" {
			fmt.Fprintf(w, "    after a rollback: %s\n", s.Back)
		}
	}
}

func canGoBack(plan []doctor.Step) bool {
	return !slices.ContainsFunc(plan, func(s doctor.Step) bool { return s.Back != "" })
}

// doctorJSON is the output with -o json.
type doctorJSON struct {
	// OK is true if the exit code is 0. Error says why the checks are incomplete.
	OK            bool          `json:"ok"`
	Error         string        `json:"error,omitempty"`
	Problems      []findingJSON `json:"problems"`
	Warnings      []findingJSON `json:"warnings"`
	Advice        []string      `json:"advice,omitempty"`
	Plan          []stepJSON    `json:"plan"`
	ComparedKinds int           `json:"comparedKinds"`
	CanGoBack     bool          `json:"canGoBack"`
}

type findingJSON struct {
	Where string `json:"where"`
	Wrong string `json:"wrong"`
	Do    string `json:"do"`
}

type stepJSON struct {
	Against       string            `json:"against"`
	Kind          string            `json:"kind"`
	Where         string            `json:"where"`
	Change        string            `json:"change"`
	Stored        map[string]uint64 `json:"stored,omitempty"`
	AfterRollback string            `json:"afterRollback,omitempty"`
}

// printDoctorJSON prints a report with its comparison. failure has ended that early, or is nil.
func printDoctorJSON(w io.Writer, dir string, report doctor.Report, c doctor.Comparison, failure error) error {
	convert := func(found []doctor.Finding) []findingJSON {
		all := []findingJSON{}
		for _, f := range found {
			all = append(all, findingJSON{inFolder(dir, f.Where), f.Wrong, f.Do})
		}
		return all
	}
	out := doctorJSON{OK: failure == nil && len(report.Findings) == 0, Problems: convert(report.Findings), Warnings: convert(report.Hints),
		Plan: []stepJSON{}, ComparedKinds: c.Kinds, CanGoBack: failure == nil && canGoBack(c.Plan)}
	out.Advice = report.Advice
	if failure != nil {
		out.Error = failure.Error()
	}
	for _, s := range c.Plan {
		step := stepJSON{Against: s.Against, Kind: s.Kind, Where: inFolder(dir, s.Where), Change: s.Change, AfterRollback: s.Back}
		if n := s.Stored; n != nil {
			step.Stored = map[string]uint64{"actors": n.GetActors(), "messages": n.GetMessages(), "timers": n.GetTimers(), "queued": n.GetQueued(),
				"processes": n.GetProcesses(), "deadLetters": n.GetDeadLetters(), "replies": n.GetReplies()}
		}
		out.Plan = append(out.Plan, step)
	}
	text, err := json.MarshalIndent(out, "", "  ")
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(w, human.PrintableJSON(string(text)))
	return err
}
