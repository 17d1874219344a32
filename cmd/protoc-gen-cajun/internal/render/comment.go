package render

import (
	"go/build/constraint"
	"strings"

	"github.com/dave/jennifer/jen"
)

// width is the maximum length of a generated comment line, including the slashes.
const width = 79

// comment writes the non-empty paragraphs, separated by blank comment lines. The lines of the
// paragraphs begin with slashes.
func comment(g *jen.Group, paragraphs ...[]string) {
	first := true
	for _, lines := range paragraphs {
		if len(lines) == 0 {
			continue
		}
		if !first {
			g.Comment("//")
		}
		first = false
		for _, line := range lines {
			g.Comment(line)
		}
	}
}

// deprecated returns the deprecation notice that Go tools recognize. It returns nil if nothing is
// deprecated, or if the comment in the proto file has a notice.
func deprecated(is bool, source, own string) []string {
	if !is || ownDeprecation(own) != nil {
		return nil
	}
	return wrap("Deprecated: declared so in " + source + ".")
}

// alsoDeprecated is deprecated for a declaration that does not repeat the comment in the proto file.
func alsoDeprecated(is bool, source, own string) []string {
	return append(ownDeprecation(own), deprecated(is, source, own)...) // at most one has lines
}

// ownDeprecation returns the deprecation notice from the comment in the proto file, or nil.
func ownDeprecation(own string) []string {
	var lines []string
	before := "//"
	for _, line := range commentLines(own) {
		begins := before == "//"
		before = line
		switch {
		case begins && strings.HasPrefix(line, "// Deprecated: "):
			lines = []string{line}
		case lines != nil && line == "//":
			return lines
		case lines != nil:
			lines = append(lines, line)
		}
	}
	return lines
}

// forbidden replaces characters that Go does not allow in comments, and characters that gofmt
// treats as line ends.
var forbidden = strings.NewReplacer("\x00", "\uFFFD", "\uFEFF", "", "\r\n", "\n", "\r", "\n", "\f", " ", "\v", " ")

// commentLines turns a proto comment into Go comment lines. A space follows the slashes of every
// line, so that no line becomes a directive for Go tools.
func commentLines(text string) []string {
	text = forbidden.Replace(strings.ToValidUTF8(text, "\uFFFD"))
	text = strings.TrimRight(text, " \t\n")
	if strings.HasPrefix(text, "* ") || strings.HasPrefix(text, "*\n") {
		// The comment was a block that begins with /**.
		text = strings.TrimPrefix(text[1:], "\n")
	}
	if text == "" {
		return nil
	}
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		line = strings.TrimRight(line, " \t")
		if line != "" && line[0] != ' ' && line[0] != '\t' {
			line = " " + line
		}
		line = "//" + line
		if constraint.IsPlusBuild(line) {
			// gofmt turns such a line into a directive in spite of the space.
			line = "// (" + strings.TrimSpace(line[2:]) + ")"
		}
		lines = append(lines, line)
	}
	return lines
}

// commentOr returns the lines of a proto comment, or the lines of a text if there is no comment.
func commentOr(own, text string) []string {
	if lines := commentLines(own); lines != nil {
		return lines
	}
	return wrap(text)
}

// wrap breaks text into comment lines at spaces.
func wrap(text string) []string {
	var lines []string
	line := "//"
	for word := range strings.FieldsSeq(text) {
		if len(line)+1+len(word) > width && line != "//" {
			lines = append(lines, line)
			line = "//"
		}
		line += " " + word
	}
	return append(lines, line)
}

// and returns a list such as "a, b and c".
func and(list []string) string {
	last := len(list) - 1
	if last == 0 {
		return list[0]
	}
	return strings.Join(list[:last], ", ") + " and " + list[last]
}
