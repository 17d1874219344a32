package doctor

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// codeFile is a Go file of the project. Package go/parser has resolved its variables. It cannot resolve the keys of
// composite literals, nor names of other files. Type checking would, but needs the compiled code of all imported packages.
type codeFile struct {
	path    string
	set     *token.FileSet
	syntax  *ast.File
	imports map[string]string // from names to import paths
	aliases map[string]bool   // other names of cajun.Process in this package
}

// step is a call in a process that stores something under a name.
type step struct {
	kind string
	name ast.Expr
	call *ast.CallExpr
	// path leads from the function to which the process belongs to the call.
	path []ast.Node
	// signature and body are those of the step's function. They are nil if it is not in this file.
	signature *ast.FuncType
	body      *ast.BlockStmt
}

// parseCode parses the project's own code. It leaves out files with syntax errors, because the compiler explains them.
// In a package with processes, it includes files that do not import Cajun, because they can use an alias.
func parseCode(p *project) []codeFile {
	hasProcess := map[string]bool{}
	for _, f := range p.code {
		if strings.Contains(f.text, ".Process[") {
			hasProcess[path.Dir(f.path)] = true
		}
	}
	others := slices.DeleteFunc(slices.Clone(p.otherCode), func(f goFile) bool { return !hasProcess[path.Dir(f.path)] })
	return parseFiles(slices.Concat(p.code, others))
}

func parseFiles(sources []goFile) (files []codeFile) {
	aliases := map[string]map[string]bool{}
	for _, source := range sources {
		f := codeFile{path: source.path, set: token.NewFileSet(), imports: map[string]string{}}
		var err error
		f.syntax, err = parser.ParseFile(f.set, source.path, source.text, parser.ParseComments)
		if err != nil {
			continue
		}
		for _, spec := range f.syntax.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value)
			name := path.Base(strings.TrimSuffix(imported, "/v2"))
			if spec.Name != nil {
				name = spec.Name.Name
			}
			f.imports[name] = imported
		}
		folder := path.Dir(source.path)
		if aliases[folder] == nil {
			aliases[folder] = map[string]bool{}
		}
		f.aliases = aliases[folder]
		for _, d := range f.syntax.Decls {
			if types, ok := d.(*ast.GenDecl); ok {
				f.addAliases(types)
			}
		}
		if !ast.IsGenerated(f.syntax) {
			files = append(files, f)
		}
	}
	return files
}

func (f codeFile) addAliases(d *ast.GenDecl) {
	for _, spec := range d.Specs {
		if t, ok := spec.(*ast.TypeSpec); ok && t.Assign.IsValid() && f.isProcess(t.Type) {
			f.aliases[t.Name.Name] = true
		}
	}
}

// at returns the position of a node in the project.
func (f codeFile) at(n ast.Node) string { return f.set.PositionFor(n.Pos(), false).String() }

func (f codeFile) line(n ast.Node) int { return f.set.PositionFor(n.Pos(), false).Line }

// isCajun reports whether a name in the code means the package cajun.
func (f codeFile) isCajun(e ast.Expr) bool {
	name, ok := e.(*ast.Ident)
	return ok && name.Obj == nil && f.imports[name.Name] == gocmd.Cajun
}

// isProcess reports whether a type is cajun.Process, or an alias.
func (f codeFile) isProcess(t ast.Expr) bool {
	switch t := generic(t).(type) {
	case *ast.SelectorExpr:
		return f.isCajun(t.X) && t.Sel.Name == "Process"
	case *ast.Ident:
		return f.aliases[t.Name]
	}
	return false
}

// steps returns the steps of all processes in the file, in the order of the text.
func (f codeFile) steps() (all []step) {
	ast.PreorderStack(f.syntax, nil, func(n ast.Node, above []ast.Node) bool {
		if call, ok := n.(*ast.CallExpr); ok {
			if s, ok := f.step(call, above); ok {
				all = append(all, s)
			}
		}
		return true
	})
	return all
}

