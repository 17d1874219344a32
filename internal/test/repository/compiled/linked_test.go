//go:build slow

package compiled

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestVersionedProgramLacksUnversionedEngine links an example whose processes all have an oldest_version.
func TestVersionedProgramLacksUnversionedEngine(t *testing.T) {
	binary := filepath.Join(t.TempDir(), "order")
	run(t, "build", "-ldflags=-w", "-o", binary, "../../../../examples/order")

	// The linker keeps the initializer of each imported package, and so the methods of the error errRepeated.
	alwaysLinked := []string{"init", "again.Error", "again.Unwrap", "(*again).Error", "(*again).Unwrap"}
	linked := make(map[string][]string)
	for line := range strings.Lines(run(t, "tool", "nm", binary)) {
		_, name, _ := strings.Cut(strings.TrimSpace(line), " T github.com/cajun-go/cajun/internal/task/process/")
		engine, function, _ := strings.Cut(name, ".")
		if !slices.Contains(alwaysLinked, function) {
			linked[engine] = append(linked[engine], function)
		}
	}
	if len(linked["versioned"]) == 0 {
		t.Error("go tool nm shows no function of the engine for versions")
	}
	if found := linked["unversioned"]; len(found) > 0 {
		t.Errorf("the program links %d functions of the engine without versions, such as %q", len(found), found[:min(len(found), 10)])
	}
}
