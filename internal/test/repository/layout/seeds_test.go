//go:build slow

package layout

import (
	"go/ast"
	"path"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// TestTestsHaveSeeds checks that tests and suites of tests do not use the global generator of math/rand, whose numbers no run can repeat.
func TestTestsHaveSeeds(t *testing.T) {
	exempt := []string{
		"bench",                                 // measures, and has no result that a seed could change
		"deploy",                                // chooses free addresses, and pods as Kubernetes does
		"internal/test/released/update/program", // draws the numbers of orders, which must differ among processes
		"internal/test/browser/tutorial",        // chooses free ports
	}
	for name, file := range sources(t, func(name string) bool {
		isTest := strings.HasSuffix(name, "_test.go") || strings.HasSuffix(path.Dir(name), "test") || within(name, "internal/test")
		return isTest && !slices.ContainsFunc(exempt, func(folder string) bool { return within(name, folder) })
	}) {
		for _, used := range globalGenerator(file) {
			t.Errorf("%s uses %s: take a generator from internal/test/support/seed", name, used)
		}
	}
}

// globalGenerator returns the uses of the global generator of math/rand in a file.
func globalGenerator(file *ast.File) (uses []string) {
	for _, imported := range file.Imports {
		if target, _ := strconv.Unquote(imported.Path.Value); !within(target, "math/rand") {
			continue
		}
		local := "rand"
		if imported.Name != nil {
			local = imported.Name.Name
		}
		ast.Inspect(file, func(n ast.Node) bool {
			if s, ok := n.(*ast.SelectorExpr); ok {
				isOwn := strings.HasPrefix(s.Sel.Name, "New") || slices.Contains([]string{"Rand", "Source", "PCG", "ChaCha8", "Zipf"}, s.Sel.Name)
				if from, ok := s.X.(*ast.Ident); ok && from.Name == local && !isOwn {
					uses = append(uses, local+"."+s.Sel.Name)
				}
			}
			return true
		})
	}
	return uses
}
