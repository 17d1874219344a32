package protofile

import (
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
)

// Fields returns the fields and the extensions that a file declares at any depth, by their full names. file may be nil.
func Fields(file *descriptorpb.FileDescriptorProto) map[protoreflect.FullName]*descriptorpb.FieldDescriptorProto {
	all := make(map[protoreflect.FullName]*descriptorpb.FieldDescriptorProto)
	addFields := func(in protoreflect.FullName, fields []*descriptorpb.FieldDescriptorProto) {
		for _, f := range fields {
			all[in.Append(protoreflect.Name(f.GetName()))] = f
		}
	}
	var addMessages func(protoreflect.FullName, []*descriptorpb.DescriptorProto)
	addMessages = func(in protoreflect.FullName, messages []*descriptorpb.DescriptorProto) {
		for _, m := range messages {
			name := in.Append(protoreflect.Name(m.GetName()))
			addFields(name, m.GetField())
			addFields(name, m.GetExtension())
			addMessages(name, m.GetNestedType())
		}
	}

	addFields(protoreflect.FullName(file.GetPackage()), file.GetExtension())
	addMessages(protoreflect.FullName(file.GetPackage()), file.GetMessageType())
	return all
}
