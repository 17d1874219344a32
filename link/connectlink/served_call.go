package connectlink

import (
	"context"
	"crypto/x509"
	"io"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"connectrpc.com/connect/v2"
)

// abortGrace is the time in which an aborted stream can send the reason.
const abortGrace = 250 * time.Millisecond

// callKey is the context key of the *call in a handler.
type callKey struct{}

// servedCall is the HTTP side of a call that this node serves. It is the http.ResponseWriter of its handler. Its deadlines
// can be set at any time, which http.ResponseController does not allow.
type servedCall struct {
	http.ResponseWriter
	certificate *x509.Certificate // of the client, or nil
	heard       atomic.Bool       // data has arrived
	canceled    <-chan struct{}   // closed when the client ends the call, unless the connection was taken over
	// takesOver is set if the connection must be taken over from net/http and was not yet.
	takesOver bool
	conn      net.Conn // nil until the connection was taken over
	body      *chunkedBody

	mu       sync.Mutex
	response *http.ResponseController // nil after the handler has returned
}

// withCall converts a handler with a *call into a Connect handler. After the handler has returned, the deadline
// prevents that Connect and net/http wait for the rest of the request.
func withCall(serve func(*servedCall, connect.ServerStream) error) connect.ServerFunc {
	return func(ctx context.Context, _ connect.Spec, wire connect.ServerStream) error {
		call := ctx.Value(callKey{}).(*servedCall)
		defer call.setReadDeadline(longAgo())
		return serve(call, wire)
	}
}

// newCall returns the *call of a request. It also wraps the body of r to detect when data arrives.
func newCall(w http.ResponseWriter, r *http.Request) *servedCall {
	c := &servedCall{
		ResponseWriter: w, response: http.NewResponseController(w), canceled: r.Context().Done(),
		takesOver: r.URL.Path == receiveProcedure && r.ProtoMajor == 1 && r.ProtoAtLeast(1, 1),
	}
	if r.TLS != nil && len(r.TLS.PeerCertificates) > 0 {
		c.certificate = r.TLS.PeerCertificates[0]
	}
	r.Body = &heardBody{r.Body, &c.heard}
	return c
}

// Write implements http.ResponseWriter.
func (c *servedCall) Write(p []byte) (int, error) {
	if c.body != nil {
		return c.body.Write(p)
	}
	return c.ResponseWriter.Write(p)
}

// Flush implements http.Flusher. The first Flush sends the header. After that, a response to Receive over HTTP/1.1 is
// written directly to the connection, because net/http needs several system calls per batch.
func (c *servedCall) Flush() {
	if c.body != nil {
		_ = c.body.Flush() // the next Write returns the same error
		return
	}
	if err := c.response.Flush(); err != nil || !c.takesOver {
		return
	}
	c.takesOver = false
	if conn, _, err := c.response.Hijack(); err == nil {
		c.conn = conn
		c.body = newChunkedBody(conn)
	}
}

// watch returns a channel that is closed when the client gives up the call. The request must not be read after watch.
// The caller must call stop.
func (c *servedCall) watch() (gone <-chan struct{}, stop func()) {
	if c.conn == nil {
		return c.canceled, func() {}
	}
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		_, _ = io.Copy(io.Discard, c.conn)
	}()
	return ended, func() {
		c.setReadDeadline(longAgo())
		<-ended
	}
}

// setReadDeadline interrupts reads at time t, or never if t is zero.
func (c *servedCall) setReadDeadline(t time.Time) {
	c.control(func(r *http.ResponseController) error { return r.SetReadDeadline(t) })
}

// interrupt ends reads immediately. It ends writes after a short time, in which the handler can send the reason.
func (c *servedCall) interrupt() {
	c.setReadDeadline(longAgo())
	c.control(func(r *http.ResponseController) error { return r.SetWriteDeadline(time.Now().Add(abortGrace)) })
}

// control calls set unless the handler has returned.
func (c *servedCall) control(set func(*http.ResponseController) error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.response != nil {
		_ = set(c.response) // supported by all connections of net/http
	}
}

// end completes the response after the handler has returned.
func (c *servedCall) end() {
	if c.body != nil {
		_ = c.body.end()
		closeNow(c.conn)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.response = nil
}

// longAgo returns a deadline that interrupts reads immediately.
func longAgo() time.Time { return time.Unix(1, 0) }
