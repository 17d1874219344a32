package admission

import "time"

// This file has the statistics of a lane.

// usual has moving averages of the work that has ended.
type usual struct {
	// samples counts that work, up to enoughSamples.
	samples int
	// timeout is the time of callers, total the time from the admission to the end, and handler the time of the handler.
	timeout, total, handler time.Duration
	// loads is the number of actors that were loaded for the work, one after the other.
	loads float64
}

// loadsOrOne returns how many loads new work will wait for. It may need one even if the work before has not.
func (u *usual) loadsOrOne() float64 { return max(u.loads, 1) }

// enoughSamples is the length of the moving averages.
const enoughSamples = 32

func (u *usual) add(e *Entry, total time.Duration) {
	u.samples = min(u.samples+1, enoughSamples)
	n := time.Duration(u.samples)
	// Calls that follow others have less time during an overload. Limits that followed that would only fall further.
	if change := min(e.timeout(), maxTimeout) - u.timeout; change > 0 {
		u.timeout += change / min(n, 4)
	} else {
		u.timeout += change / (8 * n)
	}
	u.loads += (float64(e.loads.Load()) - u.loads) / float64(n)
	u.total += (total - u.total) / n
	u.handler += (time.Duration(e.handled.Load()) - u.handler) / n
}

// calledTarget returns the wait of transactions for other actors above which limits fall. Slow actors need longer queues to stay busy.
func (u *usual) calledTarget(present time.Duration) time.Duration {
	timeout := max(u.timeout, shortTimeout)
	return min(max(timeout/8, 4*(u.total-present)), timeout/4)
}

// calledWaits describes how long the transactions of a lane have waited for the actors that they call.
type calledWaits struct {
	// mean is the wait of one transaction. isOneActor is true if one actor has caused three quarters of it. nodes is the mean of the
	// waits that other nodes have reported.
	mean, nodes time.Duration
	isOneActor  bool
	updated     time.Time

	// count and the sums are those of the transactions that have ended since update.
	count         int
	sum, nodesSum time.Duration
	// suspect is the only actor that can have caused most of sum, and lead is about its part minus that of all others. See Boyer
	// and Moore, "MJRTY: A Fast Majority Vote Algorithm" (1981).
	suspect uint64
	lead    time.Duration
}

// transactionWaits has the waits of one transaction: their sum, the longest one with its actor, and the longest that a node has reported.
type transactionWaits struct {
	sum, longest, node time.Duration
	actor              uint64
}

// add notes the end of a transaction. All its waits count for the actor with the longest one.
func (w *calledWaits) add(t transactionWaits) {
	w.count, w.sum, w.nodesSum = w.count+1, w.sum+t.sum, w.nodesSum+t.node
	if t.actor == w.suspect {
		w.lead += t.sum
	} else if w.lead -= t.sum; w.lead < 0 {
		w.suspect, w.lead = t.actor, -w.lead
	}
}

// update takes the transactions that have ended since its last call, unless they are too few to say anything. Old results fade.
func (w *calledWaits) update(now time.Time) {
	if now.Sub(w.updated) < max(w.mean/2, w.nodes/2, longestStep) {
		return
	}
	if w.count < leastLimit {
		w.mean, w.nodes, w.updated = w.mean*7/8, w.nodes*7/8, now
		return
	}
	n := time.Duration(w.count)
	*w = calledWaits{updated: now, mean: w.sum / n, nodes: w.nodesSum / n, isOneActor: w.lead > w.sum/2}
}

// ratePeriod is about half the time over which a rate is measured.
const ratePeriod = 250 * time.Millisecond

// A rate measures an amount per second, in the present period and the one before.
type rate struct {
	// earlier and present are the amounts since the two times.
	earlier, present           float64
	earlierBegan, presentBegan time.Time
}

func (r *rate) add(amount float64, now time.Time) {
	r.advance(now)
	r.present += amount
}

func (r *rate) advance(now time.Time) {
	switch age := now.Sub(r.presentBegan); {
	case r.presentBegan.IsZero():
		r.earlierBegan, r.presentBegan = now, now
	case age >= ratePeriod:
		*r = rate{earlier: r.present, earlierBegan: r.presentBegan, presentBegan: now}
	}
}

func (r *rate) perSecond(now time.Time) float64 {
	r.advance(now)
	return (r.earlier + r.present) / max(now.Sub(r.earlierBegan), ratePeriod/8).Seconds()
}
