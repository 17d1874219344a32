// Package digest tells whether two requests were equal, even if other encoders and other versions of their proto files have handled them.
//
// Protobuf has no canonical encoding. A node cannot make one either, because in a field that it does not know, it cannot tell a map from a list,
// or a message from a string. So a digest has up to three parts:
//
//   - The content is a hash of the encoded fields at all depths, without their order and without default values. It needs no declarations, so
//     equal requests have the same content on all nodes.
//   - The declarations are a hash of the message types that the request may contain, as this node declares them.
//   - The value is a hash of all fields that these types declare. It includes the order of lists, and the presence of optional fields.
//
// Values are compared only if the declarations are the same. So equal requests always match. Other requests match only if they differ in no
// more than order and defaults, and only where the two nodes have not both known that. A text that is also an encoded message counts as one.
//
// Digests are stored, so their calculation must never change.
package digest

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"

	"github.com/cespare/xxhash/v2"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// The ends of the three parts in a digest.
const (
	contentEnd      = 8
	declarationsEnd = 12
	valueEnd        = 20
)

// Content returns a digest with only the first part, which costs little.
func Content(encoded []byte) []byte {
	return binary.BigEndian.AppendUint64(make([]byte, 0, contentEnd), contentOf(encoded, 0))
}

// Whole returns a digest with all parts. encoded is the encoding of m.
func Whole(m proto.Message, encoded []byte) ([]byte, error) {
	if m == nil || !m.ProtoReflect().IsValid() {
		return Content(nil), nil
	}

	n := newNormalizer(m)
	n.dropsUnknown = true
	known, err := n.encode(m)
	if err != nil {
		return nil, err
	}

	var declarations uint64
	for _, t := range n.types {
		declarations += declarationOf(t)
	}
	value := sha256.Sum256(known)

	d := binary.BigEndian.AppendUint64(make([]byte, 0, valueEnd), contentOf(encoded, 0))
	d = binary.BigEndian.AppendUint32(d, uint32(declarations))
	return append(d, value[:valueEnd-declarationsEnd]...), nil
}

// Qualify changes d so that it matches only digests with the same qualifier.
func Qualify(d []byte, qualifier string) {
	content := binary.BigEndian.Uint64(d)
	binary.BigEndian.PutUint64(d, mix(content, xxhash.Sum64String(qualifier)))
}

// Match reports whether two digests are of equal requests. An empty digest matches none.
func Match(a, b []byte) bool {
	if len(a) < contentEnd || len(b) < contentEnd {
		return false
	}
	areWhole := len(a) == valueEnd && len(b) == valueEnd
	if areWhole && bytes.Equal(a[contentEnd:declarationsEnd], b[contentEnd:declarationsEnd]) {
		return bytes.Equal(a, b)
	}
	return bytes.Equal(a[:contentEnd], b[:contentEnd])
}

// contentOf returns the sum of the hashes of the fields in b. If b is no sequence of fields, it returns the hash of the bytes.
func contentOf(b []byte, depth int) uint64 {
	if depth > protowire.DefaultRecursionLimit || !isFields(b) {
		return xxhash.Sum64(b)
	}

	var sum, position uint64
	var previous protowire.Number
	for len(b) > 0 {
		f, n := nextField(b)
		b = b[n:]

		// Repeated numbers are a list, and keep their order. Repeated bytes may be a map.
		position++
		if f.number != previous || !f.isNumber() {
			position = 0
		}
		previous = f.number

		value := f.scalar
		if len(f.bytes) > 0 {
			value = contentOf(f.bytes, depth+1)
		}
		if value != 0 {
			sum += mix(position<<32|uint64(f.number), value)
		}
	}
	return sum
}

// isFields reports whether b is a sequence of encoded fields. It does not look into them, so contentOf takes linear time.
func isFields(b []byte) bool {
	var groups []protowire.Number
	for len(b) > 0 {
		f, n := nextField(b)
		if n < 0 {
			return false
		}
		b = b[n:]

		switch f.wireType {
		case protowire.StartGroupType:
			groups = append(groups, f.number)
		case protowire.EndGroupType:
			if len(groups) == 0 || groups[len(groups)-1] != f.number {
				return false
			}
			groups = groups[:len(groups)-1]
		}
	}
	return len(groups) == 0
}

// field is an encoded field. The two tags around a group count as fields, and the first one has the value 1.
type field struct {
	number   protowire.Number
	wireType protowire.Type
	scalar   uint64
	bytes    []byte
}

func (f field) isNumber() bool {
	return f.wireType == protowire.VarintType || f.wireType == protowire.Fixed32Type || f.wireType == protowire.Fixed64Type
}

// nextField returns the first field of b and its size, which is negative if b does not begin with a field.
func nextField(b []byte) (f field, size int) {
	number, wireType, tagSize := protowire.ConsumeTag(b)
	if tagSize < 0 {
		return f, tagSize
	}

	f.number = number
	f.wireType = wireType
	b = b[tagSize:]
	switch wireType {
	case protowire.VarintType:
		f.scalar, size = protowire.ConsumeVarint(b)
	case protowire.Fixed64Type:
		f.scalar, size = protowire.ConsumeFixed64(b)
	case protowire.Fixed32Type:
		var v uint32
		v, size = protowire.ConsumeFixed32(b)
		f.scalar = uint64(v)
	case protowire.BytesType:
		f.bytes, size = protowire.ConsumeBytes(b)
	case protowire.StartGroupType:
		f.scalar = 1
	case protowire.EndGroupType:
	default:
		size = -1
	}
	if size < 0 {
		return f, size
	}
	return f, tagSize + size
}

// declarationOf returns a hash of all that decides how a node encodes the fields of a message again.
func declarationOf(t protoreflect.MessageDescriptor) uint64 {
	var sum uint64
	fields := t.Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		form := uint64(f.Kind())
		for _, has := range [...]bool{f.IsList(), f.IsMap(), f.IsPacked(), f.HasPresence()} {
			form <<= 1
			if has {
				form++
			}
		}
		if oneof := f.ContainingOneof(); oneof != nil {
			form = mix(form, uint64(oneof.Index()))
		}
		sum += mix(uint64(f.Number()), form)
	}
	return mix(xxhash.Sum64String(string(t.FullName())), sum)
}

func mix(a, b uint64) uint64 {
	var pair [16]byte
	binary.LittleEndian.PutUint64(pair[:8], a)
	binary.LittleEndian.PutUint64(pair[8:], b)
	return xxhash.Sum64(pair[:])
}
