package doctor

import (
	"go/ast"
	"path"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/cluster/declared"
)

// This file finds out whether code runs in processes with a version, without one, or in both. It follows the functions that the methods
// of processes name. A helper that it cannot trace counts as code without a version, unless the project has no such process.

// processCode has the functions of a project, and the processes in which they run.
type processCode struct {
	module    string
	functions map[*ast.FuncDecl]*codeFunction
	// named has the functions and methods by their folder and name.
	named map[[2]string][]*codeFunction
	// untraced applies to the code that no method of a process is known to reach.
	untraced versionSet
}

// codeFunction is a function or a method of the project.
type codeFunction struct {
	*ast.FuncDecl
	file     codeFile
	versions versionSet
	// isMethod is true if it implements a process of a proto file. isTraced is true if such a method leads to it.
	isMethod, isTraced bool
}

func newProcessCode(p *project, files []codeFile, kinds []projectKind) *processCode {
	c := &processCode{module: p.module.Module.Path, functions: map[*ast.FuncDecl]*codeFunction{}, named: map[[2]string][]*codeFunction{}}
	var all []*codeFunction
	for _, f := range files {
		for _, d := range f.syntax.Decls {
			if d, ok := d.(*ast.FuncDecl); ok && d.Body != nil {
				function := &codeFunction{FuncDecl: d, file: f}
				name := [2]string{path.Dir(f.path), d.Name.Name}
				all = append(all, function)
				c.functions[d] = function
				c.named[name] = append(c.named[name], function)
			}
		}
	}

	var ofProject versionSet
	for _, k := range kinds {
		for _, m := range k.Methods {
			if !m.IsProcess {
				continue
			}
			ofProject |= setOf(m.Versions)
			for _, function := range all {
				if function.implements(m) {
					function.isMethod = true
					function.isTraced = true
					function.versions |= setOf(m.Versions)
				}
			}
		}
	}

	c.untraced = withoutVersion
	if ofProject == withVersion {
		c.untraced = withVersion
	}
	for _, function := range all {
		if function.isMethod {
			c.spread(function)
		}
	}
	return c
}

// implements reports whether a function has the name and the parameters of a process.
func (f *codeFunction) implements(m declared.Method) bool {
	params := f.Type.Params.List
	if f.Recv == nil || len(params) != 2 || !isGoName(f.Name.Name, m.Name) || !f.file.isInProcess([]ast.Node{f.FuncDecl}) {
		return false
	}

	request := dotted(pointee(params[1].Type))
	request = request[strings.LastIndex(request, ".")+1:]
	return isGoName(request, nameInPackage(m.Request))
}

// isGoName reports whether generated code can have a name for one in a proto file.
func isGoName(inGo, inProto string) bool {
	separators := strings.NewReplacer("_", "", ".", "")
	return strings.EqualFold(separators.Replace(inGo), separators.Replace(inProto))
}

func nameInPackage(m protoreflect.MessageDescriptor) string {
	return strings.TrimPrefix(string(m.FullName()), string(m.ParentFile().Package()))
}

// spread passes the versions of a function on to those that it names.
func (c *processCode) spread(from *codeFunction) {
	ast.PreorderStack(from.FuncDecl, nil, func(n ast.Node, above []ast.Node) bool {
		to := c.referredTo(from, n, above)
		if to == nil || to.isMethod {
			return true
		}

		added := from.versions & from.file.allowedVersions(append(slices.Clip(above), n)) &^ to.versions
		if added != 0 || !to.isTraced {
			to.isTraced = true
			to.versions |= added
			c.spread(to)
		}
		return true
	})
}

