package rabbitlink

import (
	"context"
	"errors"
	"fmt"
	"time"

	amqp "github.com/rabbitmq/amqp091-go"
)

const (
	// retryInterval is the time between attempts to replace a queue that still belongs to a dead connection.
	retryInterval = 100 * time.Millisecond
	// unusedLife is the time after which RabbitMQ deletes a queue that has got no consumer, such as a durable one after a restart.
	unusedLife = 10 * time.Second
)

var (
	errInUse      = errors.New("another connection uses the queue: give each node a name of its own (cajun.WithListen)")
	errNotDurable = errors.New("the server refuses a queue that is not durable")
)

// A queue is the inbox of a node.
//
// It is not an exclusive queue. Since RabbitMQ 4.2, those of a dead server stay, and nobody may delete them. Instead, the node is the
// exclusive consumer. The servers delete a queue "if unused" when it has no consumer, or when its server is down.
//
// It is durable only if the server demands that, because a cluster with the older metadata store Mnesia cannot delete a durable
// queue while its server is down. The messages are never persistent.
type queue struct {
	name      string
	isDurable bool
}

// open replaces the queue, and starts to consume it. It waits while another connection uses the queue.
func (q queue) open(ctx context.Context, connection *amqp.Connection) (*conn, error) {
	q.isDurable = q.isDurable || needsDurable(connection.Properties)

	var inUse error
	for {
		c, err := q.replace(connection)
		switch {
		case err == nil:
			return c, nil
		case errors.Is(err, errInUse):
			inUse = err
		case ctx.Err() == nil || inUse == nil:
			return nil, err
		}

		select {
		case <-time.After(retryInterval):
		case <-ctx.Done():
			return nil, inUse
		}
	}
}

// replace makes one attempt of open. It uses a new channel, because the server closes a channel after each error.
func (q queue) replace(connection *amqp.Connection) (*conn, error) {
	channel, err := connection.Channel()
	if err != nil {
		return nil, err
	}

	const ifUnused, ifEmpty, noWait = true, false, false
	_, err = channel.QueueDelete(q.name, ifUnused, ifEmpty, noWait)
	// The queue has a consumer, or it is exclusive to another connection.
	if hasCode(err, amqp.PreconditionFailed) || hasCode(err, amqp.ResourceLocked) {
		return nil, fmt.Errorf("%w: %w", errInUse, err)
	}
	if err != nil {
		return nil, err
	}

	const autoDelete, exclusiveQueue = true, false
	_, err = channel.QueueDeclare(q.name, q.isDurable, autoDelete, exclusiveQueue, noWait,
		amqp.Table{amqp.QueueTypeArg: amqp.QueueTypeClassic, amqp.QueueTTLArg: unusedLife.Milliseconds()})
	if hasCode(err, amqp.InternalError) && !q.isDurable { // The server also closes the connection.
		return nil, fmt.Errorf("%w: %w", errNotDurable, err)
	}
	if err != nil {
		return nil, err
	}

	// If two nodes with the same name have come this far, the server refuses one here.
	const autoAck, exclusiveConsumer, noLocal = true, true, false
	messages, err := channel.Consume(q.name, "", autoAck, exclusiveConsumer, noLocal, noWait, nil)
	if err != nil {
		return nil, err
	}
	return newConn(q.name, connection, channel, messages), nil
}

// needsDurable reports whether a server is RabbitMQ 4.3 or later, which refuses other shared queues by default, and has no Mnesia.
func needsDurable(server amqp.Table) bool {
	version, _ := server["version"].(string)
	var major, minor int
	_, _ = fmt.Sscanf(version, "%d.%d", &major, &minor) // A server with an unknown version can still refuse the queue.
	return major > 4 || major == 4 && minor >= 3
}

// hasCode reports whether the server has answered with this reply code.
func hasCode(err error, code int) bool {
	reply, ok := errors.AsType[*amqp.Error](err)
	return ok && reply.Code == code
}
