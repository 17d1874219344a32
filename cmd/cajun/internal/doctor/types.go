package doctor

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path"
	"slices"
	"strings"
)

// typeFinder finds the types of expressions, also in a project that does not build yet. It checks the project's packages from their
// sources when they are first needed, and takes all others from their compiled code.
type typeFinder struct {
	project *project
	set     *token.FileSet
	// imported has the project's packages by their import paths. One that is being checked is nil.
	imported map[string]*types.Package
	// types has those of the expressions in each folder.
	types map[string]map[span]types.Type
}

// span identifies an expression, because the checks parse the files on their own.
type span struct {
	file       string
	start, end int
}

func spanOf(set *token.FileSet, e ast.Expr) span {
	file := set.File(e.Pos())
	return span{file.Name(), file.Offset(e.Pos()), file.Offset(e.End())}
}

func newTypeFinder(p *project) typeFinder {
	return typeFinder{p, token.NewFileSet(), map[string]*types.Package{}, map[string]map[span]types.Type{}}
}

// of returns the underlying type of an expression, or nil if it is unknown.
func (t typeFinder) of(f codeFile, e ast.Expr) types.Type {
	folder := path.Dir(f.path)
	if t.types[folder] == nil {
		info := &types.Info{Types: map[ast.Expr]types.TypeAndValue{}}
		t.check(folder, info)
		t.types[folder] = map[span]types.Type{}
		for e, found := range info.Types {
			if e.Pos().IsValid() && found.Type != nil {
				t.types[folder][spanOf(t.set, e)] = found.Type.Underlying()
			}
		}
	}
	return t.types[folder][spanOf(f.set, e)]
}

// check returns the package in a folder, or nil if there is none. Without info, it reads only the declarations. Errors in the code are
// left to the compiler.
func (t typeFinder) check(folder string, info *types.Info) *types.Package {
	files := t.parse(folder)
	if len(files) == 0 {
		return nil
	}
	config := types.Config{Importer: t, IgnoreFuncBodies: info == nil, FakeImportC: true, Error: func(error) {}}
	checked, _ := config.Check(path.Join(t.project.module.Module.Path, folder), t.set, files, info)
	return checked
}

func (t typeFinder) parse(folder string) (files []*ast.File) {
	sources := slices.Concat(t.project.code, t.project.otherCode)
	for _, g := range t.project.generated {
		sources = append(sources, goFile{g.path, g.text})
	}
	for _, source := range sources {
		if path.Dir(source.path) != folder {
			continue
		}
		if file, err := parser.ParseFile(t.set, source.path, source.text, parser.SkipObjectResolution); err == nil {
			files = append(files, file)
		}
	}
	return files
}

// Import implements types.Importer.
func (t typeFinder) Import(importPath string) (*types.Package, error) {
	folder, isOwn := strings.CutPrefix(importPath+"/", t.project.module.Module.Path+"/")
	if _, isKnown := t.imported[importPath]; isOwn && !isKnown {
		t.imported[importPath] = nil // ends a cycle of imports
		t.imported[importPath] = t.check(path.Clean(folder), nil)
	}
	if own := t.imported[importPath]; own != nil {
		return own, nil
	}

	if t.project.compiled == nil {
		return nil, fmt.Errorf("%s is not compiled", importPath)
	}
	code, err := t.project.compiled()
	if err != nil {
		return nil, err
	}
	return code.Import(importPath)
}
