package peer

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file lets a node that stops finish its exchange with the others.

// delaysStopSince returns the begin of the call if a node that stops waits for its reply, and otherwise zero. It does not wait for the reply
// of a process, which can take months, or for questions to nodes. The next owner sends a stored message again.
func delaysStopSince(c *rpc.Call) mono.Time {
	if c.Method.Name == "" || c.Method.IsSlow() || rpc.IsMessage(c.Task.Kind, c.CallID) {
		return 0
	}
	return c.Began
}

// AwaitsReply reports whether another node has yet to answer a call that this node has begun up to a time.
func (ps *Peers) AwaitsReply(upTo time.Time) bool {
	return slices.ContainsFunc(ps.all(), func(p *Peer) bool { return p.pending.awaitsReply(mono.Of(upTo)) })
}

func (p *pending) awaitsReply(upTo mono.Time) bool {
	counts := func(began mono.Time) bool { return !began.IsZero() && !began.After(upTo) }

	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.requests {
		if counts(r.delaysStopSince) {
			return true
		}
	}
	for _, late := range p.resent {
		if counts(late.delaysStopSince) {
			return true
		}
	}
	return false
}

func (ps *Peers) all() []*Peer {
	ps.mu.RLock()
	defer ps.mu.RUnlock()
	return slices.Collect(maps.Values(ps.bySession))
}

// Flush waits until the connected members have received what this node has sent them, or until ctx ends. A link that closes gives its
// send buffer only a moment.
func (ps *Peers) Flush(ctx context.Context) {
	var flushing sync.WaitGroup
	for _, p := range ps.all() {
		flushing.Go(func() { p.Flush(ctx) })
	}
	flushing.Wait()
}

const (
	// flushPause is the time between two looks at the queue of responses.
	flushPause = 10 * time.Millisecond
	// pingTimeout is the time after which Flush asks a peer again.
	pingTimeout = time.Second
)

// Flush waits until the peer has received what this node has sent it. It returns false if that is unknown, because ctx has ended or the
// peer is gone.
func (p *Peer) Flush(ctx context.Context) bool {
	for ctx.Err() == nil && p.isConnected() && p.Member() != nil {
		if !p.queue.isSending() {
			hasAnswered := p.ping(ctx)
			if hasAnswered {
				return true
			}
		}
		sleep.For(ctx, flushPause)
	}
	return false
}

// ping reports whether the peer answers a request. That follows all earlier frames on the stream. It is the claim of a shard that does
// not exist, which nodes of all releases refuse at once.
func (p *Peer) ping(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, pingTimeout)
	defer cancel()

	fail := Call(ctx, p, rpc.NodeCall(ctx, link.TaskCall, nil, nil), nil).Fail
	isTimeout := fail != nil && fail.Reason == rpc.CallerLeft
	return !isTimeout && p.isConnected()
}

// isSending reports whether responses have yet to enter the link.
func (q *responseQueue) isSending() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.sending
}
