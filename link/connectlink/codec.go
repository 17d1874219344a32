package connectlink

import (
	"bytes"
	"context"
	"fmt"
	"io"

	"connectrpc.com/connect/v2"
)

// codec passes encoded batches to and from Connect without parsing them. It has the name of the protobuf codec, so the
// wire format is plain Connect. Messages to send are []byte. Messages to receive are *firstBatch, which copies the
// batch, or *inbound, which reads the batch in place.
type codec struct{}

func (codec) Name() string { return connect.CodecNameProto }

func (codec) MarshalWrite(_ context.Context, dst io.Writer, msg any) error {
	batch, ok := msg.([]byte)
	if !ok {
		return fmt.Errorf("connectlink: cannot send a %T", msg)
	}
	_, err := dst.Write(batch)
	return err
}

func (codec) UnmarshalRead(_ context.Context, src io.Reader, msg any) error {
	var batch []byte
	if buffer, ok := src.(*bytes.Buffer); ok {
		batch = buffer.Bytes()
	} else {
		var err error
		batch, err = io.ReadAll(src)
		if err != nil {
			return err
		}
	}
	switch msg := msg.(type) {
	case *firstBatch:
		*msg = bytes.Clone(batch)
		return nil
	case *inbound:
		return msg.read(batch)
	}
	return fmt.Errorf("connectlink: cannot receive a %T", msg)
}
