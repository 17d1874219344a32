package brokerlink

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// window is how many bytes a node may send on a connection before the peer has read them. So a slow reader makes the
// writer wait, and the inbox in the broker stays small. Both ends must use the same window.
const window = 256 << 10

// publishGrace is the time after the deadline of Write in which the broker must take a message.
const publishGrace = time.Second

// conn is one end of a connection between two nodes. It implements net.Conn.
type conn struct {
	inbox *inbox
	id    connID
	peer  string // inbox of the peer
	// life ends when the connection is closed or broken. The cause is the reason.
	life context.Context
	stop context.CancelCauseFunc
	// answered is closed when the peer has accepted the connection.
	answered chan struct{}

	writing sync.Mutex // is held during Write
	buffer  []byte     // contains the last message of Write

	// The fields below are guarded by inbox.mu. changed is signaled when Read or Write may continue.
	changed  sync.Cond
	open     bool // answered is closed
	echoed   bool // the broker has delivered a message of this node to itself since the dial
	reported bool // the broker has reported before the echo that the peer has no inbox
	silent   int  // heartbeats since the last message from the peer

	incoming
	outgoing

	readBy, writeBy deadline
}

// incoming is the data from the peer.
type incoming struct {
	unread   []byte
	received uint64 // bytes that have arrived
	consumed uint64 // bytes that Read has returned
	granted  uint64 // bytes that the peer may send in total, as it was last told
	ended    bool   // no more data follows
}

// outgoing is the data to the peer.
type outgoing struct {
	sent       uint64 // bytes that were published
	allowed    uint64 // bytes that the peer accepts in total
	publishing bool   // the broker has not taken the last message yet
}

func newConn(in *inbox, id connID, peer string) *conn {
	c := &conn{inbox: in, id: id, peer: peer, answered: make(chan struct{}),
		incoming: incoming{granted: window}, outgoing: outgoing{allowed: window}}
	c.changed.L = &in.mu
	c.life, c.stop = context.WithCancelCause(in.life)
	context.AfterFunc(c.life, c.wake)
	c.readBy = deadline{c.life, func() {}}
	c.writeBy = c.readBy
	return c
}

// Read implements net.Conn.
func (c *conn) Read(p []byte) (int, error) {
	c.inbox.mu.Lock()
	defer c.inbox.mu.Unlock()
	for {
		switch {
		case c.readBy.passed():
			return 0, os.ErrDeadlineExceeded
		case len(c.unread) > 0:
			n := copy(p, c.unread)
			c.unread = c.unread[n:]
			c.consumed += uint64(n)
			if c.consumed+window-c.granted >= window/2 {
				c.inbox.reply(c.peer, message{kind: kindState, payload: c.appendState(nil)})
			}
			return n, nil
		case c.ended:
			return 0, io.EOF
		case c.life.Err() != nil:
			err := context.Cause(c.life)
			if errors.Is(err, io.EOF) { // of the connection to the broker, not of the data
				err = fmt.Errorf("%w: %v", io.ErrUnexpectedEOF, err)
			}
			return 0, err
		}
		c.changed.Wait()
	}
}

// Write implements net.Conn.
func (c *conn) Write(p []byte) (written int, err error) {
	c.writing.Lock()
	defer c.writing.Unlock()
	for written < len(p) {
		m := message{kind: kindData, id: c.id, from: c.inbox.name}
		m.offset, m.payload, err = c.awaitRoom(p[written:])
		if err != nil {
			return written, err
		}
		c.buffer = m.append(c.buffer[:0])
		if err := c.inbox.publish(c.life, c.peer, c.buffer); err != nil {
			c.breakOff(err)
			return written, context.Cause(c.life)
		}
		written += len(m.payload)
		c.inbox.mu.Lock()
		c.sent = c.sent + uint64(len(m.payload))
		c.publishing = false
		c.inbox.mu.Unlock()
	}
	return written, nil
}

// awaitRoom waits until the peer accepts more data. It returns the next piece of p, and its offset.
func (c *conn) awaitRoom(p []byte) (offset uint64, piece []byte, err error) {
	c.inbox.mu.Lock()
	defer c.inbox.mu.Unlock()
	for {
		switch {
		case c.writeBy.passed():
			return 0, nil, os.ErrDeadlineExceeded
		case c.life.Err() != nil:
			return 0, nil, context.Cause(c.life)
		case c.sent < c.allowed:
			c.publishing = true
			return c.sent, p[:min(uint64(len(p)), c.allowed-c.sent, MaxPayload-maxHeader)], nil
		case c.ended:
			return 0, nil, fmt.Errorf("brokerlink: the peer has closed the connection: %w", syscall.EPIPE)
		}
		c.changed.Wait()
	}
}

