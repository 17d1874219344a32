package view

import (
	"fmt"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
)

// asJSON returns one value of a field as JSON, in a form that does not depend on the settings of the reader.
func asJSON(f protoreflect.FieldDescriptor, value string) string {
	switch valueType(f) {
	case "jsonb":
		return value
	case "bytea":
		value = "replace(encode(" + value + ", 'base64'), chr(10), '')"
	case "timestamptz":
		value = "to_char((" + value + `) at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`
	case "interval":
		value = "extract(epoch from " + value + ")::numeric"
	}
	return "to_jsonb(" + value + ")"
}

// orDefault replaces null with the value that a field has if it is not set.
func orDefault(f protoreflect.FieldDescriptor, value string) string {
	if column.IsNullable(f) || f.Cardinality() == protoreflect.Repeated || f.Message() != nil {
		return value
	}
	var unset string
	switch v := f.Default(); f.Kind() {
	case protoreflect.StringKind:
		unset = "''"
		if v.String() != "" {
			unset = function("text") + "(" + bytea(v.String()) + ")"
		}
	case protoreflect.BytesKind:
		unset = bytea(string(v.Bytes()))
	case protoreflect.EnumKind:
		unset = Literal(column.Format(f, int64(v.Enum())))
	default:
		unset = Literal(fmt.Sprint(v.Interface())) + "::" + valueType(f)
	}
	return "coalesce(" + value + ", " + unset + ")"
}

// sqlType returns the type of a field's column.
func sqlType(f protoreflect.FieldDescriptor) string {
	if f.Cardinality() == protoreflect.Repeated {
		return "jsonb"
	}
	return valueType(f)
}

// valueType returns the type of one value of a field, with the name that pg_type has for it.
func valueType(f protoreflect.FieldDescriptor) string {
	if inner := column.Wrapped(f); inner != nil {
		f = inner
	}
	switch column.MessageName(f) {
	case "":
	case column.Timestamp:
		return "timestamptz"
	case column.Duration:
		return "interval"
	default:
		return "jsonb"
	}
	switch f.Kind() {
	case protoreflect.StringKind, protoreflect.EnumKind:
		return "text"
	case protoreflect.BytesKind:
		return "bytea"
	case protoreflect.BoolKind:
		return "bool"
	case protoreflect.DoubleKind:
		return "float8"
	case protoreflect.FloatKind:
		return "float4"
	case protoreflect.Uint64Kind, protoreflect.Fixed64Kind:
		return "numeric"
	}
	return "int8"
}

func wireOf(f protoreflect.FieldDescriptor) protowire.Type {
	switch f.Kind() {
	case protoreflect.StringKind, protoreflect.BytesKind, protoreflect.MessageKind:
		return protowire.BytesType
	case protoreflect.GroupKind:
		return protowire.StartGroupType
	case protoreflect.DoubleKind, protoreflect.Fixed64Kind, protoreflect.Sfixed64Kind:
		return protowire.Fixed64Type
	case protoreflect.FloatKind, protoreflect.Fixed32Kind, protoreflect.Sfixed32Kind:
		return protowire.Fixed32Type
	}
	return protowire.VarintType
}
