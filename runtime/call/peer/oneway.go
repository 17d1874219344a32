package peer

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file is the backpressure of one-way calls at AT_MOST_ONCE. Such a call gets no response, so its receiver cannot refuse it. The receiver
// takes it even if the mailbox is full, and the sender holds back further calls:
//
//  1. The receiver reports each actor that is full (link.TaskReportFull). Before a call to such an actor, the sender asks whether it has room
//     again (link.TaskAskForRoom). If not, the call fails as a local one would.
//  2. The sender is at most OneWayWindow ahead of the last answer, because a report can be late or lost. It asks in the background, so calls
//     wait only if the receiver falls behind.
//  3. A receiver that holds too many calls answers that it is crowded. That closes the window, so that each call asks first.
//
// The window begins closed. So no call is sent before the receiver knows its sender as a member.

const (
	// OneWayWindow bounds the weight of the one-way calls that a node has sent to another one since the last answer.
	OneWayWindow = 4 << 20
	// minWeight is about what a call takes in memory besides its request, in bytes.
	minWeight = 1 << 10
	// askEvery is the weight after which a node asks in the background.
	askEvery = OneWayWindow / 4
	// askTimeout bounds the wait for an answer, and the time to send a report.
	askTimeout = 2 * time.Second
	// maxFullActors bounds the full actors that a node remembers for a peer, and those that it has yet to report.
	maxFullActors = 1024
)

// OneWayWeight returns how much a one-way call with a request of this size counts, in bytes.
func OneWayWeight(size int) int { return max(size, minWeight) }

// backpressure is what a node knows about the room for its one-way calls at a peer.
type backpressure struct {
	// sent is the weight of all calls so far. A call asks first unless that is below allowed.
	sent, allowed atomic.Int64
	// hasFull is true unless full is empty.
	hasFull atomic.Bool

	mu   sync.Mutex
	full map[rpc.ActorID]bool
}

// mustAsk reports whether a call to an actor has to ask for room first.
func (b *backpressure) mustAsk(to rpc.ActorID) bool {
	if b.sent.Load() >= b.allowed.Load() {
		return true
	}
	if !b.hasFull.Load() {
		return false
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	return b.full[to]
}

// noteFull takes a report. One without a key closes the window.
func (b *backpressure) noteFull(id rpc.ActorID) {
	if id.Key == "" {
		b.allowed.Store(0)
		return
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	if b.full == nil || len(b.full) >= maxFullActors { // the peer reports an actor again with its next call
		b.full = make(map[rpc.ActorID]bool)
	}
	b.full[id] = true
	b.hasFull.Store(true)
}

// noteRoom takes the answer that an actor has room. sent is the weight of the calls before the question.
func (b *backpressure) noteRoom(id rpc.ActorID, sent int64, isCrowded bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.full, id)
	b.hasFull.Store(len(b.full) > 0)

	if isCrowded {
		b.allowed.Store(0)
	} else {
		b.allowed.Store(max(b.allowed.Load(), sent+OneWayWindow))
	}
}

// awaitRoom returns nil if a one-way call may be sent. After a failure, the call was not sent.
func (p *Peer) awaitRoom(ctx context.Context, c *rpc.Call) *rpc.Failure {
	if !p.backpressure.mustAsk(c.ActorID) {
		return nil
	}

	c.HasWaited = true
	asking, cancel := context.WithTimeout(ctx, min(askTimeout, mono.Until(c.Deadline)))
	defer cancel()
	fail := p.askForRoom(asking, c.ActorID, c.Shard)

	switch {
	case fail == nil:
		return nil
	case ctx.Err() != nil:
		return p.unsent(rpc.CauseOf(ctx))
	case !mono.Now().Before(c.Deadline):
		return p.unsent(context.DeadlineExceeded)
	case fail.Outcome == guarantee.NotExecuted && fail.Reason != rpc.CallerLeft:
		return fail
	}
	return rpc.Unavailable("node %s has not answered whether it has room for the call", p.name())
}

// askForRoom returns the failure of a one-way call that would arrive now, or nil. A question without an actor only moves the window.
func (p *Peer) askForRoom(ctx context.Context, id rpc.ActorID, shard uint32) *rpc.Failure {
	question := rpc.NodeCall(ctx, link.TaskAskForRoom, nil, rpc.TypeOf[*wrapperspb.BoolValue]())
	question.ActorID = id
	question.Shard = shard

	sent := p.backpressure.sent.Load()
	r := Call(ctx, p, question, nil)
	if r.Fail == nil {
		isCrowded, _ := r.Message.(*wrapperspb.BoolValue)
		p.backpressure.noteRoom(id, sent, isCrowded.GetValue())
	}
	return r.Fail
}

// AnswerAboutRoom answers a link.TaskAskForRoom whose actor has room. It does not block.
func (p *Peer) AnswerAboutRoom(id uint64, isCrowded bool) {
	p.Tasks.Go(func() { p.Respond(id, rpc.Result{Message: wrapperspb.Bool(isCrowded)}) })
}

// countOneWay counts a call that was sent, and moves the window in time.
func (p *Peer) countOneWay(size int) {
	weight := int64(OneWayWeight(size))
	sent := p.backpressure.sent.Add(weight)
	isDue := sent/askEvery != (sent-weight)/askEvery
	if isDue {
		p.run(askTimeout, func(ctx context.Context) {
			_ = p.askForRoom(ctx, rpc.ActorID{}, 0) // otherwise a call asks at the end of the window
		})
	}
}

// fullReports has the actors that a node has yet to report to a peer. One goroutine at a time sends them.
type fullReports struct {
	mu        sync.Mutex
	actors    map[rpc.ActorID]bool
	isSending bool
}

// ReportFull tells the peer to ask before its next one-way call to an actor. The zero ID stands for all actors. It does not block.
func (p *Peer) ReportFull(id rpc.ActorID) {
	rs := &p.reports
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.actors == nil {
		rs.actors = make(map[rpc.ActorID]bool)
	}
	if len(rs.actors) < maxFullActors {
		rs.actors[id] = true
	}
	if !rs.isSending {
		rs.isSending = true
		p.Tasks.Go(p.sendReports)
	}
}

// sendReports sends the reports until there are none.
func (p *Peer) sendReports() {
	for {
		rs := &p.reports
		rs.mu.Lock()
		actors := rs.actors
		rs.actors = nil
		rs.isSending = len(actors) > 0
		rs.mu.Unlock()
		if len(actors) == 0 {
			return
		}

		ctx, cancel := context.WithTimeout(p.Context, askTimeout)
		for id := range actors {
			p.notify(ctx, link.Request{Kind: id.Kind, Key: id.Key, Task: &link.Task{Kind: link.TaskReportFull}})
		}
		cancel()
	}
}
