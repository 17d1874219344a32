package schemas

import (
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/descriptorpb"

	"github.com/cajun-go/cajun/cmd/cajun/internal/bufsettings"
	"github.com/cajun-go/cajun/internal/spec/actoroption"
)

// This file applies the settings types and exclude_types of buf. It finds the declarations that generated code must have. buf can keep
// more, such as the types of custom options and the messages around a nested one.

// applyFilters records for each file what the template keeps from the plugins.
func (s *Set) applyFilters() {
	settings, err := bufsettings.Find(s.Tree.Module, packageOf(s.Tree.Module))
	if settings == nil || err != nil {
		return // the doctor's check of the settings reports that
	}
	for _, f := range s.Files {
		if f.Source != "" && f.Linked != nil {
			f.notInCode = s.leftOut(f, settings.Runs(GeneratorGo, f.Source, f.Code))
			f.notInActorCode = s.leftOut(f, settings.Runs(GeneratorCajun, f.Source, ""))
		}
	}
}

// LacksActorCode reports whether protoc-gen-cajun should have generated code for the file, and has not.
func (f *File) LacksActorCode() bool {
	isGenerated := func(service *descriptorpb.ServiceDescriptorProto) bool {
		return actoroption.Of(service.GetOptions()) != nil && !f.notInActorCode[service.GetName()]
	}
	return !f.HasActorCode && slices.ContainsFunc(f.Descriptor.GetService(), isGenerated)
}

// leftOut returns the paths of the declarations in a file that the runs need not generate. The last run that keeps something of the
// file overwrites the code of the others.
func (s *Set) leftOut(f *File, runs []bufsettings.Run) (paths map[string]bool) {
	for _, run := range slices.Backward(runs) {
		if !run.IsFiltered() {
			return nil
		}

		excluded := exclusion(slices.Concat(run.Input.ExcludeTypes, run.Plugin.ExcludeTypes))
		byInput := s.selection(run.Input.Types, excluded)
		byPlugin := s.selection(run.Plugin.Types, excluded)
		paths = map[string]bool{}
		keepsSome := false
		eachDeclaration(f.Linked, "", func(d protoreflect.Descriptor, path string) {
			if byInput[d.FullName()] && byPlugin[d.FullName()] {
				keepsSome = true
			} else {
				paths[path] = true
			}
		})
		if keepsSome {
			break
		}
	}
	return paths
}

// exclusion is the patterns of exclude_types.
type exclusion []string

// names reports whether a pattern matches a declaration, or one around it.
func (e exclusion) names(d protoreflect.Descriptor) bool {
	for ; d.Parent() != nil; d = d.Parent() {
		if matches(e, d) {
			return true
		}
	}
	return false
}

// drops reports whether a declaration is excluded, or cannot exist without one that is.
func (e exclusion) drops(d protoreflect.Descriptor) bool {
	if e.names(d) {
		return true
	}
	switch d := d.(type) {
	case protoreflect.MessageDescriptor:
		return d.IsMapEntry() && e.drops(d.Fields().ByName("value"))
	case protoreflect.FieldDescriptor, protoreflect.MethodDescriptor:
		return slices.ContainsFunc(needs(d), e.drops)
	}
	return false
}

// matches reports whether a pattern names a declaration or its package. One that ends with .** also matches all names below it.
func matches(patterns []string, d protoreflect.Descriptor) bool {
	name := string(d.FullName())
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		pattern, isRecursive := strings.CutSuffix(pattern, ".**")
		isBelow := isRecursive && strings.HasPrefix(name, pattern+".")
		return isBelow || pattern == name || pattern == string(d.ParentFile().Package())
	})
}

// selection returns the names of the declarations that the patterns of types match, and of all that those need.
func (s *Set) selection(types []string, excluded exclusion) map[protoreflect.FullName]bool {
	selected := map[protoreflect.FullName]bool{}
	var add func(protoreflect.Descriptor)
	add = func(d protoreflect.Descriptor) {
		if selected[d.FullName()] || excluded.drops(d) {
			return
		}
		selected[d.FullName()] = true
		for _, needed := range needs(d) {
			add(needed)
		}
		if field, ok := d.(protoreflect.FieldDescriptor); ok && field.ContainingOneof() != nil {
			add(field.ContainingOneof())
		}
	}

	s.eachDeclaration(func(d protoreflect.Descriptor) {
		if !isMember(d) && (len(types) == 0 || matches(types, d)) {
			add(d)
		}
	})
	return selected
}

// isMember reports whether a declaration is selected only together with its message or its enum.
func isMember(d protoreflect.Descriptor) bool {
	switch d := d.(type) {
	case protoreflect.FieldDescriptor:
		return !d.IsExtension()
	case protoreflect.OneofDescriptor, protoreflect.EnumValueDescriptor:
		return true
	}
	return false
}

// needs returns the members of a declaration, or the types that it refers to.
func needs(d protoreflect.Descriptor) (all []protoreflect.Descriptor) {
	switch d := d.(type) {
	case protoreflect.MessageDescriptor:
		return listed(d.Fields())
	case protoreflect.EnumDescriptor:
		return listed(d.Values())
	case protoreflect.ServiceDescriptor:
		return listed(d.Methods())
	case protoreflect.MethodDescriptor:
		return []protoreflect.Descriptor{d.Input(), d.Output()}
	case protoreflect.FieldDescriptor:
		if d.IsExtension() {
			all = append(all, d.ContainingMessage())
		}
		if d.Message() != nil {
			all = append(all, d.Message())
		}
		if d.Enum() != nil {
			all = append(all, d.Enum())
		}
	}
	return all
}

// eachDeclaration calls visit for the declarations of all files that compile.
func (s *Set) eachDeclaration(visit func(protoreflect.Descriptor)) {
	for _, f := range s.Files {
		if f.Linked != nil {
			eachDeclaration(f.Linked, "", func(d protoreflect.Descriptor, _ string) { visit(d) })
		}
	}
}

// eachDeclaration calls visit for all declarations within another one. Their paths are those of the function declarations.
func eachDeclaration(outer protoreflect.Descriptor, in string, visit func(d protoreflect.Descriptor, path string)) {
	var inner []protoreflect.Descriptor
	switch d := outer.(type) {
	case protoreflect.FileDescriptor:
		inner = slices.Concat(listed(d.Messages()), listed(d.Enums()), listed(d.Extensions()), listed(d.Services()))
	case protoreflect.MessageDescriptor:
		inner = slices.Concat(listed(d.Messages()), listed(d.Enums()), listed(d.Extensions()), listed(d.Fields()), listed(d.Oneofs()))
	case protoreflect.EnumDescriptor, protoreflect.ServiceDescriptor:
		inner = needs(d)
	}
	for _, d := range inner {
		path := in + string(d.Name())
		visit(d, path)
		eachDeclaration(d, path+".", visit)
	}
}

// descriptorList is any of the lists in protoreflect.
type descriptorList[D protoreflect.Descriptor] interface {
	Len() int
	Get(int) D
}

func listed[D protoreflect.Descriptor](list descriptorList[D]) []protoreflect.Descriptor {
	all := make([]protoreflect.Descriptor, list.Len())
	for i := range all {
		all[i] = list.Get(i)
	}
	return all
}
