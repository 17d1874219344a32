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
	// running is the work that ran at its admission.
	running float64
}

// throughput returns the work per second, by Little's law. Both averages describe the same work, so it does not matter how much of it
// ends at once, or whether the limit has just changed.
func (u *usual) throughput() float64 { return u.running / max(u.total, 1).Seconds() }

// loadsOrOne returns how many loads new work will wait for. It may need one even if the work before has not.
func (u *usual) loadsOrOne() float64 { return max(u.loads, 1) }

// enoughSamples is the length of the moving averages.
const enoughSamples = 32

func (u *usual) add(e *Entry, total time.Duration) {
	u.samples = min(u.samples+1, enoughSamples)
	n := time.Duration(u.samples)
	u.timeout = nextTimeout(u.timeout, min(e.timeout(), maxTimeout))
	u.loads += (float64(e.loads.Load()) - u.loads) / float64(n)
	u.running += (float64(e.running) - u.running) / float64(n)
	if u.samples == enoughSamples { // after an outage, the work that has waited for its end says nothing about the next
		total = min(total, 4*u.total+callPeriod)
	}
	u.total += (total - u.total) / n
	u.handler += (time.Duration(e.handled.Load()) - u.handler) / n
}

// nextTimeout returns a usual timeout after another call. It falls slowly, because calls that follow others have less time during an
// overload. Limits that followed that would only fall further.
func nextTimeout(usual, latest time.Duration) time.Duration {
	switch {
	case usual == 0:
		return latest
	case latest > usual:
		return usual + (latest-usual)/4
	}
	return usual - (usual-latest)/128
}

// hastyCalls describes the calls with a short timeout. All work of the node has to leave room for them, however few they are.
type hastyCalls struct {
	timeout time.Duration
	latest  time.Time
}

func (h *hastyCalls) add(timeout time.Duration, now time.Time) {
	if now.Sub(h.latest) >= calmPeriod {
		h.timeout = 0
	}
	h.timeout = nextTimeout(h.timeout, max(timeout, 1))
	h.latest = now
}

// partLeft returns the part of the callers' time that is left for waits, if the handlers are slow by themselves.
func (u *usual) partLeft(areSlow bool) float64 {
	if !areSlow || u.timeout == 0 {
		return 1
	}
	return max(1-float64(u.handler)/float64(u.timeout), 0.25)
}

// calledTarget returns the wait of transactions for other actors above which limits fall. Slow actors need longer queues to stay busy.
func (u *usual) calledTarget(present time.Duration) time.Duration {
	timeout := max(u.timeout, shortTimeout)
	return min(max(timeout/8, 4*(u.total-present)), timeout/4)
}

// calledWaits describes how long the transactions of a lane have waited for the actors that they call.
type calledWaits struct {
	// mean is the wait of one transaction. isOneActor is true if one actor has caused three quarters of it. nodes is the longest
	// wait that other nodes have reported lately, and nodesNow that since update.
	mean, nodes, nodesNow time.Duration
	isOneActor            bool
	updated               time.Time

	// count and sum are those of the transactions that have ended since update.
	count int
	sum   time.Duration
	// suspect is the only actor that can have caused most of sum, and lead is about its part minus that of all others. See Boyer
	// and Moore, "MJRTY: A Fast Majority Vote Algorithm" (1981).
	suspect uint64
	lead    time.Duration
}

// transactionWaits has the waits of one transaction: their sum, and the longest one with its actor.
type transactionWaits struct {
	sum, longest time.Duration
	actor        uint64
}

// add notes the end of a transaction. All its waits count for the actor with the longest one.
func (w *calledWaits) add(t transactionWaits) {
	w.count++
	w.sum += t.sum
	if t.actor == w.suspect {
		w.lead += t.sum
		return
	}

	w.lead -= t.sum
	if w.lead < 0 {
		w.suspect = t.actor
		w.lead = -w.lead
	}
}

// update takes the transactions that have ended since its last call, unless they are too few to say anything. Old results fade.
func (w *calledWaits) update(now time.Time) {
	if now.Sub(w.updated) < max(w.mean/2, min(w.nodes/4, callPeriod), longestStep) {
		return
	}
	w.nodes = max(w.nodesNow, w.nodes/2)
	w.nodesNow = 0
	if w.count < leastLimit {
		w.mean = w.mean * 7 / 8
		w.updated = now
		return
	}
	n := time.Duration(w.count)
	*w = calledWaits{updated: now, mean: w.sum / n, nodes: w.nodes, isOneActor: w.lead > w.sum/2}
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
		r.earlierBegan = now
		r.presentBegan = now
	case age >= ratePeriod:
		*r = rate{earlier: r.present, earlierBegan: r.presentBegan, presentBegan: now}
	}
}

func (r *rate) perSecond(now time.Time) float64 {
	r.advance(now)
	return (r.earlier + r.present) / max(now.Sub(r.earlierBegan), ratePeriod/8).Seconds()
}
