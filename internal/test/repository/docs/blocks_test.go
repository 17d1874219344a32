// Package docs checks the documents. It contains only tests.
package docs

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// block is a fenced block of a document.
type block struct {
	line     int
	language string
	mark     string // what follows the language
	text     string
}

// read returns a document from the folder docs.
func read(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(released.Manual(t), "docs", name))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

// blocks returns the fenced blocks of a document.
func blocks(t *testing.T, document string) (all []block) {
	t.Helper()
	open := false
	line := 0
	for text := range strings.Lines(document) {
		line++
		fence, isFence := strings.CutPrefix(text, "```")
		switch {
		case isFence && !open:
			language, mark, _ := strings.Cut(strings.TrimSpace(fence), " ")
			all = append(all, block{line: line, language: language, mark: mark})
			open = true
		case isFence:
			open = false
		case open:
			all[len(all)-1].text += text
		}
	}
	if open {
		t.Fatalf("line %d: the block has no end", all[len(all)-1].line)
	}
	return all
}
