package column

import (
	"bytes"
	"encoding/json"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

// Types finds the types that JSON needs.
type Types interface {
	protoregistry.MessageTypeResolver
	protoregistry.ExtensionTypeResolver
}

// JSON returns a field of a message in protobuf's JSON form, without hidden fields in it. It returns "" if a field that can be
// absent is not set. Equal values have equal texts.
func JSON(m protoreflect.Message, f protoreflect.FieldDescriptor, types Types) string {
	if f.HasPresence() && !m.Has(f) {
		return ""
	}
	alone := m.New()
	if m.Has(f) {
		alone.Set(f, m.Get(f))
	}
	alone = proto.Clone(alone.Interface()).ProtoReflect()
	Hide(alone, types)
	options := protojson.MarshalOptions{UseProtoNames: true, EmitDefaultValues: !m.Has(f), AllowPartial: true, Resolver: types}
	var fields map[string]json.RawMessage
	text, err := options.Marshal(alone.Interface())
	if err == nil {
		err = json.Unmarshal(text, &fields)
	}
	var compact bytes.Buffer
	if err != nil || json.Compact(&compact, fields[f.TextName()]) != nil {
		return `"(a value that JSON cannot show)"`
	}
	return compact.String()
}
