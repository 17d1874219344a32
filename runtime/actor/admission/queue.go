package admission

import "time"

// A lane has one queue for each sort of work. They take turns, so that none starves the others.
const (
	// hasty has calls with a timeout of up to HastyTimeout, and patient the other calls.
	hasty = iota
	patient
	// untimed has the calls of clients that have sent no timeout. They wait like hasty ones, but do not wait behind them.
	untimed
	// certain has the work that is never refused.
	certain
	queues
)

const (
	// HastyTimeout is the longest timeout of callers that count as being in a hurry.
	HastyTimeout = 5 * time.Second
	// maxTimeout takes the place of longer timeouts, and of none.
	maxTimeout = time.Minute
)

// sort returns the queue for work.
func (w *Work) sort() int {
	switch {
	case w.Deadline.IsZero():
		return certain
	case w.IsUntimed:
		return untimed
	case w.timeout() <= HastyTimeout:
		return hasty
	}
	return patient
}

// isInHurry reports whether the caller of work would rather be refused than wait long.
func (w *Work) isInHurry() bool { return w.sort() == hasty || w.sort() == untimed }

// queue has waiting work, with the earliest deadline first. It implements heap.Interface.
type queue struct {
	entries []*Entry
	// admitted is the rate at which work has left the queue to run.
	admitted rate
	// latest is the latest deadline that has entered the queue since it was empty.
	latest time.Time
	// timeout is a moving average of the timeouts of the work that has left the queue to run.
	timeout time.Duration
	overload
}

// noteAdmitted notes that work has left the queue to run.
func (q *queue) noteAdmitted(w Work, now time.Time) {
	q.admitted.add(1, now)
	q.timeout += (w.timeout() - q.timeout) / enoughSamples
}

// isOvertaken reports whether much of the admitted work has a far shorter timeout. Work with this one waits behind it even in a short queue.
func (q *queue) isOvertaken(timeout time.Duration) bool { return timeout > q.timeout*3/2 }

// ahead returns about how many entries begin before work with this deadline. Few do if its caller has made earlier calls with the same
// deadline. So a request that needs several calls is seldom refused halfway.
func (q *queue) ahead(deadline time.Time) int {
	if q.Len() == 0 || !deadline.Before(q.latest) {
		return q.Len()
	}
	first := q.entries[0].due
	return int(float64(q.Len()) * float64(max(deadline.Sub(first), 0)) / float64(max(q.latest.Sub(first), 1)))
}

// expectedWait returns the wait of work behind so many entries.
func (q *queue) expectedWait(ahead int, now time.Time) time.Duration {
	return time.Duration(float64(ahead) / max(q.admitted.perSecond(now), 1) * float64(time.Second))
}

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (q *queue) Len() int { return len(q.entries) }

func (q *queue) Less(i, j int) bool {
	a := q.entries[i]
	b := q.entries[j]
	if a.due.Equal(b.due) {
		return a.number < b.number
	}
	return a.due.Before(b.due)
}

func (q *queue) Swap(i, j int) {
	q.entries[i], q.entries[j] = q.entries[j], q.entries[i]
	q.entries[i].index = i
	q.entries[j].index = j
}

func (q *queue) Push(x any) {
	e := x.(*Entry)
	e.index = len(q.entries)
	if e.index == 0 || e.due.After(q.latest) {
		q.latest = e.due
	}
	q.entries = append(q.entries, e)
}

func (q *queue) Pop() any {
	last := len(q.entries) - 1
	e := q.entries[last]
	q.entries[last] = nil
	q.entries = q.entries[:last]
	if last == 0 && cap(q.entries) > firstLimit {
		q.entries = nil
	}
	return e
}
