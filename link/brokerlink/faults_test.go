package brokerlink

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cajun-go/cajun/internal/test/support/bubble"
	"github.com/cajun-go/cajun/link"
)

// patience is the maximum time that a test waits for an expected event.
const patience = 20 * time.Second

// inBubble returns a test that runs with fake time.
func inBubble(test func(*testing.T)) func(*testing.T) {
	return func(t *testing.T) { bubble.Test(t, test) }
}

// openPair opens two networks, and closes them at the end of the test.
func openPair(t *testing.T, broker *memory) (a, b *network) {
	t.Helper()
	a, b = openNetwork(t, broker, "a"), openNetwork(t, broker, "b")
	t.Cleanup(func() { a.end(); b.end() })
	return a, b
}

// TestLostMessage transfers data while the broker loses messages. Either all data arrives, or both ends notice the loss
// soon.
func TestLostMessage(t *testing.T) {
	const pieces = 30 // more than fit into a window
	data := bytes.Repeat([]byte("0123456789abcdef"), pieces<<10)
	for name, test := range map[string]struct {
		kind     kind
		lost     []int // numbers of the lost messages among those of this kind
		complete bool
	}{
		"first question": {kindOpen, []int{1}, true},
		"first answer":   {kindState, []int{1}, true},
		"more room":      {kindState, []int{2, 3}, true},
		"data":           {kindData, []int{2}, false},
		"last data":      {kindData, []int{pieces}, false},
		"end":            {kindEnd, []int{1}, false},
	} {
		t.Run(name, inBubble(func(t *testing.T) {
			broker := newMemory(later)
			seen := 0
			broker.copies = func(_ string, m message) int {
				if m.kind != test.kind {
					return 1
				}
				seen++
				if slices.Contains(test.lost, seen) {
					return 0
				}
				return 1
			}
			a, b := openPair(t, broker)
			dialed, accepted := pipe(t, a, b)
			written := make(chan error, 1)
			go func() {
				var err error
				for piece := range slices.Chunk(data, len(data)/pieces) {
					if err == nil {
						_, err = dialed.Write(piece)
					}
				}
				if err == nil && test.kind != kindData {
					err = dialed.Close()
				}
				written <- err
			}()
			for _, end := range []net.Conn{dialed, accepted} {
				_ = end.SetDeadline(time.Now().Add(patience))
			}
			got, err := io.ReadAll(accepted)
			if !bytes.HasPrefix(data, got) {
				t.Error("the data changed")
			}
			if test.complete && (err != nil || len(got) != len(data)) {
				t.Errorf("got %d of %d bytes, %v", len(got), len(data), err)
			}
			if !test.complete && !errors.Is(err, syscall.ECONNRESET) {
				t.Errorf("Read says %v after %d of %d bytes", err, len(got), len(data))
			}
			if err := <-written; err != nil && test.kind != kindData {
				t.Errorf("Write says %v", err)
			}
			if test.kind == kindData {
				if _, err := dialed.Read(make([]byte, 1)); !errors.Is(err, syscall.ECONNRESET) {
					t.Errorf("Read of the writer says %v", err)
				}
			}
		}))
	}
}

// TestSlowReader checks that a writer waits when the peer has not read a window of data.
func TestSlowReader(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		a, b := openPair(t, newMemory(later))
		dialed, accepted := pipe(t, a, b)
		_ = dialed.SetWriteDeadline(time.Now().Add(100 * time.Millisecond))
		if n, err := dialed.Write(make([]byte, 2*window)); n != window || !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Errorf("wrote %d bytes, %v", n, err)
		}
		if _, err := io.ReadFull(accepted, make([]byte, window)); err != nil {
			t.Fatal(err)
		}
		_ = dialed.SetWriteDeadline(time.Now().Add(patience))
		if _, err := dialed.Write(make([]byte, window/2)); err != nil {
			t.Errorf("Write says %v after the peer has read", err)
		}
	})
}

