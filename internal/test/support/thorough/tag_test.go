//go:build slow

package thorough

import "testing"

// TestTagIsSeen checks that the tag reaches the tests. Otherwise they would be skipped, and the run would pass.
func TestTagIsSeen(t *testing.T) {
	t.Setenv(variable, "")
	if Quick() {
		t.Error("only the quick tests run, although this file was compiled")
	}
}
