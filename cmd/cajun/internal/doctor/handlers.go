package doctor

import (
	"go/ast"
	"go/token"
	"path"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// method is a method of an actor's Go type, or a function with a process.
type method struct {
	codeFile
	*ast.FuncDecl
	// receiver, ctx and request are nil if they have no name. request is also nil unless the method is a handler or a process.
	receiver, ctx, request *ast.Ident
	// isHandler is false for processes and helpers.
	isHandler bool
	// selves has the names of the package's fields with the type *cajun.Self.
	selves []string
}

// checkHandlers returns hints about the code of actors.
func checkHandlers(p *project) (hints []Finding) {
	folders := map[string][]goFile{}
	var withActors []string
	for _, f := range slices.Concat(p.code, p.otherCode) {
		folder := path.Dir(f.path)
		folders[folder] = append(folders[folder], f)
		if strings.Contains(f.text, ".Self") && slices.Contains(p.code, f) && !slices.Contains(withActors, folder) {
			withActors = append(withActors, folder)
		}
	}
	for _, folder := range withActors {
		for _, m := range methods(parseFiles(folders[folder])) {
			hints = append(hints, checkSQL(p, m)...)
			if m.isHandler {
				hints = slices.Concat(hints, checkWaits(m), checkLog(m))
			}
		}
	}
	return hints
}

// methods returns the methods of the actors in one package, and its processes.
func methods(files []codeFile) (all []method) {
	actors, selves := actorTypes(files)
	for _, f := range files {
		for _, d := range f.syntax.Decls {
			d, ok := d.(*ast.FuncDecl)
			if !ok || d.Body == nil {
				continue
			}
			m := method{codeFile: f, FuncDecl: d, selves: selves}
			isProcess := f.isInProcess([]ast.Node{d})
			if d.Recv.NumFields() == 1 && slices.Contains(actors, dotted(pointee(d.Recv.List[0].Type))) {
				m.receiver = firstName(d.Recv.List[0])
			} else if !isProcess {
				continue
			}
			if params := d.Type.Params.List; len(params) == 2 && d.Name.IsExported() && isImported(params[1].Type) {
				m.isHandler = f.member(params[0].Type) == "context.Context"
				if m.isHandler || isProcess {
					m.ctx, m.request = firstName(params[0]), firstName(params[1])
				}
			}
			all = append(all, m)
		}
	}
	return all
}

// actorTypes returns the types that the constructors of actors return, and the names of fields with the type *cajun.Self.
func actorTypes(files []codeFile) (actors, selves []string) {
	for _, f := range files {
		isSelf := func(field *ast.Field) bool { return f.member(pointee(field.Type)) == gocmd.Cajun+".Self" }
		for n := range ast.Preorder(f.syntax) {
			switch n := n.(type) {
			case *ast.FuncType:
				if n.Params.NumFields() > 0 && isSelf(n.Params.List[0]) && n.Results.NumFields() == 2 {
					actors = append(actors, dotted(pointee(n.Results.List[0].Type)))
				}
			case *ast.StructType:
				for _, field := range n.Fields.List {
					if isSelf(field) && len(field.Names) > 0 {
						selves = append(selves, field.Names[0].Name)
					}
				}
			}
		}
	}
	return actors, selves
}

// pointee returns T for *T, and other types as they are.
func pointee(t ast.Expr) ast.Expr {
	if pointer, ok := t.(*ast.StarExpr); ok {
		return pointer.X
	}
	return t
}

// isImported reports whether a type is of another package. The path of an import does not tell its name: shop/v1 is shopv1.
func isImported(t ast.Expr) bool {
	_, ok := generic(pointee(t)).(*ast.SelectorExpr)
	return ok
}

func firstName(parameter *ast.Field) *ast.Ident {
	if len(parameter.Names) == 0 {
		return nil
	}
	return parameter.Names[0]
}

// checkWaits finds waits of a handler that ignore its context. Function literals mostly run in other goroutines.
func checkWaits(m method) (hints []Finding) {
	ast.PreorderStack(m.Body, nil, func(n ast.Node, above []ast.Node) bool {
		what := ""
		switch n := n.(type) {
		case *ast.FuncLit, *ast.GoStmt, *ast.DeferStmt:
			return false
		case *ast.CallExpr:
			if m.member(n.Fun) == "time.Sleep" {
				what = "calls time.Sleep"
			}
		case *ast.UnaryExpr:
			if n.Op == token.ARROW && m.mayBlock(n.X) {
				what = "waits for a channel"
			}
		case ast.Stmt:
			if len(above) > 0 {
				clause, ok := above[len(above)-1].(*ast.CommClause)
				return !ok || clause.Comm != n
			}
		}
		if what != "" {
			hints = append(hints, Finding{
				m.at(n),
				"hint: " + what + " in a handler: the wait does not end with ctx, so the call can miss its deadline and block its actor",
				"wait in a select with a case <-ctx.Done(); for later work, use cajun.Schedule or a process",
			})
		}
		return true
	})
	return hints
}

// mayBlock reports whether a channel is time.After, or a field of the actor that has nothing to do with the handler's earlier code. That
// code may have filled it, as for a semaphore, or have passed ctx to the sender.
func (m method) mayBlock(channel ast.Expr) bool {
	if call, ok := channel.(*ast.CallExpr); ok {
		return m.member(call.Fun) == "time.After"
	}
	name := dotted(channel)
	if name == "" || !isVariable(root(channel), m.receiver) {
		return false
	}
	for n := range ast.Preorder(m.Body) {
		if e, ok := n.(ast.Expr); ok && e.Pos() < channel.Pos() && dotted(e) == name {
			return false
		}
	}
	return !slices.ContainsFunc(calls(m.Body), func(call *ast.CallExpr) bool {
		called, ok := call.Fun.(*ast.SelectorExpr)
		return ok && call.Pos() < channel.Pos() && strings.HasPrefix(name, dotted(called.X)+".") && (called.Sel.Name == "Stop" ||
			slices.ContainsFunc(call.Args, func(e ast.Expr) bool { return isVariable(e, m.ctx) }))
	})
}
