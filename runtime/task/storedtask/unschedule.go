package storedtask

import (
	"crypto/sha256"
	"encoding/binary"
	"math"
	"slices"

	statev1 "github.com/cajun-go/cajun/gen/cajun/state/v1"
	cajunv1 "github.com/cajun-go/cajun/gen/cajun/v1"
	"github.com/cajun-go/cajun/runtime/call/rpc"
	"github.com/cajun-go/cajun/runtime/commit/journal"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// This file removes a timer together with its calls that wait. A queue can have any number of these, and most are not in memory. So its
// row lists the removed timer, and the upkeep drops the calls when it meets them.

// MaxRemovedTimers bounds the removed timers that the row of a queue lists.
const MaxRemovedTimers = 2048

// allTimers stands for the hashes of all names.
const allTimers = 0

// hashOfTimer returns the hash of a timer's name. It is stored, so it must never change.
func hashOfTimer(name string) uint64 {
	sum := sha256.Sum256([]byte(name))
	return binary.BigEndian.Uint64(sum[:]) | 1
}

// isOfTimer reports whether a timer with this hash has made a task of the actor itself.
func isOfTimer(row *statev1.StoredTask, hash uint64) bool {
	name := row.GetMessage().GetTimer()
	return name != "" && (hash == allTimers || hash == hashOfTimer(name))
}

// Unschedule returns the changes of a turn with the removal of a timer. After a failure, they are the same as before.
func (r Rules) Unschedule(before journal.Pending, name string) (journal.Pending, *rpc.Failure) {
	changes, fail := r.cancelTicks(slices.Clone(before), hashOfTimer(name), r.Journal.TimerNamed(name))
	if fail != nil {
		return before, fail
	}
	for number, row := range r.Journal.Processes {
		if name != "" && row.GetMessage().GetTimer() == name && !r.HasBegun(number, row) && !r.isSuspect(number) && !r.willCancel(before, number, row) {
			changes = append(changes, journal.RemoveProcess(number))
		}
	}
	changes = append(changes, r.dropFailedTriggers(hashOfTimer(name))...)
	return append(changes, journal.RemoveTimer(name)), nil
}

// dropFailedTriggers returns the removal of a timer's triggered calls that are retried outside of queues. A call that has not failed still
// runs, because its trigger may have come right before the removal.
func (r Rules) dropFailedTriggers(hash uint64) (changes []journal.Change) {
	for number, row := range r.Journal.Received {
		if isOfTimer(row, hash) && journal.HasFailed(row.GetRetry()) {
			changes = append(changes, journal.RemoveInbox(number))
		}
	}
	for number, row := range r.Journal.RetriedHere {
		isMessage := row.GetStartedNanos() == 0 && row.GetAddedNanos() == 0
		if isMessage && isOfTimer(row, hash) {
			changes = append(changes, journal.RemoveDead(number))
		}
	}
	return changes[:min(len(changes), journal.FrontStep)]
}

// isSuspect reports whether a process may have run at a crash. Its first attempt may have had an effect then, and has left no trace.
func (r Rules) isSuspect(wanted uint64) bool {
	for number, row := range r.Journal.NextProcesses {
		if number == wanted {
			return attempt.Suspicion(row.GetRetry(), r.Outbox.ProcessMayHaveRun(number, row)) != attempt.Run
		}
	}
	return false
}

// cancelTicks lists a removed timer in the queues that may have calls of it. timer is its row, or nil.
func (r Rules) cancelTicks(changes journal.Pending, hash uint64, timer *statev1.StoredTask) (journal.Pending, *rpc.Failure) {
	for _, q := range r.Journal.Queues() {
		removed := &statev1.RemovedTimer{Hash: hash, Below: r.NextNumber()}
		last, filter := ticksIn(q.Queue)
		isElsewhere := filter == anyTimer && timer != nil && !r.IsSameMethod(timer.GetMessage().GetMethod(), q.Method)
		if hash == allTimers || (filter&bitsOf(hash) == bitsOf(hash) && !isElsewhere) {
			removed.Position = last
		}
		if r.dropTicks(q, removed) == nil {
			removed.Below = 0
			if removed.GetPosition() <= q.GetTaken() {
				continue
			}
		}
		next := r.EditQueue(changes, q.Method)
		next.RemovedTimers = slices.DeleteFunc(next.RemovedTimers, func(t *statev1.RemovedTimer) bool {
			return hash == allTimers || (hash == t.GetHash() && t.GetPosition() <= removed.GetPosition()) || isPast(t, next)
		})
		if len(next.RemovedTimers) >= MaxRemovedTimers {
			return nil, rpc.Exceeded(cajunv1.Limit_LIMIT_TIMERS, "the timer is not removed, because the queue for %s of %s has yet to drop "+
				"the calls of %d other removed timers: try again when the queue is shorter", q.Method, r.Kind, MaxRemovedTimers)
		}
		next.RemovedTimers = append(next.RemovedTimers, removed)
		changes = changes.WithQueue(q.Method, next)
	}
	return changes, nil
}

// anyTimer is the filter that tells nothing.
const anyTimer = math.MaxUint64

// bitsOf returns the bits of a timer in a filter.
func bitsOf(hash uint64) uint64 { return 1<<(hash>>8%64) | 1<<(hash>>16%64) | 1<<(hash>>24%64) }

// ticksIn returns the position behind which a backlog has no call of a timer, and a Bloom filter of the timers before it.
func ticksIn(q *statev1.Queue) (last, filter uint64) {
	last, filter = q.GetLastTick(), q.GetTickFilter()
	if q.GetTicksKnown() < q.GetAdded() {
		last = q.GetAdded()
		filter = anyTimer
	}
	if last <= q.GetTaken() {
		return 0, 0
	}
	return last, filter
}

// AddToBacklog counts a new element of the backlog in the row of its queue.
func AddToBacklog(q *statev1.Queue, element *statev1.StoredTask) {
	q.LastTick, q.TickFilter = ticksIn(q)
	q.Added++
	q.TicksKnown = q.Added
	if isOfTimer(element, allTimers) {
		q.LastTick, q.TickFilter = q.Added, q.TickFilter|bitsOf(hashOfTimer(element.GetMessage().GetTimer()))
	}
}

// isPast reports whether a queue has dropped all calls of a removed timer.
func isPast(t *statev1.RemovedTimer, q *statev1.Queue) bool {
	return t.GetBelow() == 0 && t.GetPosition() <= q.GetTaken()
}

// IsRemovedTick reports whether the element at a position of the backlog is the call of a removed timer.
func IsRemovedTick(q *statev1.Queue, position uint64, element *statev1.StoredTask) bool {
	if len(q.GetRemovedTimers()) == 0 || !isOfTimer(element, allTimers) {
		return false
	}
	hash := hashOfTimer(element.GetMessage().GetTimer())
	return slices.ContainsFunc(q.GetRemovedTimers(), func(t *statev1.RemovedTimer) bool {
		return position <= t.GetPosition() && (t.GetHash() == allTimers || t.GetHash() == hash)
	})
}

// dropTicks returns the removal of some calls of a removed timer that are in the front of a queue, or are retried as dead letters.
func (r Rules) dropTicks(q *journal.Queue, t *statev1.RemovedTimer) (changes []journal.Change) {
	for _, number := range q.First() {
		if number < t.GetBelow() && isOfTimer(r.Journal.Front(number), t.GetHash()) {
			changes = append(changes, journal.RemoveFront(number))
		}
	}
	for number, row := range r.Journal.DeadLetters {
		if number < t.GetBelow() && row.GetInbox() && row.GetRetry().GetRetryNanos() != 0 && row.GetStartedNanos() == 0 &&
			row.GetMessage().GetMethod() == q.Method && isOfTimer(row, t.GetHash()) {
			changes = append(changes, journal.RemoveDead(number))
		}
	}
	return changes[:min(len(changes), journal.FrontStep)]
}

// SweepTicks returns the changes of the next step that drops calls of removed timers from memory.
func (r Rules) SweepTicks(q *journal.Queue) (changes []journal.Change) {
	next := q.Edit()
	for _, t := range next.GetRemovedTimers() {
		if t.GetBelow() == 0 {
			continue
		}
		changes = r.dropTicks(q, t)
		if len(changes) < journal.FrontStep {
			t.Below = 0
		}
		if changes != nil {
			break
		}
	}
	ForgetPastTimers(next)
	return append(changes, journal.PutQueue(q.Method, next))
}

// ForgetPastTimers takes the removed timers from the row of a queue that has no calls of them any more.
func ForgetPastTimers(q *statev1.Queue) {
	q.RemovedTimers = slices.DeleteFunc(q.RemovedTimers, func(t *statev1.RemovedTimer) bool { return isPast(t, q) })
}
