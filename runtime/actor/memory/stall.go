package memory

import (
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// This file handles a memory that is full of actors which wait for new ones. Transactions can each lock some actors, and wait
// for room for the next. The oldest one then goes on, and the others begin again, as in a conflict about a lock.

// A GiveWayError means that the transaction of a request has to free its actors, and begin again after a pause. Without the pause,
// it would lock them again before they have left.
type GiveWayError struct{ Pause time.Duration }

// Error implements error.
func (GiveWayError) Error() string { return "an older transaction needs the memory" }

const (
	// firstStall is how long no actor can leave before that counts as a stall. Commits that are on their way mostly end in this time.
	firstStall = 100 * time.Millisecond
	// The transactions that give way begin again one after the other, with pauseStep between two, and after longestGiveWay at the latest.
	pauseStep, longestGiveWay = 20 * time.Millisecond, 2 * time.Second
)

// enqueue adds a waiter to its queue. It passes the younger transactions at the end. The caller holds k.mu.
func (k *Keeper) enqueue(w *waiter) {
	invariant.Held(&k.mu)

	q := &k.queues[w.Rank]
	k.arrivals++
	w.place = q.PushBack(w)
	w.arrival = k.arrivals
	for e := w.place.Prev(); e != nil && w.isOlder(e.Value.(*waiter)); e = w.place.Prev() {
		q.MoveBefore(w.place, e)
	}
}

// isOlder reports whether both waiters belong to transactions, and that of w is older.
func (w *waiter) isOlder(other *waiter) bool {
	return w.Age != nil && other.Age != nil && w.Age.Before(*other.Age)
}

// checkStall tells the waiters about a stall. Transactions give way at times that double, because something else may
// fill the memory. The caller holds k.mu.
func (k *Keeper) checkStall() {
	invariant.Held(&k.mu)

	if k.fullSince.IsZero() {
		k.stalledFor = 0
	} else if full := time.Since(k.fullSince); full >= max(firstStall, 2*k.stalledFor) {
		close(k.stalled)
		k.stalled = make(chan struct{})
		k.stalledFor = full
		k.giveWay()
	}
}

// watchStall calls the function Stalled of a waiter during a stall. The result is closed when it has to be called again.
func (k *Keeper) watchStall(w *waiter) <-chan struct{} {
	k.mu.Lock()
	next := k.stalled
	isStalled := k.stalledFor > 0 && w.place != nil
	k.mu.Unlock()
	if isStalled {
		w.Stalled(GiveWayError{firstStall + longestGiveWay/4})
	}
	return next
}

// giveWay ends the waits of all transactions but the oldest. The caller holds k.mu.
func (k *Keeper) giveWay() {
	invariant.Held(&k.mu)

	var all []*waiter
	var oldest *waiter
	for e := k.queues[Awaited].Front(); e != nil; e = e.Next() {
		if w := e.Value.(*waiter); w.Age != nil {
			all = append(all, w)
			if oldest == nil || w.isOlder(oldest) {
				oldest = w
			}
		}
	}
	step := min(pauseStep, (longestGiveWay-firstStall)/time.Duration(max(1, len(all))))
	for i, w := range all {
		if oldest.isOlder(w) {
			k.answer(w, Awaited, GiveWayError{firstStall + time.Duration(i)*step})
		}
	}
}
