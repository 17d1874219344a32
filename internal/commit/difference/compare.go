// Package difference compares two values of a message field by field, and writes values as texts. Previews and the history of actors
// use it, so both show a change in the same way.
package difference

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/reflect/protoreflect"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
	"github.com/cajun-go/cajun/internal/base/column"
)

// Comparison collects the differences between two states.
type Comparison struct {
	*Writer
	Changes []*effectv1.Change
	// IsDeleted is true if the actor is deleted, also with fields that this node does not know.
	IsDeleted bool
}

// Messages adds the fields that differ. path is empty, or ends with a dot.
func (c *Comparison) Messages(path string, before, after protoreflect.Message) {
	if unknown := after.GetUnknown(); !bytes.Equal(before.GetUnknown(), unknown) && !(c.IsDeleted && len(unknown) == 0) {
		c.IsIncomplete = true
	}
	for _, f := range setFields(before, after) {
		name := path + f.TextName()
		b := before.Get(f)
		a := after.Get(f)
		switch {
		case before.Has(f) == after.Has(f) && b.Equal(a):
		case column.IsHidden(f) && c.Hides:
			c.Changes = append(c.Changes, &effectv1.Change{Field: name, Before: Hidden, After: Hidden})
		case f.IsMap():
			for _, key := range sortedKeys(b.Map(), a.Map()) {
				c.Values(name+"["+c.Old().Value(f.MapKey(), key.Value())+"]", f.MapValue(), b.Map().Get(key), a.Map().Get(key))
			}
		case f.IsList():
			c.lists(name, f, b.List(), a.List())
		default:
			c.Values(name, f, presentValue(before, f), presentValue(after, f))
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

// Values adds the change of one value. An invalid value is absent.
func (c *Comparison) Values(name string, f protoreflect.FieldDescriptor, before, after protoreflect.Value) {
	both := before.IsValid() && after.IsValid()
	if both && before.Equal(after) {
		return
	}
	if both && f.Message() != nil && f.Message().FullName().Parent() != "google.protobuf" {
		c.Messages(name+".", before.Message(), after.Message())
		return
	}
	change := &effectv1.Change{Field: name}
	if before.IsValid() {
		change.Before = c.Old().Value(f, before)
	}
	if after.IsValid() {
		change.After = c.Value(f, after)
	}
	c.Changes = append(c.Changes, change)
}

// lists adds the elements between the common beginning and the common end of two lists. A new last element has no position, because
// others may add to the list while a person reads.
func (c *Comparison) lists(name string, f protoreflect.FieldDescriptor, before, after protoreflect.List) {
	first := 0
	b := before.Len()
	a := after.Len()
	for first < min(b, a) && before.Get(first).Equal(after.Get(first)) {
		first++
	}
	for first < min(b, a) && before.Get(b-1).Equal(after.Get(a-1)) {
		b = b - 1
		a = a - 1
	}
	at := func(i int) string { return fmt.Sprintf("%s[%d]", name, i) }
	if oldest := countDropped(before, after); oldest > 0 && first < min(b, a) {
		for i := range oldest {
			c.Values(at(i), f, before.Get(i), protoreflect.Value{})
		}
		for i := before.Len() - oldest; i < after.Len(); i++ {
			c.Values(name, f, protoreflect.Value{}, after.Get(i))
		}
		return
	}
	for i := first; i < max(b, a); i++ {
		switch {
		case i < min(b, a):
			c.Values(at(i), f, before.Get(i), after.Get(i))
		case i < b:
			c.Values(at(i), f, before.Get(i), protoreflect.Value{})
		case b == before.Len():
			c.Values(name, f, protoreflect.Value{}, after.Get(i))
		default:
			c.Values(at(i), f, protoreflect.Value{}, after.Get(i))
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
