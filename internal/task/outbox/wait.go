package outbox

import (
	"github.com/cajun-go/cajun/internal/call/rpc"
	"github.com/cajun-go/cajun/internal/commit/journal"
)

// Wait is the wait of a call until earlier messages from its caller to its receiver are handled.
type Wait struct {
	q *queue
	// broadcasts is nil, or the queue that q may wait for. So it goes on, too, while the shard drains.
	broadcasts *queue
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
	if q.timer != nil && q.timer.Stop() {
		q.start()
	}
	q.schedule(0)
	w := &Wait{q, q.broadcasts()}
	if w.broadcasts != nil {
		w.broadcasts.waits++
		w.broadcasts.schedule(0)
	}
	return w
}

// blocksCalls reports whether calls wait for the queue's messages. They do not wait for a message whose handler
// has failed, nor for the messages behind it. o.mu is held.
func (q *queue) blocksCalls() bool {
	return len(q.waiting) > 0 && !q.waiting[0].skipped && !journal.HasFailed(q.waiting[0].retry)
}

// End ends the wait.
func (w *Wait) End() {
	w.q.outbox.mu.Lock()
	defer w.q.outbox.mu.Unlock()
	if w.q.waits--; w.broadcasts != nil {
		w.broadcasts.waits--
	}
}

// Changed returns a channel that is closed after the next attempt to deliver a message.
// It returns nil if the call need not wait any more.
func (w *Wait) Changed() <-chan struct{} {
	w.q.outbox.mu.Lock()
	defer w.q.outbox.mu.Unlock()
	if !w.q.blocksCalls() {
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
