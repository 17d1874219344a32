package gateway

import (
	"context"
	"io"
	"math"
	"net/http"
	"slices"
	"time"

	"github.com/coder/websocket"
)

// This file reads the frames of a socket. The reader never waits for an actor, so a slow actor does not delay the frames for others.

const (
	// smallFrame is the size of the buffer that a socket keeps, in bytes.
	smallFrame = 1 << 10
	// minFrameMemory is the lowest bound for the frames that a gateway holds, in bytes.
	minFrameMemory = 64 << 20
)

// frameMemory returns how many bytes of frames a gateway may hold: as many as of the bodies of its HTTP requests.
func frameMemory(c *config) int64 {
	if int64(c.maxRequests) > math.MaxInt64/int64(c.maxMessage) {
		return math.MaxInt64
	}
	return max(int64(c.maxRequests)*int64(c.maxMessage), minFrameMemory)
}

// frameReader is the state of the goroutine that reads a socket.
type frameReader struct {
	*socket
	// request has the headers of the latest headers frame. It is nil before the first one.
	request *http.Request
	headers *headersFrame
	lastID  uint64
	buffer  []byte
	// held is the part of the gateway's frame memory that the current frame has taken.
	held int64
	// slowRead runs from the first byte of a frame to its last.
	slowRead *time.Timer
}

// readFrames handles frames until the socket ends.
func (s *socket) readFrames() {
	r := &frameReader{socket: s, buffer: make([]byte, 0, smallFrame)}
	r.slowRead = time.AfterFunc(s.config.transferTimeout, func() {
		s.end(closeWith(statusTooSlow, "a frame took longer than %v to arrive: send smaller frames", s.config.transferTimeout))
	})
	r.slowRead.Stop()

	for s.ctx.Err() == nil {
		data, err := r.read()
		if hasLeft(err) {
			s.freeFrameBytes.Add(r.held)
			close(s.left)
			return
		}
		if err == nil {
			err = r.handle(data)
		}
		s.freeFrameBytes.Add(r.held)
		r.held = 0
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

// read returns the next frame, which is valid until the next call.
func (r *frameReader) read() ([]byte, error) {
	kind, from, err := r.conn.Reader(context.Background()) // run ends this read, by closing the connection
	if err != nil {
		return nil, err
	}
	if kind != websocket.MessageText {
		return nil, closeWith(websocket.StatusUnsupportedData, "binary frames are not supported: send JSON in text frames")
	}

	r.slowRead.Reset(r.config.transferTimeout)
	defer r.slowRead.Stop()
	limit := r.config.maxMessage
	if r.request == nil {
		limit = r.config.maxHeader
	}
	data := r.buffer
	for {
		data = slices.Grow(data, 1)
		n, err := from.Read(data[len(data):cap(data)])
		data = data[:len(data)+n]
		r.held += int64(n)
		free := r.freeFrameBytes.Add(-int64(n))

		switch {
		case len(data) > limit:
			return nil, closeWith(websocket.StatusMessageTooBig, "a frame has more than %d bytes: send less, or raise the gateway's limit", limit)
		case free < 0:
			return nil, closeWith(websocket.StatusTryAgainLater, "the gateway holds too many frames: connect again later")
		case err == io.EOF:
			return data, nil
		case err != nil:
			return nil, err
		}
	}
}

// handle starts what a frame asks for. An error ends the socket.
func (r *frameReader) handle(data []byte) error {
	f, err := parseFrame(data)
	switch {
	case err != nil:
		return closeWith(statusInvalidFrame, "invalid frame: %v", err)
	case f.Type == typeHeaders:
		return r.setHeaders(f.Headers, len(data))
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
	op := &operation{clientFrame: f, socket: r.socket, request: r.request, headers: r.headers, held: r.held}
	r.held = 0
	return op.start()
}

// setHeaders sets the headers of all later frames. It answers the first headers frame with a heartbeat.
func (r *frameReader) setHeaders(headers map[string]string, size int) error {
	if size > r.config.maxHeader {
		return closeWith(websocket.StatusMessageTooBig, "a headers frame has more than %d bytes: send less, or raise the gateway's limit",
			r.config.maxHeader)
	}
	request, err := withFrameHeaders(r.config, r.handshake, headers)
	if err != nil {
		return closeWith(websocket.StatusPolicyViolation, "%v", err)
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
