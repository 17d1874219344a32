package bufsettings

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
)

// workFile lists the modules of a workspace of version v1.
const workFile = "buf.work.yaml"

// module is a module of buf: a folder at which import paths begin.
type module struct {
	dir, name          string
	includes, excludes []string
	protos, deps       []string

	config *document // its buf.yaml, in whose folder the paths of that file begin
	entry  keys      // of the module in a config of version v2 that lists modules
	lint   lint
	lintAt keys

	breaking   breaking
	breakingAt keys
}

// config is the content of buf.yaml, in version v1 or v2.
type config struct {
	Version, Name string
	Deps          []string
	Lint          lint
	Breaking      breaking
	Build         struct{ Excludes []string }
	Modules       []struct {
		Path, Name         string
		Includes, Excludes []string
		Lint               *lint
		Breaking           *breaking
	}
}

// protoFile is a proto file of a module. It need not exist yet.
type protoFile struct {
	module *module
	path   string
}

func (f protoFile) importPath() string { return relative(f.module.dir, f.path) }

// join adds a new file to the module, unless the module has it.
func (m *module) join(name string) protoFile {
	if !slices.Contains(m.protos, name) {
		m.protos = append(m.protos, name)
	}
	return protoFile{m, name}
}

// same reports whether two values describe one module.
func (m *module) same(other *module) bool {
	return other.dir == m.dir && slices.Equal(other.includes, m.includes)
}

// protos returns the proto files of all modules.
func (s *Settings) protos() (files []protoFile) {
	for _, m := range s.modules {
		for _, name := range m.protos {
			files = append(files, protoFile{m, name})
		}
	}
	return files
}

// readModules reads the workspaces of all inputs that are folders.
func (s *Settings) readModules() error {
	if err := s.findDefaultInput(); err != nil {
		return err
	}

	var folders []string
	for _, in := range s.gen.Inputs {
		if in.Directory != "" {
			folders = append(folders, in.Directory)
		}
	}
	if len(folders) == 0 {
		folders = []string{s.defaultInput}
	}
	for _, folder := range folders {
		modules, err := s.workspaceOf(resolve(s.dir, folder))
		if err != nil {
			return err
		}
		for _, m := range modules {
			if err := s.addModule(m); err != nil {
				return err
			}
		}
	}

	s.findDefaultFolders()
	return nil
}

func (s *Settings) addModule(m *module) error {
	if slices.ContainsFunc(s.modules, m.same) {
		return nil
	}

	inside := generate.Module{Path: "."}
	for _, name := range m.includes {
		inside.Includes = append(inside.Includes, relative(m.dir, name))
	}
	for _, name := range m.excludes {
		inside.Excludes = append(inside.Excludes, relative(m.dir, name))
	}
	protos, err := inside.Protos(m.dir)
	if err != nil {
		return fmt.Errorf("cannot look for proto files: %w", err)
	}
	for _, file := range protos {
		m.protos = append(m.protos, path.Join(m.dir, file.Path))
	}
	s.modules = append(s.modules, m)
	return nil
}

// workspaceOf returns the modules of the workspace that controls an input. Without a workspace, the
// input is a module by itself.
func (s *Settings) workspaceOf(input string) ([]*module, error) {
	modules, err := s.workspaceAround(input)
	if modules != nil || err != nil {
		return modules, err
	}
	m, err := s.singleModule(input)
	return []*module{m}, err
}

// workspaceAround returns the modules of the workspace that controls an input, or nil.
func (s *Settings) workspaceAround(input string) ([]*module, error) {
	for _, dir := range upFrom(input) {
		modules, err := s.workspaceIn(dir)
		if err != nil {
			return nil, err
		}
		related := func(m *module) bool { return below(m.dir, input) || below(input, m.dir) }
		if slices.ContainsFunc(modules, related) {
			return modules, nil
		}
	}
	return nil, nil
}

