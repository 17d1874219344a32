package doctor

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
)

// checkArrivals finds steps that work on what a loop receives from a channel, and have their names from something else, such as a counter.
func checkArrivals(f codeFile, steps []step, types typeFinder) (hints []Finding) {
	for _, s := range steps {
		if _, constant := text(s.name); constant || isStored(s.path) {
			continue
		}
		for _, loop := range s.path {
			if arrived := f.arrivals(types, s.path[0], loop); arrived.areIn(s.call) && !arrived.areIn(s.name) {
				hints = append(hints, Finding{
					f.at(s.name),
					fmt.Sprintf("hint: names a step by the order in which values arrive at a channel (loop in line %d): if several goroutines "+
						"send them, a later run can skip the step for one value, and repeat it for another", f.line(loop)),
					"name the step after the value, such as its ID, or use cajun.All",
				})
				break
			}
		}
	}
	return hints
}

// variables is a set of variables.
type variables []*ast.Ident

// areIn reports whether some code uses one of the variables.
func (v variables) areIn(code ast.Node) bool {
	for n := range ast.Preorder(code) {
		if use, ok := n.(*ast.Ident); ok && slices.ContainsFunc(v, func(name *ast.Ident) bool { return isVariable(use, name) }) {
			return true
		}
	}
	return false
}

// arrivals returns the variables of a loop whose values come from a channel, in the order of their arrival. Other nodes have none.
func (f codeFile) arrivals(types typeFinder, function, loop ast.Node) (arrived variables) {
	switch loop := loop.(type) {
	case *ast.ForStmt:
	case *ast.RangeStmt:
		if _, ok := types.of(f, loop.X, 0).syntax.(*ast.ChanType); ok {
			arrived = variables{root(loop.Key)}
		} else if list, ok := loop.X.(*ast.Ident); ok && f.collectsArrivals(types, function, list) {
			arrived = variables{root(loop.Value), list}
		}
	default:
		return nil
	}
	ast.PreorderStack(loop, nil, func(n ast.Node, above []ast.Node) bool {
		if use, ok := n.(*ast.Ident); ok && use.Obj != nil && contains(loop, use.Obj.Pos()) {
			isOwn := !slices.ContainsFunc(above, func(n ast.Node) bool { _, ok := n.(*ast.FuncLit); return ok && contains(n, use.Obj.Pos()) })
			if value := lastValue(loop, use); value != nil && ((isOwn && isReceive(value)) || arrived.areIn(value)) {
				arrived = append(arrived, use)
			}
		}
		return true
	})
	return arrived
}

// collectsArrivals reports whether an earlier loop has appended values from a channel to a list, which nothing has sorted since.
func (f codeFile) collectsArrivals(types typeFinder, function ast.Node, list *ast.Ident) bool {
	value, ok := lastValue(function, list).(*ast.CallExpr)
	if !ok || dotted(value.Fun) != "append" || f.maySort(function, value, list) {
		return false
	}
	for loop := range ast.Preorder(function) {
		if loop.End() <= list.Pos() && contains(loop, value.Pos()) && f.arrivals(types, function, loop).areIn(value) {
			return true
		}
	}
	return slices.ContainsFunc(value.Args, isReceive)
}

// isReceive reports whether an expression receives from a channel that is the same in each round. With results[i], the code sets the order.
func isReceive(e ast.Expr) bool {
	receive, ok := ast.Unparen(e).(*ast.UnaryExpr)
	return ok && receive.Op == token.ARROW && dotted(receive.X) != "" && !isOfRange(root(receive.X))
}

// isOfRange reports whether a range clause declares a variable.
func isOfRange(name *ast.Ident) bool {
	if name.Obj == nil {
		return false
	}
	d, ok := name.Obj.Decl.(*ast.AssignStmt)
	if !ok {
		return false
	}
	clause, ok := d.Rhs[0].(*ast.UnaryExpr)
	return ok && clause.Op == token.RANGE
}
