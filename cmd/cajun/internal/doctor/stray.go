package doctor

import "go/ast"

// checkGoroutines finds goroutines that begin steps. A workflow refuses such a step, but only while it runs: if its method returns
// first, it ends without the step and without an error.
func checkGoroutines(f codeFile, code *processCode) (found []Finding) {
	ast.Inspect(f.syntax, func(n ast.Node) bool {
		work := goroutineOf(n)
		if work == nil {
			return true
		}
		in := code.functionAt(f, n)
		if in == nil || !code.beginsStep(in, work, map[ast.Node]bool{}) {
			return true
		}

		found = append(found, Finding{f.at(n), "begins a step in a goroutine, where a workflow never runs it",
			"run the steps in branches of cajun.All or cajun.First"})
		return false
	})
	return found
}

// goroutineOf returns the code that a node runs in a new goroutine, or nil. It knows go statements, and calls with the form of those of
// sync.WaitGroup and errgroup.Group.
func goroutineOf(n ast.Node) ast.Node {
	switch n := n.(type) {
	case *ast.GoStmt:
		return n.Call
	case *ast.CallExpr:
		called, ok := n.Fun.(*ast.SelectorExpr)
		isOfGroup := ok && (called.Sel.Name == "Go" || called.Sel.Name == "TryGo")
		if isOfGroup && len(n.Args) == 1 {
			return n.Args[0]
		}
	}
	return nil
}
