package gateway

import (
	"bytes"
	"context"
	"errors"
	"hash/maphash"
	"io"
	"sync"
	"weak"

	"connectrpc.com/connect/v2"
	"connectrpc.com/connect/v2/connectproto"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"github.com/cajun-go/cajun/runtime/call/stream"
)

// This file converts an event to JSON, and compresses it, once for all streams of a gateway.
//
// Streams share a form only if their events are equal byte for byte, after all interceptors. So no reader gets what was meant for another.

// formSlots is far above the number of events by which the readers of a topic are apart, so that these rarely replace each other.
const formSlots = 4096

// eventForms has the forms of recent events. Its pointers are weak, so it keeps no memory besides that of the streams that are sending an
// event. A reader that comes after the next garbage collection makes the form again.
type eventForms struct {
	seed maphash.Seed

	mu    sync.Mutex
	slots [formSlots]weak.Pointer[eventForm]
}

func newEventForms() *eventForms { return &eventForms{seed: maphash.MakeSeed()} }

// eventForm is the result of one conversion of an event.
type eventForm struct {
	// conversion is comparable. It stands for all besides the source on which the result depends.
	conversion any
	source     []byte

	// done is closed when result and err are set.
	done   chan struct{}
	result []byte
	err    error
}

// errNoForm is what the other readers get if a conversion panics.
var errNoForm = errors.New("the event could not be converted")

// write writes the form of a source, which nobody may change afterwards. It calls convert unless the form is known.
func (fs *eventForms) write(to io.Writer, conversion any, source []byte, convert func(io.Writer) error) error {
	form, isNew := fs.find(conversion, source)
	if isNew {
		form.fill(convert)
	}

	<-form.done // a conversion waits for no client
	if form.err != nil {
		return form.err
	}
	_, err := to.Write(form.result)
	return err
}

// find returns the form of a source. The caller has to fill a new one.
func (fs *eventForms) find(conversion any, source []byte) (form *eventForm, isNew bool) {
	slot := (maphash.Bytes(fs.seed, source) ^ maphash.Comparable(fs.seed, conversion)) % formSlots

	fs.mu.Lock()
	defer fs.mu.Unlock()
	form = fs.slots[slot].Value()
	if form != nil && form.conversion == conversion && bytes.Equal(form.source, source) {
		return form, false
	}

	form = &eventForm{conversion: conversion, source: source, done: make(chan struct{}), err: errNoForm}
	fs.slots[slot] = weak.Make(form)
	return form, true
}

func (f *eventForm) fill(convert func(io.Writer) error) {
	defer close(f.done)

	var result bytes.Buffer
	f.err = convert(&result)
	f.result = result.Bytes()
}

// eventJSON is the JSON codec of a kind's streams.
type eventJSON struct {
	kindJSON
	forms *eventForms
}

// jsonConversion is the conversion of a type of message by a codec.
type jsonConversion struct {
	codec   *eventJSON
	message protoreflect.MessageDescriptor
}

// MarshalWrite implements connect.Codec, with one write. m is a stream.Encoded, or a message that has passed interceptors.
func (c *eventJSON) MarshalWrite(ctx context.Context, to io.Writer, m any) error {
	plain := c.JSONCodec // tools get no streams
	if event, ok := m.(stream.Encoded); ok {
		return c.forms.write(to, jsonConversion{c, event.Type.Descriptor()}, event.Bytes, func(to io.Writer) error {
			decoded, fail := event.Decode()
			if fail != nil {
				return fail.Err()
			}
			return plain.MarshalWrite(ctx, to, decoded)
		})
	}

	message, ok := m.(proto.Message)
	if !ok {
		return connectproto.ErrNotProtoMessage
	}
	encoded, err := stream.Encode(message)
	if err != nil {
		return err
	}
	return c.forms.write(to, jsonConversion{c, message.ProtoReflect().Descriptor()}, encoded, func(to io.Writer) error {
		return plain.MarshalWrite(ctx, to, message)
	})
}

// eventBinary is the binary codec of a kind's streams.
type eventBinary struct{ connect.Codec }

// MarshalWrite implements connect.Codec. m is a stream.Encoded, or a message that has passed interceptors.
func (eventBinary) MarshalWrite(_ context.Context, to io.Writer, m any) (err error) {
	var encoded []byte
	switch m := m.(type) {
	case stream.Encoded:
		encoded = m.Bytes
	case proto.Message:
		encoded, err = stream.Encode(m)
	default:
		err = connectproto.ErrNotProtoMessage
	}

	if err == nil {
		_, err = to.Write(encoded)
	}
	return err
}

// eventCompressor is the compressor of streams.
type eventCompressor struct {
	connect.Compressor
	forms *eventForms
}

// Compress implements connect.Compressor.
func (c *eventCompressor) Compress(to io.Writer) (io.WriteCloser, error) {
	return &eventCompression{compressor: c, to: to}, nil
}

// eventCompression collects one message, and writes it in compressed form when it is closed.
type eventCompression struct {
	bytes.Buffer
	compressor *eventCompressor
	to         io.Writer
}

// Close implements io.Closer.
func (c *eventCompression) Close() error {
	return c.compressor.forms.write(c.to, c.compressor, c.Bytes(), func(to io.Writer) error {
		w, err := c.compressor.Compressor.Compress(to)
		if err != nil {
			return err
		}
		_, err = w.Write(c.Bytes())
		return errors.Join(err, w.Close())
	})
}
