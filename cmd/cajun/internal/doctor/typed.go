package doctor

import (
	"context"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gittree"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// This file gives the project's code its types. That compiles the project, so only checks that need types use it.

// typedCode is the code that the project's authors wrote, with types as far as it compiles.
type typedCode struct {
	set   *token.FileSet
	info  *types.Info
	files []*ast.File
	// functions and globals have the declarations of all packages by their full names. Objects cannot be the keys, because a package
	// has other objects where it is imported.
	functions map[string]*ast.FuncDecl
	globals   map[string]ast.Expr
}

// compiledCode has some packages and all that they import, as far as they compile.
type compiledCode struct {
	types.Importer
	packages []gocmd.Package
}

// compile compiles the packages with a pattern in a module.
func compile(ctx context.Context, dir, pattern string) (*compiledCode, error) {
	packages, err := gocmd.List(ctx, dir, gocmd.Offline, "-export", "-deps", pattern)
	if err != nil {
		return nil, err
	}

	exports := map[string]string{}
	for _, listed := range packages {
		exports[listed.ImportPath] = listed.Export
	}
	openExport := func(importPath string) (io.ReadCloser, error) { return os.Open(exports[importPath]) }
	code := &compiledCode{importer.ForCompiler(token.NewFileSet(), "gc", openExport), packages}

	// The export data of another version of Go cannot be read. Then no check would find anything.
	if _, err := code.Import("context"); err != nil && exports["context"] != "" {
		return nil, fmt.Errorf("cajun was built with an older Go than the project uses: %w", err)
	}
	return code, nil
}

// loadTypes checks the types of all packages in the module. Errors in the code are left to the compiler.
func loadTypes(p *project) (*typedCode, error) {
	compiled, err := p.compiled()
	if err != nil {
		return nil, err
	}

	c := &typedCode{set: token.NewFileSet(), functions: map[string]*ast.FuncDecl{}, globals: map[string]ast.Expr{}}
	c.info = &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Defs: map[*ast.Ident]types.Object{}, Uses: map[*ast.Ident]types.Object{}}
	config := types.Config{Importer: compiled, FakeImportC: true, Error: func(error) {}}

	written := map[string]bool{}
	for _, f := range slices.Concat(p.code, p.otherCode) {
		written[path.Dir(f.path)] = true
	}
	for _, listed := range compiled.packages {
		dir, err := gittree.RealPath(listed.Dir)
		if err != nil || listed.Dir == "" || !written[p.tree.Relative(dir)] {
			continue
		}

		files := c.parse(dir, p.tree.Relative(dir), listed.GoFiles)
		config.Check(listed.ImportPath, c.set, files, c.info)
		for _, file := range files {
			c.add(file)
		}
	}
	return c, nil
}

// parse parses the files of a package in a folder. Positions begin with the folder's path in the project.
func (c *typedCode) parse(dir, inProject string, names []string) (files []*ast.File) {
	for _, name := range names {
		content, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			continue
		}
		file, err := parser.ParseFile(c.set, path.Join(inProject, name), content, parser.ParseComments)
		if err == nil {
			files = append(files, file)
		}
	}
	return files
}

// add records the declarations of a checked file, unless it is generated.
func (c *typedCode) add(file *ast.File) {
	if ast.IsGenerated(file) {
		return
	}
	c.files = append(c.files, file)

	for _, d := range file.Decls {
		switch d := d.(type) {
		case *ast.FuncDecl:
			if function, ok := c.info.Defs[d.Name].(*types.Func); ok && d.Body != nil {
				c.functions[function.FullName()] = d
			}
		case *ast.GenDecl:
			for _, spec := range d.Specs {
				c.addGlobals(spec)
			}
		}
	}
}

func (c *typedCode) addGlobals(spec ast.Spec) {
	variables, ok := spec.(*ast.ValueSpec)
	if !ok || len(variables.Names) != len(variables.Values) {
		return
	}
	for i, name := range variables.Names {
		c.globals[qualified(c.info.Defs[name])] = variables.Values[i]
	}
}

// object returns what a name or a selector refers to, or nil.
func (c *typedCode) object(e ast.Expr) types.Object {
	switch e := ast.Unparen(generic(e)).(type) {
	case *ast.Ident:
		return c.info.Uses[e]
	case *ast.SelectorExpr:
		return c.info.Uses[e.Sel]
	}
	return nil
}

// callee returns the function or the method that a call names, or nil.
func (c *typedCode) callee(call *ast.CallExpr) *types.Func {
	function, ok := c.object(call.Fun).(*types.Func)
	if !ok || function.Pkg() == nil {
		return nil
	}
	return function.Origin()
}

func (c *typedCode) at(n ast.Node) string { return c.set.PositionFor(n.Pos(), false).String() }

// qualified returns the import path and the name of a member of a package, such as "io.EOF". It returns "" for other objects.
func qualified(object types.Object) string {
	if object == nil || object.Pkg() == nil || object.Pkg().Scope().Lookup(object.Name()) != object {
		return ""
	}
	return object.Pkg().Path() + "." + object.Name()
}

// namedType returns the declaration of the type T for T, *T and T[X], or nil.
func namedType(t types.Type) *types.TypeName {
	if pointer, ok := types.Unalias(t).(*types.Pointer); ok {
		t = pointer.Elem()
	}
	named, ok := types.Unalias(t).(*types.Named)
	if !ok || named.Obj().Pkg() == nil {
		return nil
	}
	return named.Obj()
}

// typeName returns the import path and the name of the type T for T, *T and T[X], or "".
func typeName(t types.Type) string {
	name := namedType(t)
	if name == nil {
		return ""
	}
	return name.Pkg().Path() + "." + name.Name()
}

// receiverOf returns the type of which a function is a method, or nil.
func receiverOf(function *types.Func) *types.TypeName {
	if function.Signature().Recv() == nil {
		return nil
	}
	return namedType(function.Signature().Recv().Type())
}

// hasParameter reports whether an object is a function with a parameter of a named type, or with a list of them.
func hasParameter(object types.Object, name string) bool {
	function, ok := object.(*types.Func)
	if !ok {
		return false
	}
	for parameter := range function.Signature().Params().Variables() {
		t := parameter.Type()
		if list, ok := t.(*types.Slice); ok {
			t = list.Elem()
		}
		if typeName(t) == name {
			return true
		}
	}
	return false
}

// returnsOf returns the return statements of a function, without those of the function literals in it.
func returnsOf(body *ast.BlockStmt) (all []*ast.ReturnStmt) {
	ast.Inspect(body, func(n ast.Node) bool {
		if statement, ok := n.(*ast.ReturnStmt); ok {
			all = append(all, statement)
		}
		_, isLiteral := n.(*ast.FuncLit)
		return !isLiteral
	})
	return all
}
