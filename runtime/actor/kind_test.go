package actor

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protodesc"
	"google.golang.org/protobuf/types/descriptorpb"
)

// TestSchemaFeature checks that the feature changes with the state and with everything that it contains, and with
// nothing else.
func TestSchemaFeature(t *testing.T) {
	message := func(name, field, of string) *descriptorpb.DescriptorProto {
		f := &descriptorpb.FieldDescriptorProto{Name: proto.String(field), Number: proto.Int32(1),
			Type: descriptorpb.FieldDescriptorProto_TYPE_INT64.Enum(), Label: descriptorpb.FieldDescriptorProto_LABEL_OPTIONAL.Enum()}
		if of != "" {
			f.Type, f.TypeName = descriptorpb.FieldDescriptorProto_TYPE_MESSAGE.Enum(), proto.String(".p."+of)
		}
		return &descriptorpb.DescriptorProto{Name: proto.String(name), Field: []*descriptorpb.FieldDescriptorProto{f}}
	}
	feature := func(change func(state, part, other *descriptorpb.DescriptorProto)) string {
		t.Helper()
		all := []*descriptorpb.DescriptorProto{message("State", "part", "Part"), message("Part", "n", ""), message("Other", "n", "")}
		change(all[0], all[1], all[2])
		file, err := protodesc.NewFile(&descriptorpb.FileDescriptorProto{Name: proto.String("p.proto"), Package: proto.String("p"),
			Syntax: proto.String("proto3"), MessageType: all}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return schemaFeature(file.Messages().ByName("State"))
	}
	deprecate := func(m *descriptorpb.DescriptorProto) {
		m.Field[0].Options = &descriptorpb.FieldOptions{Deprecated: proto.Bool(true)}
	}
	before := feature(func(_, _, _ *descriptorpb.DescriptorProto) {})
	if feature(func(_, _, other *descriptorpb.DescriptorProto) { deprecate(other) }) != before {
		t.Error("a message that is not a part of the state changes the feature")
	}
	if feature(func(state, _, _ *descriptorpb.DescriptorProto) { deprecate(state) }) == before ||
		feature(func(_, part, _ *descriptorpb.DescriptorProto) { deprecate(part) }) == before {
		t.Error("the mark of a deprecated field does not change the feature")
	}
}
