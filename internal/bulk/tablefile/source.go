package tablefile

import (
	"errors"
	"io"
	"slices"
	"strings"
	"unicode/utf8"
)

const (
	chunkSize = 64 << 10
	// sampleSize is the part of a file in which the reader looks for the header and the format.
	sampleSize = 1 << 20

	zeroBytes = "the text has zero bytes: save the file as UTF-8, or name its encoding with --encoding"
)

// source is the text of a file as UTF-8. The text is a string, so that values need no copies.
type source struct {
	in    *Text
	chunk []byte
	// text has been read but not taken. It begins in the line with the number line.
	text  string
	line  int
	isEnd bool
}

// newSource reads the beginning of a file. name is that of its encoding, or empty.
func newSource(file io.Reader, name string) (*source, error) {
	in, err := Decode(file, name)
	if errors.Is(err, ErrPacked) {
		return nil, fault(1, "%v", err)
	} else if err != nil {
		return nil, err
	}

	s := &source{in: in, line: 1}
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
	case !utf8.ValidString(text):
		return r.in.Invalid
	case strings.Contains(text, "\x00") && !r.options.Exact:
		return zeroBytes + ", or add --exact if the bytes are meant"
	}
	return ""
}
