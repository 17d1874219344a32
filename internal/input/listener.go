package input

import (
	"context"
	"crypto/tls"
	"math"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/budget"
)

const (
	// connectionBytes is the memory of a connection of HTTP/2, which is more than that of HTTP/1.1. TLS adds tlsBytes.
	connectionBytes = 24 << 10
	tlsBytes        = 24 << 10
	// maxFrame is the lowest limit for frames that HTTP/2 allows. A connection keeps a buffer for its largest frame.
	maxFrame = 16 << 10
)

// Listener charges connections to a budget. A connection is idle while it has no request, however much of the next one has arrived.
type Listener struct {
	net.Listener
	Budget *budget.Budget
	// Most is 0, or the most connections. A further one then replaces the one that has been idle for longest, and is accepted even if the
	// budget is full. An eighth of them always stays idle, so that probes get through.
	Most int

	bytes, maxHeader int64
	// tls is nil without TLS.
	tls *tls.Config

	// mu guards the fields below. They are used only with Most.
	mu sync.Mutex
	// idleSince has all connections. The time is zero while one has requests, and busy counts these.
	idleSince map[*Conn]time.Time
	busy      int
}

// Prepare sets up a server that has its TLSConfig and its MaxHeaderBytes. Pass the listener to its Serve, not to ServeTLS: the listener
// adds TLS itself, because it has to see the frames of HTTP/2.
func (l *Listener) Prepare(server *http.Server) {
	l.bytes = connectionBytes
	l.tls = server.TLSConfig
	if l.tls != nil {
		l.bytes += tlsBytes
	}
	l.maxHeader = int64(min(server.MaxHeaderBytes, math.MaxInt32))
	l.idleSince = make(map[*Conn]time.Time)

	if server.HTTP2 == nil {
		server.HTTP2 = new(http.HTTP2Config)
	}
	server.HTTP2.MaxReadFrameSize = maxFrame
	server.HTTP2.MaxReceiveBufferPerStream = StreamWindow
	server.ConnContext = func(ctx context.Context, conn net.Conn) context.Context {
		if secure, ok := conn.(*secureConn); ok {
			conn = secure.inner
		}
		return context.WithValue(ctx, connKey{}, conn)
	}
}

// Accept implements net.Listener. It closes the connections for which there is no room.
func (l *Listener) Accept() (net.Conn, error) {
	c, err := l.acceptWithRoom()
	if err != nil {
		return nil, err
	}
	if l.tls != nil {
		return &secureConn{Conn: tls.Server(c, l.tls), inner: c}, nil
	}
	return c, nil
}

func (l *Listener) acceptWithRoom() (*Conn, error) {
	for {
		raw, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}

		c := &Conn{Conn: raw, listener: l}
		c.client = l.Budget.NewClient(c)
		c.charge = c.client.NewCharge()
		c.headers = c.client.NewCharge()
		c.blocked = l.Budget.NewClient(c)
		c.blocked.Wait()
		c.unsent = c.blocked.NewCharge()
		c.frames = frames{maxHeader: l.maxHeader, buffers: c.client.NewCharge(), idle: c.blocked.NewCharge()}
		c.client.Wait()
		if l.Most > 0 {
			l.replaceOldest(c)
			c.charge = l.Budget.NewClient(nil).NewCharge() // never idle, or a full budget would evict probes
			c.charge.Force(l.bytes)
			return c, nil
		}
		if c.charge.Add(l.bytes) == nil {
			return c, nil
		}
		_ = raw.Close()
	}
}

// replaceOldest adds a connection, and closes another one if that makes too many.
func (l *Listener) replaceOldest(added *Conn) {
	l.mu.Lock()
	var oldest *Conn
	if len(l.idleSince) >= l.Most {
		for c, since := range l.idleSince {
			if !since.IsZero() && (oldest == nil || since.Before(l.idleSince[oldest])) {
				oldest = c
			}
		}
		delete(l.idleSince, oldest)
	}
	l.idleSince[added] = time.Now()
	l.mu.Unlock()

	if oldest != nil {
		oldest.Evict()
	}
}

