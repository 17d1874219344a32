// Package index computes the entries of actors in the indexes over fields of their state. The bytes of an entry have the
// order of the fields' values.
//
// The name of an index defines it: the numbers and encodings of its fields, such as "2:int,5.1:bytes". So a field with
// another type makes another index, and a renamed field keeps its index. The name of a unique index begins with
// state.UniqueMark. Actors without a value have no entry in it. The first part of a name can be state.HomeColumn.
package index

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/state"
)

const (
	// MaxFields is the maximum number of fields of an index.
	MaxFields = 4
	// MaxIndexes is the maximum number of indexes of a kind.
	MaxIndexes = 15
	// HomeField stands for the home of the actor in the options indexes and unique of a kind with homes.
	HomeField = "home"
)

// encoding tells how protobuf encodes a field, and how an index orders its values.
type encoding string

const (
	signed      encoding = "int"
	zigzag      encoding = "sint"
	fixedSigned encoding = "sfixed"
	unsigned    encoding = "uint"
	fixed       encoding = "fixed"
	boolean     encoding = "bool"
	float       encoding = "float"
	text        encoding = "bytes"
	moment      encoding = "time"
)

// timestamp is the full name of the message with the encoding moment.
const timestamp = "google.protobuf.Timestamp"

// encodings contains the encodings of protobuf's scalar types.
func encodings() map[protoreflect.Kind]encoding {
	return map[protoreflect.Kind]encoding{
		protoreflect.BoolKind: boolean, protoreflect.EnumKind: signed,
		protoreflect.Int32Kind: signed, protoreflect.Sint32Kind: zigzag, protoreflect.Uint32Kind: unsigned,
		protoreflect.Int64Kind: signed, protoreflect.Sint64Kind: zigzag, protoreflect.Uint64Kind: unsigned,
		protoreflect.Sfixed32Kind: fixedSigned, protoreflect.Fixed32Kind: fixed, protoreflect.FloatKind: float,
		protoreflect.Sfixed64Kind: fixedSigned, protoreflect.Fixed64Kind: fixed, protoreflect.DoubleKind: float,
		protoreflect.StringKind: text, protoreflect.BytesKind: text,
	}
}

// column is a field of an index.
type column struct {
	// path is nil for the home of the actor.
	path []protowire.Number
	encoding
	// zeroCounts is true if the name has zeroMark.
	zeroCounts bool
	// optional is true if the field can be absent. Absent fields come first.
	optional bool
	// maxText is the maximum number of bytes of a text before it is cut.
	maxText int
}

// Column returns the part of an index's name for a field. The path leads from the state to the field. Column returns
// false if a field of this type cannot be indexed.
func Column(path []protoreflect.FieldDescriptor) (string, bool) {
	last := path[len(path)-1]
	kind, ok := encodings()[last.Kind()]
	if last.Message() != nil && last.Message().FullName() == timestamp {
		kind = moment
		ok = true
	}
	if !ok || last.Cardinality() == protoreflect.Repeated {
		return "", false
	}
	numbers := make([]string, len(path))
	for i, f := range path {
		numbers[i] = strconv.Itoa(int(f.Number()))
	}
	name := strings.Join(numbers, ".") + ":" + string(kind)
	if last.HasPresence() {
		name += "?"
	}
	return name, true
}

// zeroMark precedes a number, bool or enum without presence in a unique index over several fields. Its zero is a value if another field
// has one: "row, seat" also holds for row 0.
const zeroMark = "="

// Unique returns the name of the unique index over the fields of an index.
func Unique(name string) string {
	parts := strings.Split(name, ",")
	if fields := strings.TrimPrefix(name, state.HomeColumn+","); strings.Contains(fields, ",") {
		for i, part := range parts {
			if !strings.HasSuffix(part, "?") && !strings.HasSuffix(part, string(text)) {
				parts[i] = zeroMark + part
			}
		}
	}
	return state.UniqueMark + strings.Join(parts, ",")
}

// IsValid reports whether an index can have this name.
func IsValid(name string) bool {
	_, err := parseColumns(name)
	return err == nil
}

// errName is the error of a name that Column has not made.
var errName = errors.New("this is not the name of an index: generate the code of the actor again, with the plugin of " +
	"this version")

