package brokerlink

import (
	"log/slog"
	"net"
	"testing"
	"time"

	"golang.org/x/net/nettest"
)

// openNetwork connects a node to a broker, and lets it listen.
func openNetwork(t testing.TB, b Broker, name string) *network {
	t.Helper()
	n := &network{broker: b, name: name, beat: time.Second, log: slog.New(slog.DiscardHandler)}
	if err := n.start(t.Context()); err != nil {
		t.Fatal(err)
	}
	if _, err := n.Listen(t.Context(), name); err != nil {
		t.Fatal(err)
	}
	return n
}

// pipe returns both ends of a connection.
func pipe(t testing.TB, a, b *network) (dialed, accepted net.Conn) {
	t.Helper()
	dialed, err := a.Dial(t.Context(), b.name)
	if err != nil {
		t.Fatal(err)
	}
	if accepted, err = b.listener.Load().Accept(); err != nil {
		t.Fatal(err)
	}
	return dialed, accepted
}

// TestConn runs the tests of package nettest, which check the behaviour of Read, Write, Close and the deadlines.
func TestConn(t *testing.T) {
	nettest.TestConn(t, func() (c1, c2 net.Conn, stop func(), err error) {
		broker := newMemory(later)
		a := openNetwork(t, broker, "a")
		b := openNetwork(t, broker, "b")
		c1, c2 = pipe(t, a, b)
		return c1, c2, func() { c1.Close(); c2.Close(); a.end(); b.end() }, nil
	})
}
