// Package difference compares two values of a message field by field, and writes values as texts. Previews and the history of actors
// use it, so both show a change in the same way.
package difference

import (
	"bytes"
	"fmt"

	"google.golang.org/protobuf/reflect/protoreflect"

	effectv1 "github.com/cajun-go/cajun/gen/cajun/effect/v1"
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
		case c.hides(f):
			c.addHidden(name)
		case f.IsMap():
			for _, key := range sortedKeys(b.Map(), a.Map()) {
				c.Values(c.entryName(name, f, key), f.MapValue(), b.Map().Get(key), a.Map().Get(key))
			}
		case f.IsList():
			c.lists(name, f, b.List(), a.List())
		default:
			c.Values(name, f, presentValue(before, f), presentValue(after, f))
		}
	}
}

func (c *Comparison) addHidden(name string) {
	c.Changes = append(c.Changes, &effectv1.Change{Field: name, Before: Hidden, After: Hidden})
}

func (c *Comparison) entryName(name string, f protoreflect.FieldDescriptor, key protoreflect.MapKey) string {
	return name + "[" + c.Old().Value(f.MapKey(), key.Value()) + "]"
}

// isComparedByField reports whether a field has a message whose change is listed field by field.
func isComparedByField(f protoreflect.FieldDescriptor) bool {
	return f.Message() != nil && f.Message().FullName().Parent() != "google.protobuf"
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
	if both && isComparedByField(f) {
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

// lists adds the changes of a list.
func (c *Comparison) lists(name string, f protoreflect.FieldDescriptor, before, after protoreflect.List) {
	get := func(list protoreflect.List, i int) (v protoreflect.Value) {
		if i == absent {
			return v
		}
		return list.Get(i)
	}
	listPair{before: before.Len(), after: after.Len(),
		isEqual: func(b, a int) bool { return before.Get(b).Equal(after.Get(a)) },
		add:     func(name string, b, a int) { c.Values(name, f, get(before, b), get(after, a)) }}.compare(name)
}

// absent is the index of an element that a list lacks.
const absent = -1

// listPair is a list before and after a change. Its functions get an index for each of the two.
type listPair struct {
	// before and after are the lengths.
	before, after int
	isEqual       func(b, a int) bool
	// add adds the change of an element. One index may be absent.
	add func(name string, b, a int)
}

// compare adds the elements between the common beginning and the common end of the lists. A new last element has no position, because
// others may add to the list while a person reads.
func (l listPair) compare(name string) {
	first := 0
	b := l.before
	a := l.after
	for first < min(b, a) && l.isEqual(first, first) {
		first++
	}
	for first < min(b, a) && l.isEqual(b-1, a-1) {
		b--
		a--
	}

	at := func(i int) string { return fmt.Sprintf("%s[%d]", name, i) }
	oldest := 0
	if first < min(b, a) {
		oldest = l.countDropped()
	}
	if oldest > 0 {
		for i := range oldest {
			l.add(at(i), i, absent)
		}
		for i := l.before - oldest; i < l.after; i++ {
			l.add(name, absent, i)
		}
		return
	}

	for i := first; i < max(b, a); i++ {
		switch {
		case i < min(b, a):
			if !l.isEqual(i, i) { // a name for each element between two distant changes would cost more than all else
				l.add(at(i), i, i)
			}
		case i < b:
			l.add(at(i), i, absent)
		case b == l.before:
			l.add(name, absent, i)
		default:
			l.add(at(i), absent, i)
		}
	}
}

// countDropped returns how many elements a history has lost at its beginning, if it has otherwise only got new ones. If not, it returns 0.
func (l listPair) countDropped() int {
	for n := 1; n < min(l.before, 16); n++ {
		kept := 0
		for n+kept < l.before && kept < l.after && l.isEqual(n+kept, kept) {
			kept++
		}
		if n+kept == l.before {
			return n
		}
	}
	return 0
}
