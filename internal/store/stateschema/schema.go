package stateschema

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// Describe returns the schema of a state message, or of the message that declares the collections of a kind.
func Describe(state protoreflect.MessageDescriptor) *statev1.StateSchema {
	d := &describer{schema: new(statev1.StateSchema), messages: make(map[protoreflect.FullName]uint32),
		enums: make(map[protoreflect.FullName]uint32)}
	d.message(state, string(state.FullName()))
	return d.schema
}

// describer builds a schema. The maps contain the indexes of the types that it already has.
type describer struct {
	schema          *statev1.StateSchema
	messages, enums map[protoreflect.FullName]uint32
}

func (d *describer) message(m protoreflect.MessageDescriptor, name string) uint32 {
	if index, known := d.messages[m.FullName()]; known {
		return index
	}
	index := uint32(len(d.schema.Messages))
	out := &statev1.SchemaMessage{Name: name}
	d.messages[m.FullName()] = index
	d.schema.Messages = append(d.schema.Messages, out)
	for i := range m.Fields().Len() {
		out.Fields = append(out.Fields, d.field(m.Fields().Get(i)))
	}
	slices.SortFunc(out.Fields, func(a, b *statev1.SchemaField) int { return int(a.Number) - int(b.Number) })
	return index
}

func (d *describer) field(f protoreflect.FieldDescriptor) *statev1.SchemaField {
	out := &statev1.SchemaField{Number: uint32(f.Number()), Name: string(f.Name()), Type: uint32(f.Kind()), IsHidden: column.IsHidden(f),
		Cardinality: statev1.SchemaCardinality_SCHEMA_CARDINALITY_SINGULAR, Options: describeOptions(f)}
	switch {
	case f.IsMap():
		out.Cardinality = statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP
	case f.IsList():
		out.Cardinality = statev1.SchemaCardinality_SCHEMA_CARDINALITY_REPEATED
	}
	if oneof := f.ContainingOneof(); oneof != nil && !oneof.IsSynthetic() {
		out.Oneof = string(oneof.Name())
	}
	if f.HasDefault() {
		out.DefaultValue = fmt.Sprint(f.Default())
	}
	switch {
	case f.IsMap():
		out.Index = d.message(f.Message(), string(f.FullName()))
	case f.Message() != nil:
		out.Index = d.message(f.Message(), string(f.Message().FullName()))
	case f.Enum() != nil:
		out.Index = d.enum(f.Enum())
	}
	describeKey(f, out)
	return out
}

func describeOptions(f protoreflect.FieldDescriptor) *statev1.SchemaFieldOptions {
	options, _ := f.Options().(*descriptorpb.FieldOptions)
	out := &statev1.SchemaFieldOptions{
		HasPresence:  f.HasPresence(),
		IsRequired:   f.Cardinality() == protoreflect.Required,
		IsDeprecated: options.GetDeprecated(),
	}
	if f.JSONName() != defaultJSONName(string(f.Name())) {
		out.JsonName = f.JSONName()
	}
	return out
}

// defaultJSONName returns the name in JSON of a field without the option json_name.
func defaultJSONName(name string) string {
	words := strings.Split(name, "_")
	for i, word := range words {
		if i > 0 && word != "" {
			words[i] = strings.ToUpper(word[:1]) + word[1:]
		}
	}
	return strings.Join(words, "")
}

func (d *describer) enum(e protoreflect.EnumDescriptor) uint32 {
	if index, known := d.enums[e.FullName()]; known {
		return index
	}
	index := uint32(len(d.schema.Enums))
	out := &statev1.SchemaEnum{Name: string(e.FullName()), Values: map[string]int32{}}
	d.enums[e.FullName()] = index
	d.schema.Enums = append(d.schema.Enums, out)
	for i := range e.Values().Len() {
		v := e.Values().Get(i)
		out.Values[string(v.Name())] = int32(v.Number())
	}
	return index
}

// fieldOf returns the field of a message with this number, or nil.
func fieldOf(m *statev1.SchemaMessage, number uint32) *statev1.SchemaField {
	i, found := slices.BinarySearchFunc(m.GetFields(), number,
		func(f *statev1.SchemaField, n uint32) int { return int(f.Number) - int(n) })
	if !found {
		return nil
	}
	return m.Fields[i]
}

// declaration returns a field as a proto file declares it.
func declaration(s *statev1.StateSchema, f *statev1.SchemaField) string {
	text := typeName(s, f)
	if f.Cardinality == statev1.SchemaCardinality_SCHEMA_CARDINALITY_REPEATED {
		text = "repeated " + text
	}
	text += fmt.Sprintf(" %s = %d", f.Name, f.Number)
	if f.DefaultValue != "" {
		text += fmt.Sprintf(" [default = %s]", f.DefaultValue)
	}
	return text + keyText(s, f)
}

// typeName returns the type of a field as a proto file declares it.
func typeName(s *statev1.StateSchema, f *statev1.SchemaField) string {
	switch kind := protoreflect.Kind(f.Type); {
	case f.Cardinality == statev1.SchemaCardinality_SCHEMA_CARDINALITY_MAP:
		entry := s.Messages[f.Index]
		return fmt.Sprintf("map<%s, %s>", typeName(s, fieldOf(entry, 1)), typeName(s, fieldOf(entry, 2)))
	case isMessage(f):
		return s.Messages[f.Index].Name
	case kind == protoreflect.EnumKind:
		return s.Enums[f.Index].Name
	default:
		return kind.String()
	}
}

func isMessage(f *statev1.SchemaField) bool {
	kind := protoreflect.Kind(f.Type)
	return kind == protoreflect.MessageKind || kind == protoreflect.GroupKind
}

func isEnum(f *statev1.SchemaField) bool { return protoreflect.Kind(f.Type) == protoreflect.EnumKind }

// Covers reports whether a schema contains everything of another one of the same lineage, with the same names. A History keeps only
// the schemas that no later one covers.
func Covers(s, other *statev1.StateSchema) bool {
	if s.Service != nil {
		return coversService(s.Service, other.Service)
	}
	type pair struct{ now, before uint32 }
	seen := map[pair]bool{}
	var message func(now, before uint32) bool
	message = func(now, before uint32) bool {
		if seen[pair{now, before}] {
			return true
		}
		seen[pair{now, before}] = true
		for _, f := range other.Messages[before].Fields {
			g := fieldOf(s.Messages[now], f.Number)
			switch {
			case g == nil || g.Name != f.Name || !sameType(g, f) || g.Oneof != f.Oneof || (f.IsHidden && !g.IsHidden):
				return false
			case isMessage(f) && !message(g.Index, f.Index):
				return false
			case isEnum(f) && !containsValues(s.Enums[g.Index], other.Enums[f.Index]):
				return false
			}
		}
		return true
	}
	return containsAll(s.MethodNames, other.MethodNames) && message(0, 0)
}

// sameType reports whether two fields have the same type, apart from the contents of messages and enums.
func sameType(a, b *statev1.SchemaField) bool {
	return a.Type == b.Type && a.Cardinality == b.Cardinality && a.DefaultValue == b.DefaultValue
}

func containsValues(e, other *statev1.SchemaEnum) bool {
	for name, number := range other.Values {
		if n, found := e.Values[name]; !found || n != number {
			return false
		}
	}
	return true
}
