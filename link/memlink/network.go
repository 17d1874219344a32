// Package memlink is a link inside one process, for tests and benchmarks. Its frames use the same codec as on a real
// network, so limits, copying and reuse of memory are the same. It can lose, repeat, reorder and delay frames,
// partition the network, and kill and pause nodes.
//
//	network := memlink.NewNetwork()
//	node, err := cajun.Start(ctx, store, cajun.WithTransport(network.Transport()))
//	network.SetFaults(link.Faults{Loss: 0.1})
//
// It uses only package time, and every wait can be interrupted. So it works with testing/synctest, where partitions and
// delays take no real time.
package memlink

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/link"
)

const (
	// DetectionDelay is the time after which nodes notice that a partition has broken their stream. Frames that are
	// sent before that are lost without an error.
	DetectionDelay = 200 * time.Millisecond
	// DialTimeout is the time after which a node stops trying to reach a paused or partitioned node, unless its context
	// ends earlier.
	DialTimeout = time.Second
)

var (
	errKilled      = errors.New("memlink: the peer was killed")
	errPeerClosed  = errors.New("memlink: the peer closed its endpoint")
	errPartitioned = errors.New("memlink: a network partition separates the nodes")
	errRefused     = errors.New("memlink: the connection was cut, and the peer refuses new ones")
)

// A Network connects the nodes of one test. Its methods are safe for concurrent use, but a link.Receiver must not call
// them.
type Network struct {
	faults atomic.Pointer[link.Faults]

	mu        sync.Mutex
	opened    uint64
	sessions  map[string]*endpoint
	addresses map[string]*endpoint
	faulty    connectionFaults
	// changed is closed and replaced after each event for which a dial may wait.
	changed chan struct{}
}

// NewNetwork returns a network without nodes or faults.
func NewNetwork() *Network {
	return &Network{
		sessions:  make(map[string]*endpoint),
		addresses: make(map[string]*endpoint),
		faulty:    make(connectionFaults),
		changed:   make(chan struct{}),
	}
}

// Transport returns a transport for one node of the network.
func (n *Network) Transport() link.Transport { return transport{n} }

type transport struct{ network *Network }

func (t transport) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if cfg.Session == "" || cfg.Receiver == nil {
		return nil, errors.New("memlink: Config needs a Session and a Receiver")
	}
	if cfg.MaxMessage <= 0 {
		cfg.MaxMessage = link.DefaultMaxMessage
	}
	return t.network.open(cfg)
}

func (n *Network) open(cfg link.Config) (*endpoint, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.sessions[cfg.Session] != nil {
		return nil, fmt.Errorf("memlink: the session %q is already open; each start of a node needs a new session",
			cfg.Session)
	}
	n.opened++
	e := &endpoint{
		network: n, cfg: cfg, encoder: link.NewEncoder(cfg.MaxMessage, false), number: n.opened, stopped: make(chan struct{}),
	}
	if !cfg.ClientOnly {
		e.listen = cmp.Or(cfg.Listen, fmt.Sprintf("mem:%d", n.opened))
		e.address = cmp.Or(cfg.Advertise, e.listen)
		for _, address := range []string{e.listen, e.address} {
			if n.addresses[address] != nil {
				return nil, fmt.Errorf("memlink: the address %q is in use", address)
			}
		}
		n.addresses[e.listen], n.addresses[e.address] = e, e
	}
	n.sessions[cfg.Session] = e
	n.broadcast()
	return e, nil
}

// SetFaults applies faults to all frames that are sent from now on. The zero Faults disables them.
//
// The faults of a frame depend only on f.Seed, the number of the frame in its stream and direction, and the positions
// of both nodes. The position of a node is its place in the order in which the endpoints were opened. So the faults are
// the same in each run if the program sends the same frames in the same order between each pair of nodes. The scheduler
// still decides how the frames of different senders interleave, and which frames a partition affects.
func (n *Network) SetFaults(f link.Faults) {
	if f == (link.Faults{Seed: f.Seed}) {
		n.faults.Store(nil)
		return
	}
	n.faults.Store(&f)
}

// Partition disconnects two nodes. Each is identified by its session or its address, and may not be open yet. Frames
// between them are lost, including those in transit. After DetectionDelay, their stream ends on both sides. Later
// attempts to reach each other fail after DialTimeout.
func (n *Network) Partition(a, b string) {
	n.disturb(lossy, [2]string{a, b}, [2]string{b, a})
}

// Lose drops all frames from one node to another. The parameters are the same as for Partition. Frames in the other
// direction arrive until the stream ends after DetectionDelay. Neither node can open a new stream, because that needs
// both directions.
func (n *Network) Lose(from, to string) { n.disturb(lossy, [2]string{from, to}) }

// Refuse makes connections from one node to another fail, like a firewall. The parameters are the same as for
// Partition. A stream that the node has opened to the other one ends. The other node can open a stream, which then
// serves both.
func (n *Network) Refuse(from, to string) { n.disturb(refusing, [2]string{from, to}) }

