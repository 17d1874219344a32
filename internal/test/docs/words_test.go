package docs

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestWords checks that the code and the manual use the words of the glossary in docs/README.md, and not those that these have replaced.
func TestWords(t *testing.T) {
	documents(t) // skips the test outside of a checkout
	staging := []string{"internal/commit", "internal/task/storedtask", "internal/actor/write.go", "internal/actor/transaction_*", "internal/actor/turn*"}
	all := []string{"*.go", "*.md"}
	for _, word := range []struct {
		use, replaced string
		paths         []string
	}{
		{"deadlock", `circles? of waits|wait[a-z]* (for each other )?in a circle`, all},
		{"tombstone", `last traces? of|(its|their|a) last trace`, all},
		{"poison message", `kills? (its|their) nodes?`, []string{"docs/architecture.md", "docs/processes.md", "docs/queues.md", "internal/actor"}},
		{"preview", `transaction (that )?is shown`, all},
		{"watch without locks", `polite`, all},
		{"stage", `hand(s|ed)?[ -]?over`, staging},
		{"scenario", `random histor(y|ies)`, []string{"*.md"}},
		{"attempt", `(^|[^a-z])(a|one|each|failed|first|next) runs? of (a|the|its) (handler|transaction)`, all},
		{"evaluation", `runs? of (a|the) (watch|feed)`, all},
	} {
		// Released programs and old changes keep their words. So do generated code and tests.
		args := []string{"-C", filepath.Join("..", "..", ".."), "grep", "-n", "-i", "-E", word.replaced, "--"}
		args = append(append(args, word.paths...), ":!CHANGELOG.md", ":!*gen/*", ":!*_test.go", ":!*testdata/*")
		grep := exec.Command("git", args...)
		found, err := grep.CombinedOutput()
		switch {
		case err == nil:
			t.Errorf("write %q in these lines:\n%s", word.use, strings.TrimSpace(string(found)))
		case grep.ProcessState.ExitCode() != 1: // 1 means that no line matches
			t.Fatalf("git grep: %v: %s", err, found)
		}
	}
}
