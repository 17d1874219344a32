package scaffold

import (
	"bytes"
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/template"

	"github.com/cajun-go/cajun/cmd/cajun/internal/bufsettings"
	"github.com/cajun-go/cajun/cmd/cajun/internal/generate"
	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	cajunproto "github.com/cajun-go/cajun/proto"
)

//go:embed templates
var templates embed.FS

const (
	// counterProto is the import path of the actor's proto file.
	counterProto = "counter/v1/counter.proto"
	// agentsFile has the rules of the project for coding agents. One that exists is the user's own, and stays.
	agentsFile = "AGENTS.md"
	// commandTool is the package of this command. Only a new project gets it as a tool, because it needs many modules.
	commandTool = gocmd.Cajun + "/cmd/cajun"
)

// layout says where the files of a project go. The templates read its exported fields.
type layout struct {
	bufsettings.Fit
	Module  string
	Command string // that runs cajun
	// Folder reports whether the program can keep its data in a folder. That links an etcd server, so
	// a project with settings of its own does without it.
	Folder bool
	// Example reports whether the project gets the example and AGENTS.md, and not only what each project needs.
	Example bool

	program, store string
}

// Program returns the argument of go run.
func (l layout) Program() string { return strings.TrimSuffix("./"+l.program, "/.") }

// newLayout returns the layout that fits the module's settings for buf, or the standard one.
func newLayout(plan Plan, module gocmd.Module) (layout, error) {
	if plan.Store != Postgres && plan.Store != Etcd {
		return layout{}, fmt.Errorf("there is no store %q: use %s or %s", plan.Store, Postgres, Etcd)
	}
	l := standardLayout(module.Module.Path, plan.Store)
	fit, err := l.fitToSettings(plan.Dir, plan.Example)
	if err != nil {
		return layout{}, fmt.Errorf("nothing was written, because init cannot add Cajun to your buf configuration:\n  %w", err)
	}
	if fit != nil {
		l.Fit = *fit
		l.Folder = false
		l.Example = plan.Example
		l.program = "cmd/counter"
	}
	if l.Example {
		l.program, err = programFolder(cmp.Or(plan.Program, l.program), l.Output)
		if err != nil {
			return layout{}, err
		}
	}

	isExisting := fit != nil
	if !isExisting {
		isExisting, err = l.hasOwnCode(plan.Dir)
		if err != nil {
			return layout{}, fmt.Errorf("cannot read the directory: %w", err)
		}
	}
	if !isExisting {
		l.Tools = append(l.Tools, commandTool)
		return l, nil
	}

	l.Example = plan.Example
	if !module.HasTool(commandTool) {
		l.Command = "cajun"
	}
	if fit == nil {
		l.Generate = l.Command + " generate"
	}
	return l, nil
}

// hasOwnCode reports whether the module has a Go or proto file that init has not written, so that it is an existing project.
func (l layout) hasOwnCode(dir string) (found bool, err error) {
	files, err := l.files(dir)
	if err != nil {
		return false, err
	}
	err = fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case name == ".":
			return err
		case err != nil:
			return nil // no code is built from a folder that cannot be read
		case entry.IsDir() && strings.HasPrefix(entry.Name(), "."):
			return fs.SkipDir
		case entry.IsDir() || (path.Ext(name) != ".go" && path.Ext(name) != ".proto"):
			return nil
		}

		content, _ := os.ReadFile(filepath.Join(dir, filepath.FromSlash(name))) // a file that cannot be read is not ours
		found = !slices.ContainsFunc(files, func(f file) bool { return f.path == name && sameText(content, f.content) })
		if found {
			return fs.SkipAll
		}
		return nil
	})
	return found, err
}

// standardLayout returns the layout of a project without settings for buf.
func standardLayout(module, store string) layout {
	return layout{
		Fit: bufsettings.Fit{
			Proto:         path.Join("proto", counterProto),
			Options:       path.Join("third_party", cajunproto.OptionsPath),
			OptionsImport: cajunproto.OptionsPath,
			GoPackage:     path.Join(module, "gen", path.Dir(counterProto)),
			Output:        "gen",
			Tools:         []string{gocmd.Cajun + "/cmd/protoc-gen-cajun", "google.golang.org/protobuf/cmd/protoc-gen-go"},
			Generate:      "go tool cajun generate",
		},
		Module: module, Command: "go tool cajun", Folder: true, Example: true, program: ".", store: store,
	}
}