func (n *Network) disturb(f fault, ways ...[2]string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	for _, way := range ways {
		n.faulty[way] = f
	}
	for _, e := range n.sessions {
		for _, s := range e.allStreams() {
			if !s.ended.Load() && s.in[0].owner == e { // visits each stream only once
				n.apply(s)
			}
		}
	}
	n.broadcast()
}

// apply applies the faults between two nodes to their stream.
func (n *Network) apply(s *stream) {
	var lost []*inbox
	for _, in := range s.in {
		switch n.faulty.worst(in.from.names(), in.owner.names()) {
		case lossy:
			if !in.severed.Load() {
				lost = append(lost, in)
			}
		case refusing:
			if s.in[0].owner == in.from {
				n.end(s, errRefused, true)
				return
			}
		}
	}
	if len(lost) > 0 {
		n.sever(s, lost)
	}
}

// Heal ends all partitions and refusals. Streams whose failure was not yet detected continue.
func (n *Network) Heal() {
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.faulty)
	for _, e := range n.sessions {
		for _, s := range e.allStreams() {
			for _, in := range s.in {
				in.severed.Store(false)
			}
			s.stopDetection()
		}
	}
	n.broadcast()
}

// IsFaulty reports whether there is any fault of SetFaults, Partition, Lose or Refuse.
func (n *Network) IsFaulty() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.faulty) > 0 || n.faults.Load() != nil
}

// Kill ends a node like kill -9. Frames from the node that are in transit are lost, and its address refuses connections
// at once. Its receiver gets no more calls, not even PeerDown, but a running call of the receiver continues. The peers
// of the node get PeerDown. The owner of the endpoint should still call Close to wait for its goroutines.
func (n *Network) Kill(session string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if e := n.sessions[session]; e != nil {
		n.remove(e, errKilled, true)
	}
}

// Pause stops a node like SIGSTOP. Its receiver is not called, and its Sends wait, until Resume is called. A running
// call of the receiver continues. Frames to the node wait in queues, which SendBuffer limits for each sender. New
// connections and probes time out.
func (n *Network) Pause(session string) { n.setPaused(session, true) }

// Resume continues a paused node.
func (n *Network) Resume(session string) { n.setPaused(session, false) }

func (n *Network) setPaused(session string, paused bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if e := n.sessions[session]; e != nil {
		e.paused.Store(paused)
		n.broadcast()
	}
}

// The caller of the methods below holds n.mu, except for release.

func (n *Network) broadcast() {
	invariant.Held(&n.mu)
	close(n.changed)
	n.changed = make(chan struct{})
}

// sever drops the frames in transit to some inboxes of a stream. After DetectionDelay it ends the stream.
func (n *Network) sever(s *stream, lost []*inbox) {
	invariant.Held(&n.mu)

	s.stopDetection()
	for _, in := range lost {
		in.severed.Store(true)
		in.discard()
	}
	var detect *time.Timer
	detect = time.AfterFunc(DetectionDelay, func() {
		n.mu.Lock()
		defer n.mu.Unlock()
		if s.detect == detect {
			n.end(s, errPartitioned, true)
		}
	})
	s.detect = detect
}

// remove removes an endpoint from the network. With drop, frames that its peers have not received yet are lost.
func (n *Network) remove(e *endpoint, reason error, drop bool) {
	invariant.Held(&n.mu)

	if e.removed {
		return
	}
	e.removed = true
	close(e.stopped)
	delete(n.sessions, e.cfg.Session)
	delete(n.addresses, e.listen)
	delete(n.addresses, e.address)
	for _, s := range e.allStreams() {
		n.end(s, reason, drop)
	}
	n.broadcast()
}

// end ends a stream for both sides. The stream stays in their tables until both PeerDown calls have returned, so that
// no new stream starts before that.
func (n *Network) end(s *stream, reason error, drop bool) {
	invariant.Held(&n.mu)

	if s.ended.Swap(true) {
		return
	}
	s.stopDetection()
	for _, in := range s.in {
		in.end(reason, drop)
	}
}

// connect creates a stream between two endpoints that have none.
func (n *Network) connect(a, b *endpoint) *stream {
	invariant.Held(&n.mu)

	s := &stream{readers: 2}
	s.in = [2]*inbox{newInbox(s, a, b), newInbox(s, b, a)}
	a.streams.Store(b.cfg.Session, s)
	b.streams.Store(a.cfg.Session, s)
	for _, in := range s.in {
		in.owner.wg.Go(in.run)
	}
	return s
}

// release is called by each reader of an ended stream, after its PeerDown has returned.
func (n *Network) release(s *stream) {
	n.mu.Lock()
	defer n.mu.Unlock()
	s.readers--
	if s.readers == 0 {
		for _, in := range s.in {
			in.owner.streams.Delete(in.from.cfg.Session)
		}
		n.broadcast()
	}
}
