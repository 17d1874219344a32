package input

import (
	"bytes"
	"context"
	"errors"
	"io"

	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/dynamicpb"

	"github.com/cajun-go/cajun/internal/budget"
)

// UnmarshalJSON adds the memory of a decoded message to a charge, and decodes it. Pass an error to Refusal.
func UnmarshalJSON(charge *budget.Charge, o protojson.UnmarshalOptions, data []byte, to proto.Message) error {
	if len(data) == 0 {
		return errors.New("zero-length payload is not a valid JSON object")
	}
	m := newMeter(charge, o.Resolver, data, to)
	if err := m.json(data, to.ProtoReflect().Descriptor(), 0); err != nil {
		return err
	}
	if err := charge.Add(m.sum); err != nil {
		return err
	}
	return o.Unmarshal(data, to)
}

// UnmarshalBinary is UnmarshalJSON for the binary form of the type d. The message to has that type, or keeps the bytes as unknown fields
// for a node that will decode them. types may be nil.
func UnmarshalBinary(charge *budget.Charge, types Types, data []byte, d protoreflect.MessageDescriptor, to proto.Message) error {
	m := newMeter(charge, types, data, to)
	if err := m.binary(data, d, 0); err != nil {
		return err
	}
	if err := charge.Add(m.sum); err != nil {
		return err
	}
	return proto.Unmarshal(data, to)
}

// envelopeLevels is how many levels of JSON a protocol may put around a message.
const envelopeLevels = 8

// MaxJSONDepth is the most levels of JSON that a request and its envelope need. A message in a list or a map takes two.
const MaxJSONDepth = 2*MaxDepth + envelopeLevels

// ChargeJSON adds to a charge what JSON of any shape takes when it is decoded into Go's maps and slices.
func ChargeJSON(charge *budget.Charge, data []byte) error {
	m := newMeter(charge, nil, data, nil)
	err := m.walkJSON(data, func(w *jsonWalk) error { return w.untyped(MaxDepth - MaxJSONDepth) })
	if err != nil {
		return err
	}
	return charge.Add(m.sum)
}

func newMeter(charge *budget.Charge, types Types, data []byte, to proto.Message) *meter {
	m := &meter{prices: generatedPrices(), types: types, sum: copies * int64(len(data)), most: charge.Most()}
	if _, isDynamic := to.(*dynamicpb.Message); isDynamic {
		m.prices = dynamicPrices()
	}
	if types == nil {
		m.types = protoregistry.GlobalTypes
	}
	return m
}

// JSONCodec is Connect's codec, which charges the Request in its context.
type JSONCodec struct{ *connectproto.JSONCodec }

// NewJSONCodec returns a codec that knows the types of this program.
func NewJSONCodec() JSONCodec { return JSONCodec{connectproto.NewJSONCodec()} }

// UnmarshalRead implements connect.Codec.
func (c JSONCodec) UnmarshalRead(ctx context.Context, from io.Reader, to any) error {
	data, m, err := operands(from, to)
	if err != nil {
		return err
	}
	return UnmarshalJSON(ChargeOf(ctx), c.UnmarshalOptions, data, m)
}

// BinaryCodec is Connect's codec, which charges the Request in its context.
type BinaryCodec struct {
	*connectproto.BinaryCodec
	types Types
}

// NewBinaryCodec returns a codec that measures with these types. They may be nil, and must not wait for other nodes.
func NewBinaryCodec(types Types) BinaryCodec {
	return BinaryCodec{connectproto.NewBinaryCodec(), types}
}

// UnmarshalRead implements connect.Codec.
func (c BinaryCodec) UnmarshalRead(ctx context.Context, from io.Reader, to any) error {
	data, m, err := operands(from, to)
	if err != nil {
		return err
	}
	d := m.ProtoReflect().Descriptor()
	if r := RequestOf(ctx); r != nil && r.Type != nil {
		d = r.Type
	}
	return UnmarshalBinary(ChargeOf(ctx), c.types, data, d, m)
}

// operands returns the bytes and the message that a codec has got. Connect has read the bytes already.
func operands(from io.Reader, to any) (data []byte, m proto.Message, err error) {
	m, ok := to.(proto.Message)
	if !ok {
		return nil, nil, connectproto.ErrNotProtoMessage
	}
	if buffer, ok := from.(*bytes.Buffer); ok {
		return buffer.Next(buffer.Len()), m, nil
	}
	data, err = io.ReadAll(from)
	return data, m, err
}
