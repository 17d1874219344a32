package doctor

import (
	"go/ast"
	"go/constant"
	"go/token"
	"slices"
	"strconv"

	"github.com/cajun-go/cajun/internal/cluster/declared"
)

// This file reads the conditions on Process.Version in a function.

// versionSet tells whether code runs in processes without a version, with one, or in both.
type versionSet uint8

const (
	withoutVersion versionSet = 1 << iota
	withVersion
	anyVersion = withoutVersion | withVersion
)

func (s versionSet) has(other versionSet) bool { return s&other != 0 }

func setOf(v declared.Versions) (s versionSet) {
	if v.From == 0 {
		s |= withoutVersion
	}
	if v.To > 0 {
		s |= withVersion
	}
	return s
}

// allowedVersions returns the processes that the conditions on a path let through to its last node.
func (f codeFile) allowedVersions(path []ast.Node) versionSet {
	allowed := anyVersion
	for i := 1; i < len(path); i++ {
		parent, child := path[i-1], path[i]
		switch parent := parent.(type) {
		case *ast.IfStmt:
			ifTrue, ifFalse := f.outcomes(parent.Cond)
			if child == parent.Body {
				allowed &= ifTrue
			} else if child == parent.Else {
				allowed &= ifFalse
			}
		case *ast.BinaryExpr:
			ifTrue, ifFalse := f.outcomes(parent.X)
			if child == parent.Y && parent.Op == token.LAND {
				allowed &= ifTrue
			} else if child == parent.Y && parent.Op == token.LOR {
				allowed &= ifFalse
			}
		case *ast.SwitchStmt:
			if child == parent.Body && i+1 < len(path) {
				allowed &= f.allowedInCase(parent, path[i+1])
			}
		}

		for _, earlier := range statements(parent) {
			check, isIf := earlier.(*ast.IfStmt)
			if isIf && check.End() <= child.Pos() && ends(check.Body) {
				_, ifFalse := f.outcomes(check.Cond)
				allowed &= ifFalse
			}
		}
	}
	return allowed
}

// allowedInCase returns the processes that can reach a case of a switch.
func (f codeFile) allowedInCase(s *ast.SwitchStmt, target ast.Node) versionSet {
	left := anyVersion
	for _, clause := range s.Body.List {
		var matching versionSet
		values := clause.(*ast.CaseClause).List
		for _, condition := range values {
			if s.Tag != nil {
				condition = &ast.BinaryExpr{X: s.Tag, Op: token.EQL, Y: condition}
			}
			ifTrue, ifFalse := f.outcomes(condition)
			matching |= left & ifTrue
			left &= ifFalse
		}
		if clause == target && values != nil {
			return matching
		}
	}
	return left
}

// outcomes returns the processes in which a condition can be true, and those in which it can be false.
func (f codeFile) outcomes(condition ast.Expr) (ifTrue, ifFalse versionSet) {
	switch e := ast.Unparen(condition).(type) {
	case *ast.UnaryExpr:
		if e.Op == token.NOT {
			ifFalse, ifTrue = f.outcomes(e.X)
			return ifTrue, ifFalse
		}
	case *ast.CallExpr:
		if f.isCallOfProcess(e, "IsNew") {
			return anyVersion, withoutVersion
		}
	case *ast.BinaryExpr:
		if e.Op != token.LAND && e.Op != token.LOR {
			return f.outcomesOfComparison(e)
		}
		xTrue, xFalse := f.outcomes(e.X)
		yTrue, yFalse := f.outcomes(e.Y)
		if e.Op == token.LAND {
			return xTrue & yTrue, xFalse | yFalse
		}
		return xTrue | yTrue, xFalse & yFalse
	}
	return anyVersion, anyVersion
}

// outcomesOfComparison is outcomes for a comparison of the version with a number.
func (f codeFile) outcomesOfComparison(e *ast.BinaryExpr) (ifTrue, ifFalse versionSet) {
	comparisons := []token.Token{token.EQL, token.NEQ, token.LSS, token.LEQ, token.GTR, token.GEQ}
	literal, isLiteral := ast.Unparen(e.Y).(*ast.BasicLit)
	if !isLiteral || !slices.Contains(comparisons, e.Op) || !f.isVersion(e.X) {
		return anyVersion, anyVersion
	}
	number, err := strconv.ParseInt(literal.Value, 0, 32)
	if err != nil {
		return anyVersion, anyVersion
	}

	// The result can only change next to the number.
	for _, version := range []int64{0, 1, number, number + 1} {
		set := withVersion
		if version == 0 {
			set = withoutVersion
		}
		if constant.Compare(constant.MakeInt64(version), e.Op, constant.MakeInt64(number)) {
			ifTrue |= set
		} else {
			ifFalse |= set
		}
	}
	return ifTrue, ifFalse
}

// isVersion reports whether an expression is p.Version(), or a variable that is declared with it.
func (f codeFile) isVersion(e ast.Expr) bool {
	e = ast.Unparen(e)
	if name, ok := e.(*ast.Ident); ok && name.Obj != nil {
		if d, ok := name.Obj.Decl.(*ast.AssignStmt); ok && len(d.Lhs) == 1 {
			e = d.Rhs[0]
		}
	}
	return f.isCallOfProcess(e, "Version")
}

// isCallOfProcess reports whether a node calls a method of cajun.Process.
func (f codeFile) isCallOfProcess(n ast.Node, method string) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return false
	}
	called, ok := call.Fun.(*ast.SelectorExpr)
	return ok && called.Sel.Name == method && f.isVariableOfProcess(withoutOptions(called.X))
}
