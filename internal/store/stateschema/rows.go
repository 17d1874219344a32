package stateschema

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// This file has what differs for collections. The message that declares them is compared like a state with lists, whose fields also
// have a key.

const rowsSuffix = "/rows"

// RowsOf returns the name that the collections of a kind have in Remember and Load, in the place of its identity. Their schemas are
// apart from those of the state.
func RowsOf(kind string) string { return kind + rowsSuffix }

func isRows(name string) bool { return strings.HasSuffix(name, rowsSuffix) }

// describeKey completes the description of a field if it declares a collection.
func describeKey(f protoreflect.FieldDescriptor, out *statev1.SchemaField) {
	if spec, err := rowspec.Of(f); err == nil {
		out.Type = uint32(protoreflect.MessageKind) // the encoding of the field does not matter, because each row is stored alone
		for _, k := range spec.Key {
			out.Key = append(out.Key, uint32(k.Number()))
		}
	}
}

// keyOf returns the fields of a collection's key. It returns nil for other fields.
func keyOf(s *statev1.StateSchema, f *statev1.SchemaField) (key []*statev1.SchemaField) {
	for _, number := range f.Key {
		key = append(key, fieldOf(s.Messages[f.Index], number))
	}
	return key
}

// keyText returns the key of a collection for its declaration, or "" for other fields.
func keyText(s *statev1.StateSchema, f *statev1.SchemaField) string {
	var fields []string
	for _, k := range keyOf(s, f) {
		fields = append(fields, fmt.Sprintf("%s %s = %d", typeName(s, k), k.Name, k.Number))
	}
	if fields == nil {
		return ""
	}
	return " [key: " + strings.Join(fields, ", ") + "]"
}

// isSameKey reports whether two lists of fields give each row the same key.
func isSameKey(a, b []*statev1.SchemaField) bool {
	return slices.EqualFunc(a, b, func(a, b *statev1.SchemaField) bool {
		return a.Number == b.Number && rowspec.EncodeAlike(protoreflect.Kind(a.Type), protoreflect.Kind(b.Type))
	})
}

// onlyKeys returns what a reset leaves of the schema of collections: their rows have only the fields of the key. The stored rows
// stay, and with another key a program would miss them, or find them at wrong places, without an error.
func onlyKeys(s *statev1.StateSchema) *statev1.StateSchema {
	root := proto.CloneOf(s.Messages[0])
	left := &statev1.StateSchema{Messages: []*statev1.SchemaMessage{root}}
	add := func(m *statev1.SchemaMessage) uint32 {
		left.Messages = append(left.Messages, &statev1.SchemaMessage{Name: m.Name})
		return uint32(len(left.Messages) - 1)
	}
	root.Fields = slices.DeleteFunc(root.Fields, func(f *statev1.SchemaField) bool { return f.Key == nil })
	for _, f := range root.Fields {
		row := s.Messages[f.Index]
		f.Index = add(row)
		for _, k := range row.Fields {
			if !slices.Contains(f.Key, k.Number) {
				continue
			}
			k = proto.CloneOf(k)
			if isMessage(k) {
				k.Index = add(s.Messages[k.Index])
			} else if isEnum(k) {
				left.Enums = append(left.Enums, &statev1.SchemaEnum{Name: s.Enums[k.Index].Name})
				k.Index = uint32(len(left.Enums) - 1)
			}
			left.Messages[f.Index].Fields = append(left.Messages[f.Index].Fields, k)
		}
	}
	return left
}
