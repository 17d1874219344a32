//go:build slow

package layout

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestOnlyUpgradesNameReleases keeps knowledge of old formats in the files that convert them. The rest of the engine has one format.
func TestOnlyUpgradesNameReleases(t *testing.T) {
	release := regexp.MustCompile(`\bv0\.[1-9]\b|\b[Pp]rotocol [0-9]`)
	engine := []string{"runtime", "internal", "placement", "leader", "link", "metadata", "state", "guarantee", "gateway", "console", "mcp"}
	exempt := []string{"internal/test", "internal/protocol"}
	root := os.DirFS("../../../..")

	files := sources(t, func(name string) bool {
		isIn := func(folder string) bool { return within(name, folder) }
		converts := path.Base(name) == "upgrade.go" || path.Base(name) == "format1.go"
		return slices.ContainsFunc(engine, isIn) && !slices.ContainsFunc(exempt, isIn) && !converts && !strings.HasSuffix(name, "_test.go")
	})
	if len(files) < 500 {
		t.Fatalf("only %d files were found", len(files))
	}
	for name := range files {
		text, err := fs.ReadFile(root, name)
		if err != nil {
			t.Fatal(err)
		}
		if found := release.Find(text); found != nil {
			t.Errorf("%s names %s: convert old data in the upgrade.go of its reader, and describe only the present format here", name, found)
		}
	}
}
