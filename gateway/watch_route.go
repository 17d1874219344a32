package gateway

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/schema"
)

// This file passes a watch through the interceptors and the authorizer, which see a call of the watched method.

// routeTimeout bounds one pass, and one decision for a stream, because other watches wait for them.
const routeTimeout = 10 * time.Second

// routeEnd takes the place of the call of the actor. ctx has the headers and the principal.
type routeEnd func(ctx context.Context, key string, req proto.Message, stream connect.ServerStream) error

// pass is one call along the route. It implements connect.ServerStream.
type pass struct {
	watch *watch
	ctx   context.Context
	end   routeEnd
	// charge is for the decoded request.
	charge *budget.Charge

	isReceived bool
	// isAccepted is true if the interceptors and the authorizer have let the call through. It is false only with an error.
	isAccepted bool
	reply      []byte
	hasReply   bool
	// err has the form for clients.
	err error
}

// pass makes a call along the route. It adds the decoded request to a charge.
func (w *watch) pass(ctx context.Context, charge *budget.Charge, end routeEnd) *pass {
	p := &pass{watch: w, end: end, charge: charge}
	s := w.stream
	in := &inbound{address: w.address, request: s.request, detour: extend.Detour{Via: ViaWatch}, pass: p, noCallStatus: s.config.noCallStatus,
		response: &response{transfer: &transfer{ResponseWriter: &recorded{header: make(http.Header)}}}}
	info := &connect.CallInfo{Spec: specOf(w.service, w.target.Descriptor()), PeerAddr: s.info.PeerAddr, Protocol: s.info.Protocol,
		Codec: connect.CodecNameJSON, TransportInfo: s.info.TransportInfo}
	if w.isBinary {
		info.Codec = connect.CodecNameProto
	}
	for name, values := range s.request.Header {
		info.RequestHeader().SetValues(name, slices.Clone(values))
	}
	p.ctx = context.WithValue(ctx, inboundKey{}, in)
	p.err = w.server.procedures.Call(p.ctx, w.procedure(), info, p)
	if p.err == nil && !p.isAccepted {
		p.err = refuse(connect.CodeUnimplemented, "an interceptor answers %s itself, so it cannot be watched", w.procedure())
	}
	return p
}

// servePass is the innermost part of a pass.
func (c *caller) servePass(ctx context.Context, in *inbound, k *schema.Kind, m *schema.Method, stream connect.ServerStream) error {
	req := m.NewRequest(false)
	key, principal, err := c.receive(ctx, in, k, m, req, stream)
	if err != nil {
		return err
	}
	in.pass.isAccepted = true
	return in.pass.end(c.headers(ctx, in, principal), key, req, stream)
}

// Receive returns the request at which the client is.
func (p *pass) Receive(to any) error {
	if p.isReceived {
		return io.EOF
	}
	p.isReceived = true
	w := p.watch
	if !w.tag.isAdvanced {
		return w.decodeFirst(p.charge, to)
	}
	err := w.server.decode(p.charge, []byte(w.tag.next), true, to)
	if connect.CodeOf(err) == connect.CodeInvalidArgument {
		return invalidTag()
	}
	return err
}

// decodeFirst decodes the first request of the watch.
func (w *watch) decodeFirst(charge *budget.Charge, to any) error {
	if w.isBinary {
		return w.server.decode(charge, []byte(w.first), true, to)
	}
	return w.server.decode(charge, []byte(cmp.Or(w.first, "{}")), false, to)
}

// SendHeaders does nothing, because a result has no headers.
func (p *pass) SendHeaders() error { return nil }

// Send keeps the reply as the interceptors have left it.
func (p *pass) Send(reply any) (err error) {
	p.reply, err = p.watch.encodeReply(p.ctx, reply)
	p.hasReply = err == nil
	return err
}

// encodeReply returns a reply in the form that the client has asked for. Equal replies have equal bytes at all gateways.
func (w *watch) encodeReply(ctx context.Context, reply any) ([]byte, error) {
	var encoded, compact bytes.Buffer
	var err error
	if w.isBinary {
		err = w.stream.binary.MarshalWriteStable(ctx, &compact, reply)
		if err == nil {
			return compact.Bytes(), nil
		}
	} else {
		err = w.server.json.MarshalWrite(ctx, &encoded, reply)
		if err == nil {
			err = json.Compact(&compact, encoded.Bytes())
		}
		if err == nil {
			return compact.Bytes(), nil
		}
	}
	return nil, connect.Errorf(connect.CodeInternal, "the reply cannot be sent: %v; binary messages support all values", err)
}

func encodeBinary(m proto.Message) ([]byte, error) {
	return proto.MarshalOptions{Deterministic: true}.Marshal(m)
}
