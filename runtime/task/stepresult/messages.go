package stepresult

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"reflect"
	"slices"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
)

// The bytes of a message do not name its type, and another message with the same wire types reads them without an error. So a step
// stores the message types of its result beside the bytes.

// maxMessages bounds the messages that are stored for a result, and maxParts the parts of its Go type that are searched for them.
// The outermost ones come first.
const maxMessages, maxParts = 32, 10_000

// Messages are the message types in the Go type of a result. They are never changed.
type Messages struct {
	stored []*statev1.ResultMessage
	// byPath has the descriptors by ResultMessage.path.
	byPath map[uint32]protoreflect.MessageDescriptor
}

// A part is a type within the Go type of a result.
type part struct {
	of    reflect.Type
	path  string
	outer *part
}

// MessagesIn returns the message types in a Go type. It leaves out those in interfaces and dynamic messages, whose names are in the bytes.
func MessagesIn(t reflect.Type) *Messages {
	m := &Messages{byPath: make(map[uint32]protoreflect.MessageDescriptor)}
	var s structs
	parts := []*part{{of: t}}
	for i := 0; i < len(parts) && len(m.stored) < maxMessages; i++ {
		p := parts[i]
		switch {
		case isGenerated(reflect.PointerTo(p.of)):
			m.add(p.path, messageOf(reflect.New(p.of).Elem()).ProtoReflect().Descriptor())
		case len(parts) < maxParts && !isMessage(p.of) && !p.isRecursive():
			parts = append(parts, s.partsIn(p)...)
		}
	}
	return m
}

// isRecursive reports whether a part is within another one of its type.
func (p *part) isRecursive() bool {
	for outer := p.outer; outer != nil; outer = outer.outer {
		if outer.of == p.of {
			return true
		}
	}
	return false
}

// partsIn returns the parts directly within one. Their paths have what the encoding has: no pointers, and keys in any case.
func (s *structs) partsIn(p *part) (inner []*part) {
	switch p.of.Kind() {
	case reflect.Pointer:
		return []*part{{p.of.Elem(), p.path, p}}
	case reflect.Slice, reflect.Array, reflect.Map:
		return []*part{{p.of.Elem(), p.path + "[]", p}}
	case reflect.Struct:
		for _, f := range s.fields(p.of) {
			if !f.dropped {
				inner = append(inner, &part{p.of.Field(f.index).Type, p.path + "." + strings.ToLower(f.key), p})
			}
		}
	}
	return inner
}

func (m *Messages) add(path string, d protoreflect.MessageDescriptor) {
	hash := crc32.ChecksumIEEE([]byte(path))
	if m.byPath[hash] != nil { // two keys differ only in their case
		return
	}

	var last uint32
	for i := range d.Fields().Len() {
		last = max(last, uint32(d.Fields().Get(i).Number()))
	}
	m.byPath[hash] = d
	m.stored = append(m.stored, &statev1.ResultMessage{Path: hash, Name: string(d.FullName()), LastField: last, Fields: hashOfFields(d, last)})
}

// Stored returns what a step stores with its result. The caller must not modify it.
func (m *Messages) Stored() []*statev1.ResultMessage { return slices.Clip(m.stored) }

// FindOther returns the full names of a stored message and of another one that would read it. They are empty if there is none.
func (m *Messages) FindOther(stored []*statev1.ResultMessage) (was, now string) {
	for _, s := range stored {
		d := m.byPath[s.GetPath()]
		if d != nil && !isSameMessage(s, d) {
			return s.GetName(), string(d.FullName())
		}
	}
	return "", ""
}

// isSameMessage reports whether d is a stored message, perhaps after a move to another proto package or a rename. Under a new name,
// it must still have all its fields.
func isSameMessage(stored *statev1.ResultMessage, d protoreflect.MessageDescriptor) bool {
	name := protoreflect.FullName(stored.GetName())
	if name == d.FullName() {
		return true
	}
	if hashOfFields(d, stored.GetLastField()) != stored.GetFields() {
		return false
	}

	isMoved := name.Name() == d.Name()
	isRenamed := descriptorOf(string(name)) == nil // otherwise they are two messages, such as Duration and Timestamp
	return isMoved || isRenamed
}

// hashOfFields returns a hash of the numbers, names and types of the fields up to a number. It is stored, so it must never change.
func hashOfFields(d protoreflect.MessageDescriptor, last uint32) uint32 {
	var fields []protoreflect.FieldDescriptor
	for i := range d.Fields().Len() {
		f := d.Fields().Get(i)
		if uint32(f.Number()) <= last {
			fields = append(fields, f)
		}
	}
	slices.SortFunc(fields, func(a, b protoreflect.FieldDescriptor) int { return cmp.Compare(a.Number(), b.Number()) })

	var text []byte
	for _, f := range fields {
		text = fmt.Appendf(text, "%d %s %d %t %t;", f.Number(), f.Name(), f.Kind(), f.IsList(), f.IsMap())
	}
	return crc32.ChecksumIEEE(text)
}
