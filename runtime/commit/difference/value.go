package difference

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
)

// Hidden stands for the value of a field with debug_redact.
const Hidden = "(hidden)"

// Clock writes the times that derive from the present. Its methods return "" for other values.
type Clock interface {
	String(s string) string
	Number(n int64, field protoreflect.FullName) string
}

// Writer writes the values of one actor as texts. Different values have different texts, except for hidden ones and the present time.
type Writer struct {
	Types column.Types
	// Clock is nil for values that were stored before.
	Clock Clock
	// Hides is true for people.
	Hides bool
	// IsIncomplete is set if a value has parts that this node does not know.
	IsIncomplete bool
}

// Old returns the writer for the values before a change.
func (w *Writer) Old() *Writer { return &Writer{Types: w.Types, Hides: w.Hides} }

func (w *Writer) hides(f protoreflect.FieldDescriptor) bool { return w.Hides && column.IsHidden(f) }

// field returns the value of a field, which may be a list or a map.
func (w *Writer) field(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	var items []string
	switch {
	case w.hides(f):
		return Hidden
	case f.IsList():
		for i := range v.List().Len() {
			items = append(items, w.nested(f, v.List().Get(i)))
		}
		return "[" + strings.Join(items, ",") + "]"
	case f.IsMap():
		for _, key := range sortedKeys(v.Map()) {
			items = append(items, strconv.Quote(key.String())+":"+w.nested(f.MapValue(), v.Map().Get(key)))
		}
		return "{" + strings.Join(items, ",") + "}"
	}
	return w.nested(f, v)
}

// nested is Value for a value inside of a message. Protobuf's JSON has large numbers and enums as strings.
func (w *Writer) nested(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	text := w.Value(f, v)
	switch v.Interface().(type) {
	case int64, uint64, protoreflect.EnumNumber:
		if !strings.HasPrefix(text, "now") || f.Enum() != nil {
			return `"` + text + `"`
		}
	}
	return text
}

// Value returns one value of a field.
func (w *Writer) Value(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	relative := ""
	switch x := v.Interface().(type) {
	case protoreflect.Message:
		return w.Message(x)
	case protoreflect.EnumNumber:
		return column.Format(f, int64(x))
	case []byte:
		return `"` + base64.StdEncoding.EncodeToString(x) + `"`
	case string:
		return w.String(x)
	case int64:
		relative = w.number(f, x)
	case uint64:
		relative = w.number(f, int64(x))
	}
	return cmp.Or(relative, v.String())
}

// String returns a string in quotes.
func (w *Writer) String(s string) string {
	if w.Clock == nil {
		return strconv.Quote(s)
	}
	return cmp.Or(w.Clock.String(s), strconv.Quote(s))
}

func (w *Writer) number(f protoreflect.FieldDescriptor, n int64) string {
	if w.Clock == nil {
		return ""
	}
	return w.Clock.Number(n, f.FullName())
}

// Message returns a whole message.
func (w *Writer) Message(m protoreflect.Message) string {
	w.IsIncomplete = w.IsIncomplete || len(m.GetUnknown()) > 0
	get := func(n protoreflect.FieldNumber) protoreflect.Value { return m.Get(m.Descriptor().Fields().ByNumber(n)) }
	switch m.Descriptor().FullName() {
	case column.Timestamp:
		return w.String(time.Unix(get(1).Int(), get(2).Int()).UTC().Format(time.RFC3339Nano))
	case column.Duration:
		if seconds := get(1).Int(); max(seconds, -seconds) < 1<<32 {
			return `"` + ShortDuration(time.Duration(seconds)*time.Second+time.Duration(get(2).Int())) + `"`
		}
	case "google.protobuf.Any":
		return w.packed(get(1).String(), get(2).Bytes())
	}
	var items []string
	for _, f := range setFields(m) {
		items = append(items, strconv.Quote(f.TextName())+":"+w.field(f, m.Get(f)))
	}
	return "{" + strings.Join(items, ",") + "}"
}

// packed returns the content of an Any.
func (w *Writer) packed(url string, encoded []byte) string {
	content := "(unknown)"
	if t, err := w.Types.FindMessageByURL(url); err == nil {
		if m := t.New(); Decode(encoded, m) == nil {
			content = w.Message(m)
		}
	}
	w.IsIncomplete = w.IsIncomplete || (content == "(unknown)" && len(encoded) > 0)
	return `{"@type":` + strconv.Quote(url) + `,"value":` + content + "}"
}

// Decode decodes a message, which may lack required fields.
func Decode(encoded []byte, into protoreflect.Message) error {
	return proto.UnmarshalOptions{AllowPartial: true}.Unmarshal(encoded, into.Interface())
}

// setFields returns the fields and extensions that are set in any of the messages, ordered by number.
func setFields(messages ...protoreflect.Message) (fields []protoreflect.FieldDescriptor) {
	for _, m := range messages {
		for f := range m.Range {
			fields = append(fields, f)
		}
	}
	slices.SortFunc(fields, func(a, b protoreflect.FieldDescriptor) int { return cmp.Compare(a.Number(), b.Number()) })
	return slices.CompactFunc(fields, func(a, b protoreflect.FieldDescriptor) bool { return a.Number() == b.Number() })
}

// sortedKeys returns the keys that any of the maps has.
func sortedKeys(maps ...protoreflect.Map) (keys []protoreflect.MapKey) {
	for _, m := range maps {
		for key := range m.Range {
			keys = append(keys, key)
		}
	}
	slices.SortFunc(keys, func(a, b protoreflect.MapKey) int { return cmp.Compare(a.String(), b.String()) })
	return slices.CompactFunc(keys, func(a, b protoreflect.MapKey) bool { return a.String() == b.String() })
}

// ShortDuration returns a duration without zeros at its end, such as 24h.
func ShortDuration(d time.Duration) string {
	text := d.String()
	for _, end := range []string{"m0s", "h0m"} {
		if strings.HasSuffix(text, end) {
			text = text[:len(text)-2]
		}
	}
	return text
}
