package connectlink

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/link"
)

// errReplaced ends a stream that the peer has dialed if the peer dials again.
var errReplaced = errors.New("connectlink: the peer opened a new stream")

// peer is another session. It exists as long as there is a stream to the session, or a sender that needs one.
type peer struct {
	peers   *peers
	session string
	users   int // guarded by peers.mu

	// best is the stream for outgoing frames, or nil.
	best atomic.Pointer[stream]

	mu sync.Mutex
	// streams contains at most one stream that this node has dialed, and one that the peer has dialed.
	streams []*stream
	// broken is the reason why a stream broke. It is set until all streams have ended and PeerDown has returned. No
	// stream is added in this time, so that PeerDown covers exactly the lost frames.
	broken error
	// reporting is set while PeerDown is called.
	reporting bool
	dialing   *dial
	// changed is closed and replaced after each change of the fields above.
	changed chan struct{}
}

// dial is one attempt to open a stream. All senders share it.
type dial struct {
	// Both fields are guarded by peer.mu.
	err  error // set after a failure
	done bool  // set after the stream was opened
}

// broadcast wakes all goroutines that wait for a change. The caller holds p.mu.
func (p *peer) broadcast() {
	invariant.Held(&p.mu)
	close(p.changed)
	p.changed = make(chan struct{})
}

// reach returns an open stream, and dials if necessary. With insist set, it dials unless this node has already dialed a
// stream to the peer, even directly after a failed attempt. The returned stream may then already be closed, because the
// peer's stream is used instead.
func (p *peer) reach(ctx context.Context, address string, insist bool) (*stream, error) {
	var mine *dial
	for {
		p.mu.Lock()
		s := p.best.Load()
		var isReached bool
		if insist {
			isReached = (mine != nil && mine.done) || p.find(true) != nil
		} else {
			isReached = s != nil && !s.out.closed.Load()
		}
		switch {
		case isReached:
			p.mu.Unlock()
			return s, nil
		case mine != nil && mine.err != nil:
			p.mu.Unlock()
			return nil, mine.err
		}

		needsDial := len(p.streams) == 0 || (insist && p.broken == nil)
		if needsDial && !p.reporting {
			if p.dialing == nil {
				if err := p.startDial(address, insist); err != nil {
					p.mu.Unlock()
					return nil, err
				}
			}
			mine = p.dialing
		}

		changed := p.changed
		p.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-p.peers.running.Life.Done():
			return nil, link.ErrClosed
		}
	}
}

// hasDialed reports whether there is a stream that this node has dialed.
func (p *peer) hasDialed() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.find(true) != nil
}

// find returns the stream that this node has dialed, or without dialed the one that the peer has dialed. It returns nil
// if there is none. The caller holds p.mu.
func (p *peer) find(dialed bool) *stream {
	invariant.Held(&p.mu)

	for _, s := range p.streams {
		if s.dialed == dialed {
			return s
		}
	}
	return nil
}

// startDial starts an attempt to open a stream. Without insist, it returns the error of a recent attempt instead. The
// caller holds p.mu.
func (p *peer) startDial(address string, insist bool) error {
	invariant.Held(&p.mu)

	if address == "" {
		return link.ErrNoAddress
	}
	if err := p.peers.failures.recent(p.session, address); err != nil && !insist {
		return err
	}
	if _, err := p.peers.acquire(p.session); err != nil {
		return err
	}

	d := new(dial)
	started := p.peers.running.Go(func(context.Context) {
		defer p.peers.release(p)
		p.dial(d, address)
	})
	if !started {
		p.peers.release(p)
		return link.ErrClosed
	}
	p.dialing = d
	return nil
}

// dial opens a stream and runs it.
func (p *peer) dial(d *dial, address string) {
	ctx, cancel := context.WithTimeout(p.peers.life, p.peers.transport.dialTimeout)
	defer cancel()
	s, first, err := p.open(ctx, address)
	if err != nil && p.peers.isClosing() {
		err = link.ErrClosed
	}
	p.dialed(d, address, err)
	if err != nil {
		return
	}

	err = s.run(first)
	s.wire.abort()
	p.detach(s)
	s.logEnd(err)
}

// open dials the peer and attaches the stream.
func (p *peer) open(ctx context.Context, address string) (*stream, firstBatch, error) {
	c, err := p.peers.dialer.dial(ctx, p.session, address)
	if err != nil {
		return nil, nil, err
	}
	s := newStream(p, c.halves, c.hello)
	s.dialed = true
	s.greeting = c.greeting
	if err := p.attach(ctx, s); err != nil {
		s.wire.abort()
		return nil, nil, err
	}
	return s, c.first, nil
}

