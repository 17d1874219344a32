// Package protofile follows the imports of proto files, and lists their fields.
package protofile

import "google.golang.org/protobuf/reflect/protoreflect"

// WithImports returns files, and all files that they import directly or indirectly. Each file appears once, after the files
// that it imports. Files that the program does not have are left out.
func WithImports[F protoreflect.FileDescriptor](files ...F) (all []protoreflect.FileDescriptor) {
	seen := make(map[string]bool)
	var add func(protoreflect.FileDescriptor)
	add = func(f protoreflect.FileDescriptor) {
		if f.IsPlaceholder() || seen[f.Path()] {
			return
		}
		seen[f.Path()] = true
		for i := range f.Imports().Len() {
			add(f.Imports().Get(i).FileDescriptor)
		}
		all = append(all, f)
	}
	for _, f := range files {
		add(f)
	}
	return all
}
