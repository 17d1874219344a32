package memlink

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sessionid"
	"github.com/cajun-go/cajun/link"
)

// endpoint is one node's end of the network.
type endpoint struct {
	network         *Network
	cfg             link.Config
	encoder         *link.Encoder // assigns no numbers to routes, because frames may be lost
	number          uint64        // position in the order in which the endpoints were opened
	listen, address string        // empty if the node is ClientOnly
	streams         sync.Map
	paused          atomic.Bool
	stopped         chan struct{} // closed when removed is set
	removed         bool          // guarded by network.mu
	wg              sync.WaitGroup
}

func (e *endpoint) Address() string { return e.address }

func (e *endpoint) names() []string {
	first := sessionid.First(e.cfg.Session) // a fault lasts when a client joins again
	return []string{e.cfg.Session, first, e.listen, e.address}
}

func (e *endpoint) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	encoded, err := e.encoder.Encode(make([]byte, 0, link.UsualSize), &f)
	if err != nil {
		return err
	}
	for {
		if err := e.mayRun(ctx); err != nil {
			return err
		}
		s := e.open(to.Session)
		if s == nil {
			var err error
			s, err = e.reach(ctx, to, false)
			if err != nil {
				return err
			}
		}
		in := s.to(to.Session)
		if len(payload(&f)) > in.owner.cfg.MaxMessage {
			return fmt.Errorf("%w: the peer accepts only %d payload bytes", link.ErrTooLarge, in.owner.cfg.MaxMessage)
		}
		if err := in.put(ctx, &f, &encoded); err != errEnded {
			return err
		}
	}
}

func (e *endpoint) Probe(ctx context.Context, to link.Peer) error {
	if err := e.mayRun(ctx); err != nil {
		return err
	}
	_, err := e.reach(ctx, to, true)
	return err
}

func (e *endpoint) Connected(session string) bool { return e.open(session) != nil }

func (e *endpoint) Close() error {
	n := e.network
	n.mu.Lock()
	n.remove(e, errPeerClosed, false)
	n.mu.Unlock()
	e.wg.Wait()
	return nil
}

// open returns the stream to a session, or nil if no stream is open.
func (e *endpoint) open(session string) *stream {
	v, ok := e.streams.Load(session)
	if !ok {
		return nil
	}
	if s := v.(*stream); !s.ended.Load() {
		return s
	}
	return nil
}

// allStreams returns all streams, including ended streams whose PeerDown was not yet called on both sides.
func (e *endpoint) allStreams() (all []*stream) {
	e.streams.Range(func(_, v any) bool {
		all = append(all, v.(*stream))
		return true
	})
	return all
}

// mayRun waits while the node is paused.
func (e *endpoint) mayRun(ctx context.Context) error {
	for {
		select {
		case <-e.stopped:
			return link.ErrClosed
		default:
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if !e.paused.Load() {
			return nil
		}
		e.network.mu.Lock()
		changed := e.network.changed
		paused := e.paused.Load()
		e.network.mu.Unlock()
		if !paused {
			continue
		}
		select {
		case <-changed:
		case <-ctx.Done():
		case <-e.stopped:
		}
	}
}

// reach returns an open stream to the peer, and opens one if necessary. With awake set, it also waits until the peer
// can answer.
func (e *endpoint) reach(ctx context.Context, to link.Peer, awake bool) (*stream, error) {
	if to.Session == e.cfg.Session {
		return nil, fmt.Errorf("memlink: the session %q cannot dial itself", to.Session)
	}
	giveUp := time.NewTimer(DialTimeout)
	defer giveUp.Stop()
	for {
		e.network.mu.Lock()
		s, err := e.tryReach(to, awake)
		changed := e.network.changed
		e.network.mu.Unlock()
		if s != nil || err != nil {
			return s, err
		}
		select {
		case <-changed:
		case <-e.stopped:
			return nil, link.ErrClosed
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-giveUp.C:
			return nil, fmt.Errorf("memlink: no answer from %q at %q within %v: %w",
				to.Session, to.Address, DialTimeout, context.DeadlineExceeded)
		}
	}
}

// tryReach makes one attempt to reach the peer. It returns neither a stream nor an error if there is no answer. The
// caller holds network.mu.
func (e *endpoint) tryReach(to link.Peer, awake bool) (*stream, error) {
	invariant.Held(&e.network.mu)

	n := e.network
	if e.removed {
		return nil, link.ErrClosed
	}
	open := e.open(to.Session)
	if open != nil {
		if awake && (open.severed() || open.to(to.Session).owner.paused.Load()) {
			return nil, nil
		}
		if !awake || to.Address == "" {
			return open, nil
		}
		// Check whether this node could open the stream now.
	}
	if to.Address == "" {
		return nil, link.ErrNoAddress
	}
	peer := n.addresses[to.Address]
	names := []string{to.Session, to.Address}
	if peer != nil {
		names = append(names, peer.names()...)
	}
	there := n.faulty.worst(e.names(), names)
	back := n.faulty.worst(names, e.names())
	switch {
	case there == lossy, back == lossy:
		return nil, nil
	case peer == nil, there == refusing:
		return nil, fmt.Errorf("%w: %q", link.ErrRefused, to.Address)
	case peer.paused.Load():
		return nil, nil
	case peer.cfg.Cluster != e.cfg.Cluster:
		return nil, fmt.Errorf("%w: %q belongs to the cluster %q, this node to %q",
			link.ErrWrongPeer, to.Address, peer.cfg.Cluster, e.cfg.Cluster)
	case peer.cfg.Session != to.Session:
		return nil, fmt.Errorf("%w: %q, not %q, is at %q",
			link.ErrWrongPeer, peer.cfg.Session, to.Session, to.Address)
	}
	if open != nil {
		return open, nil
	}
	if _, ending := e.streams.Load(to.Session); ending {
		return nil, nil
	}
	return n.connect(e, peer), nil
}

func payload(f *link.Frame) []byte {
	switch {
	case f.Request != nil:
		return f.Request.Payload
	case f.Response != nil:
		return f.Response.Payload
	}
	return nil
}
