package input

import (
	"errors"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/types/known/emptypb"
)

var (
	errWireFormat = errors.New("cannot parse invalid wire-format data")
	// errSplitAny is for a field whose occurrences protobuf would merge into a message that nobody has measured.
	errSplitAny = errors.New("a field occurs twice, and has only a part of a google.protobuf.Any the second time: encode the message in one piece")
)

// These are the fields of google.protobuf.Any.
const (
	anyURL   = 1
	anyValue = 2
)

// binary measures a message in protobuf's binary form.
func (m *meter) binary(b []byte, d protoreflect.MessageDescriptor, depth int) error {
	_, err := m.binaryFields(b, d, 0, depth)
	return err
}

// binaryFields measures a message, or a group with this number. It returns the bytes behind the group.
func (m *meter) binaryFields(b []byte, d protoreflect.MessageDescriptor, group protowire.Number, depth int) (rest []byte, err error) {
	depth, err = m.enter(d, depth)
	if err != nil {
		return nil, err
	}

	var f protoreflect.FieldDescriptor
	var previous protowire.Number
	var url, packed []byte
	isAny := d.FullName() == anyName
	messages := make([]protowire.Number, 0, 8) // the singular ones so far
	for len(b) > 0 {
		number, wireType, n := protowire.ConsumeTag(b)
		if n < 0 {
			return nil, errWireFormat
		}
		b = b[n:]
		if wireType == protowire.EndGroupType && number == group {
			return b, nil
		}

		if number != previous {
			f = m.fieldByNumber(d, number)
			previous = number
			if f != nil && f.IsMap() {
				m.sum += m.table
			}
		}
		halfAnys := m.halfAnys
		var value []byte
		value, b, err = m.binaryValue(b, f, number, wireType, depth)
		if err != nil {
			return nil, err
		}

		if f != nil && f.Message() != nil && f.Cardinality() != protoreflect.Repeated {
			if !slices.Contains(messages, number) {
				messages = append(messages, number)
			} else if m.halfAnys > halfAnys {
				return nil, errSplitAny
			}
		}

		isPart := isAny && wireType == protowire.BytesType
		if isPart && number == anyURL {
			url = value
		} else if isPart && number == anyValue {
			packed = value
		}
	}

	if group != 0 {
		return nil, errWireFormat
	}
	if (len(url) == 0) != (len(packed) == 0) {
		m.halfAnys++
	}
	if len(url) > 0 {
		return nil, m.binaryAny(string(url), packed, depth)
	}
	return nil, nil
}

// binaryValue measures the value behind a tag. f is nil if the field is unknown. It returns the value if that has a length.
func (m *meter) binaryValue(b []byte, f protoreflect.FieldDescriptor, number protowire.Number, wireType protowire.Type, depth int) (
	value, rest []byte, err error) {
	if f != nil {
		m.sum += m.priceOf(f)
	}

	switch wireType {
	case protowire.StartGroupType:
		rest, err = m.binaryFields(b, groupOf(f), number, depth)
		return nil, rest, err
	case protowire.BytesType:
		value, n := protowire.ConsumeBytes(b)
		if n < 0 {
			return nil, nil, errWireFormat
		}
		return value, b[n:], m.binaryContent(value, f, depth)
	}

	n := protowire.ConsumeFieldValue(number, wireType, b)
	if n < 0 {
		return nil, nil, errWireFormat
	}
	return nil, b[n:], m.add(0)
}

// binaryContent measures what is in a value with a length: a message, or a packed list.
func (m *meter) binaryContent(value []byte, f protoreflect.FieldDescriptor, depth int) error {
	if f == nil {
		return nil
	}
	if f.Kind() == protoreflect.MessageKind {
		return m.binary(value, f.Message(), depth)
	}
	if !f.IsList() {
		return m.add(0)
	}

	elements := 0
	switch f.Kind() {
	case protoreflect.StringKind, protoreflect.BytesKind, protoreflect.GroupKind:
	case protoreflect.Fixed32Kind, protoreflect.Sfixed32Kind, protoreflect.FloatKind:
		elements = len(value) / 4
	case protoreflect.Fixed64Kind, protoreflect.Sfixed64Kind, protoreflect.DoubleKind:
		elements = len(value) / 8
	default:
		for _, c := range value {
			if c < 0x80 { // the last byte of a varint
				elements++
			}
		}
	}
	return m.add(int64(elements) * m.number)
}

// binaryAny measures the message in a google.protobuf.Any, because handlers and tools unpack it. Like protobuf, it accepts any bytes.
func (m *meter) binaryAny(url string, packed []byte, depth int) error {
	t, err := m.types.FindMessageByURL(url)
	if err != nil {
		return nil
	}
	err = m.binary(packed, t.Descriptor(), depth)
	if errors.Is(err, errWireFormat) {
		return nil
	}
	return err
}

// fieldByNumber returns a field or an extension, or nil.
func (m *meter) fieldByNumber(d protoreflect.MessageDescriptor, number protowire.Number) protoreflect.FieldDescriptor {
	if f := d.Fields().ByNumber(number); f != nil || !d.ExtensionRanges().Has(number) {
		return f
	}
	x, err := m.types.FindExtensionByNumber(d.FullName(), number)
	if err != nil {
		return nil
	}
	m.sum += m.table // a message keeps its extensions in a map
	return x.TypeDescriptor()
}

// groupOf returns the type of a group. An unknown one has only unknown fields.
func groupOf(f protoreflect.FieldDescriptor) protoreflect.MessageDescriptor {
	if f == nil || f.Kind() != protoreflect.GroupKind {
		return (*emptypb.Empty)(nil).ProtoReflect().Descriptor()
	}
	return f.Message()
}
