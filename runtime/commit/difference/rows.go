package difference

import (
	"cmp"
	"encoding/base64"
	"math"
	"strconv"
	"strings"
	"time"

	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/state"
)

// Rows returns the name of the rows in a span, such as lines[7], lines[from 5 up to 9], or written["ann"] for all keys with this
// beginning.
func (w *Writer) Rows(s *rowspec.Spec, span state.Span) string {
	from, isBehind := s.Decode(span.From)
	var prefix string
	for _, v := range from {
		prefix += rowspec.Encode(v)
	}
	var words []string
	switch {
	case span == state.AllKeys():
		return s.Name + "[all]"
	case span.IsKey() || span == state.PrefixSpan(prefix):
		return s.Name + "[" + w.key(s, from) + "]"
	case isBehind:
		words = append(words, "after", w.key(s, from))
	case span.From != "":
		words = append(words, "from", w.key(s, from))
	}
	switch to, isBehind := End(s, span); {
	case span.To == state.EndOfKeys:
	case isBehind:
		words = append(words, "up to", w.key(s, to))
	default:
		words = append(words, "before", w.key(s, to))
	}
	return s.Name + "[" + strings.Join(words, " ") + "]"
}

// End is Spec.Decode for the end of a span. It prefers the last number in the span to the first one outside.
func End(s *rowspec.Spec, span state.Span) (values []any, isBehind bool) {
	values, isBehind = s.Decode(span.To)
	last := len(values) - 1
	if n, ok := values[last].(int64); ok && !isBehind && n > math.MinInt64 && s.Key[last].Enum() == nil {
		values[last], isBehind = n-1, true
	}
	return values, isBehind
}

// key returns the first fields of a key.
func (w *Writer) key(s *rowspec.Spec, values []any) string {
	texts := make([]string, len(values))
	for i, value := range values {
		texts[i] = Hidden
		if !w.Hides || (!column.IsHidden(s.Key[i]) && !column.IsHidden(s.Field)) {
			texts[i] = w.keyField(s.Key[i], value)
		}
	}
	return strings.Join(texts, ", ")
}

func (w *Writer) keyField(f protoreflect.FieldDescriptor, value any) string {
	switch v := value.(type) {
	case string:
		return w.String(v)
	case []byte:
		return strconv.Quote(base64.StdEncoding.EncodeToString(v))
	case time.Time:
		if w.Clock != nil { // the limit behind a time is a nanosecond later
			if text := cmp.Or(w.Clock.String(v.Format(time.RFC3339Nano)), w.Clock.String(v.Add(-1).Format(time.RFC3339Nano))); text != "" {
				return text
			}
		}
		return strconv.Quote(v.Format(time.RFC3339Nano))
	case int64:
		return cmp.Or(w.number(f, v), column.Format(f, v))
	}
	return column.Format(f, value)
}
