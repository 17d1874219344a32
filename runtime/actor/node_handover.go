package actor

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/peer"
	"github.com/cajun-go/cajun/runtime/call/telemetry"
	"github.com/cajun-go/cajun/state"
)

// This file buffers the one-way calls for shards that this node does not serve: a shard that drains or has left, and one that the node has
// claimed but not sealed yet. node_forward.go sends them on.
//
// A sender keeps its order, because it calls System.AwaitHandover at the earlier owner before its first call to the next one.

// reportPause is the time for which dropped calls are counted before the warning.
const reportPause = time.Second

// Owner is a node that owns a shard, or has owned it, under an epoch.
type Owner struct {
	Session string
	Epoch   uint64
}

// bufferedCall is a one-way call that is in no mailbox. epoch is the one for which it has arrived.
type bufferedCall struct {
	call  *call
	key   string
	epoch uint64
}

// newBufferedCall returns a copy of a call that has not started, without its place in a mailbox and a lane.
func newBufferedCall(key string, epoch uint64, c *call) bufferedCall {
	copied := &call{method: c.method, req: c.req, attributes: c.attributes, sequence: c.sequence, replyTo: nobody, nested: c.nested, storesNothing: c.storesNothing,
		began: c.began, callExtras: c.callExtras}
	copied.acceptedBefore = c.acceptedBefore
	copied.deadline = c.deadline
	copied.weigh()
	return bufferedCall{call: copied, key: key, epoch: epoch}
}

// handovers has the buffered calls of a node. Its mutex comes after that of an activation.
type handovers struct {
	node *node

	mu sync.Mutex
	// byShard has an entry for each shard of the hosted kinds that was served, or had buffered calls.
	byShard map[state.Shard]*handover
	calls   int
	// bulk is the charge.holder of these calls.
	bulk atomic.Int64
	// active counts the shards with a goroutine.
	active int
	// dropped counts the calls that no warning has reported yet.
	dropped int
}

// handover has the buffered calls of one shard. handovers.mu guards it.
type handover struct {
	id    state.Shard
	byKey map[string][]bufferedCall
	// done is nil unless a goroutine forwards the calls, and is closed when that ends. changed wakes it.
	done    chan struct{}
	changed sleep.Bell
	// oldest and newest are the epochs of the calls that the goroutine has got. served is the latest one of this node.
	oldest, newest, served uint64
	// next is the owner to which calls were last forwarded.
	next Owner
}

func (hs *handovers) init(n *node) {
	hs.node = n
	hs.byShard = make(map[state.Shard]*handover)
}

// ofLocked returns the handover of a shard, which it creates if necessary.
func (hs *handovers) ofLocked(id state.Shard) *handover {
	invariant.Held(&hs.mu)

	h := hs.byShard[id]
	if h == nil {
		h = &handover{id: id, changed: sleep.NewBell()}
		hs.byShard[id] = h
	}
	return h
}

// buffer keeps a call that has just arrived. If the node has begun to serve its epoch meanwhile, buffer returns that shard instead.
func (hs *handovers) buffer(id state.Shard, c bufferedCall) (served *Shard) {
	hs.mu.Lock()
	defer hs.mu.Unlock()

	s := hs.node.served(id)
	if s != nil && s.epoch == c.epoch && s.phase.Load() == shardServing {
		return s
	}

	h := hs.ofLocked(id)
	hs.addLocked(h, c)
	h.byKey[c.key] = append(h.byKey[c.key], c)
	return nil
}

// count returns the number of the buffered calls of an actor.
func (hs *handovers) count(id state.Shard, key string) int {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	return len(hs.ofLocked(id).byKey[key])
}

// weight returns how much of the budget for calls all buffers have.
func (hs *handovers) weight() int64 {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	return int64(hs.calls)*peer.MinWeight + hs.bulk.Load()
}

// bufferFirst keeps the calls from the mailbox of one actor. They come before those that are buffered already.
func (hs *handovers) bufferFirst(id state.Shard, calls []bufferedCall) {
	if len(calls) == 0 {
		return
	}

	hs.mu.Lock()
	defer hs.mu.Unlock()

	h := hs.ofLocked(id)
	for _, c := range calls {
		hs.addLocked(h, c)
	}
	key := calls[0].key
	h.byKey[key] = append(calls, h.byKey[key]...)
}

// addLocked counts a call, and makes sure that a goroutine takes care of it.
func (hs *handovers) addLocked(h *handover, c bufferedCall) {
	invariant.Held(&hs.mu)

	hs.calls++
	hs.node.charge(c.call, &hs.bulk)
	if h.byKey == nil {
		h.byKey = make(map[string][]bufferedCall)
	}

	if h.done != nil {
		h.oldest = min(h.oldest, c.epoch)
		h.newest = max(h.newest, c.epoch)
		return
	}

	h.done = make(chan struct{})
	h.oldest = c.epoch
	h.newest = c.epoch
	hs.active++
	hs.node.Tasks.Go(func() { hs.forward(h) })
}