// workspaceIn returns the modules that the buf.work.yaml or the buf.yaml of version v2 in a folder lists.
func (s *Settings) workspaceIn(dir string) (modules []*module, err error) {
	if exists(path.Join(dir, workFile)) {
		return s.workspaceV1(dir)
	}
	file, content, err := s.readConfig(dir)
	if err != nil || content.Version != "v2" {
		return nil, err
	}
	if len(content.Modules) == 0 {
		m, err := s.singleModule(dir)
		return []*module{m}, err
	}

	for i, entry := range content.Modules {
		m := &module{
			dir: resolve(dir, entry.Path), name: entry.Name, deps: content.Deps,
			includes: resolveAll(dir, entry.Includes), excludes: resolveAll(dir, entry.Excludes),
			config: file, entry: keys{"modules", i}, lint: content.Lint, lintAt: keys{"lint"},
			breaking: content.Breaking, breakingAt: keys{"breaking"},
		}
		if entry.Lint != nil { // it replaces the settings of the workspace
			m.lint, m.lintAt = *entry.Lint, m.entry.with("lint")
		}
		if entry.Breaking != nil {
			m.breaking, m.breakingAt = *entry.Breaking, m.entry.with("breaking")
		}
		modules = append(modules, m)
	}
	return modules, nil
}

func (s *Settings) workspaceV1(dir string) (modules []*module, err error) {
	file, err := readDocument(path.Join(dir, workFile), "")
	if err != nil {
		return nil, err
	}
	var work struct{ Directories []string }
	if err := s.decode(file, &work); err != nil {
		return nil, err
	}
	for _, folder := range work.Directories {
		m, err := s.singleModule(resolve(dir, folder))
		if err != nil {
			return nil, err
		}
		modules = append(modules, m)
	}
	return modules, nil
}

// singleModule returns the module of a folder whose buf.yaml lists no modules, or does not exist.
func (s *Settings) singleModule(dir string) (*module, error) {
	file, content, err := s.readConfig(dir)
	if err != nil {
		return nil, err
	}
	if strings.HasPrefix(content.Version, "v1beta") {
		return nil, s.problem(file, fmt.Sprintf("has version %q, which Cajun cannot read", content.Version),
			"run buf config migrate")
	}
	return &module{
		dir: dir, name: content.Name, deps: content.Deps, excludes: resolveAll(dir, content.Build.Excludes),
		config: file, lint: content.Lint, lintAt: keys{"lint"}, breaking: content.Breaking, breakingAt: keys{"breaking"},
	}, nil
}

// readConfig reads the buf.yaml of a folder. Without this file, buf has the defaults of version v1.
func (s *Settings) readConfig(dir string) (file *document, content config, err error) {
	name := path.Join(dir, generate.WorkspaceFile)
	if i := slices.IndexFunc(s.documents, func(d *document) bool { return d.path == name }); i >= 0 {
		file = s.documents[i]
	} else {
		file, err = readDocument(name, "version: v1\n")
		if err != nil {
			return nil, content, err
		}
		s.documents = append(s.documents, file)
	}
	err = s.decode(file, &content)
	return file, content, err
}

func resolveAll(dir string, settings []string) (names []string) {
	for _, setting := range settings {
		names = append(names, resolve(dir, setting))
	}
	return names
}

func belowAny(name string, folders []string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return below(name, folder) })
}

// setting returns a path as the module's buf.yaml names it.
func (m *module) setting(name string) string { return relative(path.Dir(m.config.path), name) }

// include makes a new file a part of its module.
func (s *Settings) include(file protoFile) error {
	m := file.module
	if belowAny(file.path, m.excludes) {
		return s.problem(m.config, "excludes "+m.setting(file.path), "remove its folder from excludes")
	}
	if len(m.includes) == 0 || belowAny(file.path, m.includes) {
		return nil
	}
	return s.add(m.config, "does not include "+m.setting(file.path), m.entry.with("includes"), m.setting(path.Dir(file.path)))
}
