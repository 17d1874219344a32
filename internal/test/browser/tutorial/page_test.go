//go:build slow

package tutorial

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/released"
)

// block is a fenced block of a page.
type block struct {
	line     int
	stage    string // the heading above it
	intro    string // the paragraph before it
	language string
	marks    []string // the words behind the language
	text     string
}

func (b block) has(mark string) bool { return slices.Contains(b.marks, mark) }

// file returns the name of the file that the block belongs to, or "".
func (b block) file() string {
	if b.language == "text" || len(b.marks) == 0 || !strings.Contains(b.marks[0], ".") {
		return ""
	}
	return strings.TrimPrefix(b.marks[0], "+")
}

func read(t *testing.T, page string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(released.Manual(t), "docs", page))
	if err != nil {
		t.Fatal(err)
	}
	return string(content)
}

func blocks(page string) (all []block) {
	var stage, paragraph, previous string
	isOpen := false
	for i, line := range slices.Collect(strings.Lines(page)) {
		fence, isFence := strings.CutPrefix(line, "```")
		switch {
		case isFence && !isOpen:
			language, marks, _ := strings.Cut(strings.TrimSpace(fence), " ")
			all = append(all, block{line: i + 1, stage: stage, intro: paragraph, language: language, marks: strings.Fields(marks)})
			isOpen = true
			paragraph = ""
		case isFence:
			isOpen = false
		case isOpen:
			all[len(all)-1].text += line
		case strings.HasPrefix(line, "## "):
			stage = strings.TrimSpace(line[len("## "):])
		case previous == "\n":
			paragraph = line
		default:
			paragraph += line
		}
		previous = line
	}
	return all
}

// edit returns a file after the reader has typed the block into it.
func edit(file string, b block) (string, error) {
	if strings.HasPrefix(b.marks[0], "+") {
		return file + "\n" + b.text, nil
	}
	if b.language != "diff" {
		return b.text, nil
	}
	for change := range strings.SplitSeq(b.text, "@@\n") {
		before := "\n"
		after := "\n" // only whole lines match
		for line := range strings.Lines(change) {
			if !strings.ContainsAny(line[:1], "+- ") {
				return "", fmt.Errorf("%q begins with none of +, - and a space", line)
			}
			if line[0] != '+' {
				before += line[1:]
			}
			if line[0] != '-' {
				after += line[1:]
			}
		}
		if n := strings.Count(file, before); n != 1 {
			return "", fmt.Errorf("the reader finds these lines %d times in %s:%s", n, b.file(), before)
		}
		file = strings.Replace(file, before, after, 1)
	}
	return file, nil
}

// shows reports whether the block has this output. It ignores white space, because tables are as wide as their values, and
// ProtoJSON adds spaces by chance.
func (b block) shows(output string) bool {
	words := func(text string) []string {
		return regexp.MustCompile(`[\pL\pN.]+|-+|\S`).FindAllString(regexp.MustCompile(`-{3,}`).ReplaceAllString(text, "---"), -1)
	}
	values := map[string]string{}
	return slices.EqualFunc(words(b.text), words(output), func(want, got string) bool {
		if !b.has("varies") || !b.has(want) {
			return want == got
		}
		if values[want] == "" {
			values[want] = got
		}
		return values[want] == got
	})
}

// TestPage checks what needs no compiler: the reader sees the name of each file, finds the place of each change, and installs
// Cajun with the commands that the test of the guide runs.
func TestPage(t *testing.T) {
	files := map[string]string{}
	for _, b := range blocks(read(t, "tutorial.md")) {
		name := b.file()
		switch {
		case name != "":
			if !strings.Contains(b.intro, "`"+name+"`") {
				t.Errorf("line %d: the paragraph before the block does not name %s", b.line, name)
			}
			var err error
			if files[name], err = edit(files[name], b); err != nil {
				t.Fatalf("line %d: %v", b.line, err)
			}
		case b.has("install"):
			for line := range strings.Lines(b.text) {
				if isDownload(line) && !strings.Contains(read(t, "guide.md"), line) {
					t.Errorf("line %d: the guide does not have the command %s", b.line, line)
				}
			}
		case b.language != "sh" && b.language != "text":
			t.Errorf("line %d: the block has no file, so no test compiles it", b.line)
		}
	}
	if len(files) < 10 {
		t.Errorf("the page has only %d files", len(files))
	}
}

// isDownload reports whether a command belongs to the download of Cajun.
func isDownload(command string) bool { return strings.Contains(command, "github.com/cajun-go") }

func TestShows(t *testing.T) {
	b := block{marks: []string{"varies", "37"}, text: "37 bids, 0 failed\n clock | 37\n"}
	for output, want := range map[string]bool{
		"112 bids, 0 failed\nclock |   112": true,
		"112 bids, 0 failed\nclock | 113":   false,
		"112 bids, 1 failed\nclock | 112":   false,
		"112 bids, 0 failed\n":              false,
	} {
		if b.shows(output) != want {
			t.Errorf("%q: want %v", output, want)
		}
	}
}
