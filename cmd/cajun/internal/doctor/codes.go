package doctor

import (
	"fmt"
	"go/ast"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
)

// This file finds errors that lose their code between actors, which use connect-go v2, and code that uses connect-go v1 or gRPC.

const (
	connectV1  = "connectrpc.com/connect"
	connectV2  = "connectrpc.com/connect/v2"
	grpc       = "google.golang.org/grpc"
	grpcStatus = grpc + "/status"
	// grpcStatusType is what grpc/status.Status is an alias of.
	grpcStatusType = grpc + "/internal/status.Status"
)

// otherRPC matches an import of connect-go v1, of gRPC, or of a package that protoc-gen-connect-go has generated.
var otherRPC = regexp.MustCompile(`"(connectrpc\.com/connect|google\.golang\.org/grpc(/\w+)*|[\w./-]+\wconnect)"`)

// checkCodes returns a hint for each error that loses its code. It compiles the project, if that uses another RPC library.
func checkCodes(p *project, kinds []projectKind) []Finding {
	usesOther := func(f goFile) bool { return otherRPC.MatchString(f.text) }
	generatedUsesOther := func(g generatedFile) bool { return otherRPC.MatchString(g.text) }
	needsTypes := slices.ContainsFunc(slices.Concat(p.code, p.otherCode), usesOther) || slices.ContainsFunc(p.generated, generatedUsesOther)
	if len(kinds) == 0 || !needsTypes {
		return nil
	}

	code, err := loadTypes(p)
	if err != nil {
		return []Finding{{"go.mod", "hint: the handlers were not checked for errors of connect-go v1 and gRPC: " + err.Error(),
			"make go build ./... pass, and build cajun with the same version of Go"}}
	}

	handlers := actorHandlers(code, kinds)
	return slices.Concat(checkActorErrors(code, handlers), checkServiceErrors(code, handlers))
}

// checkActorErrors finds errors of connect-go v1 and gRPC that the handler of an actor returns.
func checkActorErrors(code *typedCode, handlers []*ast.FuncDecl) (hints []Finding) {
	flow := &errorFlow{typedCode: code, describe: code.otherError, converts: code.readsOtherCode, results: map[*ast.FuncDecl][]errorOrigin{}}
	seen := map[errorOrigin]bool{}
	for _, handler := range handlers {
		for _, origin := range flow.ofFunction(handler) {
			if seen[origin] {
				continue
			}
			seen[origin] = true

			hints = append(hints, Finding{
				code.at(origin.node),
				fmt.Sprintf("warning: the handler %s of an actor returns %s: Cajun knows only the codes of %s, so callers get the code unknown",
					handler.Name.Name, origin.what, connectV2),
				"return connect.NewError(code, message) of " + connectV2 + "; for an error that you pass on, convert its code, which has " +
					"the same number in all three libraries: see docs/buf.md",
			})
		}
	}
	return hints
}

// checkServiceErrors finds errors of calls to actors that the handler of a service with connect-go v1 or gRPC returns.
func checkServiceErrors(code *typedCode, actors []*ast.FuncDecl) (hints []Finding) {
	flow := &errorFlow{typedCode: code, describe: code.pidError, converts: code.readsCajunCode, results: map[*ast.FuncDecl][]errorOrigin{}}
	seen := map[errorOrigin]bool{}
	for _, handler := range serviceHandlers(code) {
		for _, origin := range flow.ofFunction(handler) {
			if seen[origin] || slices.Contains(actors, handler) {
				continue
			}
			seen[origin] = true

			hints = append(hints, Finding{
				code.at(origin.node),
				fmt.Sprintf("warning: the handler %s of a service with connect-go v1 or gRPC returns %s: that is an error of %s, "+
					"so clients get the code unknown", handler.Name.Name, origin.what, connectV2),
				"convert its code, which has the same number in all three libraries: see docs/buf.md",
			})
		}
	}
	return hints
}

// actorHandlers returns the methods of the project's kinds, in the Go types that constructors of actors return.
func actorHandlers(code *typedCode, kinds []projectKind) (handlers []*ast.FuncDecl) {
	isMethod := map[string]bool{}
	for _, k := range kinds {
		for _, m := range k.Methods {
			isMethod[strings.ToLower(strings.ReplaceAll(m.Name, "_", ""))] = true
		}
	}

	for _, actor := range code.actorTypes() {
		for _, method := range code.methodsOf(actor) {
			name := strings.ToLower(strings.ReplaceAll(method.Name.Name, "_", ""))
			if isMethod[name] && !slices.Contains(handlers, method) {
				handlers = append(handlers, method)
			}
		}
	}
	return handlers
}

// actorTypes returns the types of the values that constructors return. A constructor takes a *cajun.Self first, and has two results.
func (c *typedCode) actorTypes() (actors []types.Type) {
	for _, file := range c.files {
		for n := range ast.Preorder(file) {
			var signature *ast.FuncType
			var body *ast.BlockStmt
			switch n := n.(type) {
			case *ast.FuncDecl:
				signature = n.Type
				body = n.Body
			case *ast.FuncLit:
				signature = n.Type
				body = n.Body
			}
			if body == nil || signature.Params.NumFields() == 0 || signature.Results.NumFields() != 2 {
				continue
			}
			if typeName(c.info.TypeOf(signature.Params.List[0].Type)) != gocmd.Cajun+".Self" {
				continue
			}

			// The declared result can be the generated interface.
			actors = append(actors, c.info.TypeOf(signature.Results.List[0].Type))
			for _, statement := range returnsOf(body) {
				if len(statement.Results) == 2 {
					actors = append(actors, c.info.TypeOf(statement.Results[0]))
				}
			}
		}
	}
	return actors
}

