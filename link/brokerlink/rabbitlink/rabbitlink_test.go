package rabbitlink

import (
	"context"
	"errors"
	"net"
	"strings"
	"testing"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/link/brokerlink"
	"github.com/cajun-go/cajun/link/brokerlink/brokertest"
)

func start(t *testing.T, settings ...string) (*testserver.Server, broker) {
	s := servertest.Start(t, func() (*testserver.Server, error) { return testserver.RabbitMQ(settings...) })
	return s, newBroker("amqp://" + s.Address())
}

// onlyDurableQueues is the setting with which a server refuses shared queues that are not durable. It is the default since 4.3.
const onlyDurableQueues = "deprecated_features.permit.transient_nonexcl_queues = false"

func TestBroker(t *testing.T) {
	t.Run("Default", func(t *testing.T) { testBroker(t) })
	t.Run("OnlyDurableQueues", func(t *testing.T) { testBroker(t, onlyDurableQueues) })
}

func testBroker(t *testing.T, settings ...string) {
	s, b := start(t, settings...)
	t.Run("OldConnection", func(t *testing.T) { testOldConnection(t, b) })
	t.Run("SameName", func(t *testing.T) { testSameName(t, b, b) })
	t.Run("UnusedQueue", func(t *testing.T) { testUnusedQueue(t, b) })
	t.Run("SilentAddress", func(t *testing.T) { testSilentAddress(t, b, s.Address()) })
	t.Run("DeletedQueue", func(t *testing.T) { testDeletedQueue(t, b) })
	t.Run("Link", func(t *testing.T) {
		brokertest.RunLink(t, b, func(c brokerlink.Conn) {
			c.(*conn).closing.Store(true)
			_ = c.(*conn).connection.CloseDeadline(time.Now())
		})
	})
	brokertest.Run(t, b, s)
}

// testOldConnection connects while the queue still belongs to another connection.
func testOldConnection(t *testing.T, b broker) {
	old := brokertest.Connect(t, b, "old")
	ctx, cancel := context.WithTimeout(t.Context(), 3*retryInterval)
	defer cancel()
	if _, err := b.Connect(ctx, "old", old); err == nil {
		t.Fatal("two connections have the same queue")
	}
	time.AfterFunc(3*retryInterval, func() { _ = old.Close() })
	brokertest.Connect(t, b, "old")
}

// testSameName checks that a name in use is refused, also between releases, and that its owner does not notice the attempt.
func testSameName(t *testing.T, a, b broker) {
	for name, pair := range map[string]struct{ owner, second brokerlink.Broker }{
		"same.current":   {a, b},
		"same.upgrade":   {previousRelease{a}, b},
		"same.downgrade": {a, previousRelease{b}},
	} {
		owner := brokertest.Connect(t, pair.owner, name)
		wantInUse(t, pair.second, name)
		owner.Send(name, "still mine")
		owner.Await(1)
		if err := owner.Close(); err != nil {
			t.Errorf("Close: %v", err)
		}
	}
}

// wantInUse checks that Connect waits for an inbox until its context ends.
func wantInUse(t *testing.T, b brokerlink.Broker, inbox string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
	defer cancel()
	c, err := b.Connect(ctx, inbox, ignored{})
	if err == nil {
		_ = c.Close()
	}
	if !errors.Is(err, errInUse) {
		t.Fatalf("the second Connect to %s says %v", inbox, err)
	}
}

// ignored is a Handler that does nothing.
type ignored struct{}

func (ignored) Receive([]byte) {}
func (ignored) NoInbox(string) {}
func (ignored) Lost(error)     {}

// previousRelease uses RabbitMQ like v0.7.0: it has an exclusive queue, and publishes to the default exchange.
type previousRelease struct{ broker }

func (p previousRelease) Connect(_ context.Context, inbox string, in brokerlink.Handler) (_ brokerlink.Conn, err error) {
	connection, err := amqp.Dial(p.url)
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			_ = connection.Close()
		}
	}()
	channel, err := connection.Channel()
	if err != nil {
		return nil, err
	}
	_, err = channel.QueueDeclare(inbox, false, true, true, false, nil)
	if hasCode(err, amqp.ResourceLocked) {
		return nil, errInUse
	}
	if err != nil {
		return nil, err
	}
	messages, err := channel.Consume(inbox, "", true, false, false, false, nil)
	if err != nil {
		return nil, err
	}
	c := newConn(inbox, connection, channel, messages)
	c.start(in)
	return previousConn{c}, nil
}

