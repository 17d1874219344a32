//go:build slow

package layout

import (
	"strings"
	"testing"
)

// TestEngineIsCompiledOnce checks that no test makes Go compile the engine again. It does so if a package of the engine has test files
// of its own package, and one of its test files imports a package above it.
func TestEngineIsCompiledOnce(t *testing.T) {
	for _, p := range list(t, "-tags=slow", "-deps", "-test", "./...") {
		compiled, test, isVariant := strings.Cut(strings.TrimSuffix(p.ImportPath, ".test]"), " [")
		path, _ := folder(compiled)
		if isVariant && compiled != test && (path == front || path == "cajuntest") {
			t.Errorf("the tests of %s compile %s again: move those that start a node to internal/test/features", test, compiled)
		}
	}
}
