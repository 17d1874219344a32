package doctor

import (
	"context"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"os"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// This file gives the project's code its types. That compiles the project, so only checks that need types use it.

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
