// Package simtest runs scenarios that have to fail. cajuntest.Simulate fails its test, so the test runs again in a child process.
package simtest

import (
	"os"
	"os/exec"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// childVariable is set in the child process.
const childVariable = "CAJUN_SIMTEST_CHILD"

// Output returns what go test -v prints for f with these flags, and whether f fails. A test can have only one such f.
func Output(t *testing.T, f func(*testing.T), flags ...string) (text string, failed bool) {
	t.Helper()
	if os.Getenv(childVariable) != "" {
		f(t)
		t.SkipNow() // the parent checks the rest
	}
	flags = append([]string{"-test.v", "-test.timeout=10m", "-test.run", seed.Pattern(t.Name())}, flags...)
	child := exec.CommandContext(t.Context(), os.Args[0], flags...)
	child.Env = append(os.Environ(), childVariable+"=1")
	out, err := child.CombinedOutput()
	if child.ProcessState == nil {
		t.Fatal(err)
	}
	return string(out), err != nil
}

// A Report is the output of a search that has failed.
type Report struct {
	Text, Plan string
	// Run is the number of the run that has failed.
	Run int
}

// Search returns the report of a scenario. It fails the test if the search passes.
func Search(t *testing.T, scenario func(*cajuntest.Sim)) Report {
	t.Helper()
	text, failed := Output(t, func(t *testing.T) { cajuntest.Simulate(t, scenario) })
	m := regexp.MustCompile(`(?s): run (\d+).*replay: go test [^']*-run '[^']*' -cajun.replay='([^']*)'`).FindStringSubmatch(text)
	if !failed || m == nil {
		t.Fatalf("the search has found nothing:\n%s", text)
	}
	run, _ := strconv.Atoi(m[1])
	return Report{text, m[2], run}
}

// Find is Search for a mistake that needs a fault. It also checks that the plan fails again.
func Find(t *testing.T, scenario func(*cajuntest.Sim)) Report {
	t.Helper()
	r := Search(t, scenario)
	if !strings.Contains(r.Plan, ";") {
		t.Fatalf("the scenario fails without faults:\n%s", r.Text)
	}
	// The order of goroutines is not in a plan.
	again, failed := Output(t, nil, "-cajun.replay", r.Plan, "-test.count=20", "-test.failfast")
	if !failed || strings.Contains(again, "has not reached the fault") {
		t.Fatalf("the plan %q does not repeat its failure:\n%s", r.Plan, again)
	}
	t.Logf("found in run %d: %s%s", r.Run, r.Plan, regexp.MustCompile(` came back in \d+ of \d+ runs`).FindString(r.Text))
	return r
}