// removeLocked removes and returns the calls of an actor that match.
func (hs *handovers) removeLocked(h *handover, key string, matches func(bufferedCall) bool) (removed []bufferedCall) {
	invariant.Held(&hs.mu)

	var kept []bufferedCall
	for _, c := range h.byKey[key] {
		if !matches(c) {
			kept = append(kept, c)
			continue
		}
		removed = append(removed, c)
		hs.calls--
		hs.node.discharge(c.call)
	}

	if len(kept) == 0 {
		delete(h.byKey, key)
	} else {
		h.byKey[key] = kept
	}
	return removed
}

// removeAllLocked is removeLocked for all actors of the shard.
func (hs *handovers) removeAllLocked(h *handover, matches func(bufferedCall) bool) (removed []bufferedCall) {
	invariant.Held(&hs.mu)

	for _, key := range slices.Sorted(maps.Keys(h.byKey)) {
		removed = append(removed, hs.removeLocked(h, key, matches)...)
	}
	return removed
}

// take removes and returns the calls that match, of those which an ownership has buffered for an actor.
func (hs *handovers) take(s *Shard, key string, matches func(*call) bool) []bufferedCall {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	return hs.removeLocked(hs.ofLocked(s.id), key, func(c bufferedCall) bool { return c.epoch == s.epoch && matches(c.call) })
}

// keys returns the actors that have buffered calls for the epoch of a shard.
func (hs *handovers) keys(s *Shard) (keys []string) {
	hs.mu.Lock()
	defer hs.mu.Unlock()

	for key, calls := range hs.ofLocked(s.id).byKey {
		if slices.ContainsFunc(calls, func(c bufferedCall) bool { return c.epoch == s.epoch }) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// takeOrOpen removes and returns the calls that wait for a new ownership. If there are none, it makes the shard reachable.
func (hs *handovers) takeOrOpen(s *Shard) []bufferedCall {
	hs.mu.Lock()
	defer hs.mu.Unlock()

	h := hs.ofLocked(s.id)
	early := hs.removeAllLocked(h, func(c bufferedCall) bool { return c.epoch == s.epoch })
	if len(early) > 0 {
		return early
	}

	s.kind.shards[s.id.Number].Store(s)
	h.served = s.epoch
	h.changed.Ring()
	return nil
}

// wake tells the goroutine of a shard that the shard has left.
func (hs *handovers) wake(id state.Shard) {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	hs.ofLocked(id).changed.Ring()
}

// isActive reports whether the node may buffer calls of a shard.
func (hs *handovers) isActive(id state.Shard) bool {
	hs.mu.Lock()
	defer hs.mu.Unlock()
	return hs.ofLocked(id).done != nil
}

// BuffersOneWayCalls reports whether the node has yet to forward one-way calls.
func (sys *System) BuffersOneWayCalls() bool {
	hs := &sys.handovers
	hs.mu.Lock()
	defer hs.mu.Unlock()
	return hs.active > 0
}

// AwaitHandover waits until the node buffers no more one-way calls that have arrived for an epoch of a shard. It returns the owner to which
// it has last forwarded calls, which may be zero. isDone is false if ctx ends first.
func (sys *System) AwaitHandover(ctx context.Context, id state.Shard, epoch uint64) (next Owner, isDone bool) {
	hs := &sys.handovers
	hs.mu.Lock()
	h := cmp.Or(hs.byShard[id], new(handover))
	done := h.done
	mustWait := done != nil && h.oldest <= epoch
	hs.mu.Unlock()

	if mustWait {
		select {
		case <-done:
		case <-ctx.Done():
			return Owner{}, false
		}
	}

	hs.mu.Lock()
	defer hs.mu.Unlock()
	return h.next, true
}

// noteDropped counts one-way calls to a shard that no node will run.
func (hs *handovers) noteDropped(id state.Shard, calls int) {
	hs.node.Kinds[id.Kind].metrics.Add(telemetry.Dropped, calls)

	hs.mu.Lock()
	defer hs.mu.Unlock()
	isFirst := hs.dropped == 0 && calls > 0
	hs.dropped += calls
	if !isFirst {
		return
	}

	hs.node.Tasks.Go(func() {
		isRunning := sleep.For(hs.node.Context, reportPause)
		if isRunning { // otherwise ReportDroppedCalls follows
			hs.report()
		}
	})
}

// report warns of the calls that were dropped since the last warning.
func (hs *handovers) report() {
	hs.mu.Lock()
	dropped := hs.dropped
	hs.dropped = 0
	hs.mu.Unlock()

	if dropped > 0 {
		hs.node.Logger.Warn("one-way calls were dropped without being executed, because their actors have left this node, and no other "+
			"node could take the calls: give a node that stops more time, or use a delivery guarantee above AT_MOST_ONCE", "calls", dropped)
	}
}

// ReportDroppedCalls warns of the one-way calls that a closed node has neither run nor forwarded. Call it after the end of its tasks.
func (sys *System) ReportDroppedCalls() {
	hs := &sys.handovers
	hs.mu.Lock()
	hs.dropped += hs.calls
	hs.mu.Unlock()

	hs.report()
}