// TestGreedyWriter lets a peer send more data than it may. The connection must break, because the data would fill the
// memory of this node.
func TestGreedyWriter(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		a, b := openPair(t, newMemory(later))
		dialed, accepted := pipe(t, a, b)
		for _, end := range []net.Conn{dialed, accepted} {
			_ = end.SetDeadline(time.Now().Add(patience))
		}
		a.inbox.Load().mu.Lock()
		dialed.(*conn).allowed = 4 * window
		a.inbox.Load().mu.Unlock()
		_, _ = dialed.Write(make([]byte, 4*window))
		time.Sleep(time.Second) // everything arrives before the reader makes room for more
		if got, err := io.ReadAll(accepted); len(got) > window || !errors.Is(err, syscall.ECONNRESET) {
			t.Errorf("got %d bytes, %v", len(got), err)
		}
	})
}

// TestSmallPieces checks that the pieces of unread data are joined, because thousands of messages need much more memory
// than their data.
func TestSmallPieces(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		a, b := openPair(t, newMemory(later))
		dialed, accepted := pipe(t, a, b)
		const pieces = 1000
		for i := range pieces {
			if _, err := dialed.Write([]byte{byte(i)}); err != nil {
				t.Fatal(err)
			}
		}
		synctest.Wait()
		got := make([]byte, 2*pieces)
		if n, err := accepted.Read(got); n != pieces || got[pieces-1] != byte((pieces-1)%256) {
			t.Errorf("Read returns %d bytes, %v", n, err)
		}
	})
}

// TestFlood lets a peer ask for too many connections.
func TestFlood(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		_, b := openPair(t, newMemory(never))
		in := b.inbox.Load()
		for i := range 2 * maxConns {
			open := message{kind: kindOpen, id: connID{byte(i), byte(i >> 8), byte(i >> 16)}, from: "stranger"}
			in.Receive(open.append(nil))
			select {
			case <-b.listener.Load().arrived:
			default:
			}
		}
		in.mu.Lock()
		defer in.mu.Unlock()
		if accepted := len(in.conns); accepted != maxConns {
			t.Errorf("the node has accepted %d connections", accepted)
		}
	})
}

// TestSilence checks that an idle connection stays open, and ends soon after the messages of the peer stay away.
func TestSilence(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		broker := newMemory(never)
		a, b := openPair(t, broker)
		_, accepted := pipe(t, a, b)
		_ = accepted.SetReadDeadline(time.Now().Add((maxSilence + 2) * a.beat))
		if _, err := accepted.Read(make([]byte, 1)); !errors.Is(err, os.ErrDeadlineExceeded) {
			t.Fatalf("an idle connection ended: %v", err)
		}
		broker.change(func() { broker.copies = func(string, message) int { return 0 } })
		_ = accepted.SetReadDeadline(time.Now().Add(patience))
		if _, err := accepted.Read(make([]byte, 1)); !errors.Is(err, syscall.ETIMEDOUT) {
			t.Errorf("Read says %v", err)
		}
	})
}

// TestStuckBroker checks that a deadline and Close end a Write for which the broker takes no message.
func TestStuckBroker(t *testing.T) {
	for name, end := range map[string]func(net.Conn) error{
		"deadline": func(c net.Conn) error { return c.SetWriteDeadline(time.Now().Add(10 * time.Millisecond)) },
		"close":    net.Conn.Close,
	} {
		t.Run(name, inBubble(func(t *testing.T) {
			broker := newMemory(later)
			a, b := openPair(t, broker)
			dialed, _ := pipe(t, a, b)
			broker.stuck.Store(true)
			written := make(chan error, 1)
			go func() {
				_, err := dialed.Write([]byte("data"))
				written <- err
			}()
			synctest.Wait()
			if err := end(dialed); err != nil {
				t.Fatal(err)
			}
			if err := <-written; !errors.Is(err, os.ErrDeadlineExceeded) && !errors.Is(err, net.ErrClosed) {
				t.Errorf("Write says %v", err)
			}
		}))
	}
}

// removeInbox ends a node without messages to its peers.
func removeInbox(_ *testing.T, broker *memory, b *network, _ net.Conn) {
	broker.change(func() { broker.inboxes[b.name].remove() })
}

