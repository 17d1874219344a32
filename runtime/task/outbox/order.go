package outbox

import (
	"cmp"
	"slices"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file keeps the order between the broadcasts of a sender and its other messages, and tells what a queue waits for. All functions
// need Outbox.mu.

// broadcasts returns the queue of the broadcasts that have an order with the messages of q, or nil.
func (q *queue) broadcasts() *queue {
	invariant.Held(&q.outbox.mu)

	if q.id.deadLetter != 0 || q.isBroadcast() {
		return nil
	}
	for _, b := range q.outbox.broadcasting[q.id.sender] {
		if b.id.receiver.Kind == q.id.receiver.Kind {
			return b
		}
	}
	return nil
}

// keepsPlace reports whether the queue has a message that calls, and the beginning of a later broadcast, wait for. They wait for none
// that has failed, or follows a failed one.
func (q *queue) keepsPlace() bool {
	invariant.Held(&q.outbox.mu)

	return len(q.waiting) > 0 && !journal.HasFailed(q.waiting[0].retry) && !q.followsFailure()
}

// blocksBroadcast reports whether the sender's next broadcast has to wait for the first message of q.
func (q *queue) blocksBroadcast() bool {
	invariant.Held(&q.outbox.mu)

	b := q.broadcasts()
	if b == nil || len(b.waiting) == 0 || !q.keepsPlace() {
		return false
	}
	next := b.waiting[0]
	_, isListed := slices.BinarySearch(next.message.GetAudience().GetKeys(), q.id.receiver.Key)
	return next.progress == nil && !next.isEnded && q.waiting[0].sequence < next.sequence && (isListed || next.readsRows())
}

// blocksOtherMethod reports whether a message for another method waits behind the first one.
func (q *queue) blocksOtherMethod() bool {
	invariant.Held(&q.outbox.mu)

	return slices.ContainsFunc(q.waiting, func(e *entry) bool { return e.message.GetMethod() != q.waiting[0].message.GetMethod() })
}

// blocksMany returns Delivery.HoldsMany for the first message.
func (q *queue) blocksMany() bool {
	invariant.Held(&q.outbox.mu)

	return q.blocksBroadcast() || (q.waits > 0 && q.blocksOtherMethod()) || q.hasBefore(q.urgentBelow)
}

// readsRows reports whether the receivers of a broadcast are rows.
func (e *entry) readsRows() bool { return e.message.GetAudience().GetCollection() != 0 }

// hasBefore reports whether the queue has yet to deliver a message with a lower number.
func (q *queue) hasBefore(sequence uint64) bool {
	invariant.Held(&q.outbox.mu)

	return len(q.waiting) > 0 && q.waiting[0].sequence < sequence
}

// mayReadBefore reports whether a broadcast to rows with a lower number is still stored. Even if it is delivered, the next owner would
// read the rows again. A new one among them would then get it after a later message.
func (q *queue) mayReadBefore(sequence uint64) bool {
	invariant.Held(&q.outbox.mu)

	for _, e := range q.stored {
		if e.sequence < sequence && e.readsRows() {
			return true
		}
	}
	return false
}

// blockers returns the other queues with earlier messages that the first one of q waits for.
func (q *queue) blockers() (all []*queue) {
	invariant.Held(&q.outbox.mu)

	first := q.waiting[0]
	if b := q.broadcasts(); b != nil && (b.hasBefore(first.sequence) || b.mayReadBefore(first.sequence)) {
		return []*queue{b}
	}
	if !q.isBroadcast() || first.progress != nil {
		return nil
	}
	for _, other := range q.outbox.queues {
		if other.id.sender == q.id.sender && other.broadcasts() == q && other.blocksBroadcast() {
			all = append(all, other)
		}
	}
	slices.SortFunc(all, func(a, b *queue) int { return cmp.Compare(a.waiting[0].sequence, b.waiting[0].sequence) })
	return all
}

// isBlocked reports whether the first message waits for another queue, which then wakes this one. Otherwise a broadcast begins.
func (q *queue) isBlocked() bool {
	invariant.Held(&q.outbox.mu)

	blockers := q.blockers()
	if len(blockers) == 0 {
		if first := q.waiting[0]; q.isBroadcast() && first.progress == nil {
			first.progress = new(progress)
		}
		return false
	}
	last := blockers[len(blockers)-1]
	if q.blockedBy != last {
		q.blockedBy = last
		last.blocked = append(last.blocked, q)
		for _, blocker := range blockers {
			blocker.hurry()
		}
	}
	if q.isBroadcast() {
		last.schedule(0) // in a shard that drains, it may have become awaited only now
	}
	return true
}

// urge lets a full queue of the receiver take the messages with lower numbers.
func (q *queue) urge(below uint64) {
	invariant.Held(&q.outbox.mu)

	q.urgentBelow = max(q.urgentBelow, below)
	q.hurry()
}

// hurry ends the pause of a message that has found its receiver full, because that takes it now. See Delivery.HoldsMany.
func (q *queue) hurry() {
	invariant.Held(&q.outbox.mu)

	if !q.awaitsRoom {
		return
	}
	if q.stopTimer() {
		q.start()
	}
}

// wakeBlocked schedules the queues that wait for this one.
func (q *queue) wakeBlocked() {
	invariant.Held(&q.outbox.mu)

	blocked := q.blocked
	q.blocked = nil
	for _, other := range blocked {
		if other.blockedBy == q {
			other.blockedBy = nil
		}
		other.wakeCalls() // their turns may have to store the end of a broadcast
		other.schedule(0)
	}
}

// isAwaited reports whether a call waits for the first message, also through a broadcast.
func (q *queue) isAwaited() bool {
	invariant.Held(&q.outbox.mu)

	blocksAwaited := q.blocksBroadcast() && q.broadcasts().waits > 0
	return q.waits > 0 || blocksAwaited
}

// Obstacle is what has to happen before a wait can go on: an actor has to handle a message, or a sender has to store its updates.
type Obstacle struct {
	// Actor is that receiver or sender. Its key is Everybody for the receivers of a broadcast.
	Actor rpc.ActorID
	// Sequence is the number of the message. It is 0 for a sender.
	Sequence uint64
	// IsBroadcast is true if the message is one.
	IsBroadcast bool
}

// obstacles returns what the first message waits for in the end. seen has the queues that were asked before.
func (q *queue) obstacles(seen map[*queue]bool) (all []Obstacle) {
	invariant.Held(&q.outbox.mu)

	if seen[q] || len(q.waiting) == 0 {
		return nil
	}
	seen[q] = true
	o := q.outbox
	first := q.waiting[0]
	switch blockers := q.blockers(); {
	case len(blockers) > 0:
		for _, blocker := range blockers {
			all = append(all, blocker.obstaclesBefore(first.sequence, seen)...)
		}
		return all
	case q.awaitsUpdate, q.letterBefore() != nil:
		return q.senderAsObstacle()
	case q.isBroadcast():
		all = append(all, Obstacle{q.id.receiver, first.sequence, true})
		if first.progress != nil { // between two attempts, no other node knows these receivers
			for _, key := range first.missed {
				all = append(all, Obstacle{rpc.ActorID{Kind: q.id.receiver.Kind, Key: key}, first.sequence, true})
			}
		}
		return all
	case o.Sequencer.hasRoom(q.id.receiver, first.sequence):
		return []Obstacle{{Actor: q.id.receiver, Sequence: first.sequence}}
	}
	oldest, _ := o.Sequencer.Watermark(q.id.receiver) // all senders of the shard share the room at a receiver
	for _, other := range o.queues {
		if other.stored[oldest] != nil {
			return other.obstaclesBefore(oldest+1, seen)
		}
	}
	return nil
}

// obstaclesBefore returns what the messages with lower numbers wait for until their rows are removed.
func (q *queue) obstaclesBefore(sequence uint64, seen map[*queue]bool) []Obstacle {
	invariant.Held(&q.outbox.mu)

	if q.hasBefore(sequence) {
		return q.obstacles(seen)
	}
	return q.senderAsObstacle()
}

func (q *queue) senderAsObstacle() []Obstacle {
	return []Obstacle{{Actor: rpc.ActorID{Kind: q.outbox.ID.Kind, Key: q.id.sender}}}
}
