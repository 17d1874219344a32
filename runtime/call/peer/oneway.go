package peer

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/wrapperspb"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/link"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// This file is the backpressure of one-way calls at AT_MOST_ONCE. Such a call gets no response, so its receiver cannot refuse it. The receiver
// takes it even if the mailbox is full, and the sender holds back further calls:
//
//  1. The receiver reports each actor that is full (link.TaskReportFull). Before a call to such an actor, the sender asks whether it has room
//     again for a call of this weight (link.TaskAskForRoom). If not, the call fails as a local one would.
//  2. The sender is at most OneWayWindow ahead of the last answer, because a report can be late or lost. It asks in the background, so calls
//     wait only if the receiver falls behind. A call takes its place in the window before it is sent, so concurrent calls cannot overrun it.
//  3. A receiver that holds too many calls answers that it is crowded. That closes the window, so that each call asks first.
//
// The window begins closed. So no call is sent before the receiver knows its sender as a member.

const (
	// OneWayWindow bounds the weight of the one-way calls that a node has sent to another one since the last answer.
	OneWayWindow = 4 << 20
	// MinWeight is about what a call with a small request takes in memory, in bytes.
	MinWeight = 1 << 10
	// askEvery is the weight after which a node asks in the background.
	askEvery = OneWayWindow / 4
	// askTimeout bounds the wait for an answer, and the time to send a report.
	askTimeout = 2 * time.Second
	// maxFullActors bounds the full actors that a node remembers for a peer, and those that it has yet to report.
	maxFullActors = 1024
)

// OneWayWeight returns how much a one-way call with a request of this size counts, in bytes.
func OneWayWeight(size int) int { return max(size, MinWeight) }

// weightOf returns how much a one-way call counts in the window.
func weightOf(c *rpc.Call) int64 {
	size := len(c.Payload) + proto.Size(c.Request)
	for name, value := range c.Headers {
		size += len(name) + len(value)
	}
	return int64(OneWayWeight(size))
}

// AskedWeight returns about how much memory the call needs that a link.TaskAskForRoom is about: its receiver may keep the request twice.
// Older nodes do not tell the weight.
func AskedWeight(question *link.Request) int64 {
	return 2 * int64(min(max(question.Task.Sequence, MinWeight), OneWayWindow))
}

// windowBackoff is the pause of a call for which other calls have left no room in the window.
var windowBackoff = sleep.Backoff{First: time.Millisecond, Longest: 50 * time.Millisecond}

// backpressure is what a node knows about the room for its one-way calls at a peer.
type backpressure struct {
	// taken is the weight of all calls that have got a place in the window. sent lacks those that have yet to reach the link. answered
	// is what sent was before the latest question that has an answer.
	taken, sent, answered atomic.Int64
	// isOpen is false while each call asks first.
	isOpen atomic.Bool
	// hasFull is true unless full is empty.
	hasFull atomic.Bool

	mu   sync.Mutex
	full map[rpc.ActorID]bool
}

// mustAsk reports whether a call to an actor has to ask for room first.
func (b *backpressure) mustAsk(to rpc.ActorID) bool {
	if !b.isOpen.Load() {
		return true
	}
	if !b.hasFull.Load() {
		return false
	}

	b.mu.Lock()
	defer b.mu.Unlock()
	return b.full[to]
}

// take gives a call a place in the window. It returns false if there is none.
func (b *backpressure) take(weight int64) bool {
	for {
		taken := b.taken.Load()
		if taken-b.answered.Load() >= OneWayWindow {
			return false
		}
		isTaken := b.taken.CompareAndSwap(taken, taken+weight)
		if isTaken {
			return true
		}
	}
}

// noteFull takes a report. One without a key closes the window.
func (b *backpressure) noteFull(id rpc.ActorID) {
	if id.Key == "" {
		b.isOpen.Store(false)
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
	b.isOpen.Store(!isCrowded)
	b.answered.Store(max(b.answered.Load(), sent))
}

// awaitRoom returns nil if a one-way call has got a place in the window. After a failure, the call was not sent.
func (p *Peer) awaitRoom(ctx context.Context, c *rpc.Call, weight int64) *rpc.Failure {
	b := &p.backpressure
	mustAsk := b.mustAsk(c.ActorID)
	for questions := 0; ; questions++ {
		if !mustAsk {
			hasPlace := b.take(weight)
			if hasPlace {
				return nil
			}
		}

		if questions > 0 {
			sleep.For(ctx, min(windowBackoff.Pause(questions), mono.Until(c.Deadline))) // the question finds that the time is over
		}
		if fail := p.ask(ctx, c, weight); fail != nil {
			return fail
		}
		mustAsk = false
	}
}

// ask is askForRoom for a call that waits for the answer.
func (p *Peer) ask(ctx context.Context, c *rpc.Call, weight int64) *rpc.Failure {
	c.HasWaited = true
	asking, cancel := context.WithTimeout(ctx, min(askTimeout, mono.Until(c.Deadline)))
	defer cancel()
	fail := p.askForRoom(asking, c.ActorID, c.Shard, weight)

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
func (p *Peer) askForRoom(ctx context.Context, id rpc.ActorID, shard uint32, weight int64) *rpc.Failure {
	question := rpc.NodeCall(ctx, link.TaskAskForRoom, nil, rpc.TypeOf[*wrapperspb.BoolValue]())
	question.ActorID = id
	question.Shard = shard
	question.Task.Sequence = uint64(weight)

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

// countOneWay counts a call that has a place in the window, whether the link has taken it or not. It moves the window in time.
func (p *Peer) countOneWay(weight int64) {
	sent := p.backpressure.sent.Add(weight)
	isDue := sent/askEvery != (sent-weight)/askEvery
	if isDue {
		p.run(askTimeout, func(ctx context.Context) {
			_ = p.askForRoom(ctx, rpc.ActorID{}, 0, 0) // otherwise a call asks at the end of the window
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
