package bufsettings

import (
	"cmp"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
)

// This file finds the template of a Go module.

// templatePattern matches buf.gen.yaml, and names such as buf.gen.go.yaml.
const templatePattern = "buf.*gen*.yaml"

// IsTemplate reports whether a file with this name can be a template.
func IsTemplate(name string) bool {
	matches, _ := path.Match(templatePattern, name) // the pattern is valid
	return matches
}

// Template returns the template that generates the actors of the Go module in root. Without one, it returns the path that
// buf.gen.yaml would have in root. top is the root of the repository, above which it reads nothing, or "" outside of one.
// The paths have the separator of the system.
func Template(root, top, modulePath string) string {
	s := &Settings{root: filepath.ToSlash(root), modulePath: modulePath}
	top = filepath.ToSlash(top)
	above := upTo(s.root, top)
	name := s.nearestTemplate(above, cmp.Or(top, s.root))
	if name != "" {
		return filepath.FromSlash(name)
	}

	// The code can also go into another Go module, which this one imports.
	for _, dir := range above {
		name := defaultTemplate(dir)
		if runsGenerator(name) || (dir == s.root && exists(name)) {
			return filepath.FromSlash(name)
		}
	}
	return filepath.Join(root, generate.GenFile)
}

// findTemplate returns the nearest template that generates Go code into the module, or "". It prefers one with the generator.
func (s *Settings) findTemplate() string { return s.nearestTemplate(s.surroundings()) }

// templates returns the templates above, below and beside the module, the nearest first.
func (s *Settings) templates() []string { return s.templatesAround(s.surroundings()) }

// surroundings returns the folder of the module with its parents, and the root of its repository or else of the module.
func (s *Settings) surroundings() (above []string, top string) {
	above = upFrom(s.root)
	top = above[len(above)-1]
	if !exists(path.Join(top, ".git")) {
		top = s.root
	}
	return above, top
}

// templatesAround is like templates, with given surroundings.
func (s *Settings) templatesAround(above []string, top string) (names []string) {
	folders := slices.Concat(above, subfolders(s.root))
	if top != s.root {
		folders = append(folders, subfolders(top)...)
	}

	for _, dir := range folders {
		names = append(names, templatesIn(dir)...)
	}
	return names
}

// nearestTemplate is like findTemplate, with given surroundings.
func (s *Settings) nearestTemplate(above []string, top string) string {
	names := slices.DeleteFunc(s.templatesAround(above, top), func(name string) bool { return !s.isOwnTemplate(name) })
	if i := slices.IndexFunc(names, runsGenerator); i >= 0 {
		return names[i]
	}

	// A template with the generator also counts in a deeper folder, and in another Go module.
	for _, name := range allTemplates(top) {
		if runsGenerator(name) && s.writesFrom(name) {
			return name
		}
	}

	if len(names) == 0 {
		return ""
	}
	return names[0]
}

// isOwnTemplate reports whether a template generates Go code into the module. One that cannot be decoded counts if it may do so.
func (s *Settings) isOwnTemplate(name string) bool {
	if s.peek(name) == nil {
		return s.mayUse(name)
	}
	return s.writesFrom(name)
}

// writesFrom reports whether a template is known to generate Go code into the module.
func (s *Settings) writesFrom(name string) bool {
	candidate := s.peek(name)
	return candidate != nil && slices.ContainsFunc(candidate.gen.Plugins, candidate.writesIntoModule)
}

// defaultTemplate returns the template of a folder that runs the generator, and otherwise the path of its buf.gen.yaml.
func defaultTemplate(dir string) string {
	names := templatesIn(dir)
	if i := slices.IndexFunc(names, runsGenerator); i >= 0 {
		return names[i]
	}
	return path.Join(dir, generate.GenFile)
}

// generatorName matches the name of the plugin in a template. Version v1 leaves out the prefix.
var generatorName = regexp.MustCompile(PluginCajun + `|\b(plugin|name):\s*["']?cajun\b`)

func runsGenerator(name string) bool {
	content, err := os.ReadFile(name)
	return err == nil && generatorName.Match(content)
}

// upTo returns a folder and its parents, up to top.
func upTo(dir, top string) []string {
	folders := []string{dir}
	for dir != top && dir != filepath.ToSlash(filepath.Dir(dir)) {
		dir = filepath.ToSlash(filepath.Dir(dir))
		folders = append(folders, dir)
	}
	return folders
}

// allTemplates returns the templates at any depth below a folder. It skips what it cannot read.
func allTemplates(top string) (names []string) {
	fs.WalkDir(os.DirFS(top), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil || name == ".":
		case entry.IsDir() && isForeign(entry.Name()):
			return fs.SkipDir
		case IsTemplate(entry.Name()):
			names = append(names, path.Join(top, name))
		}
		return nil
	})
	return names
}
