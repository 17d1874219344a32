package column

import (
	"cmp"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// Removed is a field of a state, or a collection, that only other programs declare. Histories and views can still have its values.
type Removed struct {
	Number uint32
	Name   string
	// Hidden has the fields within its values, at any depth, that this program hides.
	Hidden []protoreflect.FieldDescriptor
	// hasMoved is true if the other message has a field with the same name and message.
	hasMoved bool
}

// Unreadable returns the removed fields and collections whose changes in a history have to be hidden as a whole. It leaves out a list that has
// become a collection. The other way round, nothing would tell the hidden fields of the keys.
func Unreadable(state, rows protoreflect.MessageDescriptor, ofState, ofRows []*statev1.StateSchema) []Removed {
	fields := slices.DeleteFunc(RemovedFrom(state, rows, ofState), func(r Removed) bool { return r.hasMoved })
	return append(RemovedFrom(rows, state, ofRows), fields...)
}

// RemovedFrom returns the fields of some stored schemas that their message lacks now, and in which the program hides something. other is the
// message of the rows for that of the state, and the other way round. Both may be nil.
func RemovedFrom(now, other protoreflect.MessageDescriptor, schemas []*statev1.StateSchema) (all []Removed) {
	for _, s := range schemas {
		for _, f := range s.GetMessages()[0].GetFields() {
			if now != nil && now.Fields().ByNumber(protoreflect.FieldNumber(f.GetNumber())) != nil {
				continue
			}
			root := cmp.Or(now, other)
			if hidden := hiddenWithin(s, f, root); len(hidden) > 0 {
				all = append(all, Removed{f.GetNumber(), f.GetName(), hidden, hasField(other, f.GetName(), namesOf(s, f, root))})
			}
		}
	}
	return all
}

// hasField reports whether m has a field with this name, and with one of these messages.
func hasField(m protoreflect.MessageDescriptor, name string, messages []protoreflect.FullName) bool {
	if m == nil {
		return false
	}
	f := m.Fields().ByName(protoreflect.Name(name))
	return f != nil && slices.Contains(messages, MessageName(f))
}

// namesOf returns the names that the message of a stored field may have now: its stored one, and that after a move to the package of root.
func namesOf(s *statev1.StateSchema, f *statev1.SchemaField, root protoreflect.MessageDescriptor) []protoreflect.FullName {
	stored, before := s.GetMessages()[f.GetIndex()].GetName(), protoreflect.FullName(s.GetMessages()[0].GetName()).Parent()
	names := []protoreflect.FullName{protoreflect.FullName(stored)}
	if rest, ok := strings.CutPrefix(stored, string(before)+"."); ok && root != nil && root.FullName().Parent() != before {
		names = append(names, root.FullName().Parent().Append(protoreflect.Name(rest)))
	}
	return names
}

// hiddenWithin returns Removed.Hidden for a field of a schema. root is that of namesOf.
func hiddenWithin(s *statev1.StateSchema, field *statev1.SchemaField, root protoreflect.MessageDescriptor) (hidden []protoreflect.FieldDescriptor) {
	var seen []uint32
	for fields := []*statev1.SchemaField{field}; len(fields) > 0; fields = fields[1:] {
		f := fields[0]
		if kind := protoreflect.Kind(f.GetType()); kind != protoreflect.MessageKind && kind != protoreflect.GroupKind || slices.Contains(seen, f.GetIndex()) {
			continue
		}
		stored := s.GetMessages()[f.GetIndex()]
		seen, fields = append(seen, f.GetIndex()), append(fields, stored.GetFields()...)
		for _, name := range namesOf(s, f, root) {
			found, _ := protoregistry.GlobalFiles.FindDescriptorByName(name)
			if m, ok := found.(protoreflect.MessageDescriptor); ok {
				hidden = append(hidden, slices.DeleteFunc(AllFields(m), func(f protoreflect.FieldDescriptor) bool { return !IsHidden(f) })...)
			}
		}
	}
	return hidden
}
