package docs

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/runtime/actor/admission"
)

// TestBottlenecksAreAllDescribed checks that the manual and the protocol name exactly the bottlenecks that a node can report.
func TestBottlenecksAreAllDescribed(t *testing.T) {
	var want []string
	for _, b := range admission.Bottlenecks() {
		want = append(want, string(b))
	}
	_, table, _ := strings.Cut(read(t, "operations.md"), "\n| bottleneck |")
	table, _, _ = strings.Cut(table, "\n#")
	var rows []string
	for _, m := range regexp.MustCompile("(?m)^\\| `(\\w+)` \\|").FindAllStringSubmatch(table, -1) {
		rows = append(rows, m[1])
	}
	if !slices.Equal(rows, append(want, "memory")) {
		t.Errorf("operations.md has the bottlenecks %q, want %q and memory", rows, want)
	}
	if list := "One of " + strings.Join(want, ", ") + " and memory."; !strings.Contains(read(t, "../proto/cajun/admin/v1/admin.proto"), list) {
		t.Errorf("admin.proto lacks %q", list)
	}
}
