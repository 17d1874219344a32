package schema

import (
	"fmt"
	"regexp"
	"slices"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// validSuffix matches the values of package_suffix.
var validSuffix = regexp.MustCompile(`^[a-z0-9_]*$`)

// Read returns a model of every file that declares an actor and for which code is generated, in the
// order of gen. The error has the type Problems if a proto file is invalid.
func Read(gen *protogen.Plugin, settings Settings) ([]*File, error) {
	if !validSuffix.MatchString(settings.PackageSuffix) {
		return nil, fmt.Errorf("package_suffix %q cannot be part of a Go package name: use lower-case letters and digits",
			settings.PackageSuffix)
	}
	protos := newProtoFiles(gen, settings)
	var files []*File
	var found Problems
	for _, file := range gen.Files {
		if !file.Generate {
			continue
		}
		if f := readFile(protos, file, &found); len(f.Actors) > 0 {
			files = append(files, f)
			refuseExtensions(file, &found)
		}
	}
	refuseUnusedIndexes(protos, &found)
	refuseUnusedCollections(protos, &found)
	refuseLostRedaction(protos, &found)
	checkAliases(protos, &found)
	checkHomes(protos, &found)
	if !refuseUnnamed(protos, &found) {
		checkGoNames(protos, &found)
		checkPackages(protos, &found)
		checkCycles(protos, &found)
	}
	return files, found.sorted()
}

func readFile(protos *protoFiles, file *protogen.File, found *Problems) *File {
	f := &File{
		Source:     file.Desc.Path(),
		Output:     protos.output(file),
		Package:    protos.outputPackage(file),
		Messages:   protos.packages[file.GoImportPath],
		Descriptor: file.GoDescriptorIdent.GoName,
		Own:        protos.suffix != "",
		Header:     header(file),
	}
	for _, service := range file.Services {
		if actorOptions(service) != nil {
			f.Actors = append(f.Actors, readActor(protos, service, found))
			continue
		}
		for _, method := range service.Methods {
			if methodOptions(method) != nil {
				found.add(file.Desc, atMethod(method, found).path,
					"%s sets (cajun.v1.method), but service %s is not an actor: add option (cajun.v1.durable_actor) or "+
						"(cajun.v1.actor) to the service, or remove this option",
					method.Desc.Name(), service.Desc.Name())
			}
		}
	}
	return f
}

// header returns the comment above the syntax or edition of file.
func header(file *protogen.File) []string {
	for _, number := range []int32{pathSyntax, pathEdition} {
		loc := file.Desc.SourceLocations().ByPath(protoreflect.SourcePath{number})
		blocks := slices.Clone(loc.LeadingDetachedComments)
		if loc.LeadingComments != "" {
			blocks = append(blocks, loc.LeadingComments)
		}
		if len(blocks) > 0 {
			return blocks
		}
	}
	return nil
}
