package gateway

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun"
	watchv1 "github.com/cajun-go/cajun/gen/cajun/watch/v1"
	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/schema"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// This file passes a frame to the procedures and watches that also serve HTTP, so the same rules apply to both.

// operation is a call, a stream or a watch of a socket. It implements connect.ServerStream.
type operation struct {
	*clientFrame
	socket *socket
	// request has the headers that were set when the frame arrived.
	request *http.Request
	// headers is the frame that has set them.
	headers *headersFrame
	// size is the length of the frame. charge is for the frame, the goroutine and the decoded request.
	size   int64
	charge budget.Charge

	address address
	ticket  *ticket
	ctx     context.Context
	cancel  context.CancelCauseFunc

	// server and codecCtx are set while the procedure runs.
	server     *kindServer
	codecCtx   context.Context
	isReceived bool
	// reply is the member with the reply of a call.
	reply []byte
	// hasFailed is set if the last frame is an error.
	hasFailed bool
}

// operationBytes is the memory of an operation without its input, which is mostly the stack of its goroutine.
const operationBytes = 8 << 10

// start puts the operation into the lane of its actor, or refuses it. The reader calls it, so lanes have the order of the frames. It
// passes the refusal of a frame that it has skipped, or nil. An error ends the socket.
func (op *operation) start(refusal error) error {
	s := op.socket
	op.ctx, op.cancel = context.WithCancelCause(s.ctx)
	op.charge = s.client.NewCharge()
	if refusal == nil {
		refusal = op.readAddress()
	}
	if refusal == nil {
		refusal = refusalOf(op.charge.Add(operationBytes + op.size + input.HeaderBytes(op.request.Header)))
	}

	s.mu.Lock()
	isFull := len(s.open) >= maxOpenPerSocket
	if refusal == nil && !isFull {
		refusal = op.join()
	}
	s.mu.Unlock()

	if refusal == nil && !isFull {
		arrived := time.Now()
		s.tasks.Go(func() { op.run(arrived) })
		return nil
	}

	op.cancel(nil)
	op.charge.Release()
	if isFull {
		return closeWith(statusTooManyOpen, "more than %d calls, streams and watches are open: wait for replies, or use more sockets",
			maxOpenPerSocket)
	}
	last := op.failure(refusal)
	*op.clientFrame = clientFrame{} // the client may not read for long
	return s.write(last)
}

// readAddress sets the address. Calls need their key in the frame, because the reader cannot decode a request without waiting for its
// schema.
func (op *operation) readAddress() error {
	a := &op.address
	a.service, a.method, _ = strings.Cut(op.Method, "/")
	a.key = string(op.Key)
	a.keyed = true

	switch {
	case op.Type == typeWatch: // the watch checks its address
	case !isName(a.service) || !isName(a.method):
		return refuse(connect.CodeInvalidArgument, "%.100q is no method: write <package.Service>/<Method>", op.Method)
	case reserved(a.service):
		return refuse(connect.CodeUnimplemented, "the gateway does not serve %s over a WebSocket", a.service)
	case a.key == "" || len(a.key) > cajun.MaxKey:
		return refuse(connect.CodeInvalidArgument, "the key of the frame has %d bytes: send 1 to %d bytes, even if the request contains the key",
			len(a.key), cajun.MaxKey)
	}
	return nil
}

// join adds the operation to its socket and its lane. The caller holds the socket's mu.
func (op *operation) join() error {
	s := op.socket
	invariant.Held(&s.mu)
	if s.isRefusing {
		return refuse(connect.CodeUnavailable, "the socket is closing: connect again, to any gateway")
	}
	if s.openBytes > 0 && s.openBytes+op.size > maxBytesPerSocket {
		return noRoom("too many frames of this socket wait, with over %d bytes: send less, or wait for replies", maxBytesPerSocket)
	}

	lane := laneID{kind: op.address.service, key: op.address.key}
	if kind, isKnown := dispatch.Of(s.node).Table.Kind(lane.kind); isKnown {
		lane.kind = kind.Identity
	}
	op.ticket = s.lanes.join(lane)
	if op.ticket == nil {
		return noRoom("too many frames of this socket wait for the actor: send less, or wait for replies")
	}

	s.running.enter()
	s.open[op] = struct{}{}
	s.openBytes += op.size
	if op.ID != 0 {
		s.byID[op.ID] = op
	}
	return nil
}

