package doctor

import (
	"fmt"
	"go/ast"
	"slices"
)

// This file finds steps in places where a process refuses them.

// checkStrayWork finds goroutines and deferred functions that begin steps.
func checkStrayWork(f codeFile, code *processCode) (found []Finding) {
	report := func(n, work ast.Node, wrong, do string) bool {
		in := code.functionAt(f, n)
		if in == nil || !code.beginsStep(in, work, map[ast.Node]bool{}) {
			return false
		}
		found = append(found, Finding{f.at(n), wrong, do})
		return true
	}
	const (
		inGoroutine = "begins a step in a goroutine, which a workflow refuses"
		useBranches = "run the steps in branches of cajun.All or cajun.First"
		inDefer     = "defers a step, which a workflow does not run after a cancellation or a panic"
		useUndo     = "use p.Compensate for cleanup after an error or a cancellation, and begin the step before the return otherwise"
	)

	ast.Inspect(f.syntax, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.GoStmt:
			return !report(n, n.Call, inGoroutine, useBranches)
		case *ast.DeferStmt:
			return !report(n, n.Call, inDefer, useUndo)
		case *ast.CallExpr:
			if startsGoroutine(n) {
				return !report(n, n.Args[0], inGoroutine, useBranches)
			}
		}
		return true
	})
	return found
}

// startsGoroutine reports whether a call has the form of those of sync.WaitGroup and errgroup.Group that start a goroutine.
func startsGoroutine(call *ast.CallExpr) bool {
	called, ok := call.Fun.(*ast.SelectorExpr)
	return ok && len(call.Args) == 1 && (called.Sel.Name == "Go" || called.Sel.Name == "TryGo")
}

// checkInnerSteps finds steps in the function of another step.
func checkInnerSteps(f codeFile, steps []step) (found []Finding) {
	for _, inner := range steps {
		outer := slices.IndexFunc(steps, func(s step) bool { return s.body != nil && contains(s.body, inner.call.Pos()) })
		if outer >= 0 {
			found = append(found, Finding{
				f.at(inner.call),
				fmt.Sprintf("begins a step inside another one (line %d), which a workflow refuses", f.line(steps[outer].call)),
				"return the value from the outer step, and begin this one after it; for progress, call an ordinary method of the actor",
			})
		}
	}
	return found
}
