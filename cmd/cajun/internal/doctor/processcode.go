package doctor

import (
	"go/ast"
	"path"
	"slices"
	"strings"
)

// This file follows the functions that some code names, to find out whether it begins a step.

// processCode has the functions of a project.
type processCode struct {
	module    string
	functions map[*ast.FuncDecl]*codeFunction
	// named has the functions and methods by their folder and name.
	named map[[2]string][]*codeFunction
}

// codeFunction is a function or a method of the project.
type codeFunction struct {
	*ast.FuncDecl
	file codeFile
}

func newProcessCode(p *project, files []codeFile) *processCode {
	c := &processCode{module: p.module.Module.Path, functions: map[*ast.FuncDecl]*codeFunction{}, named: map[[2]string][]*codeFunction{}}
	for _, f := range files {
		for _, d := range f.syntax.Decls {
			if d, ok := d.(*ast.FuncDecl); ok && d.Body != nil {
				function := &codeFunction{FuncDecl: d, file: f}
				name := [2]string{path.Dir(f.path), d.Name.Name}
				c.functions[d] = function
				c.named[name] = append(c.named[name], function)
			}
		}
	}
	return c
}

func (f *codeFunction) takesProcess() bool { return f.file.isInProcess([]ast.Node{f.FuncDecl}) }

// referredTo returns the function of the project that a node in a function names. It returns nil if there is none, or more than one.
func (c *processCode) referredTo(in *codeFunction, n ast.Node, above []ast.Node) *codeFunction {
	folder := path.Dir(in.file.path)
	var name string
	fits := func(f *codeFunction) bool { return f.Recv == nil }

	switch n := n.(type) {
	case *ast.Ident:
		isLocal := n.Obj != nil && n.Obj.Kind != ast.Fun
		if isLocal || n == in.Name || isSelected(n, above) {
			return nil
		}
		name = n.Name
	case *ast.SelectorExpr:
		name = n.Sel.Name
		x, _ := n.X.(*ast.Ident)
		switch {
		case x != nil && x.Obj == nil && in.file.imports[x.Name] != "":
			folder = path.Clean(strings.TrimPrefix(in.file.imports[x.Name]+"/", c.module+"/"))
		case x != nil && x.Obj != nil && in.Recv != nil && contains(in.Recv, x.Obj.Pos()):
			fits = func(f *codeFunction) bool { return f.receiver() == in.receiver() }
		case in.file.getsProcess(n, above):
			// Without the type of x, only the process shows that this is not a method of another package, such as that of a Pid.
			fits = func(f *codeFunction) bool { return f.Recv != nil && f.takesProcess() }
		default:
			return nil
		}
	default:
		return nil
	}

	found := slices.DeleteFunc(slices.Clone(c.named[[2]string{folder, name}]), func(f *codeFunction) bool { return !fits(f) })
	if len(found) != 1 {
		return nil
	}
	return found[0]
}

// getsProcess reports whether a function is called here, with a process among its arguments.
func (f codeFile) getsProcess(function ast.Node, above []ast.Node) bool {
	call := callOf(function, above)
	return call != nil && slices.ContainsFunc(call.Args, func(e ast.Expr) bool { return f.isVariableOfProcess(withoutOptions(e)) })
}

// isSelected reports whether a name follows a dot.
func isSelected(name *ast.Ident, above []ast.Node) bool {
	if len(above) == 0 {
		return false
	}
	selector, ok := above[len(above)-1].(*ast.SelectorExpr)
	return ok && selector.Sel == name
}

// receiver returns the name of a method's type, or "" for a function.
func (f *codeFunction) receiver() string {
	if f.Recv.NumFields() == 0 {
		return ""
	}
	return dotted(generic(pointee(f.Recv.List[0].Type)))
}

// functionAt returns the declared function that has a node, or nil.
func (c *processCode) functionAt(f codeFile, n ast.Node) *codeFunction {
	for _, d := range f.syntax.Decls {
		if d, ok := d.(*ast.FuncDecl); ok && contains(d, n.Pos()) {
			return c.functions[d]
		}
	}
	return nil
}

// beginsStep reports whether some code in a function begins a step, itself or in a function that it names. A function that takes a process
// counts only where it is called: as a branch, a compensation or a handler, it runs later, with a Process of its own.
// seen has the code that was searched already.
func (c *processCode) beginsStep(in *codeFunction, code ast.Node, seen map[ast.Node]bool) (begins bool) {
	if seen[code] {
		return false
	}
	seen[code] = true

	ast.PreorderStack(code, nil, func(n ast.Node, above []ast.Node) bool {
		if begins {
			return false
		}
		isCalled := callOf(n, above) != nil
		if other := c.referredTo(in, n, above); other != nil && (isCalled || !other.takesProcess()) {
			begins = c.beginsStep(other, other.Body, seen)
		}

		switch n := n.(type) {
		case *ast.CallExpr:
			_, begins = in.file.step(n, nil)
		case *ast.Ident:
			signature, body := function(n)
			isClosure := body != nil && n.Obj.Kind == ast.Var
			if isClosure && (isCalled || !in.file.isInProcess([]ast.Node{&ast.FuncLit{Type: signature}})) {
				begins = c.beginsStep(in, body, seen)
			}
		case *ast.FuncLit:
			return isCalled || !in.file.isInProcess([]ast.Node{n})
		}
		return true
	})
	return begins
}

// callOf returns the call of a function, or nil if the code only names it.
func callOf(function ast.Node, above []ast.Node) *ast.CallExpr {
	for _, parent := range slices.Backward(above) {
		switch parent := parent.(type) {
		case *ast.CallExpr:
			if generic(parent.Fun) == function {
				return parent
			}
			return nil
		case *ast.IndexExpr, *ast.IndexListExpr, *ast.ParenExpr:
		default:
			return nil
		}
	}
	return nil
}
