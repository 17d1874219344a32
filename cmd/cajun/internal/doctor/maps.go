package doctor

import (
	"fmt"
	"go/ast"
	"go/types"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// checkMaps finds loops over maps that decide the order of steps, compensations or branches.
func checkMaps(f codeFile, steps []step, finder typeFinder) (found []Finding) {
	const do = "loop over the sorted keys, such as slices.Sorted(maps.Keys(m))"
	ast.PreorderStack(f.syntax, nil, func(n ast.Node, above []ast.Node) bool {
		loop, ok := n.(*ast.RangeStmt)
		if !ok || loop.Key == nil {
			return !slices.ContainsFunc(steps, func(s step) bool { return s.body == n })
		}
		if len(steps) == 0 && !f.isInProcess(above) { // types may need the compiler
			return true
		}
		if declaration := above[1]; !f.isUnordered(finder, declaration, loop.X) {
			return true
		}
		work, what := f.orderedWork(finder, loop)
		if work == nil {
			return true
		}

		wrong := fmt.Sprintf("%s (line %d) in a loop over a map, whose order differs in each run", what, f.line(work))
		found = append(found, Finding{f.at(loop), wrong + ": the workflow stops when it is replayed in another order", do})
		return true
	})
	return found
}

// isUnordered reports whether an expression is a map, or has its keys or values in the map's order.
func (f codeFile) isUnordered(finder typeFinder, function ast.Node, e ast.Expr) bool {
	if _, ok := finder.of(f, e).(*types.Map); ok {
		return true
	}
	switch e := ast.Unparen(e).(type) {
	case *ast.CallExpr:
		switch f.member(e.Fun) {
		case "maps.Keys", "maps.Values", "maps.All":
			return true
		case "slices.Collect":
			return len(e.Args) == 1 && f.isUnordered(finder, function, e.Args[0])
		}
	case *ast.Ident:
		value, ok := lastValue(function, e).(*ast.CallExpr)
		if !ok || f.maySort(function, value, e) {
			return false
		}
		for n := range ast.Preorder(function) {
			loop, ok := n.(*ast.RangeStmt)
			if ok && loop.X == value {
				return false // the variable is only an element of the value
			}
			if ok && loop.Key != nil && loop.End() <= e.Pos() && contains(loop.Body, value.Pos()) && dotted(value.Fun) == "append" &&
				f.isUnordered(finder, function, loop.X) {
				return true
			}
		}
		return f.isUnordered(finder, function, value)
	}
	return false
}

// maySort reports whether the code between the value of a list and a use of it may change its order.
func (f codeFile) maySort(function, value ast.Node, list *ast.Ident) (may bool) {
	ast.PreorderStack(function, nil, func(n ast.Node, above []ast.Node) bool {
		if use, ok := n.(*ast.Ident); ok && isVariable(use, list) && value.End() <= use.Pos() && use.Pos() < list.Pos() {
			may = may || !f.onlyReads(above)
		}
		return !may
	})
	return may
}

// onlyReads reports whether the nodes above a use of a list are known to keep its order.
func (f codeFile) onlyReads(above []ast.Node) bool {
	switch parent := above[len(above)-1].(type) {
	case *ast.RangeStmt, *ast.BinaryExpr:
		return true
	case *ast.IndexExpr:
		assignment, ok := above[len(above)-2].(*ast.AssignStmt)
		return !ok || !slices.Contains(assignment.Lhs, ast.Expr(parent))
	case *ast.CallExpr:
		readers := []string{"fmt.", "log.", "log/slog.", "strings.", "slices.Contains", "slices.Index", "slices.Equal", "slices.Clone"}
		return dotted(parent.Fun) == "len" || dotted(parent.Fun) == "cap" ||
			slices.ContainsFunc(readers, func(prefix string) bool { return strings.HasPrefix(f.member(parent.Fun), prefix) })
	}
	return false
}

// orderedWork returns the first code in a loop whose order a process stores, and what it does.
func (f codeFile) orderedWork(finder typeFinder, loop *ast.RangeStmt) (work ast.Node, what string) {
	takesProcess := func(e ast.Expr) bool {
		signature, ok := finder.of(f, e).(*types.Signature)
		isProcess := func(parameter *types.Var) bool { return typeName(parameter.Type()) == gocmd.Cajun+".Process" }
		return ok && slices.ContainsFunc(slices.Collect(signature.Params().Variables()), isProcess)
	}
	ast.PreorderStack(loop.Body, nil, func(n ast.Node, above []ast.Node) bool {
		if work != nil {
			return false
		}
		switch n := n.(type) {
		case *ast.FuncLit:
			_, called := above[len(above)-1].(*ast.CallExpr)
			return called && !takesProcess(n) // others run later, in an order of their own
		case *ast.AssignStmt:
			if element, ok := n.Lhs[0].(*ast.IndexExpr); ok && counts(loop, element.Index) && takesProcess(n.Rhs[0]) {
				work = n
				what = "adds a branch"
			}
		case *ast.CallExpr:
			called, isMember := n.Fun.(*ast.SelectorExpr)
			_, isStep := f.step(n, nil)
			switch {
			case isStep:
				work = n
				what = "begins a step"
			case isMember && called.Sel.Name == "Compensate" && f.isVariableOfProcess(withoutOptions(called.X)):
				work = n
				what = "adds a compensation"
			case dotted(n.Fun) == "append" && slices.ContainsFunc(n.Args, takesProcess) && dotted(n.Args[0]) != "":
				work = n
				what = "adds a branch"
			case takesProcess(n.Fun):
				work = n
				what = "passes the process to a function"
			}
		}
		return true
	})
	return work, what
}

// counts reports whether a loop counts its rounds in a variable.
func counts(loop *ast.RangeStmt, variable ast.Expr) bool {
	name, _ := variable.(*ast.Ident)
	return slices.ContainsFunc(loop.Body.List, func(s ast.Stmt) bool {
		count, ok := s.(*ast.IncDecStmt)
		return ok && isVariable(count.X, name)
	})
}