// takePlace reports whether an idle connection may become busy.
func (l *Listener) takePlace(c *Conn) bool {
	if l.Most == 0 {
		return true
	}
	l.mu.Lock()
	defer l.mu.Unlock()

	_, isOpen := l.idleSince[c]
	if !isOpen || l.busy >= l.Most/8*7 {
		return false
	}
	l.busy++
	l.idleSince[c] = time.Time{}
	return true
}

// returnPlace ends takePlace.
func (l *Listener) returnPlace(c *Conn) {
	if l.Most == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()

	l.busy--
	if _, isOpen := l.idleSince[c]; isOpen {
		l.idleSince[c] = time.Now()
	}
}

func (l *Listener) forget(c *Conn) {
	if l.Most == 0 {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	delete(l.idleSince, c)
}

// Conn is a connection of a Listener. Its methods Enter and Leave accept nil.
type Conn struct {
	net.Conn
	listener *Listener
	// client is idle while the connection has no request. blocked is always idle, and has what the other side holds up.
	client, blocked *budget.Client
	// headers is for what has arrived of the next request, and unsent for the responses behind a write.
	charge, headers, unsent budget.Charge
	frames                  frames

	mu       sync.Mutex
	requests int
	// arrived counts the bytes since the last request.
	arrived int64
	// isWriting is set during a write, and hasUnsent while unsent has bytes.
	isWriting, hasUnsent bool
}

type connKey struct{}

// ConnOf returns the connection of a request, or nil if it has not come through a Listener.
func ConnOf(r *http.Request) *Conn {
	c, _ := r.Context().Value(connKey{}).(*Conn)
	return c
}

// Enter keeps the connection from being evicted until Leave. After budget.ErrFull, the request must not run, and needs no Leave.
func (c *Conn) Enter() error {
	if c == nil {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.requests == 0 {
		if !c.listener.takePlace(c) {
			return budget.ErrFull
		}
		if err := c.client.Work(); err != nil {
			c.listener.returnPlace(c)
			return err
		}
	}
	c.requests++
	if c.arrived > freeHeader {
		c.headers.Release()
	}
	c.arrived = 0
	return nil
}

// Leave ends Enter.
func (c *Conn) Leave() {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()

	c.requests--
	if c.requests == 0 {
		c.listener.returnPlace(c)
		c.client.Wait()
	}
}

// freeHeader is the part of a request that fits into the buffers of its connection.
const freeHeader = 4 << 10

// Read implements net.Conn.
func (c *Conn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.noteArrived(n)
	if c.listener.tls == nil {
		c.frames.follow(p[:n])
	}
	return n, err
}

// noteArrived charges what arrives before a request, such as the handshake of TLS and the headers of HTTP/1.1. No handler sees them before
// they are complete.
func (c *Conn) noteArrived(n int) {
	c.mu.Lock()
	defer c.mu.Unlock()

	if c.requests > 0 || c.arrived > c.listener.maxHeader {
		return
	}
	before := max(c.arrived, freeHeader)
	c.arrived += int64(n)
	if c.arrived > before {
		c.headers.Force(2 * (min(c.arrived, freeHeader+c.listener.maxHeader) - before))
	}
}

// Write implements net.Conn.
func (c *Conn) Write(p []byte) (int, error) {
	c.setWriting(true)
	defer c.setWriting(false)
	return c.Conn.Write(p)
}

func (c *Conn) setWriting(isWriting bool) {
	c.mu.Lock()
	defer c.mu.Unlock()

	c.isWriting = isWriting
	if c.hasUnsent {
		c.hasUnsent = false
		c.unsent.Release()
	}
}

// noteUnsent charges a request whose handler returns before its response is sent, if an earlier write holds that back. Such requests
// are idle, and their eviction closes the connection.
func (c *Conn) noteUnsent(r *http.Request) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()

	if !c.isWriting {
		return
	}
	c.hasUnsent = true
	c.unsent.Force(BytesOf(r))
}

// Evict implements budget.Evictable. The server closes a connection that has failed.
func (c *Conn) Evict() { _ = c.Conn.Close() }

// Close implements net.Conn.
func (c *Conn) Close() error {
	err := c.Conn.Close()
	c.listener.forget(c)
	c.client.Close()
	c.blocked.Close()
	c.charge.Release()
	return err
}
