//go:build slow

package layout

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// sources parses the Go files of all modules in the repository, apart from test data. The keys are their paths.
func sources(t *testing.T, wanted func(name string) bool) map[string]*ast.File {
	t.Helper()
	root := os.DirFS("../../../..")
	files := make(map[string]*ast.File)
	err := fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "testdata", "node_modules"}, entry.Name()):
			return fs.SkipDir
		case path.Ext(name) != ".go" || !wanted(name):
			return nil
		}
		source, err := fs.ReadFile(root, name)
		if err == nil {
			files[name], err = parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

// isPublic reports whether the code of a file is meant for programs.
func isPublic(name string) bool {
	isPartOfNode := within(name, "runtime") && !within(name, "runtime/engine")
	return !isPartOfNode && !strings.HasSuffix(name, "_test.go") && !slices.ContainsFunc(strings.Split(name, "/"), func(folder string) bool {
		return slices.Contains([]string{"internal", "bench", "cmd", "deploy", "examples", "tools"}, folder)
	})
}

// uses adds the names that a file of tests uses to used, as "folder.Name". Examples and benchmarks do not count.
func uses(name string, file *ast.File, used map[string]bool) {
	imported := make(map[string]string)
	for _, spec := range file.Imports {
		importPath := strings.Trim(spec.Path.Value, `"`)
		if target, ours := folder(importPath); ours && spec.Name != nil {
			imported[spec.Name.Name] = target
		} else if ours {
			imported[path.Base(importPath)] = target
		}
	}
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			return !strings.HasPrefix(n.Name.Name, "Example") && !strings.HasPrefix(n.Name.Name, "Benchmark")
		case *ast.SelectorExpr:
			if qualifier, ok := n.X.(*ast.Ident); ok {
				used[imported[qualifier.Name]+"."+n.Sel.Name] = true
				return false
			}
		case *ast.Ident:
			used[path.Dir(name)+"."+n.Name] = true
		}
		return true
	})
}

// TestOptionsHaveTests finds public functions that return an option and that no test uses. It cannot see whether the test checks
// the effect: ignore a new option once by hand, and see that its test fails.
func TestOptionsHaveTests(t *testing.T) {
	used := make(map[string]bool)
	for name, file := range sources(t, func(name string) bool { return strings.HasSuffix(name, "_test.go") && !within(name, "bench") }) {
		uses(name, file, used)
	}
	options := 0
	for name, file := range sources(t, isPublic) {
		for _, decl := range file.Decls {
			f, ok := decl.(*ast.FuncDecl)
			if !ok || f.Recv != nil || !f.Name.IsExported() || f.Type.Results.NumFields() != 1 ||
				!strings.HasSuffix(types.ExprString(f.Type.Results.List[0].Type), "Option") {
				continue
			}
			options++
			if !used[path.Dir(name)+"."+f.Name.Name] {
				t.Errorf("%s: no test uses the option %s: add a test of its effect", name, f.Name)
			}
		}
	}
	if options == 0 {
		t.Error("the test has found no options")
	}
}
