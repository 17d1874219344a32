package doctor

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

// checkReaders finds steps that use up a reader, or the body of a request, that their process has made.
func checkReaders(f codeFile, steps []step) (hints []Finding) {
	for _, s := range steps {
		if s.kind != "Step" || s.body == nil {
			continue
		}
		for _, name := range consumed(s.body) {
			made, ok := lastValue(s.path[0], name).(*ast.CallExpr)
			if ok && !contains(s.body, made.Pos()) && f.makesReader(made) && !rewinds(s.body, name) {
				hints = append(hints, Finding{
					f.at(name),
					fmt.Sprintf("hint: reads %s in a step, but makes it outside (line %d): a retry can find it empty, "+
						"because an earlier attempt has read it", name.Name, f.line(made)),
					"make the reader or the request inside of the step",
				})
				break
			}
		}
	}
	return hints
}

// consumed returns the variables that a function passes on or reads from.
func consumed(body *ast.BlockStmt) (names []*ast.Ident) {
	for n := range ast.Preorder(body) {
		var used []ast.Expr
		switch n := n.(type) {
		case *ast.KeyValueExpr:
			used = []ast.Expr{n.Value}
		case *ast.CallExpr:
			called, ok := n.Fun.(*ast.SelectorExpr)
			used = n.Args
			if ok && slices.Contains([]string{"Read", "WriteTo", "WithContext", "Clone"}, called.Sel.Name) {
				used = append([]ast.Expr{called.X}, used...)
			}
		}
		for _, e := range used {
			if name, ok := e.(*ast.Ident); ok && name.Obj != nil {
				names = append(names, name)
			}
		}
	}
	return names
}

// makesReader reports whether a call returns a reader with content, or a request with a body.
func (f codeFile) makesReader(call *ast.CallExpr) bool {
	switch f.member(call.Fun) {
	case "bytes.NewReader", "strings.NewReader", "bufio.NewReader", "os.Open":
		return true
	case "bytes.NewBuffer", "bytes.NewBufferString", "net/http.NewRequest", "net/http.NewRequestWithContext":
		if len(call.Args) == 0 {
			return false
		}
		content := call.Args[len(call.Args)-1]
		value, constant := text(content)
		first := root(content)
		isEmpty := (constant && value == "") || (first != nil && (first.Name == "nil" || first.Name == "make"))
		return !isEmpty && f.member(content) != "net/http.NoBody"
	}
	return false
}

// rewinds reports whether a function may begin a reader or a body anew, or reads it without using it up.
func rewinds(body *ast.BlockStmt, name *ast.Ident) bool {
	for n := range ast.Preorder(body) {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			if slices.Contains([]string{"Seek", "Reset", "GetBody", "NewSectionReader"}, n.Sel.Name) || dotted(n) == "zip.NewReader" {
				return true
			}
		case *ast.AssignStmt:
			if slices.ContainsFunc(n.Lhs, func(e ast.Expr) bool { return isVariable(e, name) || strings.HasSuffix(dotted(e), ".Body") }) {
				return true
			}
		}
	}
	return false
}
