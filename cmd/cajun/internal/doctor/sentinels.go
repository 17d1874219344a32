package doctor

import (
	"fmt"
	"go/ast"
	"path"
	"slices"
	"strings"
)

// compareErrors adds the hints about the errors of the project in a folder and of a revision.
func (c *Comparison) compareErrors(dir string, e Earlier) error {
	if len(e.code) == 0 {
		return nil
	}
	p := &project{root: dir}
	if err := p.walk(); err != nil {
		return fmt.Errorf("cannot look through the project: %w", err)
	}
	for _, hint := range checkSentinels(p, e) {
		step := Step{Against: e.Name, Where: hint.Where, Change: strings.TrimPrefix(hint.Wrong, "warning: "), Severity: Warning, Finding: hint}
		if !slices.Contains(c.Plan, step) { // several processes can look for one error
			c.addStep(step)
		}
	}
	return nil
}

// checkSentinels finds errors that a process looks for with errors.Is, and that had another text in a revision.
func checkSentinels(p *project, e Earlier) (hints []Finding) {
	all := slices.Concat(p.code, p.otherCode)
	for _, f := range parseCode(p) {
		for _, target := range f.soughtErrors() {
			name := dotted(target)
			isIn := func(folder string) bool { return folder == path.Dir(f.path) }
			if s, ok := target.(*ast.SelectorExpr); ok {
				name, isIn = s.Sel.Name, func(folder string) bool { return strings.HasSuffix(f.member(s), "/"+folder+"."+s.Sel.Name) }
			}
			now, where := sentinel(all, isIn, name)
			if before, had := sentinel(e.code, isIn, name); where != "" && had != "" && before != now {
				hints = append(hints, Finding{
					where,
					fmt.Sprintf("warning: changes the text of %s from %q to %q: in a running process, errors.Is does not find it "+
						"in an error that a step has stored", name, before, now),
					"keep the text until these processes have ended, or look for a second error with the old text, too",
				})
			}
		}
	}
	return hints
}

// soughtErrors returns the targets of errors.Is for errors that come from a call with a process. Other errors are not stored.
func (f codeFile) soughtErrors() (targets []ast.Expr) {
	for _, d := range f.syntax.Decls {
		for _, call := range calls(d) {
			if f.member(call.Fun) != "errors.Is" || len(call.Args) != 2 || dotted(call.Args[1]) == "" {
				continue
			}
			from, ok := resolve(d, call.Args[0]).(*ast.CallExpr)
			if !ok {
				continue
			}
			given := from.Args
			if called, ok := generic(from.Fun).(*ast.SelectorExpr); ok {
				given = append([]ast.Expr{called.X}, given...)
			}
			if slices.ContainsFunc(given, func(e ast.Expr) bool { return f.isVariableOfProcess(withoutOptions(e)) }) {
				targets = append(targets, call.Args[1])
			}
		}
	}
	return targets
}

// sentinel returns the text and the position of a package's variable that errors.New makes. The position is "" if there is none.
func sentinel(code []goFile, isIn func(folder string) bool, name string) (message, where string) {
	code = slices.DeleteFunc(slices.Clone(code), func(f goFile) bool { return !isIn(path.Dir(f.path)) || !strings.Contains(f.text, name) })
	for _, f := range parseFiles(code) {
		object := f.syntax.Scope.Lookup(name)
		if object == nil {
			continue
		}
		if d, ok := object.Decl.(*ast.ValueSpec); ok && len(d.Names) == 1 && len(d.Values) == 1 {
			if call, ok := d.Values[0].(*ast.CallExpr); ok && f.member(call.Fun) == "errors.New" && len(call.Args) == 1 {
				if message, constant := text(call.Args[0]); constant {
					return message, f.at(d)
				}
			}
		}
	}
	return "", ""
}
