// Package column describes a state as a row of a table. SQL, the console and the gateway show the same fields.
package column

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// Fields returns the fields of a message that readers may see, ordered by number.
func Fields(m protoreflect.MessageDescriptor) []protoreflect.FieldDescriptor {
	return slices.DeleteFunc(AllFields(m), func(f protoreflect.FieldDescriptor) bool { return !IsShown(f) })
}

// AllFields is Fields with the hidden ones.
func AllFields(m protoreflect.MessageDescriptor) (fields []protoreflect.FieldDescriptor) {
	for i := range m.Fields().Len() {
		fields = append(fields, m.Fields().Get(i))
	}
	slices.SortFunc(fields, func(a, b protoreflect.FieldDescriptor) int { return cmp.Compare(a.Number(), b.Number()) })
	return fields
}

// IsShown reports whether a column may show a field. The bytes of an Any are a whole message, with its hidden fields.
func IsShown(f protoreflect.FieldDescriptor) bool {
	return !IsHidden(f) && f.FullName() != Any+".value"
}

// IsNullable reports whether the column of a field is null while the field is not set. Other fields then have their default.
func IsNullable(f protoreflect.FieldDescriptor) bool {
	return f.HasPresence() && !f.ContainingMessage().IsMapEntry() && (!f.HasDefault() || f.ContainingOneof() != nil)
}

// Key returns the name of the column with the actor's key. No field has this name.
func Key(state protoreflect.MessageDescriptor) string { return freeName(state, "key") }

// Home returns the name of the column with the actor's home. No field has this name.
func Home(state protoreflect.MessageDescriptor) string { return freeName(state, "home") }

func freeName(state protoreflect.MessageDescriptor, name string) string {
	for state.Fields().ByName(protoreflect.Name(name)) != nil {
		name = "actor_" + name
	}
	return name
}

// Path returns the fields that a name such as "address.city" leads through. It returns nil unless readers may see all of them.
func Path(m protoreflect.MessageDescriptor, name string) (path []protoreflect.FieldDescriptor) {
	for part := range strings.SplitSeq(name, ".") {
		if m == nil {
			return nil
		}
		f := m.Fields().ByName(protoreflect.Name(part))
		if f == nil || !IsShown(f) {
			return nil
		}
		path, m = append(path, f), f.Message()
		if f.Cardinality() == protoreflect.Repeated {
			m = nil
		}
	}
	return path
}

// These are the messages that are one value in a column.
const (
	Timestamp protoreflect.FullName = "google.protobuf.Timestamp"
	Duration  protoreflect.FullName = "google.protobuf.Duration"
)

// Any is the message that contains another one as bytes.
const Any protoreflect.FullName = "google.protobuf.Any"

// MessageName returns the name of a field's message, or "" for other types.
func MessageName(f protoreflect.FieldDescriptor) protoreflect.FullName {
	if f.Message() == nil {
		return ""
	}
	return f.Message().FullName()
}

// Wrapped returns the field in a wrapper such as google.protobuf.StringValue, or nil if f has another type.
func Wrapped(f protoreflect.FieldDescriptor) protoreflect.FieldDescriptor {
	if m := f.Message(); m != nil && m.ParentFile().Path() == "google/protobuf/wrappers.proto" {
		return m.Fields().ByNumber(1)
	}
	return nil
}

// IsJSON reports whether a field has several values, which its column shows as JSON.
func IsJSON(f protoreflect.FieldDescriptor) bool {
	name := MessageName(f)
	return f.Cardinality() == protoreflect.Repeated || (name != "" && name != Timestamp && name != Duration && Wrapped(f) == nil)
}
