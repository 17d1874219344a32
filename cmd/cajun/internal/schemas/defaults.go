package schemas

import (
	"fmt"
	"math/big"
	"strconv"
	"strings"

	"github.com/bufbuild/protocompile/linker"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/known/wrapperspb"
)

// This file gives equal default values one spelling. Descriptors have them as text, which differs between compilers and generators.

// respellDefaults changes the defaults of a descriptor. linked is the compiled file, which knows the enums, also those that it imports.
func respellDefaults(file *descriptorpb.FileDescriptorProto, linked linker.File) {
	types := linker.ResolverFromFile(linked)
	eachMessage(file.ProtoReflect(), func(m protoreflect.Message) {
		field, ok := m.Interface().(*descriptorpb.FieldDescriptorProto)
		if !ok || field.DefaultValue == nil {
			return
		}
		if text, isValid := defaultOf(field, types); isValid {
			field.DefaultValue = &text
		}
	})
}

// defaultOf returns a text that depends only on the value of a field's default.
func defaultOf(field *descriptorpb.FieldDescriptorProto, types linker.Resolver) (_ string, isValid bool) {
	text := field.GetDefaultValue()
	switch protoreflect.Kind(field.GetType()) {
	case protoreflect.StringKind, protoreflect.BoolKind:
		return text, true

	case protoreflect.FloatKind:
		value, err := strconv.ParseFloat(text, 64)
		return fmt.Sprint(float32(value)), err == nil

	case protoreflect.DoubleKind:
		value, err := strconv.ParseFloat(text, 64)
		return fmt.Sprint(value), err == nil

	case protoreflect.BytesKind:
		value := new(wrapperspb.BytesValue)
		err := prototext.Unmarshal([]byte(`value: "`+text+`"`), value)
		return strconv.Quote(string(value.GetValue())), err == nil

	case protoreflect.EnumKind:
		found, _ := types.FindDescriptorByName(protoreflect.FullName(strings.TrimPrefix(field.GetTypeName(), ".")))
		enum, isEnum := found.(protoreflect.EnumDescriptor)
		if !isEnum {
			return "", false
		}
		value := enum.Values().ByName(protoreflect.Name(text))
		if value == nil {
			return "", false
		}
		return fmt.Sprint(int32(value.Number())), true

	default:
		value, isValid := new(big.Int).SetString(text, 0)
		return value.String(), isValid
	}
}
