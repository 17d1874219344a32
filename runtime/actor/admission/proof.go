package admission

import "time"

// This file decides when an overload is proven. A long queue lets a burst succeed. But while more work arrives than the node can do,
// it only delays each call, so the lane keeps it short then.

const (
	// proofTime is how long calls must be refused until an overload is proven. The refusals of one burst end sooner.
	proofTime = OverloadPeriod / 2
	// proofPeriod is how long a proof lasts. Refusals for a short queue do not extend it, because they also hit callers who only keep
	// the node busy, and each wait for their reply. These would be refused for ever.
	proofPeriod = 10 * time.Second
	// returnTime is about when refused callers have come back. Over HTTP, they are told to wait for at least a second.
	returnTime = 1500 * time.Millisecond
	// shortWait is a wait that is short in any case.
	shortWait = 10 * time.Millisecond
)

// overload is what the refusals of one queue have shown.
//
// After a proof, a probe lets the queue grow. Callers who wait for their replies only fill it up to their number. If it goes on
// growing, the overload is proven again, long before the calls run out of time.
type overload struct {
	// lastRefusal is the time of the latest refusal, and firstRefusal that of the first one of those that have followed each other closely.
	lastRefusal, firstRefusal time.Time
	// proofEnd is the end of the proof and the begin of its probe. It is zero without a proof.
	proofEnd time.Time
	// returned is the work that waited or ran at returnTime after proofEnd, or 0 before that time.
	returned int
}

// isFull reports whether work of this queue was refused lately. Other sorts of work may still have time.
func (o *overload) isFull(now time.Time) bool { return now.Sub(o.lastRefusal) < OverloadPeriod }

// isProven reports whether more work arrives than the node can do.
func (o *overload) isProven(now time.Time) bool { return now.Before(o.proofEnd) && o.isFull(now) }

// isProbing reports whether a proof has lasted until its end, and the queue may grow to show whether the overload is over.
func (o *overload) isProbing(now time.Time) bool {
	hasLasted := !o.proofEnd.IsZero() && o.isFull(o.proofEnd)
	return hasLasted && !now.Before(o.proofEnd) && now.Sub(o.proofEnd) < proofPeriod
}

// noteLongWait notes that work was refused for a wait that is a large part of its timeout.
func (o *overload) noteLongWait(now time.Time) {
	if o.isProven(now) || o.isProbing(now) {
		o.prove(now)
		return
	}

	o.proofEnd = time.Time{}
	if now.Sub(o.lastRefusal) >= proofTime {
		o.firstRefusal = now
	}
	o.lastRefusal = now
	if now.Sub(o.firstRefusal) >= proofTime {
		o.prove(now)
	}
}

func (o *overload) prove(now time.Time) {
	o.lastRefusal = now
	o.proofEnd = now.Add(proofPeriod)
	o.returned = 0
}

// probe takes the work that waits in the queue, and the work that runs. It reports whether that proves the overload again.
func (o *overload) probe(waiting, running int, now time.Time) bool {
	if !o.isProbing(now) || now.Sub(o.proofEnd) < returnTime {
		return false
	}

	switch work := waiting + running; {
	case waiting == 0:
		o.proofEnd = time.Time{}
	case o.returned == 0:
		o.returned = work
	case work > o.returned*5/4+leastLimit:
		o.prove(now)
		return true
	}
	return false
}