// fitToSettings returns nil if the folder has no settings for buf, or those of an earlier init.
func (l layout) fitToSettings(dir string, withExample bool) (*bufsettings.Fit, error) {
	own, err := l.hasOwnSettings(dir)
	if own || err != nil {
		return nil, err
	}
	settings, err := bufsettings.Find(dir, l.Module)
	if settings == nil || err != nil {
		return nil, err
	}
	fit, err := settings.Fit(counterProto, withExample)
	return &fit, err
}

// hasOwnSettings reports whether the folder has settings of the standard layout, and no others.
func (l layout) hasOwnSettings(dir string) (bool, error) {
	found := false
	for _, name := range []string{generate.WorkspaceFile, generate.GenFile} {
		present, err := os.ReadFile(filepath.Join(dir, name))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return false, err
		}
		own, err := l.render(name + ".tmpl")
		if err != nil || !sameText(present, own) {
			return false, err
		}
		found = true
	}
	return found, nil
}

// files returns the files of the project in a folder.
func (l layout) files(dir string) ([]file, error) {
	type place struct{ template, path string }
	var places []place
	if l.Example {
		places = append(places, place{"counter.proto.tmpl", l.Proto})
	}
	stores := l.store + "_or_memory.go.tmpl"
	if l.Folder {
		places = append(places, place{"buf.yaml.tmpl", generate.WorkspaceFile}, place{"buf.gen.yaml.tmpl", generate.GenFile})
		stores = l.store + ".go.tmpl"
	}
	if l.Example {
		places = append(places,
			place{"counter.go.tmpl", path.Join(l.program, "counter.go")},
			place{"counter_test.go.tmpl", path.Join(l.program, "counter_test.go")},
			place{stores, path.Join(l.program, "stores.go")},
			place{"main.go.tmpl", path.Join(l.program, "main.go")},
		)
		if _, err := os.Lstat(filepath.Join(dir, agentsFile)); err != nil {
			places = append(places, place{"AGENTS.md.tmpl", agentsFile})
		}
	}

	files := []file{{l.Options, []byte(cajunproto.Options())}}
	for _, name := range slices.Sorted(maps.Keys(l.New)) {
		files = append(files, file{name, []byte(l.New[name])})
	}
	for _, place := range places {
		content, err := l.render(place.template)
		if err != nil {
			return nil, err
		}
		files = append(files, file{place.path, content})
	}
	return files, nil
}

func (l layout) render(name string) ([]byte, error) {
	parsed, err := template.ParseFS(templates, "templates/"+name)
	if err != nil {
		return nil, fmt.Errorf("cannot read the template %s: %w", name, err)
	}
	var content bytes.Buffer
	if err := parsed.Execute(&content, l); err != nil {
		return nil, fmt.Errorf("cannot fill in the template %s: %w", name, err)
	}
	if l.Opaque && strings.HasSuffix(name, ".go.tmpl") {
		return forOpaqueAPI(content.Bytes()), nil
	}
	return content.Bytes(), nil
}

var (
	messageLiteral = regexp.MustCompile(`&(counterv1\.\w+)(\{[^}]+\})`)
	fieldIncrease  = regexp.MustCompile(`(\S+)\.(\w+) \+= (.+)`)
)

// forOpaqueAPI makes the Go code of a template use builders and setters instead of fields.
func forOpaqueAPI(code []byte) []byte {
	code = messageLiteral.ReplaceAll(code, []byte("${1}_builder${2}.Build()"))
	return fieldIncrease.ReplaceAll(code, []byte("${1}.Set${2}(${1}.Get${2}() + ${3})"))
}

// imports returns the packages that the project imports, except for its own.
func (l layout) imports() []string {
	if !l.Example {
		return []string{gocmd.Cajun} // for generated code
	}
	all := []string{
		gocmd.Cajun, gocmd.Cajun + "/cajuntest", gocmd.Cajun + "/console",
		"connectrpc.com/connect/v2", "google.golang.org/protobuf/proto",
	}
	if l.Folder {
		all = append(all, gocmd.Cajun+"/cajunlocal")
	}
	if l.store == Etcd {
		return append(all, gocmd.Cajun+"/cajunetcd", "go.etcd.io/etcd/client/v3")
	}
	return append(all, gocmd.Cajun+"/cajunpg")
}
