package schemas

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
)

// Stale describes the declarations of the proto file that the generated code lacks, still has, or has in an older form. It returns ""
// if both match, or if one of them is not available.
func (f *File) Stale() string {
	if f.Source == "" || f.Descriptor == nil || f.generated == nil {
		return ""
	}

	now, before := proto.CloneOf(f.Descriptor), proto.CloneOf(f.generated)
	respellDefaults(now, f.Linked)
	respellDefaults(before, f.Linked)
	return differences(now, before, f.notInCode)
}

// differences returns the result of Stale. It takes both descriptors apart, and does not compare the declarations in leftOut.
func differences(now, before *descriptorpb.FileDescriptorProto, leftOut map[string]bool) string {
	oneofsNow := takeOneofs(now)
	oneofsBefore := takeOneofs(before)

	declared := map[string]proto.Message{}
	generated := map[string]proto.Message{}
	declarations(now.ProtoReflect(), "", declared)
	declarations(before.ProtoReflect(), "", generated)
	var lacks, has, other []string
	for _, name := range slices.Sorted(maps.Keys(declared)) {
		switch {
		case leftOut[name]:
		case generated[name] == nil:
			lacks = append(lacks, name)
		case !proto.Equal(declared[name], generated[name]) || oneofsNow[declared[name]] != oneofsBefore[generated[name]]:
			other = append(other, name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(generated)) {
		if declared[name] == nil {
			has = append(has, name)
		}
	}
	if !proto.Equal(now.GetOptions().GetFeatures(), before.GetOptions().GetFeatures()) {
		other = append(other, "option features")
	}
	var wrong []string
	for _, part := range []struct {
		verb  string
		names []string
	}{{"lacks ", lacks}, {"still has ", has}, {"has an older ", other}} {
		const few = 5
		if more := len(part.names) - few; more > 0 {
			part.names = append(part.names[:few], fmt.Sprintf("%d more", more))
		}
		if len(part.names) > 0 {
			wrong = append(wrong, part.verb+strings.Join(part.names, ", "))
		}
	}
	return strings.Join(wrong, " and ")
}

// takeOneofs returns the name of each field's oneof, and clears its index, which changes if a filter removes another oneof.
func takeOneofs(file *descriptorpb.FileDescriptorProto) map[proto.Message]string {
	names := map[proto.Message]string{}
	eachMessage(file.ProtoReflect(), func(m protoreflect.Message) {
		message, _ := m.Interface().(*descriptorpb.DescriptorProto)
		for _, field := range message.GetField() {
			index := int(field.GetOneofIndex())
			if field.OneofIndex != nil && index >= 0 && index < len(message.OneofDecl) {
				names[field] = message.OneofDecl[index].GetName()
			}
			field.OneofIndex = nil
		}
	})
	return names
}

// declarations collects all declarations within a declaration by their full names. Each one is
// without its own inner declarations.
func declarations(m protoreflect.Message, in string, into map[string]proto.Message) {
	m.Range(func(field protoreflect.FieldDescriptor, value protoreflect.Value) bool {
		if !field.IsList() || field.Message() == nil || field.Message().Fields().ByName("name") == nil {
			return true
		}
		name := field.Message().Fields().ByName("name")
		for i := range value.List().Len() {
			inner := value.List().Get(i).Message()
			path := in + inner.Get(name).String()
			declarations(inner, path+".", into)
			into[path] = inner.Interface()
		}
		m.Clear(field)
		return true
	})
}
