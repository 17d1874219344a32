package effect

import (
	"testing"

	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// TestProbeWithoutGapsProvesNothing has the probe of a node of v0.4.0, which does not skip numbers.
func TestProbeWithoutGapsProvesNothing(t *testing.T) {
	n := newNumbers(new(clock), nil)
	n.logs = []appendedLog{{changedCollection: &changedCollection{Spec: new(rowspec.Spec), appended: []int64{21}}}}
	n.Number(21, "cents")
	n.probed = n.found
	if n.Number(21, "cents") != "" {
		t.Error("a value that has not moved counts as an appended number")
	}
}
