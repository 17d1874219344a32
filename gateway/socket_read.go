package gateway

import (
	"context"
	"encoding/json"
	"io"
	"math"
	"net/http"
	"runtime"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/coder/websocket"

	"github.com/cajun-go/cajun/internal/budget"
	"github.com/cajun-go/cajun/internal/input"
)

// This file reads the frames of a socket. The reader never waits for an actor, so a slow actor does not delay the frames for others.

const (
	// smallFrame is the size of the buffer that a socket keeps, in bytes.
	smallFrame = 1 << 10
	// certainFrame is the size up to which a frame is read even if the budget is full, so that a socket can always renew its token.
	certainFrame = 16 << 10
	// readsPerYield keeps skipped frames from delaying other goroutines. They hold no memory, so any number of sockets can skip at once.
	readsPerYield = 16
	// parseCopies is how often parseFrame copies a frame: into a buffer that can be twice as large, and into the result.
	parseCopies = 3
)

// frameReader is the state of the goroutine that reads a socket.
type frameReader struct {
	*socket
	// request has the headers of the latest headers frame. It is nil before the first one.
	request *http.Request
	headers *headersFrame
	lastID  uint64
	buffer  []byte
	// frameCharge is for a frame that is larger than buffer, until it is parsed. headersCharge is for request.
	frameCharge, headersCharge budget.Charge
	// slowRead runs from the first byte of a frame to its last.
	slowRead *time.Timer
}

// readFrames handles frames until the socket ends.
func (s *socket) readFrames() {
	r := &frameReader{socket: s, buffer: make([]byte, 0, smallFrame), frameCharge: s.client.NewCharge(), headersCharge: s.client.NewCharge()}
	r.slowRead = time.AfterFunc(s.config.transferTimeout, func() {
		s.end(closeWith(statusTooSlow, "a frame took longer than %v to arrive: send smaller frames", s.config.transferTimeout))
	})
	r.slowRead.Stop()

	for s.ctx.Err() == nil {
		f, err := r.next()
		r.frameCharge.Release()
		if hasLeft(err) {
			close(s.left)
			return
		}
		if err == nil {
			err = r.handle(f)
		}
		if _, isOwn := err.(websocket.CloseError); isOwn {
			s.end(err)
		} else if err != nil {
			s.end(nil) // the connection is lost, or package websocket has closed it with a reason
		}
	}
}

// hasLeft reports whether an error of read is the client's normal close frame.
func hasLeft(err error) bool {
	if _, isOwn := err.(websocket.CloseError); isOwn {
		return false
	}
	switch websocket.CloseStatus(err) {
	case websocket.StatusNormalClosure, websocket.StatusGoingAway, websocket.StatusNoStatusRcvd:
		return true
	}
	return false
}

// received is a frame from the client. If it has a refusal, it was skipped, and lacks its request.
type received struct {
	*clientFrame
	size    int
	refusal error
}

// next reads and parses a frame.
func (r *frameReader) next() (received, error) {
	kind, from, err := r.conn.Reader(context.Background()) // run ends this read, by closing the connection
	if err != nil {
		return received{}, err
	}
	if kind != websocket.MessageText {
		return received{}, closeWith(websocket.StatusUnsupportedData, "binary frames are not supported: send JSON in text frames")
	}

	r.slowRead.Reset(r.config.transferTimeout)
	defer r.slowRead.Stop()
	limit := r.config.maxMessage
	if r.request == nil {
		limit = r.config.maxHeader
	}
	data, isComplete, err := r.read(from, limit)
	if err == nil && len(data) > certainFrame {
		err = r.frameCharge.Add(parseCopies * int64(len(data)))
	}

	switch full := input.Refusal(err); {
	case len(data) > limit:
		const text = "a frame has more than %d bytes: send less, or raise the gateway's limit"
		return r.skip(data, from, isComplete, notExecuted(input.TooLarge(text, limit)), closeWith(websocket.StatusMessageTooBig, text, limit))
	case full != nil:
		return r.skip(data, from, isComplete, notExecuted(full), closeWith(websocket.StatusTryAgainLater, noMemoryText))
	case err != nil:
		return received{}, err
	case isTooDeep(data):
		return r.skip(data, from, isComplete, refuse(connect.CodeInvalidArgument, "unmarshal message: %v", input.ErrTooDeep),
			closeWith(statusInvalidFrame, "invalid frame: it has more than %d levels", input.MaxJSONDepth))
	}

	f, err := parseFrame(data)
	if err != nil {
		return received{}, closeWith(statusInvalidFrame, "invalid frame: %v", err)
	}
	return received{clientFrame: f, size: len(data)}, nil
}

