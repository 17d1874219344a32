package doctor

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

// This file has the checks that only concern processes with a version, and the hint at those without one.

// checkUnversioned finds processes without a version. In Cajun itself it checks only the examples, because the tests have to cover both.
func checkUnversioned(p *project, kinds []projectKind) (hints []Finding) {
	for _, k := range kinds {
		isEditable := k.set.Position(k.service) != ""
		if !isEditable || (p.own() && !strings.HasPrefix(k.at(nil), "examples/")) {
			continue
		}
		for _, m := range k.Methods {
			if m.IsProcess && m.Versions.To == 0 {
				hints = append(hints, Finding{
					k.atMethod(m.Name),
					fmt.Sprintf("hint: %s.%s is a workflow without a version: after a change of its code, running workflows can repeat "+
						"or skip a step", k.service.Name(), m.Name),
					"add version: 1, and for a method that was never deployed also oldest_version: 1: see docs/unversioned-workflows.md",
				})
			}
		}
	}
	return hints
}

// checkStrayWork finds goroutines and deferred functions that begin steps in a process with a version.
func checkStrayWork(f codeFile, code *processCode) (found []Finding) {
	report := func(n, work ast.Node, wrong, do string) bool {
		in := code.functionAt(f, n)
		if in == nil || !code.beginsStep(in, work, map[ast.Node]bool{}) {
			return false
		}
		versions := code.versionsAt(f, n)
		if !versions.has(withVersion) {
			return false
		}

		if versions.has(withoutVersion) {
			do += "; keep this code under if p.Version() == 0 until the workflows without a version have ended"
		}
		found = append(found, Finding{f.at(n), wrong, do})
		return true
	}
	const (
		inGoroutine = "begins a step in a goroutine, which a workflow with a version refuses"
		useBranches = "run the steps in branches of cajun.All or cajun.First"
		inDefer     = "defers a step, which a workflow with a version does not run after a cancellation or a panic"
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

// checkInnerSteps finds steps in the function of another step, in a process with a version.
func checkInnerSteps(f codeFile, steps []step, code *processCode) (found []Finding) {
	for _, inner := range steps {
		outer := slices.IndexFunc(steps, func(s step) bool { return s.body != nil && contains(s.body, inner.call.Pos()) })
		if outer < 0 {
			continue
		}

		// The function of a step can be declared outside of the condition under which the step begins.
		versions := code.versionsAt(f, inner.call) & code.versionsAt(f, steps[outer].call)
		if versions.has(withVersion) {
			found = append(found, Finding{
				f.at(inner.call),
				fmt.Sprintf("begins a step inside another one (line %d), which a workflow with a version refuses", f.line(steps[outer].call)),
				"return the value from the outer step, and begin this one after it; for progress, call an ordinary method of the actor",
			})
		}
	}
	return found
}

// checkIsNew finds calls of IsNew that only processes with a version reach.
func checkIsNew(f codeFile, code *processCode) (hints []Finding) {
	for n := range ast.Preorder(f.syntax) {
		if f.isCallOfProcess(n, "IsNew") && code.versionsAt(f, n) == withVersion {
			hints = append(hints, Finding{
				f.at(n),
				"hint: calls IsNew, which is always true in a workflow with a version",
				"delete the call and the old path; to change the steps, raise the version and ask p.Version()",
			})
		}
	}
	return hints
}