// run serves the operation, and sends its last frame.
func (op *operation) run(arrived time.Time) {
	s := op.socket
	defer s.running.leave()
	defer op.cancel(nil)

	ctx := op.ctx
	if op.TimeoutMs > 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithDeadline(ctx, arrived.Add(time.Duration(op.TimeoutMs)*time.Millisecond))
		defer cancel()
	}
	room := &place{slots: &s.slots, method: op.Method, share: s.share, memory: &op.charge, settle: s.settle}
	defer room.release() // after the write, so that slots also bound the replies in memory

	last := op.serve(ctx, room)
	if op.hasFailed {
		room.releaseSlot() // otherwise a client without any permission could hold slots, by not reading its denials
	}
	if last != nil {
		_ = s.write(last) // before the next call, so that replies keep the order of their calls
	}

	s.lanes.leave(op.ticket)
	op.charge.Release()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.openBytes -= op.size
	delete(s.open, op)
	delete(s.byID, op.ID)
}

// serve returns the last frame of the operation, or nil if there is none to send.
func (op *operation) serve(ctx context.Context, room *place) []byte {
	s := op.socket
	err := op.awaitTurn(ctx)
	if err != nil {
		return op.failure(err)
	}

	room.hasSlot = s.slots.take(op.Method)
	if !room.hasSlot {
		<-s.share
		dispatch.Of(s.node).Actors.NoteRefusal()
		return op.failure(noSlotError())
	}
	headers := &frameResponse{recorded{header: make(http.Header)}}
	t := &transfer{ResponseWriter: headers, closing: s.closing, place: room}
	defer t.end()

	if op.Type != typeWatch {
		return op.call(ctx, t, &headers.recorded)
	}
	err = op.watch(ctx, t)
	if err != nil {
		return op.failure(err)
	}
	return nil
}

// awaitTurn waits until the earlier frames for the actor are done, and then puts a token into the socket's share. Without a timeout, it
// waits for the node's call timeout.
func (op *operation) awaitTurn(ctx context.Context) error {
	share := op.socket.share
	if op.ticket.isFirst == nil {
		select {
		case share <- struct{}{}:
			return nil
		default:
		}
	}
	if op.TimeoutMs == 0 {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, dispatch.Of(op.socket.node).CallTimeout)
		defer cancel()
	}

	if op.ticket.isFirst != nil {
		select {
		case <-op.ticket.isFirst:
		case <-ctx.Done():
		}
	}
	if ctx.Err() == nil {
		select {
		case share <- struct{}{}:
			return nil
		case <-ctx.Done():
		}
	}

	switch {
	case errors.Is(context.Cause(ctx), errClosing):
		return refuse(connect.CodeUnavailable, closingText)
	case errors.Is(ctx.Err(), context.DeadlineExceeded):
		return refuse(connect.CodeDeadlineExceeded, "the deadline passed while the frame waited for earlier frames of its socket")
	}
	return refuse(connect.CodeCanceled, "the frame was cancelled while it waited for earlier frames of its socket")
}

// call makes a call or serves a stream, and returns the last frame.
func (op *operation) call(ctx context.Context, t *transfer, headers *recorded) []byte {
	s := op.socket
	server, m, err := s.kinds.method(ctx, &op.address)
	if err == nil {
		err = op.checkType(m)
	}
	if err != nil {
		return op.failure(err)
	}

	request := op.request
	if op.IdempotencyKey != nil {
		request = request.Clone(ctx)
		request.Header.Set(cajun.IdempotencyKeyHeader, string(*op.IdempotencyKey))
	}
	in := &inbound{address: op.address, request: request, response: &response{transfer: t}, noCallStatus: s.config.noCallStatus}
	if m.Streams() {
		in.headers = op.headers
		in.opened = func() { s.lanes.leave(op.ticket) }
	}
	info := &connect.CallInfo{Spec: specOf(op.address.service, m.Descriptor()), PeerAddr: s.info.PeerAddr, Protocol: s.info.Protocol,
		Codec: connect.CodecNameJSON, TransportInfo: s.info.TransportInfo}
	if len(s.config.interceptors) > 0 { // nothing else reads this copy
		for name, values := range request.Header {
			info.RequestHeader().SetValues(name, slices.Clone(values))
		}
	}

	op.server = server
	op.codecCtx = context.WithValue(ctx, inboundKey{}, in)
	err = server.procedures.Call(op.codecCtx, op.address.procedure(), info, op)

	var replayed []byte
	if info.ResponseHeader().Has(cajun.ReplayedHeader) {
		replayed = []byte(`,"replayed":true`)
	}
	switch {
	case err != nil:
		_ = s.errors.Write(headers, plainRequest(), err) // memory takes every write
		return op.errorFrame(headers, replayed)
	case op.Type == typeCall && op.reply == nil:
		err = withOutcome(connect.NewError(connect.CodeInternal, "an interceptor has sent no reply and no error"), in.outcomeWithoutReply())
		return op.failure(err)
	case op.ID == 0:
		return nil
	}
	return op.answer(op.reply, replayed, []byte(lastMember))
}

