// Package connectlink connects the nodes of a cluster over a network, with or without TLS. Each pair of nodes has one
// long-lived stream, no matter which of the two has dialed. All senders write their frames into a shared batch, and
// each batch is one protobuf message of cajun.link.v1.
//
// This link is the default. Name it only to change its options:
//
//	node, err := cajun.Start(ctx, store, cajun.WithTransport(connectlink.New(connectlink.WithGRPC())))
//
// # Protocol
//
// A stream consists of two calls of cajun.link.v1.LinkService in the Connect protocol. The node that dials calls
// Receive for one direction and Send for the other. Each call has its own HTTP/1.1 connection. So one goroutine writes
// a batch with one system call, and one goroutine reads it. The listener also serves clients of Connect and gRPC over
// HTTP/2. With WithGRPC, the node also dials in the gRPC protocol, so servers of gRPC can implement LinkService.
//
// # Trust
//
// The first message of each node contains its cluster, its session, and the session that it wants to reach. This
// detects a node that has taken over the address of another one. It is not authentication. Without mutual TLS, any
// process that reaches the address of a link can claim to be any session. It can then call any actor, and end the
// stream of that session. Therefore the link listens on loopback, unless Config.TLS is set or Config.Insecure allows
// another address.
//
// With Config.TLS, both ends verify each other, so only holders of a certificate of the cluster can connect. The link
// does not check which of these holders uses which session.
//
// # Failure
//
// When a stream breaks, both nodes call PeerDown, and frames in transit may be lost. A broken network is detected after
// about 3 s, because TCP keepalives get no answer. Each side sends a batch at least every 2.5 s, which may be empty. If
// nothing arrives from a peer for 10 s, the node ends the stream, because the process may hang.
//
// If two nodes dial each other at the same time, both streams work, and the one that the lower session has dialed
// remains. If either stream breaks, both end, so that PeerDown always covers all lost frames.
package connectlink

import (
	"time"

	"github.com/cajun-go/cajun/link"
)

const (
	defaultDialTimeout = 5 * time.Second
	defaultSendBuffer  = 1 << 20
)

// New returns a transport that uses Connect.
func New(opts ...Option) link.Transport {
	t := &transport{
		dialTimeout: defaultDialTimeout,
		silence:     defaultSilence,
		sendBuffer:  defaultSendBuffer,
		network:     func(cfg *link.Config) Network { return tcp{cfg} },
	}
	for _, o := range opts {
		o(t)
	}
	return t
}

// Option configures a transport.
type Option func(*transport)

// WithDialTimeout limits the time from dialing a peer until the stream is ready for frames. On the side that was
// dialed, it limits the time from the first byte to the peer's Hello. The default is 5 s.
func WithDialTimeout(d time.Duration) Option {
	return func(t *transport) { t.dialTimeout = d }
}

// WithSendBuffer limits the number of bytes that are queued for one peer before Send waits. The default is 1 MiB. A
// single larger frame is always accepted.
func WithSendBuffer(bytes int) Option {
	return func(t *transport) { t.sendBuffer = bytes }
}

// WithNetwork replaces TCP. The link then works over any other kind of connection, for example over Unix sockets.
func WithNetwork(n Network) Option {
	return func(t *transport) { t.network = func(*link.Config) Network { return n } }
}

// WithGRPC makes the node dial other nodes in the gRPC protocol, with one HTTP/2 connection per peer. Use it if a proxy
// between the nodes only passes gRPC. It needs more CPU time than the default. Nodes accept both protocols, so it can
// differ between them.
func WithGRPC() Option { return func(t *transport) { t.grpc = true } }

type transport struct {
	grpc                 bool
	dialTimeout, silence time.Duration
	sendBuffer           int
	network              func(*link.Config) Network
}
