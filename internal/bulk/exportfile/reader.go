package exportfile

import (
	"errors"
	"io"

	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
)

// DetectBytes is how many bytes Detect needs.
const DetectBytes = 4096

// Detect reports whether a file with these first bytes is from "cajun export" or from "cajun home export".
func Detect(first []byte) bool { return false }

// Reader reads and checks a file.
type Reader struct{ header Header }

// NewReader reads the header of a file.
func NewReader(in io.Reader, o Options) (*Reader, error) { return nil, errors.ErrUnsupported }

// Header returns the header as the file has it.
func (r *Reader) Header() Header { return r.header }

// Selection returns what the file covers in the target: with the identity there, and after Options.As.
func (r *Reader) Selection() *adminv1.Selection { return r.header.Selection }

// Next returns the next item. The items of an actor follow each other, and no actor appears twice. The error is io.EOF only after the
// end of a whole file. Any other error names its line, and the Reader repeats it.
func (r *Reader) Next() (Item, error) { return Item{}, errors.ErrUnsupported }

// Summary is complete after Next has returned io.EOF.
func (r *Reader) Summary() Summary { return Summary{} }