// checkType refuses a method that does not fit the type of the frame.
func (op *operation) checkType(m *schema.Method) error {
	switch {
	case m.Streams() && op.Type != typeStream:
		return refuse(connect.CodeInvalidArgument, "%s returns a stream: open it with the type stream", op.Method)
	case !m.Streams() && op.Type == typeStream:
		return refuse(connect.CodeInvalidArgument, "%s returns no stream: call it with the type call", op.Method)
	case m.Spec().IsSlow(): // only its reply shows that it has started, and it may wait for a later frame
		return refuse(connect.CodeUnimplemented,
			"%s is a workflow with a reply, which would block later frames to its actor until it ends: call it over HTTP", op.Method)
	}
	return nil
}

// watch serves a watch. It returns nil if an update was its last frame.
func (op *operation) watch(ctx context.Context, t *transfer) error {
	s := op.socket
	s.lanes.leave(op.ticket) // its first result shows the earlier calls, and later ones need not wait for it

	stream := &watchStream{handler: s.handler, request: op.request, transfer: t, info: s.info, format: formatSocket, send: op.sendUpdates}
	err := stream.open([]*watchv1.Watch{{Method: op.Method, Key: op.address.key, Request: &watchv1.Watch_Json{Json: string(op.Request)},
		Tag: op.Tag, Resend: op.Resend}})
	if err != nil {
		return err
	}
	defer stream.close()

	err = stream.run(ctx)
	if errors.Is(err, context.Canceled) {
		return refuse(connect.CodeCanceled, "the watch was cancelled")
	}
	return err
}

// sendUpdates sends a frame for each update. The socket has its own heartbeat.
func (op *operation) sendUpdates(b *batch) error {
	for _, e := range b.entries {
		err := op.socket.write(op.answer([]byte(`,"tag":"`+e.origin+e.tagText+`"`), e.encoded))
		if err != nil {
			return context.Canceled // the socket has ended
		}
	}
	return nil
}

// failure returns the last frame for an error that has not passed the interceptors.
func (op *operation) failure(err error) []byte {
	response := &recorded{header: make(http.Header)}
	op.socket.fail(response, plainRequest(), err)
	return op.errorFrame(response, nil)
}

// errorFrame returns the last frame for the response to a failed operation. It counts refusals as intake.counting does for requests.
func (op *operation) errorFrame(response *recorded, replayed []byte) []byte {
	op.hasFailed = true
	if op.socket.intake != nil && isRefusal(response.header) {
		op.socket.intake.noteRefusal()
	}
	return op.answer(errorMember(response), replayed, []byte(lastMember))
}

// plainRequest returns a request whose errors are written as JSON.
func plainRequest() *http.Request {
	return &http.Request{Method: http.MethodPost, Header: http.Header{"Content-Type": {"application/json"}}}
}

// Receive decodes the request of the frame.
func (op *operation) Receive(to any) error {
	if op.isReceived {
		return io.EOF
	}
	op.isReceived = true

	request := op.Request
	if request == nil {
		request = []byte("{}")
	}
	return op.server.decode(&op.charge, request, false, to)
}

// SendHeaders does nothing, because frames have no headers.
func (op *operation) SendHeaders() error { return nil }

// Send sends an event of a stream. It only keeps the reply of a call, because an interceptor can still return an error.
func (op *operation) Send(m any) error {
	if op.ID == 0 {
		op.reply = []byte{}
		return nil
	}

	if op.Type == typeStream {
		return op.server.eventJSON.MarshalWrite(op.codecCtx, eventFrames{op}, m)
	}

	member := bytes.NewBufferString(replyMember)
	err := op.server.json.MarshalWrite(op.codecCtx, member, m)
	if err == nil {
		op.reply = member.Bytes()
	}
	return err
}

// eventFrames sends each write as a frame with an event of the operation.
type eventFrames struct{ op *operation }

// Write implements io.Writer.
func (f eventFrames) Write(event []byte) (int, error) {
	return len(event), f.op.socket.write(f.op.answer([]byte(replyMember), event))
}

// frameResponse takes the response headers of an operation. Its messages go to the socket, which has no buffer to flush.
type frameResponse struct{ recorded }

// Flush implements http.Flusher.
func (*frameResponse) Flush() {}
