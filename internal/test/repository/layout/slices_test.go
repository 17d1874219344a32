//go:build slow

package layout

import (
	"go/ast"
	"go/build"
	"io/fs"
	"os"
	"os/exec"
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

// selectionsOf returns the packages of which a slice runs all tests. A line with a flag does not count, because -run and -race
// leave out tests.
func selectionsOf(slice string) (all []selection) {
	for _, line := range regexp.MustCompile(`(?m)^(?:spread )?tests all (?:-C (\S+) )?(.*)$`).FindAllStringSubmatch(strings.ReplaceAll(slice, "\\\n", ""), -1) {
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

// scripts returns the texts of the files in .ci that match a pattern, by their paths.
func scripts(t *testing.T, pattern string) map[string]string {
	t.Helper()
	root := os.DirFS("../../../..")
	names, err := fs.Glob(root, pattern)
	if err != nil || len(names) == 0 {
		t.Fatalf("there is no file %s: %v", pattern, err)
	}

	texts := make(map[string]string)
	for _, name := range names {
		text, err := fs.ReadFile(root, name)
		if err != nil {
			t.Fatal(err)
		}
		texts[name] = strings.ReplaceAll(string(text), "\r\n", "\n")
	}
	return texts
}

// isTestFile reports whether a file is only for go test.
func isTestFile(name string) bool { return strings.HasSuffix(name, "_test.go") }

// filesOf returns the files whose changes make a slice due, apart from those of the engine.
func filesOf(t *testing.T, name, slice string) (files []string) {
	t.Helper()
	pathspecs := []string{"internal/test/support"}
	for _, line := range regexp.MustCompile(`(?m)^# Folders: (.*)$`).FindAllStringSubmatch(slice, -1) {
		pathspecs = append(pathspecs, strings.Fields(line[1])...)
	}
	if len(pathspecs) == 1 {
		t.Errorf(`%s has no line "# Folders:"`, name)
	}
	pathspecs = slices.DeleteFunc(pathspecs, func(word string) bool { return word == "engine" })

	list := exec.Command("git", append([]string{"ls-files", "--cached", "--others", "--error-unmatch", "--"}, pathspecs...)...)
	list.Dir = "../../../.."
	out, err := list.CombinedOutput()
	if err != nil {
		t.Fatalf("the folders of %s: %v\n%s", name, err, regexp.MustCompile(`(?m)^error: .*`).Find(out))
	}
	return strings.Fields(string(out))
}

// TestSelectedTestsExist checks the names of tests in the scripts, because go test passes if -run selects nothing.
func TestSelectedTestsExist(t *testing.T) {
	var tests []string
	for _, file := range sources(t, isTestFile) {
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok {
				tests = append(tests, f.Name.Name)
			}
		}
	}
	for _, pattern := range []string{".ci/gate", ".ci/functions", ".ci/slices/*"} {
		for name, text := range scripts(t, pattern) {
			for _, prefix := range regexp.MustCompile(`\bTest[A-Z]\w*`).FindAllString(text, -1) {
				if !slices.ContainsFunc(tests, func(test string) bool { return strings.HasPrefix(test, prefix) }) {
					t.Errorf("%s selects %s, but the name of no test begins with that", name, prefix)
				}
			}
		}
	}
}

// TestEachTestHasASlice checks that a slice runs each test of each module, and that a change of the test makes this slice due.
func TestEachTestHasASlice(t *testing.T) {
	root := os.DirFS("../../../..")
	files := sources(t, isTestFile)
	hasSlice := make(map[string]bool)
	for name, slice := range scripts(t, ".ci/slices/*") {
		selections := selectionsOf(slice)
		for _, file := range filesOf(t, name, slice) {
			if isTestFile(file) && slices.ContainsFunc(selections, func(s selection) bool { return s.has(root, path.Dir(file)) }) {
				hasSlice[file] = true
			}
		}
	}

	linux := build.Default
	linux.GOOS = "linux"
	linux.GOARCH = "amd64"
	linux.BuildTags = []string{"slow"}
	for name, file := range files {
		if !hasTests(file) {
			continue
		}
		if !hasSlice[name] {
			t.Errorf(`no slice runs all tests of %s: add its folder to the lines "tests all" and "# Folders:" of a file in .ci/slices`, name)
		}
		if isBuilt, err := linux.MatchFile(path.Join("../../../..", path.Dir(name)), path.Base(name)); err != nil || !isBuilt {
			t.Errorf(`no slice compiles %s, because they run on Linux with only the build tag "slow" (error: %v)`, name, err)
		}
	}
}
