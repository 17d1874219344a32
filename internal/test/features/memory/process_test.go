//go:build linux

package memory

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/internal/test/support/pgserver/pgtest"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// workloadVariable has the workload of a child process.
const workloadVariable = "CAJUN_TEST_WORKLOAD"

// TestMain also runs the child processes.
func TestMain(m *testing.M) {
	if database := os.Getenv(floodedVariable); database != "" {
		runFloodedHost(database)
		return
	}

	settings := os.Getenv(workloadVariable)
	if settings == "" {
		os.Exit(m.Run())
	}
	if err := runChild(settings); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// run runs a workload in a child process with this GOMEMLIMIT. The child checks all replies.
func run(t *testing.T, goLimit string, w workload) (r result, log string) {
	t.Helper()
	if bubble.RaceDetector {
		t.Skip("the race detector takes several times the memory of the program")
	}
	settings, err := json.Marshal(w)
	if err != nil {
		t.Fatal(err)
	}
	var stderr bytes.Buffer
	cmd := exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), workloadVariable+"="+string(settings), "GOMEMLIMIT="+goLimit, "GOGC=100")
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err == nil {
		err = json.Unmarshal(out, &r)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, &stderr)
	}
	t.Logf("peak RSS %d MiB, %d collections", r.PeakRSS>>20, r.Collections)
	for line := range strings.Lines(r.Metrics) {
		if strings.HasPrefix(line, "cajun_memory") || strings.HasPrefix(line, "cajun_actors") {
			t.Log(strings.TrimSpace(line))
		}
	}
	return r, stderr.String()
}

const limit = 128 << 20

// staysBelow runs a workload under GOMEMLIMIT, unless it has the option. It checks the size of the process, and a warning.
func staysBelow(t *testing.T, w workload, warning string) {
	t.Helper()
	goLimit := fmt.Sprint(limit)
	if w.Option > 0 {
		goLimit = "off"
	}
	r, log := run(t, goLimit, w)
	if r.PeakRSS > limit {
		t.Errorf("the process had %d MiB, want at most %d", r.PeakRSS>>20, limit>>20)
	}
	if !strings.Contains(log, warning) {
		t.Errorf("the log lacks a warning with %q:\n%s", warning, log)
	}
}

// tenTimes returns a workload whose actors have ten times the limit.
func tenTimes(program string, size, callers int) workload {
	return workload{Program: program, Size: size, Actors: 10 * limit / max(size, 2000), Callers: callers}
}

// TestTenTimesTheLimit checks that a process stays below its limit, that no call fails, and that all states are right.
func TestTenTimesTheLimit(t *testing.T) {
	thorough.Only(t, "the size of a process depends on the time that its collector gets")
	staysBelow(t, tenTimes("read", 100_000, 200), "least recently used")
}

// TestWorkloads is TestTenTimesTheLimit for other sizes, callers and limits.
func TestWorkloads(t *testing.T) {
	thorough.Only(t, "each workload allocates several gigabytes")
	for name, w := range map[string]workload{
		"tiny": tenTimes("read", 100, 200), "large": tenTimes("read", 700_000, 1000), "write": tenTimes("write", 100_000, 64),
		"write large": tenTimes("write", 700_000, 500), "grow": tenTimes("grow", 300_000, 16), "unstored": tenTimes("unstored", 500_000, 64),
		"mixed": tenTimes("mixed", 500_000, 64),
	} {
		warning := "least recently used"
		if w.Program == "unstored" || w.Program == "mixed" {
			warning = "lose their data"
		}
		t.Run(name+"/GOMEMLIMIT", func(t *testing.T) { staysBelow(t, w, warning) })
		w.Option = limit
		t.Run(name+"/option", func(t *testing.T) { staysBelow(t, w, warning) })
	}
}

// TestWithPostgres is TestTenTimesTheLimit with the buffers and delays of a real store.
func TestWithPostgres(t *testing.T) {
	thorough.Only(t, "it stores more than a gigabyte")
	w := tenTimes("write", 100_000, 200)
	w.Postgres = pgtest.New(t, "").Conn
	w.Schema = "memory"
	staysBelow(t, w, "least recently used")
}

// TestNothingCanLeave checks that a process whose actors have streams refuses further ones, and recovers.
func TestNothingCanLeave(t *testing.T) {
	thorough.Only(t, "the node waits for five seconds before it refuses")
	w := tenTimes("held", 500_000, 1)
	w.Option = limit
	staysBelow(t, w, "refuses new actors")
}

// TestOwnHeapAtTheLimit checks that a program whose own data fill the memory can use actors, also those without a state.
func TestOwnHeapAtTheLimit(t *testing.T) {
	run(t, "64MiB", workload{Program: "write", Ballast: 56 << 20, Actors: 200, Size: 1000, Callers: 8})
}

// TestOwnHeapGrows is TestLightActorsStay with a real heap.
func TestOwnHeapGrows(t *testing.T) {
	thorough.Only(t, "other work of the process blurs what a removal frees")
	for _, actors := range []int{600, 3000} {
		run(t, "128MiB", workload{Program: "own", Actors: actors, Size: 90 << 20, Callers: 8})
	}
}
