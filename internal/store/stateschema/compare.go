package stateschema

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// Problem is a change of a message that makes a program read stored states wrongly.
type Problem struct {
	// Message is the full name of the message or enum in the program, and Name the name of its field or value.
	Message, Name string
	// Now is the declaration of the program, and Before the one of an earlier program.
	Now, Before string
	// Effect describes what would happen to stored values.
	Effect string
}

// String returns the problem in one sentence.
func (p Problem) String() string {
	return fmt.Sprintf("%s: %q was %q before: %s", p.Message, p.Now, p.Before, p.Effect)
}

// Compare returns the reasons why a program with the schema now would read states wrongly that programs with earlier
// schemas have written. The oldest schema comes first.
//
// A declaration that an earlier schema already has is no problem, so that a program can be rolled back. CheckValues
// finds the values that such a program cannot read.
func Compare(now *statev1.StateSchema, earlier ...*statev1.StateSchema) []Problem {
	c := &comparison{now: now, earlier: earlier, seen: make(map[string]bool)}
	if now.Service != nil { // no option makes a program read wrongly
		return nil
	}
	c.names()
	c.message(0, make([]int, len(earlier)))
	return c.problems
}

// comparison walks through all places of a program's state. A place is a path of field numbers. The names of types do
// not matter, because they are not stored.
type comparison struct {
	now     *statev1.StateSchema
	earlier []*statev1.StateSchema
	// seen contains the combinations of types that were compared.
	seen     map[string]bool
	problems []Problem
}

// missing stands for the index of a type if an earlier schema has no such type at a place.
const missing = -1

// isNew reports whether this combination of types was not compared before.
func (c *comparison) isNew(what string, now uint32, before []int) bool {
	key := fmt.Sprint(what, now, before)
	defer func() { c.seen[key] = true }()
	return !c.seen[key]
}

func (c *comparison) add(p Problem) {
	if !slices.Contains(c.problems, p) {
		c.problems = append(c.problems, p)
	}
}

// message compares the messages at one place. The parameters are the indexes of their types.
func (c *comparison) message(now uint32, before []int) {
	if !c.isNew("message", now, before) {
		return
	}
	m := c.now.Messages[now]
	old := make([]*statev1.SchemaMessage, len(before))
	for i, index := range before {
		if index != missing {
			old[i] = c.earlier[i].Messages[index]
		}
	}
	for _, f := range m.Fields {
		fields := make([]*statev1.SchemaField, len(old))
		for i := range old {
			fields[i] = fieldOf(old[i], f.Number)
		}
		c.field(m, f, fields, old)
	}
	for i := range old {
		c.oneofs(m, i, old)
	}
}

// field compares a field with the earlier fields of the same number, which can be nil.
func (c *comparison) field(m *statev1.SchemaMessage, f *statev1.SchemaField, before []*statev1.SchemaField,
	messages []*statev1.SchemaMessage) {
	p := Problem{Message: m.Name, Name: f.Name, Now: declaration(c.now, f)}
	if i := reused(before, messages, func(old *statev1.SchemaField) bool { return old.Name == f.Name }); i >= 0 {
		p.Before = declaration(c.earlier[i], before[i])
		p.Effect = "the old field was removed, and its values can still be stored"
		if f.Key != nil {
			p.Effect = "the old collection was removed, and its rows can still be stored"
		}
		c.add(p)
		return
	}
	if i, old := c.renumbered(f, before, messages); old != nil {
		p.Before = declaration(c.earlier[i], old)
		p.Effect = "its stored values would stay under the old number"
		if f.Key != nil {
			p.Effect = "its stored rows would stay under the old number"
		}
		c.add(p)
		return
	}
	messagesBelow := make([]int, len(before))
	enumsBelow := make([]int, len(before))
	known := slices.ContainsFunc(before, func(old *statev1.SchemaField) bool { return old != nil && sameType(old, f) })
	for i, old := range before {
		messagesBelow[i], enumsBelow[i] = missing, missing
		if old == nil {
			continue
		}
		effect := ""
		if !isSameKey(keyOf(c.earlier[i], old), keyOf(c.now, f)) {
			effect = "stored rows would not be found by their keys"
		} else if !known {
			effect = misread(old, f)
		}
		if effect != "" {
			p.Before = declaration(c.earlier[i], old)
			p.Effect = effect
			c.add(p)
			return
		}
		if isMessage(old) {
			messagesBelow[i] = int(old.Index)
		} else if isEnum(old) {
			enumsBelow[i] = int(old.Index)
		}
	}
	if isMessage(f) {
		c.message(f.Index, messagesBelow)
	} else if isEnum(f) {
		c.enum(f.Index, enumsBelow)
	}
}

