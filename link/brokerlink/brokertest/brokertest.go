// Package brokertest contains the tests that every brokerlink.Broker must pass.
//
//	brokertest.Run(t, myBroker, myServer)
package brokertest

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/cajun-go/cajun/link/brokerlink"
)

// patience is the maximum time that a test waits for an expected event.
const patience = 30 * time.Second

// A Server can be killed and started again at the same address.
type Server interface {
	Kill()
	Start() error
}

// Run tests a Broker that can tell that an inbox does not exist. It restarts the server. Use RunLink, too.
func Run(t *testing.T, broker brokerlink.Broker, server Server) {
	t.Run("Order", func(t *testing.T) { testOrder(t, broker) })
	t.Run("NoInbox", func(t *testing.T) { testNoInbox(t, broker) })
	t.Run("Reopen", func(t *testing.T) { testReopen(t, broker) })
	t.Run("Close", func(t *testing.T) { testClose(t, broker) })
	t.Run("Restart", func(t *testing.T) { testRestart(t, broker, server) })
}

// An Inbox is a connection that records the calls of its Handler.
type Inbox struct {
	brokerlink.Conn
	t    *testing.T
	name string

	mu      sync.Mutex
	changed chan struct{}
	got     []string
	missing []string
	lost    error
	closed  bool
}

// Connect opens an inbox, which is closed at the end of the test.
func Connect(t *testing.T, broker brokerlink.Broker, name string) *Inbox {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	i := &Inbox{t: t, name: name, changed: make(chan struct{})}
	conn, err := broker.Connect(ctx, name, i)
	if err != nil {
		t.Fatalf("Connect: %v", err)
	}
	i.Conn = conn
	t.Cleanup(func() { _ = i.Close() })
	return i
}

func (i *Inbox) record(f func()) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if i.closed || i.lost != nil {
		i.t.Errorf("the handler of %s was called after Close or Lost", i.name)
	}
	f()
	close(i.changed)
	i.changed = make(chan struct{})
}

// Receive implements brokerlink.Handler.
func (i *Inbox) Receive(m []byte) { i.record(func() { i.got = append(i.got, string(m)) }) }

// NoInbox implements brokerlink.Handler.
func (i *Inbox) NoInbox(name string) { i.record(func() { i.missing = append(i.missing, name) }) }

// Lost implements brokerlink.Handler.
func (i *Inbox) Lost(err error) { i.record(func() { i.lost = err }) }

// await waits until the condition holds, which it calls with the lock held.
func (i *Inbox) await(what string, holds func() bool) {
	i.t.Helper()
	timeout := time.After(patience)
	for {
		i.mu.Lock()
		done := holds()
		changed := i.changed
		i.mu.Unlock()
		if done {
			return
		}
		select {
		case <-changed:
		case <-timeout:
			i.t.Fatalf("%s: timeout after %v, while waiting for %s", i.name, patience, what)
		}
	}
}

// Await waits until the inbox has received the given number of messages, and returns them.
func (i *Inbox) Await(count int) (messages []string) {
	i.t.Helper()
	i.await("messages", func() bool {
		messages = slices.Clone(i.got)
		return len(messages) >= count
	})
	return messages
}

// AwaitLost waits until the connection is lost, and closes it.
func (i *Inbox) AwaitLost() {
	i.t.Helper()
	i.await("Lost", func() bool { return i.lost != nil })
	if err := i.Close(); err != nil {
		i.t.Errorf("Close: %v", err)
	}
}

// AwaitNoInbox sends a message to an inbox, and waits until the broker reports that the inbox is missing.
func (i *Inbox) AwaitNoInbox(name string) {
	i.t.Helper()
	i.mu.Lock()
	i.missing = nil
	i.mu.Unlock()
	if err := i.Publish(i.t.Context(), name, []byte("to nobody")); errors.Is(err, brokerlink.ErrNoInbox) {
		return
	} else if err != nil {
		i.t.Errorf("Publish: %v", err)
	}
	i.await("ErrNoInbox or a call of NoInbox, because "+name+" does not exist or was closed", func() bool {
		return slices.Contains(i.missing, name)
	})
}

// Send publishes a message.
func (i *Inbox) Send(to, message string) {
	i.t.Helper()
	if err := i.Publish(i.t.Context(), to, []byte(message)); err != nil {
		i.t.Errorf("Publish: %v", err)
	}
}

