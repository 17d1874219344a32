package outbox

import (
	"context"
	"slices"
	"time"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// fullBackoff is the backoff of a message that its receiver has no room to remember. This state
// lasts as long as the receiver cannot be reached.
var fullBackoff = sleep.Backoff{First: 10 * time.Millisecond, Longest: 500 * time.Millisecond, Jitter: sleep.BelowStep}

// awaitedBackoff bounds the pause of a message that a call waits for. It is the default of calls.
var awaitedBackoff = sleep.Backoff{First: guarantee.DefaultInitialBackoff, Longest: guarantee.DefaultMaxBackoff, Jitter: sleep.BelowStep}

// deliveryBackoff is the backoff between the attempts to deliver a message.
var deliveryBackoff = sleep.Backoff{First: 100 * time.Millisecond, Longest: 10 * time.Second, Jitter: sleep.BelowStep}

// queueID names the queue from one actor to another. The retry of a dead letter has a queue of its own.
type queueID struct {
	sender     string
	receiver   rpc.ActorID
	deadLetter uint64
}

// queue delivers the messages of one actor to another one at a time and in order. It uses a goroutine only
// during an attempt. Outbox.mu guards its fields, except for failures and full, which belong to the worker.
type queue struct {
	outbox *Outbox
	id     queueID
	// waiting has the messages that are not delivered yet.
	waiting []*entry
	// stored has all messages whose rows are still stored, by number. Some of them are delivered.
	stored map[uint64]*entry
	// busy is true while a worker has the queue, or while a timer will give it to a worker.
	busy bool
	// resumed is true if the next pause is left out. See resume.
	resumed bool
	// failures counts the attempts since the latest success. reason describes the latest failure, and failedSince is the
	// time of the first one.
	failures    int
	reason      string
	failedSince time.Time
	// full counts how often in a row the receiver had no room.
	full int
	// timer starts the next attempt after a pause. It is nil before the first pause.
	timer *time.Timer
	// waits counts the calls that wait for messages of this queue. changed is nil, or closed after the next attempt.
	waits   int
	changed chan struct{}
	// blocked has the queues that wait for this one, and blockedBy is the queue that this one waits for. See isBlocked.
	blocked   []*queue
	blockedBy *queue
	// awaitsUpdate is true if the next attempt needs an update that the sender has to store.
	awaitsUpdate bool
	// awaitsRoom is true if the receiver was full at the latest attempt, which had no HoldsMany.
	awaitsRoom bool
	// The messages with numbers below urgentBelow must not wait for room in a queue, because an Unschedule or a hold of the sender
	// waits for them. The timer of an Unschedule would go on meanwhile.
	urgentBelow uint64
	// deadlocks counts the deadlocks of the calls that wait for the first message. See Wait.CountDeadlock.
	deadlocks map[uint64]int
}

// entry is a message in a queue.
type entry struct {
	sequence uint64
	message  *statev1.Message
	retry    *statev1.RetryState
	// size is what Config.CountBytes has got for the message.
	size int
	// deadLetter is the row of a dead letter that is sent again, or nil.
	deadLetter *statev1.StoredTask
	// isExcepted is true while the watermark passes the message. See exceptWaiting.
	isExcepted bool
	// awaitsFailed is true if the latest attempt of a broadcast has left out a receiver, because an earlier message to it has failed.
	awaitsFailed bool
	// isRefusedForRoom is true if it has found the receiver's queue full.
	isRefusedForRoom bool
	// repeat is true if the receiver may have handled the message.
	repeat bool
	// skipped is true if calls do not wait for the message, although it is not handled. Messages and broadcasts still do.
	skipped bool
	// mayHaveRun is true if the message was due when the owner before crashed.
	mayHaveRun bool
	// marking is true if a mark for the next attempt was passed on, and ready if it is stored.
	marking, ready bool
	whereabouts    Whereabouts
	// removal removes the row of a message that is delivered or given up. It is nil before.
	removal *Update
	// isEnded is true if an operator has ended the broadcast, and mayBeEnded if the commit of that has failed.
	isEnded, mayBeEnded bool
	// progress is nil unless the message is a broadcast that has begun.
	*progress
}

// insert adds a message to those that wait. A dead letter that is resent gets its old place back. o.mu is held.
func (q *queue) insert(e *entry) {
	invariant.Held(&q.outbox.mu)

	begun := 0
	if q.busy && q.letterBefore() == nil {
		begun = 1
	}
	at := len(q.waiting)
	for at > begun && q.waiting[at-1].sequence > e.sequence {
		at--
	}
	q.waiting = slices.Insert(q.waiting, at, e)
}

// schedule gives the queue to a worker after a pause, unless it is busy or empty. The pause is longer if the
// handler of the first message has failed and its next attempt is due later. o.mu is held.
func (q *queue) schedule(pause time.Duration) {
	invariant.Held(&q.outbox.mu)

	o := q.outbox
	if q.busy || len(q.waiting) == 0 {
		return
	}
	if q.followsFailure() {
		q.exceptWaiting()
	}
	if q.letterBefore() != nil { // its end schedules the queue
		return
	}
	if !o.Started() || !o.Shard.Delivers(q.isAwaited()) {
		return
	}
	isBlocked := q.isBlocked() // this also asks the blocking queue for a wake-up
	if isBlocked {
		return
	}

	q.busy = true
	if q.resumed {
		q.resumed = false
		pause = 0
	}
	if q.isAwaited() && !q.awaitsUpdate {
		pause = min(pause, awaitedBackoff.Pause(max(q.failures, q.full)))
	}
	if due := q.waiting[0].retry.GetRetryNanos(); due != 0 && q.id.deadLetter == 0 {
		pause = max(pause, o.Clock.Until(due))
	}
	if pause > 0 && !(q.awaitsRoom && q.blocksMany()) {
		q.timer = time.AfterFunc(pause, q.start)
		return
	}
	q.start()
}

// rearm sets the timer again if it waits for the next attempt of a failed handler. o.mu is held.
func (q *queue) rearm() {
	invariant.Held(&q.outbox.mu)

	if len(q.waiting) == 0 || q.timer == nil {
		return
	}
	due := q.waiting[0].retry.GetRetryNanos()
	if due == 0 || q.id.deadLetter != 0 {
		return
	}
	if q.stopTimer() {
		q.timer.Reset(max(0, q.outbox.Clock.Until(due)))
	}
}

// stopTimer ends the pause before the next attempt, and reports whether there was one. o.mu is held.
func (q *queue) stopTimer() bool {
	invariant.Held(&q.outbox.mu)

	if q.timer == nil {
		return false
	}
	return q.timer.Stop()
}

// start gives the queue to a worker. Broadcasts, and queues whose latest attempt has failed, wait behind the others.
func (q *queue) start() { q.outbox.Workers.add(q.deliver, q.failures > 0 || q.isBroadcast()) }

// deliver makes one attempt to deliver the first message.
func (q *queue) deliver() {
	o := q.outbox
	o.mu.Lock()
	first := q.waiting[0]
	awaited := q.isAwaited()
	hasCalls := q.waits > 0
	blocksMany := q.blocksMany()
	q.awaitsUpdate = false
	if first.isExcepted {
		first.isExcepted = false
		o.Sequencer.track(q.id.receiver, first.sequence)
	}
	o.mu.Unlock()

	if !o.Shard.Delivers(awaited) {
		q.release(0)
		return
	}
	if q.isBroadcast() {
		q.broadcast(first)
		return
	}
	if o.HasCrashed(first.retry) {
		q.conclude(first, attempt.Crash(first.retry))
		return
	}
	if !o.Sequencer.hasRoom(q.id.receiver, first.sequence) {
		o.mu.Lock()
		q.awaitsRoom = false // that would end each pause
		o.mu.Unlock()
		q.full++
		q.release(fullBackoff.Pause(q.full))
		return
	}

	q.full = 0
	d := &Delivery{
		Sender: q.id.sender, Message: first.message, ID: o.messageID(first.sequence),
		Repeat: first.repeat, HoldsMany: blocksMany, IsOwn: q.id == queueID{sender: q.id.sender, receiver: rpc.ActorID{Kind: o.ID.Kind, Key: q.id.sender}},
		IsAwaited: func() bool {
			o.mu.Lock()
			defer o.mu.Unlock()
			return q.isAwaited()
		},
		Retry: first.retry, NeedsMark: q.needsMark(first, hasCalls), Whereabouts: &first.whereabouts,
		Failed: func(reason string, skip bool) { q.failed(first, reason, skip) },
	}

	failure := o.Shard.Send(d)
	o.mu.Lock()
	q.awaitsRoom = failure != nil && failure.Waits && !blocksMany
	first.isRefusedForRoom = failure != nil && failure.Waits
	first.skipped = first.skipped && failure != nil // a call must not pass until the next message is first
	o.mu.Unlock()

	switch {
	case o.Shard.IsGone(): // the next owner delivers the message
	case failure != nil && failure.Unmarked:
		first.repeat = true // an attempt before may have reached another node
		q.prepare(first)
	case failure != nil && failure.AtFront:
		q.release(0)
	default:
		q.conclude(first, failure)
	}
}

// conclude stores the result of an attempt, and ends the work of the worker. failure is nil if the message was handled.
func (q *queue) conclude(first *entry, failure *attempt.Failure) {
	o := q.outbox
	q.failures++
	first.marking = false
	if failure != nil {
		first.noteOutcome(failure.Outcome)
		if failure.Waits {
			failure.Pause = deliveryBackoff.Pause(q.failures)
			q.failed(first, failure.Reason, true) // calls do not wait for the elements of a queue
		}
	}

	switch {
	case q.id.deadLetter != 0:
		q.finishRetry(first, failure)
	case failure == nil:
		q.finish(first, nil)
	case failure.Timeout == 0 && !failure.Waits && !failure.IsFinal:
		o.Logger.Log(context.Background(), logLevel(q.failures), "a message cannot be delivered; trying again",
			o.about(first.message, o.callID(first.sequence), "attempts", q.failures, "error", failure.Reason)...)
		q.undeliverable(failure.Reason)
		q.unmark(first)
		q.release(deliveryBackoff.Pause(q.failures))
	default:
		q.handlerFailed(first, failure)
	}
}

// failed notes why an attempt has failed, for the calls that wait for the message.
func (q *queue) failed(first *entry, reason string, skip bool) {
	q.outbox.mu.Lock()
	defer q.outbox.mu.Unlock()
	q.setReason(reason)
	first.skipped = skip
	q.wakeCalls()
}

// undeliverable notes the reason of an attempt that has not even begun, for example because no node hosts the receiver.
func (q *queue) undeliverable(reason string) {
	q.outbox.mu.Lock()
	defer q.outbox.mu.Unlock()
	if q.reason == "" {
		q.setReason(reason)
	}
}

// setReason notes why the latest attempt has failed. o.mu is held.
func (q *queue) setReason(reason string) {
	invariant.Held(&q.outbox.mu)

	if q.reason == "" {
		q.failedSince = time.Now()
	}
	q.reason = reason
}

// noteOutcome updates repeat after a failed attempt.
func (e *entry) noteOutcome(outcome guarantee.Outcome) {
	switch outcome {
	case guarantee.MaybeExecuted:
		e.repeat = true
	case guarantee.NotCommitted, guarantee.Answered:
		// Under EXACTLY_ONCE the receiver has looked for an earlier attempt and found none.
		e.repeat = e.repeat && guarantee.Level(e.message.GetLevel()) < guarantee.ExactlyOnce
	}
}

// handlerFailed plans the next attempt of a failed handler, or makes the message a dead letter.
func (q *queue) handlerFailed(first *entry, failure *attempt.Failure) {
	o := q.outbox
	t := attempt.AddFailure(o.Clock, first.message, first.retry, failure)
	t.Maybe = first.repeat
	if answer := o.failStart(first, t, failure); answer != nil {
		q.finish(first, nil, answer...)
		return
	}
	if failure.Crashed {
		o.Logger.Warn("a node crashed while it may have run a message",
			o.about(first.message, o.callID(first.sequence), "crashes", t.GetCrashes())...)
	}
	if attempt.IsAlone(t) {
		q.skipSuspects()
	}
	if attempt.FateOf(t) != attempt.Retry {
		dead := NewDeadLetter(o.Clock, first.message, t)
		o.logDeadLetter(q.id.sender, dead, o.callID(first.sequence), 1)
		q.finish(first, dead)
		return
	}
	if o.HasCrashed(first.retry) && !journal.HasFailed(t) {
		t = o.Marked(t) // at once, because a turn may wait for the next attempt. See MarkedForCall.
	}
	q.storeRetry(first, t, q.leaveQuarantine(first, nil))
	q.release(0)
}

// failStart returns the changes that take the place of a failed message, if it is the start of a child that will never run.
func (o *Outbox) failStart(e *entry, next *statev1.RetryState, failure *attempt.Failure) []journal.Change {
	if e.repeat {
		return nil
	}
	return o.Shard.FailStart(e.message, next, failure)
}

// finish removes the row of the first message and goes on with the next message. deadLetter
// replaces the row if it is not nil. The same commit has the changes in more.
func (q *queue) finish(first *entry, deadLetter *statev1.StoredTask, more ...journal.Change) {
	o := q.outbox
	removal := &Update{
		Changes: append([]journal.Change{journal.RemoveOutbox(first.sequence)}, more...),
		Stored:  q.leaveQuarantine(first, func() { q.forget(first, deadLetter) }),
	}
	if deadLetter != nil {
		removal.Changes = append(removal.Changes, journal.PutDead(first.sequence, deadLetter))
		removal.Replaces = first.sequence
	}

	o.mu.Lock()
	first.removal = removal
	if deadLetter != nil {
		o.addLetter(q.id.sender, Reservation{q.id.receiver, first.sequence}, deadLetter)
	}
	if q.isBroadcast() {
		removal.Changes[0] = journal.RemoveBroadcast(first.sequence)
	}
	q.waiting = q.waiting[1:]
	q.failures = 0
	q.reason = ""
	q.deadlocks = nil
	o.undelivered.Add(-1)
	o.mu.Unlock()

	o.Shard.Store(q.id.sender, *removal)
	q.release(0)
}

// forget drops a message after its row was removed from the store.
func (q *queue) forget(e *entry, deadLetter *statev1.StoredTask) {
	o := q.outbox
	o.mu.Lock()
	if kept := q.stored[e.sequence]; kept != nil { // a removal can be stored twice
		o.count(-kept.size)
	}
	delete(q.stored, e.sequence)
	if !journal.BlocksSender(deadLetter) {
		o.endLetter(q.id.sender, Reservation{q.id.receiver, e.sequence})
	}
	q.wakeBlocked()
	q.removeIfEmpty()
	o.mu.Unlock()
	q.finishNumber(e.sequence, deadLetter)
}

// finishNumber ends the use of a message's number. A dead letter may keep the number. The argument deadLetter is
// nil for a message that was handled.
func (q *queue) finishNumber(sequence uint64, deadLetter *statev1.StoredTask) {
	s := &q.outbox.Sequencer
	to := q.id.receiver
	if journal.KeepsNumber(deadLetter) {
		s.except(to, sequence)
	} else {
		s.Finish(to, sequence)
	}
}

// release ends the work of a worker on the queue, and schedules the next attempt after a pause.
func (q *queue) release(pause time.Duration) {
	q.outbox.mu.Lock()
	defer q.outbox.mu.Unlock()
	q.busy = false
	q.wakeCalls()
	q.schedule(pause) // first, because a blocked broadcast would schedule the queue without a pause
	q.wakeBlocked()
	q.removeIfEmpty()
}

// removeIfEmpty removes a queue without messages from the outbox. o.mu is held.
func (q *queue) removeIfEmpty() {
	invariant.Held(&q.outbox.mu)

	o := q.outbox
	sender := q.id.sender
	if len(q.stored) > 0 || q.busy || o.queues[q.id] != q {
		return
	}
	delete(o.queues, q.id)
	if !q.isBroadcast() {
		return
	}
	o.broadcasting[sender] = slices.DeleteFunc(o.broadcasting[sender], func(b *queue) bool { return b == q })
	if len(o.broadcasting[sender]) == 0 {
		delete(o.broadcasting, sender)
	}
}

// wakeCalls wakes the calls that wait for the queue. o.mu is held.
func (q *queue) wakeCalls() {
	invariant.Held(&q.outbox.mu)

	if q.changed != nil {
		close(q.changed)
		q.changed = nil
	}
}
