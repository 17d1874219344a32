//go:build slow

package command

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// TestInitInBufProjects runs init and the commands that it prints, with the real buf, in each project of the
// package bufsettings. The files generate and lint of a project have its own commands, if they are not the usual ones.
// The commands in the file afterwards must still work after the edits.
func TestInitInBufProjects(t *testing.T) {
	tools := usermodule.New(t)
	tools.WithBuf()
	bin := buildCajun(t, tools)
	names, err := filepath.Glob("../bufsettings/testdata/*.txtar")
	if err != nil || len(names) == 0 {
		t.Fatal(names, err)
	}

	for _, name := range names {
		archive, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(string(archive), "remote:") { // it needs a registry
			continue
		}
		t.Run(filepath.Base(name), func(t *testing.T) {
			f := usermodule.New(t)
			f.WithBuf()
			f.WithPath(bin)
			files := writeProject(t, f, string(archive))
			f.Run(inSubshell(cmp.Or(files["generate"], "buf generate")) + "git add :/")

			for _, command := range []string{"cajun init", "cajun init --example"} {
				out := f.Run(command)
				if changed := f.Run("git diff --name-only -- :/ :!go.mod :!go.sum"); changed != "" {
					t.Errorf("%s has changed\n%s", command, changed)
				}
				_, next, _ := strings.Cut(out, "\nNext:\n")
				apply, _, _ := strings.Cut(next, "  go test")
				f.Run(apply + files["afterwards"] + inSubshell(cmp.Or(files["lint"], "buf lint")) + "go vet ./... && cajun doctor")

				if changed := f.Run("git diff --name-only -- '*.go' && git add :/"); changed != "" {
					t.Errorf("the edits of %s have changed the generated code in\n%s", command, changed)
				}
				if out := f.Run(command); !strings.HasPrefix(out, "\nYour buf configuration needs no changes.\n") {
					t.Errorf("a second %s says\n%s", command, out)
				}
			}
			if gomod := f.Run("cat go.mod"); strings.Contains(gomod, "etcd") || strings.Contains(gomod, "cmd/cajun") {
				t.Errorf("go.mod is\n%s", gomod)
			}
		})
	}
}

// TestBufBreakingAfterInit removes an option from Cajun's proto file, as an upgrade can, and deletes the example. Only a change of the
// project's own API fails the check.
func TestBufBreakingAfterInit(t *testing.T) {
	const shopProto = `syntax = "proto3";
package shop.v1;
import "cajun/v1/options.proto";
option go_package = "example.com/shop/gen/shop.v1";
message Item { string name = 1; }
`
	tools := usermodule.New(t)
	bin := buildCajun(t, tools)
	for name, config := range map[string]string{
		"a new project":       "",
		"no rules":            "version: v2\nmodules: [{path: proto}]\n",
		"two modules":         "version: v2\nmodules: [{path: proto}, {path: events}]\n",
		"rules of the module": "version: v2\nmodules: [{path: proto, breaking: {use: [PACKAGE]}}]\n",
	} {
		t.Run(name, func(t *testing.T) {
			f := usermodule.New(t)
			f.WithBuf()
			f.WithPath(bin)
			f.Set("BEFORE", t.TempDir())
			f.Run("git init -q && go mod init example.com/shop && go mod edit " + usermodule.Use(t))
			f.Write("proto/shop/v1/shop.proto", shopProto)
			if strings.Contains(config, "events") {
				f.Write("events/event/v1/event.proto", strings.ReplaceAll(shopProto, "shop.v1", "event.v1"))
			}
			if config == "" {
				f.Run("cajun init --example")
			} else {
				f.Write("buf.yaml", config)
				f.Run("cajun init --example | git apply")
			}

			f.Run(`options=$(find . -name options.proto) && sed -i.new 's/^message Actor {/& bool former = 9999;/' $options
cp -R . "$BEFORE" && mv $options.new $options && rm -r */counter && buf breaking --against "$BEFORE"`)
			out, err := f.Try("sed -i.old s/string/int32/ proto/shop/v1/shop.proto && buf breaking --against \"$BEFORE\"")
			if err == nil || !strings.Contains(out, "shop.proto") {
				t.Errorf("after a change of the project's API: %v, %s", err, out)
			}
		})
	}
}

func inSubshell(script string) string { return "(\n" + script + "\n)\n" }

// writeProject writes the files of an archive into a new repository, and enters its Go module. The module
// gets the plugins that the archive names as tools.
func writeProject(t *testing.T, f *usermodule.Folder, archive string) map[string]string {
	files := map[string]string{}
	module := "."
	for _, file := range usermodule.Files(archive) {
		files[file.Name] = file.Text
		f.Write(file.Name, file.Text)
		if path.Base(file.Name) == "go.mod" {
			module = path.Dir(file.Name)
		}
	}

	f.Run("git init -q && cd " + module + " && cp '" + usermodule.Checkout(t) + "/go.sum' . && go mod edit " + usermodule.Use(t))
	f.Run("go mod edit -tool=google.golang.org/protobuf/cmd/protoc-gen-go")
	if strings.Contains(archive, "protoc-gen-connect-go") {
		f.Run("go mod edit -require=connectrpc.com/connect@v1.21.1 -tool=connectrpc.com/connect/cmd/protoc-gen-connect-go")
	}
	f.Run("go mod tidy")
	return files
}
