package gateway

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
	"github.com/coder/websocket"
	"golang.org/x/net/http/httpguts"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/dispatch"
)

// This file has the lifetime of a WebSocket. docs/websocket.md specifies the protocol.

const (
	socketPath = "/cajun/socket"
	// maxOpenPerSocket bounds the unfinished calls, streams and watches of one socket.
	maxOpenPerSocket = 1024
	// maxBytesPerSocket bounds the unfinished frames of one socket. A single frame can be larger.
	maxBytesPerSocket = 16 << 20
	// maxSocketAge bounds how long one handshake counts. Each socket retires up to socketAgeJitter earlier, so that clients spread out.
	maxSocketAge    = 15 * time.Minute
	socketAgeJitter = 3 * time.Minute
	// maxCloseReason is the room for a reason in a close frame, in bytes.
	maxCloseReason = 123
)

// These close codes belong to the protocol. The others are those of RFC 6455.
const (
	statusInvalidFrame websocket.StatusCode = 4000
	statusNoFirstFrame websocket.StatusCode = 4001
	statusTooManyOpen  websocket.StatusCode = 4002
	statusTooSlow      websocket.StatusCode = 4003
	statusNoPong       websocket.StatusCode = 4004
)

// socket serves one WebSocket. The goroutine of the handshake owns the reader, the keeper, and one goroutine for each operation.
type socket struct {
	*handler
	conn *websocket.Conn
	// raw is the connection below conn. It carries pings and pongs, and its deadline bounds the closing handshake.
	raw net.Conn
	// handshake has only those headers and certificates that count for the calls.
	handshake *http.Request
	// info describes the connection for interceptors.
	info *connect.CallInfo
	// closing ends when the gateway, its server or its node closes.
	closing context.Context

	// ctx is the parent of all operations. end cancels it, and its cause is the close frame.
	ctx context.Context
	end context.CancelCauseFunc
	// greeted is closed after the first frame, and left after the client's normal close frame.
	greeted, left chan struct{}

	// writing holds a token during a write, and slowWrite runs meanwhile.
	writing   chan struct{}
	slowWrite *time.Timer
	pings     pings

	socketMemory
	lanes lanes
	// share has a token for each of the gateway's slots that the socket holds.
	share chan struct{}
	// running counts the operations, and tasks also the reader and the keeper.
	running inFlight
	tasks   sync.WaitGroup
	// hasFrames is set by each frame, and cleared by the keeper.
	hasFrames atomic.Bool
	// idle rings when the socket has been unused for the idle timeout.
	idle sleep.Bell
	// closeAsked rings after a frame of the type close.
	closeAsked sleep.Bell

	mu sync.Mutex
	// open has the unfinished operations, and byID those with an ID.
	open       map[*operation]struct{}
	byID       map[uint64]*operation
	openBytes  int64 // the size of their frames
	isRefusing bool  // the socket starts no more operations
}

// slotsPerSocket returns how many slots one socket may hold, so that a client that does not read leaves most of them to the others.
func slotsPerSocket(c *config) int { return min(maxPerConnection, max(c.maxRequests/4, 1)) }

// closeWith returns the cause for socket.end that sends a close frame.
func closeWith(code websocket.StatusCode, format string, args ...any) error {
	return websocket.CloseError{Code: code, Reason: rpc.CutText(fmt.Sprintf(format, args...), maxCloseReason)}
}

// serveSocket upgrades a request, and returns when the socket and all its operations have ended.
func (h *handler) serveSocket(t *transfer, r *http.Request) {
	if !h.config.socket {
		h.fail(withStatus{t, http.StatusNotFound}, r, refuse(connect.CodeUnimplemented,
			"the gateway serves no WebSocket: add the option gateway.WithSocket, or call over HTTP"))
		return
	}

	h.sockets.enter()
	defer h.sockets.leave()

	closing, beginClosing := context.WithCancel(t.closing)
	defer beginClosing()
	releaseNode := h.node.DelayStop(beginClosing)
	defer releaseNode()

	handshake, err := h.admitSocket(closing, t, r)
	if err != nil {
		releaseNode() // the client may not read the error
		h.fail(t, r, err)
		return
	}
	if !isUpgrade(r) {
		releaseNode()
		// Without the header Upgrade, which makes a response malformed in HTTP/2, also behind a proxy.
		h.fail(withStatus{t, http.StatusUpgradeRequired}, r, refuse(connect.CodeInvalidArgument,
			"the request is no WebSocket handshake: connect over HTTP/1.1, and let proxies pass the headers Upgrade and Connection on; "+
				"if the gateway has refused a page's handshake, its log has the reason"))
		return
	}

	s := &socket{handler: h, handshake: handshake, info: h.describer.describe(handshake),
		closing: closing, greeted: make(chan struct{}), left: make(chan struct{}), writing: make(chan struct{}, 1), idle: sleep.NewBell(),
		open: make(map[*operation]struct{}), byID: make(map[uint64]*operation), share: make(chan struct{}, slotsPerSocket(h.config)),
		closeAsked: sleep.NewBell()}
	upgraded := &hijacked{transfer: t}
	s.conn, err = websocket.Accept(upgraded, r, &websocket.AcceptOptions{
		InsecureSkipVerify: true, // admitSocket has checked Origin
		OnPingReceived:     s.onPing,
		OnPongReceived:     s.pings.onPong,
	})
	if err != nil {
		h.config.logger.Debug("a WebSocket handshake failed", "error", err) // Accept has answered
		return
	}
	t.place.releaseSlot()
	s.raw = upgraded.conn
	s.conn.SetReadLimit(-1) // the reader has its own limit, with a clearer reason

	s.ctx, s.end = context.WithCancelCause(r.Context())
	s.takeMemory(t)
	defer s.client.Close()
	s.run()
	releaseNode() // an interceptor that ignores its context must not keep the node from stopping
	s.tasks.Wait()
}

