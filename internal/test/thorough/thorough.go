// Package thorough decides which tests run. Without a setting, tests need nothing but Go, and all of them together take
// minutes. With the environment variable CAJUN_TESTS=all, everything runs: long simulations, real servers, browsers,
// and kills of processes.
package thorough

import (
	"flag"
	"os"
	"runtime/debug"
	"strconv"
	"testing"
)

const (
	// variable turns on everything if its value is "all".
	variable = "CAJUN_TESTS"
	// roundsVariable contains a number that multiplies the seeds and the faults of random tests.
	roundsVariable = "CAJUN_ROUNDS"
)

// On reports whether everything runs.
func On() bool { return os.Getenv(variable) == "all" }

// Only skips the test unless everything runs. why says what the test costs.
func Only(t testing.TB, why string) {
	t.Helper()
	if !On() {
		t.Skipf("%s: it runs with %s=all", why, variable)
	}
}

// Missing ends a test that needs a program which is not installed. The test is skipped, and fails if everything runs.
func Missing(t testing.TB, program string) {
	t.Helper()
	if On() {
		t.Fatalf("%s is not installed, and %s=all needs it", program, variable)
	}
	t.Skipf("%s is not installed", program)
}

// Rounds returns how often a random test repeats: few times, many times if everything runs, and a multiple of that with
// CAJUN_ROUNDS.
func Rounds(few, many int) int {
	if !On() {
		return few
	}
	if n, err := strconv.Atoi(os.Getenv(roundsVariable)); err == nil && n > 0 {
		return many * n
	}
	return many
}

// Run runs the tests of a package like m.Run. More of its parallel tests run at once than there are processors, because
// they mostly wait for servers and timeouts.
func Run(m *testing.M) int {
	SpareCollector()
	if err := flag.Set("test.parallel", "6"); err != nil { // m.Run reads the command line later
		panic(err)
	}
	return m.Run()
}

// SpareCollector lets the garbage collector run more rarely. It takes a fifth of the CPU time of short tests otherwise.
func SpareCollector() { debug.SetGCPercent(400) }
