package difference

import (
	"bytes"
	"cmp"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// This file divides encoded messages into fields, elements and entries, without decoding them. Its functions return false for bytes that
// are damaged, or that only a decoder can interpret, such as a key that occurs twice.

// fieldPair has all records of one field in two encoded messages. Those of an absent field are nil.
type fieldPair struct {
	// parent is an empty message of the type with the field.
	parent protoreflect.Message
	number protowire.Number
	// desc is nil for an extension or an unknown field.
	desc          protoreflect.FieldDescriptor
	before, after []byte
}

// differingFields returns the fields whose bytes differ, ordered by number.
func differingFields(parent protoreflect.Message, before, after []byte) (pairs []fieldPair, ok bool) {
	old, isOldPlain := splitFields(parent.Descriptor(), before)
	now, isPlain := splitFields(parent.Descriptor(), after)
	if !isOldPlain || !isPlain {
		return nil, false
	}

	add := func(n protowire.Number) {
		pairs = append(pairs, fieldPair{parent, n, parent.Descriptor().Fields().ByNumber(n), old[n], now[n]})
	}
	for n, records := range old {
		if !bytes.Equal(records, now[n]) {
			add(n)
		}
	}
	for n := range now {
		if old[n] == nil {
			add(n)
		}
	}
	slices.SortFunc(pairs, func(a, b fieldPair) int { return cmp.Compare(a.number, b.number) })
	return pairs, true
}

// splitFields returns the records of each field. They have to be next to each other, and no field may replace another one of its oneof.
func splitFields(d protoreflect.MessageDescriptor, encoded []byte) (fields map[protowire.Number][]byte, ok bool) {
	fields = make(map[protowire.Number][]byte)
	var oneofs []protoreflect.OneofDescriptor
	for len(encoded) > 0 {
		number, size := consumeRecords(encoded)
		if size <= 0 || fields[number] != nil {
			return nil, false
		}
		fields[number] = encoded[:size]
		encoded = encoded[size:]

		if f := d.Fields().ByNumber(number); f != nil && f.ContainingOneof() != nil {
			if slices.Contains(oneofs, f.ContainingOneof()) {
				return nil, false
			}
			oneofs = append(oneofs, f.ContainingOneof())
		}
	}
	return fields, true
}

// consumeRecords returns the number of the first field, and the size of its whole records up to those of the next field.
func consumeRecords(encoded []byte) (first protowire.Number, size int) {
	for size < len(encoded) {
		number, _, n := protowire.ConsumeField(encoded[size:])
		if n < 0 || (size > 0 && number != first) {
			break
		}
		first = number
		size += n
	}
	return first, size
}

// part is an element of a list, an entry of a map, or a field with one message. The zero value is an absent one.
type part struct {
	// tag is nil if bytes begins with it. It is set for an element of a packed list.
	tag, bytes []byte
}

func (p part) isAbsent() bool { return p.bytes == nil }

func (p part) isSameAs(other part) bool {
	return bytes.Equal(p.bytes, other.bytes) && bytes.Equal(p.tag, other.tag)
}

// parts has the parts of a field.
type parts struct {
	tag, bytes []byte
	// ends has the offset behind each part.
	ends []int32
}

func (ps *parts) len() int { return len(ps.ends) }

// at returns a part. That with the index absent is absent.
func (ps *parts) at(i int) part {
	switch i {
	case absent:
		return part{}
	case 0:
		return part{ps.tag, ps.bytes[:ps.ends[0]]}
	}
	return part{ps.tag, ps.bytes[ps.ends[i-1]:ps.ends[i]]}
}

// splitParts divides the records of a field.
func splitParts(f protoreflect.FieldDescriptor, records []byte) (ps parts, ok bool) {
	want := wireTypeOf(f.Kind())
	_, first, _ := protowire.ConsumeTag(records)
	if f.IsList() && first == protowire.BytesType && want != protowire.BytesType {
		return splitPacked(f, records)
	}

	ps.bytes = records
	for end := 0; end < len(records); {
		_, got, size := protowire.ConsumeField(records[end:])
		if got != want {
			return ps, false
		}
		end += size
		ps.ends = append(ps.ends, int32(end))
	}
	return ps, true
}

// splitPacked divides a packed list, which has to be in one record.
func splitPacked(f protoreflect.FieldDescriptor, records []byte) (ps parts, ok bool) {
	if _, _, size := protowire.ConsumeField(records); size != len(records) {
		return ps, false
	}

	wireType := wireTypeOf(f.Kind())
	ps.tag = protowire.AppendTag(nil, f.Number(), wireType)
	ps.bytes = contentOf(records)
	for end := 0; end < len(ps.bytes); {
		size := protowire.ConsumeFieldValue(f.Number(), wireType, ps.bytes[end:])
		if size < 0 {
			return ps, false
		}
		end += size
		ps.ends = append(ps.ends, int32(end))
	}
	return ps, true
}

func wireTypeOf(k protoreflect.Kind) protowire.Type {
	switch k {
	case protoreflect.MessageKind, protoreflect.StringKind, protoreflect.BytesKind:
		return protowire.BytesType
	case protoreflect.GroupKind:
		return protowire.StartGroupType
	case protoreflect.Fixed32Kind, protoreflect.Sfixed32Kind, protoreflect.FloatKind:
		return protowire.Fixed32Type
	case protoreflect.Fixed64Kind, protoreflect.Sfixed64Kind, protoreflect.DoubleKind:
		return protowire.Fixed64Type
	}
	return protowire.VarintType
}

// contentOf returns what follows the tag and the length of a whole record.
func contentOf(record []byte) []byte {
	_, _, size := protowire.ConsumeTag(record)
	content, _ := protowire.ConsumeBytes(record[size:])
	return content
}

// splitEntry returns the records of the key and of the value of a map's entry. It has to consist of these.
func splitEntry(f protoreflect.FieldDescriptor, entry part) (key, value []byte, ok bool) {
	content := contentOf(entry.bytes)
	number, wireType, size := protowire.ConsumeField(content)
	if size < 0 || number != f.MapKey().Number() || wireType != wireTypeOf(f.MapKey().Kind()) {
		return nil, nil, false
	}

	key, value = content[:size], content[size:]
	number, wireType, size = protowire.ConsumeField(value)
	ok = size == len(value) && number == f.MapValue().Number() && wireType == wireTypeOf(f.MapValue().Kind())
	return key, value, ok
}

// entryPair has the entries with one key in two maps.
type entryPair struct {
	// key is the record of the key.
	key           []byte
	before, after part
}

// differingEntries returns the entries of two maps whose bytes differ, in any order.
func differingEntries(f protoreflect.FieldDescriptor, before, after *parts) (pairs []entryPair, ok bool) {
	old, isOldPlain := indexEntries(f, before)
	now, isPlain := indexEntries(f, after)
	if !isOldPlain || !isPlain {
		return nil, false
	}

	for key, b := range old {
		a, isKept := now[key]
		if !isKept {
			a = absent
		}
		if !before.at(b).isSameAs(after.at(a)) {
			pairs = append(pairs, entryPair{[]byte(key), before.at(b), after.at(a)})
		}
	}
	for key, a := range now {
		if _, isOld := old[key]; !isOld {
			pairs = append(pairs, entryPair{key: []byte(key), after: after.at(a)})
		}
	}
	return pairs, true
}

// indexEntries returns the index of each entry by the record of its key.
func indexEntries(f protoreflect.FieldDescriptor, entries *parts) (index map[string]int, ok bool) {
	text := string(entries.bytes) // one allocation for all keys
	index = make(map[string]int, entries.len())
	for i, end := range entries.ends {
		key, value, ok := splitEntry(f, entries.at(i))
		if !ok {
			return nil, false
		}
		keyEnd := int(end) - len(value)
		index[text[keyEnd-len(key):keyEnd]] = i
	}
	return index, len(index) == entries.len()
}