// admitSocket checks a handshake and reserves room for its socket, which counts as a stream. It returns the request for the calls.
func (h *handler) admitSocket(closing context.Context, t *transfer, r *http.Request) (*http.Request, error) {
	handshake, err := trustedHandshake(h.config, r)
	if err != nil {
		return nil, err
	}

	if closing.Err() != nil {
		return nil, refuse(connect.CodeUnavailable, socketClosingText)
	}
	if isUpgrade(r) && !canHijack(t.ResponseWriter) {
		return nil, refuse(connect.CodeUnimplemented,
			"the WebSocket cannot be opened, because a middleware of the server hides Hijack: give its ResponseWriter the method Unwrap")
	}
	return handshake, t.place.reserveStreams(1)
}

func isUpgrade(r *http.Request) bool {
	isHTTP11 := r.ProtoMajor == 1 && r.ProtoMinor >= 1
	has := func(name, token string) bool { return httpguts.HeaderValuesContainsToken(r.Header[name], token) }
	return r.Method == http.MethodGet && isHTTP11 && has("Connection", "upgrade") && has("Upgrade", "websocket")
}

func canHijack(w http.ResponseWriter) bool {
	for ; w != nil; w = unwrap(w) {
		if _, ok := w.(http.Hijacker); ok {
			return true
		}
	}
	return false
}

// hijacked keeps the connection that package websocket takes over.
type hijacked struct {
	*transfer
	conn net.Conn
}

// Hijack implements http.Hijacker. It first flushes the response, because writers such as that of Gin hold the status back.
func (h *hijacked) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	h.Flush()
	conn, buffers, err := http.NewResponseController(h.ResponseWriter).Hijack()
	h.conn = conn
	return conn, buffers, err
}

const (
	socketClosingText = "the gateway is closing: connect again, to any gateway"
	closingFrame      = `{"closing":true}`
)

// run serves the socket until it has closed the connection.
func (s *socket) run() {
	s.slowWrite = time.AfterFunc(s.config.transferTimeout, func() {
		s.end(closeWith(statusTooSlow, "a frame could not be sent within %v: read faster, or open fewer streams", s.config.transferTimeout))
	})
	s.slowWrite.Stop()
	s.tasks.Go(s.readFrames)
	s.tasks.Go(s.keepAlive)
	aged := time.NewTimer(maxSocketAge - rand.N(socketAgeJitter))
	defer aged.Stop()

	select {
	case <-s.ctx.Done():
	case <-s.left:
		s.finishCalls()
	case <-aged.C:
		s.retire(closeWith(websocket.StatusNormalClosure, "the socket has reached its maximum age: connect again"))
	case <-s.closeAsked:
		s.retire(closeWith(websocket.StatusNormalClosure, "the client has asked to close the socket"))
	case <-s.idle:
		s.drain(closeWith(websocket.StatusNormalClosure, "the socket was idle for %v: connect again when you need it", s.config.idleTimeout))
	case <-s.closing.Done():
		s.drain(closeWith(websocket.StatusGoingAway, socketClosingText))
	}

	frame := websocket.CloseError{Code: websocket.StatusGoingAway, Reason: socketClosingText}
	errors.As(context.Cause(s.ctx), &frame)
	_ = s.raw.SetDeadline(time.Now().Add(lastWrites))
	select {
	case s.writing <- struct{}{}: // the close frame follows the current write
	case <-time.After(lastWrites):
	}
	_ = s.conn.Close(frame.Code, frame.Reason) // the client may be gone
}

