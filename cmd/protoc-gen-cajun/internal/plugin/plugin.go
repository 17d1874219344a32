// Package plugin implements the protocol of protoc plugins for protoc-gen-cajun.
package plugin

import (
	"errors"
	"fmt"
	"io"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/pluginpb"

	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/render"
	"github.com/cajun-go/cajun/cmd/protoc-gen-cajun/internal/schema"
)

// DefaultPackageSuffix is appended to the name of the messages' package to
// name the package of the generated code.
const DefaultPackageSuffix = "cajun"

// Run reads the request of a compiler from in and writes the response to out. It returns an error
// if the request is invalid. Errors in the proto files are part of the response.
func Run(in io.Reader, out io.Writer) error {
	encoded, err := io.ReadAll(in)
	if err != nil {
		return fmt.Errorf("cannot read the request: %w", err)
	}
	req := new(pluginpb.CodeGeneratorRequest)
	if err := proto.Unmarshal(encoded, req); err != nil {
		return fmt.Errorf("cannot decode the request: %w", err)
	}
	schema.NamePackages(req)
	parameters := Parameters{PackageSuffix: DefaultPackageSuffix}
	gen, err := protogen.Options{ParamFunc: parameters.Set}.New(req)
	if err != nil {
		return err
	}
	if err := Generate(gen, parameters); err != nil {
		// buf and protoc print a prefix before the error, but editors look for positions at the
		// beginning of lines.
		gen.Error(fmt.Errorf("\n%w", err))
	}
	answer, err := proto.Marshal(gen.Response())
	if err != nil {
		return fmt.Errorf("cannot encode the response: %w", err)
	}
	_, err = out.Write(answer)
	return err
}

// Parameters are the plugin's own options.
type Parameters schema.Settings

// Set sets one of the plugin's own options. It returns an error for an unknown name.
func (p *Parameters) Set(name, value string) error {
	switch name {
	case "package_suffix":
		p.PackageSuffix = value
		return nil
	case "signatures":
		return errors.New("the option signatures no longer exists: remove it from buf.gen.yaml. Functions such as AccountsByOwner " +
			"return a cajun.StateQuery, so use its field Query where your code needs a cajun.Query")
	}
	return fmt.Errorf("unknown option %q: use package_suffix, or an option of all Go plugins: paths, module, M, default_api_level", name)
}

// Generate adds one Go file to gen for each proto file that declares actors. An empty PackageSuffix
// puts the actors into the package of the messages. If proto files are invalid, Generate returns
// all problems, one per line with file, line and column, and generates nothing.
func Generate(gen *protogen.Plugin, parameters Parameters) error {
	gen.SupportedFeatures = uint64(pluginpb.CodeGeneratorResponse_FEATURE_PROTO3_OPTIONAL |
		pluginpb.CodeGeneratorResponse_FEATURE_SUPPORTS_EDITIONS)
	gen.SupportedEditionsMinimum = descriptorpb.Edition_EDITION_PROTO2
	gen.SupportedEditionsMaximum = descriptorpb.Edition_EDITION_2024

	files, err := schema.Read(gen, schema.Settings(parameters))
	if err != nil {
		return err
	}
	for _, file := range files {
		source, err := render.File(file)
		if err != nil {
			return fmt.Errorf("%s: cannot write its Go code: %w", file.Source, err)
		}
		out := gen.NewGeneratedFile(file.Output, protogen.GoImportPath(file.Package.Path))
		if _, err := out.Write(source); err != nil {
			return fmt.Errorf("%s: %w", file.Output, err)
		}
	}
	return nil
}
