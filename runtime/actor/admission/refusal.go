package admission

import (
	"cmp"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// This file decides which calls are refused.

// A Refusal says why a call does not begin.
type Refusal struct {
	Bottleneck Bottleneck
	// RetryAfter is about the time until the work that waits now has begun.
	RetryAfter time.Duration
}

const (
	// maxWaiting bounds the calls that wait in one lane. Each of them is the first of its actor.
	maxWaiting = 1 << 18
	// OverloadPeriod is how long a lane or an actor counts as overloaded after a refusal.
	OverloadPeriod = time.Second
	// maxReserve bounds the part of its time that a call must have left for chance.
	maxReserve = time.Second
	// leastRetry and mostRetry bound RetryAfter.
	leastRetry = 250 * time.Millisecond
	mostRetry  = 30 * time.Second
	// RetryStep divides each RetryAfter.
	RetryStep = 10 * time.Millisecond
	// DeepMailbox is the number of waiting calls from which a mailbox passes over calls that have too little time left.
	DeepMailbox = 8
)

// Refuses reports whether Check may refuse a call. It takes no lock.
func (l *Lane) Refuses() bool { return l.refuses.Load() }

// Check returns a refusal if the lane is overloaded, and a call that arrives now would wait too long.
func (l *Lane) Check(w Work) *Refusal {
	if !l.Refuses() {
		return nil
	}
	now := time.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.isFull(now) {
		l.refuses.Store(false)
		return nil
	}
	w = l.bound(w)
	q := &l.queues[w.sort()]
	timeout := w.timeout()
	if !q.isFull(now) {
		return nil
	}
	// A call with far too little time would pass all others, take a place, and end too late.
	if l.waiting > 0 && timeout < l.usual.total/2 {
		return l.newRefusal(l.reason(), 0, now)
	}
	// Many calls end with one commit, so the queue must have enough to take their places.
	ahead := q.ahead(w.Deadline)
	if ahead <= l.limit/2 {
		return nil
	}

	wait := q.expectedWait(ahead, now)
	isShortened := q.isProven(now) && w.isInHurry() && !q.isOvertaken(timeout)
	switch {
	case wait > l.longWait(q, timeout, now):
		l.noteLongWait(w, now)
	case isShortened && wait > max(l.usual.total/2, shortWait):
		q.lastRefusal = now
	default:
		return nil
	}
	return l.newRefusal(l.reason(), wait, now)
}

// longWait returns the wait in a full queue above which calls are refused on arrival. It is a quarter of their time, unless they have
// much of it. A probe adds the quarter that calls otherwise wait inside the state store. The caller holds l.mu.
func (l *Lane) longWait(q *queue, timeout time.Duration, now time.Time) time.Duration {
	invariant.Held(&l.mu)

	part := (timeout - l.usual.total) / 4
	if q.isProbing(now) {
		part *= 2
	}
	return max(part, timeout/20, timeout-2*maxReserve-l.usual.total)
}

// noteLongWait notes that work is refused for a long wait, and makes the lane check further calls on arrival. The caller holds l.mu.
func (l *Lane) noteLongWait(w Work, now time.Time) {
	invariant.Held(&l.mu)

	q := &l.queues[w.sort()]
	if w.isInHurry() {
		q.noteLongWait(now)
	} else {
		q.lastRefusal = now
	}
	l.refuses.Store(true)
}

// QueueingTimeout returns the timeout that counts for all waits of a call before it runs. An untimed call may wait for HastyTimeout, besides
// the time that calls need anyway. That is 0 where it is unknown.
func QueueingTimeout(timeout time.Duration, isUntimed bool, needed time.Duration) time.Duration {
	if isUntimed {
		return min(timeout, HastyTimeout+needed)
	}
	return timeout
}

// bound returns work with the deadline of its QueueingTimeout. A Lull of one call is no end of a burst, because callers may wait for that
// call's reply. The caller holds l.mu.
func (l *Lane) bound(w Work) Work {
	invariant.Held(&l.mu)

	if !w.Deadline.IsZero() {
		w.Deadline = w.Arrived.Add(QueueingTimeout(w.timeout(), w.IsUntimed, max(l.usual.total, w.Lull)))
	}
	return w
}

// CheckMailbox is Check for an actor that has refused a call lately. So many calls wait in its mailbox, and the first one has arrived at this time.
// A short mailbox is enough to keep an actor busy.
func (l *Lane) CheckMailbox(w Work, queued int, first time.Time) *Refusal {
	now := time.Now()
	if queued < DeepMailbox || w.Deadline.IsZero() {
		return nil
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	w = l.bound(w)
	wait := now.Sub(first)
	timeout := w.timeout()
	if wait <= max(timeout/20, timeout-2*maxReserve) {
		return nil
	}
	return l.newRefusal(Mailbox, wait, now)
}

// isTooLate reports whether a call that waits in the lane has too little time left. The caller holds l.mu.
func (l *Lane) isTooLate(e *Entry, now time.Time) bool {
	invariant.Held(&l.mu)

	if e.Deadline.IsZero() || (e.IsRepeat && now.Before(e.Deadline)) {
		return false
	}
	reserve := l.reserve(e.Work)
	if l.queues[e.sort()].isFull(now) {
		reserve = max(reserve, min(e.timeout()*3/5, maxReserve))
	}
	// The refusal must help another call, or else it only comes before the deadline.
	return e.Deadline.Sub(now) < reserve && (l.waiting > 1 || l.running >= l.limit)
}

// reserve returns the time that a call must have left when it begins. It is at most three quarters of its timeout.
func (l *Lane) reserve(w Work) time.Duration {
	return min(max(l.usual.total*3/2, min(w.timeout()/10, maxReserve)), w.timeout()*3/4)
}

// isTooLateInMailbox reports whether a call has waited for its actor until too little of its time is left, and many others wait behind it.
// Without this rule, each call of a busy actor would begin just before its deadline. The caller holds l.mu.
func (l *Lane) isTooLateInMailbox(w Work, now time.Time) bool {
	invariant.Held(&l.mu)
	mayBeRefused := !w.Deadline.IsZero() && !w.IsRepeat
	knowsUsualTime := l.usual.samples == enoughSamples
	return w.Behind >= DeepMailbox && mayBeRefused && knowsUsualTime && w.Deadline.Sub(now) < l.reserve(w)
}

// refuse refuses an entry that is in no queue, and makes the lane check further calls on arrival. The caller holds l.mu.
func (l *Lane) refuse(e *Entry, now time.Time) {
	invariant.Held(&l.mu)

	q := &l.queues[e.sort()]
	l.noteLongWait(e.Work, now)
	e.refusal = l.newRefusal(l.reason(), q.expectedWait(q.Len(), now), now)
	e.state.Store(refused)
}

func (l *Lane) newRefusal(b Bottleneck, wait time.Duration, now time.Time) *Refusal {
	invariant.Held(&l.mu)

	l.refused[b]++
	if b != Mailbox {
		l.refusals.add(1, now)
	}
	l.lastRefusal = now
	l.lastReason = b
	return &Refusal{Bottleneck: b, RetryAfter: min(max(wait, leastRetry), mostRetry).Round(RetryStep)}
}

// reason returns the bottleneck of a refusal. Without a known one, the node has not had the time to raise the limit.
func (l *Lane) reason() Bottleneck { return cmp.Or(l.bottleneck, Processor) }

// isFull reports whether the lane itself has refused a call lately. The refusals of one busy actor do not count.
func (l *Lane) isFull(now time.Time) bool {
	return l.queues[hasty].isFull(now) || l.queues[patient].isFull(now) || l.queues[untimed].isFull(now)
}

// hasProof reports whether an overload of the lane is proven, or a probe has yet to show that it is over. The caller holds l.mu.
func (l *Lane) hasProof(now time.Time) bool {
	invariant.Held(&l.mu)

	for i := range l.queues {
		if q := &l.queues[i]; q.isProven(now) || q.isProbing(now) {
			return true
		}
	}
	return false
}

// probe shows the present work to the queues that probe. The caller holds l.mu.
func (l *Lane) probe(now time.Time) {
	invariant.Held(&l.mu)

	for i := range l.queues {
		q := &l.queues[i]
		isProven := q.probe(q.Len(), l.running, now)
		if isProven {
			l.refuses.Store(true)
		}
	}
}
