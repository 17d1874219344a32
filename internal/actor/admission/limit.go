package admission

import "time"

// This file sets the limit of a lane.

const (
	// firstLimit is the limit of a lane in which no work has waited lately.
	firstLimit = 32
	// leastLimit and maxLimit bound the limit.
	leastLimit = 4
	maxLimit   = 1 << 20
	// calmPeriod is the time without waiting work after which a lane forgets half of a limit that it does not use.
	calmPeriod = time.Second
	// callPeriod is the time in which the limit can double for handlers that wait for other actors.
	callPeriod = 50 * time.Millisecond
)

// adjust changes the limit, unless the latest change cannot have shown yet. The caller holds l.mu.
func (l *Lane) adjust(p *pressure) {
	if l.waiting == 0 {
		return
	}
	l.called.update(p.now)
	w := l.ownWait(p)
	if w.most > 0.25 {
		l.bottleneck = w.bottleneck
	}
	for _, r := range []requests{p.commits, p.loads} {
		if r.meter != nil && l.isCareful(p.now) {
			r.meter.Hold(2 * calmPeriod)
		}
	}
	switch shows := l.timeToShow(p); {
	case w.least > 1 && l.running <= l.limit && p.now.Sub(l.fallen) >= shows/2:
		if !l.relearn(p, w.bottleneck) {
			l.limit = max(l.limit-l.fall(w), leastLimit)
		}
		l.fallen = p.now
	case w.most <= 1 && p.now.Sub(l.adjusted) >= shows:
		rise := l.rise(w, p.now)
		if rise == 0 {
			return
		}
		l.limit, l.descent = min(l.limit+rise, maxLimit), descent{}
	default:
		return
	}
	l.ended, l.adjusted = 0, p.now
}

// isCareful reports whether the lane has found a bottleneck that may still be there.
func (l *Lane) isCareful(now time.Time) bool {
	return now.Sub(l.fallen) < max(2*calmPeriod, 4*l.usual.total) || !l.fallen.IsZero() && l.isFull(now)
}

// timeToShow returns how long a change of the limit needs to show in the waits.
func (l *Lane) timeToShow(p *pressure) time.Duration {
	shows := max(p.longest(), l.called.mean, l.called.nodes)
	switch {
	case l.isCareful(p.now): // also a handler that waits for something else comes to the bottleneck in the end
		delay := l.usual.handler * time.Duration(l.outside()) / time.Duration(max(l.running, 1))
		return max(shows, l.usual.total-delay) + 2*delay
	case l.called.nodes > 0: // other nodes report their waits late
		return max(shows, l.usual.total-l.usual.handler)
	}
	return shows
}

// fall returns by how much the limit falls after a wait that is too long. Handlers that wait for something else are in no queue.
func (l *Lane) fall(w wait) int {
	queued := l.running
	if w.bottleneck != Processor {
		queued = max(0, l.running-l.outside())
	}
	return 1 + int(float64(queued)*min(0.5, 1-0.85/w.least))
}

// rise returns by how much the limit rises after a wait that is not too long. It mostly rises in step with the work that has ended,
// because a wait shows late.
func (l *Lane) rise(w wait, now time.Time) int {
	wanted, outside, isCareful := l.waiting, l.outside(), l.isCareful(now)
	if l.isFull(now) {
		wanted = max(wanted, l.limit/2) // refusals keep the queue short
	}
	ended := min(l.ended, max(0, l.running-outside)+outside/8)
	switch {
	case w.most > 0.5:
		return min(1+ended/16, wanted) // small limits rise by more of their size, so lanes and nodes get equal parts
	case w.most > 0.25 && isCareful:
		return min(1+ended/3, wanted)
	case w.most > 0.125 || isCareful:
		return min(1+ended, wanted)
	}
	rise := l.ended + l.blocked(now)
	if now.Sub(l.adjusted) >= callPeriod {
		rise = max(rise, 1)
	}
	return min(rise, l.limit, wanted)
}

// outside returns how many handlers run, or wait for something that is no call of their transaction.
func (l *Lane) outside() int { return max(0, int(l.handling.Load()-l.calling.Load())) }

// blocked returns how many handlers seem to wait for something outside of the cluster. A handler that waits for another actor may do so,
// too. But it may also wait in a queue that only shows in the reply, so it counts only now and then.
func (l *Lane) blocked(now time.Time) int {
	if now.Sub(l.countedCalls) < callPeriod {
		return l.outside()
	}
	l.countedCalls = now
	return int(l.handling.Load())
}

// descent describes the falls of a limit since the wait for the state store has become too long.
type descent struct {
	// first is the limit before them. limit and takes are the limit and the time of a request, at the time since.
	first, limit int
	takes        time.Duration
	since        time.Time
}

// relearn takes the falls of the limit back if they have not made the state store faster. Then its requests wait in no queue of this
// node, and the store itself has become slower.
func (l *Lane) relearn(p *pressure, b Bottleneck) bool {
	r, d := p.commits, &l.descent
	if b == Loads {
		r = p.loads
	}
	switch {
	case l.isQueries || b != Commits && b != Loads || r.meter == nil:
	case d.since.IsZero() || r.takes > d.takes*5/4 || r.takes < d.takes*7/8:
		*d = descent{first: max(d.first, l.limit), limit: l.limit, takes: r.takes, since: p.now}
	case r.latest > 0 && p.now.Sub(d.since) >= 2*r.takes && l.limit <= max(d.limit/2, leastLimit):
		r.meter.Relearn()
		l.limit, l.descent = d.first, descent{}
		return true
	}
	return false
}

// forgetLimit moves a limit that was not reached for a while towards firstLimit, because the node may have changed. The caller holds l.mu.
func (l *Lane) forgetLimit(now time.Time) {
	if periods := now.Sub(l.adjusted) / calmPeriod; periods > 0 && l.waiting == 0 && now.Sub(l.lastWait) >= calmPeriod {
		l.limit = max(firstLimit, min(l.limit, 2*l.running), l.limit>>min(periods, 20))
		l.adjusted, l.fallen, l.ended, l.bottleneck, l.called = now, time.Time{}, 0, "", calledWaits{}
	}
}
