package mcp

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/column"
	"github.com/cajun-go/cajun/runtime/schema"
)

// maxProperties bounds the schema of one tool. Further messages are described as objects.
const maxProperties = 500

type object = map[string]any

// schemaWriter describes protobuf's JSON form of a request as JSON Schema.
type schemaWriter struct {
	kind *schema.Kind
	// open has the messages whose fields are being written.
	open       []protoreflect.FullName
	properties int
}

func (w *schemaWriter) fields(m protoreflect.MessageDescriptor) object {
	w.open = append(w.open, m.FullName())
	defer func() { w.open = w.open[:len(w.open)-1] }()
	properties := object{}
	for _, f := range column.AllFields(m) {
		var p object
		switch w.properties++; {
		case f.IsMap():
			p = object{"type": "object", "additionalProperties": w.value(f.MapValue())}
		case f.IsList():
			p = object{"type": "array", "items": w.value(f)}
		default:
			p = w.value(f)
		}
		text := w.kind.Comment(f)
		if oneof := f.ContainingOneof(); oneof != nil && !oneof.IsSynthetic() {
			text = strings.TrimSpace(text + " Set only one field of the group " + string(oneof.Name()) + ".")
		}
		if properties[f.JSONName()] = p; text != "" {
			p["description"] = text
		}
	}
	return object{"type": "object", "properties": properties, "additionalProperties": false}
}

func (w *schemaWriter) value(f protoreflect.FieldDescriptor) object {
	if inner := column.Wrapped(f); inner != nil {
		f = inner
	}
	switch f.Kind() {
	case protoreflect.BoolKind:
		return object{"type": "boolean"}
	case protoreflect.StringKind:
		return object{"type": "string"}
	case protoreflect.BytesKind:
		return object{"type": "string", "contentEncoding": "base64"}
	case protoreflect.DoubleKind, protoreflect.FloatKind:
		return object{"type": "number"}
	case protoreflect.EnumKind:
		var names []string
		for i := range f.Enum().Values().Len() {
			names = append(names, string(f.Enum().Values().Get(i).Name()))
		}
		return object{"type": "string", "enum": names}
	case protoreflect.MessageKind, protoreflect.GroupKind:
		return w.message(f.Message())
	}
	return object{"type": "integer"}
}

func (w *schemaWriter) message(m protoreflect.MessageDescriptor) object {
	switch m.FullName() {
	case column.Timestamp:
		return object{"type": "string", "format": "date-time"}
	case column.Duration:
		return object{"type": "string", "pattern": `^-?[0-9]+(\.[0-9]+)?s$`}
	case "google.protobuf.FieldMask":
		return object{"type": "string"}
	case "google.protobuf.Value":
		return object{}
	case "google.protobuf.ListValue":
		return object{"type": "array", "items": object{}}
	}
	if m.FullName().Parent() == "google.protobuf" || slices.Contains(w.open, m.FullName()) || w.properties > maxProperties {
		return object{"type": "object"}
	}
	return w.fields(m)
}
