package tablefile

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoregistry"

	"github.com/cajun-go/cajun/internal/spec/column"
)

// Reader reads the records of one file.
type Reader struct {
	*source
	encoder
	names  names
	target Target
	// One of csv and lines is nil.
	csv   *csvFile
	lines *jsonFile

	record Record
	notes  []string
	// late has the faults that the end of the file has shown. stop is the result after them.
	late []*Error
	stop error
}

// Open reads the beginning of a file, up to its header. Its error can join several of the type *Error.
func Open(file io.Reader, target Target, options Options) (_ *Reader, err error) {
	if target.Types == nil {
		target.Types = protoregistry.GlobalTypes
	}
	r := &Reader{target: target}
	r.encoder, err = newEncoder(options, target.Types)
	if err != nil {
		return nil, err
	}
	r.names, err = newNames(target, options)
	if err != nil {
		return nil, err
	}
	r.source, err = newSource(file, options.Encoding)
	if err != nil {
		return nil, err
	}
	start := trimLine(r.text)
	switch format := options.Format; {
	case format != "" && format != "csv" && format != "psql" && format != "jsonl":
		return nil, fmt.Errorf("--format %.40q is unknown: use csv, jsonl or psql", format)
	case start == "" && r.isEnd:
		return nil, fault(1, "the file is empty: check the command that has written it")
	case format == "" && regexp.MustCompile(`^\[\s*[{\]]`).MatchString(start):
		return nil, fault(1, "the file is one JSON array: write an object in each line, for example with jq -c '.[]'")
	case format == "jsonl", format == "" && regexp.MustCompile(`^\{\s*["}]`).MatchString(start):
		err = r.beginJSON()
	default:
		err = r.readHeader()
	}
	if err != nil {
		return nil, err
	}
	return r, nil
}

// Next returns the next record, or io.EOF. After an *Error, the caller can go on to find more of them. Other errors are those of the file,
// and Next returns them again. The record is valid until the next call.
func (r *Reader) Next() (*Record, error) {
	for r.stop == nil {
		var isRecord bool
		var problem *Error
		r.record.Line = r.line
		switch {
		case r.text == "" && r.isEnd:
			r.stop, r.late = io.EOF, r.lateFaults()
		case r.csv != nil:
			isRecord, problem = r.nextRow()
		default:
			isRecord, problem = r.nextObject()
		}
		if problem != nil {
			return nil, problem
		} else if isRecord {
			return &r.record, nil
		}
	}
	if len(r.late) > 0 {
		problem := r.late[0]
		r.late = r.late[1:]
		return nil, problem
	}
	return nil, r.stop
}

// lateFaults returns the faults that only the end of the file shows.
func (r *Reader) lateFaults() (faults []*Error) {
	for _, m := range r.doubtful {
		if m.hasComma || (!m.hasPoint && !r.trustsPoint) {
			faults = append(faults, m.doubt)
		}
	}
	if r.csv != nil && r.csv.total != nil {
		faults = append(faults, r.csv.total)
	}
	return faults
}

// Notes returns what a preview should say about the file, such as the lines that are no records. It is complete after io.EOF.
func (r *Reader) Notes() []string { return r.notes }

// takeRecord returns the text of the next record, whose size a function finds. It returns "" if the reader has stopped, or skips the line.
func (r *Reader) takeRecord(sizeOf func(text string, isEnd bool) int) string {
	isSkipped := slices.Contains(r.options.SkipLines, r.line)
	for {
		size := sizeOf(r.text, r.isEnd)
		if isSkipped && r.csv != nil && (r.csv.reason != "" || r.isTooLong(size)) { // the record has no clear end
			size = lineSize(r.text, r.isEnd)
		}
		switch {
		case r.isTooLong(size):
			r.stop = io.EOF
			r.late = append(r.late, fault(r.line, "the line has more than %d MiB, so the rest of the file is not read: close its quote, or shorten it", MaxLine>>20))
			return ""
		case size >= 0 && isSkipped:
			r.skip(size)
			return ""
		case size >= 0:
			return r.take(size)
		}
		r.stop = r.fill()
		if r.stop != nil {
			return ""
		}
	}
}

