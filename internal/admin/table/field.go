package table

import (
	"fmt"
	"math"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/query"
	"github.com/cajun-go/cajun/internal/spec/column"
)

// field is a column of the table. Without a path, it is the actor's key.
type field struct {
	name string
	path []protoreflect.FieldDescriptor
}

// columnNames returns the columns that a table has by default.
func columnNames(state protoreflect.MessageDescriptor) []string {
	names := []string{column.Key(state)}
	for _, f := range column.Fields(state) {
		names = append(names, string(f.Name()))
	}
	return names
}

func findField(state protoreflect.MessageDescriptor, name string) (field, error) {
	f := field{name: name, path: column.Path(state, name)}
	if f.path == nil && name != column.Key(state) {
		return f, fmt.Errorf("there is no column %.40q: use %s", name, strings.Join(columnNames(state), ", "))
	}
	return f, nil
}

func (f field) isKey() bool                        { return f.path == nil }
func (f field) last() protoreflect.FieldDescriptor { return f.path[len(f.path)-1] }
func (f field) isJSON() bool                       { return !f.isKey() && column.IsJSON(f.last()) }

func (f field) isNumber() bool {
	if f.isKey() || f.isJSON() || f.last().Enum() != nil {
		return false
	}
	switch zero, _ := f.parse("0"); zero.(type) {
	case int64, uint64, float64, time.Duration:
		return true
	}
	return false
}

// value returns the value of a field that is not JSON, or nil for null.
func (f field) value(a query.Stored) any {
	if f.isKey() {
		return a.Key
	}
	return column.Get(a.State.ProtoReflect(), f.path)
}

func (f field) parse(text string) (any, error) {
	if f.isKey() {
		return text, nil
	}
	return column.Parse(f.last(), text)
}

func (f field) format(value any) string {
	if f.isKey() {
		return value.(string)
	}
	return column.Format(f.last(), value)
}

// cell returns the text of the field, which is empty for null.
func (f field) cell(a query.Stored, types column.Types) (text string, isNull bool) {
	if f.isJSON() {
		text = f.json(a, types)
		return text, text == ""
	}
	value := f.value(a)
	if d, _ := value.(time.Duration); d == math.MaxInt64 || d == math.MinInt64 { // the field can have more than these 292 years
		return strings.Trim(f.json(a, types), `"`), false
	}
	return strings.ToValidUTF8(f.format(value), "\uFFFD"), value == nil
}

func (f field) json(a query.Stored, types column.Types) string {
	m := a.State.ProtoReflect()
	for _, outer := range f.path[:len(f.path)-1] {
		m = m.Get(outer).Message()
	}
	return column.JSON(m, f.last(), types)
}
