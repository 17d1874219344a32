package connectlink

import (
	"context"
	"errors"
	"fmt"
	"log/slog"

	"github.com/cajun-go/cajun/link"
)

// endpoint is one node's end of the link.
type endpoint struct {
	peers  *peers
	server *server // nil if the node is ClientOnly
}

// Open implements link.Transport.
func (t *transport) Open(ctx context.Context, cfg link.Config) (link.Endpoint, error) {
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	if t.dialTimeout <= 0 || t.sendBuffer <= 0 {
		return nil, errors.New("connectlink: the dial timeout and the send buffer must be above zero")
	}
	if cfg.Session == "" || cfg.Receiver == nil {
		return nil, errors.New("connectlink: Config needs a Session and a Receiver")
	}
	if cfg.MaxMessage <= 0 {
		cfg.MaxMessage = link.DefaultMaxMessage
	}
	if cfg.MaxMessage > maxMaxMessage {
		return nil, fmt.Errorf("connectlink: Config.MaxMessage is %d, the limit is %d", cfg.MaxMessage, maxMaxMessage)
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	if cfg.ClientOnly {
		if err := t.checkTrust(ctx, &cfg, nil); err != nil {
			return nil, err
		}
		return &endpoint{peers: newPeers(t, cfg, "")}, nil
	}
	s, err := listen(ctx, &cfg, t.network(&cfg))
	if err != nil {
		return nil, err
	}
	if err := t.checkTrust(ctx, &cfg, s); err != nil {
		_ = s.listener.Close()
		return nil, err
	}
	e := &endpoint{peers: newPeers(t, cfg, s.address), server: s}
	s.start(e.peers)
	return e, nil
}

// Address implements link.Endpoint.
func (e *endpoint) Address() string { return e.peers.dialer.address }

// Send implements link.Endpoint.
func (e *endpoint) Send(ctx context.Context, to link.Peer, f link.Frame) error {
	if err := ctx.Err(); err != nil {
		return err
	}

	// Nearly all frames find an open stream.
	if s := e.peers.open(to); s != nil {
		if err := s.out.add(ctx, &f); err != errEnded {
			return err
		}
	} else {
		// An invalid frame is refused without a dial.
		encoder := link.NewEncoder(e.peers.cfg.MaxMessage, false)
		if _, err := encoder.Encode(nil, &f); err != nil {
			return err
		}
	}

	p, err := e.peers.acquire(to.Session)
	if err != nil {
		return err
	}
	defer e.peers.release(p)

	for {
		s, err := p.reach(ctx, to.Address, false)
		if err != nil {
			return err
		}
		if err := s.out.add(ctx, &f); err != errEnded {
			return err
		}
	}
}

// Probe implements link.Endpoint. Unlike Send, it always starts a new attempt or joins a running one. If there is
// already a stream that this node has dialed, the attempt ends after the TLS handshake.
func (e *endpoint) Probe(ctx context.Context, to link.Peer) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	p, err := e.peers.acquire(to.Session)
	if err != nil {
		return err
	}
	defer e.peers.release(p)

	if !p.hasDialed() || to.Address == "" {
		_, err = p.reach(ctx, to.Address, true)
		return err
	}

	dialing, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(e.peers.life, cancel)()
	if err := e.peers.dialer.check(dialing, to.Address); err != nil {
		return errors.Join(err, ctx.Err())
	}
	return nil
}

// Connected implements link.Endpoint.
func (e *endpoint) Connected(session string) bool {
	s := e.peers.open(link.Peer{Session: session})
	return s != nil && !s.out.closed.Load()
}

// Traffic implements link.Metered.
func (e *endpoint) Traffic() link.Traffic {
	t := &e.peers.traffic
	return link.Traffic{Sent: t.sent.Load(), Received: t.received.Load(), Opened: t.opened.Load(), Broken: t.broken.Load()}
}

// Close implements link.Endpoint. Frames that were queued before Close are still sent, if that takes no longer than
// closeGrace.
func (e *endpoint) Close() error {
	// The streams must end first, because the server waits for their handlers.
	e.peers.close()
	if e.server == nil {
		return nil
	}
	return e.server.close()
}
