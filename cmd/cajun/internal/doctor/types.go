package doctor

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"
)

// maxTypeDepth ends the search for a type, because declarations can refer to each other in code that does not compile.
const maxTypeDepth = 32

// typeFinder finds the types of expressions from the project's declarations, with its generated code. It knows no other modules.
//
// Package go/types knows the result of a step only from the compiled imports. It would miss findings in a project that does not build yet.
type typeFinder struct {
	project *project
	parsed  map[string][]codeFile // by folder
}

// typeLiteral is a map, list, channel, struct or function type, with the file that declares it. Its syntax is nil for other and unknown types.
type typeLiteral struct {
	file   codeFile
	syntax ast.Expr
}

// files returns the files of a package. It parses them at the first use.
func (t typeFinder) files(folder string) []codeFile {
	if _, ok := t.parsed[folder]; !ok {
		sources := slices.Concat(t.project.code, t.project.otherCode)
		for _, g := range t.project.generated {
			sources = append(sources, goFile{g.path, g.text})
		}
		t.parsed[folder] = parseWithGenerated(slices.DeleteFunc(sources, func(f goFile) bool { return path.Dir(f.path) != folder }))
	}
	return t.parsed[folder]
}

// imported returns the files of the project's package that has this name in a file.
func (t typeFinder) imported(f codeFile, name string) []codeFile {
	for _, spec := range f.syntax.Imports {
		imported, _ := text(spec.Path)
		folder, ok := strings.CutPrefix(imported+"/", t.project.module.Module.Path+"/")
		if !ok || (spec.Name != nil && spec.Name.Name != name) {
			continue
		}
		if files := t.files(path.Clean(folder)); len(files) > 0 && (spec.Name != nil || files[0].syntax.Name.Name == name) {
			return files
		}
	}
	return nil
}

// of returns the underlying type of a value or a type, without pointers. For a call, that is the type of its first result.
func (t typeFinder) of(f codeFile, e ast.Expr, depth int) typeLiteral {
	depth++
	if depth > maxTypeDepth {
		return typeLiteral{}
	}
	switch e := ast.Unparen(e).(type) {
	case *ast.MapType, *ast.ArrayType, *ast.ChanType, *ast.StructType, *ast.FuncType:
		return typeLiteral{f, e}
	case *ast.FuncLit:
		return typeLiteral{f, e.Type}
	case *ast.CompositeLit:
		return t.of(f, e.Type, depth)
	case *ast.StarExpr:
		return t.of(f, e.X, depth)
	case *ast.UnaryExpr:
		if e.Op == token.AND {
			return t.of(f, e.X, depth)
		}
	case *ast.IndexExpr:
		return t.ofElement(t.of(f, e.X, depth), depth)
	case *ast.CallExpr:
		return t.ofCall(f, e, depth)
	case *ast.Ident:
		if e.Obj != nil {
			return t.ofDeclared(f, e.Obj.Decl, e.Name, depth)
		}
		return t.ofGlobal(t.files(path.Dir(f.path)), e.Name, depth)
	case *ast.SelectorExpr:
		if name, ok := e.X.(*ast.Ident); ok && name.Obj == nil {
			if files := t.imported(f, name.Name); files != nil {
				return t.ofGlobal(files, e.Sel.Name, depth)
			}
		}
		return t.ofMember(t.of(f, e.X, depth), e.Sel.Name, depth)
	}
	return typeLiteral{}
}

func (t typeFinder) ofGlobal(files []codeFile, name string, depth int) typeLiteral {
	for _, f := range files {
		if object := f.syntax.Scope.Lookup(name); object != nil {
			return t.ofDeclared(f, object.Decl, name, depth)
		}
	}
	return typeLiteral{}
}

func (t typeFinder) ofDeclared(f codeFile, declaration any, name string, depth int) typeLiteral {
	var e ast.Expr
	switch d := declaration.(type) {
	case *ast.Field:
		e = d.Type
	case *ast.TypeSpec:
		e = d.Type
	case *ast.FuncDecl:
		e = d.Type
	case *ast.ValueSpec:
		i := slices.IndexFunc(d.Names, func(n *ast.Ident) bool { return n.Name == name })
		e = d.Type
		if e == nil && i >= 0 && i < len(d.Values) {
			e = d.Values[i]
		}
	case *ast.AssignStmt:
		i := slices.IndexFunc(d.Lhs, func(e ast.Expr) bool { return dotted(e) == name })
		if loop, ok := d.Rhs[0].(*ast.UnaryExpr); ok && loop.Op == token.RANGE && i == 1 {
			return t.ofElement(t.of(f, loop.X, depth), depth)
		} else if i >= 0 && i < len(d.Rhs) {
			e = d.Rhs[i]
		}
	}
	return t.of(f, e, depth)
}

func (t typeFinder) ofElement(container typeLiteral, depth int) typeLiteral {
	switch c := container.syntax.(type) {
	case *ast.MapType:
		return t.of(container.file, c.Value, depth)
	case *ast.ArrayType:
		return t.of(container.file, c.Elt, depth)
	}
	return typeLiteral{}
}

func (t typeFinder) ofCall(f codeFile, call *ast.CallExpr, depth int) typeLiteral {
	called := call.Fun
	if len(call.Args) > 0 && (dotted(called) == "make" || f.member(called) == "maps.Clone") {
		return t.of(f, call.Args[0], depth)
	}
	if s, ok := f.step(call, nil); ok && len(call.Args) > 2 { // a step returns the result of its function
		called = call.Args[2]
		if s.kind == "Wait" {
			called = call.Args[len(call.Args)-1]
		}
	}
	found := t.of(f, called, depth)
	if signature, ok := found.syntax.(*ast.FuncType); ok && signature.Results.NumFields() > 0 {
		return t.of(found.file, signature.Results.List[0].Type, depth)
	}
	return typeLiteral{}
}

// ofMember returns the type of a field or a method of a struct.
func (t typeFinder) ofMember(parent typeLiteral, name string, depth int) typeLiteral {
	s, ok := parent.syntax.(*ast.StructType)
	if !ok {
		return typeLiteral{}
	}
	for _, field := range s.Fields.List {
		if slices.ContainsFunc(field.Names, func(n *ast.Ident) bool { return n.Name == name }) {
			return t.of(parent.file, field.Type, depth)
		}
	}
	for _, f := range t.files(path.Dir(parent.file.path)) {
		for _, d := range f.syntax.Decls {
			if d, ok := d.(*ast.FuncDecl); ok && d.Name.Name == name && d.Recv.NumFields() == 1 {
				// A file can be parsed twice, so only the position identifies a type.
				if r := t.of(f, d.Recv.List[0].Type, depth); r.syntax != nil && r.file.at(r.syntax) == parent.file.at(s) {
					return typeLiteral{f, d.Type}
				}
			}
		}
	}
	return typeLiteral{}
}
