package schema

import (
	"go/build"
	"go/token"
	"io"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"google.golang.org/protobuf/compiler/protogen"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
)

// checkPackages refuses files if Go cannot import the package of their messages, or does not
// compile the file with their actors.
func checkPackages(protos *protoFiles, found *Problems) {
	outputs := make(map[string]*protogen.File)
	for _, file := range protos.gen.Files {
		if !file.Generate || !hasActors(file) {
			continue
		}
		c := packageCheck{protos, file, protos.outputPackage(file), protos.filesUsed(file), found}
		c.checkPlace()
		c.checkOptions()
		for _, used := range c.used {
			c.checkMessages(used)
		}
		c.checkCase()
		c.checkFolder()
		c.checkSuffixed()
		output := protos.output(file)
		if other, ok := outputs[strings.ToLower(output)]; ok {
			found.add(file.Desc, nil,
				"its Go file would be %s, which is also the Go file of %s: rename one of the two proto files, or give them "+
					"different go_package options",
				output, other.Desc.Path())
		}
		outputs[strings.ToLower(output)] = file // some file systems ignore case
		c.checkFileName(path.Base(output))
	}
}

// packageCheck checks the Go packages that the actors of one proto file need.
type packageCheck struct {
	protos *protoFiles
	file   *protogen.File
	actors Package          // of the generated file
	used   []*protogen.File // see filesUsed
	found  *Problems
}

// refuse reports a problem at the file's option go_package.
func (c packageCheck) refuse(format string, args ...any) {
	c.found.add(c.file.Desc, goPackage, format, args...)
}

// checkCase refuses files whose actors use two Go packages that differ only in upper and lower
// case. The go command refuses such a pair, because some file systems ignore case.
func (c packageCheck) checkCase() {
	paths := make(map[string]protogen.GoImportPath)
	for _, used := range c.used {
		folded := strings.ToLower(string(used.GoImportPath))
		if other, ok := paths[folded]; ok && other != used.GoImportPath {
			c.refuse(
				"its actors use the Go packages %q and %q, which differ only in upper and lower case, and the go command does "+
					"not accept both in one program: change go_package in one of the two",
				string(other), string(used.GoImportPath))
			return
		}
		paths[folded] = used.GoImportPath
	}
}

// checkSuffixed refuses files whose actors would be in a package that Go cannot import. The
// package's folder has its name, so the name must also be valid in an import path.
func (c packageCheck) checkSuffixed() {
	switch {
	case c.protos.suffix == "":
	case reservedPackage(c.actors.Name) != "":
		c.refuse("its actors would be in package %s, %s: write another package_suffix",
			c.actors.Name, reservedPackage(c.actors.Name))
	case reservedElement.MatchString(c.actors.Name) || c.actors.Name == "internal" || c.actors.Name == "testdata":
		c.refuse(
			"its actors would be in package %s, whose directory has a special meaning for Go: write another package_suffix",
			c.actors.Name)
	case token.IsIdentifier(c.actors.Name) && !plainElement.MatchString(c.actors.Name) &&
		plainElement.MatchString(path.Base(string(c.file.GoImportPath))):
		c.refuse(
			"go_package: its actors would be in the package %q, which is not a valid Go import path: write a name of ASCII "+
				"letters and digits after the semicolon, such as \"%s;bankv1\"",
			c.actors.Path, c.file.GoImportPath)
	}
}

// checkPlace refuses files whose code would be outside of the module that the plugin's option
// module names. For such files protogen reports only the name of the Go file.
func (c packageCheck) checkPlace() {
	module := parameter(c.protos.gen.Request, "module")
	importPath := string(c.file.GoImportPath)
	if module != "" && importPath != module && !strings.HasPrefix(importPath, module+"/") {
		c.refuse(
			"its Go package %q is not in the module %q, which the plugin's option module names: write one such as %q, or "+
				"another module",
			importPath, module, exampleGoPackage(c.protos.gen, c.file))
	}
}

