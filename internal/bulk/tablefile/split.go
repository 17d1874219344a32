package tablefile

import (
	"fmt"
	"strings"
	"unicode"
)

// form says how a file has written a value.
type form uint8

const (
	// bare is a cell without quotes. It is null if it is empty.
	bare form = iota
	// quoted is a text even if it is empty.
	quoted
	null
	// asJSON is valid JSON.
	asJSON
)

type cell struct {
	text string
	form form
}

// splitter divides text into cells. Package csv does not tell "" from an empty cell, has no limit for a line, and does not end one at CR.
type splitter struct {
	delimiter byte
	// hasQuotes is false for the text format of psql. isPadded is true if spaces around cells are layout.
	hasQuotes, isPadded bool
	cells               []cell
	// isMarked is true if the record begins with a byte order mark, because another file was appended there. No cell has that mark.
	isMarked bool
	// reason says what is wrong with the cell that follows cells, or is "".
	reason string
}

// split reads the first record, and returns its size, or -1 if more text has to follow.
func (s *splitter) split(text string, isEnd bool) int {
	s.cells = s.cells[:0]
	s.reason = ""
	marks := len(text) - len(strings.TrimLeft(text, bom))
	s.isMarked = marks > 0
	for at := marks; ; at++ {
		for s.isPadded && at < len(text) && text[at] == ' ' {
			at++
		}
		if len(s.cells) == MaxColumns {
			return s.refuse(text, at, isEnd, fmt.Sprintf("the line has more than %d columns: check the delimiter", MaxColumns))
		}
		if s.hasQuotes && at < len(text) && text[at] == '"' {
			value, behind := unquote(text, at)
			switch {
			case behind < 0 && !isEnd:
				return -1
			case behind < 0:
				s.reason = "the quote is not closed: if the file is not cut off, put the value into quotes, and double each quote in it"
				return len(text)
			case behind < len(text) && !s.ends(text[behind]):
				return s.refuse(text, behind, isEnd, "text follows the closing quote: put the whole value into quotes, and double each quote in it")
			}
			s.cells = append(s.cells, cell{value, quoted})
			at = behind
		} else {
			start := at
			for at < len(text) && !s.ends(text[at]) {
				at++
			}
			value := text[start:at]
			if s.isPadded {
				value = strings.TrimRight(value, " ")
			}
			s.cells = append(s.cells, cell{value, bare})
		}
		if at == len(text) || text[at] != s.delimiter {
			return behindBreak(text, at, isEnd)
		}
	}
}

func (s *splitter) ends(c byte) bool { return c == s.delimiter || c == '\n' || c == '\r' }

// refuse ends a record with its line.
func (s *splitter) refuse(text string, at int, isEnd bool, reason string) int {
	size := lineSize(text[at:], isEnd)
	s.reason = reason
	if size < 0 {
		return -1
	}
	return at + size
}

// unquote returns the value whose quote is at a position, and the position behind it and further spaces, or -1.
func unquote(text string, start int) (value string, behind int) {
	hasDoubled := false
	for at := start + 1; ; at++ {
		n := strings.IndexByte(text[at:], '"')
		if n < 0 {
			return "", -1
		}
		at += n + 1
		if at < len(text) && text[at] == '"' {
			hasDoubled = true
			continue
		}
		value = text[start+1 : at-1]
		if hasDoubled {
			value = strings.ReplaceAll(value, `""`, `"`)
		}
		return value, len(text) - len(strings.TrimLeft(text[at:], " "))
	}
}

// filled returns the number of cells with more than spaces.
func filled(cells []cell) (n int) {
	for _, c := range cells {
		if !isBlank(c.text) {
			n++
		}
	}
	return n
}

// trimLine removes the spaces and the byte order marks around a text.
func trimLine(text string) string {
	return strings.TrimFunc(text, func(c rune) bool { return c == '\uFEFF' || unicode.IsSpace(c) })
}

// isBlank is also true for the mark with which DOS ends a file.
func isBlank(text string) bool {
	return text == "" || ((text[0] <= ' ' || text[0] > '~') && (strings.TrimSpace(text) == "" || text == "\x1a"))
}

// unescape returns a value of the text format of psql. isValid is false if psql writes no such text.
func unescape(text string) (value string, isValid bool) {
	var b strings.Builder
	for {
		before, rest, found := strings.Cut(text, `\`)
		b.WriteString(before)
		if !found {
			return b.String(), true
		}
		if rest == "" || strings.IndexByte(`\bfnrtv`, rest[0]) < 0 {
			return "", false
		}
		b.WriteByte("\\\b\f\n\r\t\v"[strings.IndexByte(`\bfnrtv`, rest[0])])
		text = rest[1:]
	}
}
