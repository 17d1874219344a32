//go:build slow && unix

package failpoint

import (
	"bytes"
	"context"
	"net"
	"sync"
)

// wire wraps the connections to the store. It fails its process after an expected request was written to the
// connection. The request then reaches the store, and the process has no response yet.
type wire struct {
	trap *trap

	mu      sync.Mutex
	needles [][]byte
}

// expect makes the process fail after it has sent a request that contains these bytes.
func (w *wire) expect(needle string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.needles = append(w.needles, []byte(needle))
}

func (w *wire) dial(ctx context.Context, network, address string) (net.Conn, error) {
	c, err := new(net.Dialer).DialContext(ctx, network, address)
	if err != nil {
		return nil, err
	}
	return &watchedConn{c, w}, nil
}

type watchedConn struct {
	net.Conn
	wire *wire
}

// Write implements net.Conn.
func (c *watchedConn) Write(p []byte) (int, error) {
	awaited := c.wire.has(p)
	n, err := c.Conn.Write(p)
	if awaited && err == nil {
		c.wire.trap.strike()
	}
	return n, err
}

func (w *wire) has(p []byte) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, needle := range w.needles {
		if bytes.Contains(p, needle) {
			w.needles = nil
			return true
		}
	}
	return false
}
