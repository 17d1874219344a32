// Package schemas reads the proto files that the program of a Go module is built with, in the work tree or at a git revision.
//
// The source of truth is the descriptors in the generated Go code, because the program has exactly those. They do not depend on the
// settings of buf, and the go command finds those of dependencies. The only fallback is the proto files, for code that is not
// generated or not committed.
//
// In the work tree, the proto files are compiled first, because they have line numbers. File.Stale then compares each one with its
// generated code.
package schemas

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/cajun-go/cajun/cmd/cajun/internal/bufsettings"
	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gittree"
)

// Tree is a Go module and the files around it. Its paths are absolute.
type Tree struct {
	// Module is the folder with go.mod.
	Module string
	// Settings are those of buf. Their folder can be above, below or beside the module.
	Settings *generate.Project
	// Template is the name of the template in that folder, such as buf.gen.yaml.
	Template string

	// top is the folder in which files are searched.
	top string
	// repository is nil outside of git, and noRepository then says why.
	repository   *gittree.Repository
	noRepository error
	// submodules has the folders of the submodules below top. A copy has none.
	submodules []string
	// isCopy is true for a revision. top is then a temporary copy of the repository.
	isCopy bool
	// protos has all proto files, after the first search for one.
	protos []string
}

// Open returns the work tree of the Go module in a folder.
func Open(ctx context.Context, dir string) (*Tree, error) {
	module, err := gittree.RealPath(dir)
	if err != nil {
		return nil, err
	}

	t := &Tree{Module: module, top: module}
	t.repository, t.noRepository = gittree.Open(ctx, module)
	if t.repository != nil {
		t.top = t.repository.Outermost(ctx)
		t.submodules = t.repository.SubmodulesBelow(ctx, t.top)
	}

	if err := t.readSettings(); err != nil {
		return nil, err
	}
	if gittree.Contains(t.Settings.Dir, t.top) {
		t.top = t.Settings.Dir
	}
	return t, nil
}

// readSettings reads the settings with which buf generates the module's actors.
func (t *Tree) readSettings() (err error) {
	repository := ""
	if t.repository != nil {
		repository = t.top
	}
	template := bufsettings.Template(t.Module, repository, packageOf(t.Module))

	t.Template = filepath.Base(template)
	t.Settings, err = generate.ReadSettings(filepath.Dir(template), t.Template)
	if err != nil {
		return err
	}

	for _, module := range t.Settings.Workspace.Modules {
		if t.isCopy && !gittree.Contains(t.top, filepath.Join(t.Settings.Dir, module.Path)) {
			return fmt.Errorf("the module %s of %s is outside of the repository: compare with --cluster", module.Path, generate.WorkspaceFile)
		}
	}
	return t.Settings.FindProtos()
}

// outputs returns the folders to which the plugins write.
func outputs(settings *generate.Project) (folders []string) {
	if settings.Gen == nil {
		return nil
	}
	for _, plugin := range settings.Gen.Plugins {
		folders = append(folders, absolute(settings, plugin.Out))
	}
	slices.Sort(folders)
	return slices.Compact(folders)
}

// inputs returns the folders that the settings name for proto files.
func inputs(settings *generate.Project) (folders []string) {
	for _, module := range settings.Workspace.Modules {
		folders = append(folders, absolute(settings, module.Path))
	}
	if settings.Gen == nil {
		return folders
	}
	for _, input := range settings.Gen.Inputs {
		if input.Directory != "" {
			folders = append(folders, absolute(settings, input.Directory))
		}
	}
	return folders
}

// absolute returns the absolute path for a path in the settings.
func absolute(settings *generate.Project, name string) string {
	if filepath.IsAbs(name) {
		return filepath.Clean(name)
	}
	return filepath.Join(settings.Dir, filepath.FromSlash(name))
}

// MayLackSources reports whether the proto file of generated code can be in another repository.
func (t *Tree) MayLackSources() bool {
	return t.hasRemoteInputs() || len(t.Settings.Workspace.Deps) > 0
}

// hasRemoteInputs reports whether buf generates code for proto files that are in no local folder.
func (t *Tree) hasRemoteInputs() bool {
	isRemote := func(input generate.Input) bool { return input.Directory == "" }
	return t.Settings.Gen != nil && slices.ContainsFunc(t.Settings.Gen.Inputs, isRemote)
}

// Relative returns the path from the module to a file, with slashes.
func (t *Tree) Relative(file string) string {
	relative, err := filepath.Rel(t.Module, file)
	if err != nil {
		return filepath.ToSlash(file)
	}
	return filepath.ToSlash(relative)
}

// has reports whether a file exists and belongs to the tree. From the copy of a revision, a path in the settings can lead outside,
// to a file of today.
func (t *Tree) has(file string) bool {
	resolved, err := filepath.EvalSymlinks(file)
	return err == nil && (!t.isCopy || gittree.Contains(t.top, resolved))
}

// anyFolder and sameModule decide which folders Tree.files enters.
func anyFolder(string) bool { return true }

func sameModule(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return errors.Is(err, fs.ErrNotExist)
}

