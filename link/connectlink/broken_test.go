package connectlink

import (
	"bytes"
	"context"
	"crypto/tls"
	"errors"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
	"github.com/cajun-go/cajun/link"
)

// TestOneConnectionFails closes or freezes one of the two connections of a stream. Both nodes must report the peer, and
// all goroutines of the stream must end. No other test runs meanwhile, because this one looks at all goroutines.
func TestOneConnectionFails(t *testing.T) {
	thorough.Only(t, "its healthy connections need an idle machine to stay within the timeouts")
	for _, test := range []struct {
		name string
		fail func(*proxy, int)
		busy bool
	}{
		{"closed, idle", (*proxy).cutOne, false}, {"closed, busy", (*proxy).cutOne, true},
		{"frozen, idle", (*proxy).freeze, false}, {"frozen, busy", (*proxy).freeze, true},
	} {
		for i, call := range []string{"Receive", "Send"} {
			t.Run(call+" "+test.name, func(t *testing.T) {
				times := func(t *transport) {
					t.silence = time.Second
					t.dialTimeout = time.Minute
				}
				a := openNode(t, "a", nil, times)
				b := openNode(t, "b", nil, times)
				wire := startProxy(t, b.Address())
				if err := a.send(b.at(wire.address()), 1); err != nil {
					t.Fatal(err)
				}
				eventually(t, "the frame", func() bool { return len(b.received()) == 1 })
				var senders sync.WaitGroup
				defer senders.Wait()
				if test.busy {
					senders.Go(func() { sendUntilDown(t.Context(), a, b) })
					senders.Go(func() { sendUntilDown(t.Context(), b, a) })
				}
				test.fail(wire, i)
				eventually(t, "PeerDown on both nodes", func() bool {
					_, downAtA := a.down("b")
					_, downAtB := b.down("a")
					return downAtA && downAtB
				})
				eventually(t, "the end of all goroutines", func() bool {
					stacks := make([]byte, 1<<20)
					stacks = stacks[:runtime.Stack(stacks, true)]
					return !bytes.Contains(stacks, []byte("connectlink.(*stream)")) &&
						!bytes.Contains(stacks, []byte("net/http.(*conn).serve"))
				})
			})
		}
	}
}

// TestTraffic checks the counters of bytes and streams.
func TestTraffic(t *testing.T) {
	a := openNode(t, "a", nil)
	b := openNode(t, "b", nil)
	wire := startProxy(t, b.Address())
	if err := a.send(b.at(wire.address()), 1); err != nil {
		t.Fatal(err)
	}
	eventually(t, "the frame", func() bool { return len(b.received()) == 1 })
	if sent, received := a.Traffic().Sent, b.Traffic().Received; sent == 0 || received == 0 || received > sent {
		t.Errorf("%d bytes sent and %d received", sent, received)
	}
	if got := a.Traffic(); got.Opened != 1 || got.Broken != 0 {
		t.Errorf("unexpected counters of an open stream: %+v", got)
	}
	wire.cutOne(0)
	eventually(t, "the end of the stream", func() bool { return a.Traffic().Broken == 1 })
}

// sendUntilDown sends large frames until the stream breaks.
func sendUntilDown(ctx context.Context, from, to *testNode) {
	large := link.Frame{Request: &link.Request{ID: 1, Payload: make([]byte, 64<<10)}}
	for from.Send(ctx, link.Peer{Session: to.session}, large) == nil {
	}
}

// TestSecondConnectionGoesElsewhere connects Receive to the peer, and Send to another node behind the same address. The
// other node must get no frame, and both ends of the stream must time out.
func TestSecondConnectionGoesElsewhere(t *testing.T) {
	thorough.Only(t, "its healthy connections need an idle machine to stay within the timeouts")
	t.Parallel()
	brief := WithDialTimeout(briefDial)
	a := openNode(t, "a", nil, brief)
	b := openNode(t, "b", nil, brief)
	other := openNode(t, "other", nil, brief)
	wire := startProxy(t, b.Address())
	wire.divert(other.Address())
	if err := a.send(b.at(wire.address()), 1); err != nil {
		t.Fatal(err)
	}
	eventually(t, "PeerDown on both nodes", func() bool {
		_, downAtA := a.down("b")
		_, downAtB := b.down("a")
		return downAtA && downAtB
	})
	if n := len(other.received()); n > 0 {
		t.Errorf("the other node got %d frames", n)
	}
}

// TestCloseWhileFrozen closes nodes with full buffers while the peer does not read.
func TestCloseWhileFrozen(t *testing.T) {
	thorough.Slow(t, "it waits for seconds of real time")
	t.Parallel()
	for name, config := range map[string]*tls.Config{"plain": nil, "TLS": mutualTLS(t)} {
		t.Run(name, func(t *testing.T) {
			secure := func(c *link.Config) { c.TLS = config }
			endless := func(t *transport) { t.silence = time.Hour } // Close must not wait for it
			a := openNode(t, "a", secure, endless)
			b := openNode(t, "b", secure, endless)
			wire := startProxy(t, b.Address())
			if err := a.send(b.at(wire.address()), 1); err != nil {
				t.Fatal(err)
			}
			eventually(t, "the frame", func() bool { return len(b.received()) == 1 })
			wire.freeze(0)
			wire.freeze(1)
			var senders sync.WaitGroup
			for range 20 { // 64 KiB each, more than the free space of a full buffer
				senders.Go(func() { sendUntilDown(t.Context(), a, b) })
				senders.Go(func() { sendUntilDown(t.Context(), b, a) })
			}
			eventually(t, "full buffers", func() bool { return a.sendersWait("b") && b.sendersWait("a") })
			began := time.Now()
			if err := errors.Join(a.Close(), b.Close()); err != nil || (thorough.On() && time.Since(began) > defaultSilence/2) {
				t.Errorf("Close says %v after %v", err, time.Since(began))
			}
			senders.Wait()
		})
	}
}

// sendersWait reports whether senders wait for room on the stream to a session.
func (n *testNode) sendersWait(session string) bool {
	s := n.peers.open(link.Peer{Session: session})
	if s == nil {
		return false
	}
	s.out.mu.Lock()
	defer s.out.mu.Unlock()
	return len(s.out.waiting) > 0
}
