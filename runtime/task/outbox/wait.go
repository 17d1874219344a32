package outbox

import (
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

// Wait is the wait of a call until earlier messages from its caller to its receiver are handled.
type Wait struct {
	q *queue
	// broadcasts is nil, or the queue that q may wait for. So it goes on, too, while the shard drains.
	broadcasts *queue
	// hasPassed is true after Pass. Outbox.mu guards it.
	hasPassed bool
}

// Wait returns a wait for the messages from one actor to another. It returns nil if a call need not wait.
// Otherwise the next attempt to deliver the messages begins at once. Call End after the wait.
func (o *Outbox) Wait(sender string, receiver rpc.ActorID) *Wait {
	if o.undelivered.Load() == 0 || o.Shard.IsPaused() {
		return nil
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	q := o.queues[queueID{sender: sender, receiver: receiver}]
	if q == nil || !q.blocksCalls() {
		return nil
	}
	q.waits++
	if q.stopTimer() {
		q.start()
	}
	q.schedule(0)
	w := &Wait{q: q, broadcasts: q.broadcasts()}
	if w.broadcasts != nil {
		w.broadcasts.waits++
		w.broadcasts.schedule(0)
	}
	return w
}

// blocksCalls reports whether calls wait for the queue's messages. They do not wait for a message whose handler
// has failed, nor for the messages behind it. They pass elements for a full queue only if no other message is behind them.
// o.mu is held.
func (q *queue) blocksCalls() bool {
	invariant.Held(&q.outbox.mu)

	return q.keepsPlace() && (!q.waiting[0].skipped || (q.awaitsRoom && q.blocksOtherMethod()))
}

// End ends the wait.
func (w *Wait) End() {
	w.q.outbox.mu.Lock()
	defer w.q.outbox.mu.Unlock()
	w.q.waits--
	if w.broadcasts != nil {
		w.broadcasts.waits--
	}
}

// Changed returns a channel that is closed after the next attempt to deliver a message.
// It returns nil if the call need not wait any more.
func (w *Wait) Changed() <-chan struct{} {
	w.q.outbox.mu.Lock()
	defer w.q.outbox.mu.Unlock()
	if w.hasPassed || !w.q.blocksCalls() {
		return nil
	}
	if w.q.changed == nil {
		w.q.changed = make(chan struct{})
	}
	return w.q.changed
}

// Failure describes the latest attempt if it has failed, as the end of a sentence. Otherwise it is empty.
func (w *Wait) Failure() string {
	w.q.outbox.mu.Lock()
	defer w.q.outbox.mu.Unlock()
	if w.q.reason == "" {
		return ""
	}
	return ", whose latest attempt has failed: " + w.q.reason
}

// Obstacles returns what the messages wait for now.
func (w *Wait) Obstacles() []Obstacle {
	w.q.outbox.mu.Lock()
	defer w.q.outbox.mu.Unlock()
	if w.hasPassed || !w.q.blocksCalls() {
		return nil
	}
	return w.q.obstacles(make(map[*queue]bool))
}

// Pass lets this call go on before the messages. They keep their place for all others.
func (w *Wait) Pass() {
	w.q.outbox.mu.Lock()
	defer w.q.outbox.mu.Unlock()
	w.hasPassed = true
	w.q.wakeCalls()
}

// CountDeadlock notes a deadlock with this ID, and returns how often it has kept the first message waiting.
func (w *Wait) CountDeadlock(id uint64) int {
	q := w.q
	q.outbox.mu.Lock()
	defer q.outbox.mu.Unlock()
	if q.deadlocks == nil || len(q.deadlocks) > pageKeys {
		q.deadlocks = make(map[uint64]int)
	}
	q.deadlocks[id]++
	return q.deadlocks[id]
}