// foldersBelow decides which folders a search from root enters. A folder around the module can have other checkouts of the project.
// In any other folder that the settings name, a checkout is there on purpose.
func (t *Tree) foldersBelow(root string) func(dir string) bool {
	if t.repository == nil || !gittree.Contains(root, t.Module) {
		return anyFolder
	}
	return func(dir string) bool { return !t.isOtherCheckout(dir) }
}

// isOtherCheckout reports whether a folder is a clone or a linked work tree that is no submodule, and does not have the module.
func (t *Tree) isOtherCheckout(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, ".git"))
	if err != nil {
		return false
	}
	resolved, err := filepath.EvalSymlinks(dir)
	return err == nil && !slices.Contains(t.submodules, resolved) && !gittree.Contains(resolved, t.Module)
}

// IsHidden reports whether a folder with this name holds none of a project's own code.
func IsHidden(name string) bool {
	return strings.ContainsAny(name[:1], "._") || name == "vendor" || name == "node_modules" || name == "testdata"
}

// files returns the files below a folder whose names have a suffix. It follows links within the tree, and skips what it cannot read.
func (t *Tree) files(root string, enters func(dir string) bool, suffix string) (found []string) {
	if !t.has(root) {
		return nil
	}

	var visit func(dir string, around []string)
	visit = func(dir string, around []string) {
		resolved, err := filepath.EvalSymlinks(dir)
		if err != nil || slices.Contains(around, resolved) {
			return
		}
		around = append(slices.Clip(around), resolved)

		entries, _ := os.ReadDir(dir)
		for _, entry := range entries {
			name := filepath.Join(dir, entry.Name())
			if entry.IsDir() || (entry.Type() == fs.ModeSymlink && t.isLinkedFolder(name)) {
				if !IsHidden(entry.Name()) && enters(name) {
					visit(name, around)
				}
			} else if strings.HasSuffix(name, suffix) && t.has(name) {
				found = append(found, name)
			}
		}
	}
	visit(root, nil)
	return found
}

// isLinkedFolder reports whether a link leads to a folder of the tree.
func (t *Tree) isLinkedFolder(link string) bool {
	resolved, err := filepath.EvalSymlinks(link)
	if err != nil || !gittree.Contains(t.top, resolved) {
		return false
	}
	info, err := os.Stat(resolved)
	return err == nil && info.IsDir()
}

// allProtos returns the proto files of the repository and of the inputs.
func (t *Tree) allProtos() []string {
	if t.protos != nil {
		return t.protos
	}

	t.protos = []string{}
	for _, folder := range append(inputs(t.Settings), t.top) {
		t.protos = append(t.protos, t.files(folder, t.foldersBelow(folder), ".proto")...)
	}
	slices.Sort(t.protos)
	t.protos = slices.Compact(t.protos)
	return t.protos
}

// listed returns the proto file that the modules in buf.yaml have for an import path, or "".
func (t *Tree) listed(name string) string {
	if t.Settings.Path(name) == "" {
		return ""
	}
	file := absolute(t.Settings, t.Settings.Path(name))
	if !t.has(file) {
		return ""
	}
	return file
}

// Covers reports whether the settings generate code for the proto file with an import path.
func (t *Tree) Covers(name string) bool {
	return slices.ContainsFunc(t.Settings.Protos, func(file generate.Proto) bool { return file.Covered && file.ImportPath == name })
}

// HasSource reports whether the tree has a proto file for an import path.
func (t *Tree) HasSource(name string) bool {
	return t.listed(name) != "" || len(t.endingWith(name)) > 0
}

func (t *Tree) endingWith(name string) []string {
	return slices.DeleteFunc(slices.Clone(t.allProtos()), func(file string) bool { return rootOf(file, name) == "" })
}

// rootOf returns the folder from which an import path leads to a file, or "" if there is none.
func rootOf(file, name string) string {
	root, ok := strings.CutSuffix(file, filepath.FromSlash("/"+name))
	if !ok {
		return ""
	}
	return root
}

// search returns the proto file whose path ends with an import path, or "". That works with any settings, and without them. Of
// several files, it takes the one below a preferred root. It returns an error rather than guess between different contents.
func (t *Tree) search(name, preferredRoot string) (string, error) {
	found := t.endingWith(name)
	isPreferred := func(file string) bool { return rootOf(file, name) == preferredRoot }
	isInput := func(file string) bool { return slices.Contains(inputs(t.Settings), rootOf(file, name)) }
	for _, wanted := range []func(string) bool{isPreferred, isInput} {
		if i := slices.IndexFunc(found, wanted); i >= 0 {
			return found[i], nil
		}
	}
	if len(found) == 0 {
		return "", nil
	}

	first, _ := os.ReadFile(found[0])
	for _, other := range found[1:] {
		content, _ := os.ReadFile(other)
		if string(content) != string(first) {
			return "", fmt.Errorf("%s can be %s or %s, which differ: name the right folder in the inputs of %s",
				name, t.Relative(found[0]), t.Relative(other), t.Template)
		}
	}
	return found[0], nil
}
