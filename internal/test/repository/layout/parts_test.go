//go:build slow

package layout

import (
	"go/ast"
	"go/build"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A selection is a pattern of packages in a module, such as ./state/... in the root.
type selection struct{ module, pattern string }

// has reports whether the go command would take the package in a folder of the repository.
func (s selection) has(root fs.FS, folder string) bool {
	module := folder
	for module != front {
		if _, err := fs.Stat(root, module+"/go.mod"); err == nil {
			break
		}
		module = path.Dir(module)
	}
	top, withSubfolders := strings.CutSuffix(s.pattern, "/...")
	top = path.Join(s.module, top)
	return module == s.module && (folder == top || (withSubfolders && (top == front || within(folder, top))))
}

// selectionsOf returns the packages of which a part runs all tests. A line with a flag does not count, because -run and -race
// leave out tests.
func selectionsOf(part string) (all []selection) {
	for _, line := range regexp.MustCompile(`(?m)^tests all (?:-C (\S+) )?(.*)$`).FindAllStringSubmatch(strings.ReplaceAll(part, "\\\n", ""), -1) {
		patterns := strings.Fields(line[2])
		if slices.ContainsFunc(patterns, func(word string) bool { return word[0] != '.' }) {
			continue
		}
		for _, pattern := range patterns {
			all = append(all, selection{path.Clean(line[1]), pattern})
		}
	}
	return all
}

// hasTests reports whether go test runs a function of the file without the flag -bench.
func hasTests(file *ast.File) bool {
	isTest := regexp.MustCompile(`^(Test|Fuzz|Example)`)
	return slices.ContainsFunc(file.Decls, func(decl ast.Decl) bool {
		f, ok := decl.(*ast.FuncDecl)
		return ok && f.Recv == nil && f.Name.Name != "TestMain" && isTest.MatchString(f.Name.Name)
	})
}

// TestEachTestHasAPart checks that ".ci/run all" runs each test of each module, and that the contributors' page names each part.
func TestEachTestHasAPart(t *testing.T) {
	root := os.DirFS("../../../..")
	read := func(name string) string {
		text, err := fs.ReadFile(root, name)
		if err != nil {
			t.Fatal(err)
		}
		return strings.ReplaceAll(string(text), "\r\n", "\n")
	}
	var selections []selection
	parts, _ := fs.Glob(root, ".ci/parts/*")
	for _, name := range parts {
		selections = append(selections, selectionsOf(read(name))...)
		if !strings.Contains(read("CONTRIBUTING.md"), "\n| `"+path.Base(name)+"` |") {
			t.Errorf("the table of parts in CONTRIBUTING.md lacks %s", path.Base(name))
		}
	}
	linux := build.Default
	linux.GOOS = "linux"
	linux.GOARCH = "amd64"
	linux.BuildTags = []string{"slow"}
	for name, file := range sources(t, func(name string) bool { return strings.HasSuffix(name, "_test.go") }) {
		if !hasTests(file) {
			continue
		}
		if !slices.ContainsFunc(selections, func(s selection) bool { return s.has(root, path.Dir(name)) }) {
			t.Errorf(`no part runs all tests of %s: add its folder to a line "tests all" in .ci/parts`, name)
		}
		if isBuilt, err := linux.MatchFile(path.Join("../../../..", path.Dir(name)), path.Base(name)); err != nil || !isBuilt {
			t.Errorf(`no part compiles %s, because they run on Linux with only the build tag "slow" (error: %v)`, name, err)
		}
	}
}
