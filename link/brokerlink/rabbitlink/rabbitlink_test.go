package rabbitlink

import (
	"context"
	"errors"
	"net"
	"testing"
	"time"

	"github.com/cajun-go/cajun/internal/testserver"
	"github.com/cajun-go/cajun/internal/testserver/servertest"
	"github.com/cajun-go/cajun/link/brokerlink"
	"github.com/cajun-go/cajun/link/brokerlink/brokertest"
)

func start(t *testing.T, settings ...string) (*testserver.Server, broker) {
	s := servertest.Start(t, func() (*testserver.Server, error) { return testserver.RabbitMQ(settings...) })
	return s, broker{"amqp://" + s.Address()}
}

func TestBroker(t *testing.T) {
	s, b := start(t)
	t.Run("OldConnection", func(t *testing.T) { testOldConnection(t, b) })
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

// TestSilentServer connects to a server that accepts connections, and then says nothing.
func TestSilentServer(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	b := broker{"amqp://" + l.Addr().String()}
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
