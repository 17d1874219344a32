package index

import (
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"

	"github.com/cajun-go/cajun/state"
)

// Entries returns a function that computes the entries of an actor in the indexes with these names, from its key and its encoded state.
func Entries(names ...string) (func(key string, encoded []byte) []state.IndexEntry, error) {
	if len(names) > MaxIndexes {
		return nil, fmt.Errorf("there are %d indexes: at most %d are possible", len(names), MaxIndexes)
	}
	var fields fields
	indexes := make([][]column, len(names))
	positions := make([][]int, len(names)) // of the values of each index
	for i, name := range names {
		columns, err := parseColumns(name)
		if err != nil {
			return nil, err
		}
		if slices.Contains(names[:i], name) {
			return nil, fmt.Errorf("%q appears twice: %w", name, errName)
		}
		indexes[i] = columns
		for _, c := range columns {
			positions[i] = append(positions[i], fields.add(c))
		}
	}
	return func(key string, encoded []byte) []state.IndexEntry {
		values := make([]value, fields.count)
		fields.read(encoded, values)
		entries := make([]state.IndexEntry, 0, len(names)+1)
		var buffer [state.MaxValueBytes]byte
		for i, columns := range indexes {
			e := state.IndexEntry{Index: names[i]}
			entry := buffer[:0]
			if e.IsUnique() && !hasValue(columns, positions[i], values) {
				continue
			}
			for j := range columns {
				if at := positions[i][j]; at == noPosition {
					entry = columns[j].append(entry, value{present: true, text: []byte(state.HomeOf(key))})
				} else {
					entry = columns[j].append(entry, values[at])
				}
			}
			e.Value = string(entry)
			entries = append(entries, e)
		}
		return entries
	}, nil
}

// hasValue reports whether an actor has a value in a unique index. It has none if a field is empty, as with null in SQL. Fields with
// zeroMark count as empty only if all fields are.
func hasValue(columns []column, positions []int, values []value) bool {
	zeros := 0
	fields := 0
	for i, at := range positions {
		if at == noPosition {
			continue
		}
		fields++
		if columns[i].isEmpty(values[at]) {
			zeros++
			if !columns[i].zeroCounts {
				return false
			}
		}
	}
	return zeros == 0 || zeros < fields
}

// noPosition is the position of the home, which is not in the state.
const noPosition = -1

// fields contains the fields to read from a state.
type fields struct {
	root  []field
	count int
}

// field is an indexed field, or a message that contains indexed fields.
type field struct {
	number protowire.Number
	encoding
	// position is the position of the field's value.
	position int
	inner    []field
}

// add adds a field if it is new, and returns the position of its value.
func (fs *fields) add(c column) int {
	list := &fs.root
	for i, number := range c.path {
		at := slices.IndexFunc(*list, func(f field) bool { return f.number == number })
		if at < 0 {
			at = len(*list)
			*list = append(*list, field{number: number})
		}
		f := &(*list)[at]
		if i < len(c.path)-1 {
			list = &f.inner
			continue
		}
		if f.encoding == "" {
			f.encoding = c.encoding
			f.position = fs.count
			fs.count++
		}
		return f.position
	}
	return noPosition
}

// read sets the values of the fields that an encoded state contains. It decodes nothing else, because a state can be
// large.
func (fs *fields) read(encoded []byte, values []value) { readMessage(fs.root, encoded, values) }

func readMessage(fields []field, encoded []byte, values []value) {
	for len(encoded) > 0 {
		number, wire, n := protowire.ConsumeTag(encoded)
		if n < 0 {
			return
		}
		size := protowire.ConsumeFieldValue(number, wire, encoded[n:])
		if size < 0 {
			return
		}
		for i := range fields {
			if fields[i].number == number {
				fields[i].read(wire, encoded[n:n+size], values)
			}
		}
		encoded = encoded[n+size:]
	}
}

func (f *field) read(wire protowire.Type, encoded []byte, values []value) {
	switch wire {
	case protowire.BytesType, protowire.StartGroupType:
		var content []byte
		if wire == protowire.BytesType {
			content, _ = protowire.ConsumeBytes(encoded)
		} else {
			content, _ = protowire.ConsumeGroup(f.number, encoded)
		}
		readMessage(f.inner, content, values)
		switch f.encoding {
		case text:
			values[f.position] = value{present: true, text: content}
		case moment:
			values[f.position].present = true
			readTime(content, &values[f.position])
		}
	case protowire.VarintType:
		bits, _ := protowire.ConsumeVarint(encoded)
		if f.encoding == zigzag {
			bits = uint64(protowire.DecodeZigZag(bits))
		}
		values[f.position] = value{present: true, bits: bits}
	case protowire.Fixed64Type:
		bits, _ := protowire.ConsumeFixed64(encoded)
		values[f.position] = value{present: true, bits: bits}
	case protowire.Fixed32Type:
		short, _ := protowire.ConsumeFixed32(encoded)
		bits := uint64(short)
		switch f.encoding {
		case fixedSigned:
			bits = uint64(int32(short))
		case float:
			bits = math.Float64bits(float64(math.Float32frombits(short)))
		}
		values[f.position] = value{present: true, bits: bits}
	}
}

// readTime reads the fields of a google.protobuf.Timestamp.
func readTime(encoded []byte, to *value) {
	parts := []value{{bits: to.bits}, {bits: uint64(to.nanos)}}
	readMessage([]field{{number: 1, encoding: signed}, {number: 2, encoding: signed, position: 1}}, encoded, parts)
	to.bits, to.nanos = parts[0].bits, int32(parts[1].bits)
}
