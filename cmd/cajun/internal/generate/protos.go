package generate

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/bufbuild/protocompile"
	"github.com/bufbuild/protocompile/linker"
	"github.com/bufbuild/protocompile/reporter"
)

// Proto is a proto file of a workspace.
type Proto struct {
	// Path is the path below the project, with slashes.
	Path string
	// ImportPath is the path in import statements.
	ImportPath string
	// Covered reports whether code is generated for the file.
	Covered bool
}

// Below reports whether file is equal to folder or inside of it. Both paths are relative to the
// project.
func Below(file, folder string) bool {
	file, folder = path.Clean(filepath.ToSlash(file)), path.Clean(filepath.ToSlash(folder))
	return folder == "." || file == folder || strings.HasPrefix(file, folder+"/")
}

func belowAny(file string, folders []string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return Below(file, folder) })
}

// findProtos finds the proto files of all modules. A file in two modules belongs to the inner one.
func (p *Project) findProtos() error {
	p.paths = map[string]string{}
	modules := slices.Clone(p.Workspace.Modules)
	slices.SortStableFunc(modules, func(a, b Module) int { return len(path.Clean(b.Path)) - len(path.Clean(a.Path)) })
	found := map[string]bool{}
	for _, m := range modules {
		root := path.Clean(filepath.ToSlash(m.Path))
		err := m.walk(p.Dir, root, nil, func(file string) {
			if found[file] || (len(m.Includes) > 0 && !belowAny(file, m.Includes)) {
				return
			}
			found[file] = true
			importPath := strings.TrimPrefix(file, root+"/")
			p.Protos = append(p.Protos, Proto{Path: file, ImportPath: importPath, Covered: p.covers(file)})
			p.paths[importPath] = file
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// walk calls found for every proto file in a folder of the module. It follows symbolic links like
// buf, except for links to a parent folder. It skips folders without read permission.
func (m Module) walk(dir, folder string, around []string, found func(file string)) error {
	place, err := filepath.EvalSymlinks(filepath.Join(dir, filepath.FromSlash(folder)))
	if errors.Is(err, fs.ErrNotExist) || belowAny(folder, m.Excludes) || slices.Contains(around, place) {
		return nil
	} else if err != nil {
		return err
	}
	entries, err := os.ReadDir(place)
	if errors.Is(err, fs.ErrPermission) {
		return nil
	} else if err != nil {
		return err
	}
	around = append(slices.Clip(around), place)
	for _, entry := range entries {
		name := path.Join(folder, entry.Name())
		isDir := entry.IsDir()
		if entry.Type()&fs.ModeSymlink != 0 {
			target, err := os.Stat(filepath.Join(place, entry.Name()))
			isDir = err == nil && target.IsDir()
		}
		if isDir {
			if err := m.walk(dir, name, around, found); err != nil {
				return err
			}
		} else if path.Ext(name) == ".proto" && !belowAny(name, m.Excludes) {
			found(name)
		}
	}
	return nil
}

// selectOnly excludes all proto files that the flags do not select.
func (p *Project) selectOnly(s Flags) error {
	if p.Gen == nil || (len(s.Paths) == 0 && len(s.ExcludePaths) == 0) {
		return nil
	}
	for _, paths := range [][]string{s.Paths, s.ExcludePaths} {
		for i, name := range paths {
			var err error
			paths[i], err = p.relative(name)
			if err != nil {
				return err
			}
		}
	}
	for i := range p.Gen.Inputs {
		if len(s.Paths) > 0 {
			p.Gen.Inputs[i].Paths = nil
		}
	}
	found := map[string]bool{}
	for i, file := range p.Protos {
		covered := p.covers(file.Path) && !belowAny(file.Path, s.ExcludePaths)
		for _, selected := range s.Paths {
			if covered && Below(file.Path, selected) {
				found[selected] = true
			}
		}
		p.Protos[i].Covered = covered && (len(s.Paths) == 0 || belowAny(file.Path, s.Paths))
	}
	for _, selected := range s.Paths {
		if !found[selected] {
			return fmt.Errorf("%s has no proto files of the inputs of %s", selected, GenFile)
		}
	}
	return nil
}

// relative returns the path of an existing file below the project.
func (p *Project) relative(name string) (string, error) {
	if filepath.IsAbs(name) {
		dir, err := filepath.Abs(p.Dir)
		if err != nil {
			return "", fmt.Errorf("cannot find the folder of the project: %w", err)
		}
		name, err = filepath.Rel(dir, name)
		if err != nil {
			return "", fmt.Errorf("cannot find a path below the project: %w", err)
		}
	}
	if _, err := os.Stat(filepath.Join(p.Dir, name)); err != nil {
		return "", fmt.Errorf("cannot find the proto files to generate code for: %w", err)
	}
	return path.Clean(filepath.ToSlash(name)), nil
}

// covers reports whether the inputs of buf.gen.yaml include a file.
func (p *Project) covers(file string) bool {
	return p.Gen == nil || len(p.Gen.Inputs) == 0 || slices.ContainsFunc(p.Gen.Inputs, func(in Input) bool {
		return in.Directory != "" && Below(file, in.Directory) && !belowAny(file, in.ExcludePaths) &&
			(len(in.Paths) == 0 || belowAny(file, in.Paths))
	})
}

// OnlyBuf is the error for a feature of buf that this package does not support.
type OnlyBuf string

// Error names the feature and the solution.
func (feature OnlyBuf) Error() string {
	return string(feature) + " needs buf itself: install it (https://buf.build/docs/cli/installation), and run buf generate"
}

// Path returns the path of the proto file with an import path.
func (p *Project) Path(importPath string) string { return p.paths[importPath] }

// lastEdition is the last edition that the compiler supports.
const lastEdition = "2023"

// source reads a proto file for the compiler.
func (p *Project) source(importPath string) (protocompile.SearchResult, error) {
	file, ok := p.paths[importPath]
	switch {
	case !ok && len(p.Workspace.Deps) > 0:
		return protocompile.SearchResult{}, OnlyBuf(fmt.Sprintf("%s, which may be in the deps of %s,", importPath,
			WorkspaceFile))
	case !ok:
		return protocompile.SearchResult{}, fs.ErrNotExist
	}
	source, err := os.ReadFile(filepath.Join(p.Dir, filepath.FromSlash(file)))
	edition := regexp.MustCompile(`(?m)^\s*edition\s*=\s*["'](\w+)`).FindSubmatch(source)
	if edition != nil && string(edition[1]) > lastEdition {
		return protocompile.SearchResult{}, OnlyBuf(fmt.Sprintf("%s, with edition %s,", file, edition[1]))
	}
	return protocompile.SearchResult{Source: bytes.NewReader(source)}, err
}

// Compile compiles the proto files for which code is generated, with the positions of their
// declarations. It returns the files without errors. Each error begins with a position in a proto
// file.
func (p *Project) Compile(ctx context.Context) ([]linker.File, []error) {
	var covered []string
	for _, file := range p.Protos {
		if file.Covered {
			covered = append(covered, file.ImportPath)
		}
	}
	var mu sync.Mutex // the compiler may report errors of imports after it has returned
	var reported []reporter.ErrorWithPos
	report := func(err reporter.ErrorWithPos) error {
		mu.Lock()
		defer mu.Unlock()
		reported = append(reported, err)
		return nil
	}
	compiler := protocompile.Compiler{
		Resolver:       protocompile.WithStandardImports(protocompile.ResolverFunc(p.source)),
		Reporter:       reporter.NewReporter(report, nil),
		SourceInfoMode: protocompile.SourceInfoStandard | protocompile.SourceInfoExtraOptionLocations,
	}
	files, err := compiler.Compile(ctx, covered...)
	var errs []error
	// The compiler returns the error of a missing import, but does not report it.
	if at := reporter.ErrorWithPos(nil); errors.As(err, &at) {
		report(at)
	} else if err != nil && !errors.Is(err, reporter.ErrInvalidSource) {
		errs = append(errs, err)
	}
	mu.Lock()
	defer mu.Unlock()
	slices.SortStableFunc(reported, func(a, b reporter.ErrorWithPos) int {
		return strings.Compare(a.GetPosition().Filename, b.GetPosition().Filename)
	})
	for _, err := range reported {
		at := err.GetPosition()
		errs = append(errs, fmt.Errorf("%s:%d:%d: %w", p.Path(at.Filename), at.Line, at.Col, err.Unwrap()))
	}
	return slices.DeleteFunc(files, func(f linker.File) bool { return f == nil }), errs
}
