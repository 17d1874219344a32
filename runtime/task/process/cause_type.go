package process

import (
	"go/token"
	"reflect"
	"slices"
	"strings"

	"connectrpc.com/connect/v2"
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

// isRestored reports whether errors.As gets a type from the causes. Not so for the types that a stored error has itself, and for
// those that no program can name. So the questions of this module about its own errors never end a run.
func isRestored(t reflect.Type) bool {
	if t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	if t == reflect.TypeFor[Final]() || t == reflect.TypeFor[connect.Error]() {
		return false
	}
	pkg := t.PkgPath()
	isOwn := strings.HasPrefix(pkg, module+"internal/") || strings.HasPrefix(pkg, module+"runtime/")
	return token.IsExported(t.Name()) || (pkg != "errors" && pkg != "fmt" && !isOwn)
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
