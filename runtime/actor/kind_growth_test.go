package actor

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/structpb"
)

func TestLargestField(t *testing.T) {
	type file = descriptorpb.FileDescriptorProto
	long := strings.Repeat("x", 1000)
	unknown := &file{Name: new("a")}
	unknown.ProtoReflect().SetUnknown(protowire.AppendString(protowire.AppendTag(nil, 99, protowire.BytesType), long))
	for want, m := range map[string]proto.Message{
		"name":               &file{Name: &long, Package: new("a")},
		"dependency":         &file{Name: &long, Dependency: []string{long[:600], long[:600]}},
		"message_type":       &file{MessageType: []*descriptorpb.DescriptorProto{{Name: &long}}},
		"options.go_package": &file{Name: new("a"), Options: &descriptorpb.FileOptions{JavaPackage: new("a"), GoPackage: &long}},
		"struct_value.fields": structpb.NewStructValue(&structpb.Struct{
			Fields: map[string]*structpb.Value{"secret": structpb.NewStringValue(long)}}),
		"99": unknown,
	} {
		encoded, err := encodeState(m)
		if err != nil {
			t.Fatal(err)
		}
		if got, size := largestField(m.ProtoReflect().Descriptor(), encoded); got != want || size < 1000 || size > len(encoded) {
			t.Errorf("the field %s has %d of %d bytes, want %s", got, size, len(encoded), want)
		}
	}
}
