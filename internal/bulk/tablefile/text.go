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

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// This file turns the bytes of a file into text, for tables and for exports.

const (
	bom = "\uFEFF"
	// markSize is the size of the longest beginning that Decode has to see.
	markSize = 16
)

// ErrPacked is the error of Decode for a file that has no text.
var ErrPacked = errors.New("the file is compressed, a workbook or another binary file: unpack it, or save it as CSV")

// Text reads a file as UTF-8. Bytes that the encoding of the file does not have become invalid UTF-8, so that the reader can name their line.
type Text struct {
	io.Reader
	// Invalid is the reason for refusing a line that is not valid UTF-8.
	Invalid string
	// IsConverted is true if the file is not UTF-8. hasMark is true if it begins with a byte order mark.
	IsConverted, hasMark bool
	// marks are the texts that byte order marks become further down in the file, where other files were appended.
	marks []string
}

// Decode reads a file as browsers do: in the encoding of its byte order mark, or else in the named one, or else in UTF-8.
func Decode(file io.Reader, name string) (*Text, error) {
	name = cmp.Or(name, "UTF-8")
	named, err := htmlindex.Get(name)
	if err != nil || named == encoding.Replacement { // browsers know those names only in order to refuse them
		return nil, fmt.Errorf("--encoding %.40q is unknown: use a name from https://encoding.spec.whatwg.org/#names-and-labels, or save the file as UTF-8", name)
	}

	in := bufio.NewReaderSize(file, chunkSize)
	start, err := in.Peek(markSize)
	if err != nil && !errors.Is(err, io.EOF) {
		return nil, err
	}
	if isPacked(start) {
		return nil, ErrPacked
	}

	t := describe(start, named, name)
	decoder := unicode.BOMOverride(transform.Nop) // the decoder of UTF-8 would replace invalid bytes
	if t.IsConverted {
		decoder = strict{unicode.BOMOverride(named.NewDecoder())}
	}
	t.Reader = transform.NewReader(in, decoder)
	return t, nil
}

// describe returns the Text, without its Reader, of a file with this beginning.
func describe(start []byte, named encoding.Encoding, name string) *Text {
	t := &Text{hasMark: true, marks: []string{bom, "\uFFFE"}}
	switch {
	case bytes.HasPrefix(start, []byte(bom)):
		name = "UTF-8"
	case bytes.HasPrefix(start, []byte("\xff\xfe")), bytes.HasPrefix(start, []byte("\xfe\xff")):
		name = "UTF-16"
		t.IsConverted = true
	default:
		t.hasMark = false
		t.IsConverted = named != unicode.UTF8
		if mark, err := named.NewDecoder().String(bom); err == nil {
			t.marks = append(t.marks, mark)
		}
	}

	t.Invalid = "the text is not " + name
	if t.IsConverted {
		t.Invalid += ", or has U+FFFD, which only a file in UTF-8 may have"
	}
	if t.hasMark {
		t.Invalid += ": if the file is not cut off, correct this line, because the byte order mark decides the encoding"
	} else {
		t.Invalid += ": if the file is not cut off, correct this line, or use --encoding if the whole file has another encoding"
	}
	return t
}

// containsMark reports whether a part of the text has a byte order mark.
func (t *Text) containsMark(part string) bool {
	return slices.ContainsFunc(t.marks, func(mark string) bool { return strings.Contains(part, mark) })
}

// strict is a decoder whose result is invalid UTF-8 where it has put U+FFFD for bytes that it cannot decode.
type strict struct{ transform.Transformer }

// Transform implements transform.Transformer.
func (s strict) Transform(dst, src []byte, atEOF bool) (written, read int, err error) {
	written, read, err = s.Transformer.Transform(dst, src, atEOF)
	for rest := dst[:written]; ; {
		at := bytes.Index(rest, []byte("\uFFFD")) // decoders write whole characters
		if at < 0 {
			return written, read, err
		}
		rest = rest[at:]
		copy(rest, "\xff\xff\xff")
	}
}

// isPacked reports whether the first bytes of a file are those of a compressed file, a workbook or another known binary format.
func isPacked(start []byte) bool {
	marks := []string{"PK\x03\x04", "\xd0\xcf\x11\xe0", "\x1f\x8b", "\x28\xb5\x2f\xfd", "\xfd7zXZ", "7z\xbc\xaf", "BZh91AY", "PAR1\x15", "PGCOPY\n\xff"}
	return slices.ContainsFunc(marks, func(mark string) bool { return bytes.HasPrefix(start, []byte(mark)) })
}
