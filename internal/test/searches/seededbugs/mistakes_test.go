package seededbugs

import (
	"regexp"
	"testing"

	"github.com/cajun-go/cajun/cajuntest"
	"github.com/cajun-go/cajun/internal/test/support/simtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestMistakes checks that the search finds each mistake, and that the command in its report shows the mistake again.
func TestMistakes(t *testing.T) {
	for i, m := range allMistakes() {
		t.Run(m.name, func(t *testing.T) {
			if i > 0 {
				thorough.Only(t, "a search takes seconds")
			}
			report := simtest.Find(t, func(s *cajuntest.Sim) { m.run(s, false) })
			if !regexp.MustCompile(m.plan).MatchString(report.Plan) {
				t.Errorf("the plan is %q, want %s\n%s", report.Plan, m.plan, report.Text)
			}
		})
	}
}

// TestCorrections checks that the search lets correct programs pass.
func TestCorrections(t *testing.T) {
	thorough.Only(t, "a search takes seconds")
	for _, m := range allMistakes() {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel() // each search has a process of its own
			search := func(t *testing.T) { cajuntest.Simulate(t, func(s *cajuntest.Sim) { m.run(s, true) }) }
			if text, failed := simtest.Output(t, search); failed {
				t.Error(text)
			}
		})
	}
}
