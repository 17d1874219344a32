package connectlink

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// pipes is a Network in memory, so that a synctest bubble can contain it.
type pipes struct {
	listeners map[string]*pipeListener
	// isBroken makes all connections accept data and lose it.
	isBroken atomic.Bool
}

// Listen implements Network.
func (p *pipes) Listen(_ context.Context, address string) (net.Listener, error) {
	l := &pipeListener{address: address, dialed: make(chan net.Conn), closed: make(chan struct{})}
	p.listeners[address] = l
	return l, nil
}

// Dial implements Network.
func (p *pipes) Dial(_ context.Context, address string) (net.Conn, error) {
	mine, other := net.Pipe()
	l := p.listeners[address]
	select {
	case l.dialed <- lossy{other, p}:
		return lossy{mine, p}, nil
	case <-l.closed:
		return nil, link.ErrRefused
	}
}

type pipeListener struct {
	address string
	dialed  chan net.Conn
	closed  chan struct{}
}

// Accept implements net.Listener.
func (l *pipeListener) Accept() (net.Conn, error) {
	select {
	case conn := <-l.dialed:
		return conn, nil
	case <-l.closed:
		return nil, net.ErrClosed
	}
}

// Close implements net.Listener.
func (l *pipeListener) Close() error {
	close(l.closed)
	return nil
}

// Addr implements net.Listener.
func (l *pipeListener) Addr() net.Addr { return &net.UnixAddr{Name: l.address} }

type lossy struct {
	net.Conn
	network *pipes
}

func (l lossy) Write(b []byte) (int, error) {
	if l.network.isBroken.Load() {
		return len(b), nil
	}
	return l.Conn.Write(b)
}

func TestSilentPeerIsFoundOut(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		network := &pipes{listeners: make(map[string]*pipeListener)}
		open := func(session string) *testNode {
			return openNode(t, session, func(c *link.Config) { c.Listen = session }, WithNetwork(network))
		}
		a := open("a")
		b := open("b")
		if err := a.send(b.peer(), 1); err != nil {
			t.Fatal(err)
		}
		// The stream is idle but alive, because both sides send heartbeats.
		time.Sleep(time.Hour)
		if !a.Connected("b") || !b.Connected("a") {
			t.Fatal("an idle stream was given up")
		}
		network.isBroken.Store(true)
		time.Sleep(defaultSilence)
		synctest.Wait() // after a heartbeat in the moment of the break, the last tick is at this very time
		for n, peer := range map[*testNode]string{a: "b", b: "a"} {
			if _, down := n.down(peer); !down {
				t.Errorf("%s did not notice that %s is silent", n.session, peer)
			}
		}
	})
}
