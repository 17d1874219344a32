package history

import (
	"bytes"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/base/column"
	"github.com/cajun-go/cajun/internal/base/rowspec"
	"github.com/cajun-go/cajun/internal/commit/collection"
	"github.com/cajun-go/cajun/internal/commit/difference"
)

// unknownFields is the field of a change that the program cannot name.
const unknownFields = "(unknown fields)"

// differences returns the differences between two encoded states of a type, and then the changes of rows, which may be nil. It has no
// values of fields with debug_redact.
func differences(t protoreflect.MessageType, before, after []byte, specs collection.Specs, rows *collection.Changes) (all []*historyv1.Change) {
	c := &difference.Comparison{Writer: &difference.Writer{Types: protoregistry.GlobalTypes, Hides: true}}
	if !bytes.Equal(before, after) {
		before, after = withoutCommonFields(before, after)
		c.Messages("", decode(c.Writer, before, t), decode(c.Writer, after, t))
	}
	for _, change := range c.Changes {
		all = append(all, &historyv1.Change{Field: change.GetField(), Old: present(change.GetBefore()), New: present(change.GetAfter())})
	}
	for e := range rows.Edits {
		if s := specs[e.Number]; s != nil && s.Field != nil {
			all = append(all, changeOfRows(c.Writer, s, e))
		}
	}
	if c.IsIncomplete {
		all = append(all, &historyv1.Change{Field: unknownFields, New: present("(not listed)"), IsCut: true})
	}
	return all
}

func present(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

// decode returns what can be read of a message.
func decode(w *difference.Writer, encoded []byte, t protoreflect.MessageType) protoreflect.Message {
	m := t.New()
	if difference.Decode(encoded, m) != nil {
		w.IsIncomplete = true
	}
	return m
}

func changeOfRows(w *difference.Writer, s *rowspec.Spec, e collection.Edit) *historyv1.Change {
	change := &historyv1.Change{Field: w.Rows(s, e.Span)}
	switch {
	case e.Value == nil:
	case column.IsHidden(s.Field):
		change.New = present(difference.Hidden)
	default:
		t, err := w.Types.FindMessageByName(s.Row.FullName())
		if err != nil {
			t = dynamicpb.NewMessageType(s.Row)
		}
		change.New = present(w.Message(decode(w, e.Value, t)))
	}
	return change
}

// withoutCommonFields removes the fields that are equal in two encoded messages. So a small change of a large state decodes little.
func withoutCommonFields(before, after []byte) (b, a []byte) {
	var restBefore, restAfter []byte
	old, isOldValid := fieldsOf(before)
	now, isValid := fieldsOf(after)
	if !isOldValid || !isValid {
		return before, after
	}
	for _, f := range old.order {
		if !bytes.Equal(old.values[f], now.values[f]) {
			restBefore = append(restBefore, old.values[f]...)
		}
	}
	for _, f := range now.order {
		if !bytes.Equal(old.values[f], now.values[f]) {
			restAfter = append(restAfter, now.values[f]...)
		}
	}
	return restBefore, restAfter
}

// encodedFields has the bytes of each field of a message.
type encodedFields struct {
	order  []protowire.Number
	values map[protowire.Number][]byte
}

// fieldsOf divides an encoded message. It returns false if that is damaged, or if the values of a field are not next to each other.
func fieldsOf(encoded []byte) (all encodedFields, ok bool) {
	all.values = make(map[protowire.Number][]byte)
	for start, at, latest := 0, 0, protowire.Number(0); at < len(encoded); {
		number, _, size := protowire.ConsumeField(encoded[at:])
		if size < 0 || (number != latest && all.values[number] != nil) {
			return all, false
		}
		if number != latest {
			start, latest, all.order = at, number, append(all.order, number)
		}
		at += size
		all.values[number] = encoded[start:at]
	}
	return all, true
}
