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
func PathsOf(names []string, schemas []*statev1.StateSchema) []*adminv1.ErasedPath {
	return pathsOf(fieldNamed(names, schemas), schemas)
}

// Namesakes returns the latest names of the other fields that have had a name of this one. An entry does not tell which of them it has.
func Namesakes(names []string, schemas []*statev1.StateSchema) (others []string) {
	plain := func(p *adminv1.ErasedPath) []string {
		return slices.DeleteFunc(slices.Clone(p.GetNames()), func(name string) bool { return name == anyKey })
	}
	wanted := fieldNamed(names, schemas)
	for _, p := range pathsOf(wanted, schemas) {
		for i := range schemas {
			other := fieldNamed(plain(p), schemas[i:i+1])
			if other == nil || slices.EqualFunc(other, wanted, func(a, b *statev1.SchemaField) bool { return a.GetNumber() == b.GetNumber() }) {
				continue
			}
			paths := pathsOf(other, schemas)
			if name := strings.Join(plain(paths[len(paths)-1]), "."); !slices.Contains(others, name) {
				others = append(others, name)
			}
		}
	}
	return others
}

// fieldNamed returns the fields that lead to one in the latest schema with these names, or nil.
func fieldNamed(names []string, schemas []*statev1.StateSchema) (wanted []*statev1.SchemaField) {
	for _, s := range schemas {
		if _, fields := pathIn(s, len(names), func(i int, f *statev1.SchemaField) bool { return f.GetName() == names[i] }); fields != nil {
			wanted = fields
		}
	}
	return wanted
}

func pathsOf(wanted []*statev1.SchemaField, schemas []*statev1.StateSchema) (all []*adminv1.ErasedPath) {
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
			p.Names = append(p.Names, anyKey)
			m = nil
			if len(entry) == 2 {
				m = typeOf(entry[1])
			}
		}
	}
	if depth > 1 { // a change within a timestamp of a key also erases that
		p.KeyPosition = uint32(slices.Index(fields[0].GetKey(), fields[1].GetNumber()) + 1)
	}
	return p, fields
}
