package processcheck

import (
	"fmt"
	"strings"
)

// maxProblems bounds the memory of a report.
const maxProblems = 100

// Report is the result of [Run].
type Report struct {
	// Counts is ordered by actor type, method and version.
	Counts []Count
	// Problems has up to 100 of the workflows that would stop.
	Problems []Problem
}

// Count has the numbers of the workflows with one version of a method.
type Count struct {
	Kind, Method string
	Version      int
	// Passed counts the workflows whose steps the code fits, and Failed those that would stop. Skipped counts those without a stored step.
	Passed, Failed, Skipped int
	// NeedIsNew counts the workflows of earlier releases for which Process.IsNew is false, or which are not converted yet. If it is 0, the
	// calls of IsNew can go.
	NeedIsNew int
}

// Problem is a workflow that the program cannot continue.
type Problem struct {
	Kind, Method string
	Version      int
	// Key is that of the actor. A stored workflow has an ID, and a recorded one the path of its File.
	Key  string
	ID   uint64
	File string
	// Reason names the stored step and the step of the code, or what the program lacks.
	Reason string
}

// String describes the problem in one line.
func (p Problem) String() string {
	place := fmt.Sprint("ID ", p.ID)
	if p.File != "" {
		place = p.File
	}
	return fmt.Sprintf("%s.%s, version %d, actor %q (%s): %s", p.Kind, p.Method, p.Version, p.Key, place, p.Reason)
}

// String returns a line for each count, and for each problem.
func (r Report) String() string {
	var text strings.Builder
	for _, c := range r.Counts {
		fmt.Fprintf(&text, "%s.%s, version %d: %d passed, %d failed, %d skipped", c.Kind, c.Method, c.Version, c.Passed, c.Failed, c.Skipped)
		if c.NeedIsNew > 0 {
			fmt.Fprintf(&text, "; %d may still need IsNew", c.NeedIsNew)
		}
		text.WriteByte('\n')
	}
	for _, p := range r.Problems {
		fmt.Fprintln(&text, p)
	}
	return text.String()
}

// verdict returns the error of a complete report, or nil.
func (r Report) verdict() error {
	var passed, failed int
	for _, c := range r.Counts {
		passed += c.Passed
		failed += c.Failed
	}

	switch {
	case failed > 0:
		return fmt.Errorf("%d of %d workflows would stop, such as %v", failed, passed+failed, r.Problems[0])
	case passed == 0:
		return ErrNoLogs
	}
	return nil
}