// TestEnd ends a connection in several ways, and checks what Read says at the other node.
func TestEnd(t *testing.T) {
	for name, test := range map[string]struct {
		reports reports
		end     func(*testing.T, *memory, *network, net.Conn)
		want    error
	}{
		"closed": {never, func(_ *testing.T, broker *memory, b *network, accepted net.Conn) {
			broker.change(func() { // so the broker takes no message yet
				for range 20 {
					b.inbox.Load().reply("a", message{kind: kindEcho})
				}
				_ = accepted.Close()
				b.close()
			})
			b.end()
		}, io.EOF},
		"inbox is missing":          {later, removeInbox, link.ErrRefused},
		"inbox is missing, at once": {atOnce, removeInbox, link.ErrRefused},
		"another process": {never, func(t *testing.T, broker *memory, b *network, accepted net.Conn) {
			removeInbox(t, broker, b, accepted)
			t.Cleanup(openNetwork(t, broker, "b").end)
		}, syscall.ECONNRESET},
		"broker restarts": {later, func(_ *testing.T, broker *memory, _ *network, _ net.Conn) {
			broker.restart()
		}, errDown},
		"broker closes the connection": {later, func(_ *testing.T, broker *memory, _ *network, _ net.Conn) {
			broker.change(func() { broker.inboxes["a"].in.Lost(io.EOF) })
		}, io.ErrUnexpectedEOF}, // EOF would mean that the data is complete.
	} {
		t.Run(name, inBubble(func(t *testing.T) {
			broker := newMemory(test.reports)
			a, b := openPair(t, broker)
			dialed, accepted := pipe(t, a, b)
			test.end(t, broker, b, accepted)
			_ = dialed.SetReadDeadline(time.Now().Add(patience))
			if _, err := dialed.Read(make([]byte, 1)); !errors.Is(err, test.want) {
				t.Errorf("Read says %v", err)
			}
		}))
	}
}

// TestNoFalseDeath dials through a broker that delivers nothing. That does not prove that the peer is dead.
func TestNoFalseDeath(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		broker := newMemory(never)
		a, b := openPair(t, broker)
		broker.change(func() { broker.copies = func(string, message) int { return 0 } })
		if _, err := a.Dial(t.Context(), b.name); err == nil || errors.Is(err, link.ErrRefused) {
			t.Errorf("Dial says %v", err)
		}
	})
}

// waiting is a broker whose Connect waits until it may answer, like Kafka after the crash of one of its servers.
type waiting struct {
	*memory
	answers chan struct{}
}

func (w waiting) Connect(ctx context.Context, inbox string, in Handler) (Conn, error) {
	select {
	case <-w.answers:
		return w.memory.Connect(ctx, inbox, in)
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// TestSlowReconnect checks that the other nodes get their time to connect again, however long this node has needed.
func TestSlowReconnect(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		broker := waiting{newMemory(atOnce), make(chan struct{}, 1)}
		broker.answers <- struct{}{}
		a := openNetwork(t, broker, "a")
		defer a.end()
		broker.restart()
		time.Sleep(2 * settleTime) // fake time
		broker.answers <- struct{}{}
		synctest.Wait()
		if _, err := a.Dial(t.Context(), "b"); err == nil || !strings.Contains(err.Error(), "no inbox yet") {
			t.Errorf("Dial says %v", err)
		}
	})
}

// TestHangingNode dials a node that has an inbox but does not read it. The error must not say that the inbox is
// missing.
func TestHangingNode(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		broker := newMemory(later)
		a, b := openPair(t, broker)
		broker.change(func() {
			broker.copies = func(to string, _ message) int {
				if to == b.name {
					return 0
				}
				return 1
			}
		})
		_, err := a.Dial(t.Context(), b.name)
		if !errors.Is(err, link.ErrRefused) || !strings.Contains(err.Error(), "no answer") {
			t.Errorf("Dial says %v", err)
		}
	})
}

