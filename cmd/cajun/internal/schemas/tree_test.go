//go:build slow

package schemas

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gittree"
)

// TestSearchStaysInRevision has an output folder around the copy of a revision, as with out: / in its settings.
func TestSearchStaysInRevision(t *testing.T) {
	outside, err := gittree.RealPath(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	top := filepath.Join(outside, "copy")
	if err := os.Mkdir(top, 0o700); err != nil {
		t.Fatal(err)
	}

	tree := &Tree{Module: top, top: top, isCopy: true}
	enters := func(dir string) bool {
		t.Errorf("the search has listed %s", filepath.Dir(dir))
		return false
	}
	tree.files(outside, enters, ".go")
}
