package doctor

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// This file finds names of homes that a caller chooses. With a slash, such a name reaches the actors of another home.

// homeKinds returns the option home of each kind that has it, by the lower-case name of the function that makes its Pids.
func homeKinds(kinds []projectKind) map[string]string {
	options := make(map[string]string)
	for _, k := range kinds {
		if k.home != "" {
			options[newPidOf(string(k.service.Name()))] = k.home
		}
	}
	return options
}

func newPidOf(kind string) string {
	return "new" + strings.ToLower(strings.ReplaceAll(kind, "_", "")) + "pid"
}

// homePid is a call that makes the Pid of a kind with homes.
type homePid struct {
	method
	call *ast.CallExpr
	// function is a key of the result of homeKinds.
	function string
}

// checkHomes finds keys whose home is a text of a request that nothing has checked. options is the result of homeKinds.
func checkHomes(p *project, options map[string]string) (hints []Finding) {
	pids := homePids(p, options)
	isHome := make(map[string]bool) // the key of such a kind is the name of a home, and that of the others may have a slash
	for _, pid := range pids {
		key := dotted(resolve(pid.Body, pid.call.Args[1]))
		isHome[pid.function] = isHome[pid.function] || strings.HasSuffix(key, ".Home()") || pid.function == newPidOf(options[pid.function])
	}
	for _, pid := range pids {
		name, isJoined := pid.homeIn(pid.call.Args[1])
		if what := pid.chosen(p, name); what != "" && (isJoined || isHome[pid.function]) && !pid.checks(name) {
			hints = append(hints, Finding{
				pid.at(pid.call.Args[1]),
				fmt.Sprintf(`hint: takes %s as the name of a home: a caller can choose "acme/x", which is a part of the %s "acme"`,
					what, options[pid.function]),
				`refuse the name if strings.Contains(name, "/"), or encode it with url.PathEscape: see docs/homes.md`,
			})
		}
	}
	return hints
}

// homePids returns those in all functions of a project.
func homePids(p *project, options map[string]string) (pids []homePid) {
	if len(options) == 0 {
		return nil
	}
	files := slices.DeleteFunc(slices.Concat(p.code, p.otherCode), func(f goFile) bool { return !strings.Contains(f.text, "Pid(") })
	for _, f := range parseFiles(files) {
		for _, d := range f.syntax.Decls {
			d, ok := d.(*ast.FuncDecl)
			if !ok || d.Body == nil {
				continue
			}
			m := method{codeFile: f, FuncDecl: d}
			if params := d.Type.Params.List; len(params) == 2 && d.Recv != nil && d.Name.IsExported() && isImported(params[1].Type) {
				m.request = firstName(params[1])
			}
			for _, call := range calls(d.Body) {
				if name := strings.ToLower(calledName(call)); options[name] != "" && len(call.Args) == 2 {
					pids = append(pids, homePid{m, call, name})
				}
			}
		}
	}
	return pids
}

// calledName returns the name of a called function or method without what precedes it, or "".
func calledName(call *ast.CallExpr) string {
	if s, ok := call.Fun.(*ast.SelectorExpr); ok {
		return s.Sel.Name
	}
	return dotted(call.Fun)
}

// homeIn returns the first part of a key. isJoined is true if the code puts a slash behind it.
func (m method) homeIn(key ast.Expr) (name ast.Expr, isJoined bool) {
	if call, ok := resolve(m.Body, key).(*ast.CallExpr); ok && len(call.Args) > 1 {
		format, _ := text(resolve(m.Body, call.Args[0]))
		switch called := m.member(call.Fun); {
		case called == "path.Join":
			return m.parts(call.Args[0])[0], true
		case called == "strings.Join":
			list, ok := resolve(m.Body, call.Args[0]).(*ast.CompositeLit)
			if separator, _ := text(call.Args[1]); ok && len(list.Elts) > 1 && separator == "/" {
				return m.parts(list.Elts[0])[0], true
			}
		case called == "fmt.Sprintf" && (strings.HasPrefix(format, "%s/") || strings.HasPrefix(format, "%v/")):
			return m.parts(call.Args[1])[0], true
		}
	}
	parts := m.parts(key)
	if len(parts) > 1 {
		next, _ := text(parts[1])
		isJoined = strings.HasPrefix(next, "/")
	}
	return parts[0], isJoined
}

// chosen describes a text of a request or of an HTTP request. It returns "" for other expressions.
func (m method) chosen(p *project, e ast.Expr) string {
	if m.isOfRequest(e) && p.mayBeText(e) {
		return dotted(e)
	}
	call, ok := e.(*ast.CallExpr)
	if !ok || len(call.Args) != 1 {
		return ""
	}
	called := dotted(call.Fun)
	if s, ok := call.Fun.(*ast.SelectorExpr); ok && strings.HasSuffix(dotted(resolve(m.Body, s.X)), ".URL.Query()") {
		called = dotted(resolve(m.Body, s.X)) + "." + s.Sel.Name
	}
	parameter, _ := text(call.Args[0])
	if slices.ContainsFunc([]string{".PathValue", ".FormValue", ".PostFormValue", ".URL.Query().", ".Header."}, func(source string) bool {
		return strings.HasSuffix(strings.TrimSuffix(called, "Get"), source)
	}) {
		return fmt.Sprintf("%s(%q)", called, parameter)
	}
	return ""
}

// checks reports whether the function may have looked at a name before it makes the Pid.
func (pid homePid) checks(name ast.Expr) bool {
	is := func(e ast.Expr) bool {
		e = pid.parts(e)[0]
		return types.ExprString(e) == types.ExprString(name) || (dotted(e) != "" && dotted(e) == dotted(name)) || isVariable(e, root(name))
	}
	var assigned []ast.Expr
	for n := range ast.Preorder(pid.Body) {
		switch n := n.(type) {
		case *ast.AssignStmt:
			assigned = n.Lhs
		case *ast.IncDecStmt:
			assigned = []ast.Expr{n.X}
		}
		element, isAssigned := n.(*ast.IndexExpr)
		isAssigned = isAssigned && slices.ContainsFunc(assigned, func(e ast.Expr) bool { return types.ExprString(e) == types.ExprString(element) })
		if n.Pos() < pid.call.Pos() && !isAssigned && slices.ContainsFunc(compared(n), is) {
			return true
		}
	}
	return slices.ContainsFunc(calls(pid.Body), func(call *ast.CallExpr) bool {
		called := pid.member(call.Fun)
		onlyUses := called == "path.Join" || strings.HasPrefix(called, "fmt.") || strings.HasPrefix(called, "log") ||
			strings.HasPrefix(called, gocmd.Cajun+".") || dotted(call.Fun) == "len" || dotted(call.Fun) == "append" ||
			strings.HasSuffix(calledName(call), "Pid") || (len(call.Args) > 0 && pid.parts(call)[0] != call)
		return call.End() < pid.call.Pos() && !onlyUses && (slices.ContainsFunc(call.Args, is) || strings.HasPrefix(calledName(call), "Valid"))
	})
}

// compared returns the values that a node compares with known ones. A test for "" or nil is no such comparison.
func compared(n ast.Node) []ast.Expr {
	switch n := n.(type) {
	case *ast.SwitchStmt:
		if n.Tag != nil {
			return []ast.Expr{n.Tag}
		}
	case *ast.IndexExpr:
		return []ast.Expr{n.Index}
	case *ast.BinaryExpr:
		if other := types.ExprString(n.Y); (n.Op == token.EQL || n.Op == token.NEQ) && other != `""` && other != "nil" {
			return []ast.Expr{n.X, n.Y}
		}
	}
	return nil
}
