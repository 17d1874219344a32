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

// printPlan prints what a deployment changes, for each earlier program.
func printPlan(w io.Writer, dir string, plan []doctor.Step) {
	for len(plan) > 0 {
		n := 1
		for n < len(plan) && plan[n].Against == plan[0].Against {
			n++
		}
		fmt.Fprintf(w, "Plan against %s:\n", human.Clean(plan[0].Against))
		printSteps(w, dir, plan[:n], doctor.Harmless, "Safe changes (stored data is kept, no action needed):")
		printSteps(w, dir, plan[:n], doctor.Warning, "Changes to review (may lose, reinterpret or expose data, or change a constraint):")
		printSteps(w, dir, plan[:n], doctor.Problem, "Changes to fix before deploying:")
		fmt.Fprintln(w)
		plan = plan[n:]
	}
}

// printSteps prints the steps with one severity under a heading.
func printSteps(w io.Writer, dir string, plan []doctor.Step, severity doctor.Severity, heading string) {
	steps := slices.DeleteFunc(slices.Clone(plan), func(s doctor.Step) bool { return s.Severity != severity })
	if len(steps) > 0 {
		fmt.Fprintf(w, "\n%s\n", heading)
	}

	for _, s := range steps {
		indent := "  "
		if severity == doctor.Harmless {
			indent = "    "
			printHarmless(w, s)
		} else {
			fmt.Fprintf(w, "%s: %s\n  %s\n", inFolder(dir, s.Finding.Where), human.Clean(s.Finding.Wrong), human.Clean(s.Finding.Do))
		}

		// A finding has the count in its text, unless that is 0.
		if s.Stored != nil && (severity == doctor.Harmless || storedwork.Total(s.Stored) == 0) {
			fmt.Fprintf(w, "%saffects: %s\n", indent, cmp.Or(storedwork.Text(s.Stored), "no stored data"))
		}
		if s.Back != "" {
			fmt.Fprintf(w, "%safter a rollback: %s\n", indent, s.Back)
		}
	}
}

func printHarmless(w io.Writer, s doctor.Step) {
	line := s.Kind + " " + s.Change
	if s.Effect != "" {
		line += "; " + s.Effect
	}
	fmt.Fprintf(w, "  %s\n", human.Clean(line))
}

// outsideOf returns the findings that the plan does not show.
func outsideOf(plan []doctor.Step, found []doctor.Finding) []doctor.Finding {
	return slices.DeleteFunc(slices.Clone(found), func(f doctor.Finding) bool {
		return slices.ContainsFunc(plan, func(s doctor.Step) bool { return s.Finding == f })
	})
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
	Severity      doctor.Severity   `json:"severity"`
	Effect        string            `json:"effect,omitempty"`
	Do            string            `json:"do,omitempty"`
}

// printDoctorJSON prints a report with its comparison. failure has ended that early, or is nil. isOK is true if the exit code is 0.
func printDoctorJSON(w io.Writer, dir string, report doctor.Report, c doctor.Comparison, failure error, isOK bool) error {
	convert := func(found []doctor.Finding) []findingJSON {
		all := []findingJSON{}
		for _, f := range found {
			all = append(all, findingJSON{inFolder(dir, f.Where), f.Wrong, f.Do})
		}
		return all
	}
	out := doctorJSON{OK: isOK, Problems: convert(report.Findings), Warnings: convert(report.Hints),
		Plan: []stepJSON{}, ComparedKinds: c.Kinds, CanGoBack: failure == nil && canGoBack(c.Plan)}
	out.Advice = report.Advice
	if failure != nil {
		out.Error = failure.Error()
	}
	for _, s := range c.Plan {
		step := stepJSON{Against: s.Against, Kind: s.Kind, Where: inFolder(dir, s.Where), Change: s.Change, AfterRollback: s.Back,
			Severity: s.Severity, Effect: s.Effect, Do: s.Finding.Do}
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
