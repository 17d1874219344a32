package bufsettings

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
)

// A template without inputs gets its input from the command line. This file finds out which one that is.

var (
	protoPackage    = regexp.MustCompile(`(?m)(?:^|;)\s*package\s+([\w.]+)\s*;`)
	generatedSource = regexp.MustCompile(`(?m)^// source: (\S+)`)
)

// findDefaultInput sets defaultInput. It is the folder of the template, unless import paths begin in
// a folder below it. Such a project names that folder on the command line.
func (s *Settings) findDefaultInput() error {
	s.defaultInput = "."
	configs := outermostConfigs(s.dir)
	switch {
	case len(configs) == 1:
		s.defaultInput = relative(s.dir, configs[0])
	case len(s.gen.Inputs) > 0:
	case len(configs) == 0:
		return s.findImportRoot()
	case !s.template.exists && hasConfig(path.Join(s.dir, standardFolder)):
		s.defaultInput = standardFolder
	default:
		return s.problem(s.template, "has no inputs, and several folders below it have a "+generate.WorkspaceFile,
			"run buf config migrate, which lists them in one workspace")
	}
	return nil
}

// findImportRoot sets defaultInput for proto files without a buf.yaml. Generated code names the import
// paths. Without such code, the folders of all files must spell their packages, from one folder on.
func (s *Settings) findImportRoot() error {
	workspace, err := s.workspaceAround(s.dir)
	if workspace != nil || err != nil {
		return err
	}
	files, err := s.ownProtos()
	if err != nil || len(files) == 0 || slices.ContainsFunc(files, s.hasGeneratedCode) {
		return err
	}

	root := packageRoot(files[0].path)
	for _, file := range files {
		var reason string
		switch own := packageRoot(file.path); {
		case own == "" || !below(own, s.dir):
			reason = fmt.Sprintf("the folder of %s does not match its package", file.importPath())
		case own != root:
			reason = fmt.Sprintf("the packages of %s and %s begin in different folders", files[0].importPath(), file.importPath())
		case root != s.dir && s.needsImportPath(file, root, files):
			reason = fmt.Sprintf("the import path %s does not match the package of that file", file.importPath())
		default:
			continue
		}
		s.unclearInput = s.problem(s.template, "has no inputs and no "+generate.WorkspaceFile+", and "+reason,
			"run buf config init in the folder that you give to buf generate, at which your import paths begin")
		return nil
	}
	s.defaultInput = relative(s.dir, root)
	return nil
}

// ownProtos returns the project's proto files below the template, with import paths that begin there.
func (s *Settings) ownProtos() (files []protoFile, err error) {
	protos, err := generate.Module{Path: "."}.Protos(s.dir)
	if err != nil {
		return nil, fmt.Errorf("cannot look for proto files: %w", err)
	}
	whole := &module{dir: s.dir}
	for _, file := range protos {
		if !slices.ContainsFunc(strings.Split(file.Path, "/"), isForeign) {
			files = append(files, protoFile{whole, path.Join(s.dir, file.Path)})
		}
	}
	return files, nil
}

// packageRoot returns the folder from which the way to a proto file spells its package, or "".
func packageRoot(name string) string {
	folders := strings.ReplaceAll(firstMatch(protoPackage, name), ".", "/")
	root, ok := strings.CutSuffix(path.Dir(name), "/"+folders)
	if !ok {
		return ""
	}
	return root
}

// needsImportPath reports whether a file works only with its import path, and not with one that begins at root.
func (s *Settings) needsImportPath(file protoFile, root string, all []protoFile) bool {
	statement := regexp.MustCompile(`\bimport\s+(?:\w+\s+)?["'](` + regexp.QuoteMeta(file.importPath()) + `)["']`)
	if slices.ContainsFunc(all, func(other protoFile) bool { return firstMatch(statement, other.path) != "" }) {
		return true
	}
	p := s.goPlugin()
	moved := protoFile{&module{dir: root}, file.path}
	return p != nil && s.importable(*p, file, s.goPackageOf(file)) && !s.importable(*p, moved, s.goPackageOf(moved))
}

// hasGeneratedCode reports whether the template has generated Go code for a file under its import path.
func (s *Settings) hasGeneratedCode(file protoFile) bool {
	p := s.goPlugin()
	if p == nil {
		return false
	}
	folder := s.outputFolder(*p, file, s.goPackageOf(file))
	name := strings.TrimSuffix(path.Base(file.path), ".proto") + ".pb.go"
	return folder != "" && firstMatch(generatedSource, path.Join(folder, name)) == file.importPath()
}

// findDefaultFolders sets defaultFolders. They leave out the modules that only serve imports, such as a
// copy of googleapis.
func (s *Settings) findDefaultFolders() {
	s.defaultFolders = []string{s.defaultInput}
	p := s.goPlugin()
	if p == nil || len(s.gen.Inputs) > 0 {
		return
	}

	var all, own []string
	for _, m := range s.modules {
		if !below(m.dir, resolve(s.dir, s.defaultInput)) {
			continue
		}
		all = append(all, m.dir)
		needsCode := func(name string) bool { return s.needsCode(*p, protoFile{m, name}) }
		if len(m.protos) == 0 || slices.ContainsFunc(m.protos, needsCode) {
			own = append(own, m.dir)
		}
	}
	leftOut := slices.ContainsFunc(all, func(dir string) bool { return !belowAny(dir, own) })
	if len(all) == 1 || !leftOut {
		return
	}
	if len(own) == 0 {
		s.unclearInput = s.problem(s.template, "has no inputs, and no module of buf has a Go package in "+s.modulePath,
			"list the folders that you generate code for under inputs")
		return
	}

	s.defaultFolders = nil
	slices.Sort(own) // a folder comes before those inside of it
	for _, dir := range own {
		if !belowAny(dir, resolveAll(s.dir, s.defaultFolders)) {
			s.defaultFolders = append(s.defaultFolders, relative(s.dir, dir))
		}
	}
}

// needsCode reports whether the Go package of a file is the project's own, or a plugin generates it anyway.
func (s *Settings) needsCode(p generate.Plugin, file protoFile) bool {
	if isOptions(file) {
		return false
	}
	importPath, _ := p.Option("M" + file.importPath())
	if importPath == "" {
		importPath = s.goPackageOf(file)
	}
	if prefix, hasPrefix := p.Option("module"); hasPrefix {
		return below(importPath, prefix)
	}
	given, _ := s.gen.Managed.goPackage(file)
	isManaged := given != "" && given == importPath
	wasInput := s.hasGeneratedCode(file) && !p.IncludesImports()
	return below(importPath, s.modulePath) || isManaged || wasInput
}
