package mcp

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// maxName is the length of the names of tools and arguments that all models accept.
const maxName = 64

// fits reports whether all models accept a name. One name that they refuse makes them refuse all tools.
func fits(name string) bool { return len(name) <= maxName && protoreflect.Name(name).IsValid() }

// hashed returns a name that fits. It has a hash of the full name of a descriptor, and the end of name.
func hashed(d protoreflect.Descriptor, name string) string {
	return fmt.Sprintf("t%.4x_%s", sha256.Sum256([]byte(d.FullName())), name[max(0, len(name)-maxName+10):])
}

// toolNames returns the name of the tool of each method. It is Service_Method, with the package if another method can have that
// name, and with a hash if it is still ambiguous or too long.
func toolNames(methods []protoreflect.MethodDescriptor) (names []string) {
	choices := func(m protoreflect.MethodDescriptor) []string {
		return []string{string(m.Parent().Name() + "_" + m.Name()), strings.ReplaceAll(string(m.FullName()), ".", "_")}
	}
	users := make(map[string][]protoreflect.FullName)
	for _, m := range methods {
		for _, name := range choices(m) {
			if !slices.Contains(users[name], m.FullName()) { // a kind with an alias is there twice
				users[name] = append(users[name], m.FullName())
			}
		}
	}
	for _, m := range methods {
		name := choices(m)[0]
		if len(users[name]) > 1 {
			name = choices(m)[1]
		}
		if len(users[name]) > 1 || !fits(name) {
			name = hashed(m, name)
		}
		names = append(names, name)
	}
	return names
}

// fieldNamed returns the field that protobuf's JSON reads under a name, or nil.
func fieldNamed(m protoreflect.MessageDescriptor, name string) protoreflect.FieldDescriptor {
	if f := m.Fields().ByJSONName(name); f != nil {
		return f
	}
	return m.Fields().ByTextName(name)
}

// jsonNames returns the names under which protobuf's JSON reads a field. It has none if proto2 has let other fields take both.
func jsonNames(f protoreflect.FieldDescriptor) []string {
	return slices.DeleteFunc([]string{f.JSONName(), f.TextName()}, func(name string) bool {
		return fieldNamed(f.ContainingMessage(), name) != f
	})
}

// argumentName returns the name of a field in a schema, or "" if JSON cannot set the field.
func argumentName(f protoreflect.FieldDescriptor) string {
	names := jsonNames(f)
	if i := slices.IndexFunc(names, fits); i >= 0 {
		return names[i]
	}
	if len(names) == 0 {
		return ""
	}
	return hashed(f, string(f.Name()))
}
