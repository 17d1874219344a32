// Command aliases checks the internal types that public packages show. apidiff ignores internal packages, so it does not see
// that cajun.Kind, an alias of such a type, has lost a field. .ci/compatible runs both.
//
//	aliases <folder of a release> <folder of the present code> <public package>...
//
// It prints a line for each field or method of such a type that was removed or changed since the release. It also prints each
// internal type that a public signature needs and that has no public alias, because a program cannot name it.
package main

import (
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) < 4 {
		fmt.Fprintln(os.Stderr, "usage: aliases <folder of a release> <folder of the present code> <public package>...")
		os.Exit(2)
	}
	found, err := check(os.Args[1], os.Args[2], os.Args[3:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "aliases:", err)
		os.Exit(1)
	}
	for _, line := range found {
		fmt.Println(line)
	}
}

// check returns the findings for the packages in these folders of a module.
func check(release, present string, folders []string) ([]string, error) {
	now, err := load(present, folders)
	if err != nil {
		return nil, err
	}
	// Only packages that show internal types are compiled in the release.
	shown := slices.DeleteFunc(slices.Clone(folders), func(folder string) bool { return len(internalTypes(now[folder])) == 0 })
	old, err := load(release, shown)
	if err != nil {
		return nil, err
	}
	c := comparison{seen: make(map[[2]types.Type]bool)}
	for _, folder := range slices.Sorted(maps.Keys(old)) {
		for _, before := range exported(old[folder]) {
			if after, ok := now[folder].Scope().Lookup(before.Name()).(*types.TypeName); ok {
				c.compare(prefix(folder, now[folder])+before.Name(), before.Type(), after.Type())
			}
		}
	}
	return append(c.found, unnamed(now)...), nil
}

// prefix begins the names of a package in the output, as in the lines of .ci/compatible.
func prefix(folder string, p *types.Package) string {
	if folder == "." {
		return p.Name() + "."
	}
	return folder + "."
}

// load compiles the packages of a module, and returns them by their folders. It leaves out folders without Go files, and other
// modules.
func load(module string, folders []string) (map[string]*types.Package, error) {
	folders = slices.DeleteFunc(slices.Clone(folders), func(folder string) bool {
		files, _ := filepath.Glob(filepath.Join(module, folder, "*.go"))
		_, missing := os.Stat(filepath.Join(module, folder, "go.mod"))
		return len(files) == 0 || (folder != "." && missing == nil)
	})
	if len(folders) == 0 {
		return nil, nil
	}
	cmd := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}}\t{{.Export}}\t{{if not .DepOnly}}{{.Module.Path}}{{end}}")
	for _, folder := range folders {
		cmd.Args = append(cmd.Args, "./"+folder)
	}
	cmd.Dir = module
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go list in %s: %w", module, err)
	}
	files := make(map[string]string)
	root := ""
	for line := range strings.Lines(string(out)) {
		fields := strings.Split(strings.TrimSuffix(line, "\n"), "\t")
		files[fields[0]], root = fields[1], max(root, fields[2])
	}
	compiled := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) { return os.Open(files[path]) })
	packages := make(map[string]*types.Package)
	for _, folder := range folders {
		if packages[folder], err = compiled.Import(strings.TrimSuffix(root+"/"+folder, "/.")); err != nil {
			return nil, err
		}
	}
	return packages, nil
}

// exported returns the exported declarations of a package, which may be nil.
func exported(p *types.Package) (all []types.Object) {
	if p == nil {
		return nil
	}
	for _, name := range p.Scope().Names() {
		if token.IsExported(name) {
			all = append(all, p.Scope().Lookup(name))
		}
	}
	return all
}
