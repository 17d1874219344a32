package brokerlink

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"sync"
	"syscall"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
)

const (
	// maxSilence is the number of heartbeats after which a silent peer counts as dead. A dial is repeated as often
	// before the address counts as dead.
	maxSilence = 3
	// settleTime is the time for all nodes to connect again after an outage of the broker. Until then, a missing inbox
	// does not prove that its node is dead.
	settleTime = 5 * time.Second
	// maxReplies is the number of queued replies. More are dropped, and the heartbeats replace them.
	maxReplies = 1024
	// maxConns is the number of connections at which a node accepts no more. An idle connection needs about 16 KiB, and
	// it costs its sender only one small message.
	maxConns = 2 * 8192
)

// inbox is one connection to the broker, with all connections to other nodes. It implements Handler.
type inbox struct {
	name    string
	network *network
	// life ends when the connection to the broker is lost, and ends all conns. The cause is the reason.
	life context.Context
	stop context.CancelCauseFunc
	// broker is set before ready is closed.
	broker Conn
	ready  chan struct{}
	// replies contains messages of functions that must not block.
	replies chan reply

	mu    sync.Mutex
	conns map[connID]*conn
	// settled is the time when all live nodes must be connected to the broker.
	settled time.Time
}

type reply struct {
	to      string
	message []byte
}

// connect opens the inbox of a network. The time settle begins when the broker has answered, because Connect may wait for the
// end of an outage.
func connect(ctx context.Context, n *network, settle time.Duration) (*inbox, error) {
	in := &inbox{name: n.name, network: n, ready: make(chan struct{}),
		replies: make(chan reply, maxReplies), conns: make(map[connID]*conn)}
	in.life, in.stop = context.WithCancelCause(n.life)
	broker, err := n.broker.Connect(ctx, n.name, in)
	if err != nil {
		in.stop(err)
		return nil, fmt.Errorf("brokerlink: cannot connect to the broker: %w", err)
	}
	in.settle(settle)
	in.broker = broker
	close(in.ready)
	return in, nil
}

// serve sends replies and heartbeats until the connection to the broker is lost, or until the network closes. It then
// closes the inbox, and returns the reason.
func (in *inbox) serve() error {
	beat := time.NewTicker(in.network.beat)
	defer beat.Stop()
	for in.life.Err() == nil {
		select {
		case r := <-in.replies:
			_ = in.publish(in.life, r.to, r.message)
		case <-beat.C:
			in.sendStates()
		case <-in.life.Done():
		case <-in.network.closing.Done():
			for len(in.replies) > 0 {
				r := <-in.replies
				_ = in.publish(in.life, r.to, r.message)
			}
			in.stop(net.ErrClosed)
		}
	}
	_ = in.broker.Close()
	return context.Cause(in.life)
}

// publish sends a message. If the inbox does not exist, all connections to it end.
func (in *inbox) publish(ctx context.Context, to string, message []byte) error {
	select {
	case <-in.ready:
	case <-ctx.Done():
		return ctx.Err()
	}
	err := in.broker.Publish(ctx, to, message)
	if errors.Is(err, ErrNoInbox) {
		in.NoInbox(to)
	}
	return err
}

// reply sends a message without waiting.
func (in *inbox) reply(to string, m message) {
	m.from = in.name
	select {
	case in.replies <- reply{to, m.append(nil)}:
	default:
	}
}

// sendStates sends a heartbeat to each peer. It ends the connections to peers that are silent.
func (in *inbox) sendStates() {
	states := make(map[string][]byte)
	in.mu.Lock()
	for _, c := range in.conns {
		if !c.open {
			continue
		}
		c.silent++
		if c.silent > maxSilence {
			c.fail(fmt.Errorf("brokerlink: no message from %q for %v: %w", c.peer, maxSilence*in.network.beat,
				syscall.ETIMEDOUT))
			continue
		}
		states[c.peer] = c.appendState(states[c.peer])
	}
	in.mu.Unlock()
	for peer, list := range states {
		m := message{kind: kindState, from: in.name, payload: list}
		_ = in.publish(in.life, peer, m.append(nil))
	}
}

// Receive implements Handler.
func (in *inbox) Receive(b []byte) {
	m, ok := parse(b)
	if !ok {
		in.network.log.Debug("the inbox has received an invalid message", "inbox", in.name, "bytes", len(b))
		return
	}
	in.mu.Lock()
	defer in.mu.Unlock()
	c := in.conns[m.id]
	switch m.kind {
	case kindOpen:
		if c == nil {
			in.accept(m)
		}
	case kindState:
		for _, s := range parseStates(m.payload) {
			c := in.conns[s.id]
			if c != nil {
				c.accept()
				c.allowed = max(c.allowed, s.allowed)
			}
			in.receive(c, message{kind: kindData, id: s.id, offset: s.sent, from: m.from})
		}
	case kindData, kindEnd:
		in.receive(c, m)
	case kindReset:
		if c != nil && c.open {
			c.fail(fmt.Errorf("brokerlink: the peer %q has reset the connection: %w", m.from, syscall.ECONNRESET))
		} else if c != nil {
			c.fail(fmt.Errorf("%w: %q does not listen", link.ErrRefused, m.from))
		}
	case kindEcho:
		if c != nil {
			c.echoed = true
			if c.reported {
				in.reply(c.peer, message{kind: kindOpen, id: c.id})
			}
		}
	}
}

