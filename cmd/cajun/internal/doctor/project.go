package doctor

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
	"sync"

	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	"github.com/cajun-go/cajun/cmd/cajun/internal/schemas"
)

const (
	generatorGo    = schemas.GeneratorGo
	generatorCajun = schemas.GeneratorCajun
)

// project contains all checked files and settings.
type project struct {
	// Project has the settings of buf. Its paths begin at their folder, and all others at root.
	*generate.Project
	root      string // the folder with go.mod
	tree      *schemas.Tree
	module    gocmd.Module
	source    string // folder of the Cajun version from go.mod; "" if it is not in the module cache
	generated []generatedFile
	protos    []string // all proto files of the Go module, including files outside of buf's modules
	code      []goFile // other Go files that import Cajun, without tests
	otherCode []goFile // Go files that do not import Cajun, without tests
	// compiled compiles the module at its first call. It may be nil in tests.
	compiled func() (*compiledCode, error)
}

type goFile struct{ path, text string }

// generatedFile is Go code from protoc-gen-go or protoc-gen-cajun.
type generatedFile struct {
	path      string
	generator string
	version   string // of protoc-gen-go
	source    string // the proto file's import path
	text      string
}

// own reports whether the project is Cajun itself.
func (p *project) own() bool { return p.module.Module.Path == gocmd.Cajun }

func load(ctx context.Context, dir string) (*project, error) {
	if _, err := os.Stat(filepath.Join(dir, "go.mod")); err != nil && !errors.Is(err, fs.ErrPermission) {
		folder := "this folder"
		if dir != "." {
			folder = dir
		}
		return nil, fmt.Errorf("there is no go.mod in %s: "+
			"run cajun doctor in the root of your module, or start a project with cajun init", folder)
	}
	tree, err := schemas.Open(ctx, dir)
	if err != nil {
		return nil, err
	}
	p := &project{Project: tree.Settings, root: tree.Module, tree: tree}
	p.compiled = sync.OnceValues(func() (*compiledCode, error) { return compile(ctx, p.root, "./...") })
	p.module, err = gocmd.Read(ctx, dir)
	if err != nil {
		return nil, err
	}
	// If this fails, the module is not in the cache, and checks that need it are skipped.
	if out, err := gocmd.RunOffline(ctx, dir, "list", "-mod=readonly", "-m", "-f", "{{.Dir}}", gocmd.Cajun); err == nil {
		p.source = strings.TrimSpace(string(out))
	}
	if err := p.walk(); err != nil {
		return nil, fmt.Errorf("cannot look through the project: %w", err)
	}
	return p, nil
}

// walk finds the proto files and the Go code of the module. It skips folders without read
// permission, such as the data of a database.
func (p *project) walk() error {
	return filepath.WalkDir(p.root, func(name string, entry fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrPermission) && name != p.root {
			return nil
		} else if err != nil {
			return err
		}
		if entry.IsDir() {
			if name != p.root && isSkipped(name, entry.Name()) {
				return fs.SkipDir
			}
			return nil
		}
		relative, err := filepath.Rel(p.root, name)
		if err != nil {
			return err
		}
		relative = filepath.ToSlash(relative)
		if strings.HasSuffix(name, ".proto") {
			p.protos = append(p.protos, relative)
		}
		if !entry.Type().IsRegular() || !strings.HasSuffix(name, ".go") {
			return nil
		}
		content, err := os.ReadFile(name)
		if errors.Is(err, fs.ErrPermission) {
			return nil
		} else if err != nil {
			return err
		}
		if !strings.HasSuffix(name, ".pb.go") && !strings.HasSuffix(name, ".cajun.go") {
			p.addCode(goFile{relative, string(content)})
		} else if h, ok := schemas.ReadHeader(string(content)); ok {
			p.generated = append(p.generated, generatedFile{relative, h.Generator, h.Version, h.Source, string(content)})
		}
		return nil
	})
}

// addCode adds a Go file that is not generated. It ignores tests.
func (p *project) addCode(f goFile) {
	switch {
	case strings.HasSuffix(f.path, "_test.go"):
	case strings.Contains(f.text, strconv.Quote(gocmd.Cajun)):
		p.code = append(p.code, f)
	default:
		p.otherCode = append(p.otherCode, f)
	}
}

// isSkipped reports whether a folder is not part of the checked module.
func isSkipped(dir, name string) bool {
	if schemas.IsHidden(name) {
		return true
	}
	_, err := os.Stat(filepath.Join(dir, "go.mod"))
	return err == nil
}

func isOptions(path string) bool { return schemas.IsOptions(path) }

// fromRoot returns the path from the module for a path from the folder of the settings.
func (p *project) fromRoot(name string) string { return path.Join(p.tree.Relative(p.Dir), name) }

// inSettings runs a check that sees the project from the folder of its settings, as if the module began there.
func (p *project) inSettings(check func(*project) []Finding) []Finding {
	seen := *p
	seen.module.Module.Path = path.Join(p.module.Module.Path, p.tree.Relative(p.Dir))

	found := check(&seen)
	for i, finding := range found {
		found[i].Where = p.fromRoot(finding.Where)
	}
	return found
}
