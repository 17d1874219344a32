//go:build slow

package layout

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

// TestNoDownloadsForTests checks that the tests of the packages that a program links need no further module. `go mod tidy`
// in a user's module downloads what these tests import. Only package cajunlocal links the etcd server, and so does the command cajun,
// which opens the folders of that package.
func TestNoDownloadsForTests(t *testing.T) {
	// Each program has the imports of generated code.
	const generated = ". ./guarantee"
	packages := make(map[string]pkg)
	for _, p := range list(t, "-deps", "-test", "./...") {
		packages[p.ImportPath] = p
	}
	for _, imports := range []string{"", "./cajunpg", "./cajuntest", "./cajunetcd", "./cajunpg ./console ./cmd/protoc-gen-cajun",
		"./cajunpg ./console ./cmd/cajun", "./cajunlocal"} {
		opensFolders := strings.HasSuffix(imports, "./cmd/cajun") || imports == "./cajunlocal"
		linked := list(t, append([]string{"-deps"}, strings.Fields(generated+" "+imports)...)...)
		needed := make(map[string]bool)
		for _, p := range linked {
			needed[p.Module.Path] = true
			if strings.HasPrefix(p.ImportPath, "go.etcd.io/etcd/server/") && !opensFolders {
				t.Errorf("a program that imports %s %s links %s", generated, imports, p.ImportPath)
			}
		}
		for _, p := range linked {
			if p.Module.Path != module {
				continue
			}
			further := make(map[string]bool)
			for _, dep := range packages[p.ImportPath+".test"].Deps {
				if m := packages[dep].Module.Path; !needed[m] {
					further[m] = true
				}
			}
			if len(further) > 0 {
				t.Errorf("a program that imports %s %s downloads %v for the tests of %s: move these tests to internal/test",
					generated, imports, slices.Sorted(maps.Keys(further)), p.ImportPath)
			}
		}
	}
}