// finishCalls ends a socket that its client has closed. The calls that it has sent before still run, for the grace period.
func (s *socket) finishCalls() {
	ctx, cancel := context.WithTimeout(s.ctx, s.config.grace)
	defer cancel()

	s.refuseFurtherFrames()
	s.running.wait(ctx)
	s.end(nil)
}

// drain ends a socket without losing a call. It tells the client to stop sending, still runs the frames that are on their way, and
// waits for all calls, within the grace period.
func (s *socket) drain(frame error) {
	timeout := time.AfterFunc(s.config.grace, func() { s.end(frame) })
	defer timeout.Stop()

	s.tasks.Go(func() { _ = s.write([]byte(closingFrame)) }) // a client that does not read must not delay the end
	s.finishFrames(frame)
}

// retire is drain for a gateway that continues to run. There is no hurry, so it also waits for a distant client and for slow calls.
func (s *socket) retire(frame error) {
	limit := max(s.config.grace, dispatch.Of(s.node).CallTimeout)
	timeout := time.AfterFunc(limit, func() { s.end(frame) })
	defer timeout.Stop()
	forget := context.AfterFunc(s.closing, func() { timeout.Reset(s.config.grace) })
	defer forget()

	informed := make(chan struct{})
	s.tasks.Go(func() {
		defer close(informed)
		_ = s.write([]byte(closingFrame)) // after an error, the ping fails too
		s.ping(limit)                     // the pong follows all frames that the client has sent before it got the notice
	})
	select {
	case <-informed:
	case <-s.left:
	case <-s.ctx.Done():
	}
	s.finishFrames(frame)
}

// finishFrames runs the frames that are still on their way, waits for all calls, and ends the socket.
func (s *socket) finishFrames(frame error) {
	select {
	case <-time.After(drainTimeout):
	case <-s.ctx.Done():
	}

	s.refuseFurtherFrames()
	s.running.wait(s.ctx)
	s.end(frame)
}

// refuseFurtherFrames lets no more operations start, and ends the streams and watches, which have no end of their own.
func (s *socket) refuseFurtherFrames() {
	s.mu.Lock()
	defer s.mu.Unlock()

	s.isRefusing = true
	for op := range s.open {
		if op.Type != typeCall {
			op.cancel(s.streamCause())
		}
	}
}

// streamCause returns why the streams of the socket end: nil if their reader has left.
func (s *socket) streamCause() error {
	select {
	case <-s.left:
		return nil
	default:
		return errClosing
	}
}

// keepAlive sends heartbeats and pings. It ends a socket without a first frame or without pongs, and reports an idle one.
func (s *socket) keepAlive() {
	select {
	case <-s.greeted:
	case <-s.ctx.Done():
		return
	case <-time.After(s.config.headerTimeout):
		s.end(closeWith(statusNoFirstFrame, `no frame arrived within %v: send {"type":"headers"} first`, s.config.headerTimeout))
		return
	}

	beat := time.NewTicker(heartbeat)
	defer beat.Stop()
	usedAt := time.Now()
	for {
		select {
		case <-beat.C:
		case <-s.ctx.Done():
			return
		}

		hadFrames := s.hasFrames.Swap(false)
		if hadFrames || s.openCount() > 0 {
			usedAt = time.Now()
		} else if time.Since(usedAt) >= s.config.idleTimeout {
			s.idle.Ring()
		}

		if !s.ping(s.config.silence - heartbeat) {
			s.end(closeWith(statusNoPong, "no ping was answered for %v: keep reading from the socket", s.config.silence))
		}
	}
}

func (s *socket) openCount() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.open)
}

// write sends a frame. It waits while the client does not read, so frames never pile up in the gateway.
func (s *socket) write(frame []byte) error {
	if err := s.beginWrite(); err != nil {
		return err
	}
	defer s.endWrite()
	// The end of a context would close the connection without a close frame. The deadline that run sets ends this write instead.
	return s.conn.Write(context.Background(), websocket.MessageText, frame)
}

// beginWrite waits for the turn to send one frame, and starts its timeout. Queued pongs go first, so that they do not wait for all
// replies. Unless it fails, call endWrite.
func (s *socket) beginWrite() error {
	select {
	case s.writing <- struct{}{}:
	case <-s.ctx.Done():
		return s.ctx.Err()
	}

	s.slowWrite.Reset(s.config.transferTimeout)
	err := s.ctx.Err()
	if err == nil {
		err = s.writePongs()
	}
	if err != nil {
		s.endWrite()
	}
	return err
}

func (s *socket) endWrite() {
	s.slowWrite.Stop()
	<-s.writing
}
