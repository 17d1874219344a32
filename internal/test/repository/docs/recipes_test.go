package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// recipes returns the names of the pages in docs/recipes, for read.
func recipes(t *testing.T) []string {
	t.Helper()
	pages, err := fs.Glob(os.DirFS(filepath.Join(released.Manual(t), "docs")), "recipes/*.md")
	if err != nil || len(pages) == 0 {
		t.Fatal("there are no recipes", err)
	}
	return pages
}

// TestRecipes checks that the recipes show the code that the tests of examples/recipes run. The mark of a block is the name of a file,
// and the block is equal to lines that follow each other in this file.
func TestRecipes(t *testing.T) {
	folders := map[string]string{"go": "recipes", "sql": "recipes", "proto": "proto/recipes/v1"}
	for _, page := range recipes(t) {
		for _, index := range []string{"recipes.md", "llms.txt"} {
			if !strings.Contains(read(t, index), "]("+page+")") {
				t.Errorf("docs/%s does not link to %s", index, page)
			}
		}
		all := blocks(t, read(t, page))
		if len(all) == 0 {
			t.Errorf("docs/%s has no code", page)
		}
		for _, b := range all {
			wantExcerpt(t, page, b, folders[b.language])
		}
	}
}

// TestGamesAndDevices checks that this guide shows tested code. The mark of a block is the path of a file in examples.
func TestGamesAndDevices(t *testing.T) {
	const page = "realtime.md"
	for _, b := range blocks(t, read(t, page)) {
		if b.language != "js" {
			wantExcerpt(t, page, b, "")
		}
	}
}

// wantExcerpt checks that a block is a part of the file that its mark names, in a folder of examples.
func wantExcerpt(t *testing.T, page string, b block, folder string) {
	t.Helper()
	name := filepath.Join("examples", filepath.FromSlash(folder), filepath.FromSlash(b.mark))
	source, err := os.ReadFile(filepath.Join("..", "..", "..", "..", name))
	if err != nil {
		t.Errorf("docs/%s:%d: write the name of the block's file behind its language: %v", page, b.line, err)
	} else if b.text == "" || !strings.Contains("\n"+string(source), "\n"+b.text) {
		t.Errorf("docs/%s:%d: the block differs from %s: copy it again", page, b.line, name)
	}
}
