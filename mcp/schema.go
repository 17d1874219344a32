package mcp

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
)

// These limits keep a schema within those of the providers of models. What is beyond them is described in words.
const (
	maxProperties = 500
	// maxLevels counts nested objects and arrays.
	maxLevels = 10
	// maxEnumValues and maxEnumText hold for all enums of a tool together.
	maxEnumValues, maxEnumText = 1000, 15_000
)

const (
	anyType       = "google.protobuf.Any"
	fieldMaskType = "google.protobuf.FieldMask"
	listType      = "google.protobuf.ListValue"
	structType    = "google.protobuf.Struct"
	valueType     = "google.protobuf.Value"
)

type object = map[string]any

// schemaWriter describes protobuf's JSON form of a request as JSON Schema. It uses only what OpenAI, Anthropic and Gemini all accept:
// one type for each value, no references, and few keywords.
type schemaWriter struct {
	comment func(protoreflect.Descriptor) string
	// open has the messages whose fields are being written.
	open                             []protoreflect.FullName
	properties, enumValues, enumText int
}

// fields describes a message as an object with these fields. level is 1 for the arguments, and grows with each object and array.
func (w *schemaWriter) fields(m protoreflect.MessageDescriptor, fields []protoreflect.FieldDescriptor, level int) object {
	w.open = append(w.open, m.FullName())
	defer func() { w.open = w.open[:len(w.open)-1] }()
	s := objectOf(false)
	for _, f := range fields {
		name := argumentName(f)
		if name == "" {
			continue
		}
		w.properties++
		p := w.field(f, level+1)
		if oneof := f.ContainingOneof(); oneof != nil && oneof.Fields().Len() > 1 {
			explain(p, "Set only one field of the group "+string(oneof.Name())+".")
		}
		addProperty(s, name, explain(p, w.comment(f)), f.Cardinality() == protoreflect.Required)
	}
	return s
}

func (w *schemaWriter) field(f protoreflect.FieldDescriptor, level int) object {
	switch {
	case f.IsList():
		return object{"type": "array", "items": w.value(f, level+1)}
	case !f.IsMap():
		return w.value(f, level)
	case f.MapKey().Kind() == protoreflect.StringKind:
		return objectOf(w.value(f.MapValue(), level+1))
	case f.MapKey().Kind() == protoreflect.BoolKind:
		return explain(objectOf(w.value(f.MapValue(), level+1)), "The keys are true or false.")
	}
	return explain(objectOf(w.value(f.MapValue(), level+1)), "The keys are whole numbers.")
}

func (w *schemaWriter) value(f protoreflect.FieldDescriptor, level int) object {
	switch f.Kind() {
	case protoreflect.BoolKind:
		return object{"type": "boolean"}
	case protoreflect.StringKind:
		return object{"type": "string"}
	case protoreflect.BytesKind:
		return text(`^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$`, "Bytes in base64.")
	case protoreflect.DoubleKind:
		return object{"type": "number"}
	case protoreflect.FloatKind:
		return object{"type": "number", "minimum": -3.4e38, "maximum": 3.4e38}
	case protoreflect.Int32Kind, protoreflect.Sint32Kind, protoreflect.Sfixed32Kind:
		return object{"type": "integer", "minimum": math.MinInt32, "maximum": math.MaxInt32}
	case protoreflect.Uint32Kind, protoreflect.Fixed32Kind:
		return object{"type": "integer", "minimum": 0, "maximum": uint32(math.MaxUint32)}
	case protoreflect.Int64Kind, protoreflect.Sint64Kind, protoreflect.Sfixed64Kind: // JavaScript would round a number
		return text(`^(0|-?[1-9][0-9]{0,18})$`, "A whole number in a string.")
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return text(`^(0|[1-9][0-9]{0,19})$`, "A whole number in a string.")
	case protoreflect.EnumKind:
		return w.enum(f.Enum())
	}
	return w.message(f.Message(), level)
}

func (w *schemaWriter) enum(e protoreflect.EnumDescriptor) object {
	names := make([]string, e.Values().Len())
	size := 0
	for i := range names {
		names[i] = string(e.Values().Get(i).Name())
		size += len(names[i])
	}
	if w.enumValues+len(names) > maxEnumValues || w.enumText+size > maxEnumText {
		return explain(object{"type": "string"}, fmt.Sprintf("The name of a value of the enum %s, such as %s.", e.FullName(), names[len(names)-1]))
	}
	w.enumValues = w.enumValues + len(names)
	w.enumText = w.enumText + size
	return object{"type": "string", "enum": names}
}

