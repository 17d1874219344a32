package invariant_test

import (
	"os"
	"os/exec"
	"strings"
	"sync"
	"testing"

	"github.com/cajun-go/cajun/internal/invariant"
)

const childVariable = "CAJUN_TEST_ASSERTION"

// TestAssertions runs each assertion in a child process, below a function that recovers panics.
func TestAssertions(t *testing.T) {
	assertions := map[string]struct {
		run func()
		// report is empty if the assertion is true.
		report string
	}{
		"true condition":  {run: func() { invariant.Check(true, "100% true") }},
		"false condition": {run: func() { invariant.Check(false, "100% true") }, report: "violated: 100% true"},
		"free mutex":      {run: func() { invariant.Held(new(sync.Mutex)) }, report: "violated: the caller holds the lock"},
		"held mutex": {run: func() {
			var mu sync.RWMutex
			mu.RLock()
			defer mu.RUnlock()
			invariant.Held(&mu)
		}},
	}

	child := os.Getenv(childVariable)
	if child != "" {
		defer func() { _ = recover() }()
		assertions[child].run()
		return
	}

	for name, assertion := range assertions {
		t.Run(name, func(t *testing.T) {
			cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestAssertions$")
			cmd.Env = append(os.Environ(), childVariable+"="+name)
			out, err := cmd.CombinedOutput()

			mustFail := invariant.Enabled && assertion.report != ""
			if !mustFail {
				if err != nil {
					t.Fatalf("the child failed: %v\n%s", err, out)
				}
				return
			}
			hasReport := strings.Contains(string(out), assertion.report) && strings.Contains(string(out), "invariant_test.go")
			if err == nil || !hasReport {
				t.Fatalf("got %v, want a crash with %q and the stack of the caller:\n%s", err, assertion.report, out)
			}
		})
	}
}
