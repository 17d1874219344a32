// Command platforms checks that all packages of this module compile for other platforms, with their tests. It reads their
// types from the source, which takes seconds, because nothing is compiled. The arguments are those of "go list".
package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// platforms are the systems that programs with this module are built for. Each one has GOOS and GOARCH. Those with 32
// bits find constants and sizes that need 64 bits.
var platforms = []string{"linux/386", "linux/arm", "windows/amd64", "darwin/arm64", "freebsd/amd64"}

func main() {
	patterns := os.Args[1:]
	if len(patterns) == 0 {
		patterns = []string{"./..."}
	}
	failed := false
	for _, platform := range platforms {
		if err := check(platform, patterns); err != nil {
			fmt.Fprintf(os.Stderr, "%s:\n%v\n", platform, err)
			failed = true
		}
	}
	if failed {
		os.Exit(1)
	}
}

// listed is a package in the output of "go list".
type listed struct {
	ImportPath, Dir string
	GoFiles         []string
	ImportMap       map[string]string
	DepOnly         bool
	Error           *struct{ Err string }
}

// check returns the errors of the packages on one platform.
func check(platform string, patterns []string) error {
	system, arch, _ := strings.Cut(platform, "/")
	args := append([]string{"list", "-e", "-deps", "-test", "-json=ImportPath,Dir,GoFiles,ImportMap,DepOnly,Error"}, patterns...)
	list := exec.Command("go", args...)
	list.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+arch, "CGO_ENABLED=0")
	list.Stderr = os.Stderr
	out, err := list.Output()
	if err != nil {
		return fmt.Errorf("go list: %w", err)
	}
	checked := packages{"unsafe": types.Unsafe}
	var all []error
	// The list begins with packages that import no others.
	for decoder := json.NewDecoder(strings.NewReader(string(out))); ; {
		var p listed
		if err := decoder.Decode(&p); errors.Is(err, io.EOF) {
			return errors.Join(all...)
		} else if err != nil {
			return fmt.Errorf("read the output of go list: %w", err)
		}
		if p.Error != nil {
			all = append(all, errors.New(p.Error.Err))
		} else if p.ImportPath != "unsafe" && !strings.HasSuffix(p.ImportPath, ".test") { // the go command writes those
			all = append(all, checked.add(p, arch)...)
		}
	}
}

// packages has the types of the packages by import path.
type packages map[string]*types.Package

// add reads a package. It reports errors in functions only for the packages that were asked for.
func (ps packages) add(p listed, arch string) (errs []error) {
	files := token.NewFileSet()
	var parsed []*ast.File
	for _, name := range p.GoFiles {
		f, err := parser.ParseFile(files, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return []error{err}
		}
		parsed = append(parsed, f)
	}
	config := types.Config{Sizes: types.SizesFor("gc", arch), IgnoreFuncBodies: p.DepOnly, FakeImportC: true,
		Error: func(err error) { errs = append(errs, err) }, Importer: importer{ps, p.ImportMap}}
	ps[p.ImportPath], _ = config.Check(p.ImportPath, files, parsed, nil) // Error gets all errors
	return errs
}

// importer finds the imports of one package.
type importer struct {
	packages
	renamed map[string]string
}

// Import implements types.Importer.
func (i importer) Import(path string) (*types.Package, error) {
	if vendored, ok := i.renamed[path]; ok {
		path = vendored
	}
	if p := i.packages[path]; p != nil {
		return p, nil
	}
	return nil, fmt.Errorf("the package %s was not read", path)
}