// parseColumns returns the columns of an index.
func parseColumns(name string) ([]column, error) {
	parts := strings.Split(strings.TrimPrefix(name, state.UniqueMark), ",")
	if len(parts) > MaxFields || len(name) > state.MaxIndexBytes {
		return nil, fmt.Errorf("%q: %w", name, errName)
	}
	columns := make([]column, len(parts))
	for i, part := range parts {
		path, kind, _ := strings.Cut(part, ":")
		kind, optional := strings.CutSuffix(kind, "?")
		c := column{encoding: encoding(kind), optional: optional, maxText: state.MaxValueBytes/len(parts) - textOverhead}
		if i == 0 && part == state.HomeColumn {
			columns[i] = c
			continue
		}
		path, c.zeroCounts = strings.CutPrefix(path, zeroMark)
		known := c.encoding == moment
		for _, e := range encodings() {
			known = known || c.encoding == e
		}
		for number := range strings.SplitSeq(path, ".") {
			n, err := strconv.ParseInt(number, 10, 32)
			known = known && err == nil && protowire.Number(n).IsValid()
			c.path = append(c.path, protowire.Number(n))
		}
		if !known {
			return nil, fmt.Errorf("%q: %w", name, errName)
		}
		columns[i] = c
	}
	return columns, nil
}

// Values encodes the values of an index.
type Values struct{ columns []column }

// ValuesOf returns the encoder for the index with this name.
func ValuesOf(name string) (Values, error) {
	columns, err := parseColumns(name)
	return Values{columns}, err
}

// Prefix returns the bytes with which all entries with these values begin. The values belong to the first fields of the
// index, and have the Go types of these fields.
func (v Values) Prefix(values ...any) string {
	var encoded []byte
	for i, value := range values {
		encoded = v.columns[i].append(encoded, valueOf(value))
	}
	return string(encoded)
}

// Present returns the bytes with which all entries begin that have these values and then any value, but not an absent
// field.
func (v Values) Present(values ...any) string {
	prefix := v.Prefix(values...)
	if v.columns[len(values)].optional {
		prefix += "\x01"
	}
	return prefix
}

// Beginning returns the bytes with which all entries begin whose last value is a text that begins like the last of these values.
// It returns an error if that is no text, or longer than what the index keeps of a text.
func (v Values) Beginning(values ...any) (string, error) {
	last := len(values) - 1
	c := v.columns[last]
	whole := v.Prefix(values...)
	if c.encoding != text {
		return "", errors.New("only a string or bytes has a prefix")
	}
	if c.isCut(valueOf(values[last])) {
		return "", fmt.Errorf("the index keeps the first %d bytes of a text: use a shorter prefix", c.maxText)
	}
	return whole[:len(whole)-1], nil
}

// Ordered returns the part of Prefix that has the order of the last value. isWhole is false for a text that is longer than what the
// index keeps. Such texts have no order among those with the same result.
func (v Values) Ordered(values ...any) (beginning string, isWhole bool) {
	last := len(values) - 1
	whole := v.Prefix(values...)
	if v.columns[last].isCut(valueOf(values[last])) {
		return whole[:len(whole)-sha256.Size], false
	}
	return whole, true
}

// HomeIn returns the home that all actors in a range have. It returns false if they can have several, or if the index keeps only
// the beginning of this home.
func HomeIn(r state.Range) (home string, ok bool) {
	if !(state.IndexEntry{Index: r.Index}).IsInHome() {
		return "", false
	}
	values, err := ValuesOf(r.Index)
	if err != nil {
		return "", false
	}
	encoded, _, _ := strings.Cut(r.From.Value, "\x00")
	home = strings.NewReplacer("\x01\x01", "\x00", "\x01\x02", "\x01").Replace(encoded) // see appendText
	prefix := values.Prefix(home)
	return home, prefix == encoded+"\x00" && strings.HasPrefix(r.From.Value, prefix) &&
		r.To != (state.Position{}) && r.To.Compare(state.Position{Value: After(prefix)}) <= 0
}

// After returns the first value behind all values that begin with prefix. It returns "" if there is none.
func After(prefix string) string {
	for i := len(prefix) - 1; i >= 0; i-- {
		if b := prefix[i]; b < 0xff {
			return prefix[:i] + string([]byte{b + 1})
		}
	}
	return ""
}
