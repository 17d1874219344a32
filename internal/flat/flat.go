// Package flat measures, copies, encodes and decodes small messages at a fraction of the cost of package proto, with the same results. A
// copy is what another node would decode.
//
// Package proto spends several hundred instructions on a message before it reads the first field, and each Size writes to the message.
// That is most of the work for the usual request, which is flat: it has only numbers, strings and bytes without presence. A Codec reads
// these fields from the generated struct. It leaves every other message to package proto.
package flat

import (
	"sync"
	"unicode/utf8"
	"unsafe"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
)

// A Codec is fast for the flat messages of one type, and correct for all messages. A nil Codec is fast for none.
// It is safe for concurrent use.
type Codec struct {
	typeOf func() protoreflect.MessageType
	once   sync.Once
	layout layout
	traits traits
}

// NewCodec returns the Codec for a type. It calls typeOf at its first use, so it can run during the initialization of packages.
func NewCodec(typeOf func() protoreflect.MessageType) *Codec { return &Codec{typeOf: typeOf} }

func (c *Codec) prepare() {
	typ := c.typeOf()
	c.layout = layoutOf(typ)
	c.traits = traitsOf(typ)
}

// open returns the layout of a flat message, and the address of its struct. The address is nil for other messages.
func (c *Codec) open(m proto.Message) (*layout, unsafe.Pointer) {
	if c == nil {
		return nil, nil
	}
	c.once.Do(c.prepare)

	l := &c.layout
	w := wordsOf(&m)
	if w.methods != l.methods || w.address == nil || l.hasOthers(w.address) {
		return nil, nil
	}
	return l, w.address
}

// Size is proto.Size, but it may leave the cached size of the message as it is.
func (c *Codec) Size(m proto.Message) int {
	l, p := c.open(m)
	if p == nil {
		return proto.Size(m)
	}

	size := 0
	for i := range l.fields {
		f := &l.fields[i]
		switch v := f.load(p); {
		case v == 0:
		case f.wire == protowire.VarintType:
			size += f.tagSize + protowire.SizeVarint(v)
		case f.wire == protowire.BytesType:
			size += f.tagSize + protowire.SizeVarint(v) + int(v)
		case f.wire == protowire.Fixed32Type:
			size += f.tagSize + protowire.SizeFixed32()
		default:
			size += f.tagSize + protowire.SizeFixed64()
		}
	}
	return size
}

// Append is options.MarshalAppend. The encoding of a flat message does not depend on the options.
func (c *Codec) Append(options proto.MarshalOptions, to []byte, m proto.Message) ([]byte, error) {
	l, p := c.open(m)
	if p == nil {
		return options.MarshalAppend(to, m)
	}

	b := to
	for i := range l.fields {
		f := &l.fields[i]
		v := f.load(p)
		if v == 0 {
			continue
		}

		b = protowire.AppendVarint(b, f.tag)
		switch f.form {
		case formString:
			text := *at[string](p, f)
			if !utf8.ValidString(text) {
				return options.MarshalAppend(to, m) // it knows whether that is an error
			}
			b = protowire.AppendString(b, text)
		case formBytes:
			b = protowire.AppendBytes(b, *at[[]byte](p, f))
		default:
			b = f.appendNumber(b, v)
		}
	}
	return b, nil
}

// Decode is proto.Unmarshal into a new message of a type.
func (c *Codec) Decode(typ protoreflect.MessageType, b []byte) (proto.Message, error) {
	if c != nil {
		c.once.Do(c.prepare)
	}
	intoMessage := proto.UnmarshalOptions{Merge: true}
	if c == nil || c.layout.typ != typ {
		m := typ.New().Interface()
		return m, intoMessage.Unmarshal(b, m)
	}

	// Encoders write the fields in the order of their numbers. Package proto takes over at the first other field, or at an error.
	l := &c.layout
	m, p := l.newMessage()
	for i := range l.fields {
		b = b[l.fields[i].consume(p, b):]
	}
	if len(b) == 0 {
		return m, nil
	}
	return m, intoMessage.Unmarshal(b, m)
}
