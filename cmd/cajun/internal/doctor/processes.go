package doctor

import (
	"go/ast"
	"slices"
	"strings"
)

// checkProcesses finds code of processes that works only until a run is repeated. Hints are about code that may be right.
func checkProcesses(p *project) (found, hints []Finding) {
	finder := newTypeFinder(p)
	files := parseCode(p)
	code := newProcessCode(p, files)

	for _, f := range files {
		steps := f.steps()
		found = slices.Concat(found, checkMemory(f, steps), checkMaps(f, steps, finder), checkGoroutines(f, code))
		hints = slices.Concat(hints, checkKeys(f, steps), checkReaders(f, steps))
	}
	return found, hints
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
