package doctor

import "go/ast"

// canFollow reports whether a run can execute b after a. Both are paths from the same function, and b is later in the text.
func canFollow(a, b []ast.Node) bool {
	n := 0
	for n < len(a) && n < len(b) && a[n] == b[n] {
		n++
	}
	if n == 0 || n == len(a) || n == len(b) {
		return true
	}
	switch common := a[n-1].(type) {
	case *ast.IfStmt:
		if a[n] == common.Body && b[n] == common.Else {
			return false
		}
	case *ast.BlockStmt:
		if isCase(a[n]) {
			return false
		}
	}
	return !leaves(a[n:])
}

// leaves reports whether a run leaves the surrounding code after the last node of a path.
func leaves(path []ast.Node) bool {
	for _, n := range path {
		if _, ok := n.(*ast.FuncLit); ok {
			return false // a return ends only this function
		}
		if list := statements(n); len(list) > 0 && ends(list[len(list)-1]) {
			return true
		}
	}
	return false
}

// ends reports whether no code after a statement runs, as far as its last statements show.
func ends(s ast.Stmt) bool {
	switch s := s.(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		return true
	case *ast.ExprStmt:
		call, ok := s.X.(*ast.CallExpr)
		if !ok {
			return false
		}
		name, ok := call.Fun.(*ast.Ident)
		return ok && name.Name == "panic"
	case *ast.IfStmt:
		return s.Else != nil && ends(s.Body) && ends(s.Else)
	case *ast.SwitchStmt:
		return allEnd(s.Body)
	case *ast.TypeSwitchStmt:
		return allEnd(s.Body)
	}
	list := statements(s)
	return len(list) > 0 && ends(list[len(list)-1])
}

// allEnd reports whether each case of a switch ends, and one of them is the default.
func allEnd(cases *ast.BlockStmt) bool {
	complete := false
	for _, c := range cases.List {
		list := statements(c)
		if len(list) == 0 || !ends(list[len(list)-1]) {
			return false
		}
		complete = complete || c.(*ast.CaseClause).List == nil
	}
	return complete
}

func isCase(n ast.Node) bool {
	switch n.(type) {
	case *ast.CaseClause, *ast.CommClause:
		return true
	}
	return false
}

// statements returns the statements of a block or a case.
func statements(n ast.Node) []ast.Stmt {
	switch n := n.(type) {
	case *ast.BlockStmt:
		return n.List
	case *ast.CaseClause:
		return n.Body
	case *ast.CommClause:
		return n.Body
	}
	return nil
}
