package docs

import (
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// anchors returns the anchors that GitHub gives to the headings of a document.
func anchors(t *testing.T, document string) []string {
	t.Helper()
	for _, b := range blocks(t, document) { // comments in blocks are not headings
		document = strings.Replace(document, b.text, "", 1)
	}
	var all []string
	seen := map[string]int{}
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.+)$`).FindAllStringSubmatch(document, -1) {
		name := regexp.MustCompile(`[^\w\- ]`).ReplaceAllString(strings.ToLower(heading[1]), "")
		name = strings.ReplaceAll(name, " ", "-")
		seen[name]++
		if n := seen[name]; n > 1 {
			name += "-" + strconv.Itoa(n-1)
		}
		all = append(all, name)
	}
	return all
}

// TestLinks checks that the files and headings exist to which the documents link.
func TestLinks(t *testing.T) {
	root := filepath.Join("..", "..", "..")
	documents, err := filepath.Glob(filepath.Join(root, "docs", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, other := range []string{"docs/model/README.md", "docs/model/handover.md", "bench/README.md", "README.md", "CONTRIBUTING.md"} {
		documents = append(documents, filepath.Join(root, other))
	}
	examples, err := filepath.Glob(filepath.Join(root, "examples", "*", "README.md"))
	if err != nil {
		t.Fatal(err)
	}
	documents = append(append(documents, examples...), filepath.Join(root, "examples", "README.md"))
	found := 0
	link := regexp.MustCompile(`\]\(([^)#]*)(?:#([^)]*))?\)`)
	for _, document := range documents {
		content, err := os.ReadFile(document)
		if err != nil {
			t.Fatal(err)
		}
		for _, match := range link.FindAllStringSubmatch(string(content), -1) {
			if strings.Contains(match[1], "://") {
				continue
			}
			found++
			target := document
			if match[1] != "" {
				target = filepath.Join(filepath.Dir(document), filepath.FromSlash(match[1]))
			}
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s links to %s: %v", document, match[1], err)
			} else if match[2] != "" {
				text, err := os.ReadFile(target)
				if err != nil || !slices.Contains(anchors(t, string(text)), match[2]) {
					t.Errorf("%s links to %s, which has no heading #%s: %v", document, target, match[2], err)
				}
			}
		}
	}
	if found < 10 {
		t.Errorf("only %d links found", found)
	}
}

// movedPage begins the only line of a page that has moved.
const movedPage = "This page has moved to ["

// TestIndex checks that docs/README.md links to every page that has not moved, and that no page links to one that has.
func TestIndex(t *testing.T) {
	pages, err := os.ReadDir(filepath.Join("..", "..", "..", "docs"))
	if err != nil {
		t.Fatal(err)
	}
	texts, moved := map[string]string{"../README.md": read(t, "../README.md"), "../CONTRIBUTING.md": read(t, "../CONTRIBUTING.md")}, []string{}
	for _, page := range pages {
		if filepath.Ext(page.Name()) != ".md" {
			continue
		}
		if text := read(t, page.Name()); strings.HasPrefix(text, movedPage) {
			moved = append(moved, page.Name())
		} else {
			texts[page.Name()] = text
		}
	}
	for name, text := range texts {
		if name != "README.md" && name != "../README.md" && !strings.Contains(texts["README.md"], "]("+name) {
			t.Errorf("docs/README.md does not link to %s", name)
		}
		for _, old := range moved {
			if strings.Contains(text, "]("+old) || strings.Contains(text, "](docs/"+old) {
				t.Errorf("%s links to %s, which has moved", name, old)
			}
		}
	}
}

// TestMentions checks that the pages exist that code and settings mention, for example in errors.
func TestMentions(t *testing.T) {
	root, found := filepath.Join("..", "..", ".."), 0
	mention := regexp.MustCompile(`(?:^|[^/\w.])docs/([\w-]+\.md)(?:#([\w-]+))?|cajun/blob/main/docs/([\w-]+\.md)(?:#([\w-]+))?`)
	err := filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if entry.IsDir() && slices.Contains([]string{".git", "node_modules", "testdata"}, entry.Name()) {
			return filepath.SkipDir
		}
		if !slices.Contains([]string{".go", ".proto", ".yaml", ".json", ".js", ".ts", ".tmpl"}, filepath.Ext(path)) {
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		for _, match := range mention.FindAllStringSubmatch(string(text), -1) {
			found++
			page, anchor := match[1]+match[3], match[2]+match[4]
			if target := read(t, page); strings.HasPrefix(target, movedPage) {
				t.Errorf("%s mentions docs/%s, which has moved", path, page)
			} else if anchor != "" && !slices.Contains(anchors(t, target), anchor) {
				t.Errorf("%s mentions docs/%s, which has no heading #%s", path, page, anchor)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	if found < 20 {
		t.Errorf("only %d mentions found", found)
	}
}