// methodsOf returns the exported methods of a type that the project declares, including promoted ones.
func (c *typedCode) methodsOf(t types.Type) (found []*ast.FuncDecl) {
	if t == nil {
		return nil
	}
	for selection := range types.NewMethodSet(t).Methods() {
		method := selection.Obj().(*types.Func).Origin()
		if d := c.functions[method.FullName()]; d != nil && method.Exported() {
			found = append(found, d)
		}
	}
	return found
}

// serviceHandlers returns the methods of services with connect-go v1 or gRPC. It returns none if the project has an interceptor that
// reads the codes of connect-go v2, because that converts the errors of all handlers.
func serviceHandlers(c *typedCode) (handlers []*ast.FuncDecl) {
	if c.hasConvertingInterceptor() {
		return nil
	}

	for _, name := range slices.Sorted(maps.Keys(c.functions)) {
		d := c.functions[name]
		if d.Recv != nil && d.Name.IsExported() && hasParameter(c.info.Defs[d.Name], connectV1+".Request") {
			handlers = append(handlers, d)
		}
	}
	for _, file := range c.files {
		for _, call := range calls(file) {
			registers := c.object(call.Fun)
			if !hasParameter(registers, connectV1+".HandlerOption") && !hasParameter(registers, grpc+".ServiceRegistrar") {
				continue
			}
			for _, argument := range call.Args {
				handlers = append(handlers, c.methodsOf(c.info.TypeOf(argument))...)
			}
		}
	}
	return handlers
}

// hasConvertingInterceptor reports whether an interceptor of connect-go v1 or gRPC reads codes of connect-go v2, itself or in a
// function that it calls.
func (c *typedCode) hasConvertingInterceptor() bool {
	readsCodes := func(n ast.Node) bool { return slices.ContainsFunc(calls(n), c.readsCajunCode) }
	callsReader := func(call *ast.CallExpr) bool {
		function := c.callee(call)
		return function != nil && c.functions[function.FullName()] != nil && readsCodes(c.functions[function.FullName()])
	}
	isNext := func(field *ast.Field) bool {
		name := typeName(c.info.TypeOf(field.Type))
		return name == connectV1+".UnaryFunc" || name == grpc+".UnaryHandler"
	}

	for _, file := range c.files {
		for _, d := range file.Decls {
			for n := range ast.Preorder(d) {
				signature, ok := n.(*ast.FuncType)
				isInterceptor := ok && slices.ContainsFunc(signature.Params.List, isNext)
				if isInterceptor && (readsCodes(d) || slices.ContainsFunc(calls(d), callsReader)) {
					return true
				}
			}
		}
	}
	return false
}

// otherError describes an expression that makes an error of connect-go v1 or gRPC. It returns "" for others.
func (c *typedCode) otherError(e ast.Expr) string {
	if typeName(c.info.TypeOf(e)) == connectV1+".Error" {
		return "an error of connect-go v1"
	}
	call, ok := e.(*ast.CallExpr)
	if !ok || c.callee(call) == nil {
		return ""
	}

	function := c.callee(call)
	switch function.FullName() {
	case grpcStatus + ".Error", grpcStatus + ".Errorf", grpcStatus + ".ErrorProto", "(*" + grpcStatusType + ").Err":
		return "an error of grpc/status"
	}

	receiver := receiverOf(function)
	if receiver == nil || !strings.Contains(receiver.Name(), "Client") || function.Name() == "Close" {
		return ""
	}
	constructor := receiver.Pkg().Scope().Lookup("New" + receiver.Name())
	switch {
	case receiver.Pkg().Path() == connectV1, hasParameter(constructor, connectV1+".ClientOption"), hasParameter(function, connectV1+".Request"):
		return "the error of a client of connect-go v1"
	case receiver.Pkg().Path() == grpc, hasParameter(function, grpc+".CallOption"):
		return "the error of a gRPC client"
	}
	return ""
}

// pidError describes a call to an actor. It returns "" for other expressions.
func (c *typedCode) pidError(e ast.Expr) string {
	call, ok := e.(*ast.CallExpr)
	if !ok || c.callee(call) == nil {
		return ""
	}
	receiver := receiverOf(c.callee(call))
	if receiver == nil {
		return ""
	}

	kind, isPid := strings.CutSuffix(receiver.Name(), "Pid")
	if !isPid || !hasParameter(c.callee(call), "context.Context") || receiver.Pkg().Scope().Lookup("Host"+kind) == nil {
		return ""
	}
	return "the error of " + receiver.Name() + "." + c.callee(call).Name()
}

// readsOtherCode reports whether a call takes an error of connect-go v1 or gRPC apart. A mere test for one code does not.
func (c *typedCode) readsOtherCode(call *ast.CallExpr) bool {
	return c.extracts(call, connectV1+".Error") || qualified(c.object(call.Fun)) == grpcStatus+".FromError"
}

// readsCajunCode reports whether a call reads the code of an error of connect-go v2.
func (c *typedCode) readsCajunCode(call *ast.CallExpr) bool {
	return c.extracts(call, connectV2+".Error") || qualified(c.object(call.Fun)) == connectV2+".CodeOf"
}

// extracts reports whether a call is errors.As or errors.AsType for a pointer to a named type.
func (c *typedCode) extracts(call *ast.CallExpr, name string) bool {
	if len(call.Args) == 0 {
		return false
	}

	switch qualified(c.object(call.Fun)) {
	case "errors.As":
		target, ok := c.info.TypeOf(call.Args[len(call.Args)-1]).(*types.Pointer)
		return ok && typeName(target.Elem()) == name
	case "errors.AsType":
		results, ok := c.info.TypeOf(call).(*types.Tuple)
		return ok && typeName(results.At(0).Type()) == name
	}
	return false
}
