package column

import (
	"slices"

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
}

// RemovedFrom returns the fields of some stored schemas that their message lacks now, and in which the program hides something. It leaves out
// one that has moved to the other message with its name and type, as when a list of the state becomes a collection. Both messages may be nil.
func RemovedFrom(now, other protoreflect.MessageDescriptor, schemas []*statev1.StateSchema) (all []Removed) {
	for _, s := range schemas {
		for _, f := range s.GetMessages()[0].GetFields() {
			if now != nil && now.Fields().ByNumber(protoreflect.FieldNumber(f.GetNumber())) != nil {
				continue
			}
			if hidden := hiddenWithin(s, f); len(hidden) > 0 && !hasLike(other, s, f) {
				all = append(all, Removed{f.GetNumber(), f.GetName(), hidden})
			}
		}
	}
	return all
}

// hasLike reports whether a message has a field with the name and the message of a stored one.
func hasLike(m protoreflect.MessageDescriptor, s *statev1.StateSchema, stored *statev1.SchemaField) bool {
	if m == nil {
		return false
	}
	f := m.Fields().ByName(protoreflect.Name(stored.GetName()))
	return f != nil && string(MessageName(f)) == s.GetMessages()[stored.GetIndex()].GetName()
}

// hiddenWithin returns Removed.Hidden for a field of a schema. It finds the messages by their full names.
func hiddenWithin(s *statev1.StateSchema, root *statev1.SchemaField) (hidden []protoreflect.FieldDescriptor) {
	var seen []uint32
	for fields := []*statev1.SchemaField{root}; len(fields) > 0; fields = fields[1:] {
		f := fields[0]
		if kind := protoreflect.Kind(f.GetType()); kind != protoreflect.MessageKind && kind != protoreflect.GroupKind || slices.Contains(seen, f.GetIndex()) {
			continue
		}
		stored := s.GetMessages()[f.GetIndex()]
		seen, fields = append(seen, f.GetIndex()), append(fields, stored.GetFields()...)
		found, _ := protoregistry.GlobalFiles.FindDescriptorByName(protoreflect.FullName(stored.GetName()))
		if m, ok := found.(protoreflect.MessageDescriptor); ok {
			hidden = append(hidden, slices.DeleteFunc(AllFields(m), func(f protoreflect.FieldDescriptor) bool { return !IsHidden(f) })...)
		}
	}
	return hidden
}
