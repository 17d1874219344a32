package actor

import (
	"context"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/call/stream"
)

// maxStreams bounds how many streams the actors of a node send at the same time.
const maxStreams = 64 << 10

// streamOwner implements stream.Owner.
type streamOwner struct{ a *activation }

// Start implements stream.Owner.
func (o streamOwner) Start(f func()) bool { return o.a.shard.node.workers.Go(f) }

// MaySend implements stream.Owner.
func (o streamOwner) MaySend() bool { return o.a.shard.node.Session.Check() == nil }

// Ended implements stream.Owner.
func (o streamOwner) Ended(p *stream.Producer) {
	n := o.a.shard.node
	o.a.mu.Lock()
	delete(o.a.streams, p)
	o.a.lastUsed = n.coarseClock.Load()
	o.a.mu.Unlock()
	n.streams.Add(-1)
}

// openStream creates the stream of a turn that is about to run.
func (c *call) openStream() (*stream.Producer, *rpc.Failure) {
	a := c.activation
	n := a.shard.node
	if n.streams.Add(1) > maxStreams {
		n.streams.Add(-1)
		return nil, rpc.Refuse(connect.CodeResourceExhausted,
			"node %s already sends %d streams, which is the maximum: use more nodes", n.Node, maxStreams)
	}
	config := stream.Config{Method: c.method.spec, Owner: streamOwner{a}, Turn: &c.turn,
		Context: rpc.WithPrincipalOf(a.shard.ctx, c.Headers), MaxEvent: n.MaxMessage, Node: n.Node, Logger: n.Logger,
		About: func(others ...any) []any { return c.logFields(others...) }}
	if c.stream != nil {
		config.Deadline = c.stream.deadline
	}
	if d := c.turn.deadline; !d.IsZero() {
		config.Opening = time.AfterFunc(time.Until(d), func() { c.turn.cancel(context.DeadlineExceeded) })
	}
	p := stream.NewProducer(config)
	switch {
	case c.stream != nil && c.stream.reader != nil:
		p.SendToReader(c.stream.reader, c.copyReply, c.converts)
	case c.peer != nil:
		p.SendToPeer(c.peer.Streams(), c.requestID)
	}
	a.mu.Lock()
	if a.streams == nil {
		a.streams = make(map[*stream.Producer]struct{})
	}
	a.streams[p] = struct{}{}
	a.mu.Unlock()
	c.turn.attach(p)
	return p, nil
}
