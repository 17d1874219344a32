package history

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// This file finds the names that an erased field has had, because an entry keeps the names of its time.

// anyKey stands for the keys of a map in a path.
const anyKey = "*"

// ParseField divides a name such as address.city. It returns false for a key or a position, because only whole fields are erased.
func ParseField(field string) (names []string, ok bool) {
	for _, p := range partsOf(field) {
		name := protoreflect.FullName(strings.Trim(p.text, "[]")) // an extension
		if p.isKey || !name.IsValid() {
			return nil, false
		}
		names = append(names, p.text)
	}
	return names, len(names) > 0 && strings.Join(names, ".") == field
}

// PathsOf returns the paths of a field in all schemas of a state, or of rows. The latest schema with these names tells which field is meant.
// It returns nil if none has them.
func PathsOf(names []string, schemas []*statev1.StateSchema) (all []*adminv1.ErasedPath) {
	var wanted []*statev1.SchemaField
	for _, s := range schemas {
		if _, fields := pathIn(s, len(names), func(i int, f *statev1.SchemaField) bool { return f.GetName() == names[i] }); fields != nil {
			wanted = fields
		}
	}
	for _, s := range schemas {
		p, fields := pathIn(s, len(wanted), func(i int, f *statev1.SchemaField) bool { return f.GetNumber() == wanted[i].GetNumber() })
		if fields != nil && !slices.ContainsFunc(all, func(other *adminv1.ErasedPath) bool { return proto.Equal(p, other) }) {
			all = append(all, p)
		}
	}
	return all
}

// pathIn returns the fields that lead from the first message of a schema to one at this depth, or nil. A map leads to its values.
func pathIn(s *statev1.StateSchema, depth int, isNext func(level int, f *statev1.SchemaField) bool) (p *adminv1.ErasedPath, fields []*statev1.SchemaField) {
	typeOf := func(f *statev1.SchemaField) *statev1.SchemaMessage {
		if k := protoreflect.Kind(f.GetType()); k == protoreflect.MessageKind || k == protoreflect.GroupKind {
			return s.GetMessages()[f.GetIndex()]
		}
		return nil
	}
	p, m := new(adminv1.ErasedPath), s.GetMessages()[0]
	for level := range depth {
		i := slices.IndexFunc(m.GetFields(), func(f *statev1.SchemaField) bool { return isNext(level, f) })
		if i < 0 {
			return nil, nil
		}
		f := m.GetFields()[i]
		fields, p.Names, m = append(fields, f), append(p.Names, f.GetName()), typeOf(f)
		if f.GetCardinality() == statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP && level < depth-1 {
			entry := m.GetFields()
			if p.Names, m = append(p.Names, anyKey), nil; len(entry) == 2 {
				m = typeOf(entry[1])
			}
		}
	}
	if depth > 1 { // a change within a timestamp of a key also erases that
		p.KeyPosition = uint32(slices.Index(fields[0].GetKey(), fields[1].GetNumber()) + 1)
	}
	return p, fields
}
