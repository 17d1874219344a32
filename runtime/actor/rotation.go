package actor

import (
	"time"

	"github.com/cajun-go/cajun/internal/mono"
)

// This file lets sources of work take turns. An actor has two rotations: one for the sorts of calls in its mailbox and its background work
// (activation_sources.go), and within that, one for its stored tasks (task_next.go).

const (
	// leastCost is what a run counts at least. So quick runs alternate strictly, whatever the clock says.
	leastCost = 100 * time.Microsecond
	// maxLead bounds how long a source waits for the backlog of another one after a slow run of its own.
	maxLead = time.Second
)

// rotation shares an actor's time equally among the sources that have work (start-time fair queueing). It counts time instead of runs,
// because otherwise 100 quick calls would wait for 100 slow jobs. A source gets no credit for the time in which it has had no work.
//
// Sources are numbered from 0. A rotation must not be copied.
type rotation[S ~int] struct {
	// leads says for each source how much more time it has had than the one that has begun last. It begins in few, to save an allocation.
	leads []time.Duration
	few   [5]time.Duration
	// began is the start of the present run, which belongs to running. It is zero between runs.
	began   mono.Time
	running S
}

// lead returns how much more time a source has had than the one that has begun last.
func (r *rotation[S]) lead(s S) time.Duration {
	if int(s) >= len(r.leads) {
		return 0
	}
	return r.leads[s]
}

// choose returns the due source with the least lead, or the lowest of several such. It asks only about sources that would be chosen so far,
// so the result is the last one for which isDue has returned true. If none is due, it has asked about all.
func (r *rotation[S]) choose(count S, isDue func(S) bool) (next S, isFound bool) {
	for s := range count {
		isEarlier := !isFound || r.lead(s) < r.lead(next)
		if isEarlier && isDue(s) {
			next = s
			isFound = true
		}
	}
	return next, isFound
}

// begin notes that a source gets its turn. Until then, it keeps its place.
func (r *rotation[S]) begin(s S, now mono.Time) {
	if r.leads == nil {
		r.leads = r.few[:]
	}
	for len(r.leads) <= int(s) {
		r.leads = append(r.leads, 0)
	}

	caughtUp := r.leads[s]
	for other := range r.leads {
		r.shorten(S(other), caughtUp)
	}
	r.running = s
	r.began = now
}

// end counts the present run, and returns its cost. That is 0 if there is none.
func (r *rotation[S]) end(now mono.Time) (cost time.Duration) {
	if r.began.IsZero() {
		return 0
	}
	cost = max(now.Sub(r.began), leastCost)
	r.charge(cost)
	r.began = 0
	return cost
}

// charge adds to the lead of the source that has begun last.
func (r *rotation[S]) charge(cost time.Duration) {
	r.leads[r.running] = min(r.leads[r.running]+cost, maxLead)
}

// shorten takes some time off the lead of a source. Any source has begun before.
func (r *rotation[S]) shorten(s S, by time.Duration) { r.leads[s] = max(r.leads[s]-by, 0) }
