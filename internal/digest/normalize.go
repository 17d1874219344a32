package digest

import (
	"bytes"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
)

const (
	anyName protoreflect.FullName = "google.protobuf.Any"
	// The numbers of the fields of an Any.
	anyURL, anyValue = 1, 2
	// maxNestedAnys bounds how often the same bytes are decoded. A deeper Any counts as one of an unknown type.
	maxNestedAnys = 8
)

// Encode returns the deterministic encoding of m. Unlike that of package proto, it includes the messages in fields of the type Any, whose
// maps anypb.New encodes in random order.
func Encode(m proto.Message) ([]byte, error) {
	encoded, err := proto.MarshalOptions{Deterministic: true}.Marshal(m)
	mayHaveURL := bytes.IndexByte(encoded, '/') >= 0 // protobuf demands one in each Any
	if err != nil || !mayHaveURL {
		return encoded, err
	}

	n := newNormalizer(m)
	if n.types[anyName] == nil {
		return encoded, nil
	}
	return n.encode(m)
}

// normalizer removes from a message what an earlier encoder has decided.
type normalizer struct {
	// dropsUnknown is true if unknown fields and the values of unknown types are left out.
	dropsUnknown bool
	// types are those that the message may contain, including the ones in the Any messages that the normalizer has met.
	types map[protoreflect.FullName]protoreflect.MessageDescriptor
}

func newNormalizer(m proto.Message) *normalizer {
	n := &normalizer{types: make(map[protoreflect.FullName]protoreflect.MessageDescriptor)}
	n.addTypes(m.ProtoReflect().Descriptor())
	return n
}

// addTypes adds t and the types of its fields. t may be nil.
func (n *normalizer) addTypes(t protoreflect.MessageDescriptor) {
	if t == nil || n.types[t.FullName()] != nil {
		return
	}
	n.types[t.FullName()] = t
	fields := t.Fields()
	for i := range fields.Len() {
		n.addTypes(fields.Get(i).Message())
	}
}

// encode returns the deterministic encoding of a normalized copy of m.
func (n *normalizer) encode(m proto.Message) ([]byte, error) {
	m = proto.Clone(m)
	n.normalize(m.ProtoReflect(), 0)
	return proto.MarshalOptions{Deterministic: true}.Marshal(m)
}

// normalize changes m. anys is the number of Any messages around it.
func (n *normalizer) normalize(m protoreflect.Message, anys int) {
	if n.dropsUnknown {
		m.SetUnknown(nil)
	}
	if m.Descriptor().FullName() == anyName {
		n.normalizeAny(m, anys+1)
		return
	}

	for f, v := range m.Range {
		switch {
		case f.IsMap() && f.MapValue().Message() != nil:
			for _, element := range v.Map().Range {
				n.normalize(element.Message(), anys)
			}
		case f.IsMap() || f.Message() == nil:
		case f.IsList():
			for i := range v.List().Len() {
				n.normalize(v.List().Get(i).Message(), anys)
			}
		default:
			n.normalize(v.Message(), anys)
		}
	}
}

func (n *normalizer) normalizeAny(m protoreflect.Message, anys int) {
	fields := m.Descriptor().Fields()
	url := m.Get(fields.ByNumber(anyURL)).String()
	value := fields.ByNumber(anyValue)

	encoded, isKnown := n.encodeAgain(url, m.Get(value).Bytes(), anys)
	switch {
	case isKnown:
		m.Set(value, protoreflect.ValueOfBytes(encoded))
	case n.dropsUnknown:
		m.Clear(value)
	}
}

// encodeAgain returns the normalized value of an Any. isKnown is false if this program cannot decode it.
func (n *normalizer) encodeAgain(url string, value []byte, anys int) (encoded []byte, isKnown bool) {
	t, err := protoregistry.GlobalTypes.FindMessageByURL(url)
	if err != nil || anys > maxNestedAnys {
		return nil, false
	}
	inner := t.New()
	if err := proto.Unmarshal(value, inner.Interface()); err != nil {
		return nil, false
	}

	n.addTypes(t.Descriptor())
	n.normalize(inner, anys)
	encoded, err = proto.MarshalOptions{Deterministic: true}.Marshal(inner.Interface())
	return encoded, err == nil
}
