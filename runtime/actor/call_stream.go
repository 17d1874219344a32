package actor

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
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
	open := n.streams.Add(1)
	if open > maxStreams {
		n.streams.Add(-1)
		return nil, rpc.Because(rpc.StreamsFull, "node %s already sends %d streams, which is the maximum: use more nodes", n.Node, maxStreams)
	}

	config := stream.Config{Method: c.method.spec, Owner: streamOwner{a}, Turn: c.turn(),
		Context: rpc.WithPrincipalOf(a.shard.ends.streams, c.Headers), MaxEvent: n.MaxMessage, Node: n.Node, Logger: n.Logger,
		About: func(others ...any) []any { return c.logFields(others...) }}
	if c.stream != nil {
		config.Deadline = c.stream.deadline
	}
	if d := c.deadline.Std(); !d.IsZero() {
		config.Opening = time.AfterFunc(time.Until(d), func() { c.turn().cancel(context.DeadlineExceeded) })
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

	c.turn().attach(p)
	return p, nil
}

// streamRequest describes a stream that is not open yet. The reader is set if the stream is read on
// the actor's own node. The deadline ends the stream, unless it is zero.
type streamRequest struct {
	reader   *stream.Reader
	deadline time.Time
}

// attach connects a stream to the turn that opens it. If the turn is cancelled, the stream is, too.
func (t *Turn) attach(p *stream.Producer) {
	t.mu.Lock()
	t.producer = p
	cause := t.cause
	t.mu.Unlock()
	if cause != nil {
		p.Cancel(cause)
	}
}

// startStream starts the turn's stream, if it has one and the turn has succeeded. It returns true
// if the stream is open then.
func (t *Turn) startStream(fail *rpc.Failure) bool {
	t.mu.Lock()
	p := t.producer
	t.producer = nil
	t.mu.Unlock()

	if p == nil {
		return false
	}
	return p.Start(fail)
}

// endStreams cancels the open streams of an actor. A turn that is about to open a stream continues,
// unless the actor leaves memory.
func (a *activation) endStreams(cause error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for p := range a.streams {
		if p.IsOpen() || cause == stream.ErrPassivated {
			p.Cancel(cause)
		}
	}
}

// carryStreams passes the readers of an old instance to the present one. It ends the streams that might wait for the old
// instance for ever, so that their readers open them again.
func (a *activation) carryStreams(old any) {
	a.mu.Lock()
	hasStreams := len(a.streams) > 0
	a.mu.Unlock()
	if !hasStreams {
		return
	}

	carried := a.shard.kind.carrier.Carry(old, a.actor, streamOwner{a})
	a.mu.Lock()
	defer a.mu.Unlock()
	for p := range a.streams {
		if !carried.IsComplete || (carried.HadChannels && !p.ReadsTopic()) {
			p.Cancel(stream.ErrPassivated)
		}
	}
}