// referredTo returns the function of the project that a node in a function names. It returns nil if there is none, or more than one.
func (c *processCode) referredTo(in *codeFunction, n ast.Node, above []ast.Node) *codeFunction {
	folder := path.Dir(in.file.path)
	var name string
	fits := func(f *codeFunction) bool { return f.Recv == nil }

	switch n := n.(type) {
	case *ast.Ident:
		isLocal := n.Obj != nil && n.Obj.Kind != ast.Fun
		if isLocal || n == in.Name || isSelected(n, above) {
			return nil
		}
		name = n.Name
	case *ast.SelectorExpr:
		name = n.Sel.Name
		x, _ := n.X.(*ast.Ident)
		switch {
		case x != nil && x.Obj == nil && in.file.imports[x.Name] != "":
			folder = path.Clean(strings.TrimPrefix(in.file.imports[x.Name]+"/", c.module+"/"))
		case x != nil && x.Obj != nil && in.Recv != nil && contains(in.Recv, x.Obj.Pos()):
			fits = func(f *codeFunction) bool { return f.receiver() == in.receiver() }
		default:
			// Without the type of x, only a parameter with a process shows that this is not a method of another package.
			fits = func(f *codeFunction) bool { return f.Recv != nil && f.file.isInProcess([]ast.Node{f.FuncDecl}) }
		}
	default:
		return nil
	}

	found := slices.DeleteFunc(slices.Clone(c.named[[2]string{folder, name}]), func(f *codeFunction) bool { return !fits(f) })
	if len(found) != 1 {
		return nil
	}
	return found[0]
}

// isSelected reports whether a name follows a dot.
func isSelected(name *ast.Ident, above []ast.Node) bool {
	if len(above) == 0 {
		return false
	}
	selector, ok := above[len(above)-1].(*ast.SelectorExpr)
	return ok && selector.Sel == name
}

// receiver returns the name of a method's type, or "" for a function.
func (f *codeFunction) receiver() string {
	if f.Recv.NumFields() == 0 {
		return ""
	}
	return dotted(generic(pointee(f.Recv.List[0].Type)))
}

// pathTo returns the nodes from the file down to one in it.
func (f codeFile) pathTo(target ast.Node) (found []ast.Node) {
	ast.PreorderStack(f.syntax, nil, func(n ast.Node, above []ast.Node) bool {
		if n == target {
			found = append(slices.Clone(above), n)
		}
		return found == nil && contains(n, target.Pos())
	})
	return found
}

// functionAt returns the declared function that has a node, or nil.
func (c *processCode) functionAt(f codeFile, n ast.Node) *codeFunction {
	for _, d := range f.syntax.Decls {
		if d, ok := d.(*ast.FuncDecl); ok && contains(d, n.Pos()) {
			return c.functions[d]
		}
	}
	return nil
}

// versionsAt returns the processes in which a node of a file can run.
func (c *processCode) versionsAt(f codeFile, n ast.Node) versionSet {
	versions := c.untraced
	if function := c.functionAt(f, n); function != nil && function.isTraced {
		versions = function.versions
	}
	return versions & f.allowedVersions(f.pathTo(n))
}

// beginsStep reports whether some code in a function begins a step of a process with a version, itself or in a function that it names.
// seen has the code that was searched already.
func (c *processCode) beginsStep(in *codeFunction, code ast.Node, seen map[ast.Node]bool) (begins bool) {
	if seen[code] {
		return false
	}
	seen[code] = true

	ast.PreorderStack(code, nil, func(n ast.Node, above []ast.Node) bool {
		if begins {
			return false
		}
		hasVersion := func() bool { return in.file.allowedVersions(in.file.pathTo(n)).has(withVersion) }
		if other := c.referredTo(in, n, above); other != nil && !other.isMethod && hasVersion() {
			begins = c.beginsStep(other, other.Body, seen)
		}

		switch n := n.(type) {
		case *ast.CallExpr:
			_, isStep := in.file.step(n, nil)
			begins = isStep && hasVersion()
		case *ast.Ident:
			if _, body := function(n); body != nil && n.Obj.Kind == ast.Var && hasVersion() {
				begins = c.beginsStep(in, body, seen)
			}
		case *ast.FuncLit:
			isBranch := in.file.isInProcess([]ast.Node{n}) && (len(above) == 0 || !isCallOf(above[len(above)-1], n))
			return !isBranch // it runs later, with a Process of its own
		}
		return true
	})
	return begins
}

func isCallOf(n ast.Node, function ast.Expr) bool {
	call, ok := n.(*ast.CallExpr)
	return ok && call.Fun == function
}