// partial is a broker that can stop one inbox, like Kafka with more servers than replicas. It is also its own Conn.
type partial struct {
	*memory
	Conn
	stopped *atomic.Bool
}

func (p partial) Connect(ctx context.Context, inbox string, in Handler) (_ Conn, err error) {
	p.Conn, err = p.memory.Connect(ctx, inbox, in)
	return p, err
}

func (p partial) Delivers(ctx context.Context, _ string) bool {
	if p.stopped.Load() {
		<-ctx.Done()
	}
	return ctx.Err() == nil
}

// TestStoppedInbox dials a silent node while the inbox of this node works. The peer only counts as dead if the broker has delivered to
// it for some time.
func TestStoppedInbox(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		broker := partial{memory: newMemory(never), stopped: new(atomic.Bool)}
		a := openNetwork(t, broker, "a")
		defer a.end()
		for i, step := range []struct{ stopped, dead bool }{{false, true}, {true, false}, {false, false}, {false, true}} {
			broker.stopped.Store(step.stopped)
			if _, err := a.Dial(t.Context(), "b"); err == nil || errors.Is(err, link.ErrRefused) != step.dead {
				t.Errorf("step %d: Dial says %v", i, err)
			}
		}
		// A dial that is given up during the check says nothing about the broker.
		broker.stopped.Store(true)
		ctx, cancel := context.WithTimeout(t.Context(), a.beat*3/2)
		defer cancel()
		_, _ = a.Dial(ctx, "b")
		broker.stopped.Store(false)
		if _, err := a.Dial(t.Context(), "b"); !errors.Is(err, link.ErrRefused) {
			t.Errorf("Dial says %v", err)
		}
	})
}

// TestLateReport dials a node that has just got its inbox, while the broker still reports that an earlier message found
// no inbox.
func TestLateReport(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		broker := newMemory(later)
		a, b := openPair(t, broker)
		broker.change(func() {
			broker.copies = func(_ string, m message) int {
				if m.kind == kindEcho {
					a.inbox.Load().NoInbox(b.name)
				}
				return 1
			}
		})
		pipe(t, a, b)
	})
}

// overtaking is a broker whose reports about missing inboxes overtake messages.
type overtaking struct{ *memory }

func (o overtaking) Connect(ctx context.Context, inbox string, in Handler) (Conn, error) {
	return o.memory.Connect(ctx, inbox, slow{in})
}

type slow struct{ Handler }

func (s slow) Receive(m []byte) { time.AfterFunc(time.Millisecond, func() { s.Handler.Receive(m) }) }

// TestEarlyReport dials a missing inbox. The broker reports that before it returns the earlier message to this node.
func TestEarlyReport(t *testing.T) {
	bubble.Test(t, func(t *testing.T) {
		a := openNetwork(t, overtaking{newMemory(later)}, "a")
		defer a.end()
		began := time.Now()
		_, err := a.Dial(t.Context(), "gone")
		if took := time.Since(began); !errors.Is(err, link.ErrRefused) || took >= a.beat {
			t.Errorf("Dial says %v after %v", err, took)
		}
	})
}

// TestRefusal checks dials that can never succeed. They must fail at once.
func TestRefusal(t *testing.T) {
	for name, how := range map[string]reports{"later": later, "at once": atOnce} {
		t.Run(name, inBubble(func(t *testing.T) {
			a, b := openPair(t, newMemory(how))
			_ = b.listener.Load().Close()
			began := time.Now()
			for address, want := range map[string]error{
				"b": link.ErrRefused, "gone": link.ErrRefused, "a": link.ErrWrongPeer,
			} {
				if _, err := a.Dial(t.Context(), address); !errors.Is(err, want) {
					t.Errorf("Dial of %q says %v", address, err)
				}
			}
			if _, err := a.Dial(t.Context(), "127.0.0.1:80"); !strings.Contains(err.Error(), "the same link") {
				t.Errorf("Dial of a TCP address says %v", err)
			}
			if waited := time.Since(began); waited > 0 {
				t.Errorf("the answers took %v", waited)
			}
		}))
	}
}
