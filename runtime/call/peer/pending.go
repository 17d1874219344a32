package peer

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
)

const (
	// minSharedTimer is the shortest timeout that uses the shared timer of a peer. Shorter timeouts
	// have their own timers.
	minSharedTimer = 500 * time.Millisecond
	// overdueScan is the longest time between two scans of a peer's requests for timeouts. A scan also
	// runs at the next deadline. Two scans are at least minScanPause apart, and scanPausePerCall more
	// for each request, to save CPU time. So timeouts are late by at most that pause. The only
	// exception is a request that the link has delayed: its timeout can be late by overdueScan.
	overdueScan      = minSharedTimer / 2
	minScanPause     = time.Millisecond
	scanPausePerCall = 100 * time.Nanosecond
)

// pending has the requests to a peer that wait for a response. One timer ends the requests whose deadlines have
// passed, because nearly all of them are answered in time.
type pending struct {
	lastID atomic.Uint64 // the ID of the latest request

	mu       sync.Mutex
	requests map[uint64]*request
	// resent has the requests that were given up to be sent again, while their calls go on.
	resent   map[uint64]*LateReply
	timerSet bool // true while timer is running
	timer    *time.Timer
}

// Number implements link.Numberer. It returns the ID of the next request, and registers r for the response.
func (r *request) Number() uint64 {
	p := &r.peer.pending
	id := p.lastID.Add(1)
	if r.frame.OneWay {
		return id
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests[id] = r
	if !r.deadline.IsZero() && !p.timerSet {
		p.watchDeadlines()
	}
	return id
}

// take removes and returns the request that waits for a response, or nil. After that, only the caller of take may deliver a
// result to the request or reuse it.
func (p *pending) take(id uint64) *request {
	p.mu.Lock()
	defer p.mu.Unlock()
	r := p.requests[id]
	delete(p.requests, id)
	return r
}

// takeStream is take for a request that opens a stream. It calls connect with the reader before it removes the request,
// so that each part of the stream finds one of them. It returns nil for other requests.
func (p *pending) takeStream(id uint64, connect func(*stream.Reader)) *request {
	p.mu.Lock()
	defer p.mu.Unlock()
	r := p.requests[id]
	if r == nil || r.events == nil {
		return nil
	}
	connect(r.events)
	delete(p.requests, id)
	return r
}

// fail ends all requests, because their responses may be lost.
func (p *pending) fail(why string) {
	p.mu.Lock()
	all := p.requests
	p.requests = make(map[uint64]*request)
	p.resent = nil
	p.mu.Unlock()
	for _, r := range all {
		r.Deliver(rpc.Failed(rpc.Lost("%s", why)))
	}
}

// watchDeadlines starts the timer. The caller holds p.mu.
func (p *pending) watchDeadlines() {
	invariant.Held(&p.mu)

	p.timerSet = true
	if p.timer == nil {
		p.timer = time.AfterFunc(overdueScan, p.failOverdue)
	} else {
		p.timer.Reset(overdueScan)
	}
}

// failOverdue ends the requests whose deadlines have passed, and sets the timer for the others.
func (p *pending) failOverdue() {
	var over []*request
	p.mu.Lock()
	now := mono.Now()
	next := overdueScan
	p.timerSet = false
	for id, r := range p.requests {
		switch left := r.deadline.Sub(now); {
		case r.deadline.IsZero():
		case left > 0:
			p.timerSet = true
			next = min(next, left)
		default:
			delete(p.requests, id)
			p.awaitLate(id, r)
			over = append(over, r)
		}
	}

	if p.timerSet {
		p.timer.Reset(max(next, minScanPause+time.Duration(len(p.requests))*scanPausePerCall))
	}
	p.mu.Unlock()

	for _, r := range over {
		if r.resends {
			r.Deliver(rpc.Failed(rpc.Lost("node %s did not answer yet", r.peer.name())))
		} else {
			r.Deliver(r.abandoned(context.DeadlineExceeded))
		}
	}
}
