package compiled_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestOutdatedCodeSaysToGenerate reads the first errors of the compiler, one for each marker of earlier generated code.
func TestOutdatedCodeSaysToGenerate(t *testing.T) {
	thorough.Slow(t, "it runs the compiler")

	out, err := exec.CommandContext(t.Context(), "go", "build", "./testdata/outdated").CombinedOutput()
	lines := strings.Split(string(out), "\n")
	if err == nil || len(lines) < 3 {
		t.Fatalf("go build returns %v, and prints:\n%s", err, out)
	}
	for _, line := range lines[1:3] { // the first line names the package
		if !strings.Contains(line, "run buf generate") {
			t.Errorf("this error does not say what to do: %s", line)
		}
	}
}
