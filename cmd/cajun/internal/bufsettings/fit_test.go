//go:build slow

package bufsettings

import (
	"errors"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/cmd/cajun/internal/gocmd"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

var update = flag.Bool("update", false, "write the results into testdata")

const (
	shop    = "example.com/shop"
	counter = "counter/v1/counter.proto"
)

// project writes the files of an archive into a new repository, and returns the folder of the first go.mod.
func project(t *testing.T, archive string) (dir string) {
	t.Helper()
	root := t.TempDir()
	for _, f := range usermodule.Files(archive + "-- .git/HEAD --\n") {
		name := filepath.Join(root, f.Name)
		write(t, name, f.Text)
		if dir == "" && filepath.Base(name) == "go.mod" {
			dir = filepath.Dir(name)
		}
	}
	return dir
}

func write(t *testing.T, name, content string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
		t.Fatal(err)
	}
}

func fit(dir string) (*Settings, Fit, error) {
	s, err := Find(dir, shop)
	if err != nil {
		return nil, Fit{}, err
	}
	f, err := s.Fit(counter, true)
	return s, f, err
}

func describe(f Fit) string {
	text := fmt.Sprintf("proto: %s\noptions: %s\npackage: %s, managed: %t, opaque: %t\noutput: %s\ntools: %s\ngenerate: %s\ndiff in: %s\n",
		f.Proto, f.Options, f.GoPackage, f.Managed, f.Opaque, f.Output, f.Tools, f.Generate, f.DiffDir)
	for _, note := range f.Notes {
		text += "note: " + note + "\n"
	}
	for _, name := range slices.Sorted(maps.Keys(f.New)) {
		text += "new " + name + ":\n" + f.New[name]
	}
	return text + f.Diff
}

// TestLayouts compares the edits for each project in testdata with its last file, want. After the edits, nothing
// may be left to do. TestInitInBufProjects in the package command gives the same projects to buf.
func TestLayouts(t *testing.T) {
	names, err := filepath.Glob("testdata/*.txtar")
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, name := range names {
		t.Run(filepath.Base(name), func(t *testing.T) {
			archive, err := os.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			files, want, _ := strings.Cut(string(archive), "-- want --\n")
			dir := project(t, files)
			s, first, err := fit(dir)
			if err != nil {
				t.Fatal(err)
			}

			if *update {
				want = describe(first)
				write(t, name, files+"-- want --\n"+want)
			}
			if got := describe(first); got != want {
				t.Errorf("got\n%s\nwant\n%s", got, want)
			}

			for _, d := range s.documents {
				if d.text != d.saved {
					write(t, d.path, d.text)
				}
			}
			write(t, filepath.Join(dir, first.Proto), "")
			write(t, filepath.Join(dir, first.Options), "")
			_, second, err := fit(dir)
			first.Diff = ""
			first.DiffDir = "."
			first.New = nil
			first.Notes = nil
			if err != nil || describe(second) != describe(first) {
				t.Errorf("after the edits: %v\n%s", err, describe(second))
			}
			if problems, err := Check(dir, dir, goMod(first.Tools...)); err != nil || len(problems) > 0 {
				t.Errorf("after the edits, the doctor finds %q, %v", problems, err)
			}
		})
	}
}

// TestWithoutExample checks that no edit and no note names the example, in any project.
func TestWithoutExample(t *testing.T) {
	names, err := filepath.Glob("testdata/*.txtar")
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}
	for _, name := range names {
		archive, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		files, _, _ := strings.Cut(string(archive), "-- want --\n")
		s, err := Find(project(t, files), shop)
		if err != nil {
			t.Fatal(err)
		}
		f, err := s.Fit(counter, false)
		if got := describe(f); err != nil || strings.Contains(got, "counter") || !strings.Contains(got, "breaking") {
			t.Errorf("%s: %v\n%s", name, err, got)
		}
	}
}

// TestBreakingOfModule checks that the edit goes into a module's own section, which replaces that of the workspace.
func TestBreakingOfModule(t *testing.T) {
	_, f, err := fit(withTemplate(t, `version: v2
plugins: [{local: protoc-gen-go, out: ., opt: module=example.com/shop}]
-- buf.yaml --
version: v2
modules: [{path: ., breaking: {use: [WIRE]}}]
`))
	if err != nil || !strings.Contains(f.Diff, "breaking: {use: [WIRE], ignore: [cajun/v1/options.proto, counter/v1]}") {
		t.Errorf("got %v\n%s", err, f.Diff)
	}
}

func goMod(tools ...string) (m gocmd.Module) {
	m.Module.Path = shop
	for _, tool := range tools {
		m.Tool = append(m.Tool, struct{ Path string }{tool})
	}
	return m
}

