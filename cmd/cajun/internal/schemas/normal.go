package schemas

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/bufbuild/protocompile/ast"
	"github.com/bufbuild/protocompile/parser"
	"github.com/bufbuild/protocompile/reporter"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// This file removes from descriptors and from proto files what has no effect on stored data:
//
//   - Custom options of others, so that a file compiles without the dependencies that declare them. hidden.go keeps their debug_redact.
//   - What edition 2024 adds to edition 2023, which is the last one that the compiler knows. These additions are about the
//     visibility of names, their style and the generated API. Both editions encode messages alike.

// isIrrelevant reports whether a field of a descriptor or of its options has no effect on stored data.
func isIrrelevant(field protoreflect.FieldDescriptor) bool {
	if field.IsExtension() {
		return field.ParentFile() != cajunv1.File_cajun_v1_options_proto
	}
	// Managed mode can set jstype.
	return field.Name() == "visibility" || field.Name() == "jstype" || isNewFeature(string(field.Name()))
}

func isNewFeature(name string) bool {
	return name == "enforce_naming_style" || name == "default_symbol_visibility"
}

// normalize removes from a descriptor what has no effect on stored data.
func normalize(file *descriptorpb.FileDescriptorProto) {
	if file.GetEdition() == descriptorpb.Edition_EDITION_2024 {
		file.Edition = descriptorpb.Edition_EDITION_2023.Enum()
	}
	file.Dependency = append(file.Dependency, file.OptionDependency...)
	file.OptionDependency = nil
	file.SourceCodeInfo = nil

	eachMessage(file.ProtoReflect(), func(m protoreflect.Message) {
		for field, value := range m.Range {
			isEmpty := (field.Name() == "options" || field.Name() == "features") && !field.IsExtension() && !hasFields(value.Message())
			if isEmpty || isIrrelevant(field) {
				m.Clear(field)
			}
		}
	})
}

func hasFields(m protoreflect.Message) bool {
	for range m.Range {
		return true
	}
	return false
}

// eachMessage calls visit for all messages of a descriptor, the inner ones first. It does not enter custom options.
func eachMessage(m protoreflect.Message, visit func(protoreflect.Message)) {
	for field, value := range m.Range {
		switch {
		case field.Message() == nil || field.IsExtension():
		case field.IsList():
			for i := range value.List().Len() {
				eachMessage(value.List().Get(i).Message(), visit)
			}
		default:
			eachMessage(value.Message(), visit)
		}
	}
	visit(m)
}

var (
	// edition2024 matches the declaration of the edition. The group is its last digit.
	edition2024 = regexp.MustCompile(`\bedition\s*=\s*["']202(4)["']`)
	// newKeyword matches a keyword of edition 2024. One of the groups is the keyword.
	newKeyword = regexp.MustCompile(`\b(export|local)\s+(?:message|enum)\s+\w+\s*[{/]|\bimport\s+(option)\s*["']`)
)

// asEdition2023 rewrites a proto file of edition 2024. All positions stay the same.
func asEdition2023(source []byte) []byte {
	edition := edition2024.FindSubmatchIndex(source)
	if edition == nil {
		return source
	}

	source = bytes.Clone(source)
	source[edition[2]] = '3'
	for _, match := range newKeyword.FindAllSubmatchIndex(source, -1) {
		start := max(match[2], match[4])
		end := max(match[3], match[5])
		copy(source[start:end], strings.Repeat(" ", end-start))
	}
	return source
}

// parse parses a proto file, and removes the options that have no effect on stored data. An error begins with name and a position.
// It also returns the options that the fields had before.
func parse(name string, source []byte) (parser.Result, writtenOptions, error) {
	parsed, err := parseSyntax(name, asEdition2023(source))
	if err != nil {
		return nil, nil, err
	}

	written := writtenIn(parsed.FileDescriptorProto())
	eachMessage(parsed.FileDescriptorProto().ProtoReflect(), func(m protoreflect.Message) {
		field := m.Descriptor().Fields().ByName("uninterpreted_option")
		if field == nil || !m.Has(field) {
			return
		}

		options := m.Mutable(field).List()
		kept := 0
		for i := range options.Len() {
			option := options.Get(i).Message().Interface().(*descriptorpb.UninterpretedOption)
			if !slices.ContainsFunc(option.GetName(), namesIrrelevant) {
				options.Set(kept, options.Get(i))
				kept++
			}
		}
		options.Truncate(kept)
	})
	return parsed, written, nil
}

// parseSyntax is the part of parse that reads the text. The parser panics on some syntax errors.
func parseSyntax(name string, source []byte) (parsed parser.Result, err error) {
	handler := reporter.NewHandler(nil)
	defer func() {
		if recover() != nil {
			parsed = nil
			err = cmp.Or(handler.Error(), fmt.Errorf("%s cannot be parsed: run buf build, which shows the error", name))
		}
	}()

	syntax, err := parser.Parse(name, bytes.NewReader(source), handler)
	if err != nil {
		return nil, err
	}
	if err := ast.Walk(syntax, &ast.SimpleVisitor{DoVisitOptionNode: dropIrrelevantFeatures}); err != nil {
		return nil, err
	}
	return parser.ResultFromAST(syntax, true, handler)
}

// dropIrrelevantFeatures removes what has no effect on stored data from an option of the form features = {…}.
func dropIrrelevantFeatures(option *ast.OptionNode) error {
	features, isLiteral := option.Val.(*ast.MessageLiteralNode)
	name := option.Name.Parts
	if !isLiteral || len(name) != 1 || name[0].Value() != "features" {
		return nil
	}
	features.Elements = slices.DeleteFunc(features.Elements, func(feature *ast.MessageFieldNode) bool {
		return feature.Name.IsExtension() || isNewFeature(feature.Name.Value())
	})
	return nil
}

// namesIrrelevant is like isIrrelevant, for a part of an option's name in a proto file. That name can be relative to the package.
func namesIrrelevant(part *descriptorpb.UninterpretedOption_NamePart) bool {
	if !part.GetIsExtension() {
		return isNewFeature(part.GetNamePart())
	}

	name := "." + strings.TrimPrefix(part.GetNamePart(), ".")
	if strings.HasPrefix(name, ".cajun.") {
		return false // also an option that this version does not know
	}
	extensions := cajunv1.File_cajun_v1_options_proto.Extensions()
	for i := range extensions.Len() {
		if strings.HasSuffix(string(extensions.Get(i).FullName()), name) {
			return false
		}
	}
	return true
}
