package admission

import "time"

// This file finds the waits that a lane causes.

const (
	// storeHops is about how often a request to the state store waits for a processor of this node.
	storeHops = 10
	// turnCost is about the processor time that the node itself needs for a turn with its commit.
	turnCost = 200 * time.Microsecond
)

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
	case l.needsNoProcessors(p):
	case l.running <= l.fewForProcessors(p):
		w.add(Processor, 0, min(p.processor, target/2), target)
	default:
		w.add(Processor, p.processor, p.processor, target)
	}
	var store wait
	if l.weight.perSecond(p.now) >= p.heaviest/2 {
		b, least, most := l.storeWait(p)
		target := time.Duration(float64(max(p.storeTarget(), l.urgentTarget(p))) * l.usual.partLeft(l.outside() > l.running/4))
		store.add(b, least, most, target)
		w.add(b, least, most, target)
	}
	// A lower limit would also stop the transactions that do not call a busy actor. But if that one waits for the store, they all do.
	switch target := l.usual.calledTarget(l.called.mean); {
	case !l.called.isOneActor:
		w.add(Actors, l.called.mean, l.called.mean, target)
	case store.least > 0.25:
		w.add(store.bottleneck, l.called.mean, l.called.mean, target)
	}
	return w
}

// urgentTarget returns the wait that the lane accepts at the state store for callers with much time, or 0. It rises with their wait.
// So of the nodes that share a store, the one whose callers have waited longest gets the larger part.
func (l *Lane) urgentTarget(p *pressure) time.Duration {
	q := &l.queues[patient]
	if q.Len() == 0 || p.shortest < maxTimeout {
		return 0
	}
	next := q.entries[0]
	return time.Duration(float64(longTimeout) * min(1, float64(p.now.Sub(next.Arrived))/float64(next.timeout())))
}

// storeWait returns both estimates of how long the lane's work waits for other requests to the state store, and the reason.
func (l *Lane) storeWait(p *pressure) (b Bottleneck, least, most time.Duration) {
	loaded := func(d time.Duration) time.Duration { return time.Duration(float64(d) * l.usual.loadsOrOne()) }
	least, most = p.commits.least+loaded(p.loads.least), p.commits.most+loaded(p.loads.most)
	// Transactions with a common actor also wait for the commit before theirs, where the store does not see them.
	least = max(least, min(l.usual.total-l.usual.handler-p.commits.fastest-p.loads.fastest, 2*p.commits.least))
	// Other nodes mostly wait for the same store. Their waits count less, so that they lower their own limits first.
	nodes := loaded(l.called.nodes) * 3 / 4
	switch b = Commits; {
	case nodes > most:
		b = Nodes
	case p.processor >= p.processorTarget()/4 && max(p.commits.least, p.loads.least) < storeHops*p.processor:
		b = Processor
	case loaded(p.loads.most) > p.commits.most:
		b = Loads
	}
	return b, max(least, nodes), max(least, most, nodes)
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

// needsNoProcessors reports whether more handlers of the lane run than can want a processor. So they wait for something else. They may
// still compute, so that does not count if the wait for processors is much too long.
func (l *Lane) needsNoProcessors(p *pressure) bool {
	return (l.outside() > p.demand || int(l.handling.Load()) > 4*p.demand) && p.processor < 4*p.processorTarget()
}

// fewForProcessors returns how much work of the lane cannot be the cause of a long wait for processors. The cause may be another
// lane, or other goroutines of the program. Then a lower limit would not help.
func (l *Lane) fewForProcessors(p *pressure) int {
	budget := p.processorTarget() / 2 * time.Duration(p.processors)
	return max(int(budget/(l.usual.handler+turnCost)), p.demand/2, 2*p.processors)
}