// checkOptions refuses files that import cajun/v1/options.proto under another Go package than the
// framework's. A program that links both packages panics.
func (c packageCheck) checkOptions() {
	own := cajunv1.File_cajun_v1_options_proto.Options().(*descriptorpb.FileOptions)
	want, _, _ := strings.Cut(own.GetGoPackage(), ";")
	i := slices.IndexFunc(c.protos.gen.Files, declaresOptions)
	if i < 0 || string(c.protos.gen.Files[i].GoImportPath) == want {
		return
	}
	options := c.protos.gen.Files[i]
	var at protoreflect.SourcePath
	for i := range c.file.Desc.Imports().Len() {
		if c.file.Desc.Imports().Get(i).Path() == options.Desc.Path() {
			at = protoreflect.SourcePath{pathDependency, int32(i)}
		}
	}
	c.found.add(c.file.Desc, at,
		"%s has the Go package %q here, but Cajun uses %q: a program with both panics at its start. "+
			"If the managed mode of buf.gen.yaml causes this, add to its list disable: {file_option: go_package, path: cajun}",
		options.Desc.Path(), string(options.GoImportPath), want)
}

// declaresOptions reports whether a file declares the options of cajun/v1/options.proto, under any
// path.
func declaresOptions(file *protogen.File) bool {
	return slices.ContainsFunc(file.Extensions, func(x *protogen.Extension) bool {
		return x.Desc.FullName() == cajunv1.E_Actor.TypeDescriptor().FullName()
	})
}

// checkFolder refuses files whose actors would be in the folder of another Go package.
func (c packageCheck) checkFolder() {
	for _, other := range c.protos.gen.Files {
		if string(other.GoImportPath) == c.actors.Path && string(other.GoPackageName) != c.actors.Name {
			c.refuse(
				"go_package: its actors would be in package %s, in the directory of package %s (%s): change go_package in one of "+
					"the two",
				c.actors.Name, other.GoPackageName, other.Desc.Path())
			return
		}
	}
}

// checkMessages refuses the Go package of a file with messages if its name or path is not valid. It
// also refuses a package that the package of the actors cannot import.
func (c packageCheck) checkMessages(file *protogen.File) {
	importPath := string(file.GoImportPath)
	name := string(file.GoPackageName)
	imported := importPath != c.actors.Path
	refuse := func(format string, args ...any) {
		subject := "go_package"
		at := goPackage
		if written, _, _ := strings.Cut(file.Proto.GetOptions().GetGoPackage(), ";"); written != importPath {
			subject = "the plugin's parameter M" + file.Desc.Path()
			at = nil
		}
		c.found.add(file.Desc, at, subject+": "+format, args...)
	}
	const such = `"example.com/bank/gen/bank/v1"`
	fault, importable := checkImportPath(importPath)
	root, internal := confined(importPath)
	switch {
	case isRelative(importPath) && imported:
		refuse("%q is relative, so the package of the actors cannot import the messages: write the full import path, such "+
			"as "+such+
			", and set the plugins' option module or paths to choose the directory of the files", importPath)
		return
	case !isRelative(importPath) && !importable:
		refuse("%q is not a valid Go import path because of the element %q: write a path such as "+such, importPath, fault)
		return
	case internal && c.actors.Path != root && !strings.HasPrefix(c.actors.Path, root+"/"):
		refuse("only packages below %q can import %q, and %q uses its messages: move these proto files, or one of the two "+
			"Go packages", root, importPath, c.actors.Path)
	case !token.IsIdentifier(name):
		refuse("%q cannot be the name of a Go package: write a name of letters and digits after the semicolon, such as "+
			"\"%s;bankv1\"", name, importPath)
	case name == "main" && !imported:
	case reservedPackage(name) != "":
		refuse("the package would be called %s, %s: write another name after a semicolon, such as \"%s;%spb\"",
			name, reservedPackage(name), importPath, strings.Trim(name, "_"))
	}
}

// checkFileName refuses proto files whose generated Go file would be ignored by Go, on all or on
// some platforms.
func (c packageCheck) checkFileName(output string) {
	if output[0] == '_' || output[0] == '.' {
		c.found.add(c.file.Desc, nil, "Go ignores files that begin with %q, such as %s: rename the proto file", output[:1],
			output)
		return
	}
	if safe := output[0] >= utf8.RuneSelf || regexp.MustCompile(`^[0-9A-Za-z]`).MatchString(output); !safe {
		c.found.add(c.file.Desc, nil, "Go does not accept files that begin with %q, such as %s: rename the proto file",
			output[:1], output)
		return
	}
	nowhere := build.Context{GOOS: "nowhere", GOARCH: "nothing", OpenFile: func(string) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader("package p\n")), nil
	}}
	if everywhere, err := nowhere.MatchFile("", output); err == nil && !everywhere {
		c.found.add(c.file.Desc, nil,
			"Go compiles %s only on the platform at the end of its name: rename the proto file, for example to %s",
			output, strings.Replace(output, ".cajun.go", "_actors.proto", 1))
	}
}
