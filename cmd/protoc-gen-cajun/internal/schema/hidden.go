package schema

import (
	"maps"
	"slices"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/protofile"
)

// refuseLostRedaction refuses the fields of actors that a custom option hides, if a running program would lack that option.
func refuseLostRedaction(protos *protoFiles, found *Problems) {
	var files []protoreflect.FileDescriptor
	for _, file := range protos.gen.Files {
		files = append(files, file.Desc)
	}
	// Only these descriptors are sure to have the options with RETENTION_SOURCE.
	inSource := make(map[protoreflect.FullName]*descriptorpb.FieldDescriptorProto)
	for _, file := range protos.gen.Request.GetSourceFileDescriptors() {
		maps.Copy(inSource, protofile.Fields(file))
	}

	for _, field := range protos.fieldsOfActors() {
		options, _ := field.Desc.Options().(*descriptorpb.FieldOptions)
		if source := inSource[field.Desc.FullName()]; source != nil {
			options = source.GetOptions()
		}
		if options == nil || options.GetDebugRedact() {
			continue
		}
		path := column.HidingOption(options, files...)
		if reason := whyLost(path, field.Desc.ParentFile()); reason != "" {
			found.add(field.Desc.ParentFile(), field.Location.Path,
				"%s would not be hidden, because %s: add debug_redact = true to the field", field.Desc.FullName(), reason)
		}
	}
}

// whyLost returns why the generated code of a file lacks a result of column.HidingOption, or "".
func whyLost(path []protoreflect.FieldDescriptor, file protoreflect.FileDescriptor) string {
	for _, part := range path {
		options, _ := part.Options().(*descriptorpb.FieldOptions)
		declares := func(f protoreflect.FileDescriptor) bool { return f.Path() == part.ParentFile().Path() }
		switch {
		case options.GetRetention() == descriptorpb.FieldOptions_RETENTION_SOURCE:
			return "its option " + string(part.FullName()) + " has RETENTION_SOURCE, so generated code lacks it"
		case !slices.ContainsFunc(protofile.WithImports(file), declares):
			return "its option " + string(part.FullName()) + " comes from an import option, so programs can lack it"
		}
	}
	return ""
}

// fieldsOfActors returns the fields in the states, rows, requests and replies of the generated actors, at any depth.
func (p *protoFiles) fieldsOfActors() (all []*protogen.Field) {
	seen := make(map[*protogen.Message]bool)
	var add func(*protogen.Message)
	add = func(m *protogen.Message) {
		if m == nil || seen[m] {
			return
		}
		seen[m] = true
		for _, field := range m.Fields {
			all = append(all, field)
			add(field.Message)
		}
	}

	p.eachActor(func(file *protogen.File, service *protogen.Service) {
		if !file.Generate {
			return
		}
		add(p.messages[protoreflect.FullName(actorOptions(service).GetState())])
		add(p.messages[protoreflect.FullName(actorOptions(service).GetRows())])
		for _, method := range service.Methods {
			add(method.Input)
			add(method.Output)
		}
	})
	return all
}