// renumbered returns the field that has the name of f and another number in the latest schema, and the index of that schema. It returns
// nil if f has had its number before, or could not hold the values of that field anyway. Then it replaces the field on purpose.
func (c *comparison) renumbered(f *statev1.SchemaField, before []*statev1.SchemaField, messages []*statev1.SchemaMessage) (int, *statev1.SchemaField) {
	if slices.ContainsFunc(before, func(old *statev1.SchemaField) bool { return old != nil && old.Name == f.Name }) {
		return -1, nil
	}
	for i, m := range slices.Backward(messages) {
		if m == nil {
			continue
		}
		for _, old := range m.Fields {
			if old.Name == f.Name && misread(old, f) == "" && isSameKey(keyOf(c.earlier[i], old), keyOf(c.now, f)) {
				return i, old
			}
		}
		break
	}
	return -1, nil
}

// reused returns the index of an earlier declaration whose number was removed, and now belongs to something else. It
// returns -1 if there is none. A number that the latest program still had counts as renamed.
func reused[T, Parent any](before []*T, parents []*Parent, isSame func(*T) bool) int {
	latest := -1
	found := -1
	for i, old := range before {
		if parents[i] != nil {
			latest = i
		}
		if old != nil {
			found = i
		}
		if old != nil && isSame(old) {
			return -1
		}
	}
	if latest == found {
		return -1
	}
	return found
}

// oneofs compares which fields of a message exclude each other. Two fields may only belong to the same oneof if they
// always did, because a stored message can otherwise contain both.
func (c *comparison) oneofs(m *statev1.SchemaMessage, i int, old []*statev1.SchemaMessage) {
	if old[i] == nil {
		return
	}
	for _, by := range []*statev1.SchemaMessage{m, old[i]} {
		last := map[string]uint32{}
		for _, f := range by.Fields {
			a := last[f.Oneof]
			b := f.Number
			if f.Oneof == "" || fieldOf(m, b) == nil || fieldOf(old[i], b) == nil {
				continue
			}
			last[f.Oneof] = b
			together, _ := shareOneof(m, a, b)
			known := func(o *statev1.SchemaMessage) bool {
				before, both := shareOneof(o, a, b)
				return both && before == together
			}
			if a == 0 || slices.ContainsFunc(old, known) {
				continue
			}
			p := Problem{Message: m.Name, Name: fieldOf(m, b).Name, Now: oneofText(m, a, b), Before: oneofText(old[i], a, b),
				Effect: "programs with the old declaration would read only one of the two fields"}
			if together {
				p.Effect = "both fields can be stored, and only one of them would be read"
			}
			c.add(p)
		}
	}
}

// shareOneof reports whether two fields belong to the same oneof, and whether the message has both.
func shareOneof(m *statev1.SchemaMessage, a, b uint32) (share, both bool) {
	x := fieldOf(m, a)
	y := fieldOf(m, b)
	if x == nil || y == nil {
		return false, false
	}
	return x.Oneof != "" && x.Oneof == y.Oneof, true
}

func oneofText(m *statev1.SchemaMessage, a, b uint32) string {
	x := fieldOf(m, a)
	y := fieldOf(m, b)
	if share, _ := shareOneof(m, a, b); share {
		return fmt.Sprintf("oneof %s {%s = %d; %s = %d}", x.Oneof, x.Name, a, y.Name, b)
	}
	return fmt.Sprintf("%s = %d; %s = %d", x.Name, a, y.Name, b)
}

// enum compares the enums at one place. The parameters are the indexes of their types.
func (c *comparison) enum(now uint32, before []int) {
	if !c.isNew("enum", now, before) {
		return
	}
	e := c.now.Enums[now]
	old := make([]*statev1.SchemaEnum, len(before))
	for i, index := range before {
		if index != missing {
			old[i] = c.earlier[i].Enums[index]
		}
	}
	for _, name := range slices.Sorted(maps.Keys(e.Values)) {
		number := e.Values[name]
		p := Problem{Message: e.Name, Name: name, Now: fmt.Sprintf("%s = %d", name, number)}
		numbers := make([]*int32, len(old))
		names := make([]*string, len(old))
		for i := range old {
			if n, found := old[i].GetValues()[name]; found {
				numbers[i] = &n
			}
			if all := namesOf(old[i], number); all != "" {
				names[i] = &all
			}
		}
		if slices.ContainsFunc(numbers, func(n *int32) bool { return n != nil && *n == number }) {
			continue
		}
		if i := slices.IndexFunc(numbers, func(n *int32) bool { return n != nil }); i >= 0 {
			p.Before = fmt.Sprintf("%s = %d", name, *numbers[i])
			p.Effect = "only the numbers are stored"
			c.add(p)
		} else if i := reused(names, old, func(string *string) bool { return false }); i >= 0 {
			p.Before = fmt.Sprintf("%s = %d", *names[i], number)
			p.Effect = "the old value was removed, and its number can still be stored"
			c.add(p)
		}
	}
}

// namesOf returns the names of a number, or "".
func namesOf(e *statev1.SchemaEnum, number int32) string {
	var names []string
	for name, n := range e.GetValues() {
		if n == number {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}
