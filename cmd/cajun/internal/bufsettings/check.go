package bufsettings

import (
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	cajunproto "github.com/cajun-go/cajun/proto"
)

// Check returns all that keeps the settings of the Go module in a folder from generating correct code
// for actors. Lint rules are the project's own choice, and are not checked.
// If no template is known to write into the module, it checks the one in settingsDir.
func Check(dir, settingsDir string, goMod gocmd.Module) ([]Problem, error) {
	s, err := find(dir, settingsDir, goMod.Module.Path)
	var unknown Problem
	switch {
	case errors.As(err, &unknown):
		return []Problem{unknown}, nil
	case err != nil:
		return nil, err
	case s == nil || !s.template.exists:
		return []Problem{{"buf.gen.yaml", "does not exist, so no code can be generated", "run cajun init, which writes it"}}, nil
	}

	problems := s.checkPlugins()
	var failures []error
	if !s.hasWrapper() { // it may run a plugin that seems to be missing
		failures = append(failures, s.addPlugins())
	}
	if s.modulePath != gocmd.Cajun { // only Cajun itself generates the code of its options
		failures = append(failures, s.protectOptions())
	}

	problems = append(problems, s.edits...)
	for _, err := range failures {
		var problem Problem
		if errors.As(err, &problem) {
			problems = append(problems, problem)
		} else if err != nil {
			return nil, err
		}
	}
	for _, tool := range s.tools() {
		if !goMod.HasTool(tool) {
			wrong := fmt.Sprintf("has no tool %s, which %s needs", tool, relative(s.root, s.templateOf(path.Base(tool)).template.path))
			problems = append(problems, Problem{"go.mod", wrong, "run go get -tool " + tool})
		}
	}
	return problems, nil
}

// checkPlugins returns the problems of the present plugins. Adding a setting does not solve them.
func (s *Settings) checkPlugins() (problems []Problem) {
	for _, name := range []string{PluginGo, PluginCajun} {
		runner := s.templateOf(name)
		if p := runner.plugin(name); p != nil {
			problems = append(problems, runner.checkOutput(*p)...)
		}
	}
	if p := s.plugin(PluginGo); p != nil {
		problems = append(problems, s.checkImports(*p, s.options()[0])...)
	}
	return problems
}

// protectOptions makes generated code use the Go package of the options that Cajun contains.
func (s *Settings) protectOptions() error {
	for _, options := range s.options() {
		if err := s.keepOptionsPackage(options); err != nil {
			return err
		}
		if err := s.excludeOptions(options); err != nil {
			return err
		}
	}
	return nil
}

// options returns the copies of Cajun's proto file. Without one, it returns the file as a dependency has it.
func (s *Settings) options() []protoFile {
	if copies := s.copiesOfOptions(); len(copies) > 0 {
		return copies
	}
	for _, name := range s.depsForOptions() {
		file := optionsIn(name)
		importPath, _ := s.gen.Managed.goPackage(file)
		if importPath == "" || importPath == optionsPackage {
			return []protoFile{file}
		}
	}
	return []protoFile{optionsIn("")}
}

// optionsIn returns Cajun's proto file in a dependency with a name.
func optionsIn(dependency string) protoFile {
	const remote = "/deps"
	return protoFile{&module{dir: remote, name: dependency}, path.Join(remote, cajunproto.OptionsPath)}
}

// depsForOptions returns the names of the dependencies that may have Cajun's proto file. Only a
// registry knows which one does.
func (s *Settings) depsForOptions() (names []string) {
	without := []string{"buf.build/bufbuild/protovalidate", "buf.build/googleapis/googleapis"}
	for _, m := range s.modules {
		for _, dep := range m.deps {
			name := depReference.ReplaceAllString(dep, "$1")
			if !slices.Contains(without, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// depReference matches a dependency with a label or a commit. The host before it can have a port.
var depReference = regexp.MustCompile(`^([^/]+/[^:]+):.*`)

func (s *Settings) copiesOfOptions() []protoFile {
	return slices.DeleteFunc(s.protos(), func(f protoFile) bool { return !isOptions(f) })
}

func isOptions(f protoFile) bool { return strings.HasSuffix(f.path, "/"+cajunproto.OptionsPath) }
