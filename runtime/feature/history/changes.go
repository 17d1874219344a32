package history

import (
	"bytes"

	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	historyv1 "github.com/cajun-go/cajun/gen/cajun/history/v1"
	"github.com/cajun-go/cajun/internal/spec/column"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/runtime/commit/collection"
	"github.com/cajun-go/cajun/runtime/commit/difference"
)

// unknownFields is the field of a change that the program cannot name.
const unknownFields = "(unknown fields)"

// differences returns the differences between two encoded states of a type, and then the changes of rows, which may be nil. It has no
// values of fields with debug_redact.
func differences(t protoreflect.MessageType, before, after []byte, specs collection.Specs, rows *collection.Changes) (all []*historyv1.Change) {
	c := &difference.Comparison{Writer: &difference.Writer{Types: protoregistry.GlobalTypes, Hides: true}}
	if !bytes.Equal(before, after) {
		c.Encoded(t, before, after)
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
		change.New = present(w.Message(w.Decoded(t.Zero(), e.Value)))
	}
	return change
}
