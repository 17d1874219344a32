package doctor

import (
	"go/ast"
	"slices"
	"strings"
)

// checkLog finds a handler of a log whose next request does not advance, or whose page has no limit.
func checkLog(m method) (hints []Finding) {
	next := m.nextRequests()
	if len(next) == 0 {
		return nil
	}
	if !slices.ContainsFunc(next, func(e ast.Expr) bool { return !m.equalsRequest(e) }) && !m.mayChangeRequest() {
		hints = append(hints, Finding{
			m.at(next[0]),
			"hint: sets next to the request of this call: a watch stays where it is, and gets the same entries again",
			"let next begin behind the last entry of the reply: see docs/live.md",
		})
	}
	for _, call := range calls(m.Body) {
		if called, ok := call.Fun.(*ast.SelectorExpr); ok && called.Sel.Name == "Collect" && m.isEndless(called.X) {
			hints = append(hints, Finding{
				m.at(called.Sel),
				"hint: collects the entries of a log without a limit: a reader that is far behind gets one huge page, or an error",
				"add Limit(100) before Collect; the watch gets the rest with next",
			})
		}
	}
	return hints
}

// nextRequests returns the values that a handler gives to the field next of its reply, if that has the type of the request.
func (m method) nextRequests() (values []ast.Expr) {
	if m.Type.Results.NumFields() != 2 {
		return nil
	}
	reply := dotted(pointee(m.Type.Results.List[0].Type))
	request := dotted(pointee(m.Type.Params.List[1].Type))
	for n := range ast.Preorder(m.Body) {
		switch n := n.(type) {
		case *ast.CompositeLit:
			for _, e := range n.Elts {
				if pair, ok := e.(*ast.KeyValueExpr); ok && dotted(pair.Key) == "Next" && dotted(n.Type) == reply {
					values = append(values, pair.Value)
				}
			}
		case *ast.AssignStmt:
			for i, e := range n.Lhs {
				if field, ok := e.(*ast.SelectorExpr); ok && field.Sel.Name == "Next" && m.typeOf(field.X) == reply {
					values = append(values, n.Rhs[min(i, len(n.Rhs)-1)])
				}
			}
		}
	}
	if !slices.ContainsFunc(values, func(e ast.Expr) bool { return m.typeOf(e) == request }) {
		return nil
	}
	return values
}

// typeOf returns the type of a message, if its literal or its declaration shows it.
func (m method) typeOf(e ast.Expr) string {
	switch e := resolve(m.Body, e).(type) {
	case *ast.UnaryExpr:
		return m.typeOf(e.X)
	case *ast.CompositeLit:
		return dotted(e.Type)
	case *ast.CallExpr:
		if dotted(e.Fun) == "new" && len(e.Args) == 1 {
			return dotted(e.Args[0])
		}
	case *ast.Ident:
		if e.Obj == nil {
			break
		} else if d, ok := e.Obj.Decl.(*ast.ValueSpec); ok {
			return dotted(pointee(d.Type))
		} else if d, ok := e.Obj.Decl.(*ast.Field); ok {
			return dotted(pointee(d.Type))
		}
	}
	return ""
}

// equalsRequest reports whether an expression is the request, or a literal that only copies its fields.
func (m method) equalsRequest(e ast.Expr) bool {
	pointer, ok := e.(*ast.UnaryExpr)
	if !ok {
		return isVariable(e, m.request)
	}
	literal, ok := pointer.X.(*ast.CompositeLit)
	return ok && m.request != nil && len(literal.Elts) > 0 && !slices.ContainsFunc(literal.Elts, func(e ast.Expr) bool {
		pair, ok := e.(*ast.KeyValueExpr)
		return !ok || dotted(pair.Value) != m.request.Name+"."+dotted(pair.Key)
	})
}

// mayChangeRequest reports whether a handler may change its request or the next one, also in a function that it calls.
func (m method) mayChangeRequest() bool {
	isRequest := func(e ast.Expr) bool {
		return isVariable(e, m.request) || isVariable(resolve(m.Body, e), m.request) || strings.HasSuffix(dotted(resolve(m.Body, e)), ".Next")
	}
	isPart := func(e ast.Expr) bool {
		return (root(e) != nil && isRequest(root(e))) || strings.Contains(dotted(e), ".Next.")
	}
	isWhole := func(e ast.Expr) bool {
		if pointer, ok := e.(*ast.UnaryExpr); ok {
			e = pointer.X
		}
		return isRequest(e) || m.typeOf(e) == dotted(pointee(m.Type.Results.List[0].Type))
	}
	for n := range ast.Preorder(m.Body) {
		changes := false
		switch n := n.(type) {
		case *ast.AssignStmt:
			changes = slices.ContainsFunc(n.Lhs, isPart)
		case *ast.IncDecStmt:
			changes = isPart(n.X)
		case *ast.CallExpr:
			changes = slices.ContainsFunc(n.Args, isWhole) || (isPart(n.Fun) && len(n.Args) > 0)
		}
		if changes {
			return true
		}
	}
	return false
}

// isEndless reports whether an expression selects all rows of the actor behind a place.
func (m method) isEndless(e ast.Expr) bool {
	call, ok := e.(*ast.CallExpr)
	if !ok {
		return false
	}
	called, ok := call.Fun.(*ast.SelectorExpr)
	return ok && (called.Sel.Name == "After" || called.Sel.Name == "From") &&
		isVariable(root(called.X), m.receiver) && dotted(called.X) != "" && !strings.Contains(dotted(called.X), "(")
}
