package dispatch

import (
	"context"
	"iter"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
)

// Open calls a method of an actor that replies with a stream, and returns the events.
//
//go:noinline
func (p Pid) Open(ctx context.Context, m *rpc.Method, req proto.Message) (iter.Seq2[proto.Message, error], error) {
	r, err := openStream(ctx, p, m, req)
	if err != nil {
		return nil, err
	}
	return r.Read, nil
}

// OpenEncoded is Open for a caller that passes the events on.
func (p Pid) OpenEncoded(ctx context.Context, m *rpc.Method, req proto.Message) (iter.Seq2[stream.Encoded, error], error) {
	r, err := openStream(ctx, p, m, req)
	if err != nil {
		return nil, err
	}
	return r.ReadEncoded, nil
}

// openStream calls a method that replies with a stream, and returns its reader.
func openStream(ctx context.Context, p Pid, spec *rpc.Method, req proto.Message) (*stream.Reader, error) {
	o := new(outgoing)
	d, err := o.describe(ctx, p, spec, req)
	if err != nil {
		return nil, err
	}
	o.openCtx = ctx
	if _, err := d.call(ctx, o); err != nil {
		if o.events != nil { // an interceptor has returned an error although the stream is open
			o.events.Close()
		}
		return nil, err
	}
	return o.events, nil
}

// sendOpening is send for a call that opens a stream.
func (d *Dispatcher) sendOpening(ctx context.Context, o *outgoing) *rpc.Failure {
	if o.events != nil {
		o.events.Close() // an interceptor repeats the call
	}
	o.events = stream.NewReader(o.openCtx, d.Context, o.Method)
	fail := d.callWithRetries(ctx, o)
	if fail == nil && !o.events.IsOpen() {
		fail = rpc.Refuse(connect.CodeUnimplemented,
			"the actor's node returned one reply to %s instead of a stream: it runs another version of the service", o.Method.Path())
		fail.Outcome = guarantee.MaybeExecuted
	}
	return fail
}
