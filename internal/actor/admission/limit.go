package admission

import (
	"runtime"
	"time"
)

// This file sets the limit of a lane.

const (
	// firstLimit is the limit of a lane in which no work has waited lately.
	firstLimit = 64
	// maxLimit bounds the work that runs in one lane.
	maxLimit = 1 << 20
	// calmPeriod is the time without waiting work after which a lane forgets half of a limit that it does not use.
	calmPeriod = time.Second
	// turnCost is about the processor time that the node itself needs for a turn with its commit.
	turnCost = 200 * time.Microsecond
)

// adjust changes the limit, unless the latest change cannot have shown yet. The caller holds l.mu.
func (l *Lane) adjust(p *pressure) {
	if l.waiting == 0 || p.now.Sub(l.adjusted) < max(p.longest(), l.called.mean, l.called.nodes) {
		return
	}
	l.called.update()
	ratio, bottleneck := l.worstWait(p)
	least, ended := leastLimit(), l.ended
	switch {
	case ratio > 1 && l.limit <= least && bottleneck == Commits:
		p.commits.backlog.Relearn() // hardly any work runs, so the store itself has become slower
	case ratio > 1 && l.limit <= least && bottleneck == Loads:
		p.loads.backlog.Relearn()
	case ratio > 1:
		l.limit = int(float64(min(l.limit, l.running)) * max(0.5, min(0.85, 1/ratio)))
	case ratio > 0.5:
		l.limit += (ended + 7) / 8
	case ratio > 0.125:
		l.limit += max(ended, 1) // in step with the work that ends, because a wait shows late
	default:
		l.limit *= 2
	}
	if ratio > 0.5 {
		l.bottleneck = bottleneck
	}
	l.limit, l.ended, l.adjusted = min(max(l.limit, least), maxLimit), 0, p.now
}

// worstWait returns the longest wait that the lane causes, as a multiple of the wait above which limits fall.
func (l *Lane) worstWait(p *pressure) (ratio float64, bottleneck Bottleneck) {
	note := func(r float64, b Bottleneck) {
		if r > ratio {
			ratio, bottleneck = r, b
		}
	}
	processor := float64(p.processor) / float64(p.processorTarget())
	switch {
	case int(l.handling.Load()) > 4*p.demand: // its handlers wait for something else
	case l.running <= l.fewForProcessors(p):
		note(min(processor, 1), Processor)
	default:
		note(processor, Processor)
	}
	if l.weight.perSecond(p.now) >= p.heaviest/2 {
		note(p.ratio(p.commits), Commits)
		note(p.ratio(p.loads), Loads)
		note(float64(l.called.nodes)/float64(p.timeout/3), Nodes) // later than these nodes lower their own limits
	}
	if !l.called.isOneActor { // a lower limit would also stop the transactions that do not call this actor
		note(float64(l.called.mean)/float64(l.usual.calledTarget(l.called.mean)), Actors)
	}
	return ratio, bottleneck
}

// fewForProcessors returns how much work of the lane cannot be the cause of a long wait for processors. The cause may be another
// lane, or other goroutines of the program. Then a lower limit would not help.
func (l *Lane) fewForProcessors(p *pressure) int {
	budget := p.processorTarget() / 2 * time.Duration(runtime.GOMAXPROCS(0))
	return max(int(budget/(l.usual.handler+turnCost)), p.demand/2)
}

// forgetLimit moves a limit that was not reached for a while towards firstLimit, because the node may have changed. The caller holds l.mu.
func (l *Lane) forgetLimit(now time.Time) {
	if periods := now.Sub(l.adjusted) / calmPeriod; periods > 0 && l.waiting == 0 {
		l.limit = max(firstLimit, min(l.limit, 2*l.running), l.limit>>min(periods, 20))
		l.adjusted, l.ended, l.bottleneck, l.called = now, 0, "", calledWaits{}
	}
}
