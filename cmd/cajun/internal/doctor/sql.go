package doctor

import (
	"fmt"
	"go/ast"
	"go/token"
	"regexp"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// verb matches a verb of package fmt, with a quote before it.
var verb = regexp.MustCompile(`'?%[^a-zA-Z%]*[a-zA-Z%]`)

// checkSQL finds SQL whose text contains a value that a caller chooses.
func checkSQL(p *project, m method) (hints []Finding) {
	for _, call := range calls(m.Body) {
		sql := m.sqlOf(call)
		if sql == nil {
			continue
		}
		parts := m.parts(sql)
		isUnsafe := func(e ast.Expr) bool {
			return (m.isOwnKey(e) || (m.isOfRequest(e) && p.mayBeText(e))) && !m.isChecked(e)
		}
		if i := slices.IndexFunc(parts, isUnsafe); i >= 0 && len(parts) > 1 {
			hints = append(hints, Finding{
				m.at(sql),
				fmt.Sprintf("hint: puts %s into the text of SQL: a caller can choose a value that is read as SQL", dotted(parts[i])),
				"write $1 in the text, and pass the value as an argument; for the name of a table or a column, use pgx.Identifier",
			})
		}
	}
	return hints
}

// sqlOf returns the text of a statement for package cajunpg, or nil for other calls.
func (f codeFile) sqlOf(call *ast.CallExpr) ast.Expr {
	const pg = gocmd.Cajun + "/cajunpg."
	i := map[string]int{pg + "Exec": 1, pg + "ExecNoWait": 1, pg + "QueryRow": 1, pg + "Query": 2}[f.member(call.Fun)]
	if i == 0 || i >= len(call.Args) {
		return nil
	}
	return call.Args[i]
}

// parts returns the texts of which a text is joined. It leaves out what may be a number.
func (m method) parts(e ast.Expr) []ast.Expr {
	e = resolve(m.Body, e)
	if sum, ok := e.(*ast.BinaryExpr); ok && sum.Op == token.ADD {
		return append(m.parts(sum.X), m.parts(sum.Y)...)
	}
	call, ok := e.(*ast.CallExpr)
	if !ok || len(call.Args) == 0 {
		return []ast.Expr{e}
	}
	switch m.member(call.Fun) {
	case "strings.Join", "strings.ToLower", "strings.ToUpper", "strings.TrimSpace":
		return m.parts(call.Args[0])
	case "fmt.Sprintf":
		all := m.parts(call.Args[0])
		format, _ := text(resolve(m.Body, call.Args[0]))
		verbs := slices.DeleteFunc(verb.FindAllString(format, -1), func(v string) bool { return strings.HasSuffix(v, "%") })
		for i, v := range verbs {
			if i+1 >= len(call.Args) || strings.ContainsAny(v, "[*") {
				break
			} else if v == "'%v" || strings.HasSuffix(v, "s") || strings.HasSuffix(v, "q") {
				all = append(all, m.parts(call.Args[i+1])...)
			}
		}
		return all
	}
	return []ast.Expr{e}
}

// isOwnKey reports whether an expression is the key or the home of the actor.
func (m method) isOwnKey(e ast.Expr) bool {
	names := strings.Split(dotted(e), ".")
	last := names[len(names)-1]
	return (last == "Key()" || last == "Home()") &&
		((len(names) == 2 && m.isVariableOfProcess(root(e))) || (len(names) == 3 && slices.Contains(m.selves, names[1])))
}

// isOfRequest reports whether an expression is a field of the request.
func (m method) isOfRequest(e ast.Expr) bool {
	return isVariable(root(e), m.request) && strings.Contains(dotted(e), ".") && !strings.Contains(dotted(e), "(")
}

// mayBeText reports whether a generated message has a text with the name of a field. The names of an enum are harmless.
func (p *project) mayBeText(field ast.Expr) bool {
	name := dotted(field)
	getter := ") Get" + name[strings.LastIndex(name, ".")+1:] + "() "
	return slices.ContainsFunc(p.generated, func(g generatedFile) bool {
		return strings.Contains(g.text, getter+"string ") || strings.Contains(g.text, getter+"[]string ")
	})
}

// isChecked reports whether a method may have compared a value with the allowed ones, as for the name of a column.
func (m method) isChecked(value ast.Expr) bool {
	is := func(e ast.Expr) bool { return e != nil && dotted(resolve(m.Body, e)) == dotted(value) }
	for n := range ast.Preorder(m.Body) {
		checked := false
		switch n := n.(type) {
		case *ast.SwitchStmt:
			checked = is(n.Tag)
		case *ast.IndexExpr:
			checked = is(n.Index)
		case *ast.BinaryExpr:
			other, _ := text(n.Y)
			checked = n.Op != token.ADD && is(n.X) && other != ""
		case *ast.CallExpr:
			called := m.member(n.Fun)
			onlyUses := dotted(n.Fun) == "len" || strings.HasPrefix(called, "fmt.") || strings.HasPrefix(called, "strings.") || m.sqlOf(n) != nil
			checked = !onlyUses && slices.ContainsFunc(n.Args, func(e ast.Expr) bool { return is(e) || isVariable(e, m.request) })
		}
		if checked {
			return true
		}
	}
	return false
}
