package tablefile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

const (
	chunkSize = 64 << 10
	// sampleSize is the part of a file in which the reader looks for the header and the format.
	sampleSize = 1 << 20
	bom        = "\xef\xbb\xbf"
)

// source is the text of a file as UTF-8. The text is a string, so that values need no copies.
type source struct {
	in    io.Reader
	chunk []byte
	// text has been read but not taken. It begins in the line with the number line.
	text  string
	line  int
	isEnd bool
	// isDecoded is true if the file has another encoding. hasMark is true if it begins with a byte order mark.
	isDecoded, hasMark bool
	// toBytes returns a text as the file has it. It is nil unless the encoding has one byte for a character.
	toBytes *encoding.Encoder
}

func newSource(file io.Reader, name string) (*source, error) {
	in := bufio.NewReaderSize(file, chunkSize)
	start, err := in.Peek(chunkSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	other, err := encodingOf(start, name)
	if err != nil {
		return nil, err
	}
	s := &source{in: in, line: 1, isDecoded: other != nil}
	if other != nil {
		s.in = other.NewDecoder().Reader(in)
	}
	if other != nil && !strings.HasPrefix(fold(name), "utf") && name != "" {
		s.toBytes = other.NewEncoder()
	}
	for len(s.text) < sampleSize && !s.isEnd {
		if err := s.fill(); err != nil {
			return nil, err
		}
	}
	for strings.HasPrefix(s.text, bom) {
		s.text = s.text[len(bom):]
		s.hasMark = true
	}
	return s, nil
}

// IsPacked reports whether the first bytes of a file are those of a compressed file, a workbook or another known binary format.
func IsPacked(start []byte) bool {
	marks := []string{"PK\x03\x04", "\xd0\xcf\x11\xe0", "\x1f\x8b", "\x28\xb5\x2f\xfd", "\xfd7zXZ", "7z\xbc\xaf", "BZh91AY", "PAR1\x15", "PGCOPY\n\xff"}
	return slices.ContainsFunc(marks, func(mark string) bool { return bytes.HasPrefix(start, []byte(mark)) })
}

// encodingOf returns nil for UTF-8. Nothing in a file proves an encoding with one byte for a character, so the user has to name it.
func encodingOf(start []byte, name string) (encoding.Encoding, error) {
	has := func(mark string) bool { return bytes.HasPrefix(start, []byte(mark)) }
	var zeros [2]int
	for i, c := range start[:min(len(start), 256)] {
		if c == 0 {
			zeros[i%2]++
		}
	}
	var found encoding.Encoding
	switch many := min(len(start), 256) / 8; {
	case IsPacked(start):
		return nil, fault(1, "the file is a workbook, an archive or another binary file: unpack it, or save it as CSV")
	case has("\xff\xfe\x00\x00") || (zeros[0] > many && zeros[1] > many):
		return nil, fault(1, "the file is UTF-32 or no text: save it as UTF-8")
	case has("\xff\xfe") || zeros[1] > many:
		found = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	case has("\xfe\xff") || zeros[0] > many:
		found = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
	}
	switch key := fold(name); {
	case name == "", key == "utf8" && found == nil, strings.HasPrefix(key, "utf16") && found != nil:
		return found, nil
	case found != nil, strings.HasPrefix(key, "utf"), isUTF8(start):
		return nil, fault(1, "the file is not in the encoding %.40q: remove --encoding", name)
	}
	return namedEncoding(name)
}

// isUTF8 reports whether the beginning of a file is UTF-8 with more than ASCII.
func isUTF8(start []byte) bool {
	if len(start) == chunkSize {
		start = start[:bytes.LastIndexAny(start, "\r\n")+1]
	}
	return utf8.Valid(start) && utf8.RuneCount(start) < len(start)
}

func namedEncoding(name string) (encoding.Encoding, error) {
	key := strings.NewReplacer("latin1", "iso88591", "cp125", "windows125", "cp", "ibmcodepage").Replace(fold(name))
	for _, e := range charmap.All {
		if fold(fmt.Sprint(e)) == key {
			return e, nil
		}
	}
	return nil, fmt.Errorf("--encoding %.40q is unknown: use a name such as windows-1252, iso-8859-15 or macintosh, or save the file as UTF-8", name)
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
		return "the text has bytes that its encoding does not have: if the file is not cut off, save it as UTF-8"
	case !utf8.ValidString(text):
		return "the text is not UTF-8: if the file is not cut off, save it as UTF-8, or name its encoding, as in --encoding windows-1252"
	case 3*strings.Count(text, "\x00") > len(text) && !r.options.Exact:
		return "the text has as many zero bytes as UTF-16, so the file mixes encodings: save all lines as UTF-8, or add --exact if the bytes are meant"
	}
	return ""
}
