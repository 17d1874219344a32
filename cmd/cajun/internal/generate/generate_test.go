//go:build slow

package generate

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const checkout = "../../../.."

// TestOutputEqualsBuf compares the output with the generated code of this repository, which buf has
// written. This includes the golden files of the generator.
func TestOutputEqualsBuf(t *testing.T) {
	own, err := Read(checkout)
	if err != nil {
		t.Fatal(err)
	}
	const testdata = "cmd/protoc-gen-cajun/internal/plugin/testdata"
	awkward := &Project{Dir: checkout, Workspace: Workspace{Version: "v2", Modules: []Module{{Path: "proto"}, {Path: testdata + "/proto"}}}}
	if err := readYAML(checkout, testdata+"/"+GenFile, &awkward.Gen); err != nil {
		t.Fatal(err)
	}
	golden := testdata + "/proto/golden"
	awkward.Gen.Inputs = []Input{{Directory: testdata, Paths: []string{golden}, ExcludePaths: []string{golden + "/edition2024", golden + "/rows/v1"}}}
	awkward.Gen.Plugins[0].Strategy = "all"
	if err := awkward.findProtos(); err != nil {
		t.Fatal(err)
	}
	for _, p := range []*Project{own, awkward} {
		for i, plugin := range p.Gen.Plugins { // "go tool" itself takes longer than the plugin, and runs for each folder
			path, err := exec.Command("go", "tool", "-n", plugin.Local[2]).Output()
			if err != nil {
				t.Fatal(err)
			}
			p.Gen.Plugins[i].Local = Words{strings.TrimSpace(string(path))}
		}
		files, err := p.generate(t.Context(), t.Output())
		if err != nil {
			t.Fatal(err)
		}
		if len(files) < 10 {
			t.Errorf("only %d files were generated", len(files))
		}
		for name, content := range files {
			want, err := os.ReadFile(filepath.Join(checkout, filepath.FromSlash(name)))
			if err != nil || strings.ReplaceAll(string(want), "\r\n", "\n") != content {
				t.Errorf("%s differs from the output of buf, %v", name, err)
			}
		}
	}
}

// TestNeedsBuf checks that features that only buf supports cause an error, and that nothing is
// written then.
func TestNeedsBuf(t *testing.T) {
	const gen, workspace, source = "version: v2\nplugins: [{local: ./none, out: .}]\n", "version: v2\n", "syntax = \"proto3\";\n"
	for name, tt := range map[string]struct{ gen, workspace, source, want string }{
		"an old template":    {"version: v1\n", workspace, source, `version "v1" of buf.gen.yaml`},
		"an old workspace":   {gen, "version: v1\n", source, "a project without version v2 of buf.yaml"},
		"managed mode":       {gen + "managed: {enabled: true}\n", workspace, source, "the setting managed in buf.gen.yaml"},
		"a remote plugin":    {"version: v2\nplugins: [{remote: buf.build/a/b, out: .}]\n", workspace, source, "a plugin that is not local"},
		"a plugin's setting": {"version: v2\nplugins: [{local: a, out: ., include_imports: true}]\n", workspace, source, "the setting include_imports in buf.gen.yaml"},
		"a remote input":     {gen + "inputs: [{module: buf.build/a/b}]\n", workspace, source, "the setting module in buf.gen.yaml"},
		"a part of a module": {gen + "inputs: [{directory: a/b}]\n", workspace, source, `the input "a/b", which holds no module of buf.yaml,`},
		"deps":               {gen, workspace + "deps: [buf.build/a/b]\n", source + "import \"b.proto\";\n", "\na.proto:2:8: b.proto, which may be in the deps of buf.yaml,"},
		"a new edition":      {gen, workspace, "edition = \"2024\";\n", "a.proto, with edition 2024,"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for name, content := range map[string]string{GenFile: tt.gen, WorkspaceFile: tt.workspace, "a.proto": tt.source} {
				if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o644); err != nil {
					t.Fatal(err)
				}
			}
			needsBuf := OnlyBuf("")
			if err := Run(t.Context(), dir, Flags{}, t.Output()); !errors.As(err, &needsBuf) || !strings.Contains(err.Error(), tt.want+" needs buf itself: install it") {
				t.Error(err)
			}
			if entries, err := os.ReadDir(dir); err != nil || len(entries) != 3 {
				t.Errorf("there are %v, %v", entries, err)
			}
		})
	}
}

// TestSelection checks for which files code is generated.
func TestSelection(t *testing.T) {
	dir := t.TempDir()
	files := map[string]string{GenFile: "version: v2\ninputs: [{directory: proto, paths: [proto/a], exclude_paths: [proto/a/old]}]\n",
		WorkspaceFile: "version: v2\nmodules: [{path: proto}, {path: other}]\n"}
	for _, name := range []string{"proto/a/1.proto", "proto/a/2.proto", "proto/a/old/3.proto", "proto/b/4.proto", "other/5.proto"} {
		files[name] = "syntax = \"proto3\";\n"
	}
	for name, content := range files {
		name = filepath.Join(dir, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, tt := range []struct {
		selected Flags
		want     string
	}{
		{Flags{}, "proto/a/1.proto proto/a/2.proto"},
		{Flags{Paths: []string{"proto/a"}}, "proto/a/1.proto proto/a/2.proto"},
		{Flags{Paths: []string{"proto/a/2.proto", "./proto/b/"}}, "proto/a/2.proto proto/b/4.proto"},
		{Flags{Paths: []string{filepath.Join(dir, "proto", "b")}}, "proto/b/4.proto"},
		{Flags{ExcludePaths: []string{"proto/a/1.proto"}}, "proto/a/2.proto"},
		{Flags{Paths: []string{"proto"}, ExcludePaths: []string{"proto/b"}}, "proto/a/1.proto proto/a/2.proto"},
		{Flags{Paths: []string{"proto/a", "other"}}, "other has no proto files"},
		{Flags{Paths: []string{"proto/a/old"}}, "proto/a/old has no proto files"},
		{Flags{Paths: []string{"proto/c"}}, "cannot find the proto files"},
	} {
		p, err := Read(dir)
		if err != nil {
			t.Fatal(err)
		}
		if err := p.selectOnly(tt.selected); err != nil {
			if !strings.HasPrefix(err.Error(), tt.want) {
				t.Errorf("%+v: %v", tt.selected, err)
			}
			continue
		}
		var got []string
		for _, file := range p.Protos {
			if file.Covered {
				got = append(got, file.Path)
			}
		}
		if strings.Join(got, " ") != tt.want {
			t.Errorf("%+v selects %v, want %s", tt.selected, got, tt.want)
		}
	}
}

// TestLinks checks symbolic links to the folder itself and to another folder.
func TestLinks(t *testing.T) {
	dir := t.TempDir()
	other := t.TempDir()
	for name, content := range map[string]string{filepath.Join(dir, WorkspaceFile): "version: v2\n", filepath.Join(other, "a.proto"): ""} {
		if err := os.WriteFile(name, []byte(content), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for name, target := range map[string]string{"itself": dir, "other": other} {
		if err := os.Symlink(target, filepath.Join(dir, name)); err != nil {
			t.Skip(err)
		}
	}
	if p, err := Read(dir); err != nil || len(p.Protos) != 1 || p.Protos[0].Path != "other/a.proto" {
		t.Errorf("found %v, %v", p, err)
	}
}
