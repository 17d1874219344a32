package doctor

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
	"strings"
)

// errorFlow follows the errors that functions return back to where they are made: through variables, wrapping, and the results of the
// project's own functions. It does not follow parameters, because a function that takes an error often converts it.
type errorFlow struct {
	*typedCode
	// describe returns a text for an expression that makes an error of interest, and "" for others.
	describe func(ast.Expr) string
	// converts reports whether a call reads the code of such an error. The function then knows what it returns.
	converts func(*ast.CallExpr) bool
	// results has the origins of each visited function.
	results map[*ast.FuncDecl][]errorOrigin
}

// errorOrigin is an expression that makes an error.
type errorOrigin struct {
	node ast.Expr
	what string
}

// ofFunction returns the origins of the errors that a function returns.
func (f *errorFlow) ofFunction(d *ast.FuncDecl) []errorOrigin {
	origins, isVisited := f.results[d]
	if isVisited || d.Type.Results.NumFields() == 0 {
		return origins
	}
	f.results[d] = nil // a recursive call adds nothing

	var named *ast.Ident
	if names := d.Type.Results.List[len(d.Type.Results.List)-1].Names; len(names) > 0 {
		named = names[len(names)-1]
	}
	if named != nil && isUsedInDefer(d.Body, named) {
		return nil // the deferred function may convert it
	}

	for _, statement := range returnsOf(d.Body) {
		var result ast.Expr
		switch {
		case len(statement.Results) > 0:
			result = statement.Results[len(statement.Results)-1]
		case named != nil:
			result = &ast.Ident{NamePos: statement.Pos(), Name: named.Name, Obj: named.Obj}
		}
		for _, origin := range f.ofValue(d.Body, result) {
			if !slices.Contains(origins, origin) {
				origins = append(origins, origin)
			}
		}
	}
	f.results[d] = origins
	return origins
}

// isUsedInDefer reports whether a deferred call assigns to a variable or takes its address.
func isUsedInDefer(body *ast.BlockStmt, variable *ast.Ident) bool {
	isIt := func(e ast.Expr) bool { return isVariable(e, variable) }
	found := false
	ast.PreorderStack(body, nil, func(n ast.Node, above []ast.Node) bool {
		isChanged := false
		switch n := n.(type) {
		case *ast.AssignStmt:
			isChanged = slices.ContainsFunc(n.Lhs, isIt)
		case *ast.UnaryExpr:
			isChanged = isIt(n.X)
		}
		found = found || (isChanged && slices.ContainsFunc(above, isDefer))
		return !found
	})
	return found
}

func isDefer(n ast.Node) bool {
	_, ok := n.(*ast.DeferStmt)
	return ok
}

// ofValue returns the origins of an error in a function's body.
func (f *errorFlow) ofValue(body ast.Node, e ast.Expr) []errorOrigin {
	e = ast.Unparen(e)
	if e == nil {
		return nil
	}
	if global := qualified(f.object(e)); global != "" && f.globals[global] != nil {
		return f.ofGlobal(f.globals[global])
	}

	if variable, ok := e.(*ast.Ident); ok && lastValue(body, variable) != nil {
		return f.ofVariable(body, variable)
	}

	call, isCall := e.(*ast.CallExpr)
	if isCall && f.callee(call) != nil {
		if d := f.functions[f.callee(call).FullName()]; d != nil && len(f.ofFunction(d)) > 0 {
			return f.ofFunction(d)
		}
	}
	if what := f.describe(e); what != "" {
		return []errorOrigin{{e, what}}
	}

	var origins []errorOrigin
	if isCall {
		for _, wrapped := range f.wrappedBy(call) {
			origins = append(origins, f.ofValue(body, wrapped)...)
		}
	}
	return origins
}

// ofVariable returns the origins of the values that a local variable can have at one of its uses.
func (f *errorFlow) ofVariable(body ast.Node, use *ast.Ident) (origins []errorOrigin) {
	for _, value := range possibleValues(body, use) {
		if !f.isConverted(body, use, value) {
			origins = append(origins, f.ofValue(body, value)...)
		}
	}
	return origins
}

// ofGlobal returns the origin of a package's variable with this value. It follows nothing, because declarations can form a cycle.
func (f *errorFlow) ofGlobal(value ast.Expr) []errorOrigin {
	what := f.describe(ast.Unparen(value))
	if what == "" {
		return nil
	}
	return []errorOrigin{{value, what}}
}

// isConverted reports whether the code reads the error's code between the assignment of a value and this use of the variable.
func (f *errorFlow) isConverted(body ast.Node, use *ast.Ident, value ast.Expr) bool {
	return slices.ContainsFunc(calls(body), func(call *ast.CallExpr) bool {
		isBetween := value.End() <= call.Pos() && call.End() <= use.Pos()
		return isBetween && len(call.Args) > 0 && isVariable(call.Args[0], use) && f.converts(call)
	})
}

// wrappedBy returns the arguments of a call that its result wraps.
func (f *errorFlow) wrappedBy(call *ast.CallExpr) []ast.Expr {
	function := f.callee(call)
	if function == nil || len(call.Args) == 0 {
		return nil
	}

	switch function.FullName() {
	case "errors.Join":
		return call.Args
	case "fmt.Errorf":
		format := f.info.Types[call.Args[0]].Value
		if format != nil && format.Kind() == constant.String && strings.Contains(constant.StringVal(format), "%w") {
			return slices.DeleteFunc(slices.Clone(call.Args[1:]), func(e ast.Expr) bool { return !f.isError(e) })
		}
	}
	return nil
}

func (f *errorFlow) isError(e ast.Expr) bool {
	t := f.info.TypeOf(e)
	return t != nil && types.Implements(t, types.Universe.Lookup("error").Type().Underlying().(*types.Interface))
}
