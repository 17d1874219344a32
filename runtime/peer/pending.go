package peer

import (
	"context"
	"sync"
	"time"

	"github.com/cajun-go/cajun/runtime/rpc"
	"github.com/cajun-go/cajun/runtime/stream"
)

const (
	// minSharedTimer is the shortest timeout that uses the shared timer of a peer. Shorter timeouts
	// have their own timers.
	minSharedTimer = 500 * time.Millisecond
	// overdueScan is the longest time between two scans of a peer's requests for timeouts. A scan also
	// runs at the next deadline. Two scans are at least minScanPause apart, and scanPausePerCall more
	// for each request, to save CPU time. So timeouts are late by at most that pause. The only
	// exception is a request that the link has held up: its timeout can be late by overdueScan.
	overdueScan      = minSharedTimer / 2
	minScanPause     = time.Millisecond
	scanPausePerCall = 100 * time.Nanosecond
)

// pending holds the requests to a peer that wait for a response. One timer ends the requests whose deadlines have
// passed, because nearly all of them are answered in time.
type pending struct {
	mu       sync.Mutex
	lastID   uint64 // the ID of the latest request
	waiters  map[uint64]*waiter
	timerSet bool // true while timer is running
	timer    *time.Timer
}

// Number implements link.Numberer for requests without a response.
func (p *pending) Number() uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lastID++
	return p.lastID
}

// add registers a waiter, and returns the ID of its request.
func (p *pending) add(w *waiter) uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.lastID++
	p.waiters[p.lastID] = w
	if !w.deadline.IsZero() && !p.timerSet {
		p.watchDeadlines()
	}
	return p.lastID
}

// take removes and returns the waiter for a response. After that, only the caller of take may deliver a result to the
// waiter or release it.
func (p *pending) take(id uint64) (*waiter, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	w, ok := p.waiters[id]
	delete(p.waiters, id)
	return w, ok
}

// takeStream is take for a request that opens a stream. It calls connect with the reader before it removes the waiter,
// so that each part of the stream finds one of them. It returns nil for other requests.
func (p *pending) takeStream(id uint64, connect func(*stream.Reader)) *waiter {
	p.mu.Lock()
	defer p.mu.Unlock()
	w := p.waiters[id]
	if w == nil || w.events == nil {
		return nil
	}
	connect(w.events)
	delete(p.waiters, id)
	return w
}

// fail ends all requests, because their responses may be lost.
func (p *pending) fail(why string) {
	p.mu.Lock()
	all := p.waiters
	p.waiters = make(map[uint64]*waiter)
	p.mu.Unlock()
	for _, w := range all {
		w.deliver(rpc.Failed(rpc.Lost("%s", why)))
	}
}

// watchDeadlines starts the timer. The caller holds p.mu.
func (p *pending) watchDeadlines() {
	p.timerSet = true
	if p.timer == nil {
		p.timer = time.AfterFunc(overdueScan, p.failOverdue)
	} else {
		p.timer.Reset(overdueScan)
	}
}

// failOverdue ends the requests whose deadlines have passed, and sets the timer for the others.
func (p *pending) failOverdue() {
	var over []*waiter
	p.mu.Lock()
	now, next := time.Now(), overdueScan
	p.timerSet = false
	for id, w := range p.waiters {
		switch left := w.deadline.Sub(now); {
		case w.deadline.IsZero():
		case left > 0:
			p.timerSet = true
			next = min(next, left)
		default:
			delete(p.waiters, id)
			over = append(over, w)
		}
	}
	if p.timerSet {
		p.timer.Reset(max(next, minScanPause+time.Duration(len(p.waiters))*scanPausePerCall))
	}
	p.mu.Unlock()
	for _, w := range over {
		if w.resends {
			w.deliver(rpc.Failed(rpc.Lost("node %s did not answer yet", w.node)))
		} else {
			w.deliver(rpc.Failed(w.abandoned(context.DeadlineExceeded)))
		}
	}
}
