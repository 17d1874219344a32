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

			out := f.Run("cajun init")
			if changed := f.Run("git diff --name-only -- :/ :!go.mod :!go.sum"); changed != "" {
				t.Errorf("init has changed\n%s", changed)
			}
			_, next, _ := strings.Cut(out, "\nNext:\n")
			apply, _, _ := strings.Cut(next, "  go test")
			f.Run(apply + files["afterwards"] + inSubshell(cmp.Or(files["lint"], "buf lint")) + "go vet ./... && cajun doctor")

			if changed := f.Run("git diff --name-only -- '*.go'"); changed != "" {
				t.Errorf("the edits have changed the generated code in\n%s", changed)
			}
			if out := f.Run("cajun init"); !strings.HasPrefix(out, "\nYour buf configuration needs no changes.\n") {
				t.Errorf("a second init says\n%s", out)
			}
			if gomod := f.Run("cat go.mod"); strings.Contains(gomod, "etcd") || strings.Contains(gomod, "cmd/cajun") {
				t.Errorf("go.mod is\n%s", gomod)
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
