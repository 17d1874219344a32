package actor

import (
	"context"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/state"
)

// This file sends buffered one-way calls to the next owner of their shard.

const (
	// forwardTimeout bounds the wait for the seal of a claimed shard, and the time to forward the calls of a shard that has left.
	forwardTimeout = 10 * time.Second
	// forwardPause is the pause after the next owner could not be reached.
	forwardPause = 50 * time.Millisecond
)

// Forwarder brings one-way calls to another node.
type Forwarder interface {
	// NextOwner waits until a node serves an actor under an epoch above the given one. That can be this node.
	NextOwner(ctx context.Context, of state.Actor, above uint64) (Owner, *rpc.Failure)
	// Forward sends a one-way call as it is. After a failure, the call was not sent.
	Forward(ctx context.Context, session string, c *rpc.Call) *rpc.Failure
	// Flush waits until a node has received what was sent to it. It returns false if that is unknown.
	Flush(ctx context.Context, session string) bool
}

// forward sends the buffered calls of a shard on, until there are none.
func (hs *handovers) forward(h *handover) {
	for {
		calls := hs.nextCalls(h)
		if len(calls) == 0 {
			return
		}

		unsent := hs.send(h, calls)
		hs.noteDropped(h.id, len(unsent))
	}
}

// nextCalls waits until this node will not run the buffered calls of a shard, and removes them. If there are none, it ends the handover. It
// also returns none when the node stops.
func (hs *handovers) nextCalls(h *handover) []bufferedCall {
	ctx := hs.node.Context
	sealEnd := time.Now().Add(forwardTimeout)

	hs.mu.Lock()
	defer hs.mu.Unlock()
	for ctx.Err() == nil && hs.mayRunHereLocked(h, sealEnd) {
		hs.mu.Unlock()
		h.changed.Sleep(ctx, time.Second) // nothing rings if a seal fails
		hs.mu.Lock()
	}
	if ctx.Err() != nil {
		return nil
	}

	calls := hs.removeAllLocked(h, func(bufferedCall) bool { return true })
	if len(calls) == 0 {
		close(h.done)
		h.done = nil
		h.byKey = nil
		hs.active--
	}
	return calls
}

// mayRunHereLocked reports whether the shard still drains, or is about to be served under the epoch of a buffered call.
func (hs *handovers) mayRunHereLocked(h *handover, sealEnd time.Time) bool {
	invariant.Held(&hs.mu)

	s := hs.node.served(h.id)
	if s != nil && s.phase.Load() != shardServing {
		return true
	}

	record, _ := hs.node.Table.Lookup(h.id.Kind, h.id.Number)
	isClaimed := h.newest > h.served && h.newest >= record.Epoch
	return isClaimed && time.Now().Before(sealEnd)
}

// send brings calls to the next owner, and returns those that no node has got.
func (hs *handovers) send(h *handover, calls []bufferedCall) (unsent []bufferedCall) {
	ctx, cancel := context.WithTimeout(hs.node.Context, forwardTimeout)
	defer cancel()

	for isFirst := true; len(calls) > 0; isFirst = false {
		if !isFirst {
			hasTimeLeft := sleep.For(ctx, forwardPause)
			if !hasTimeLeft {
				break
			}
		}

		to, fail := hs.nextOwner(ctx, h, calls, isFirst)
		if fail != nil {
			break
		}
		calls = hs.sendTo(ctx, to, h.id, calls)
	}
	return calls
}

// nextOwner returns where calls go. With keepsRoute, that is where the earlier ones went, although the shard may have moved again. Otherwise
// they could pass these.
func (hs *handovers) nextOwner(ctx context.Context, h *handover, calls []bufferedCall, keepsRoute bool) (Owner, *rpc.Failure) {
	var epoch uint64
	for _, c := range calls {
		epoch = max(epoch, c.epoch)
	}

	hs.mu.Lock()
	known := h.next
	hs.mu.Unlock()
	if keepsRoute && known.Epoch > epoch {
		return known, nil
	}

	next, fail := hs.node.Network.NextOwner(ctx, state.Actor{Shard: h.id, Key: calls[0].key}, epoch)
	if fail != nil {
		return Owner{}, fail
	}

	hs.mu.Lock()
	h.next = next
	hs.mu.Unlock()
	return next, nil
}

// sendTo brings calls to an owner in their order. It returns the rest if it cannot reach that owner.
func (hs *handovers) sendTo(ctx context.Context, to Owner, id state.Shard, calls []bufferedCall) (rest []bufferedCall) {
	n := hs.node
	if to.Session == n.Session.ID() { // the move was cancelled, or the shard has come back
		s := n.served(id)
		if s == nil {
			return calls
		}
		s.deliverBuffered(calls)
		return nil
	}

	sent := 0
	for rest = calls; len(rest) > 0; rest = rest[1:] {
		fail := n.Network.Forward(ctx, to.Session, rest[0].outgoing(id, to.Epoch, n.CallTimeout))
		if fail == nil {
			sent++
			continue
		}
		if fail.Retryable || fail.Reason == rpc.CallerLeft {
			break
		}
		hs.noteDropped(id, 1)
	}

	if sent == 0 {
		return rest
	}
	hasArrived := n.Network.Flush(ctx, to.Session)
	if !hasArrived {
		n.Logger.Warn("one-way calls were forwarded to the next owner of their actors, which has not confirmed them: they may be lost",
			"kind", id.Kind, "calls", sent, "peer", to.Session)
	}
	return rest
}

// outgoing returns the call as its sender has made it. One whose deadline has passed goes, too, because its handler would also have run here.
func (c bufferedCall) outgoing(id state.Shard, epoch uint64, defaultTimeout time.Duration) *rpc.Call {
	now := time.Now()
	timeout := defaultTimeout
	if deadline := c.call.deadline.Std(); !deadline.IsZero() {
		timeout = max(deadline.Sub(now), time.Nanosecond)
	}

	return &rpc.Call{
		Envelope: c.call.envelope(), Method: c.call.method.spec, Request: c.call.req,
		ActorID: rpc.ActorID{Kind: id.Kind, Key: c.key}, Shard: id.Number, Epoch: epoch,
		Timing: rpc.Timing{Began: mono.Of(now), Deadline: mono.Of(now).Add(timeout)},
	}
}
