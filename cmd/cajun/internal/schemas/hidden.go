package schemas

import (
	"slices"
	"strings"

	"github.com/bufbuild/protocompile/linker"
	"google.golang.org/protobuf/encoding/prototext"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/protofile"
)

// Files are compiled without their custom options, but such an option hides its field if it has an enum value with debug_redact. This
// file reads these options when their declarations are linked, and gives such a field debug_redact itself.

// writtenOptions has the options in a proto file, by the names of their fields.
type writtenOptions map[protoreflect.FullName][]*descriptorpb.UninterpretedOption

func writtenIn(parsed *descriptorpb.FileDescriptorProto) writtenOptions {
	written := make(writtenOptions)
	for name, field := range protofile.Fields(parsed) {
		written[name] = slices.Clone(field.GetOptions().GetUninterpretedOption())
	}
	return written
}

// markHidden sets debug_redact for the fields that a custom option hides, in the compiled file and in the descriptor of its code.
func (f *File) markHidden(linked linker.Result) {
	var hidden []protoreflect.FullName
	if f.code != nil {
		hidden = hiddenInCode(f.code, linked)
		setRedact(f.generated, hidden)
	}
	if f.written != nil {
		hidden = f.written.hidden(linked)
	}
	setRedact(linked.FileDescriptorProto(), hidden)
}

func setRedact(file *descriptorpb.FileDescriptorProto, names []protoreflect.FullName) {
	fields := protofile.Fields(file)
	for _, name := range names {
		field := fields[name]
		if field.Options == nil {
			field.Options = new(descriptorpb.FieldOptions)
		}
		field.Options.DebugRedact = new(true)
	}
}

// hiddenInCode returns the fields that a custom option hides in generated code.
func hiddenInCode(c *code, linked linker.Result) (names []protoreflect.FullName) {
	file := new(descriptorpb.FileDescriptorProto)
	if proto.Unmarshal(encodedIn(c.text), file) != nil {
		return nil
	}
	for name, field := range protofile.Fields(file) {
		if field.Options != nil && column.HidingOption(field.Options, linked) != nil {
			names = append(names, name)
		}
	}
	return names
}

// hidden returns the fields that a custom option hides. It skips the options whose declarations are missing.
func (w writtenOptions) hidden(linked linker.Result) (names []protoreflect.FullName) {
	resolver := linker.ResolverFromFile(linked)
	for name, written := range w {
		hides := func(option *descriptorpb.UninterpretedOption) bool {
			options := new(descriptorpb.FieldOptions)
			text := optionText(option, name.Parent(), resolver)
			err := prototext.UnmarshalOptions{AllowPartial: true, DiscardUnknown: true, Resolver: resolver}.Unmarshal([]byte(text), options)
			return err == nil && column.HidingOption(options, linked) != nil
		}
		if slices.ContainsFunc(written, hides) {
			names = append(names, name)
		}
	}
	return names
}

// optionText returns an option in protobuf's text format, or "" if its value cannot have an enum value.
func optionText(option *descriptorpb.UninterpretedOption, scope protoreflect.FullName, resolver linker.Resolver) string {
	var text string
	switch {
	case option.IdentifierValue != nil:
		text = option.GetIdentifierValue()
	case option.AggregateValue != nil:
		text = "{" + option.GetAggregateValue() + "}"
	default:
		return ""
	}

	for i, part := range slices.Backward(option.GetName()) {
		name := part.GetNamePart()
		if part.GetIsExtension() {
			name = "[" + extensionName(name, scope, resolver) + "]"
		}
		text = name + ": " + text
		if i > 0 {
			text = "{" + text + "}"
		}
	}
	return text
}

// extensionName returns the full name of an extension that is written within a scope.
func extensionName(name string, scope protoreflect.FullName, resolver linker.Resolver) string {
	if full, isFull := strings.CutPrefix(name, "."); isFull {
		return full
	}
	for ; scope != ""; scope = scope.Parent() {
		full := string(scope) + "." + name
		if _, err := resolver.FindExtensionByName(protoreflect.FullName(full)); err == nil {
			return full
		}
	}
	return name
}
