package schemas

import (
	"context"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// This file finds the actors in the packages that a module links. Generated code is the same for hosts and for callers, so a kind
// that the module only calls is among them.

// linked is what a module imports, directly or through other packages.
type linked struct {
	// isVersioned has each package that was found. The value is true if a version in go.mod decides its content.
	isVersioned map[string]bool
	// localModules has the paths of the modules whose content no version decides.
	localModules map[string]bool
	// withActors has the packages with code of protoc-gen-cajun, without Cajun's internal ones.
	withActors []string
}

// indexLinked indexes the actors that the module links, and returns their code. It records a failure for a package that it cannot
// read, because that may have actors.
func (r *reader) indexLinked(ctx context.Context) (actors []*code) {
	r.linked = linked{isVersioned: map[string]bool{}, localModules: map[string]bool{packageOf(r.Tree.Module): true}}

	packages, err := r.listLinked(ctx)
	if err != nil {
		r.fail(fmt.Errorf("the packages that the module imports may have actors, but the go command cannot list them: %w", err))
	}
	for _, p := range packages {
		err := r.indexPackage(p)
		if err != nil && !r.isUncommitted(p.ImportPath) {
			r.fail(fmt.Errorf("the module imports the package %s, which may have actors: generate, check out or download its code, "+
				"because %w", p.ImportPath, err))
		}
	}

	// A revision can lack the file that imports a package, because git ignores it.
	wanted := r.linked.withActors
	if r.present != nil {
		r.index.addPackages(ctx, r.present.linked.withActors)
		wanted = slices.Concat(wanted, r.present.linked.withActors)
	}

	for _, c := range r.index.shadowed {
		if slices.Contains(wanted, c.goPackage) {
			r.fail(fmt.Errorf("the folders %s and %s both have actors of a file %s, so only one of them could be compared: "+
				"delete the one that is left over, or give their proto files different paths",
				r.Tree.Relative(filepath.Dir(r.index.actors[c.Source].path)), r.Tree.Relative(filepath.Dir(c.path)), c.Source))
		}
	}

	for _, name := range slices.Sorted(maps.Keys(r.index.actors)) {
		if c := r.index.actors[name]; slices.Contains(wanted, c.goPackage) {
			actors = append(actors, c)
		}
	}
	return actors
}

// ignoredFile matches the build constraint of a file that is part of no package.
var ignoredFile = regexp.MustCompile(`(?m)^//go:build ignore\b`)

// listLinked lists all that the module's own files import. Like go mod tidy, it takes the files of all build tags and systems.
func (r *reader) listLinked(ctx context.Context) ([]gocmd.Package, error) {
	var imports []string
	for _, file := range r.Tree.files(r.Tree.Module, sameModule, ".go") {
		if isGenerated(file) || strings.HasSuffix(file, "_test.go") {
			continue
		}
		content, _ := os.ReadFile(file) // the compiler cannot use an unreadable file either
		if !ignoredFile.Match(content) {
			imports = append(imports, importsOf(string(content))...)
		}
	}
	if len(imports) == 0 {
		return nil, nil
	}

	slices.Sort(imports)
	args := append([]string{"-deps", "--"}, slices.Compact(imports)...)
	return gocmd.List(ctx, r.Tree.Module, r.index.network, args...)
}

// indexPackage records a linked package, and indexes it if it has actors.
func (r *reader) indexPackage(p gocmd.Package) error {
	if p.Dir == "" && p.Error != nil {
		return r.index.addPackage(p)
	}

	r.linked.isVersioned[p.ImportPath] = p.IsVersioned()
	if p.Module != nil && !p.IsVersioned() {
		r.linked.localModules[p.Module.Path] = true
	}

	isInternal := generate.Below(p.ImportPath, gocmd.Cajun+"/internal")
	if isInternal || !slices.ContainsFunc(p.GoFiles, isActorCode) {
		return nil
	}
	r.linked.withActors = append(r.linked.withActors, p.ImportPath)
	return r.index.addPackage(p)
}

// isUncommitted reports whether a revision may lack a Go package, because git ignores it or it is outside of the repository. Its
// proto files then take over, or checkUnrecorded fails.
func (r *reader) isUncommitted(goPackage string) bool {
	if r.present == nil {
		return false
	}
	isVersioned, isKnown := r.present.linked.isVersioned[goPackage]
	if isKnown {
		return !isVersioned
	}

	for module := range r.present.linked.localModules {
		if generate.Below(goPackage, module) {
			return true
		}
	}
	return false
}