// dialed stores the result of a dial.
func (p *peer) dialed(d *dial, address string, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.peers.failures.record(p.session, address, err)
	d.err = err
	d.done = err == nil
	p.dialing = nil
	p.broadcast()
}

// attach adds a stream after the previous streams have ended. If it returns nil, the caller must run the stream and
// then detach it.
func (p *peer) attach(ctx context.Context, s *stream) error {
	for {
		p.mu.Lock()
		if p.peers.isClosing() {
			p.mu.Unlock()
			return link.ErrClosed
		}
		if p.broken == nil && !p.reporting {
			old := p.find(s.dialed)
			if old == nil {
				p.add(s)
				p.mu.Unlock()
				return nil
			}
			p.failLocked(old, errReplaced)
		}
		changed := p.changed
		p.mu.Unlock()
		select {
		case <-changed:
		case <-ctx.Done():
			return fmt.Errorf("connectlink: waiting for the previous stream to end: %w", ctx.Err())
		case <-p.peers.running.Life.Done():
		}
	}
}

// add adds a stream. The caller holds p.mu.
func (p *peer) add(s *stream) {
	invariant.Held(&p.mu)

	p.streams = append(p.streams, s)
	// The node that was dialed adds the stream before it answers with its Hello.
	s.confirmed = s.dialed
	p.chooseStream()
	p.broadcast() // wakes goroutines that wait for the end of the previous streams
}

// confirm is called when the peer, which has dialed s, has added the stream.
func (p *peer) confirm(s *stream) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s.confirmed = true
	p.chooseStream()
}

// chooseStream chooses the stream for outgoing frames. If both nodes have dialed, it ends the other stream. The caller
// holds p.mu.
//
// Only the dialer of a stream can end it without losing frames. It must wait until both nodes know the remaining
// stream. Otherwise the peer would see the end of its only stream, and report this node as down.
func (p *peer) chooseStream() {
	invariant.Held(&p.mu)

	if p.broken != nil {
		return
	}

	var best *stream
	mine := p.peers.cfg.Session < p.session
	for _, s := range p.streams {
		if !s.out.closed.Load() && (best == nil || s.dialed == mine) {
			best = s
		}
	}
	previous := p.best.Swap(best)
	if previous != best {
		p.broadcast()
	}

	if best == nil || !best.confirmed {
		return
	}
	for _, other := range p.streams {
		if other != best && other.dialed {
			other.out.close(false)
		}
	}
}

// retire stops sending on a stream that the peer has ended without an error. It reports whether another stream is open.
func (p *peer) retire(s *stream) bool {
	s.out.close(false)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.chooseStream()
	return p.best.Load() != nil
}

// lost handles frames that were not sent on a stream that the peer has ended without an error. If it was the last
// stream, PeerDown is called anyway.
func (p *peer) lost(s *stream, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if len(p.streams) > 1 {
		p.failLocked(s, err)
	}
}

// fail ends all streams because s broke.
func (p *peer) fail(s *stream, err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.failLocked(s, err)
}

// failLocked is fail for a caller that holds p.mu.
func (p *peer) failLocked(s *stream, err error) {
	invariant.Held(&p.mu)

	if p.broken != nil || !slices.Contains(p.streams, s) {
		return
	}
	p.broken = err
	p.best.Store(nil)
	for _, each := range p.streams {
		each.giveUp()
	}
	p.broadcast()
}

// detach removes a stream that has ended. After the last stream it calls PeerDown.
func (p *peer) detach(s *stream) {
	p.mu.Lock()
	p.streams = slices.DeleteFunc(p.streams, func(each *stream) bool { return each == s })
	p.chooseStream()
	if len(p.streams) > 0 {
		p.broadcast()
		p.mu.Unlock()
		return
	}

	reason := p.broken
	p.reporting = true
	p.mu.Unlock()

	if reason == nil {
		reason = errPeerClosed
	}
	p.peers.cfg.Receiver.PeerDown(p.session, reason)

	p.mu.Lock()
	p.broken = nil
	p.reporting = false
	p.broadcast()
	p.mu.Unlock()
}

// each calls f for each stream.
func (p *peer) each(f func(*stream)) {
	p.mu.Lock()
	streams := slices.Clone(p.streams)
	p.mu.Unlock()
	for _, s := range streams {
		f(s)
	}
}
