package bufsettings

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
)

// newFiles are the proto files that an actor adds to modules, which other templates may also read.
type newFiles struct {
	actor, options protoFile
	goPackage      string // that the file of the actor declares, or ""
	hasExample     bool   // false if the file of the actor is not written
}

// from returns the paths from a folder to the files that are written.
func (f newFiles) from(dir string) string {
	if !f.hasExample {
		return relative(dir, f.options.path)
	}
	return relative(dir, f.options.path) + " and " + relative(dir, f.actor.path)
}

// fitOthers edits the other templates that the new files would break, and the one that runs
// protoc-gen-cajun. It returns notes about them, also about those that it cannot edit.
func (s *Settings) fitOthers(files newFiles) (notes []string, err error) {
	if s.actors != s {
		if err := s.actors.fitForActors(files); err != nil {
			return nil, err
		}
		notes = s.takeEdits(s.actors)
	}

	seen := []string{s.template.path, s.actors.template.path}
	for _, name := range s.templates() {
		if slices.Contains(seen, name) {
			continue
		}
		seen = append(seen, name)

		other, err := s.open(name)
		if err != nil && path.Dir(name) != s.dir { // nothing tells that it reads the new files
			continue
		}
		if err == nil {
			err = other.protect(files)
		}
		if err != nil {
			notes = append(notes, fmt.Sprintf("%s may fail on the new proto files. Exclude %s from its inputs.\n%v",
				relative(s.root, name), files.from(path.Dir(name)), err))
			continue
		}

		notes = append(notes, s.takeEdits(other)...)
		actor, isRead := other.adopt(files.actor)
		if files.hasExample && isRead && other.generates(actor) && len(s.edits) > 0 {
			notes = append(notes, fmt.Sprintf("%s also generates code for %s, which imports %s.",
				relative(s.root, name), relative(s.root, actor.path), files.options.importPath()))
		}
	}
	return notes, nil
}

// takeEdits adds another template to the diff if it has edits, and returns the notes about them.
func (s *Settings) takeEdits(other *Settings) (notes []string) {
	if len(other.edits) == 0 {
		return nil
	}
	s.documents = append(s.documents, other.template)
	return other.templateNotes()
}

// adopt adds a new file to its module, if the template reads that module.
func (s *Settings) adopt(file protoFile) (adopted protoFile, ok bool) {
	i := slices.IndexFunc(s.modules, file.module.same)
	if i < 0 {
		return protoFile{}, false
	}
	return s.modules[i].join(file.path), true
}

// fitForActors makes a template that runs protoc-gen-cajun generate code for the actor.
func (s *Settings) fitForActors(files newFiles) error {
	actor, _ := s.adopt(files.actor) // Fit has checked the module
	if err := s.protect(files); err != nil {
		return err
	}
	if !files.hasExample {
		return nil
	}
	return s.selectActor(actor)
}

// protect keeps the new files from breaking the Go code of a template.
func (s *Settings) protect(files newFiles) error {
	p := s.goPlugin()
	if p == nil {
		return nil
	}
	if s.unclearInput != nil && below(files.options.path, s.dir) {
		return s.unclearInput
	}
	actor, hasActor := s.adopt(files.actor)
	options, hasOptions := s.adopt(files.options)

	if hasOptions && !s.ownsOptions(*p, options) {
		if err := s.keepOptionsPackage(options); err != nil {
			return err
		}
		if err := s.excludeOptions(options); err != nil {
			return err
		}
	}
	if !files.hasExample || !hasActor || !s.generates(actor) {
		return nil
	}

	given, _ := s.gen.Managed.goPackage(actor)
	importPath := cmp.Or(given, files.goPackage)
	refusesActor := importPath == "" || s.outputFolder(*p, actor, importPath) == ""
	refusesImport := hasOptions && !s.ownsOptions(*p, options) && len(s.checkImports(*p, options)) > 0
	if refusesActor || refusesImport {
		return s.exclude(actor, "fails on "+relative(s.dir, actor.path))
	}
	return nil
}

// ownsOptions reports whether a plugin writes its own copy of the options' code into another Go module,
// such as an SDK. That module then works without Cajun.
func (s *Settings) ownsOptions(p generate.Plugin, options protoFile) bool {
	given, _ := s.gen.Managed.goPackage(options)
	return given != "" && given != optionsPackage && !s.writesIntoModule(p)
}