// withTemplate returns a project with a buf.gen.yaml, which further files in the format txtar can follow.
func withTemplate(t *testing.T, text string) string {
	t.Helper()
	const files = "-- go.mod --\n-- buf.yaml --\nversion: v2\n-- shop/v1/shop.proto --\n-- buf.gen.yaml --\n"
	return project(t, files+text)
}

func TestNoFit(t *testing.T) {
	const (
		v2      = "version: v2\n"
		plugins = v2 + "plugins:\n  - {local: protoc-gen-go, out: gen, opt: paths=source_relative}\n"
		module  = v2 + "plugins:\n  - local: protoc-gen-go\n    out: .\n    opt: module=example.com/shop\n"
	)
	for name, tt := range map[string]struct{ template, want string }{
		"imports with module":  {module + "    include_imports: true\n", "remove include_imports"},
		"some types":           {module + "    types: [shop.v1.A]\n", "only for some types"},
		"relative packages":    {v2 + "plugins: [{local: protoc-gen-go, out: .}]\n", "complete import path in each go_package"},
		"another prefix":       {plugins + "managed: {enabled: true, override: [{file_option: go_package_prefix, value: gen}]}\n", "set go_package_prefix"},
		"one package for all":  {plugins + "managed: {enabled: true, override: [{file_option: go_package, value: a/b}]}\n", "to all proto files"},
		"another Go module":    {plugins + "-- gen/go.mod --\n", "change to the Go module that has the generated code"},
		"an inner internal":    {strings.Replace(plugins, "out: gen", "out: api/internal/gen", 1), "only a part of the module"},
		"two output folders":   {plugins + "  - {local: protoc-gen-cajun, out: other, opt: paths=source_relative}\n", "different output folders"},
		"a wrapper":            {v2 + "plugins: [{local: ./go.sh, out: gen}]\n", "without a script"},
		"no Go packages":       {v2 + "plugins: [{local: protoc-gen-es, out: web}]\n", "shop/v1/shop.proto has no Go package"},
		"clean without Go":     {v2 + "clean: true\nplugins: [{local: protoc-gen-es, out: web}]\n", "clean deletes that folder"},
		"an anchor":            {strings.Replace(plugins, "plugins:", "plugins: &all", 1), "cannot be edited automatically"},
		"types in version v1":  {"version: v1\ntypes: {include: [a.B]}\n", "run buf config migrate"},
		"an excluded folder":   {plugins + "-- buf.yaml --\nversion: v2\nmodules: [{path: ., excludes: [counter]}]\n", "remove its folder from excludes"},
		"an input for options": {plugins + "inputs: [{directory: a}]\n-- buf.yaml --\nversion: v2\nmodules: [{path: shop}, {path: a}]\n-- a/cajun/v1/options.proto --\n-- shop/" + counter + " --\n", "remove the directory a"},
	} {
		t.Run(name, func(t *testing.T) {
			_, f, err := fit(withTemplate(t, tt.template))
			if !errors.As(err, new(Problem)) || !strings.Contains(err.Error(), tt.want) {
				t.Errorf("got %v, want %q\n%s", err, tt.want, describe(f))
			}
		})
	}
}

// TestOtherProjects checks that settings do not count if they are above go.mod and generate no code for it.
func TestOtherProjects(t *testing.T) {
	const files = "-- app/go.mod --\n-- buf.yaml --\nversion: v2\n-- buf.gen.yaml --\nversion: v2\n" +
		"plugins: [{local: protoc-gen-go, out: ., opt: module=example.com/other}]\n-- app/third_party/buf.yaml --\nversion: v1\n"
	if s, err := Find(project(t, files), shop); s != nil || err != nil {
		t.Errorf("found %v, %v", s, err)
	}
}