// isTooLong reports whether the next record has more than MaxLine. Its size is -1 if more text has to follow.
func (r *Reader) isTooLong(size int) bool {
	return size > MaxLine || (size < 0 && len(r.text) > MaxLine)
}

// skip passes a record, and notes its lines.
func (r *Reader) skip(size int) {
	first := r.line
	text := r.take(size)
	last := r.line
	if strings.HasSuffix(text, "\n") || strings.HasSuffix(text, "\r") {
		last--
	}
	if last == first {
		r.notes = append(r.notes, fmt.Sprintf("Line %d is skipped.", first))
	} else {
		r.notes = append(r.notes, fmt.Sprintf("Lines %d to %d are skipped, because they are one record.", first, last))
	}
}

// build makes the record of the cells of a line.
func (r *Reader) build(l *layout, cells []cell) *Error {
	record := &r.record
	r.lineNumber = record.Line
	r.hidden = l.hidden
	record.Fields = l.fields
	problem := r.buildKey(l, cells)
	if problem == nil {
		record.Value, problem = r.appendNodes(record.Value[:0], l.nodes, cells)
	}
	if problem == nil && r.target.Rows != nil {
		problem = r.buildRowKey(l, cells)
	}
	if problem == nil {
		problem = r.buildOld(l, cells)
	}
	if problem == nil && r.target.MaxSize > 0 && len(record.Value) > r.target.MaxSize {
		problem = fault(0, "the values have %d bytes together, and the limit is %d: shorten them", len(record.Value), r.target.MaxSize)
	}
	record.Hidden = r.hidden
	if problem != nil {
		problem.Line = record.Line
	}
	return problem
}

// errMarkedKey refuses a mark that does not begin its line. Nobody would find an actor or a row with such a key.
var errMarkedKey = errors.New("the key contains a byte order mark: remove it, and import joined files one by one if their encodings differ")

func (r *Reader) buildKey(l *layout, cells []cell) *Error {
	key := r.record.Key[:0]
	for i, at := range l.key {
		text, err := r.keyText(cells[at])
		if err == nil && r.in.containsMark(text) {
			err = errMarkedKey
		}
		if err == nil && i < len(l.key)-1 && strings.Contains(text, "/") {
			err = errors.New("a slash joins the columns of the key, so only the last one can have one")
		}
		if err != nil {
			return l.columns[at].fault(cells[at].text, err)
		}
		if i > 0 {
			key = append(key, '/')
		}
		key = append(key, text...)
	}
	if len(l.key) == 0 {
		key = append(key, r.target.Actor...)
	} else if at := l.key[0]; len(key) > MaxKey {
		return l.columns[at].fault(cells[at].text, fmt.Errorf("the key has more than %d bytes: take a hash as the key", MaxKey))
	} else if r.target.Actor != "" && string(key) != r.target.Actor {
		return l.columns[at].fault(cells[at].text, fmt.Errorf("the command names the actor %.60q: remove this line, or name only the kind", r.target.Actor))
	}
	r.record.Key = key
	if l.home >= 0 {
		home, err := r.keyText(cells[l.home])
		if before, _, _ := strings.Cut(string(key), "/"); err != nil || home != before {
			return l.columns[l.home].fault(cells[l.home].text, fmt.Errorf("the key does not begin with this home: join both with --key %s,%s",
				l.columns[l.home].name, cmp.Or(strings.Join(r.options.Key, ","), column.Key(r.target.Message))))
		}
	}
	return nil
}

func fault(line int, format string, args ...any) *Error {
	return &Error{Line: line, Reason: fmt.Sprintf(format, args...)}
}

// parseZone returns the zone with a name or an offset. It refuses Local, because a file must give the same result on each machine.
func parseZone(name string) (*time.Location, error) {
	if offset, ok := parseOffset(name); ok {
		return time.FixedZone(name, offset), nil
	}
	zone, err := time.LoadLocation(name)
	if err != nil || name == "Local" {
		return nil, fmt.Errorf("--zone %.40q is unknown: use UTC, an offset such as +01:00, or a name such as Europe/Berlin", name)
	}
	return zone, nil
}
