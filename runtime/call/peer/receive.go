package peer

import (
	"time"

	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/call/stream"
)

// receiveRequest handles the request in a frame. It never blocks.
func (p *Peer) receiveRequest(f *link.Frame) {
	r := f.Request
	now := f.Arrived
	if now.IsZero() {
		now = time.Now()
	}
	isActive := p.isActiveAt(now, f.ContinuesBatch)

	isNew := p.admit(r.ID)
	if !isNew {
		return
	}
	if r.Task != nil && r.Task.Kind == link.TaskReportFull {
		p.backpressure.noteFull(rpc.ActorID{Kind: r.Kind, Key: r.Key})
		return
	}

	var fail *rpc.Failure
	if !isActive || p.Context.Err() != nil {
		// The node may continue later. Without an answer, callers that cannot repeat their calls
		// would wait until their deadlines.
		fail = rpc.Unavailable("the actor's node was suspended when the call arrived")
	} else {
		fail = p.Handler.Handle(p, r, now)
	}

	switch {
	case fail == nil:
	case !r.OneWay:
		p.queueFailure(r.ID, fail)
	case r.Method != "": // otherwise it is a notice, whose loss does no harm
		p.Handler.Refused(r, fail)
	}
}

// isActiveAt reports whether this node's session is active when a request arrives. A check that fails suspends the session. So it need not
// be repeated for the same time, provided that it runs for the first request of each batch, even if that is dropped.
func (p *Peer) isActiveAt(now time.Time, isChecked bool) bool {
	session := p.shared.Session.Get()
	if isChecked {
		return session.WasActive()
	}
	return session.CheckAt(now) == nil
}

// admit reports whether a request has arrived for the first time.
func (p *Peer) admit(id uint64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.seen.Admit(id)
}

// receiveResponse delivers a response to its waiter.
func (p *Peer) receiveResponse(r *link.Response) {
	if r.Part > 0 {
		p.receivePart(r)
		return
	}

	waiting := p.pending.take(r.ID)
	if waiting == nil {
		p.pending.deliverLate(r)
		return
	}
	waiting.Deliver(waiting.resultOf(r))
}

// receivePart passes a part of a stream to its reader. The first part is the response to the request that has opened
// the stream.
func (p *Peer) receivePart(part *link.Response) {
	opened := p.pending.takeStream(part.ID, func(r *stream.Reader) { p.streams.Connect(part.ID, r) })
	if opened != nil {
		opened.events.Opened()
	}
	hasReader := p.streams.Receive(part)
	if !hasReader {
		p.cancel(part.ID)
	}
	if opened != nil {
		opened.Deliver(rpc.Result{})
	}
}
