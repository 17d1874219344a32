package admission

import (
	"math"
	"time"
)

// This file keeps the queue inside the state store short while a lane of the node has a proven overload.

const (
	// shortRequest is the whole time of a request that a lane aims at, unless the store is slow. The nodes measure the store's own time
	// differently, and one with a longer target would displace the others. So this one does not depend on that time.
	shortRequest = 60 * time.Millisecond
	// keptRate is the part of its throughput that a lane keeps in any case, while it lowers its limit for that time.
	keptRate = 0.7
	// That throughput grows by slowGrowth per second while it prevents a lower limit. It grows by fastGrowth if the wait is far too long,
	// and has not fallen for effectTime. Other nodes of the store need this time to lower their limits, too.
	slowGrowth, fastGrowth = 0.02, 0.4
	effectTime             = OverloadPeriod * 3 / 4
	// followTime is about the time in which it follows the real throughput otherwise.
	followTime = 2 * time.Second
)

// shortening is what a lane remembers of the falls for the shortened target. It is zero before the first one.
type shortening struct {
	// rate is the throughput per second that the lane keeps. It was set at the time updated. It does not come from sample.ends,
	// which is far off while commits are long. With too high a rate, the limit would hardly fall.
	rate    float64
	updated time.Time
	// wait is the wait at the time improved, when it had fallen last or was not far too long.
	wait     float64
	improved time.Time
}

// shortened returns the target for the state store that replaces the usual one. A few requests are enough to keep the store busy.
func (x *sample) shortened(usual time.Duration) time.Duration {
	if !x.shortens {
		return usual
	}
	own := max(x.commits.fastest, x.loads.fastest)
	whole := max(shortRequest, own*9/4)
	return min(usual, whole-own+2*storeHops*x.processor)
}

// hasSlowHandlers reports whether the handlers wait for something else. They come to the store irregularly, and need a longer queue there.
func (x *sample) hasSlowHandlers() bool {
	return x.outside > x.running/4 && x.usual.handler > x.usual.total/4
}

// shortWait returns the wait of the lane by the shortened target. It is zero if that target does not count.
func (s state) shortWait(x *sample) (state, wait) {
	if x.hasSlowHandlers() { // their limit would rise too slowly
		s.limit = max(s.limit, s.shortening.usualLimit(x))
	}
	if x.hasSlowHandlers() || !x.hasProof {
		s.shortening = shortening{}
		return s, wait{}
	}

	short := *x
	short.shortens = true
	return s, short.ownWait(s.limit)
}

// shorten lowers the limit for the shortened target, but keeps most of the throughput. If the wait stays too long, the store has become
// slower, or other nodes fill it. The lane then takes its throughput back, and more, until the usual target is reached. That happens on
// all nodes of the store at once, so they begin their next try together.
func (s state) shorten(x *sample, w wait) state {
	h := &s.shortening
	if h.updated.IsZero() {
		*h = shortening{rate: keptRate * x.usual.throughput(), updated: x.now, wait: w.least, improved: x.now}
	}
	if w.least < max(h.wait*7/8, 2) {
		h.wait = w.least
		h.improved = x.now
	}

	lowered := s.limit - x.fall(w)
	needed := max(int(math.Round(h.rate*x.usual.total.Seconds())), leastLimit) // by Little's law
	if lowered >= needed {
		h.follow(x)
		s.limit = lowered
		return s
	}

	growth := slowGrowth
	if x.now.Sub(h.improved) >= effectTime {
		growth = fastGrowth
	}
	h.rate *= 1 + growth*h.advance(x.now).Seconds()
	s.limit = min(needed, s.limit+1+s.limit/8)
	return s
}

// usualLimit returns the limit at which the lane would have all its throughput, and wait for the usual target. It is 0 before the first fall.
func (h *shortening) usualLimit(x *sample) int {
	request := x.storeTarget() + x.commits.fastest
	return int(h.rate / keptRate * request.Seconds())
}

// follow moves the throughput that is kept towards its part of the real one.
func (h *shortening) follow(x *sample) {
	if !h.updated.IsZero() {
		h.rate += (keptRate*x.usual.throughput() - h.rate) * h.advance(x.now).Seconds() / followTime.Seconds()
	}
}

// advance returns the time since the latest update, but at most followTime.
func (h *shortening) advance(now time.Time) time.Duration {
	passed := min(now.Sub(h.updated), followTime)
	h.updated = now
	return passed
}
