//go:build slow

package corpus_test

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/internal/test/support/usermodule"
)

// TestVet runs go vet on the generated code, in a module of its own that uses this checkout of the
// framework.
func TestVet(t *testing.T) {
	thorough.Only(t, "compiling the code of all schemas takes half a minute")
	dir := t.TempDir()
	set := descriptors(t)
	for _, test := range corpus {
		if test.refused != nil || test.hidden {
			continue
		}
		files := sources(t, test.name)
		parameter := test.parameter + ",module=" + module
		all, err := messages(request(set, parameter, files))
		if err != nil && strings.Contains(err.Error(), "generated file does not match prefix") {
			continue // the import path is outside of the module
		}
		if err != nil {
			t.Fatal(err)
		}
		for _, suffix := range []string{"cajun", ""} {
			if suffix == "" && test.together != nil {
				continue
			}
			generated, err := actors(request(set, parameter, files), suffix)
			if err != nil {
				t.Fatal(err)
			}
			maps.Copy(all, generated)
		}
		for name, content := range all {
			write(t, filepath.Join(dir, filepath.FromSlash(name)), content)
		}
	}
	root, err := filepath.Abs("../../../..")
	if err != nil {
		t.Fatal(err)
	}
	mod := read(t, filepath.Join(root, "go.mod"))
	mod = strings.Replace(mod, "module github.com/cajun-go/cajun\n", "module "+module+"\n", 1)
	tools := strings.Index(mod, "\ntool (")
	write(t, filepath.Join(dir, "go.mod"), mod[:tools])
	write(t, filepath.Join(dir, "go.sum"), read(t, filepath.Join(root, "go.sum")))
	// The -stdmethods=false flag allows proto methods with names such as MarshalJSON.
	cmd := exec.Command("sh", "-ec", "go mod edit "+usermodule.Use(t)+" && go vet -mod=mod -stdmethods=false ./...")
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Errorf("%v\n%s", err, out)
	}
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

func read(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
