package peer

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/stream"
)

// Peer has the requests, responses and streams between this node and the session of another node.
type Peer struct {
	*shared
	// Endpoint is the end of the link that this node had when the peer was created.
	Endpoint *Endpoint
	session  string
	streams  *stream.Set
	// isConnected reports whether a stream of the link to the session is open.
	isConnected func() bool
	// memo stores data of the link.
	memo   atomic.Value
	member atomic.Pointer[foundMember]
	// gone is true after the end of the session. No more frames arrive then.
	gone atomic.Bool

	pending pending
	// queue has the responses that could not be sent at once.
	queue responseQueue
	// backpressure is for the one-way calls to the peer, and reports for those from it.
	backpressure backpressure
	reports      fullReports

	mu sync.Mutex
	// seen detects repeated frames of the peer.
	seen link.Window
	// running has the peer's requests that this node handles. The peer can cancel them.
	running map[uint64]canceler
}

// canceler is a request that runs on this node.
type canceler = interface{ Cancel() }

func newPeer(s *shared, e *Endpoint, session string) *Peer {
	p := &Peer{shared: s, Endpoint: e, session: session, pending: pending{requests: make(map[uint64]*request)},
		running: make(map[uint64]canceler)}
	p.streams = stream.NewSet(streamPeer{p})
	p.isConnected = func() bool { return e.Connected(session) }
	return p
}

// Session returns the session of the node.
func (p *Peer) Session() string { return p.session }

// Streams returns the streams between the two nodes.
func (p *Peer) Streams() *stream.Set { return p.streams }

// foundMember is the result of a search for a session. It is valid until the members change.
type foundMember struct {
	*member.Member
	members <-chan struct{}
}

// Member returns the member with the peer's session, or nil if the view of this node has none.
func (p *Peer) Member() *member.Member {
	members := p.View.Changed()
	found := p.member.Load()
	if found == nil || found.members != members {
		found = &foundMember{p.View.Find(p.session), members}
		p.member.Store(found)
	}
	return found.Member
}

// name returns the name of the peer's node for texts, or its session if that is no member.
func (p *Peer) name() string {
	if m := p.Member(); m != nil {
		return m.Name
	}
	return p.session
}

// linkPeer returns the address of the session for the link.
func (p *Peer) linkPeer() link.Peer {
	to := link.Peer{Session: p.session, Memo: &p.memo}
	if m := p.Member(); m != nil {
		to.Address = m.Address
	}
	return to
}

// Register registers a request that runs on this node, so that the peer can cancel it.
func (p *Peer) Register(id uint64, c interface{ Cancel() }) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.running[id] = c
}

// takeRunning removes and returns a request that runs on this node, or nil.
func (p *Peer) takeRunning(id uint64) canceler {
	p.mu.Lock()
	defer p.mu.Unlock()
	c := p.running[id]
	delete(p.running, id)
	return c
}

// fail ends every pending request, because its response may be lost. Open streams ask for the
// frames that they have missed.
func (p *Peer) fail(why string) {
	p.pending.fail(why)
	p.streams.Interrupted()
}

// cancelTimeout bounds the time to send a cancel.
const cancelTimeout = time.Second

// cancel tells the peer that nobody waits for a request any more, or reads the stream that it has opened.
func (p *Peer) cancel(id uint64) {
	p.run(cancelTimeout, func(ctx context.Context) {
		_ = p.Endpoint.Send(ctx, p.linkPeer(), link.Frame{Cancel: &link.Cancel{ID: id}})
	})
}

// run runs f in a new goroutine. The context of f ends after the timeout, and when this node stops.
func (p *Peer) run(timeout time.Duration, f func(context.Context)) {
	p.Tasks.Go(func() {
		ctx, cancel := context.WithTimeout(p.Context, timeout)
		defer cancel()
		f(ctx)
	})
}

// streamPeer implements stream.Peer.
type streamPeer struct{ p *Peer }

// SendPart implements stream.Peer. The first part is the response to the request that has opened the stream.
func (s streamPeer) SendPart(ctx context.Context, part *link.Response) error {
	if part.Part == 1 {
		s.p.takeRunning(part.ID)
	}
	err := s.p.send(ctx, part)
	if err != nil {
		s.p.Logger.Debug("a part of a stream could not be sent", "peer", s.p.session, "error", err)
	}
	return err
}

// SendProgress implements stream.Peer.
func (s streamPeer) SendProgress(ctx context.Context, p link.Progress) error {
	return s.p.Endpoint.Send(ctx, s.p.linkPeer(), link.Frame{Progress: &p})
}

// Cancel implements stream.Peer.
func (s streamPeer) Cancel(id uint64) { s.p.cancel(id) }

// Go implements stream.Peer.
func (s streamPeer) Go(timeout time.Duration, f func(context.Context)) { s.p.run(timeout, f) }
