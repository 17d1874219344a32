package effect

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/reflect/protoreflect"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/internal/column"
)

// comparison collects the differences between two states.
type comparison struct {
	*writer
	changes []*effectv1.Change
	// isDeleted is true if the actor is deleted, also with fields that this node does not know.
	isDeleted bool
}

// messages adds the fields that differ. path is empty, or ends with a dot.
func (c *comparison) messages(path string, before, after protoreflect.Message) {
	if unknown := after.GetUnknown(); !bytes.Equal(before.GetUnknown(), unknown) && !(c.isDeleted && len(unknown) == 0) {
		c.isIncomplete = true
	}
	for _, f := range setFields(before, after) {
		name, b, a := path+f.TextName(), before.Get(f), after.Get(f)
		switch {
		case before.Has(f) == after.Has(f) && b.Equal(a):
		case column.IsHidden(f) && c.hides:
			c.changes = append(c.changes, &effectv1.Change{Field: name, Before: hidden, After: hidden})
		case f.IsMap():
			for _, key := range sortedKeys(b.Map(), a.Map()) {
				c.values(name+"["+c.old().one(f.MapKey(), key.Value())+"]", f.MapValue(), b.Map().Get(key), a.Map().Get(key))
			}
		case f.IsList():
			c.lists(name, f, b.List(), a.List())
		default:
			c.values(name, f, presentValue(before, f), presentValue(after, f))
		}
	}
}

// presentValue returns the value of a field. It is invalid if a field that can be absent is not set.
func presentValue(m protoreflect.Message, f protoreflect.FieldDescriptor) (v protoreflect.Value) {
	if m.Has(f) || !f.HasPresence() {
		return m.Get(f)
	}
	return v
}

// values adds the change of one value. An invalid value is absent.
func (c *comparison) values(name string, f protoreflect.FieldDescriptor, before, after protoreflect.Value) {
	both := before.IsValid() && after.IsValid()
	if both && before.Equal(after) {
		return
	}
	if both && f.Message() != nil && f.Message().FullName().Parent() != "google.protobuf" {
		c.messages(name+".", before.Message(), after.Message())
		return
	}
	change := &effectv1.Change{Field: name}
	if before.IsValid() {
		change.Before = c.old().one(f, before)
	}
	if after.IsValid() {
		change.After = c.one(f, after)
	}
	c.changes = append(c.changes, change)
}

// lists adds the elements between the common beginning and the common end of two lists. A new last element has no position, because
// others may add to the list while a person reads.
func (c *comparison) lists(name string, f protoreflect.FieldDescriptor, before, after protoreflect.List) {
	first, b, a := 0, before.Len(), after.Len()
	for first < min(b, a) && before.Get(first).Equal(after.Get(first)) {
		first++
	}
	for first < min(b, a) && before.Get(b-1).Equal(after.Get(a-1)) {
		b, a = b-1, a-1
	}
	at := func(i int) string { return fmt.Sprintf("%s[%d]", name, i) }
	if oldest := countDropped(before, after); oldest > 0 && first < min(b, a) {
		for i := range oldest {
			c.values(at(i), f, before.Get(i), protoreflect.Value{})
		}
		for i := before.Len() - oldest; i < after.Len(); i++ {
			c.values(name, f, protoreflect.Value{}, after.Get(i))
		}
		return
	}
	for i := first; i < max(b, a); i++ {
		switch {
		case i < min(b, a):
			c.values(at(i), f, before.Get(i), after.Get(i))
		case i < b:
			c.values(at(i), f, before.Get(i), protoreflect.Value{})
		case b == before.Len():
			c.values(name, f, protoreflect.Value{}, after.Get(i))
		default:
			c.values(at(i), f, protoreflect.Value{}, after.Get(i))
		}
	}
}

// countDropped returns how many elements a history has lost at its beginning, if it has otherwise only got new ones. If not, it returns 0.
func countDropped(before, after protoreflect.List) int {
	for n := 1; n < min(before.Len(), 16); n++ {
		kept := 0
		for n+kept < before.Len() && kept < after.Len() && before.Get(n+kept).Equal(after.Get(kept)) {
			kept++
		}
		if n+kept == before.Len() {
			return n
		}
	}
	return 0
}
