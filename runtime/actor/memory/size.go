package memory

import (
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// These are about the bytes that the parts of a generated message take besides their encoding.
const (
	// messageSize is for an empty message, to which each of its declared fields adds fieldSize.
	messageSize, fieldSize = 48, 16
	// numberSize and sliceSize are for the elements of lists. A pointer counts as a number.
	numberSize, sliceSize = 8, 24
	// tableSize is for a map that is not empty, and entrySize for each of its entries.
	tableSize, entrySize = 256, 64
)

// SizeOf estimates the bytes of a decoded message, which may be nil. One with many small parts takes many times the size of its encoding.
func SizeOf(m proto.Message) int {
	if m == nil {
		return 0
	}
	return proto.Size(m) + structureOf(m.ProtoReflect())
}

// structureOf is SizeOf without the encoding.
func structureOf(m protoreflect.Message) int {
	fields := m.Descriptor().Fields()
	size := messageSize + fields.Len()*fieldSize
	for i := range fields.Len() {
		f := fields.Get(i)
		hasParts := f.IsList() || f.Message() != nil
		switch {
		case !hasParts || !m.Has(f):
		case f.IsList():
			size += structureOfList(f, m.Get(f).List())
		case f.IsMap():
			size += structureOfMap(f, m.Get(f).Map())
		default:
			size += structureOf(m.Get(f).Message())
		}
	}
	return size
}

func structureOfList(f protoreflect.FieldDescriptor, list protoreflect.List) int {
	if f.Kind() == protoreflect.StringKind || f.Kind() == protoreflect.BytesKind {
		return list.Len() * sliceSize
	}

	size := list.Len() * numberSize
	if f.Message() != nil {
		for i := range list.Len() {
			size += structureOf(list.Get(i).Message())
		}
	}
	return size
}

func structureOfMap(f protoreflect.FieldDescriptor, entries protoreflect.Map) int {
	size := tableSize + entries.Len()*entrySize
	if f.MapValue().Message() != nil {
		for _, value := range entries.Range {
			size += structureOf(value.Message())
		}
	}
	return size
}
