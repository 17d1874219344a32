//go:build slow

package layout

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestStagesExist checks that the lists of stages in the comment of package actor name functions and files that it has.
func TestStagesExist(t *testing.T) {
	const dir = "../../../../runtime/actor/"
	doc, err := os.ReadFile(dir + "doc.go")
	if err != nil {
		t.Fatal(err)
	}
	files, _ := filepath.Glob(dir + "*.go")
	var code []byte
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		code = append(code, text...)
	}
	for _, name := range regexp.MustCompile(`\b\w+\.\w+|\b[a-z]+[A-Z]\w+`).FindAllString(string(doc), -1) {
		declared := `func ` + name + `\(`
		if receiver, method, ok := strings.Cut(name, "."); ok {
			declared = `func \(\w+ \*?` + receiver + `\) ` + method + `\(`
		}
		if !slices.Contains(files, dir+name) && !regexp.MustCompile(declared).Match(code) {
			t.Errorf("doc.go names %s, which package actor does not have", name)
		}
	}
}