type previousConn struct{ *conn }

func (p previousConn) Publish(ctx context.Context, inbox string, message []byte) error {
	p.publishing.Lock()
	defer p.publishing.Unlock()
	return p.channel.PublishWithContext(ctx, "", inbox, true, false, amqp.Publishing{Body: message})
}

// testUnusedQueue connects while a queue with old messages has the name, as after the restart of a server.
func testUnusedQueue(t *testing.T, b broker) {
	sender := brokertest.Connect(t, b, "unused.sender")
	if _, err := sender.Conn.(*conn).channel.QueueDeclare("unused", true, true, false, false, nil); err != nil {
		t.Fatal(err)
	}
	sender.Send("unused", "old")
	sender.Send("unused.sender", "the server has routed it")
	sender.Await(1)
	in := brokertest.Connect(t, b, "unused")
	sender.Send("unused", "new")
	if got := in.Await(1); got[0] != "new" {
		t.Errorf("received %q", got)
	}
}

// testSilentAddress connects to a name whose first server accepts connections, and then says nothing.
func testSilentAddress(t *testing.T, b broker, working string) {
	silent, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	b.lookUp = func(context.Context, amqp.URI) ([]string, error) {
		return []string{silent.Addr().String(), working}, nil
	}
	brokertest.Connect(t, b, "second.address")
}

func TestNeedsDurable(t *testing.T) {
	for version, want := range map[any]bool{
		"3.13.7": false, "4.2.5": false, "4.3.0": true, "4.10.1+2.gabc": true, "5.0.0-rc.1": true, "tanzu": false, nil: false,
	} {
		if got := needsDurable(amqp.Table{"version": version}); got != want {
			t.Errorf("%v: got %v", version, got)
		}
	}
}

func testDeletedQueue(t *testing.T, b broker) {
	in := brokertest.Connect(t, b, "deleted")
	if _, err := in.Conn.(*conn).channel.QueueDelete("deleted", false, false, false); err != nil {
		t.Fatal(err)
	}
	in.Send("nobody", "The server returns this message to a connection that does not wait for it.")
	started := time.Now()
	in.AwaitLost()
	if took := time.Since(started); took > 3*time.Second {
		t.Errorf("Close took %v", took)
	}
}

// TestMemoryAlarm publishes to a server that does not read, because it is short of memory.
func TestMemoryAlarm(t *testing.T) {
	_, b := start(t, "vm_memory_high_watermark.absolute = 1MB")
	in := brokertest.Connect(t, b, "alarm")
	published := make(chan struct{})
	go func() {
		defer close(published)
		for in.Publish(t.Context(), "alarm", make([]byte, brokerlink.MaxPayload)) == nil {
		}
	}()
	in.AwaitLost()
	<-published
}

// TestLostProbes lets the server take the messages of a node without delivering them. The protocol's heartbeats go on.
func TestLostProbes(t *testing.T) {
	_, b := start(t)
	c, err := b.connect(t.Context(), strings.TrimPrefix(b.url, "amqp://"), queue{name: "lost", isDurable: true})
	if err != nil {
		t.Fatal(err)
	}
	c.messages = nil
	lost := make(losses, 1)
	c.start(lost)
	defer c.Close()
	select {
	case err := <-lost:
		if !errors.Is(err, errNoProbes) {
			t.Errorf("the reason is %v", err)
		}
	case <-time.After(6 * maxProbes * probeInterval):
		t.Error("the connection is not lost")
	}
}

// losses is a Handler that passes the reason of Lost to a test.
type losses chan error

func (losses) Receive([]byte)   {}
func (losses) NoInbox(string)   {}
func (l losses) Lost(err error) { l <- err }

// TestSilentServer connects to a server that accepts connections, and then says nothing.
func TestSilentServer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	b := newBroker("amqp://" + l.Addr().String())
	ctx := t.Context()
	if _, err := b.Connect(ctx, "silent", nil); err == nil {
		t.Error("Connect works without a server")
	}
	ctx, cancel := context.WithTimeout(ctx, dialTimeout/10)
	defer cancel()
	started := time.Now()
	_, err = b.Connect(ctx, "silent", nil)
	if took := time.Since(started); !errors.Is(err, context.DeadlineExceeded) || took > dialTimeout/2 {
		t.Errorf("Connect says %v after %v", err, took)
	}
}