func (w *schemaWriter) message(m protoreflect.MessageDescriptor, level int) object {
	if hasOwnForm(m) {
		return w.ownForm(m, level)
	}
	fields := column.AllFields(m)
	if !slices.Contains(w.open, m.FullName()) && w.properties <= maxProperties && level+2 <= maxLevels { // a list of objects adds 2
		return w.fields(m, fields, level)
	}
	var names []string
	for _, f := range fields[:min(len(fields), 20)] {
		names = append(names, argumentName(f))
	}
	s := w.fields(m, slices.DeleteFunc(fields, func(f protoreflect.FieldDescriptor) bool {
		return f.Cardinality() != protoreflect.Required || (f.Message() != nil && (level >= maxLevels || w.properties > 2*maxProperties))
	}), level)
	s["additionalProperties"] = true
	return explain(s, fmt.Sprintf("A message %s, with fields such as [%s].", m.Name(), strings.Join(names, ", ")))
}

// ownForm describes a message for which hasOwnForm is true.
func (w *schemaWriter) ownForm(m protoreflect.MessageDescriptor, level int) object {
	switch m.FullName() {
	case column.Timestamp:
		return object{"type": "string", "format": "date-time", "description": "A time with its zone, such as 2030-01-31T09:00:00Z."}
	case column.Duration:
		return text(`^-?(0|[1-9][0-9]{0,10})(\.[0-9]{1,9})?s$`, "Seconds, such as 90s.")
	case fieldMaskType:
		return text(`^([a-zA-Z][a-zA-Z0-9]*([.,][a-zA-Z][a-zA-Z0-9]*)*)?$`, "Paths of fields, such as name,homeAddress.city.")
	case anyType:
		return explain(objectOf(true), `The fields of a message, and "@type" with "type.googleapis.com/" and the full name of the message.`)
	case structType:
		return objectOf(true)
	case listType:
		return object{"type": "array", "items": anyValue(min(2, maxLevels-level))}
	case valueType:
		return anyValue(min(2, maxLevels-level+1))
	}
	return w.value(m.Fields().Get(0), level) // a wrapper
}

func isWrapper(m protoreflect.MessageDescriptor) bool {
	return m.ParentFile().Path() == "google/protobuf/wrappers.proto"
}

// hasOwnForm reports whether the JSON of a message is not an object with its fields.
func hasOwnForm(m protoreflect.MessageDescriptor) bool {
	switch m.FullName() {
	case column.Timestamp, column.Duration, fieldMaskType, anyType, structType, listType, valueType:
		return true
	}
	return isWrapper(m)
}

// anyValue describes all JSON values with up to this many levels of arrays, because Gemini refuses a schema without a type.
func anyValue(levels int) object {
	choices := []object{{"type": "string"}, {"type": "number"}, {"type": "boolean"}, {"type": "null"}}
	if levels > 0 {
		choices = append(choices, objectOf(true), object{"type": "array", "items": anyValue(levels - 1)})
	}
	return object{"anyOf": choices}
}

// objectOf describes an object. others is the schema of the properties without one, or says whether they are allowed.
func objectOf(others any) object {
	return object{"type": "object", "properties": object{}, "additionalProperties": others}
}

func addProperty(to object, name string, s object, isRequired bool) {
	to["properties"].(object)[name] = s
	if required, _ := to["required"].([]string); isRequired && !slices.Contains(required, name) {
		to["required"] = append(required, name)
	}
}

func text(pattern, description string) object {
	return object{"type": "string", "pattern": pattern, "description": description}
}

// explain puts a sentence before the description of a schema, and returns the schema.
func explain(s object, sentence string) object {
	described := s
	if choices, ok := s["anyOf"].([]object); ok {
		described = choices[0] // Gemini allows nothing beside anyOf
	}
	if rest, _ := described["description"].(string); sentence != "" {
		described["description"] = strings.TrimSpace(sentence + " " + rest)
	}
	return s
}
