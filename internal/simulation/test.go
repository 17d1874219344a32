package simulation

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/seed"
)

// defaultRuns is the number of runs with random faults.
const defaultRuns = 50

// maxRuns bounds them, so that the budget fits into 32 bits.
const maxRuns = 20_000

const replayFlag, runsFlag, seedFlag, plansFlag = "cajun.replay", "cajun.runs", "cajun.seed", "cajun.plans"

// Options are the settings of a search.
type Options struct {
	// Replay is a plan that takes the place of the search, or "".
	Replay      string
	Runs        int
	Seed        uint64
	PrintsPlans bool
}

// DeclareFlags adds the flags for Options to a set. It returns true, so that a declaration can call it.
func DeclareFlags(set *flag.FlagSet) bool {
	set.String(replayFlag, "", "cajuntest.Simulate runs only this `plan`, and prints its whole timeline")
	set.Int(runsFlag, defaultRuns, "cajuntest.Simulate makes this `number` of runs with random faults, and raises its budget in proportion")
	set.Uint64(seedFlag, 1, "the `seed` of cajuntest.Simulate")
	set.Bool(plansFlag, false, "cajuntest.Simulate prints each plan before its run")
	return true
}

// OptionsIn returns the values of the flags that DeclareFlags has added.
func OptionsIn(set *flag.FlagSet) Options {
	value := func(name string) any { return set.Lookup(name).Value.(flag.Getter).Get() }
	return Options{value(replayFlag).(string), value(runsFlag).(int), value(seedFlag).(uint64), value(plansFlag).(bool)}
}

// Test runs a search or a replay, as the options say.
func Test(t *testing.T, o Options, scenario Scenario) {
	t.Helper()
	if o.Replay != "" {
		Replay(t, o.Replay, scenario)
		return
	}
	if o.Runs < 0 || o.Runs > maxRuns {
		t.Fatalf("cajuntest: -%s is %d: use 0 to %d, and several seeds for more", runsFlag, o.Runs, maxRuns)
	}
	s := newSearch(t, o, scenario)
	switch first := s.explore(); {
	case s.found != nil:
		for s.found.tried < repeats && !s.found.isFinal {
			s.repeat(s.found)
		}
		t.Fatal(s.found.report(t.Name()))
	case first.skip != nil:
		t.Skip(*first.skip)
	case s.refusal != "":
		t.Fatal("cajuntest: " + s.refusal)
	case len(first.chances) == 0:
		t.Fatal("cajuntest: the scenario has not called Start, so no fault was tried")
	}
	t.Log(s.summary)
}

// Replay runs one plan.
func Replay(t *testing.T, text string, s Scenario) {
	t.Helper()
	p, err := parsePlan(text)
	if err != nil {
		t.Fatalf("cajuntest: %v", err)
	}
	r := run(t, p, s, new(sync.Map))
	missed := slices.DeleteFunc(slices.Clone(p.faults), func(f fault) bool { return slices.Contains(r.done.faults, f) })
	switch timeline := r.describeTimeline(true); {
	case r.failure != nil:
		t.Fatalf("%s\n%s", r.failure.text, timeline)
	case r.skip != nil:
		t.Skip(*r.skip)
	case len(missed) > 0:
		t.Fatalf("the run has not reached the fault %q, or cannot have it there, so it shows nothing: if the code has changed, run the search "+
			"again\n%s", missed[0], timeline)
	default:
		t.Logf("the plan has passed\n%s", timeline)
	}
}

// printPlan writes past the buffer of the test, which a crash of the program would lose.
func printPlan(t *testing.T, p plan) {
	fmt.Fprintf(os.Stderr, "%s: -%s=%s\n", t.Name(), replayFlag, seed.Quote(p.String()))
}
