package effect

import (
	"cmp"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/column"
)

// hidden stands for the value of a field with debug_redact.
const hidden = "(hidden)"

// writer writes the values of one actor as texts. Different values have different texts, except for hidden ones and the present time.
type writer struct {
	types column.Types
	// clock is nil for values that were stored before.
	clock *clock
	// hides is true for people.
	hides bool
	// isIncomplete is set if a value has parts that this node does not know.
	isIncomplete bool
}

// old returns the writer for the values before a change.
func (w *writer) old() *writer { return &writer{types: w.types, hides: w.hides} }

// field returns the value of a field, which may be a list or a map.
func (w *writer) field(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	var items []string
	switch {
	case column.IsHidden(f) && w.hides:
		return hidden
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

// nested is one for a value inside of a message. Protobuf's JSON has large numbers and enums as strings.
func (w *writer) nested(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	text := w.one(f, v)
	switch v.Interface().(type) {
	case int64, uint64, protoreflect.EnumNumber:
		if !strings.HasPrefix(text, "now") || f.Enum() != nil {
			return `"` + text + `"`
		}
	}
	return text
}

// one returns one value of a field.
func (w *writer) one(f protoreflect.FieldDescriptor, v protoreflect.Value) string {
	relative := ""
	switch x := v.Interface().(type) {
	case protoreflect.Message:
		return w.message(x)
	case protoreflect.EnumNumber:
		return column.Format(f, int64(x))
	case []byte:
		return `"` + base64.StdEncoding.EncodeToString(x) + `"`
	case string:
		return w.string(x)
	case int64:
		relative = w.number(f, x)
	case uint64:
		relative = w.number(f, int64(x))
	}
	return cmp.Or(relative, v.String())
}

func (w *writer) string(s string) string {
	if w.clock == nil {
		return strconv.Quote(s)
	}
	return cmp.Or(w.clock.string(s), strconv.Quote(s))
}

func (w *writer) number(f protoreflect.FieldDescriptor, n int64) string {
	if w.clock == nil {
		return ""
	}
	return w.clock.number(n, string(f.Name()))
}

func (w *writer) message(m protoreflect.Message) string {
	w.isIncomplete = w.isIncomplete || len(m.GetUnknown()) > 0
	get := func(n protoreflect.FieldNumber) protoreflect.Value { return m.Get(m.Descriptor().Fields().ByNumber(n)) }
	switch m.Descriptor().FullName() {
	case column.Timestamp:
		return w.string(time.Unix(get(1).Int(), get(2).Int()).UTC().Format(time.RFC3339Nano))
	case column.Duration:
		if seconds := get(1).Int(); max(seconds, -seconds) < 1<<32 {
			return `"` + shortDuration(time.Duration(seconds)*time.Second+time.Duration(get(2).Int())) + `"`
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
func (w *writer) packed(url string, encoded []byte) string {
	content := "(unknown)"
	if t, err := w.types.FindMessageByURL(url); err == nil {
		if m := t.New(); decode(encoded, m) == nil {
			content = w.message(m)
		}
	}
	w.isIncomplete = w.isIncomplete || content == "(unknown)" && len(encoded) > 0
	return `{"@type":` + strconv.Quote(url) + `,"value":` + content + "}"
}

func decode(encoded []byte, into protoreflect.Message) error {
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

// Show returns a message as people see it in an effect.
func Show(m proto.Message, types column.Types) string {
	return (&writer{types: types, hides: true}).message(m.ProtoReflect())
}
