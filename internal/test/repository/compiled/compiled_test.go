//go:build slow

// Package compiled checks how much code the compiler emits for packages that use Cajun. Programs pay for that code at each edit.
// "Compile time" in docs/architecture.md has the rules that keep it small. The package contains only tests.
package compiled

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// run returns the output of a go command.
func run(t *testing.T, args ...string) string {
	t.Helper()
	var messages strings.Builder
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Stderr = &messages
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("go %s: %v\n%s", strings.Join(args, " "), err, &messages)
	}
	return strings.TrimSpace(string(out))
}

// functions compiles a package, and returns the names of the functions in its archive.
func functions(t *testing.T, folder string) (names []string) {
	t.Helper()
	for line := range strings.Lines(run(t, "tool", "nm", run(t, "list", "-export", "-f", "{{.Export}}", folder))) {
		if _, name, isCode := strings.Cut(strings.TrimSpace(line), " T "); isCode {
			names = append(names, name)
		}
	}
	if len(names) == 0 {
		t.Fatalf("go tool nm shows no function of %s", folder)
	}
	return names
}

// TestFunctions has limits that are about a fifth above the numbers of Go 1.26.
func TestFunctions(t *testing.T) {
	// ofEngine matches the methods of generic types of the engine, and of atomic pointers to its types.
	ofEngine := regexp.MustCompile(`^github\.com/cajun-go/cajun/[\w/]+\.\(\*\w+\[|^sync/atomic\.\(\*Pointer\[github\.com/cajun-go/`)
	for _, c := range []struct {
		folder string
		limit  int
	}{
		{"./testdata/node", 90},
		{"./testdata/program", 800},
		{"../../support/gen/club/v1/clubv1cajun", 2400}, // generated code with many collections, and queries
	} {
		names := functions(t, c.folder)
		t.Logf("%s has %d functions", c.folder, len(names))
		if len(names) > c.limit {
			t.Errorf("%s has %d functions, want at most %d", c.folder, len(names), c.limit)
		}
		for _, name := range names {
			if ofEngine.MatchString(name) {
				t.Errorf("%s compiles generic code of the engine, such as %s: a type or an inlined function leads there", c.folder, name)
				break
			}
		}
	}
}
