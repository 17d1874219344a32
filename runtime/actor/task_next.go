package actor

import "github.com/cajun-go/cajun/runtime/task/storedtask"

// This file chooses the stored task that runs next.

// nextTask returns the next stored task that is due. If none is due, it returns nil and the time of the next one, or 0.
func (d *durable) nextTask() (t task, next int64) {
	a := d.activation
	now := a.shard.node.Clock.Now()
	d.participant.Lock()
	defer d.participant.Unlock()
	if t := d.unfinishedTask(); t != nil {
		return t, 0
	}

	nextSent := d.tasks().ResendDue(now)
	number, dead, nextRetry := d.journal.Retry(now, true)
	sequence, inbox, nextMessage := d.journal.Accepted(now)
	name, tick, nextTimer := d.journal.Timer(now)

	var nextQueued int64
	if d.hasQueues() {
		isOtherDue := dead != nil || inbox != nil || tick != nil
		position, element, next := d.queues().Next(now, isOtherDue)
		if element != nil {
			return d.newElement(position, element), 0
		}
		nextQueued = next
	}

	isDue := [sources]bool{fromDeadLetters: dead != nil, fromInbox: inbox != nil, fromTimers: tick != nil}
	from := a.rotation.choose(isDue)
	switch from {
	case fromDeadLetters:
		t = d.newAccepted(number, dead)
	case fromInbox:
		t = d.newAccepted(sequence, inbox)
	case fromTimers:
		t = d.newTick(name, tick, now)
	default:
		a.rotation = rotation{}
		return nil, storedtask.Earliest(nextSent, nextRetry, nextMessage, nextTimer, nextQueued)
	}
	t.stored().source = from
	return t, 0
}

// passTurn lets the other sources go before that of a task which begins now. While a task waits for its admission or for room, its
// source keeps the turn.
func (d *durable) passTurn(t task) {
	s := t.stored()
	d.activation.rotation.pass(s.source)
	if d.hasQueues() {
		d.participant.Lock()
		defer d.participant.Unlock()
		d.queues().PassTurn(s.call.rules.isInQueue)
	}
}

// source is where a stored task comes from. Queues alternate with all of these, see queue.Queues.Next.
type source uint8

const (
	noSource source = iota
	fromDeadLetters
	fromInbox
	fromTimers
	sources // their number
)

// rotation chooses among the sources round-robin, so that none starves.
type rotation struct{ latest source }

// choose returns the next source that is due, or noSource.
func (r rotation) choose(isDue [sources]bool) source {
	for i := range sources {
		if s := (r.latest + 1 + i) % sources; isDue[s] {
			return s
		}
	}
	return noSource
}

// pass notes that a source has had its turn.
func (r *rotation) pass(s source) {
	if s != noSource {
		r.latest = s
	}
}
