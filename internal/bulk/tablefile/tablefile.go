// Package tablefile reads CSV and JSON Lines from other systems as messages. docs/import-files.md has the forms that it reads and refuses.
//
// Some faults only show at the end of a file. So use the records only if Next has reached io.EOF without any error.
package tablefile

import (
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
)

const (
	// MaxLine is the most bytes of a record as UTF-8, with the line breaks in its values.
	MaxLine = 4 << 20
	// MaxColumns is the most columns of a file. Spreadsheets have no more.
	MaxColumns = 16384
	// MaxTitleLines is the most lines above the header.
	MaxTitleLines = 100
	// MaxKey is the most bytes of the key of an actor, and of that of a row.
	MaxKey = 512
	// MaxDepth is the most messages in each other.
	MaxDepth = 100
)

// Target says what the records of a file become.
type Target struct {
	// Message is a state, the row of a collection, or the request of a method.
	Message protoreflect.MessageDescriptor
	// Rows is the collection if Message is its row. Each record then needs the fields of the key.
	Rows *rowspec.Spec
	// Actor is the key of all records, if the command names one actor. The file then needs no column with keys.
	Actor string
	// MaxSize is the most bytes of an encoded message. With 0, only the line has a limit.
	MaxSize int
	// Overwrites is true if the records can change existing data. A last line without a line break is then refused if a cut could have
	// shortened its last value, unless Options.Whole is set.
	Overwrites bool
	// Types finds what an Any contains. nil stands for the types of the program.
	Types column.Types
}

// Options settle what a file leaves open. The zero value reads all files that are not ambiguous. Bind describes each field.
type Options struct {
	Key       []string
	Columns   []string
	Ignore    []string
	SkipLines []int
	Format    string
	Delimiter string
	Encoding  string
	Dates     string
	Zone      string
	Decimal   string
	Null      string
	Exact     bool
	Unescape  bool
	// Nulls has further texts like Null. This field and the next ones are left out of JSON if they are empty, because an import
	// that has begun has a hash of that JSON.
	Nulls []string `json:",omitempty"`
	Unix  string   `json:",omitempty"`
	Whole bool     `json:",omitempty"`
}

// isNull reports whether the user has named a text as one for no value.
func (o *Options) isNull(text string) bool {
	return text != "" && (text == o.Null || slices.Contains(o.Nulls, text))
}

// Flags is the part of a pflag.FlagSet that Bind needs.
type Flags interface {
	StringVar(p *string, name, value, usage string)
	StringSliceVar(p *[]string, name string, value []string, usage string)
	StringArrayVar(p *[]string, name string, value []string, usage string)
	IntSliceVar(p *[]int, name string, value []int, usage string)
	BoolVar(p *bool, name string, value bool, usage string)
}

// Bind adds a flag for each option. Errors name these flags.
func (o *Options) Bind(flags Flags) {
	flags.StringSliceVar(&o.Key, "key", nil, "actor key `column` (default \"key\"); multiple columns are joined with a slash")
	flags.StringArrayVar(&o.Columns, "column", nil, "map a column to a field, as `COLUMN=FIELD`; #3 means the third column")
	flags.StringArrayVar(&o.Ignore, "ignore", nil, "ignore this `column`")
	flags.IntSliceVar(&o.SkipLines, "skip-line", nil, "skip this `line` number, such as a totals row")
	flags.StringVar(&o.Format, "format", "", "file `format`: csv, jsonl, or psql (the text format of \\copy)")
	flags.StringVar(&o.Delimiter, "delimiter", "", "column delimiter: a `character`, or tab")
	flags.StringVar(&o.Encoding, "encoding", "", "file `encoding` if not UTF-8 and without a byte order mark, such as windows-1252")
	flags.StringVar(&o.Dates, "dates", "", "field `order` of dates such as 03/04/2026: dmy or mdy")
	flags.StringVar(&o.Zone, "zone", "", "time `zone` for timestamps without one, such as UTC or Europe/Berlin")
	flags.StringVar(&o.Decimal, "decimal", "", "decimal `separator`: point or comma")
	flags.StringVar(&o.Unix, "unix", "", "`unit` of Unix timestamps: s, ms, us or ns")
	flags.StringArrayVar(&o.Nulls, "null", nil, "`string` that represents null, such as NULL (repeatable)")
	flags.BoolVar(&o.Whole, "whole", false, "treat the file as complete even if it has no trailing newline")
	flags.BoolVar(&o.Exact, "exact", false, "take values such as '=1, NULL, NaN and 1.2E+15 literally (for machine-written files)")
	flags.BoolVar(&o.Unescape, "unescape", false, "like --exact, but remove the spreadsheet escaping from CSV written by cajun")
}

// IsZero reports whether no option is set. A command refuses the others for a file that is no table.
func (o *Options) IsZero() bool {
	return len(o.Key)+len(o.Columns)+len(o.Ignore)+len(o.SkipLines)+len(o.Nulls) == 0 && !o.Exact && !o.Unescape && !o.Whole &&
		o.Format+o.Delimiter+o.Encoding+o.Dates+o.Zone+o.Decimal+o.Null+o.Unix == ""
}

// Record is a line of a file. Its bytes are valid until the next call of Next.
type Record struct {
	// Line is the number of its first line, from 1.
	Line int
	// Key is the key of the actor.
	Key []byte
	// RowKey is the result of Target.Rows.KeyOf, or empty.
	RowKey []byte
	// Value is the encoded message.
	Value []byte
	// Old is the encoded message with the values of the columns whose names begin with "old:".
	Old []byte
	// Fields are the same for all records of CSV.
	Fields *Fields
	// Hidden is the full name of a field with debug_redact that the record names, also within a list. It is "" if there is none.
	Hidden protoreflect.FullName
}

// Fields are the fields that a record names, ordered by their numbers. An empty cell and null name a field, and clear it. Nobody modifies them.
type Fields struct {
	Paths []*statev1.FieldPath
	// Names has a name such as address.city for each path.
	Names []string
	// Encoded is an encoded statev1.Patch that only has the paths.
	Encoded []byte
	// Old has the fields of Record.Old, or is nil. Each of them is in Paths, too, or is a part of a field there.
	Old *Fields
}

// Error is a fault at a place of a file.
type Error struct {
	// Line and Column count from 1. Column is 0 for a whole line, and in JSON Lines.
	Line, Column int
	// Name is the name of the column in the file.
	Name string
	// Value is the beginning of the value. It is empty if the value could have a field with debug_redact.
	Value string
	// Reason says what is wrong, and what to do.
	Reason string
}

func (e *Error) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "line %d", e.Line)
	switch {
	case e.Column > 0 && e.Name != "":
		fmt.Fprintf(&b, ", column %d (%.60q)", e.Column, e.Name)
	case e.Column > 0:
		fmt.Fprintf(&b, ", column %d", e.Column)
	case e.Name != "":
		fmt.Fprintf(&b, ", column %.60q", e.Name)
	}
	if e.Value != "" {
		fmt.Fprintf(&b, ", value %q", e.Value)
	}
	return b.String() + ": " + e.Reason
}
