package outbox

import (
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
)

// This file lets the messages of a sender wait for its older dead letter to the same receiver, while that is retried. journal.BlocksSender
// has the rule. The outbox keeps its own list of these dead letters, because it cannot ask their sender, whose handler may be running.
//
// Each dead letter enters the list before its row is stored. It leaves when the end of its retries is stored, and no attempt of it is under
// way. So no later owner of the shard runs a message again that was overtaken.

// letter is a dead letter in that list. Outbox.mu guards it.
type letter struct {
	Reservation
	// isRetried is false if it only stays until its row is stored. hasEnded is true if it only stays until the end of its attempt.
	isRetried, hasEnded bool
}

// findLetter returns the dead letter of a sender with this number, or nil. o.mu is held.
func (o *Outbox) findLetter(sender string, r Reservation) *letter {
	invariant.Held(&o.mu)

	for _, l := range o.letters[sender][r.To] {
		if l.Reservation == r {
			return l
		}
	}
	return nil
}

// addLetter adds a dead letter, unless the list has it. o.mu is held.
func (o *Outbox) addLetter(sender string, r Reservation, row *statev1.StoredTask) {
	invariant.Held(&o.mu)

	if o.findLetter(sender, r) != nil {
		return
	}
	if o.letters[sender] == nil {
		o.letters[sender] = make(map[rpc.ActorID][]*letter)
	}
	o.letters[sender][r.To] = append(o.letters[sender][r.To], &letter{Reservation: r, isRetried: journal.BlocksSender(row)})
}

// endLetter lets the messages behind a dead letter go on, as soon as no attempt of it is under way. o.mu is held.
func (o *Outbox) endLetter(sender string, r Reservation) {
	invariant.Held(&o.mu)

	ended := o.findLetter(sender, r)
	if ended == nil {
		return
	}
	ended.hasEnded = true
	if o.queues[queueID{sender, r.To, r.Sequence}] != nil {
		return
	}

	ofSender := o.letters[sender]
	ofSender[r.To] = slices.DeleteFunc(ofSender[r.To], func(l *letter) bool { return l == ended })
	if len(ofSender[r.To]) == 0 {
		delete(ofSender, r.To)
	}
	if len(ofSender) == 0 {
		delete(o.letters, sender)
	}

	if q := o.queues[queueID{sender: sender, receiver: r.To}]; q != nil {
		q.schedule(0)
	}
}

// ForgetDeadLetter ends the attempts of a dead letter, and the use of its number. Call it when the removal of its row is stored.
func (o *Outbox) ForgetDeadLetter(sender string, r Reservation) {
	o.Sequencer.Finish(r.To, r.Sequence)
	o.mu.Lock()
	defer o.mu.Unlock()
	o.endLetter(sender, r)
}

// loadLetters makes the dead letters of a sender those that it has stored.
func (o *Outbox) loadLetters(sender string, stored *journal.Actor) {
	o.mu.Lock()
	defer o.mu.Unlock()

	for sequence, row := range stored.DeadLetters {
		if to, _ := o.Shard.Receiver(row.GetMessage()); !row.GetInbox() && journal.BlocksSender(row) {
			o.addLetter(sender, Reservation{to, sequence}, row)
		}
	}

	var ended []Reservation
	for _, all := range o.letters[sender] {
		for _, l := range all {
			isInOutbox := stored.Sending(l.Sequence) != nil // it has yet to become a dead letter, or Add ends it
			if !isInOutbox && !journal.BlocksSender(stored.Dead(l.Sequence)) {
				ended = append(ended, l.Reservation)
			}
		}
	}
	for _, r := range ended {
		o.endLetter(sender, r)
	}
}

// letterUpTo returns a dead letter of a sender to a receiver with at most this number, or nil. o.mu is held.
func (o *Outbox) letterUpTo(sender string, to rpc.ActorID, sequence uint64) *letter {
	invariant.Held(&o.mu)

	for _, l := range o.letters[sender][to] {
		if l.Sequence <= sequence {
			return l
		}
	}
	return nil
}

// letterBefore returns the dead letter that the first message waits for, or nil. It has the same number if it was resent during an attempt.
// The sender decides which of several dead letters is retried. o.mu is held.
func (q *queue) letterBefore() *letter {
	invariant.Held(&q.outbox.mu)

	if q.id.deadLetter != 0 || len(q.waiting) == 0 {
		return nil
	}
	return q.outbox.letterUpTo(q.id.sender, q.id.receiver, q.waiting[0].sequence)
}

// followsFailure reports whether the first message waits for one whose handler has failed, also through a broadcast. That can last
// for a day. o.mu is held.
func (q *queue) followsFailure() bool {
	invariant.Held(&q.outbox.mu)

	if l := q.letterBefore(); l != nil && l.isRetried {
		return true
	}
	b := q.broadcasts()
	return b != nil && b.hasBefore(q.waiting[0].sequence) && b.waiting[0].awaitsFailed
}

// exceptWaiting lets the watermark pass the messages that wait. Otherwise they would hold back the other actors of the shard, which share
// the window at the receiver. o.mu is held.
func (q *queue) exceptWaiting() {
	invariant.Held(&q.outbox.mu)

	var numbers []uint64
	for _, e := range q.waiting {
		if !e.isExcepted {
			e.isExcepted = true
			numbers = append(numbers, e.sequence)
		}
	}
	if len(numbers) > 0 {
		q.outbox.Sequencer.except(q.id.receiver, numbers...)
	}
}
