// Package rabbitlink connects the nodes of a cluster through RabbitMQ. Package brokerlink describes what this means for
// security and for failures.
//
//	node, err := cajun.Start(ctx, store, cajun.WithTransport(rabbitlink.New("amqps://rabbit.example.com")))
//
// Each node has one connection, and an exclusive queue with the name of its inbox. RabbitMQ deletes the queue when the
// process of the node ends. If the network fails, it does so after about 10 s. Only then can the node connect again.
//
// The user of the node needs the permissions to configure and to read the queues, and to write to the exchange
// amq.default. If RabbitMQ is short of memory or disk space, it accepts no messages, and all streams of the nodes end.
package rabbitlink

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/link/brokerlink"
)

const (
	// heartbeat is the interval of the protocol's heartbeats. The connection is lost if the server is silent for three
	// intervals.
	heartbeat = 5 * time.Second
	// dialTimeout limits the time to connect, and again the time for the handshake.
	dialTimeout = 5 * time.Second
	// writeTimeout limits each write, because RabbitMQ stops reading while it is short of memory or disk space.
	writeTimeout = 5 * time.Second
	// retryInterval is the time between attempts to create a queue that still belongs to a dead connection.
	retryInterval = 100 * time.Millisecond
)

var errInvalid = errors.New("the URL is invalid: encode special characters of the password, for example / as %2F")

// New returns a link over RabbitMQ. An example of the URL is "amqps://user:password@host/vhost". For a cluster of servers,
// the host is a load balancer, or a name with the addresses of all servers. Each attempt to connect looks it up again.
func New(url string) link.Transport { return brokerlink.New(broker{url}) }

type broker struct{ url string }

// Connect creates an exclusive queue, which RabbitMQ deletes when the connection ends.
func (b broker) Connect(ctx context.Context, inbox string, in brokerlink.Handler) (brokerlink.Conn, error) {
	// The error of a connection contains the host, which may belong to a password that is not encoded.
	if u, err := url.Parse(b.url); err == nil && u.User == nil && strings.Contains(b.url, "@") {
		return nil, failure(ctx, inbox, errInvalid)
	}
	stop := func() bool { return true }
	defer func() { stop() }()
	connection, err := amqp.DialConfig(b.url, amqp.Config{
		Heartbeat: heartbeat,
		Dial: func(network, address string) (net.Conn, error) {
			c, err := (&net.Dialer{Timeout: dialTimeout}).DialContext(ctx, network, address)
			if err != nil {
				return nil, err
			}
			stop = context.AfterFunc(ctx, func() { _ = c.Close() })
			return socket{c}, c.SetDeadline(time.Now().Add(dialTimeout)) // The client removes the deadline later.
		},
	})
	if errors.As(err, new(*url.Error)) { // it contains the password
		err = errInvalid
	}
	if err != nil {
		return nil, failure(ctx, inbox, err)
	}
	c := &conn{connection: connection, ended: make(chan struct{})}
	messages, err := c.open(ctx, inbox)
	if !stop() || err != nil {
		_ = connection.CloseDeadline(time.Now().Add(writeTimeout))
		return nil, failure(ctx, inbox, err)
	}
	go c.receive(messages, in)
	return c, nil
}

func failure(ctx context.Context, inbox string, err error) error {
	if err == nil {
		err = ctx.Err()
	} else if ctx.Err() != nil {
		err = fmt.Errorf("%w: %w", ctx.Err(), err)
	}
	return fmt.Errorf("rabbitlink: connecting to RabbitMQ with the queue %q: %w", inbox, err)
}

// A socket limits the time of writes.
type socket struct{ net.Conn }

func (s socket) Write(p []byte) (int, error) {
	if err := s.SetWriteDeadline(time.Now().Add(writeTimeout)); err != nil {
		return 0, err
	}
	return s.Conn.Write(p)
}

type conn struct {
	connection *amqp.Connection
	channel    *amqp.Channel
	// publishing is held to publish, because a Channel is not safe for concurrent use.
	publishing sync.Mutex
	returned   <-chan amqp.Return
	failed     <-chan *amqp.Error
	closing    atomic.Bool
	ended      chan struct{}
}

// open creates the queue, and starts to consume it.
func (c *conn) open(ctx context.Context, inbox string) (<-chan amqp.Delivery, error) {
	for {
		channel, err := c.connection.Channel()
		if err != nil {
			return nil, err
		}
		_, err = channel.QueueDeclare(inbox, false, true, true, false, nil)
		if err == nil {
			c.channel = channel
			c.returned = channel.NotifyReturn(make(chan amqp.Return))
			c.failed = channel.NotifyClose(make(chan *amqp.Error, 1))
			return channel.Consume(inbox, "", true, false, false, false, nil)
		}
		if locked := (*amqp.Error)(nil); !errors.As(err, &locked) || locked.Code != amqp.ResourceLocked {
			return nil, err
		}
		select {
		case <-time.After(retryInterval):
		case <-ctx.Done():
			return nil, err
		}
	}
}

// receive calls the handler until the channel ends or the queue is deleted.
func (c *conn) receive(messages <-chan amqp.Delivery, in brokerlink.Handler) {
	defer close(c.ended)
	for open := true; open; {
		var m amqp.Delivery
		var r amqp.Return
		select {
		case m, open = <-messages:
			if open {
				in.Receive(m.Body)
			}
		case r, open = <-c.returned:
			if open {
				in.NoInbox(r.RoutingKey)
			}
		}
	}
	if c.closing.Load() {
		return
	}
	err := errors.New("the queue was deleted")
	select {
	case failed := <-c.failed:
		err = failed
	default:
	}
	in.Lost(fmt.Errorf("rabbitlink: the connection was lost: %w", err))
	for range c.returned { // The connection waits for this until it is closed.
	}
}

func (c *conn) Publish(ctx context.Context, inbox string, message []byte) error {
	c.publishing.Lock()
	defer c.publishing.Unlock()
	return c.channel.PublishWithContext(ctx, "", inbox, true, false, amqp.Publishing{Body: message})
}

func (c *conn) Close() error {
	c.closing.Store(true)
	err := c.connection.CloseDeadline(time.Now().Add(writeTimeout))
	<-c.ended
	if errors.Is(err, amqp.ErrClosed) {
		return nil
	}
	return err
}
