package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestExamplesHaveVersions checks the workflows that readers copy. Without a version, a copy would have no strict replay.
func TestExamplesHaveVersions(t *testing.T) {
	option := regexp.MustCompile(`(?s)option\s*\(cajun\.v1\.method\)\s*=.*?\}\s*;`)
	found := 0
	check := func(path, text string) {
		for _, method := range option.FindAllString(text, -1) {
			if !strings.Contains(method, "process: true") {
				continue
			}
			found++
			if !strings.Contains(method, "oldest_version: ") {
				t.Errorf("%s: add version and oldest_version to\n%s", path, method)
			}
		}
	}

	root := filepath.Join("..", "..", "..", "..")
	paths, err := filepath.Glob(filepath.Join(root, "example*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	paths = append(paths, documents(t)...)
	for _, folder := range []string{"examples/proto", "cmd/cajun/internal/scaffold/templates"} {
		err := filepath.WalkDir(filepath.Join(root, folder), func(path string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() {
				paths = append(paths, path)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}

	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		check(path, string(text))
	}
	if found < 15 {
		t.Errorf("only %d workflows found", found)
	}
}
