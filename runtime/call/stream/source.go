package stream

import (
	"bytes"
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// progressTimeout bounds the time to send a report of a reader.
const progressTimeout = time.Second

// remoteSource connects a reader to the node of its actor.
type remoteSource struct {
	r   *Reader
	set *Set
	id  uint64
	// lastHeard is the time of the last message from the actor's node, which timer checks. The actor's
	// node knows that the first acknowledged parts are consumed. Since then, the caller has consumed
	// size bytes. The reader's mutex guards these fields.
	lastHeard    time.Time
	timer        *time.Timer
	acknowledged uint64
	size         int
}

// connect makes a peer the source of the reader's events.
func (r *Reader) connect(set *Set, id uint64) {
	s := &remoteSource{r: r, set: set, id: id, lastHeard: time.Now()}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.source = s
	r.open = true
	r.consumed = 1
	s.timer = time.AfterFunc(streamTimeout, s.checkTimeout)
}

// checkTimeout ends the stream if the actor's node was silent for streamTimeout.
func (s *remoteSource) checkTimeout() {
	s.r.mu.Lock()
	left := streamTimeout - time.Since(s.lastHeard)
	if left > 0 && !s.r.closed {
		s.timer.Reset(left)
	}
	s.r.mu.Unlock()
	if left <= 0 {
		s.r.Fail(rpc.Lost("the actor's node was silent for %v: open the stream again", streamTimeout))
	}
}

// Close ends the connection. If the stream is still open, it tells the actor's node.
func (s *remoteSource) Close() {
	s.r.mu.Lock()
	s.timer.Stop()
	s.r.mu.Unlock()

	wasOpen := s.set.removeReader(s.id)
	if wasOpen {
		s.set.peer.Cancel(s.id)
	}
}

// Acknowledge counts a consumed event, and reports the progress if enough events were consumed
// since the last report.
func (s *remoteSource) Acknowledge(size int) {
	s.r.mu.Lock()
	s.size += size
	due := s.r.consumed-s.acknowledged >= streamWindow/2 || s.size >= streamWindowBytes/2
	p := s.progress(0)
	if due {
		s.acknowledged = s.r.consumed
		s.size = 0
	}
	s.r.mu.Unlock()
	if due {
		s.sendProgress(p)
	}
}

// progress returns a report of what the reader has received and consumed. The caller holds
// the reader's mutex.
func (s *remoteSource) progress(probe uint64) link.Progress {
	invariant.Held(&s.r.mu)
	return link.Progress{ID: s.id, Received: s.r.received, Consumed: s.r.consumed, Probe: probe}
}

// sendProgress sends a report to the actor's node. If the report is lost, that node sends a probe.
func (s *remoteSource) sendProgress(p link.Progress) {
	s.set.peer.Go(progressTimeout, func(ctx context.Context) { _ = s.set.peer.SendProgress(ctx, p) })
}

// Receive handles a part of the stream that has arrived.
func (s *remoteSource) Receive(f *link.Response) {
	r := s.r
	e := eventOf(f)

	r.mu.Lock()
	s.lastHeard = time.Now()
	switch {
	case f.Probe != 0 || r.closed:
	case f.Part == r.received+1:
		r.accept(e)
	case f.Part > r.received && f.Part <= r.consumed+streamWindow+1:
		if r.outOfOrder == nil {
			r.outOfOrder = make(map[uint64]event)
		}
		r.outOfOrder[f.Part] = e
	}
	finished := len(r.queue) > 0 && r.queue[len(r.queue)-1].last
	p := s.progress(f.Probe)
	r.mu.Unlock()

	r.ready.Ring()
	if finished {
		s.set.removeReader(s.id) // the stream is complete
	}
	if finished || f.Probe != 0 {
		s.sendProgress(p)
	}
}

// eventOf returns the event of a part.
func eventOf(f *link.Response) event {
	switch {
	case f.Probe != 0 || f.Part == 1:
		return event{opening: true}
	case f.Last && f.Code != 0:
		return event{last: true, fail: rpc.FailureOf(f)}
	case f.Last:
		return event{last: true}
	}
	return event{encoded: bytes.Clone(f.Payload)} // the payload is a part of the link's buffer
}
