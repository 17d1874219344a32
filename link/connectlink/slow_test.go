package connectlink

import (
	"crypto/tls"
	"io"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
)

// briefSilence is shorter than the transfer of the largest message through a slow proxy, which takes 5 s. It is not
// much shorter, because a busy machine may delay the proxy by more than a second.
const briefSilence = 4 * time.Second

// TestSlowIsNotSilent sends large messages in both directions over slow connections. The stream must not time out,
// because some data arrives all the time.
func TestSlowIsNotSilent(t *testing.T) {
	thorough.Only(t, "its healthy connections need an idle machine to stay within the timeouts")
	t.Parallel()
	for name, config := range map[string]*tls.Config{"plain": nil, "TLS": mutualTLS(t)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			brief := func(t *transport) { t.silence = briefSilence }
			secure := func(c *link.Config) { c.TLS = config }
			a := openNode(t, "a", secure, brief)
			b := openNode(t, "b", secure, brief)
			wire := startProxy(t, b.Address())
			if err := a.probe(b.at(wire.address())); err != nil {
				t.Fatal(err)
			}
			eventually(t, "the stream", func() bool { return b.Connected("a") })
			wire.slow()
			large := link.Frame{Request: &link.Request{ID: 1, Payload: make([]byte, link.DefaultMaxMessage)}}
			for from, to := range map[*testNode]string{a: "b", b: "a"} {
				if err := from.Send(t.Context(), link.Peer{Session: to}, large); err != nil {
					t.Fatal(err)
				}
			}
			eventually(t, "both messages", func() bool {
				for n, peer := range map[*testNode]string{a: "b", b: "a"} {
					if err, down := n.down(peer); down {
						t.Fatalf("PeerDown: %v", err)
					}
				}
				return len(a.received()) == 1 && len(b.received()) == 1
			})
		})
	}
}

// TestBusyProcessKeepsConnection checks that no data is lost if a process does not read for some seconds, even with a
// full receive buffer.
func TestBusyProcessKeepsConnection(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	dialed, accepted := connectTCP(t)
	const size = 32 << 20 // more than the buffers of both sides can store
	written := make(chan error, 1)
	go func() {
		_, err := dialed.Write(make([]byte, size))
		written <- err
	}()
	busy := time.NewTimer(4 * time.Second)
	select {
	case err := <-written:
		t.Fatalf("writing ends while nobody reads: %v", err)
	case <-busy.C:
	}
	if n, err := io.CopyN(io.Discard, accepted, size); err != nil {
		t.Errorf("%d bytes arrive, then %v", n, err)
	}
	if err := <-written; err != nil {
		t.Error(err)
	}
}

// TestSlowEndIsNotSilent makes a node end the stream that it has dialed, because both nodes have dialed. Reading the
// rest of the other node's data may take longer than the limit for silence.
func TestSlowEndIsNotSilent(t *testing.T) {
	thorough.Only(t, "its healthy connections need an idle machine to stay within the timeouts")
	t.Parallel()
	brief := func(t *transport) { t.silence = briefSilence }
	a := openNode(t, "a", nil, brief)
	b := openNode(t, "b", nil, brief)
	wire := startProxy(t, a.Address())
	if err := b.send(a.at(wire.address()), 1); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the stream", func() bool { return len(a.received()) == 1 })
	wire.slow()
	large := link.Frame{Request: &link.Request{ID: 1, Payload: make([]byte, link.DefaultMaxMessage)}}
	if err := a.Send(t.Context(), link.Peer{Session: "b"}, large); err != nil {
		t.Fatal(err)
	}
	if err := a.probe(b.peer()); err != nil { // this call dials
		t.Fatal(err)
	}
	eventually(t, "the message", func() bool {
		if err, down := a.down("b"); down {
			t.Fatalf("PeerDown: %v", err)
		}
		return len(b.received()) == 1
	})
	eventually(t, "one stream", func() bool { return a.streamsTo("b") == 1 && b.streamsTo("a") == 1 })
}