// read reads a frame, until it has more than limit bytes or the budget refuses it. The bytes are valid until the next call.
func (r *frameReader) read(from io.Reader, limit int) (data []byte, isComplete bool, err error) {
	data = r.buffer
	for len(data) <= limit {
		data, err = r.grow(data, min(limit, math.MaxInt-1)+1)
		if err != nil {
			return data, false, err
		}
		n, err := from.Read(data[len(data):cap(data)])
		data = data[:len(data)+n]
		if err == io.EOF {
			return data, true, nil
		}
		if err != nil {
			return data, false, err
		}
	}
	return data, false, nil
}

// grow returns a buffer with room for another byte, and at most this capacity.
func (r *frameReader) grow(data []byte, most int) ([]byte, error) {
	if len(data) >= certainFrame {
		return input.Grow(&r.frameCharge, data, most)
	}
	grown, err := input.Grow(nil, data, most)
	if cap(grown) > cap(data) {
		r.frameCharge.Force(int64(cap(grown) - cap(data)))
	}
	return grown, err
}

// skip reads the rest of a frame without keeping its request, so that only its operation fails. If it is no operation, the error is end.
func (r *frameReader) skip(data []byte, from io.Reader, isComplete bool, refusal, end error) (received, error) {
	if r.request == nil {
		return received{}, end
	}

	var o outline
	o.add(data)
	r.frameCharge.Release()
	for reads := 1; !isComplete && !o.isTooLong(); reads++ {
		if reads%readsPerYield == 0 {
			runtime.Gosched()
		}
		n, err := from.Read(r.buffer[:smallFrame])
		o.add(r.buffer[:n])
		isComplete = err == io.EOF
		if err != nil && !isComplete {
			return received{}, err
		}
	}

	f, err := parseFrame(o.text)
	if err != nil || o.isTooLong() || !f.isOperation() {
		return received{}, end
	}
	return received{clientFrame: f, refusal: refusal}, nil
}

// handle starts what a frame asks for. An error ends the socket.
func (r *frameReader) handle(f received) error {
	switch {
	case f.Type == typeHeaders:
		return r.setHeaders(f.Headers, f.size)
	case r.request == nil:
		return closeWith(statusInvalidFrame, `invalid frame: send {"type":"headers"} first`)
	case f.Type == typeClose:
		r.closeAsked.Ring()
		return nil
	case f.Type == typeCancel:
		r.cancel(f.ID)
		return nil
	case f.ID != 0 && f.ID <= r.lastID:
		return closeWith(statusInvalidFrame, "invalid frame: the id %d follows %d, but ids must increase", f.ID, r.lastID)
	}

	r.lastID = max(r.lastID, f.ID)
	r.hasFrames.Store(true)
	op := &operation{clientFrame: f.clientFrame, socket: r.socket, request: r.request, headers: r.headers, size: int64(f.size)}
	return op.start(f.refusal)
}

// setHeaders sets the headers of all later frames. It answers the first headers frame with a heartbeat.
func (r *frameReader) setHeaders(text json.RawMessage, size int) error {
	if size > r.config.maxHeader {
		return closeWith(websocket.StatusMessageTooBig, "a headers frame has more than %d bytes: send less, or raise the gateway's limit",
			r.config.maxHeader)
	}
	headers, err := parseHeaders(text)
	if err != nil {
		return closeWith(statusInvalidFrame, "invalid frame: %v", err)
	}
	request, err := withFrameHeaders(r.config, r.handshake, headers)
	if err != nil {
		return closeWith(websocket.StatusPolicyViolation, "%v", err)
	}

	r.headersCharge.Release()
	bytes := input.HeaderBytes(request.Header)
	if size <= certainFrame {
		r.headersCharge.Force(bytes)
	} else if r.headersCharge.Keep(bytes) != nil {
		return closeWith(websocket.StatusTryAgainLater, noMemoryText)
	}

	isFirst := r.request == nil
	r.request = request
	r.headers = r.headers.replace(r.socket, request.Header)
	if !isFirst {
		return nil
	}
	close(r.greeted)
	return r.write([]byte("{}"))
}

// cancel ends the operation with this ID, unless it has ended.
func (s *socket) cancel(id uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if op := s.byID[id]; op != nil {
		op.cancel(nil)
	}
}
