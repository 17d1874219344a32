package tablefile

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

const (
	chunkSize = 64 << 10
	// sampleSize is the part of a file in which the reader looks for the header and the format.
	sampleSize = 1 << 20
	bom        = "\xef\xbb\xbf"

	zeroBytes = "the text has zero bytes: save the file as UTF-8, or name its encoding, as in --encoding utf-16le or utf-16be"
)

// source is the text of a file as UTF-8. The text is a string, so that values need no copies.
type source struct {
	in    io.Reader
	chunk []byte
	// text has been read but not taken. It begins in the line with the number line.
	text  string
	line  int
	isEnd bool
	// isDecoded is true if the file is not UTF-8. hasMark is true if it begins with a byte order mark.
	isDecoded, hasMark bool
}

// newSource reads a file in the encoding of its byte order mark, or else in the named one, or else in UTF-8.
func newSource(file io.Reader, name string) (*source, error) {
	named, err := ianaindex.IANA.Encoding(cmp.Or(name, "utf-8"))
	if err != nil || named == nil {
		return nil, fmt.Errorf("--encoding %.40q is unknown: use an IANA name such as windows-1252, iso-8859-15 or utf-16le, or save the file as UTF-8", name)
	}
	var decoder transform.Transformer = named.NewDecoder()
	if named == unicode.UTF8 {
		decoder = transform.Nop // it keeps invalid bytes for checkText
	}

	in := bufio.NewReaderSize(file, chunkSize)
	start, err := in.Peek(chunkSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if IsPacked(start) {
		return nil, fault(1, "the file is a workbook, an archive or another binary file: unpack it, or save it as CSV")
	}
	marksUTF8 := bytes.HasPrefix(start, []byte(bom))
	marksUTF16 := bytes.HasPrefix(start, []byte("\xff\xfe")) || bytes.HasPrefix(start, []byte("\xfe\xff"))
	s := &source{
		in:        transform.NewReader(in, unicode.BOMOverride(decoder)),
		line:      1,
		isDecoded: marksUTF16 || (named != unicode.UTF8 && !marksUTF8),
		hasMark:   marksUTF8 || marksUTF16,
	}

	for len(s.text) < sampleSize && !s.isEnd {
		if err := s.fill(); err != nil {
			return nil, err
		}
	}
	s.text = strings.TrimLeft(s.text, bom) // some programs add a mark to a text that has one

	// No title or header has a zero byte, even with --exact.
	top := strings.TrimLeft(s.text, "\r\n")
	if strings.Contains(top[:lineSize(top, true)], "\x00") {
		return nil, fault(1, zeroBytes)
	}
	return s, nil
}

// IsPacked reports whether the first bytes of a file are those of a compressed file, a workbook or another known binary format.
func IsPacked(start []byte) bool {
	marks := []string{"PK\x03\x04", "\xd0\xcf\x11\xe0", "\x1f\x8b", "\x28\xb5\x2f\xfd", "\xfd7zXZ", "7z\xbc\xaf", "BZh91AY", "PAR1\x15", "PGCOPY\n\xff"}
	return slices.ContainsFunc(marks, func(mark string) bool { return bytes.HasPrefix(start, []byte(mark)) })
}

// fill reads more text. It doubles a long one, so that nobody scans a line often.
func (s *source) fill() error {
	size := max(chunkSize, min(len(s.text), MaxLine/4))
	s.chunk = slices.Grow(s.chunk[:0], size)[:size]
	n := 0
	for n < size && !s.isEnd {
		more, err := s.in.Read(s.chunk[n:])
		n += more
		s.isEnd = err == io.EOF
		if err != nil && !s.isEnd { //nolint:errorlint // any other end is a cut
			return err
		}
	}
	s.text += string(s.chunk[:n])
	return nil
}

// take returns the next bytes, and moves behind them.
func (s *source) take(size int) (taken string) {
	taken = s.text[:size]
	s.text = s.text[size:]
	s.line += strings.Count(taken, "\n")
	if strings.IndexByte(taken, '\r') >= 0 {
		s.line += strings.Count(taken, "\r") - strings.Count(taken, "\r\n")
	}
	return taken
}

// lineSize returns the size of the first line with its end, or -1 if more text has to follow.
func lineSize(text string, isEnd bool) int {
	for i := range len(text) {
		if c := text[i]; c == '\n' || c == '\r' {
			return behindBreak(text, i, isEnd)
		}
	}
	return behindBreak(text, len(text), isEnd)
}

// behindBreak returns the position behind a line break or the end, or -1 if more text has to follow.
func behindBreak(text string, at int, isEnd bool) int {
	switch rest := text[at:]; {
	case !isEnd && (rest == "" || rest == "\r"):
		return -1
	case strings.HasPrefix(rest, "\r\n"):
		return at + 2
	}
	return min(at+1, len(text))
}

// checkText returns why a text does not fit the encoding, or "".
func (r *Reader) checkText(text string) string {
	switch {
	case r.isDecoded && strings.Contains(text, "\uFFFD"):
		return "the text has bytes that its encoding does not have: if the file is not cut off, save it as UTF-8, or name the right one with --encoding"
	case !utf8.ValidString(text) && r.hasMark:
		return "the text is not UTF-8, although its byte order mark says so, which overrides --encoding: if the file is not cut off, save it as UTF-8"
	case !utf8.ValidString(text):
		return "the text is not UTF-8: if the file is not cut off, save it as UTF-8, or name its encoding, as in --encoding windows-1252"
	case strings.Contains(text, "\x00") && !r.options.Exact:
		return zeroBytes + ", or add --exact if the bytes are meant"
	}
	return ""
}
