package rabbitlink

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"

	"github.com/cajun-go/cajun/link/brokerlink"
)

const (
	// probeInterval is the time between the empty messages that a node sends to itself. The connection is lost after maxProbes
	// intervals without any message. In a cluster, a queue can stop or lose its name without a notice to its consumer.
	probeInterval = time.Second
	maxProbes     = 5
)

var (
	errDeleted  = errors.New("the queue was deleted")
	errNoProbes = errors.New("the server does not deliver the messages of this node to its own queue")
)

// conn implements brokerlink.Conn.
type conn struct {
	inbox      string
	connection *amqp.Connection
	channel    *amqp.Channel
	// publishing is held to use the channel, because a Channel is not safe for concurrent use.
	publishing sync.Mutex
	messages   <-chan amqp.Delivery
	returned   <-chan amqp.Return
	failed     <-chan *amqp.Error
	closing    atomic.Bool
	lost       atomic.Bool // receive has ended
	running    sync.WaitGroup
}

func newConn(inbox string, connection *amqp.Connection, channel *amqp.Channel, messages <-chan amqp.Delivery) *conn {
	return &conn{inbox: inbox, connection: connection, channel: channel, messages: messages,
		returned: channel.NotifyReturn(make(chan amqp.Return)), failed: channel.NotifyClose(make(chan *amqp.Error, 1))}
}

// start passes the messages to in, until the connection is closed or lost.
func (c *conn) start(in brokerlink.Handler) {
	receiving, end := context.WithCancel(context.Background())
	c.running.Go(func() { c.probe(receiving) })
	c.running.Go(func() {
		err := c.receive(in)
		c.lost.Store(true)
		end()
		if !c.closing.Load() {
			in.Lost(fmt.Errorf("rabbitlink: the connection was lost: %w", err))
		}
		for range c.returned { // The connection waits for this until it is closed.
		}
	})
}

// probe sends empty messages to the own queue until ctx ends.
func (c *conn) probe(ctx context.Context) {
	tick := time.NewTicker(probeInterval)
	defer tick.Stop()
	for {
		select {
		case <-tick.C:
			_ = c.Publish(ctx, c.inbox, nil) // receive notices the missing message.
		case <-ctx.Done():
			return
		}
	}
}

// receive calls the handler until the channel ends or the queue stops working. It returns the reason.
func (c *conn) receive(in brokerlink.Handler) error {
	tick := time.NewTicker(probeInterval)
	defer tick.Stop()
	silent := 0
	for {
		select {
		case m, open := <-c.messages:
			if !open {
				return c.reason()
			}
			silent = 0 // a probe can be far behind other messages
			if len(m.Body) > 0 {
				in.Receive(m.Body)
			}
		case r, open := <-c.returned:
			if !open || r.RoutingKey == c.inbox {
				return c.reason()
			}
			in.NoInbox(r.RoutingKey)
		case <-tick.C:
			silent++
			if silent > maxProbes {
				return errNoProbes
			}
		}
	}
}

// reason returns the error of the channel. If there is none, only the queue is gone.
func (c *conn) reason() error {
	select {
	case err := <-c.failed:
		if err != nil {
			return err
		}
	default:
	}
	return errDeleted
}

// Publish implements brokerlink.Conn. The server returns the message if there is no such queue.
func (c *conn) Publish(ctx context.Context, inbox string, message []byte) error {
	c.publishing.Lock()
	defer c.publishing.Unlock()
	return c.channel.PublishWithContext(ctx, "", inbox, true, false, amqp.Publishing{Body: message})
}

// Close implements brokerlink.Conn.
func (c *conn) Close() error {
	c.closing.Store(true)
	deadline := time.Now().Add(writeTimeout)
	wasLost := c.lost.Load()
	if !wasLost { // Otherwise, the name may belong to another queue by now.
		c.deleteQueue(deadline)
	}
	err := c.connection.CloseDeadline(deadline)
	c.running.Wait()
	if wasLost || errors.Is(err, amqp.ErrClosed) {
		return nil
	}
	return err
}

// deleteQueue waits until the server has deleted the queue, or closes the connection at the deadline. The server also deletes a queue
// that has lost its consumer, but in the background, where that can hit the next queue with this name.
func (c *conn) deleteQueue(deadline time.Time) {
	abort := time.AfterFunc(time.Until(deadline), func() { _ = c.connection.CloseDeadline(deadline) })
	defer abort.Stop()
	c.publishing.Lock()
	defer c.publishing.Unlock()
	const ifUnused, ifEmpty, noWait = false, false, false
	_, _ = c.channel.QueueDelete(c.inbox, ifUnused, ifEmpty, noWait)
}
