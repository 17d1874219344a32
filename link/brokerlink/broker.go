// Package brokerlink connects the nodes of a cluster through a message broker. So the nodes need no network between
// each other. Package connectlink runs its protocol on connections that consist of messages.
//
//	node, err := cajun.Start(ctx, store, cajun.WithTransport(brokerlink.New(myBroker)))
//
// # Broker
//
// The adapter for a broker implements the interface Broker. The messages from one node to an inbox must arrive in
// order. Message queues without storage are enough, because each connection detects lost and repeated messages. Data
// that the peer has not read is limited to 256 KiB per connection, so the inboxes stay small.
//
// # Trust
//
// A client that may publish to the inboxes can call every actor. A client that may read them sees all calls. So the
// broker must authenticate its clients, and the connections to it should use TLS. With Config.TLS, the nodes also
// encrypt their data for each other, and the broker cannot read it. Its certificates must be valid for
// Config.TLS.ServerName.
//
// # Failure
//
// Each node sends a heartbeat per second to each node that it is connected to. If a process dies, the other nodes
// notice it after 1 s if the broker reports missing inboxes, and otherwise after 4 s. It then takes up to 3 s until a
// new connection fails with link.ErrRefused.
//
// If the connection to the broker is lost, all streams of the node end. The node connects again until it succeeds, and
// Send fails in the meantime. For 5 s after that, a missing inbox does not count as a dead node.
package brokerlink

import (
	"context"
	"errors"
)

// MaxPayload is the maximum size of a message to a broker in bytes. Larger data is cut into pieces.
const MaxPayload = 64 << 10

// ErrNoInbox is returned by Publish if the inbox does not exist. Adapters that learn it later call Handler.NoInbox.
var ErrNoInbox = errors.New("brokerlink: the inbox does not exist")

// A Broker opens connections to a message broker. Each node has one connection and one inbox, which is a queue, a topic
// or a subject.
type Broker interface {
	// Connect opens a connection, creates the inbox of this node, and passes its new messages to in. It must not return
	// before the inbox can receive messages. Messages that were sent to an earlier inbox of the same name must not
	// arrive. ctx limits only the start.
	//
	// The inbox consists of letters, digits, ".", "_" and "-", and has at most 200 characters. No other process may use
	// the inbox at the same time.
	Connect(ctx context.Context, inbox string, in Handler) (Conn, error)
}

// A Conn is a connection to a broker. Its methods are safe for concurrent use.
//
// If the broker can stop some inboxes while others work, the Conn should also have this method:
//
//	Delivers(ctx context.Context, inbox string) bool
//
// It reports whether the broker passes messages to that inbox and back, or knows that the inbox is missing. It returns false when
// ctx ends. A node calls it if a peer does not answer. After false, no peer counts as dead for 5 s.
type Conn interface {
	// Publish sends a message to an inbox. It does not retain the message. All messages of a connection to the same inbox
	// must arrive in the order of the calls. Messages may be lost or repeated, which ends the streams that they belong to.
	// Publish does not wait for a slow reader of the inbox.
	Publish(ctx context.Context, inbox string, message []byte) error
	// Close deletes the inbox, waits until the broker has done that, and closes the connection. If the broker does not
	// answer, Close returns soon. The Handler is not called after Close has returned. Further calls have no effect, and
	// are not an error.
	Close() error
}

// A Handler gets the messages of an inbox. Its methods do not block.
type Handler interface {
	// Receive handles the next message of the inbox. It may retain the message. The adapter calls it for one message at a
	// time.
	Receive(message []byte)
	// NoInbox reports that a message was returned, because the inbox does not exist. An adapter that returns ErrNoInbox
	// from Publish does not need it. If a broker can tell neither, nodes notice the death of another node some seconds
	// later.
	NoInbox(inbox string)
	// Lost reports that the connection or the inbox was lost. The Handler gets no more calls. Another goroutine then
	// closes this Conn, and calls Connect again. So the client library must not connect again by itself. The adapter must
	// also call Lost if the broker does not answer any more, so it needs a ping or a heartbeat.
	Lost(err error)
}