func TestCheck(t *testing.T) {
	dir := withTemplate(t, `version: v2
clean: true
managed: {enabled: true, override: [{file_option: go_package_prefix, value: example.com/shop/gen}]}
plugins: [{local: protoc-gen-go, out: gen, opt: paths=source_relative}]
-- cajun/v1/options.proto --
`)
	problems, err := Check(dir, dir, goMod())
	if err != nil {
		t.Fatal(err)
	}
	var got string
	for _, problem := range problems {
		got += problem.File + ": " + problem.Do + "\n"
	}
	const want = `buf.gen.yaml: add to plugins
    - local: [go, tool, protoc-gen-cajun]
      out: gen
      opt: paths=source_relative
buf.gen.yaml: add to managed.disable
    - file_option: go_package
      path: cajun/v1/options.proto
buf.gen.yaml: run buf generate without a folder as its argument, and add to inputs
    - directory: .
      exclude_paths:
        - cajun/v1/options.proto
go.mod: run go get -tool github.com/cajun-go/cajun/cmd/protoc-gen-cajun
`
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

// TestUnclearInput checks that init does not guess which folder a project without inputs gives to buf generate.
func TestUnclearInput(t *testing.T) {
	const (
		files = "-- go.mod --\n-- buf.gen.yaml --\nversion: v2\nplugins: [{local: protoc-gen-go, out: gen, opt: paths=source_relative}]\n"
		item  = "-- proto/shop/v1/item.proto --\npackage shop.v1;\n"
	)
	for name, tt := range map[string]struct{ protos, want string }{
		"a flat folder": {"-- proto/shop.proto --\npackage shop.v1;\n", "folder of proto/shop.proto does not match its package"},
		"no package":    {"-- proto/shop.proto --\n", "folder of proto/shop.proto does not match its package"},
		"two roots":     {item + "-- api/user/v1/user.proto --\npackage user.v1;\n", "begin in different folders"},
		"a longer import": {item + "-- proto/shop/v1/cart.proto --\npackage shop.v1;\nimport \"proto/shop/v1/item.proto\";\n",
			"import path proto/shop/v1/item.proto"},
		"a longer Go package": {item + "option go_package = \"example.com/shop/gen/proto/shop/v1\";\n", "import path proto/shop/v1/item.proto"},
		"only foreign modules": {item + "-- api/a.proto --\n-- buf.yaml --\nversion: v2\nmodules: [{path: api}, {path: proto}]\n",
			"list the folders that you generate code for"},
	} {
		t.Run(name, func(t *testing.T) {
			_, f, err := fit(project(t, files+tt.protos))
			if !errors.As(err, new(Problem)) || !strings.Contains(err.Error(), tt.want) {
				t.Errorf("got %v, want %q\n%s", err, tt.want, describe(f))
			}
		})
	}
}

// TestUnrelatedConfigs checks that a buf.yaml below go.mod does not count if no Go code comes from it.
func TestUnrelatedConfigs(t *testing.T) {
	const web = "-- go.mod --\n-- web/buf.yaml --\nversion: v2\n-- web/buf.gen.yaml --\nversion: v2\nplugins: [{local: protoc-gen-es, out: src}]\n"
	for _, files := range []string{web, web + "-- docs/buf.yaml --\nversion: v2\n"} {
		if s, err := Find(project(t, files), shop); s != nil || err != nil {
			t.Errorf("found %v, %v in\n%s", s, err, files)
		}
	}

	// The standard layout would not work below this buf.yaml.
	_, f, err := fit(project(t, web+"-- proto/buf.yaml --\nversion: v2\n"))
	if err != nil || f.Proto != "proto/"+counter {
		t.Errorf("got %v\n%s", err, describe(f))
	}
}

// TestOtherTemplatesWithoutEdits checks that the notes name the templates that init leaves as they are.
func TestOtherTemplatesWithoutEdits(t *testing.T) {
	const (
		plugins = "version: v2\nplugins: [{local: protoc-gen-go, out: gen, opt: paths=source_relative}]\n"
		sdk     = "version: v2\nplugins: [{local: protoc-gen-go, out: sdk, opt: paths=source_relative}]\n"
		managed = "managed: {enabled: true, override: [{file_option: go_package_prefix, value: example.com/sdk}]}\n"
		also    = "buf.gen.other.yaml also generates code for " + counter
	)
	for name, tt := range map[string]struct{ template, want string }{
		"another language":  {"version: v2\nplugins: [{local: protoc-gen-es, out: web}]\n", also},
		"another Go module": {sdk + managed + "-- sdk/go.mod --\n", also},
		"an anchor":         {sdk + "inputs: [&all {directory: .}]\n", "buf.gen.other.yaml may fail on the new proto files"},
		"unknown settings":  {"version: v1\ntypes: {include: [a.B]}\n", "buf.gen.other.yaml may fail on the new proto files"},
	} {
		t.Run(name, func(t *testing.T) {
			_, f, err := fit(withTemplate(t, plugins+"-- buf.gen.other.yaml --\n"+tt.template))
			if err != nil || !strings.Contains(describe(f), tt.want) || strings.Contains(f.Diff, "buf.gen.other.yaml") {
				t.Errorf("got %v, want %q\n%s", err, tt.want, describe(f))
			}
		})
	}
}

// TestPluginForOtherProtos checks that init adds protoc-gen-cajun if the template that has it does not read the actor.
func TestPluginForOtherProtos(t *testing.T) {
	_, f, err := fit(withTemplate(t, `version: v2
plugins: [{local: protoc-gen-go, out: ., opt: module=example.com/shop}]
-- buf.yaml --
version: v2
modules: [{path: shop}]
-- demo/buf.yaml --
version: v2
-- demo/buf.gen.yaml --
version: v2
plugins: [{local: protoc-gen-cajun, out: .., opt: module=example.com/shop}]
`))
	if err != nil || !strings.Contains(f.Diff, PluginCajun) || strings.Contains(describe(f), "demo") {
		t.Errorf("got %v\n%s", err, describe(f))
	}
}

func TestCheckOptionsInDeps(t *testing.T) {
	const template = `version: v2
plugins: [{local: protoc-gen-go, out: ., opt: module=example.com/shop}, {local: protoc-gen-cajun, out: ., opt: module=example.com/shop}]
managed:
  enabled: true
  override: [{file_option: go_package_prefix, value: example.com/shop/gen}]
  disable: [{file_option: go_package, module: %s}]
-- buf.yaml --
version: v2
deps: [buf.build/bufbuild/protovalidate, "buf.example.com/acme/cajun:v1"]
`
	for disabled, want := range map[string]int{
		"buf.example.com/acme/cajun":       0,
		"buf.example.com/acme/other":       1,
		"buf.build/bufbuild/protovalidate": 1,
	} {
		dir := withTemplate(t, fmt.Sprintf(template, disabled))
		if problems, err := Check(dir, dir, goMod()); err != nil || len(problems) != want {
			t.Errorf("with a rule for %s, the doctor finds %q, %v, want %d problems", disabled, problems, err, want)
		}
	}
}

func TestCheckListsOwnModules(t *testing.T) {
	dir := withTemplate(t, `version: v2
plugins: [{local: protoc-gen-go, out: ., opt: module=example.com/shop}, {local: protoc-gen-cajun, out: ., opt: module=example.com/shop}]
-- buf.yaml --
version: v2
modules: [{path: proto}, {path: third_party}]
-- proto/shop.proto --
option go_package = "example.com/shop/gen";
-- third_party/cajun/v1/options.proto --
`)
	problems, err := Check(dir, dir, goMod())
	if err != nil || len(problems) != 1 || !strings.HasSuffix(problems[0].Do, "add to inputs\n    - directory: proto") {
		t.Errorf("the doctor finds %q, %v", problems, err)
	}
}

func TestAdd(t *testing.T) {
	for _, tt := range []struct{ before, after string }{
		{"v: 1", "v: 1\na:\n  b:\n    - x\n"},
		{"a:\r\n  b:\r\n  - w\r\n  c: 1\r\n", "a:\r\n  b:\r\n  - w\r\n  - x\r\n  c: 1\r\n"},
		{"a:\n  c: |\n    text\n\n# about d\nd: 1\n", "a:\n  c: |\n    text\n  b:\n    - x\n\n# about d\nd: 1\n"},
		{"a: # none\nd: 1\n", "a: # none\n  b:\n    - x\nd: 1\n"},
		{"a: {ä: 'ö]', b: []}\n", "a: {ä: 'ö]', b: [x]}\n"},
		{`{"a": {"c": "}"}}`, `{"a": {"c": "}", b: [x]}}`},
		{"a: ~\n", ""},
		{"c: &c {b: [w]}\na: *c\n", ""},
		{"c: &c {b: [w]}\na:\n  <<: *c\n", ""},
	} {
		d := &document{saved: tt.before, text: tt.before}
		err := d.add(keys{"a", "b"}, "x")
		if (tt.after == "" && (err == nil || d.text != tt.before)) || (tt.after != "" && d.text != tt.after) {
			t.Errorf("%q became %q, %v, want %q", tt.before, d.text, err, tt.after)
		}
	}
}

// TestOldTemplates checks that a template of version v1 is found wherever it writes into the module, and only there.
func TestOldTemplates(t *testing.T) {
	const messages = "version: v2\nplugins: [{local: protoc-gen-go, out: gen, opt: paths=source_relative}]\n"
	for name, files := range map[string]string{
		"buf.gen.yaml":        "-- go.mod --\n-- buf.gen.yaml --\nversion: v1\n",
		"api/buf.gen.yaml":    "-- go.mod --\n-- api/buf.gen.yaml --\nversion: v1\nplugins: [{name: go, out: ../gen}]\n",
		"../buf.gen.yaml":     "-- app/go.mod --\n-- buf.gen.yaml --\nversion: v1\nplugins: [{plugin: buf.build/protocolbuffers/go, out: app/gen}]\n",
		"buf.gen.actors.yaml": "-- go.mod --\n-- buf.gen.yaml --\n" + messages + "-- buf.gen.actors.yaml --\nversion: v1\nplugins: [{plugin: cajun, out: gen}]\n",
	} {
		_, err := Find(project(t, files), shop)
		if problem, _ := errors.AsType[Problem](err); problem.File != name || problem.Do != "run buf config migrate" {
			t.Errorf("%s: got %v", name, err)
		}
	}

	const web = "-- go.mod --\n-- web/buf.gen.yaml --\nversion: v1\nplugins: [{plugin: es, out: src}]\n"
	if s, err := Find(project(t, web), shop); s != nil || err != nil {
		t.Errorf("a template for another language gives %v, %v", s, err)
	}
}