// Close closes the connection.
func (i *Inbox) Close() error {
	err := i.Conn.Close()
	i.mu.Lock()
	defer i.mu.Unlock()
	i.closed = true
	return err
}

// testOrder also checks that Publish does not retain messages.
func testOrder(t *testing.T, broker brokerlink.Broker) {
	const publishers, each = 8, 200
	a := Connect(t, broker, "order.a")
	b := Connect(t, broker, "order.b")
	var wg sync.WaitGroup
	for p := range publishers {
		wg.Go(func() {
			message := make([]byte, brokerlink.MaxPayload)
			for n := range each {
				size := max(2, n*len(message)/(each-1))
				message[0], message[1], message[size-1] = byte(p), byte(n), byte(n)
				if err := a.Publish(t.Context(), b.name, message[:size]); err != nil {
					t.Errorf("Publish: %v", err)
				}
			}
		})
	}
	wg.Wait()
	next := make([]byte, publishers)
	for _, m := range b.Await(publishers * each) {
		p := m[0]
		n := m[1]
		if n != next[p] || m[len(m)-1] != n || len(m) != max(2, int(n)*brokerlink.MaxPayload/(each-1)) {
			t.Fatalf("message %d of publisher %d arrived with %d bytes, instead of message %d", n, p, len(m), next[p])
		}
		next[p]++
	}
}

// testNoInbox creates and deletes an inbox repeatedly. No message may reach a later inbox of the same name.
func testNoInbox(t *testing.T, broker brokerlink.Broker) {
	a := Connect(t, broker, "missing.a")
	const name = "missing.b"
	for round := range 3 {
		started := time.Now()
		a.AwaitNoInbox(name)
		if took := time.Since(started); took > 3*time.Second {
			t.Errorf("round %d: the missing inbox was noticed after %v", round, took)
		}
		b := Connect(t, broker, name)
		a.Send(name, "new")
		if got := b.Await(1); got[0] != "new" {
			t.Errorf("round %d: received %q", round, got)
		}
		if err := b.Close(); err != nil {
			t.Errorf("Close: %v", err)
		}
	}
	a.Send(a.name, "still works")
	a.Await(1)
}

// testReopen opens an inbox again while others send to it.
func testReopen(t *testing.T, broker brokerlink.Broker) {
	a := Connect(t, broker, "reopen.a")
	b := Connect(t, broker, "reopen.b")
	a.Send(b.name, "old")
	b.Await(1)
	if err := b.Close(); err != nil {
		t.Errorf("Close: %v", err)
	}
	b = Connect(t, broker, b.name)
	a.Send(b.name, "new")
	if got := b.Await(1); got[0] != "new" {
		t.Errorf("received %q", got)
	}
}

// testClose closes an inbox while messages arrive.
func testClose(t *testing.T, broker brokerlink.Broker) {
	a := Connect(t, broker, "close.a")
	b := Connect(t, broker, "close.b")
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() {
		for ctx.Err() == nil {
			_ = a.Publish(ctx, b.name, []byte("m"))
		}
	})
	b.Await(100)
	for range 2 {
		if err := b.Close(); err != nil {
			t.Errorf("Close: %v", err)
		}
	}
	if err := b.Publish(t.Context(), a.name, []byte("m")); err == nil {
		t.Error("Publish works after Close")
	}
	a.AwaitNoInbox(b.name)
	cancel()
	wg.Wait()
	if _, err := broker.Connect(ctx, "close.c", a); !errors.Is(err, context.Canceled) {
		t.Errorf("Connect with an ended context says %v", err)
	}
}

func testRestart(t *testing.T, broker brokerlink.Broker, server Server) {
	a := Connect(t, broker, "restart.a")
	b := Connect(t, broker, "restart.b")
	a.Send(b.name, "before")
	b.Await(1)
	server.Kill()
	a.AwaitLost()
	b.AwaitLost()
	ctx, cancel := context.WithTimeout(t.Context(), time.Second)
	defer cancel()
	if _, err := broker.Connect(ctx, a.name, a); err == nil {
		t.Fatal("Connect works without a server")
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	a, b = Connect(t, broker, a.name), Connect(t, broker, b.name)
	a.Send(b.name, "after")
	if got := b.Await(1); got[0] != "after" {
		t.Errorf("received %q", got)
	}
}