// appendState appends the state of the connection, and remembers how much data it allows. The caller holds inbox.mu.
func (c *conn) appendState(b []byte) []byte {
	invariant.Held(&c.inbox.mu)

	c.granted = c.consumed + window
	s := connState{id: c.id, sent: c.sent, allowed: c.granted}
	return s.append(b)
}

// accept marks the connection as accepted. The caller holds inbox.mu.
func (c *conn) accept() {
	invariant.Held(&c.inbox.mu)

	if !c.open {
		c.open = true
		close(c.answered)
	}
}

// receive handles the next data, or the end of the data if last is set. It returns an error if data before the offset
// was lost, or if the peer sends more than it may. It drops repeated data. The caller holds inbox.mu.
func (c *conn) receive(offset uint64, data []byte, last bool) error {
	invariant.Held(&c.inbox.mu)

	c.silent = 0
	switch end := c.received + uint64(len(data)); {
	case offset > c.received:
		return fmt.Errorf("brokerlink: the broker has lost data from %q: %w", c.peer, syscall.ECONNRESET)
	case last:
		c.ended = true
	case offset < c.received: // repeated
	case end > c.granted:
		return fmt.Errorf("brokerlink: %q has sent more data than it may: %w", c.peer, syscall.ECONNRESET)
	case len(c.unread) == 0:
		c.unread = slices.Clip(data)
		c.received = end
	default:
		c.unread = append(c.unread, data...)
		c.received = end
	}
	c.changed.Broadcast()
	return nil
}

// fail ends the connection. Read still returns the data that has arrived. Only the first call has an effect. The caller
// holds inbox.mu.
func (c *conn) fail(err error) {
	invariant.Held(&c.inbox.mu)
	c.stop(err)
	delete(c.inbox.conns, c.id)
}

// breakOff calls fail with inbox.mu held.
func (c *conn) breakOff(err error) {
	c.inbox.mu.Lock()
	defer c.inbox.mu.Unlock()
	c.fail(err)
}

// Close implements net.Conn. It does not wait.
func (c *conn) Close() error {
	c.inbox.mu.Lock()
	defer c.inbox.mu.Unlock()
	if c.life.Err() == nil {
		c.inbox.reply(c.peer, message{kind: kindEnd, id: c.id, offset: c.sent})
	}
	c.unread = nil
	c.ended = false
	c.fail(net.ErrClosed)
	return nil
}

// SetDeadline implements net.Conn.
func (c *conn) SetDeadline(t time.Time) error {
	return errors.Join(c.SetReadDeadline(t), c.SetWriteDeadline(t))
}

// SetReadDeadline implements net.Conn.
func (c *conn) SetReadDeadline(t time.Time) error { return c.setDeadline(&c.readBy, t) }

// SetWriteDeadline implements net.Conn. If the broker does not take a message until publishGrace after the deadline,
// the connection breaks, because the message may be lost.
func (c *conn) SetWriteDeadline(t time.Time) error { return c.setDeadline(&c.writeBy, t) }

func (c *conn) setDeadline(d *deadline, t time.Time) error {
	c.inbox.mu.Lock()
	defer c.inbox.mu.Unlock()
	d.stop()
	*d = deadline{c.life, func() {}}
	if t.IsZero() {
		return nil
	}
	d.Context, d.stop = context.WithDeadline(c.life, t)
	context.AfterFunc(d, c.wake)
	return nil
}

// wake lets Read and Write check the deadlines and the end of the connection.
func (c *conn) wake() {
	c.inbox.mu.Lock()
	defer c.inbox.mu.Unlock()
	if offset := c.sent; c.publishing && c.writeBy.passed() {
		time.AfterFunc(publishGrace, func() {
			c.inbox.mu.Lock()
			defer c.inbox.mu.Unlock()
			if c.publishing && c.sent == offset {
				c.fail(os.ErrDeadlineExceeded)
			}
		})
	}
	c.changed.Broadcast()
}

// deadline ends at the deadline of Read or Write.
type deadline struct {
	context.Context
	stop context.CancelFunc
}

func (d deadline) passed() bool { return errors.Is(d.Err(), context.DeadlineExceeded) }

// LocalAddr implements net.Conn.
func (c *conn) LocalAddr() net.Addr { return address(c.inbox.name) }

// RemoteAddr implements net.Conn.
func (c *conn) RemoteAddr() net.Addr { return address(c.peer) }

// address is the name of an inbox.
type address string

// Network implements net.Addr.
func (address) Network() string { return "broker" }

// String implements net.Addr.
func (a address) String() string { return string(a) }
