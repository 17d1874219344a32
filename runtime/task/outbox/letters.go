package outbox

import (
	"cmp"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file gives the dead letters of a sender an extra attempt before its later messages to the same receiver. attempt.Order has the rule.
//
// The attempt has a queue of its own, like a retry, and the queue of the later message follows that one. The outbox keeps the rows of
// these dead letters, because it cannot ask their sender, whose handler may be waiting for the later message.

// letters has the retried dead letters of one sender to one receiver. Outbox.mu guards it.
type letters struct {
	// all is ordered by number.
	all   []*letter
	order attempt.Order
}

// letter is a dead letter that is retried. It stays until the end of its retries is stored, because a load would add it again.
type letter struct {
	sequence uint64
	row      *statev1.StoredTask
	// removal removes the row after the handler has succeeded. It is nil before.
	removal *Update
}

func messageOf(sequence uint64, m *statev1.Message, t *statev1.RetryState) attempt.Message {
	return attempt.Message{Number: sequence, Method: m.GetMethod(), Retry: t}
}

// retried calls yield for each dead letter that has neither succeeded nor exhausted its retries.
func (ls *letters) retried(yield func(attempt.Message) bool) {
	for _, l := range ls.all {
		isRetried := l.removal == nil && attempt.FateOf(l.row.GetRetry()) != attempt.GiveUp
		if isRetried && !yield(messageOf(l.sequence, l.row.GetMessage(), l.row.GetRetry())) {
			return
		}
	}
}

func (ls *letters) search(sequence uint64) (int, bool) {
	return slices.BinarySearchFunc(ls.all, sequence, func(l *letter, s uint64) int { return cmp.Compare(l.sequence, s) })
}

// find returns a dead letter, or nil. ls may be nil.
func (ls *letters) find(sequence uint64) *letter {
	if ls == nil {
		return nil
	}
	i, isFound := ls.search(sequence)
	if !isFound {
		return nil
	}
	return ls.all[i]
}

// letters returns the dead letters with the sender and the receiver of q, or nil.
func (q *queue) letters() *letters {
	invariant.Held(&q.outbox.mu)
	return q.outbox.letters[q.id.sender][q.id.receiver]
}

// addLetter adds a dead letter if it is retried and new. o.mu is held.
func (o *Outbox) addLetter(sender string, to rpc.ActorID, sequence uint64, row *statev1.StoredTask) {
	invariant.Held(&o.mu)

	if row.GetInbox() || attempt.FateOf(row.GetRetry()) == attempt.GiveUp {
		return
	}
	if o.letters[sender] == nil {
		o.letters[sender] = make(map[rpc.ActorID]*letters)
	}
	if o.letters[sender][to] == nil {
		o.letters[sender][to] = new(letters)
	}

	ls := o.letters[sender][to]
	if i, isKnown := ls.search(sequence); !isKnown {
		ls.all = slices.Insert(ls.all, i, &letter{sequence: sequence, row: row})
	}
}

// removeLetter removes a dead letter if the outbox has it. o.mu is held.
func (o *Outbox) removeLetter(sender string, to rpc.ActorID, sequence uint64) {
	invariant.Held(&o.mu)

	ls := o.letters[sender][to]
	if ls.find(sequence) == nil {
		return
	}
	i, _ := ls.search(sequence)
	ls.all = slices.Delete(ls.all, i, i+1)
	ls.order.Forget(sequence)

	if len(ls.all) == 0 {
		delete(o.letters[sender], to)
	}
	if len(o.letters[sender]) == 0 {
		delete(o.letters, sender)
	}
}

// ForgetDeadLetter ends the attempts of a dead letter, and the use of its number. Call it when the removal of its row is stored.
func (o *Outbox) ForgetDeadLetter(sender string, r Reservation) {
	o.mu.Lock()
	o.removeLetter(sender, r.To, r.Sequence)
	o.mu.Unlock()
	o.Sequencer.Finish(r.To, r.Sequence)
}

// loadLetters makes the dead letters of a sender those that it has stored. It returns the removals that have to be stored again.
func (o *Outbox) loadLetters(sender string, stored *journal.Actor) (again []Update) {
	o.mu.Lock()
	defer o.mu.Unlock()

	var gone []Reservation
	for to, ls := range o.letters[sender] {
		for _, l := range ls.all {
			isStored := stored.Dead(l.sequence) != nil || stored.Sending(l.sequence) != nil // the latter has yet to become a dead letter
			if !isStored {
				gone = append(gone, Reservation{to, l.sequence})
			} else if l.removal != nil {
				again = append(again, *l.removal)
			}
		}
	}
	for _, r := range gone {
		o.removeLetter(sender, r.To, r.Sequence)
	}

	for sequence, row := range stored.DeadLetters {
		to, _ := o.Shard.Receiver(row.GetMessage())
		o.addLetter(sender, to, sequence, row)
	}
	return again
}

// followLetter reports whether an older dead letter has to run before the first message. It then ends the work of the worker, and the end of
// that attempt schedules the queue again.
func (q *queue) followLetter(first *entry) bool {
	o := q.outbox
	o.mu.Lock()
	defer o.mu.Unlock()

	ls := q.letters()
	if ls == nil || first.isExtra { // the queue that follows an extra attempt asks for the others
		return false
	}
	m := messageOf(first.sequence, first.message, first.retry)
	dead, mustRun := ls.order.Next(m, ls.retried, o.Clock.Now())
	if !mustRun {
		return false
	}

	leader := o.queues[queueID{q.id.sender, q.id.receiver, dead.Number}]
	if leader == nil {
		ls.order.Begin(dead, m)
		leader = o.newRetry(q.id.sender, dead.Number, ls.find(dead.Number).row)
		leader.waiting[0].isExtra = true
		leader.waiting[0].mayHaveRun = o.MayHaveRun(dead.Number, 0) // it need not have been due
	}
	leader.followers = append(leader.followers, q)
	q.leader = leader
	q.busy = false
	q.schedule(0)
	return true
}

// noteAttempt tells the order the result of an attempt of the first message. failure is nil after a success.
func (q *queue) noteAttempt(first *entry, failure *attempt.Failure) {
	o := q.outbox
	o.mu.Lock()
	defer o.mu.Unlock()

	ls := q.letters()
	m := messageOf(first.sequence, first.message, first.retry)
	switch {
	case ls == nil:
	case failure == nil:
		ls.order.Succeeded(m, ls.retried)
	case failure.Crashed: // the attempt may be long ago
	case first.isUnreached(failure):
		ls.order.Interrupted()
	case ls.find(first.sequence) != nil:
		ls.order.Failed(m, o.Clock.Now())
	}
}

// isUnreached reports whether the reason of a failure, which may be nil, would keep any message from its receiver. o.mu is held.
func (e *entry) isUnreached(failure *attempt.Failure) bool {
	return failure != nil && failure.Timeout == 0 && !failure.Waits && !failure.IsFinal && !e.lacksMethod
}

// releaseFollowers lets the queues go on that have waited for the attempt of a dead letter. If that has not reached the receiver, they
// count this as their own failure. So they ask for another attempt after their backoff.
func (q *queue) releaseFollowers(e *entry, failure *attempt.Failure) {
	o := q.outbox
	o.mu.Lock()
	followers := q.followers
	q.followers = nil
	isUnreached := e.isUnreached(failure)
	firsts := make([]*entry, len(followers))
	for i, f := range followers {
		f.leader = nil
		f.busy = isUnreached
		firsts[i] = f.waiting[0]
		f.schedule(0)
	}
	o.mu.Unlock()

	if !isUnreached {
		return
	}
	for i, f := range followers {
		f.failed(firsts[i], failure.Reason, false)
		f.conclude(firsts[i], &attempt.Failure{Reason: failure.Reason, Outcome: guarantee.NotExecuted})
	}
}

// hasCalls reports whether a call waits for the first message, or for one that follows it. o.mu is held.
func (q *queue) hasCalls() bool {
	invariant.Held(&q.outbox.mu)
	return q.waits > 0 || slices.ContainsFunc(q.followers, (*queue).hasCalls)
}
