package rpc

import (
	"go/token"
	"reflect"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
	grpccodes "google.golang.org/grpc/codes"
	grpcstatus "google.golang.org/grpc/status"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file describes the type of a cause: its name, and in a second line its methods. They tell which interfaces it cannot have.

// otherMethod stands for a method whose name is not known.
const otherMethod = "?"

// describeType returns the stored form of a type.
func describeType(t reflect.Type) string {
	if methods := methodsOf(t); len(methods) > 0 && isRestored(t) {
		return typeName(t) + "\n" + strings.Join(methods, " ")
	}
	return typeName(t)
}

// parseType returns the parts of the result of describeType.
func parseType(stored string) (name string, methods []string) {
	name, list, _ := strings.Cut(stored, "\n")
	return name, strings.Fields(list)
}

// nameOf returns the name of the type of a cause.
func nameOf(c *statev1.Cause) string {
	name, _, _ := strings.Cut(c.GetType(), "\n")
	return name
}

// isNamed reports whether a type is stored with this name.
func isNamed(t reflect.Type, name string) bool { return typeName(t) == name }

// typeName returns the name of a type with the path of its package.
func typeName(t reflect.Type) string {
	switch {
	case t.Name() != "":
		return storedPackage(t.PkgPath()) + "." + t.Name()
	case t.Kind() == reflect.Pointer:
		return "*" + typeName(t.Elem())
	}
	return t.String()
}

const module = "github.com/cajun-go/cajun/"

// storedPackage returns the path under which the error types of a package are stored. Those of this module keep their first paths, so that
// the stored errors of workflows still match.
func storedPackage(path string) string {
	if path == module+"internal/query" {
		return module + "internal/view/query"
	}
	if rest, isRuntime := strings.CutPrefix(path, module+"runtime/"); isRuntime && rest != "engine" {
		return module + "internal/" + rest
	}
	return path
}

// isRestored reports whether errors.As gets a type from the causes. Not so for the types that the error with the causes has itself, and
// for those that no program can name.
func isRestored(t reflect.Type) bool {
	if t.Implements(reflect.TypeFor[Carrier]()) || t == reflect.TypeFor[*connect.Error]() {
		return false
	}
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	pkg := t.PkgPath()
	isOwn := strings.HasPrefix(pkg, module+"internal/") || strings.HasPrefix(pkg, module+"runtime/")
	return token.IsExported(t.Name()) || (pkg != "errors" && pkg != "fmt" && !isOwn)
}

// isOfEngine reports whether the engine asks errors for a type. Its questions end no run for errors that may have been there.
func isOfEngine(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	return strings.HasPrefix(t.PkgPath(), module+"runtime/") || t.PkgPath() == module+"state"
}

// mayHaveMovedTo reports whether t can be a type that had another name when an error was stored.
func mayHaveMovedTo(t reflect.Type) bool {
	return t.Kind() != reflect.Interface && isRestored(t) && !isOfEngine(t)
}

// canMove reports whether a stored name is that of a named type that a program may ask for under another name. Those of the engine
// keep their names, and those of the packages errors and fmt have no exported ones.
func canMove(name string) bool {
	name = strings.TrimPrefix(name, "*")
	rest, isOwn := strings.CutPrefix(name, module+"internal/")
	isHidden := strings.HasPrefix(name, "errors.") || strings.HasPrefix(name, "fmt.") || (isOwn && !strings.HasPrefix(rest, "test/"))
	return name != "" && !strings.HasPrefix(name, "struct {") && !isHidden
}

// mayMatchOthers reports whether the method Is of a type has to be asked about errors of other types. That of a gRPC status compares only
// its own type.
func mayMatchOthers(t reflect.Type) bool {
	return isRestored(t) && t != reflect.TypeOf(grpcstatus.Error(grpccodes.Unknown, ""))
}

// methodsOf returns the methods of a type besides Error, with their signatures. It knows only names that are common in errors, because
// the linker keeps all methods of a program that lists them, or that asks for a name which is no constant.
func methodsOf(t reflect.Type) (names []string) {
	add := func(m reflect.Method, has bool) {
		if has {
			names = append(names, m.Name+signatureOf(m.Type, t.Kind() != reflect.Interface))
		}
	}
	add(t.MethodByName("Error"))
	add(t.MethodByName("Unwrap"))
	add(t.MethodByName("Is"))
	add(t.MethodByName("As"))
	add(t.MethodByName("Timeout"))
	add(t.MethodByName("Temporary"))
	add(t.MethodByName("Retryable"))
	add(t.MethodByName("Code"))
	add(t.MethodByName("ErrorCode"))
	add(t.MethodByName("StatusCode"))
	add(t.MethodByName("GRPCStatus"))
	add(t.MethodByName("SQLState"))
	names = append(names, slices.Repeat([]string{otherMethod}, t.NumMethod()-len(names))...)
	return slices.DeleteFunc(names, func(name string) bool { return strings.HasPrefix(name, "Error(") })
}

// signatureOf returns the parameters and the results of a method, without spaces.
func signatureOf(f reflect.Type, hasReceiver bool) string {
	var in, out []string
	for t := range f.Ins() {
		in = append(in, t.String())
	}
	for t := range f.Outs() {
		out = append(out, t.String())
	}
	if hasReceiver {
		in = in[1:]
	}
	return strings.ReplaceAll("("+strings.Join(in, ",")+")"+strings.Join(out, ","), " ", "")
}

// mayImplement reports whether a type with these methods can have an interface.
func mayImplement(methods []string, t reflect.Type) bool {
	for _, name := range methodsOf(t) {
		i := slices.Index(methods, name)
		if i < 0 {
			return false
		}
		methods = slices.Concat(methods[:i], methods[i+1:])
	}
	return true
}
