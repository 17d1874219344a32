// Package bufsettings knows what actors need in a project's settings for buf. It finds the settings
// of a Go module, and computes the edits that they lack. It writes no file. cajun init prints the
// edits as a diff, and cajun doctor reports them one by one.
//
// All paths in this package are absolute and have slashes, unless a comment says otherwise.
package bufsettings

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
)

// The plugins that actors need.
const (
	PluginGo    = "protoc-gen-go"
	PluginCajun = "protoc-gen-cajun"
)

// standardFolder has the proto files of a new project. A buf.yaml in it would hide the one of that project.
const standardFolder = "proto"

// Settings are the settings of buf that generate code into one Go module.
type Settings struct {
	root       string // the folder of go.mod
	modulePath string

	dir      string    // the folder of the template, in which buf generate runs
	template *document // buf.gen.yaml
	gen      template  // the present text of the template
	// newInputs reports whether an edit has given the template its first input.
	newInputs bool
	// defaultInput is the input of a template without inputs, relative to dir.
	defaultInput string
	// defaultFolders are the parts of defaultInput that the project generates code for. There is at least one.
	defaultFolders []string
	// unclearInput is a Problem if the files do not tell which folder the project gives to buf generate.
	unclearInput error
	modules      []*module
	documents    []*document

	// actors is the template that runs protoc-gen-cajun, or should. Usually that is this one.
	actors *Settings

	edits []Problem // what the edits so far have solved
}

// template is the content of buf.gen.yaml, in version v2.
type template struct {
	Version string
	Clean   bool
	Managed managed
	Plugins []generate.Plugin
	Inputs  []generate.Input
}

// Problem is a setting that is wrong or missing.
type Problem struct {
	// File is relative to the folder of go.mod, and is the subject of Wrong. Do is the solution.
	File, Wrong, Do string
}

// Error returns the problem in one sentence.
func (p Problem) Error() string { return fmt.Sprintf("%s %s: %s", p.File, p.Wrong, p.Do) }

// Find returns the settings of the Go module in a folder, or nil if it has none. They can also be in
// another folder of its repository. The error is a Problem if the settings have an unknown form.
func Find(dir, modulePath string) (*Settings, error) { return find(dir, dir, modulePath) }

// find is like Find. It takes the settings in the folder fallback if no template writes Go code into the module.
func find(dir, fallback, modulePath string) (*Settings, error) {
	root, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	s := &Settings{root: filepath.ToSlash(root), modulePath: modulePath}

	name := s.findTemplate()
	if name == "" {
		name = defaultTemplate(path.Join(s.root, relative(dir, fallback)))
		if !exists(name) && !hasConfig(s.root) && !hasConfig(path.Join(s.root, standardFolder)) {
			return nil, nil
		}
	}

	s, err = s.open(cmp.Or(s.templateWith(PluginGo, name), name))
	if err != nil {
		return nil, err
	}
	s.actors = s
	if other := s.templateWith(PluginCajun, s.template.path); other != "" && other != s.template.path {
		s.actors, err = s.open(other)
		if err != nil {
			return nil, err
		}
	}
	return s, nil
}

// open returns the settings of the same Go module that a template has.
func (s *Settings) open(name string) (*Settings, error) {
	opened := &Settings{root: s.root, modulePath: s.modulePath}
	if err := opened.readTemplate(name); err != nil {
		return nil, err
	}
	if err := opened.readModules(); err != nil {
		return nil, err
	}
	return opened, nil
}

// templateWith returns a template in which a plugin writes into the module, or "". It prefers the
// template first, in which the plugin can also write elsewhere.
func (s *Settings) templateWith(plugin, first string) string {
	for _, name := range append([]string{first}, s.templates()...) {
		candidate := s.peek(name)
		if candidate == nil {
			continue // buf reports it
		}
		p := candidate.plugin(plugin)
		if p != nil && (name == first || candidate.writesIntoModule(*p)) {
			return name
		}
	}
	return ""
}

// mayUse reports whether a template that cannot be decoded may belong to the module.
func (s *Settings) mayUse(name string) bool {
	content, _ := os.ReadFile(name) // an unreadable file names no module
	return name == path.Join(s.root, generate.GenFile) || strings.Contains(string(content), s.modulePath)
}

// templatesIn returns buf.gen.yaml of a folder, and then its templates with names such as buf.gen.go.yaml.
func templatesIn(dir string) (names []string) {
	if name := path.Join(dir, generate.GenFile); exists(name) {
		names = append(names, name)
	}
	others, _ := fs.Glob(os.DirFS(dir), templatePattern) // the pattern is valid
	for _, name := range others {
		if name != generate.GenFile {
			names = append(names, path.Join(dir, name))
		}
	}
	return names
}

// readTemplate reads a template. The error is a Problem if its version is not v2.
func (s *Settings) readTemplate(name string) (err error) {
	s.dir = path.Dir(name)
	s.template, err = readDocument(name, "version: v2\n")
	if err != nil {
		return err
	}
	s.documents = append(s.documents, s.template)

	var head struct{ Version string }
	if err := s.decode(s.template, &head); err != nil {
		return err
	}
	if head.Version != "v2" {
		return s.problem(s.template, fmt.Sprintf("has version %q, which does not support all settings for actors", head.Version),
			"run buf config migrate")
	}
	return s.decode(s.template, &s.gen)
}

// peek returns settings that have only the plugins of a template, or nil if it cannot be decoded. It also reads those of version v1,
// so that the user is told to migrate the template, and gets no second one.
func (s *Settings) peek(name string) *Settings {
	candidate := &Settings{root: s.root, modulePath: s.modulePath}
	err := candidate.readTemplate(name)
	if err == nil {
		return candidate
	}

	var old struct {
		Plugins []struct {
			Plugin, Name, Out string
			Opt               generate.Words
		}
	}
	if !errors.As(err, new(Problem)) || candidate.decode(candidate.template, &old) != nil {
		return nil
	}
	for _, p := range old.Plugins {
		plugin := generate.Plugin{Out: p.Out, Opt: p.Opt}
		if program := cmp.Or(p.Plugin, p.Name); strings.Contains(program, "/") {
			plugin.Remote = program
		} else {
			plugin.Local = generate.Words{"protoc-gen-" + program}
		}
		candidate.gen.Plugins = append(candidate.gen.Plugins, plugin)
	}
	return candidate
}

func (s *Settings) decode(d *document, into any) error {
	if err := yaml.Unmarshal([]byte(d.text), into); err != nil {
		return fmt.Errorf("cannot read %s: %w", relative(s.root, d.path), err)
	}
	return nil
}

func (s *Settings) problem(d *document, wrong, do string) Problem {
	return Problem{File: relative(s.root, d.path), Wrong: wrong, Do: do}
}

// add adds an item to a list of a document, because of what is wrong with the document.
func (s *Settings) add(d *document, wrong string, list keys, item any) error {
	advice := fmt.Sprintf("add to %s\n%s", list, strings.TrimRight(indent(encode([]any{item}), 4), "\n"))
	if err := d.add(list, item); err != nil {
		return s.problem(d, fmt.Sprintf("%s, and cannot be edited automatically (%v)", wrong, err), advice)
	}
	s.edits = append(s.edits, s.problem(d, wrong, advice))

	s.gen = template{}
	return s.decode(s.template, &s.gen)
}
