package brokerlink

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
)

// network connects a node to the broker, again and again until end is called. It implements connectlink.Network.
type network struct {
	broker Broker
	name   string // of the inbox
	beat   time.Duration
	log    *slog.Logger

	inbox    atomic.Pointer[inbox]    // the latest one, even if it is lost
	listener atomic.Pointer[listener] // nil until the node listens
	// closing ends when nothing new may start. life ends when everything must stop.
	closing, life context.Context
	close, stop   context.CancelFunc
	running       sync.WaitGroup
}

// closeGrace limits the time in which Close sends the last messages.
const closeGrace = 250 * time.Millisecond

// start connects n to the broker.
func (n *network) start(ctx context.Context) error {
	n.life, n.stop = context.WithCancel(context.Background())
	n.closing, n.close = context.WithCancel(n.life)
	in, err := connect(ctx, n, 0)
	if err != nil {
		n.stop()
		return err
	}
	n.inbox.Store(in)
	n.running.Go(n.run)
	return nil
}

// run connects to the broker again whenever the connection is lost.
func (n *network) run() {
	backoff := sleep.Backoff{First: 20 * time.Millisecond, Longest: time.Second, Jitter: sleep.AroundStep}
	failures := 0
	for {
		began := time.Now()
		err := n.inbox.Load().serve()
		if n.closing.Err() != nil {
			return
		}
		n.log.Warn("the link has lost its broker, and connects again", "inbox", n.name, "error", err)
		if time.Since(began) > settleTime {
			failures = 0
		}
		for in := (*inbox)(nil); in == nil; {
			failures++
			if !backoff.Wait(n.closing, failures) {
				return
			}
			in, err = connect(n.closing, n, settleTime)
			if err != nil {
				n.log.Debug("the link cannot connect to its broker yet", "inbox", n.name, "error", err)
				continue
			}
			n.inbox.Store(in)
			n.log.Info("the link is connected to its broker again", "inbox", n.name)
		}
	}
}

// end closes all connections, and the connection to the broker.
func (n *network) end() {
	n.close()
	defer n.stop()
	defer time.AfterFunc(closeGrace, n.stop).Stop()
	n.running.Wait()
}

// Dial implements connectlink.Network.
func (n *network) Dial(ctx context.Context, address string) (net.Conn, error) {
	switch {
	case !isName(address):
		return nil, fmt.Errorf("brokerlink: %q is not the name of an inbox: use the same link for all nodes", address)
	case address == n.name:
		return nil, fmt.Errorf("%w: %q is the inbox of this node", link.ErrWrongPeer, address)
	}
	return n.inbox.Load().dial(ctx, address)
}

// Listen implements connectlink.Network. The address is the name of the inbox.
func (n *network) Listen(context.Context, string) (net.Listener, error) {
	l := &listener{name: n.name, arrived: make(chan *conn, maxReplies)}
	l.life, l.stop = context.WithCancel(n.closing)
	n.listener.Store(l)
	return l, nil
}

// listener returns the connections that peers have opened.
type listener struct {
	name    string
	arrived chan *conn
	life    context.Context
	stop    context.CancelFunc
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	select {
	case c := <-l.arrived:
		return c, nil
	case <-l.life.Done():
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (l *listener) Close() error {
	l.stop()
	return nil
}

// Addr implements net.Listener.
func (l *listener) Addr() net.Addr { return address(l.name) }
