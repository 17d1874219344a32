package schema

import (
	"slices"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

// keyField returns the number of the request field with the option (cajun.v1.key), or 0.
func keyField(request *protogen.Message, found *Problems) int32 {
	var keys []*protogen.Field
	for _, field := range request.Fields {
		if isKey(field) {
			keys = append(keys, field)
		}
	}
	if len(keys) == 0 {
		return 0
	}
	for _, field := range keys[1:] {
		refuseKey(found, field, "%s already marks %s as the actor's key: mark only one field",
			request.Desc.Name(), keys[0].Desc.Name())
	}
	for _, field := range keys {
		if what := unfitForKey(field.Desc); what != "" {
			refuseKey(found, field, "%s cannot hold an actor's key: mark a singular string, integer or enum field instead", what)
		}
	}
	return int32(keys[0].Desc.Number())
}

// refuseExtensions refuses the options for fields on extensions in files with
// actors. The runtime looks for them only in the fields that a message declares itself.
func refuseExtensions(file *protogen.File, found *Problems) {
	extensions := slices.Clone(file.Extensions)
	for _, m := range allMessages(file.Messages) {
		extensions = append(extensions, m.Extensions...)
	}
	for _, x := range extensions {
		if isKey(x) {
			refuseKey(found, x, "an extension cannot hold an actor's key: mark a field that the request declares itself")
		}
		if isIndexed(x) || isUnique(x) {
			refuseIndex(found, x, "an extension cannot be indexed: mark a field that the state declares itself")
		}
		if rowspec.OptionsOf(x.Desc) != nil {
			atField(x, cajunv1.E_Rows, found).refuse("an extension cannot be a collection: declare the field in the message itself")
		}
	}
}

func isKey(field *protogen.Field) bool {
	return proto.GetExtension(field.Desc.Options(), cajunv1.E_Key).(bool)
}

// refuseKey reports a problem at the option (cajun.v1.key) of field. Problems with a message that
// several methods use are reported once.
func refuseKey(found *Problems, field *protogen.Field, format string, args ...any) {
	atField(field, cajunv1.E_Key, found).refuse(format, args...)
}

// unfitForKey returns a description of fields that cannot hold a key, or "".
func unfitForKey(field protoreflect.FieldDescriptor) string {
	switch {
	case field.IsMap():
		return "a map field"
	case field.IsList():
		return "a repeated field"
	case field.ContainingOneof() != nil && !field.ContainingOneof().IsSynthetic():
		// Setting this field would clear the oneof's other fields.
		return "a field of a oneof"
	}
	switch kind := field.Kind(); kind {
	case protoreflect.BoolKind, protoreflect.BytesKind, protoreflect.FloatKind, protoreflect.DoubleKind,
		protoreflect.MessageKind, protoreflect.GroupKind:
		return "a " + kind.String() + " field"
	}
	return ""
}
