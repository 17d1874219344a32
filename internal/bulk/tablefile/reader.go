package tablefile

import (
	"errors"
	"io"
)

// Reader reads the records of one file.
type Reader struct{}

// Open reads the beginning of a file, up to its header. Its error can join several of the type *Error.
func Open(file io.Reader, target Target, options Options) (*Reader, error) {
	return nil, errors.ErrUnsupported
}

// Next returns the next record, or io.EOF. After an *Error, the caller can go on to find more of them. Other errors are those of the file,
// and Next returns them again. The record is valid until the next call.
func (r *Reader) Next() (*Record, error) { return nil, io.EOF }

// Fields returns the fields that all records name, or nil for JSON Lines.
func (r *Reader) Fields() *Fields { return nil }

// Notes returns what a preview should say about the file, such as the lines that are no records. It is complete after io.EOF.
func (r *Reader) Notes() []string { return nil }
