package schemas

import (
	"errors"
	"fmt"
	"slices"

	"github.com/bufbuild/protocompile/linker"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/internal/spec/actoroption"
)

// Set is the proto files of a program: its own, and those that they import.
type Set struct {
	Tree *Tree
	// Files has no file twice.
	Files []*File
	// Skipped has the submodules that could not be read, and in which nothing points to actors.
	Skipped []Skipped
	// Unverified has the files with actors whose code cannot be checked, because the proto file may be in the deps.
	Unverified []*File

	// failures say why the actors of the set may be incomplete.
	failures []error
	linked   linked
}

// File is a proto file. Its paths are absolute.
type File struct {
	// Name is the import path.
	Name string
	// Source is the proto file, and Code the code of protoc-gen-go. Either can be "".
	Source, Code string
	// IsOwn is false for a file that is only imported.
	IsOwn bool
	// HasActorCode is true if there is code of protoc-gen-cajun.
	HasActorCode bool
	// Linked is nil if the file does not compile. Descriptor has the same declarations, and Cajun's options in their Go types.
	Linked     linker.Result
	Descriptor *descriptorpb.FileDescriptorProto

	// generated is the descriptor in code. Both are nil without Code.
	generated *descriptorpb.FileDescriptorProto
	code      *code
	// written is nil unless the file is compiled from Source.
	written writtenOptions
	// notInCode and notInActorCode have the paths of the declarations that the template's filters keep from the two plugins.
	notInCode, notInActorCode map[string]bool
}

// Err returns an error if the set may lack actors, or have wrong declarations for one.
func (s *Set) Err() error { return errors.Join(s.failures...) }

// File returns the file with an import path, or nil.
func (s *Set) File(name string) *File {
	i := slices.IndexFunc(s.Files, func(f *File) bool { return f.Name == name })
	if i < 0 {
		return nil
	}
	return s.Files[i]
}

// WithActors returns the own files that declare actors, and compile.
func (s *Set) WithActors() []*File {
	return slices.DeleteFunc(slices.Clone(s.Files), func(f *File) bool { return !f.IsOwn || !HasActors(f.Descriptor) })
}

// HasActors reports whether a file declares an actor. The file can be nil.
func HasActors(file *descriptorpb.FileDescriptorProto) bool {
	return len(actorsIn(file)) > 0
}

// actorsIn returns the full names and the aliases of the actors in a file.
func actorsIn(file *descriptorpb.FileDescriptorProto) (names []string) {
	for _, service := range file.GetService() {
		if actor := actoroption.Of(service.GetOptions()); actor != nil {
			names = append(names, fullName(file, service))
			names = append(names, actor.GetAliases()...)
		}
	}
	return names
}

func fullName(file *descriptorpb.FileDescriptorProto, service *descriptorpb.ServiceDescriptorProto) string {
	return string(protoreflect.FullName(file.GetPackage()).Append(protoreflect.Name(service.GetName())))
}

// Position returns the path from the module to the proto file of a declaration, with the line and the column. It returns "" if the
// tree does not have the proto file.
func (s *Set) Position(d protoreflect.Descriptor) string {
	f := s.File(d.ParentFile().Path())
	if f == nil || f.Source == "" {
		return ""
	}
	location := d.ParentFile().SourceLocations().ByDescriptor(d)
	return fmt.Sprintf("%s:%d:%d", s.Tree.Relative(f.Source), location.StartLine+1, location.StartColumn+1)
}
