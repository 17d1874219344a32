package peer

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Peers has the other nodes that this node has exchanged frames with.
type Peers struct {
	*shared
	// endpoint is replaced under mu, together with the peers.
	endpoint  atomic.Pointer[Endpoint]
	mu        sync.RWMutex
	bySession map[string]*Peer
}

var _ link.Receiver = (*Peers)(nil)

// New returns the exchange with the other nodes.
func New(c Config, e *Endpoint) *Peers {
	ps := &Peers{shared: &shared{Config: c}, bySession: make(map[string]*Peer)}
	ps.endpoint.Store(e)
	ps.requests.New = func() any { return &request{Waiter: rpc.NewWaiter()} }
	ps.responses.New = func() any { return new(response) }
	c.Tasks.Go(ps.followMembers)
	return ps
}

// Endpoint returns the node's end of the link.
func (ps *Peers) Endpoint() *Endpoint { return ps.endpoint.Load() }

// Disconnect closes the endpoint of a session that has ended, and ends its requests and streams. Sends fail until Connect.
func (ps *Peers) Disconnect() error {
	closed := ps.Endpoint()
	err := closed.Close()
	ps.Connect(closed)
	return err
}

// Connect replaces a closed endpoint, and all peers. The numbers of requests begin anew, because they belong to a pair of sessions.
func (ps *Peers) Connect(e *Endpoint) {
	ps.mu.Lock()
	gone := ps.bySession
	ps.bySession = make(map[string]*Peer)
	ps.endpoint.Store(e)
	ps.mu.Unlock()

	for _, p := range gone {
		p.gone.Store(true) // before fail, so that no request is left over
		p.fail("this node lost its session before the answer arrived")
		p.streams.End("this node has lost its session: open the stream again")
	}
}

// Peer returns the peer with a session, which it creates if necessary.
func (ps *Peers) Peer(session string) *Peer {
	if p := ps.find(session); p != nil {
		return p
	}
	ps.mu.Lock()
	defer ps.mu.Unlock()
	p := ps.bySession[session]
	if p == nil {
		p = newPeer(ps.shared, ps.Endpoint(), session)
		ps.bySession[session] = p
	}
	return p
}

func (ps *Peers) find(session string) *Peer {
	ps.mu.RLock()
	defer ps.mu.RUnlock()
	return ps.bySession[session]
}

// Close ends the requests that wait for responses.
func (ps *Peers) Close() {
	ps.mu.RLock()
	defer ps.mu.RUnlock()
	for _, p := range ps.bySession {
		p.fail("this node was closed")
	}
}

// Streams returns the number of streams that are read on this node, and the number that it sends to other nodes.
func (ps *Peers) Streams() (reading, sending int) {
	ps.mu.RLock()
	defer ps.mu.RUnlock()
	for _, p := range ps.bySession {
		r, s := p.streams.Len()
		reading += r
		sending += s
	}
	return reading, sending
}

// Receive implements link.Receiver.
func (ps *Peers) Receive(from string, f link.Frame) {
	p := ps.sender(from, f.Memo)
	switch {
	case f.Response != nil:
		p.receiveResponse(f.Response)
	case f.Request != nil:
		p.receiveRequest(&f)
	case f.Cancel != nil:
		if c := p.takeRunning(f.Cancel.ID); c != nil {
			c.Cancel()
		}
		p.streams.Leave(f.Cancel.ID)
	case f.Progress != nil:
		p.streams.Progress(*f.Progress)
	}
}

// sender returns the peer that has sent a frame.
func (ps *Peers) sender(session string, memo *atomic.Value) *Peer {
	if memo == nil {
		return ps.Peer(session)
	}
	p, known := memo.Load().(*Peer)
	if !known || p.gone.Load() {
		p = ps.Peer(session)
		memo.Store(p)
	}
	return p
}

// PeerDown implements link.Receiver.
func (ps *Peers) PeerDown(session string, _ error) {
	if p := ps.find(session); p != nil {
		p.fail("the connection to the actor's node broke before it answered")
	}
}

// departureGrace is how long this node still accepts responses from a node that has left the
// cluster. The change of the members can arrive before the node's last responses.
const departureGrace = time.Second

// followMembers ends the requests to sessions that have left the cluster, because nobody will
// answer them.
func (ps *Peers) followMembers() {
	left := make(map[string]time.Time) // when this node noticed the end of each session
	changed, cancel := ps.View.Subscribe(member.Left)
	defer cancel()
	for {
		waiting := ps.dropDeparted(left)
		var later <-chan time.Time
		if waiting {
			later = time.After(departureGrace)
		}
		select {
		case <-changed:
		case <-later:
		case <-ps.Context.Done():
			return
		}
	}
}

// dropDeparted ends the exchange with sessions that have left. left has the time at which this
// node noticed that. The result is true if some of these sessions may still deliver responses.
func (ps *Peers) dropDeparted(left map[string]time.Time) (waiting bool) {
	snapshot := ps.View.Snapshot()
	ps.Endpoint().forgetDeparted(snapshot)
	now := time.Now()

	var gone []*Peer
	ps.mu.Lock()
	for session, p := range ps.bySession {
		if snapshot.Has(session) {
			delete(left, session)
			continue
		}
		since, seen := left[session]
		if !seen {
			since = now
			left[session] = now
		}

		connected := ps.Endpoint().Connected(session)
		parting := now.Sub(since) < departureGrace
		waiting = waiting || parting
		if connected && parting {
			continue
		}

		gone = append(gone, p)
		// A session that has just joined may not be in the view yet. Its peer must be kept while
		// it is connected, because the peer detects repeated frames.
		if !connected && !parting {
			p.gone.Store(true) // before fail, so that no request is left over
			delete(ps.bySession, session)
			delete(left, session)
		}
	}
	ps.mu.Unlock()

	for _, p := range gone {
		p.fail("the actor's node left the cluster before it answered")
		p.streams.End("the actor's node has left the cluster: open the stream again")
	}
	return waiting
}
