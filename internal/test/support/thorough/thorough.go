// Package thorough decides which tests run. There are three levels, and each one includes those before it:
//
//	go test                               quick tests, which need only Go
//	go test -tags slow                    also tests with servers, child processes or compilers, and tests that take seconds
//	CAJUN_TESTS=all go test -tags slow    also long searches, further stores, browsers and campaigns of kills
//
// If a package has no quick tests, its test files have the build tag, because Go also compiles and links tests that it skips. In other
// packages, a test calls [Slow] or [Only].
package thorough

import (
	"flag"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const (
	// tag is the build tag of the second level.
	tag = "slow"
	// variable turns on everything if its value is "all".
	variable = "CAJUN_TESTS"
	// roundsVariable contains a number that multiplies the seeds and the faults of random tests.
	roundsVariable = "CAJUN_ROUNDS"
)

// On reports whether everything runs.
func On() bool { return os.Getenv(variable) == "all" }

// Quick reports whether only the quick tests run.
func Quick() bool { return !On() && !isTagged() }

// isTagged reports whether the program was built with the tag. A constant in a file with the tag would be simpler, but Go would then
// compile all tests that import this package once with the tag, and once without it.
func isTagged() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-tags" && slices.Contains(strings.Split(s.Value, ","), tag)
	})
}

// Slow skips the test if only the quick tests run. why says what the test costs.
func Slow(t testing.TB, why string) {
	t.Helper()
	if Quick() {
		t.Skipf("%s: it runs with -tags %s", why, tag)
	}
}

// Only skips the test unless everything runs. why says what the test costs.
func Only(t testing.TB, why string) {
	t.Helper()
	if !On() {
		t.Skipf("%s: it runs with %s=all and -tags %s", why, variable, tag)
	}
}

// Missing ends a test that needs a program which is not installed. The test is skipped if only the quick tests run, and fails otherwise.
func Missing(t testing.TB, program string) {
	t.Helper()
	if !Quick() {
		t.Fatalf("%s is not installed, and the test needs it: .ci/install installs it on Debian", program)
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
