package connectlink

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/inflight"
	"github.com/cajun-go/cajun/link"
)

// closeGrace is the time in which streams can send their queued frames during Close.
const closeGrace = 250 * time.Millisecond

// peers contains the peers of a node, and owns the goroutines of their streams.
type peers struct {
	transport *transport
	cfg       link.Config
	dialer    dialer
	failures  failures
	sessions  sync.Map // from session to *peer
	traffic   traffic

	// life is cancelled when everything must stop.
	life context.Context
	stop context.CancelFunc
	// running has the dials and the calls from peers. Its Life ends when nothing new may start.
	running *inflight.Group

	mu sync.Mutex // guards the users of peers
}

// traffic has the counters of link.Traffic.
type traffic struct{ sent, received, opened, broken atomic.Uint64 }

// newPeers returns the peers of a node. The parameter address is the address of the node for other nodes, if it has
// one.
func newPeers(t *transport, cfg link.Config, address string) *peers {
	ps := &peers{transport: t, cfg: cfg, running: inflight.NewGroup(link.ErrClosed)}
	ps.life, ps.stop = context.WithCancel(context.Background())
	ps.dialer = dialer{
		cfg: &ps.cfg, network: t.network(&ps.cfg), address: address, timeout: t.dialTimeout, grpc: t.grpc, life: ps.life,
	}
	return ps
}

// open returns the stream for frames to a session, or nil.
func (ps *peers) open(to link.Peer) *stream {
	if to.Memo != nil {
		if p, ok := to.Memo.Load().(*peer); ok {
			if s := p.best.Load(); s != nil {
				return s
			}
			// The table may contain a newer peer for this session.
		}
	}

	p, ok := ps.sessions.Load(to.Session)
	if !ok {
		return nil
	}
	if to.Memo != nil {
		to.Memo.Store(p)
	}
	return p.(*peer).best.Load()
}

// acquire returns the peer of a session, and keeps it in the table until release is called.
func (ps *peers) acquire(session string) (*peer, error) {
	if session == ps.cfg.Session {
		return nil, fmt.Errorf("connectlink: the session %q cannot dial itself", session)
	}
	ps.mu.Lock()
	defer ps.mu.Unlock()
	if ps.isClosing() {
		return nil, link.ErrClosed
	}

	var p *peer
	if v, ok := ps.sessions.Load(session); ok {
		p = v.(*peer)
	} else {
		p = &peer{peers: ps, session: session, changed: make(chan struct{})}
		ps.sessions.Store(session, p)
	}
	p.users++
	return p, nil
}

func (ps *peers) release(p *peer) {
	ps.mu.Lock()
	defer ps.mu.Unlock()
	p.users--
	if p.users == 0 {
		ps.sessions.Delete(p.session)
	}
}

// isClosing reports whether close was called.
func (ps *peers) isClosing() bool { return ps.running.Life.Err() != nil }

// close ends all streams, and waits for all dials and calls. Queued frames are still sent, if that takes no
// longer than closeGrace.
func (ps *peers) close() {
	done := make(chan struct{})
	go func() {
		ps.running.End()
		close(done)
	}()
	<-ps.running.Life.Done() // no stream is added after this
	ps.eachStream(func(s *stream) { s.out.close(false) })
	select {
	case <-done:
	case <-time.After(closeGrace):
	}
	ps.stop()
	ps.eachStream(func(s *stream) { s.peer.fail(s, link.ErrClosed) })
	<-done
}

func (ps *peers) eachStream(f func(*stream)) {
	ps.sessions.Range(func(_, p any) bool {
		p.(*peer).each(f)
		return true
	})
}
