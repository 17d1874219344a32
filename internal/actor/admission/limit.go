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
	// storeHops is about how often a request to the state store waits for a processor of this node.
	storeHops = 10
	// turnCost is about the processor time that the node itself needs for a turn with its commit.
	turnCost = 200 * time.Microsecond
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
	if w.least <= 1 {
		l.stuckSince = time.Time{}
	}
	since, shows := p.now.Sub(l.adjusted), max(p.longest(), l.called.mean, l.called.nodes)
	switch {
	case w.least > 1 && l.limit <= leastLimit:
		if !l.isQueries {
			l.relearn(p, w.bottleneck)
		}
		return
	case w.least > 1 && l.running <= l.limit && p.now.Sub(l.fallen) >= shows/2:
		l.fallen = p.now
		l.limit = max(int(float64(l.limit)*max(0.5, 0.85/w.least)), leastLimit)
	case w.most > 1 || since < shows:
		return
	case w.most > 0.5:
		l.limit += min(1+l.ended/16, l.waiting) // small limits rise by more of their size, so lanes and nodes get equal parts
	case w.most > 0.125:
		l.limit += min(max(l.ended, 1), l.waiting) // in step with the work that ends, because a wait shows late
	default:
		rise := l.ended + l.blocked(p.now)
		if rise == 0 && since < callPeriod {
			return
		}
		l.limit += min(max(rise, 1), l.limit, l.waiting)
	}
	l.limit, l.ended, l.adjusted = min(l.limit, maxLimit), 0, p.now
}

// blocked returns how many handlers seem to wait for something outside of the cluster. A handler that waits for another actor may do so,
// too. But it may also wait in a queue that only shows in the reply, so it counts only now and then.
func (l *Lane) blocked(now time.Time) int {
	handling := int(l.handling.Load())
	if now.Sub(l.countedCalls) >= callPeriod && now.Sub(l.fallen) >= 2*calmPeriod {
		l.countedCalls = now
		return handling
	}
	return max(0, handling-int(l.calling.Load()))
}

// relearn handles a wait that is too long although hardly any work of the lane runs. If that lasts, the store itself has become slower.
func (l *Lane) relearn(p *pressure, b Bottleneck) {
	switch {
	case l.stuckSince.IsZero():
		l.stuckSince = p.now
	case p.now.Sub(l.stuckSince) < max(calmPeriod, 2*p.longest()):
	case b == Commits:
		p.commits.backlog.Relearn()
		l.stuckSince = p.now
	case b == Loads:
		p.loads.backlog.Relearn()
		l.stuckSince = p.now
	}
}

// A wait is measured in multiples of the wait above which limits fall. They fall by its lower estimate, and rise by its higher one.
type wait struct {
	least, most float64
	// bottleneck has caused the largest part.
	bottleneck Bottleneck
	largest    float64
}

// add adds a part, because work waits for one thing after the other.
func (w *wait) add(b Bottleneck, least, most, target time.Duration) {
	l, m := float64(least)/float64(target), float64(most)/float64(target)
	if w.least, w.most = w.least+l, w.most+m; l+m > w.largest {
		w.bottleneck, w.largest = b, l+m
	}
}

// ownWait returns the waits that the lane causes.
func (l *Lane) ownWait(p *pressure) (w wait) {
	if l.isQueries {
		return l.queryWait(p)
	}
	switch target := p.processorTarget(); {
	case int(l.handling.Load()) > 4*p.demand: // its handlers wait for something else
	case l.running <= l.fewForProcessors(p):
		w.add(Processor, 0, min(p.processor, target/2), target)
	default:
		w.add(Processor, p.processor, p.processor, target)
	}
	if l.weight.perSecond(p.now) >= p.heaviest/2 {
		loaded := func(d time.Duration) time.Duration { return time.Duration(float64(d) * l.usual.loadsOrOne()) }
		b := Commits
		if loaded(p.loads.most) > p.commits.most {
			b = Loads
		}
		if p.processor >= p.processorTarget()/4 && max(p.commits.least, p.loads.least) < storeHops*p.processor {
			b = Processor
		}
		least, most := p.commits.least+loaded(p.loads.least), p.commits.most+loaded(p.loads.most)
		// Other nodes mostly wait for the same store. Their waits count less, so that they lower their own limits first.
		if nodes := loaded(l.called.nodes) * 3 / 4; nodes > least {
			if least, most = nodes, max(most, nodes); nodes == most {
				b = Nodes
			}
		}
		w.add(b, least, most, p.storeTarget())
	}
	if !l.called.isOneActor { // a lower limit would also stop the transactions that do not call this actor
		w.add(Actors, l.called.mean, l.called.mean, l.usual.calledTarget(l.called.mean))
	}
	return w
}

// queryWait is ownWait for the lane of queries. Their own time counts as a wait, because they wait for connections.
func (l *Lane) queryWait(p *pressure) (w wait) {
	w.add(Processor, p.processor, p.processor, p.processorTarget())
	w.add(Commits, p.commits.least, p.commits.most, p.storeTarget())
	w.add(Loads, p.loads.least, p.loads.most, p.storeTarget())
	if l.limit > 2*leastLimit {
		w.add(Queries, l.usual.total, l.usual.total, max(l.usual.timeout, shortTimeout)/4)
	}
	if p.lacksProcessors {
		w.add(Processor, 2, 2, 1)
	}
	return w
}

// fewForProcessors returns how much work of the lane cannot be the cause of a long wait for processors. The cause may be another
// lane, or other goroutines of the program. Then a lower limit would not help.
func (l *Lane) fewForProcessors(p *pressure) int {
	budget := p.processorTarget() / 2 * time.Duration(p.processors)
	return max(int(budget/(l.usual.handler+turnCost)), p.demand/2, 2*p.processors)
}

// forgetLimit moves a limit that was not reached for a while towards firstLimit, because the node may have changed. The caller holds l.mu.
func (l *Lane) forgetLimit(now time.Time) {
	if periods := now.Sub(l.adjusted) / calmPeriod; periods > 0 && l.waiting == 0 && now.Sub(l.lastWait) >= calmPeriod {
		l.limit = max(firstLimit, min(l.limit, 2*l.running), l.limit>>min(periods, 20))
		l.adjusted, l.ended, l.bottleneck, l.called = now, 0, "", calledWaits{}
	}
}
