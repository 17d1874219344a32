package column

import (
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/spec/protofile"
)

// This file decides which fields are hidden. Protobuf has two forms of debug_redact: on the field, and on an enum value in one of the
// field's custom options.

// IsHidden reports whether a field has protobuf's option debug_redact, in either form.
func IsHidden(f protoreflect.FieldDescriptor) bool {
	options, _ := f.Options().(*descriptorpb.FieldOptions)
	if options == nil {
		return false
	}
	return options.GetDebugRedact() || HidingOption(options, f.ParentFile()) != nil
}

// HidingOption returns the custom option that has an enum value with debug_redact, followed by the fields that lead to that value. It
// returns nil if there is none. The options that this program lacks are looked up in the files and their imports.
func HidingOption(options *descriptorpb.FieldOptions, files ...protoreflect.FileDescriptor) []protoreflect.FieldDescriptor {
	return pathToRedacted(options.ProtoReflect(), declaredIn(files))
}

// pathToRedacted returns the fields that lead from a message to an enum value with debug_redact, or nil.
func pathToRedacted(m protoreflect.Message, files declaredIn) []protoreflect.FieldDescriptor {
	if path := pathInKnownFields(m, files); path != nil || len(m.GetUnknown()) == 0 {
		return path
	}
	rest := m.New()
	// After an error, rest has what could be read.
	_ = proto.UnmarshalOptions{AllowPartial: true, DiscardUnknown: true, Resolver: files}.Unmarshal(m.GetUnknown(), rest.Interface())
	return pathInKnownFields(rest, files)
}

func pathInKnownFields(m protoreflect.Message, files declaredIn) []protoreflect.FieldDescriptor {
	for f, v := range m.Range {
		element := f
		if f.IsMap() {
			element = f.MapValue()
		}
		if element.Enum() == nil && element.Message() == nil {
			continue
		}
		for _, value := range elements(f, v) {
			if element.Enum() != nil && isRedacted(element.Enum(), value.Enum()) {
				return []protoreflect.FieldDescriptor{f}
			}
			if element.Message() == nil {
				continue
			}
			if inner := pathToRedacted(value.Message(), files); inner != nil {
				return append([]protoreflect.FieldDescriptor{f}, inner...)
			}
		}
	}
	return nil
}

// elements returns the values of a list or a map, or the only value of another field.
func elements(f protoreflect.FieldDescriptor, v protoreflect.Value) (all []protoreflect.Value) {
	switch {
	case f.IsMap():
		for _, value := range v.Map().Range {
			all = append(all, value)
		}
	case f.IsList():
		for i := range v.List().Len() {
			all = append(all, v.List().Get(i))
		}
	default:
		all = append(all, v)
	}
	return all
}

// isRedacted reports whether a value with this number has debug_redact. With allow_alias, an enum has several.
func isRedacted(e protoreflect.EnumDescriptor, number protoreflect.EnumNumber) bool {
	for i := range e.Values().Len() {
		if value := e.Values().Get(i); value.Number() == number {
			options, _ := value.Options().(*descriptorpb.EnumValueOptions)
			if options.GetDebugRedact() {
				return true
			}
		}
	}
	return false
}

// declaredIn resolves the extensions that some files and their imports declare.
type declaredIn []protoreflect.FileDescriptor

// FindExtensionByName implements protoregistry.ExtensionTypeResolver. The binary format has no names.
func (declaredIn) FindExtensionByName(protoreflect.FullName) (protoreflect.ExtensionType, error) {
	return nil, protoregistry.NotFound
}

// FindExtensionByNumber implements protoregistry.ExtensionTypeResolver.
func (files declaredIn) FindExtensionByNumber(message protoreflect.FullName, number protoreflect.FieldNumber) (protoreflect.ExtensionType, error) {
	for _, file := range protofile.WithImports(files...) {
		if x := findExtension(file, message, number); x != nil {
			return dynamicpb.NewExtensionType(x), nil
		}
	}
	return nil, protoregistry.NotFound
}

// scope is a file or a message.
type scope interface {
	Extensions() protoreflect.ExtensionDescriptors
	Messages() protoreflect.MessageDescriptors
}

func findExtension(in scope, message protoreflect.FullName, number protoreflect.FieldNumber) protoreflect.ExtensionDescriptor {
	for i := range in.Extensions().Len() {
		if x := in.Extensions().Get(i); x.Number() == number && x.ContainingMessage().FullName() == message {
			return x
		}
	}
	for i := range in.Messages().Len() {
		if x := findExtension(in.Messages().Get(i), message, number); x != nil {
			return x
		}
	}
	return nil
}
