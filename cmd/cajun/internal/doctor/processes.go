package doctor

import (
	"fmt"
	"go/ast"
	"slices"
	"strings"
)

// checkProcesses finds code of processes that works only until a run is repeated. Hints are about code that may be right. The kinds tell
// which processes have a version.
func checkProcesses(p *project, kinds ...projectKind) (found, hints []Finding) {
	types := typeFinder{p, map[string][]codeFile{}}
	files := parseCode(p)
	code := newProcessCode(p, files, kinds)

	for _, f := range files {
		steps := f.steps()
		ofMaps, hintsOfMaps := checkMaps(f, steps, types, code)
		found = slices.Concat(found, checkNames(f, steps), checkMemory(f, steps), ofMaps, checkStrayWork(f, code), checkInnerSteps(f, steps, code))

		unversioned := slices.DeleteFunc(slices.Clone(steps), func(s step) bool { return !code.versionsAt(f, s.call).has(withoutVersion) })
		hints = slices.Concat(hints, checkKeys(f, steps), checkSelects(f, code), checkInnerTurns(f, unversioned), checkReaders(f, steps),
			hintsOfMaps, checkArrivals(f, unversioned, types), checkIsNew(f, code))
	}
	return found, hints
}

// checkNames finds steps of a process that have the same name.
func checkNames(f codeFile, steps []step) (found []Finding) {
	steps = slices.DeleteFunc(slices.Clone(steps), func(s step) bool { return isStored(s.path) })
	for i, s := range steps {
		name, constant := text(s.name)
		if !constant {
			continue
		}
		same := func(other step) bool {
			otherName, constant := text(other.name)
			return constant && otherName == name && other.path[0] == s.path[0] && canFollow(other.path, s.path)
		}
		if first := slices.IndexFunc(steps[:i], same); first >= 0 {
			found = append(found, Finding{
				f.at(s.name),
				fmt.Sprintf("gives a second step the name %q, as in line %d: the process becomes a dead letter here",
					name, f.line(steps[first].name)),
				"give each step a name of its own",
			})
		} else if repeats(s.path) {
			found = append(found, Finding{
				f.at(s.name),
				fmt.Sprintf("names a step %q in each round of a loop: the process becomes a dead letter in the second round", name),
				fmt.Sprintf("add a number to the name, such as fmt.Sprint(%q, i)", name+" "),
			})
		}
	}
	return found
}

// checkInnerTurns finds a Turn in the function of a Step. It leaves out one whose name may be another one in each attempt.
func checkInnerTurns(f codeFile, steps []step) (hints []Finding) {
	for _, turn := range steps {
		_, constant := text(turn.name)
		skips := func(s step) bool {
			return s.kind == "Step" && s.body != nil && contains(s.body, turn.call.Pos()) && (constant || !f.asksForAttempt(s))
		}
		if outer := slices.IndexFunc(steps, skips); turn.kind == "Turn" && outer >= 0 {
			hints = append(hints, Finding{
				f.at(turn.call),
				fmt.Sprintf("hint: has a Turn inside of a step (line %d): the next attempt of the step skips the turn, so the actor "+
					"keeps what a failed attempt has stored", f.line(steps[outer].call)),
				"return the value from the step, and begin the turn after it; for progress, call an ordinary method of the actor",
			})
		}
	}
	return hints
}

// asksForAttempt reports whether the function of a step uses cajun.AttemptFrom.
func (f codeFile) asksForAttempt(s step) bool {
	for n := range ast.Preorder(s.body) {
		if name, ok := n.(*ast.SelectorExpr); ok && f.isCajun(name.X) && name.Sel.Name == "AttemptFrom" {
			return true
		}
	}
	return false
}

// checkSelects finds a select among the statements of a process without a version. Those in function literals mostly belong to steps,
// or stop goroutines.
func checkSelects(f codeFile, code *processCode) (hints []Finding) {
	ast.PreorderStack(f.syntax, nil, func(n ast.Node, above []ast.Node) bool {
		s, isSelect := n.(*ast.SelectStmt)
		chooses := isSelect && len(s.Body.List) > 1 && f.isInProcess(above)
		if chooses && code.versionsAt(f, s).has(withoutVersion) {
			hints = append(hints, Finding{
				f.at(s),
				"hint: has a select in a process: its choice is not stored, so a later run may take another branch",
				"use cajun.First, or one cajun.Wait for several conditions",
			})
		}
		return true
	})
	return hints
}

// isInProcess reports whether the innermost function of a path has a process as a parameter.
func (f codeFile) isInProcess(path []ast.Node) bool {
	for _, n := range slices.Backward(path) {
		var signature *ast.FuncType
		switch n := n.(type) {
		case *ast.FuncDecl:
			signature = n.Type
		case *ast.FuncLit:
			signature = n.Type
		default:
			continue
		}
		return slices.ContainsFunc(signature.Params.List, func(field *ast.Field) bool {
			pointer, ok := field.Type.(*ast.StarExpr)
			return ok && f.isProcess(pointer.X)
		})
	}
	return false
}

// checkKeys finds steps that call something and do not use their key.
func checkKeys(f codeFile, steps []step) (hints []Finding) {
	for _, s := range steps {
		if s.kind != "Step" || s.body == nil || usesKey(s) || !f.callsOutside(s) {
			continue
		}
		hints = append(hints, Finding{
			f.at(s.call),
			"hint: has a step that ignores its key: the step can run again after a failure, and may do its work twice",
			`pass the key to the outside service, if the service knows idempotency keys; if a second run does no harm, write "_ = key"`,
		})
	}
	return hints
}

// usesKey reports whether the function of a step uses its second parameter.
func usesKey(s step) (used bool) {
	var names []*ast.Ident
	for _, field := range s.signature.Params.List {
		names = append(names, field.Names...)
	}
	if len(names) != 2 {
		return false
	}
	ast.Inspect(s.body, func(n ast.Node) bool {
		name, ok := n.(*ast.Ident)
		used = used || (ok && name.Obj != nil && name.Obj == names[1].Obj)
		return !used
	})
	return used
}

// callsOutside reports whether the function of a step calls more than its context, builtin functions, and packages that change
// nothing outside, such as time and rand.
func (f codeFile) callsOutside(s step) (outside bool) {
	ast.Inspect(s.body, func(n ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok && !f.isLocal(s, call) {
			outside = true
		}
		return !outside
	})
	return outside
}

func (f codeFile) isLocal(s step, call *ast.CallExpr) bool {
	name := root(call.Fun)
	if name == nil {
		return true // a conversion, or a function literal, whose calls are checked, too
	}
	if name == ast.Unparen(call.Fun) {
		const builtin = " append cap clear close copy delete len make max min new panic string int int64 uint64 float64 "
		return name.Obj == nil && strings.Contains(builtin, " "+name.Name+" ")
	}
	const packages = " context crypto/rand errors fmt maps math math/rand math/rand/v2 slices strconv strings time "
	imported := f.imports[name.Name]
	if name.Obj != nil {
		return contains(s.signature, name.Obj.Pos())
	}
	return strings.Contains(packages, " "+imported+" ") || f.isCajun(name)
}

// root returns the variable, function or package with which an expression begins, or nil.
func root(e ast.Expr) *ast.Ident {
	for {
		switch x := e.(type) {
		case *ast.Ident:
			return x
		case *ast.SelectorExpr:
			e = x.X
		case *ast.CallExpr:
			e = x.Fun
		case *ast.IndexExpr:
			e = x.X
		case *ast.StarExpr:
			e = x.X
		case *ast.ParenExpr:
			e = x.X
		default:
			return nil
		}
	}
}
