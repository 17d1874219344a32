//go:build slow

package layout

import (
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"strings"
	"testing"
)

// TestConstantsShowValues checks that go doc shows the values of public constants, and not the names of constants that are elsewhere.
// It leaves out package cajun and the folder runtime.
func TestConstantsShowValues(t *testing.T) {
	for name, file := range sources(t, func(name string) bool { return isPublic(name) && path.Dir(name) != front && !within(name, "runtime") }) {
		for _, decl := range file.Decls {
			constants, ok := decl.(*ast.GenDecl)
			if !ok || constants.Tok != token.CONST {
				continue
			}
			for _, spec := range constants.Specs {
				spec := spec.(*ast.ValueSpec)
				for i, value := range spec.Values {
					_, isElsewhere := value.(*ast.SelectorExpr)
					if text := types.ExprString(value); isElsewhere && spec.Names[i].IsExported() && !strings.HasPrefix(text, "time.") {
						t.Errorf("%s: %s = %s: write the value, and add both to TestConstants in internal/test/features/nodes", name, spec.Names[i], text)
					}
				}
			}
		}
	}
}
