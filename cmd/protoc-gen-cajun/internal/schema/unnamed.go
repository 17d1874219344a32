package schema

import (
	"cmp"
	"go/token"
	"path"
	"regexp"
	"strings"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"
	"google.golang.org/protobuf/types/pluginpb"
)

// unnamed is the prefix of the import paths for files without a valid go_package.
const unnamed = "unnamed.invalid/"

// renamed is the prefix of the import paths for files that give their Go package another name than
// an earlier file. The name from the earlier file follows.
const renamed = "renamed.invalid/"

// version matches the last element of a proto package if it is a version.
var version = regexp.MustCompile(`^v[0-9]+\w*$`)

// NamePackages gives a temporary import path to files without a valid go_package. It does the same
// for files that give their Go package a second name. Read then reports these files together with
// all other problems, while protogen would refuse the whole request without a position.
func NamePackages(req *pluginpb.CodeGeneratorRequest) {
	names := make(map[string]string)
	for _, file := range req.GetProtoFile() {
		importPath, name, named := strings.Cut(file.GetOptions().GetGoPackage(), ";")
		if by, _, _ := strings.Cut(parameter(req, "M"+file.GetName()), ";"); by != "" {
			continue
		}
		if strings.ContainsAny(importPath, "./") {
			own := name
			if !named {
				own = path.Base(importPath)
			}
			first, ok := names[importPath]
			if !ok && token.IsIdentifier(own) {
				names[importPath] = own
			}
			if !ok || own == first || !token.IsIdentifier(own) {
				continue // protogen makes a valid name
			}
			importPath = renamed + first
			name = own
			named = true
		} else {
			importPath = unnamed + importPath
		}
		if named {
			importPath += ";" + name
		}
		if file.Options == nil {
			file.Options = new(descriptorpb.FileOptions)
		}
		file.Options.GoPackage = &importPath
	}
}

// parameter returns the value of one of the plugin's options.
func parameter(req *pluginpb.CodeGeneratorRequest, name string) string {
	value := ""
	for option := range strings.SplitSeq(req.GetParameter(), ",") {
		if given, ok := strings.CutPrefix(option, name+"="); ok {
			value = given
		}
	}
	return value
}

// refuseUnnamed refuses the files that have a temporary import path from NamePackages, and reports
// whether there are any.
func refuseUnnamed(protos *protoFiles, found *Problems) bool {
	before := len(*found)
	for _, file := range protos.gen.Files {
		if first, ok := strings.CutPrefix(string(file.GoImportPath), renamed); ok {
			found.add(file.Desc, goPackage,
				"go_package: the package name %q differs from %q in another proto file with the same import path: write the same "+
					"name in both", file.GoPackageName, first)
			continue
		}
		word, ok := strings.CutPrefix(string(file.GoImportPath), unnamed)
		if !ok {
			continue
		}
		if word == "" {
			found.add(file.Desc, protoreflect.SourcePath{pathPackage},
				"go_package is missing: write option go_package = %q;", exampleGoPackage(protos.gen, file))
		} else {
			found.add(file.Desc, goPackage, "go_package: %q is not an import path: write option go_package = %q;", word,
				exampleGoPackage(protos.gen, file))
		}
	}
	return len(*found) > before
}

// exampleGoPackage returns an example of a go_package for file. It is in the module that the
// plugin's option names.
func exampleGoPackage(gen *protogen.Plugin, file *protogen.File) string {
	module := cmp.Or(parameter(gen.Request, "module"), "example.com/bank")
	example := path.Join(module, "gen", path.Dir(file.Desc.Path()))
	// The example for bank.v1 has the package name bankv1, because v1 alone is not descriptive.
	name := file.Desc.Package()
	if word := string(name.Name()); version.MatchString(word) {
		return example + ";" + strings.ToLower(string(name.Parent().Name())+word)
	}
	return example
}
