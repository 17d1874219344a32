package docs

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// anchors returns the anchors that GitHub gives to the headings of a document, and those that the document declares.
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
	for _, explicit := range regexp.MustCompile(`<a id="([\w-]+)"></a>`).FindAllStringSubmatch(document, -1) {
		all = append(all, explicit[1])
	}
	return all
}

// documents returns the paths of all Markdown files that git tracks, and of llms.txt. Files in testdata are not documents.
func documents(t *testing.T) (paths []string) {
	t.Helper()
	root := filepath.Join("..", "..", "..", "..")
	if _, err := os.Stat(filepath.Join(root, ".git")); err != nil {
		t.Skip("this copy of the module is not a checkout of git")
	}
	out, err := exec.Command("git", "-C", root, "ls-files", "-z", "--", "*.md", "docs/llms.txt", ":!*testdata/*").Output()
	if err != nil {
		t.Fatal("git ls-files:", err)
	}
	for name := range strings.SplitSeq(strings.TrimSuffix(string(out), "\x00"), "\x00") {
		paths = append(paths, filepath.Join(root, filepath.FromSlash(name)))
	}
	return paths
}

// TestLinks checks that the files and headings exist to which the documents link.
func TestLinks(t *testing.T) {
	found := 0
	link := regexp.MustCompile(`\]\(([^)#]*)(?:#([^)]*))?\)`)
	for _, document := range documents(t) {
		content, err := os.ReadFile(document)
		if err != nil {
			t.Fatal(err)
		}
		prose := string(content)
		for _, b := range blocks(t, prose) { // a generic function of Go looks like a link
			prose = strings.Replace(prose, b.text, "", 1)
		}
		for _, match := range link.FindAllStringSubmatch(prose, -1) {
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

// TestIndex checks that docs/README.md and docs/llms.txt link to every page.
func TestIndex(t *testing.T) {
	pages, err := filepath.Glob(filepath.Join("..", "..", "..", "..", "docs", "*.md"))
	if err != nil {
		t.Fatal(err)
	}
	for _, index := range []string{"README.md", "llms.txt"} {
		text := read(t, index)
		for _, page := range pages {
			if name := filepath.Base(page); name != "README.md" && !strings.Contains(text, "]("+name) {
				t.Errorf("docs/%s does not link to %s", index, name)
			}
		}
	}
}

// TestMentions checks that the pages exist that code and settings mention, for example in errors.
func TestMentions(t *testing.T) {
	root := filepath.Join("..", "..", "..", "..")
	found := 0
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
			page := match[1] + match[3]
			anchor := match[2] + match[4]
			if target, err := os.ReadFile(filepath.Join(root, "docs", page)); err != nil {
				t.Errorf("%s mentions docs/%s: %v", path, page, err)
			} else if anchor != "" && !slices.Contains(anchors(t, string(target)), anchor) {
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
