package admission

import "time"

// This file finds the waits that a lane causes.

const (
	// storeHops is about how often a request to the state store waits for a processor of this node. It does so at least
	// leastStoreHops times.
	storeHops, leastStoreHops = 10, 4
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
	l := float64(least) / float64(target)
	m := float64(most) / float64(target)
	w.least = w.least + l
	w.most = w.most + m
	if l+m > w.largest {
		w.bottleneck = b
		w.largest = l + m
	}
}

// ownWait returns the waits that the lane causes.
func (x *sample) ownWait(limit int) (w wait) {
	behindRefusals := x.waitBehindRefusals()
	if x.isQueries {
		return x.queryWait(limit, behindRefusals)
	}
	if behindRefusals == 0 && !x.needsNoProcessors() && x.running > x.fewForProcessors() {
		w.add(Processor, x.processor, x.processor, x.processorTarget())
	}
	var store wait
	if x.weight >= x.heaviest/2 {
		b, least, most := x.storeWait()
		least, most = inStore(least, behindRefusals), inStore(most, behindRefusals)
		target := time.Duration(float64(max(x.storeTarget(), x.urgentTarget())) * x.usual.partLeft(x.outside > x.running/4))
		target = x.shortened(target)
		store.add(b, least, most, target)
		w.add(b, least, most, target)
	}
	// A lower limit would also stop the transactions that do not call a busy actor. But if that one waits for the store, they all do.
	switch target := x.usual.calledTarget(x.called.mean); {
	case !x.called.isOneActor:
		w.add(Actors, x.called.mean, x.called.mean, target)
	case store.least > 0.25:
		w.add(store.bottleneck, x.called.mean, x.called.mean, target)
	}
	return w
}

// waitBehindRefusals returns the wait for a processor if refused calls cause it, and otherwise 0. A refused request to a gateway costs
// almost as much as a cheap turn. A lower limit would only make more of them, so this wait does not count, also as a part of others.
func (x *sample) waitBehindRefusals() time.Duration {
	computes := x.usual.handler
	if x.called.mean > 0 { // the handler has waited for an actor, and then for a processor
		computes = max(0, computes-x.called.mean-x.processor)
	}
	// A turn may also compute outside of its handler, such as for a large state. Goroutines then keep their processors longer.
	kept := x.processor * time.Duration(x.processors) / time.Duration(max(x.demand, 1))
	used := x.ends * max(computes+turnCost, leastStoreHops*kept).Seconds()
	// Both estimates can be too low. So a wait that is much too long counts, unless most goroutines cannot be running work.
	isSuspect := x.processor >= 4*x.processorTarget() && x.demand <= 2*x.allRunning
	if x.allRefusals <= 2*x.allEnds || used > float64(x.processors)/2 || isSuspect {
		return 0
	}
	return x.processor
}

// inStore returns the wait of a request to the state store without its waits behind refusals.
func inStore(wait, behindRefusals time.Duration) time.Duration {
	return max(0, wait-leastStoreHops*behindRefusals)
}

// urgentTarget returns the wait that the lane accepts at the state store for callers with much time, or 0. It rises with their wait.
// So of the nodes that share a store, the one whose callers have waited longest gets the larger part.
func (x *sample) urgentTarget() time.Duration {
	if x.shortest < maxTimeout {
		return 0
	}
	return time.Duration(float64(longTimeout) * x.urgency)
}

// storeWait returns both estimates of how long the lane's work waits for other requests to the state store, and the reason.
func (x *sample) storeWait() (b Bottleneck, least, most time.Duration) {
	loaded := func(d time.Duration) time.Duration { return time.Duration(float64(d) * x.usual.loadsOrOne()) }
	least, most = x.commits.least+loaded(x.loads.least), x.commits.most+loaded(x.loads.most)
	// Transactions with a common actor also wait for the commit before theirs, where the store does not see them.
	least = max(least, min(x.usual.total-x.usual.handler-x.commits.fastest-x.loads.fastest, 2*x.commits.least))
	// Other nodes mostly wait for the same store.
	nodes := loaded(x.called.nodes)
	b = Commits
	switch {
	case nodes > most:
		b = Nodes
	case x.processor >= x.processorTarget()/4 && max(x.commits.least, x.loads.least) < storeHops*x.processor:
		b = Processor
	case loaded(x.loads.most) > x.commits.most:
		b = Loads
	}
	return b, max(least, nodes), max(least, most, nodes)
}

// queryWait is ownWait for the lane of queries. Their own time counts as a wait, because they wait for connections.
func (x *sample) queryWait(limit int, behindRefusals time.Duration) (w wait) {
	add := func(b Bottleneck, least, most, target time.Duration) {
		w.add(b, inStore(least, behindRefusals), inStore(most, behindRefusals), target)
	}
	add(Processor, x.processor, x.processor, x.processorTarget())
	add(Commits, x.commits.least, x.commits.most, x.shortened(x.storeTarget()))
	add(Loads, x.loads.least, x.loads.most, x.shortened(x.storeTarget()))
	if limit > 2*leastLimit {
		add(Queries, x.usual.total, x.usual.total, max(x.usual.timeout, shortTimeout)/4)
	}
	return w
}

// needsNoProcessors reports whether more handlers of the lane run than can want a processor. So they wait for something else. They may
// still compute, so that does not count if the wait for processors is much too long.
func (x *sample) needsNoProcessors() bool {
	return (x.outside > x.demand || x.handling > 4*x.demand) && x.processor < 4*x.processorTarget()
}

// fewForProcessors returns how much work of the lane cannot be the cause of a long wait for processors. The cause may be another
// lane, or other goroutines of the program. Then a lower limit would not help.
func (x *sample) fewForProcessors() int {
	budget := x.processorTarget() / 2 * time.Duration(x.processors)
	return max(int(budget/(x.usual.handler+turnCost)), x.demand/2)
}