// receive passes data, or the end of the data, to a connection. It resets the connection if that fails, or if c is nil
// because this node does not know the connection. The caller holds in.mu.
func (in *inbox) receive(c *conn, m message) {
	invariant.Held(&in.mu)

	if c != nil {
		err := c.receive(m.offset, m.payload, m.kind == kindEnd)
		if err == nil {
			return
		}
		c.fail(err)
	} else if m.kind == kindEnd {
		return
	}
	in.reply(m.from, message{kind: kindReset, id: m.id})
}

// accept handles a message that asks for a connection. If the answer is lost, the next heartbeat replaces it. Without
// an answer, the peer asks again. The caller holds in.mu.
func (in *inbox) accept(m message) {
	invariant.Held(&in.mu)

	l := in.network.listener.Load()
	if l == nil || l.life.Err() != nil {
		in.reply(m.from, message{kind: kindReset, id: m.id})
		return
	}
	if len(in.conns) >= maxConns {
		return
	}
	c := newConn(in, m.id, m.from)
	select {
	case l.arrived <- c:
		in.conns[c.id] = c
		c.accept()
		in.reply(c.peer, message{kind: kindState, payload: c.appendState(nil)})
	default:
	}
}

// NoInbox implements Handler. For a dial, it only counts after the echo has arrived. Before that, the returned message
// may be older than the dial, and the peer may have its inbox by now. So the node asks again after the echo.
func (in *inbox) NoInbox(peer string) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for _, c := range in.conns {
		switch {
		case c.peer != peer:
		case c.open || c.echoed:
			c.fail(in.missing(peer))
		default:
			c.reported = true
		}
	}
}

// missing returns the error for a peer without an inbox. The caller holds in.mu.
func (in *inbox) missing(peer string) error {
	invariant.Held(&in.mu)

	if time.Now().Before(in.settled) {
		return fmt.Errorf("brokerlink: %q has no inbox yet or gets no messages, because the broker has had an outage; retry soon", peer)
	}
	return fmt.Errorf("%w: no node uses the inbox %q", link.ErrRefused, peer)
}

// Lost implements Handler.
func (in *inbox) Lost(err error) {
	in.stop(fmt.Errorf("brokerlink: the broker is unreachable, and the node connects again: %w", err))
}

// checkBroker finds out whether the broker is the cause if a peer is silent for one heartbeat. That counts as an outage of the broker.
// It needs at most two heartbeats, so the result comes before the end of the dial.
func (in *inbox) checkBroker(dialing context.Context, peer string) {
	broker, ok := in.broker.(interface {
		Delivers(ctx context.Context, inbox string) bool
	})
	if !ok || !sleep.For(dialing, in.network.beat) {
		return
	}
	ctx, cancel := context.WithTimeout(dialing, in.network.beat)
	defer cancel()
	if !broker.Delivers(ctx, peer) && dialing.Err() == nil {
		in.settle(settleTime)
	}
}

// settle gives all living nodes this time to connect to the broker.
func (in *inbox) settle(d time.Duration) {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.settled = time.Now().Add(d)
}

// dial opens a connection to a peer.
func (in *inbox) dial(ctx context.Context, peer string) (net.Conn, error) {
	var id connID
	_, _ = rand.Read(id[:]) // never fails
	c := newConn(in, id, peer)
	in.mu.Lock()
	in.conns[id] = c
	in.mu.Unlock()
	var checking sync.WaitGroup
	defer checking.Wait()
	dialing, end := context.WithCancel(ctx)
	defer end()
	checking.Go(func() { in.checkBroker(dialing, peer) })
	again := time.NewTicker(in.network.beat)
	defer again.Stop()
	echo := message{kind: kindEcho, id: id, from: in.name}
	ask := message{kind: kindOpen, id: id, from: in.name}
	for range maxSilence {
		err := in.publish(ctx, in.name, echo.append(nil))
		if err == nil {
			err = in.publish(ctx, peer, ask.append(nil))
			if errors.Is(err, ErrNoInbox) {
				in.mu.Lock()
				err = in.missing(peer)
				in.mu.Unlock()
			}
		}
		if err != nil {
			c.breakOff(err)
		}
		select {
		case <-c.answered:
			return c, nil
		case <-c.life.Done():
			return nil, context.Cause(c.life)
		case <-ctx.Done():
			_ = c.Close()
			return nil, ctx.Err()
		case <-again.C:
		}
	}
	_ = c.Close()
	in.mu.Lock()
	defer in.mu.Unlock()
	switch {
	case !c.echoed:
		return nil, fmt.Errorf("brokerlink: no answer from %q, and the broker does not even return messages to this node: "+
			"check the broker", peer)
	case time.Now().Before(in.settled):
		return nil, in.missing(peer)
	}
	return nil, fmt.Errorf("%w: no answer from %q for %v, so its process has ended or hangs", link.ErrRefused, peer,
		maxSilence*in.network.beat)
}
