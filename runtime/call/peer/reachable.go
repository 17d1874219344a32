package peer

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/cajun-go/cajun/internal/cluster/detector"
	"github.com/cajun-go/cajun/internal/cluster/member"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
)

// isolated returns an error if this node cannot reach any of the nodes that host actors. It ignores
// nodes that the others cannot reach either. It returns nil if no such nodes exist.
func (ps *Peers) isolated() error {
	var reason error
	for m := range ps.View.Snapshot().All() {
		if m.Session == ps.Session.ID() || m.ClientOnly || m.Unreachable != "" {
			continue
		}
		since, err := ps.Endpoint().Failure(m.Session)
		if err == nil || ps.Endpoint().Connected(m.Session) || time.Since(since) < isolatedAfter {
			return nil
		}
		reason = fmt.Errorf("connecting to node %s: %w: %s", m.Name, err, ps.Endpoint().advice(m.Session))
	}
	return reason
}

// Reachable returns an error if this node and the other nodes cannot reach each other.
func (ps *Peers) Reachable() error {
	if self, _ := ps.View.Get(ps.Session.ID()); self.Unreachable != "" {
		return fmt.Errorf("%w, so it hosts no actors: %s: %s", ErrUnreachable, self.Unreachable, ps.ownAdvice())
	}
	if err := ps.isolated(); err != nil {
		return fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	return nil
}

// Prober implements detector.Prober.
type Prober struct{ *Endpoint }

// Probe implements detector.Prober.
func (p Prober) Probe(ctx context.Context, m member.Member) error {
	err := p.Endpoint.Probe(ctx, link.Peer{Session: m.Session, Address: m.Address})
	switch {
	case errors.Is(err, link.ErrRefused):
		return fmt.Errorf("%w: %w", detector.ErrRefused, err)
	case errors.Is(err, link.ErrWrongPeer):
		return fmt.Errorf("%w: %w", detector.ErrReplaced, err)
	case err != nil && ctx.Err() != nil:
		return fmt.Errorf("no answer from %s: %w", m.Address, ctx.Err())
	}
	return err
}

const (
	// joinTimeout bounds how long a starting node waits until other nodes have connected to it. After
	// this time they have reported that they cannot reach the node.
	joinTimeout = 3 * time.Second
	// joinProbeDelay is how long the node waits for a watcher before it checks whether that one is
	// still alive.
	joinProbeDelay = time.Second
	// processCheckDelay is how long the node waits for a watcher before it asks the operating system
	// whether the watcher's process has ended.
	processCheckDelay = 20 * time.Millisecond
)

// AwaitWatchers waits until most of the hosts that watch this node have connected to it. So a node
// that the others cannot reach takes no actors. After joinTimeout it returns in any case, because
// then the reports of the watchers decide.
func (ps *Peers) AwaitWatchers(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, joinTimeout)
	defer cancel()
	began := time.Now()
	dead := make(map[string]bool)   // their addresses refuse connections, or belong to other nodes
	dialed := make(map[string]bool) // by this node, so an open stream does not show that they can dial
	timer := time.NewTimer(0)
	defer timer.Stop()
	backoff := sleep.Backoff{First: time.Millisecond, Longest: 50 * time.Millisecond}
	for attempt := 1; ; attempt++ {
		select {
		case <-timer.C:
		case <-ctx.Done():
			return
		}
		waiting := 0
		reached := 0
		for _, session := range ps.View.WatchersOf(ps.Session.ID()) {
			m, _ := ps.View.Get(session)
			switch {
			case m.ClientOnly, m.Joining, dead[session]:
			case !dialed[session] && ps.Endpoint().Connected(session):
				reached++
			case time.Since(began) > processCheckDelay && m.HasEnded():
			case dialed[session]:
				waiting++
			default:
				waiting++
				// The watcher may have been killed while its lease is still valid.
				if time.Since(began) > joinProbeDelay {
					err := ps.Endpoint().Probe(ctx, link.Peer{Session: session, Address: m.Address})
					dead[session] = errors.Is(err, link.ErrRefused) || errors.Is(err, link.ErrWrongPeer)
					dialed[session] = err == nil
				}
			}
		}
		if waiting == 0 || reached > waiting {
			return
		}
		timer.Reset(backoff.Pause(attempt))
	}
}