func (f codeFile) step(call *ast.CallExpr, above []ast.Node) (s step, ok bool) {
	called, ok := generic(call.Fun).(*ast.SelectorExpr)
	if !ok {
		return s, false
	}
	process := called.X
	args := call.Args
	if f.isCajun(process) && len(args) > 0 {
		process = ast.Unparen(args[0])
		args = args[1:]
	} else if !f.isVariableOfProcess(withoutOptions(process)) {
		return s, false
	}
	if len(args) < 2 {
		return s, false
	}
	s = step{kind: called.Sel.Name, name: args[0], call: call, path: append(slices.Clone(above), call)}
	switch s.kind {
	case "Step", "Turn", "Wait":
		s.signature, s.body = function(args[len(args)-1])
	case "Sleep", "SleepUntil", "Await":
	case "First", "All": // their branches are code of the process, which runs again
	default:
		return s, false
	}
	s.path = s.path[owner(withoutOptions(process), s.path):]
	return s, true
}

// withoutOptions returns p for p.With(options), and for a variable that is declared with it. It returns other expressions as they are.
func withoutOptions(e ast.Expr) ast.Expr {
	value := ast.Unparen(e)
	if name, ok := value.(*ast.Ident); ok && name.Obj != nil {
		if d, ok := name.Obj.Decl.(*ast.AssignStmt); ok && len(d.Lhs) == 1 && !contains(d, name.Pos()) {
			value = d.Rhs[0]
		}
	}
	if call, ok := value.(*ast.CallExpr); ok {
		if called, ok := call.Fun.(*ast.SelectorExpr); ok && called.Sel.Name == "With" {
			return withoutOptions(called.X)
		}
	}
	return e
}

// isVariableOfProcess reports whether an expression is a variable with the type *cajun.Process.
func (f codeFile) isVariableOfProcess(e ast.Expr) bool {
	name, ok := e.(*ast.Ident)
	if !ok || name.Obj == nil {
		return false
	}
	var declared ast.Expr
	switch d := name.Obj.Decl.(type) {
	case *ast.Field:
		declared = d.Type
	case *ast.ValueSpec:
		declared = d.Type
	}
	pointer, ok := declared.(*ast.StarExpr)
	return ok && f.isProcess(pointer.X)
}

// owner returns the index of the function that declares the process. For a field, that is the outermost function.
func owner(process ast.Expr, path []ast.Node) (index int) {
	name, ok := process.(*ast.Ident)
	for i := len(path) - 1; i >= 0; i-- {
		switch path[i].(type) {
		case *ast.FuncDecl, *ast.FuncLit:
			index = i
			if ok && name.Obj != nil && contains(path[i], name.Obj.Pos()) {
				return i
			}
		}
	}
	return index
}

// function returns the function that an expression names, if it is in the same file.
func function(e ast.Expr) (*ast.FuncType, *ast.BlockStmt) {
	switch e := ast.Unparen(e).(type) {
	case *ast.FuncLit:
		return e.Type, e.Body
	case *ast.Ident:
		if e.Obj == nil {
			break
		}
		switch d := e.Obj.Decl.(type) {
		case *ast.FuncDecl:
			return d.Type, d.Body
		case *ast.AssignStmt:
			if f, ok := d.Rhs[0].(*ast.FuncLit); ok && len(d.Rhs) == 1 {
				return f.Type, f.Body
			}
		}
	}
	return nil, nil
}

// text returns the value of a constant string. It returns false for others, and for constants of other files.
func text(e ast.Expr) (string, bool) {
	switch e := ast.Unparen(e).(type) {
	case *ast.BasicLit:
		value, err := strconv.Unquote(e.Value)
		return value, err == nil
	case *ast.BinaryExpr:
		x, constant := text(e.X)
		y, also := text(e.Y)
		return x + y, constant && also
	case *ast.Ident:
		if e.Obj == nil || e.Obj.Kind != ast.Con {
			break
		}
		if d, ok := e.Obj.Decl.(*ast.ValueSpec); ok && len(d.Names) == 1 && len(d.Values) == 1 {
			return text(d.Values[0])
		}
	}
	return "", false
}

// generic returns an expression without its type arguments.
func generic(e ast.Expr) ast.Expr {
	switch e := ast.Unparen(e).(type) {
	case *ast.IndexExpr:
		return e.X
	case *ast.IndexListExpr:
		return e.X
	default:
		return e
	}
}

func contains(n ast.Node, at token.Pos) bool { return n.Pos() <= at && at < n.End() }
