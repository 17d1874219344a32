package schema

import (
	"maps"
	"slices"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun/internal/spec/protofile"
)

// state finds the message that holds the durable state. It returns nil if there is none.
func (p *protoFiles) state(in where, name string) *Message {
	m := p.named(in.at("state"), name, "State")
	if m == nil {
		return nil
	}
	if required := m.Desc.RequiredNumbers(); required.Len() > 0 {
		// The runtime could not load a new actor.
		in.at("state").refuse("state %q has the required field %q, but the state of a new actor is empty: make the field optional",
			name, m.Desc.Fields().ByNumber(required.Get(0)).Name())
		return nil
	}
	return new(p.message(m))
}

// ifFiltered explains a message that the proto file declares, and that the plugin does not get.
const ifFiltered = " If buf.gen.yaml has the setting types, add the message there, because buf does not follow names in options"

// named finds the message that an option of an actor names. It returns nil if there is none. The name of such a message usually ends
// with suffix.
func (p *protoFiles) named(in where, name, suffix string) *protogen.Message {
	if name == "" {
		return nil
	}
	refuse := func(format string, args ...any) *protogen.Message {
		in.refuse("%s %q "+format, append([]any{in.field.Name(), name}, args...)...)
		return nil
	}
	example := in.file.Package().Append(protoreflect.Name(in.subject + suffix))
	full := protoreflect.FullName(name)
	m, ok := p.messages[full]
	switch {
	case ok && m.Desc.IsMapEntry():
		return refuse("is the entry of a map field: write the full name of a message, such as %q", example)
	case ok && !sees(in.file, m.Desc.ParentFile()):
		// The file is known only because another file of this invocation imports it.
		return refuse("is declared in a file that this one does not import: add import %q", m.Desc.ParentFile().Path())
	case ok:
		return m
	}
	if nearby, ok := p.nearby(in.file.Package(), name); ok {
		return refuse("is not a full message name: write %q", nearby)
	}
	if kind := p.kindOf(full); kind != "" {
		return refuse("is %s, but an actor's %s must be a message: write the full name of a message, such as %q", kind,
			in.field.Name(), example)
	}
	if similar := p.similar(in.file, name); similar != "" {
		return refuse("is not a message: did you mean %q?"+ifFiltered, similar)
	}
	return refuse("is not a message in this file or its imports: write the full name of a message, such as %q, and "+
		"import the file that declares it."+ifFiltered, example)
}

// nearby finds a message by a name without its package or with a leading dot, because other places
// of a proto file allow such names.
func (p *protoFiles) nearby(scope protoreflect.FullName, name string) (protoreflect.FullName, bool) {
	if name[0] == '.' {
		_, ok := p.messages[protoreflect.FullName(name[1:])]
		return protoreflect.FullName(name[1:]), ok
	}
	for ; scope != ""; scope = scope.Parent() {
		candidate := scope + "." + protoreflect.FullName(name)
		if _, ok := p.messages[candidate]; ok {
			return candidate, true
		}
	}
	return "", false
}

// similar finds an imported message with almost the same name, or none.
func (p *protoFiles) similar(file protoreflect.FileDescriptor, name string) protoreflect.FullName {
	best := protoreflect.FullName("")
	least := 1 + min(2, len(name)/4)
	for _, full := range slices.Sorted(maps.Keys(p.messages)) {
		m := p.messages[full].Desc
		if m.IsMapEntry() || !sees(file, m.ParentFile()) {
			continue
		}
		if d := distance(name, string(full)); d < least {
			best = full
			least = d
		}
	}
	return best
}

// distance returns the edit distance of a and b in bytes.
func distance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		diagonal := row[0]
		row[0] = i + 1
		for j := range len(b) {
			change := diagonal
			if a[i] != b[j] {
				change++
			}
			diagonal = row[j+1]
			row[j+1] = min(change, row[j]+1, diagonal+1)
		}
	}
	return row[len(b)]
}

// kindOf returns a description of the element that has the name, if the element is not a message,
// or "".
func (p *protoFiles) kindOf(name protoreflect.FullName) string {
	files := new(protoregistry.Files)
	for _, file := range p.gen.Files {
		_ = files.RegisterFile(file.Desc) // protogen has refused conflicts
	}
	found, _ := files.FindDescriptorByName(name)
	switch d := found.(type) {
	case protoreflect.EnumDescriptor:
		return "an enum"
	case protoreflect.ServiceDescriptor:
		return "a service"
	case protoreflect.FieldDescriptor:
		if !d.IsExtension() {
			return "a field of " + string(name.Parent())
		}
	}
	if files.NumFilesByPackage(name) > 0 {
		return "a package"
	}
	return ""
}

// sees reports whether two files are the same, or from imports to directly or indirectly.
func sees(from, to protoreflect.FileDescriptor) bool {
	return slices.ContainsFunc(protofile.WithImports(from), func(f protoreflect.FileDescriptor) bool { return f.Path() == to.Path() })
}
