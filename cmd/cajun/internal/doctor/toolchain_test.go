//go:build slow

package doctor

import (
	"os"
	"strings"
	"testing"
)

func TestAdviseRelease(t *testing.T) {
	for used, want := range map[string]string{
		"go1.27.0\n":            "toolchain@go1.27.3",
		"go1.27.1 X:nodwarf5":   "toolchain@go1.27.3",
		"go1.27.1-X:nodwarf5":   "toolchain@go1.27.3",
		"go1.27rc2":             "toolchain@go1.27.3",
		"go1.27.2":              "toolchain@go1.27.3",
		"go1.27.3":              "",
		"go1.28.0":              "",
		"devel go1.28-abcdef01": "",
	} {
		got := strings.Join(adviseRelease(used), "\n")
		if !strings.HasSuffix(got, want) || (got == "") != (want == "") {
			t.Errorf("%q: got %q, want %q", used, got, want)
		}
	}
}

func TestManualNamesPatchedGo(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/upgrading.md")
	if err != nil {
		t.Fatal(err)
	}
	if name := "Go " + strings.TrimPrefix(patchedGo, "go"); !strings.Contains(string(page), name) {
		t.Errorf("docs/upgrading.md does not name %s", name)
	}
}
