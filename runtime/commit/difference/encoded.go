package difference

import (
	"cmp"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// This file compares encoded messages. Equal bytes are equal values, so it decodes only the smallest parts whose bytes differ.

// smallMessage is the size up to which it is faster to decode a nested message than to divide it.
const smallMessage = 256

// Encoded adds the changes that Messages finds in two messages of a type, from their encodings.
func (c *Comparison) Encoded(t protoreflect.MessageType, before, after []byte) {
	empty := t.New()
	fields, ok := differingFields(empty, before, after)
	if !ok {
		c.Messages("", c.Decoded(empty, before), c.Decoded(empty, after))
		return
	}
	c.fields("", fields)
}

// Decoded returns what can be read of a message with the type of another one.
func (w *Writer) Decoded(like protoreflect.Message, encoded []byte) protoreflect.Message {
	m := like.New()
	if Decode(encoded, m) != nil {
		w.IsIncomplete = true
	}
	return m
}

// dividedField is a field with its parts.
type dividedField struct {
	fieldPair
	old, now parts
	// entries is set for a map.
	entries []entryPair
}

// divide returns the parts of a list, of a map, or of a message that is present on both sides.
func (p fieldPair) divide() (d *dividedField, ok bool) {
	f := p.desc
	if f == nil || (!f.IsList() && f.Message() == nil) {
		return nil, false
	}
	old, isOldPlain := splitParts(f, p.before)
	now, isPlain := splitParts(f, p.after)
	if !isOldPlain || !isPlain {
		return nil, false
	}

	d = &dividedField{fieldPair: p, old: old, now: now}
	switch {
	case f.IsMap():
		d.entries, ok = differingEntries(f, &d.old, &d.now)
		return d, ok
	case f.IsList():
		return d, true
	}
	return d, old.len() == 1 && now.len() == 1
}

// fields is Messages for the fields whose bytes differ.
func (c *Comparison) fields(path string, fields []fieldPair) {
	for _, p := range fields {
		d, ok := p.divide()
		if !ok {
			c.Messages(path, c.Decoded(p.parent, p.before), c.Decoded(p.parent, p.after))
			continue
		}

		name := path + d.desc.TextName()
		switch {
		case c.hides(d.desc):
			if !c.arePartsEqual(d) {
				c.addHidden(name)
			}
		case d.desc.IsMap():
			c.entries(name, d)
		case d.desc.IsList():
			listPair{before: d.old.len(), after: d.now.len(),
				isEqual: func(b, a int) bool { return c.isPartEqual(d, d.old.at(b), d.now.at(a)) },
				add:     func(name string, b, a int) { c.part(name, d, d.old.at(b), d.now.at(a)) }}.compare(name)
		default:
			c.part(name, d, d.old.at(0), d.now.at(0))
		}
	}
}

// entries adds the changes of a map, in the order of sortedKeys.
func (c *Comparison) entries(name string, d *dividedField) {
	type keyedPair struct {
		entryPair
		decoded protoreflect.MapKey
	}
	var all []keyedPair
	for _, e := range d.entries {
		withoutValue := protowire.AppendBytes(protowire.AppendTag(nil, d.number, protowire.BytesType), e.key)
		for key := range c.Decoded(d.parent, withoutValue).Get(d.desc).Map().Range {
			all = append(all, keyedPair{e, key})
		}
	}

	slices.SortFunc(all, func(a, b keyedPair) int { return cmp.Compare(a.decoded.String(), b.decoded.String()) })
	for _, e := range all {
		c.part(c.entryName(name, d.desc, e.decoded), d, e.before, e.after)
	}
}

// part is Values for encoded values.
func (c *Comparison) part(name string, d *dividedField, before, after part) {
	if fields, ok := d.inside(before, after); ok {
		c.fields(name+".", fields)
		return
	}
	c.Values(name, d.valueField(), c.valueOf(d, before), c.valueOf(d, after))
}

// isPartEqual reports whether two parts have equal values. It stops at the first difference.
func (c *Comparison) isPartEqual(d *dividedField, before, after part) bool {
	if before.isSameAs(after) {
		return true
	}
	if before.isAbsent() || after.isAbsent() {
		return false
	}
	if fields, ok := d.inside(before, after); ok {
		return !slices.ContainsFunc(fields, func(p fieldPair) bool { return !c.isFieldEqual(p) })
	}
	return c.valueOf(d, before).Equal(c.valueOf(d, after))
}

func (c *Comparison) isFieldEqual(p fieldPair) bool {
	if d, ok := p.divide(); ok {
		return c.arePartsEqual(d)
	}
	before := protoreflect.ValueOfMessage(c.Decoded(p.parent, p.before))
	return before.Equal(protoreflect.ValueOfMessage(c.Decoded(p.parent, p.after)))
}

func (c *Comparison) arePartsEqual(d *dividedField) bool {
	if d.old.len() != d.now.len() {
		return false
	}
	if d.desc.IsMap() {
		return !slices.ContainsFunc(d.entries, func(e entryPair) bool { return !c.isPartEqual(d, e.before, e.after) })
	}

	for i := range d.old.len() {
		if !c.isPartEqual(d, d.old.at(i), d.now.at(i)) {
			return false
		}
	}
	return true
}

// valueField returns the field that describes the value of a part.
func (d *dividedField) valueField() protoreflect.FieldDescriptor {
	if d.desc.IsMap() {
		return d.desc.MapValue()
	}
	return d.desc
}

// inside returns the differing fields of two parts, if these are large messages that are compared field by field.
func (d *dividedField) inside(before, after part) (fields []fieldPair, ok bool) {
	f := d.valueField()
	areLarge := min(len(before.bytes), len(after.bytes)) > smallMessage
	if !areLarge || f.Kind() != protoreflect.MessageKind || !isComparedByField(f) {
		return nil, false
	}

	empty := d.parent.NewField(d.desc)
	old, now := before.bytes, after.bytes
	switch {
	case d.desc.IsMap():
		empty = empty.Map().NewValue()
		_, old, _ = splitEntry(d.desc, before)
		_, now, _ = splitEntry(d.desc, after)
	case d.desc.IsList():
		empty = empty.List().NewElement()
	}
	return differingFields(empty.Message(), contentOf(old), contentOf(now))
}

// valueOf decodes a part. The value of an absent or a damaged one is invalid.
func (c *Comparison) valueOf(d *dividedField, p part) (v protoreflect.Value) {
	if p.isAbsent() {
		return v
	}
	record := p.bytes
	if p.tag != nil {
		record = slices.Concat(p.tag, p.bytes)
	}

	field := c.Decoded(d.parent, record).Get(d.desc)
	switch {
	case d.desc.IsMap():
		for _, value := range field.Map().Range {
			return value
		}
	case !d.desc.IsList():
		return field
	case field.List().Len() > 0:
		return field.List().Get(0)
	}
	return v
}
