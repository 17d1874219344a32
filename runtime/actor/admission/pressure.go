package admission

import (
	"runtime"
	"runtime/metrics"
	"time"

	"github.com/cajun-go/cajun/runtime/commit/delay"
)

// A Bottleneck is what running work waits for, so that new work has to wait, too.
type Bottleneck string

// The values appear in metrics, errors and the console.
const (
	Processor Bottleneck = "processor"
	Commits   Bottleneck = "commits"
	Loads     Bottleneck = "loads"
	Queries   Bottleneck = "queries"
	// Actors are the actors that transactions call, and Nodes the other nodes that have them.
	Actors Bottleneck = "actors"
	Nodes  Bottleneck = "nodes"
	// Mailbox is the actor of the refused call itself.
	Mailbox Bottleneck = "mailbox"
	// Fixed is the limit of Config.MaxRunning.
	Fixed Bottleneck = "max_running"
)

// Bottlenecks returns all values.
func Bottlenecks() []Bottleneck {
	return []Bottleneck{Processor, Commits, Loads, Queries, Actors, Nodes, Mailbox, Fixed}
}

// Explain returns a clause for errors and operators.
func (b Bottleneck) Explain() string {
	switch b {
	case Processor:
		return "work waits for a processor"
	case Commits:
		return "commits wait for the state store"
	case Loads:
		return "actors wait to be loaded from the state store"
	case Queries:
		return "queries wait for the state store"
	case Actors:
		return "transactions wait for the actors that they call"
	case Nodes:
		return "transactions call other nodes that are overloaded"
	case Mailbox:
		return "too many calls wait for one actor"
	case Fixed:
		return "as many calls run as WithMaxRunning allows"
	}
	return "the limit is still rising"
}

// Processors measures the demand for processors.
type Processors interface {
	// Demand returns how long a goroutine waits for a processor, and how many goroutines wait or run.
	Demand() (wait time.Duration, goroutines int)
	// Count returns the number of processors.
	Count() int
}

// scheduler implements Processors.
type scheduler struct{}

// Count implements Processors.
func (scheduler) Count() int { return runtime.GOMAXPROCS(0) }

// Demand implements Processors. It waits for a processor once.
func (scheduler) Demand() (time.Duration, int) {
	began := time.Now()
	runtime.Gosched()
	wait := time.Since(began)
	runnable := []metrics.Sample{{Name: "/sched/goroutines/runnable:goroutines"}}
	metrics.Read(runnable)
	return wait, int(runnable[0].Value.Uint64()) + runtime.GOMAXPROCS(0)
}

// pressure is one measurement of a node.
type pressure struct {
	now time.Time
	// processor is the wait for a processor, and demand the number of goroutines that want one of the processors.
	processor          time.Duration
	demand, processors int
	commits            requests
	loads              requests
	// shortest is the shortest usual timeout of the node's callers, and timeout is that within bounds. They decide which waits are too long.
	shortest, timeout time.Duration
	// heaviest is the weight per second of the lane that asks most of the state store.
	heaviest float64
	// allRunning is the running work of the node. allEnds and allRefusals count its calls per second.
	allRunning           int
	allEnds, allRefusals float64
	// hasProof is true if any lane has a proven overload. They all share the state store.
	hasProof bool
}

// requests describes one sort of requests to the state store.
type requests struct {
	// least and most are the lower and the higher estimate of the time that a request waits for others.
	least, most time.Duration
	// takes is the whole time of a request, and fastest that of one without others.
	takes, fastest time.Duration
	meter          *delay.Meter
}

// tell passes on what a lane has found. The requests of a careful lane may be few only because it delays them.
func (r *requests) tell(isCareful, relearns bool) {
	if r.meter == nil {
		return
	}
	if isCareful {
		r.meter.MarkBusy(2 * calmPeriod)
	}
	if relearns {
		r.meter.Relearn()
	}
}

// storeWait returns the requests of the partition with the shortest wait. A single slow database must not stop the work of the others.
func storeWait(partitions []*delay.Meter) (best requests) {
	for i, b := range partitions {
		d := b.Durations()
		if d.Latest > 0 {
			// Requests that begin together are twice as old as the mean in the end. A few stuck ones are no queue while others get through.
			d.Aged = min(d.Aged/2, 4*d.Latest)
		}
		least := min(max(d.Aged, d.Latest), d.Expected)
		most := max(d.Aged, d.Expected, d.Latest)
		r := requests{least: max(0, least-d.Fastest), most: max(0, most-d.Fastest), takes: max(least, d.Latest), fastest: d.Fastest,
			meter: b}
		if i == 0 || r.least < best.least {
			best = r
		}
	}
	return best
}

// The waits that count as too long follow from the timeout of the callers, within these bounds. Shorter waits would make commits
// small, and longer ones would delay leases and hand-overs.
const (
	shortTimeout = 200 * time.Millisecond
	longTimeout  = 2 * time.Second
)

// measure returns the present pressure.
func (g *Gate) measure() *pressure {
	p := &pressure{shortest: maxTimeout, processors: g.Processors.Count()}
	p.processor, p.demand = g.Processors.Demand()
	if earlier := g.pressure.Load(); earlier != nil { // a single wait depends on chance
		p.processor = (p.processor + earlier.processor) / 2
	}
	p.now = time.Now()
	p.commits = storeWait(g.Commits)
	p.loads = storeWait(g.Loads)
	g.mu.Lock()
	p.allRefusals = g.refusals.perSecond(p.now)
	g.mu.Unlock()
	for _, l := range g.all() {
		l.mu.Lock()
		p.allRunning += l.running
		p.allEnds += l.ends.perSecond(p.now)
		p.allRefusals += l.refusals.perSecond(p.now)
		if p.now.Sub(l.hasty.latest) < calmPeriod {
			p.shortest = min(p.shortest, max(l.hasty.timeout, shortTimeout))
		}
		if !l.isQueries {
			p.hasProof = p.hasProof || l.hasProof(p.now)
			p.heaviest = max(p.heaviest, l.weight.perSecond(p.now))
		}
		l.mu.Unlock()
	}
	p.timeout = min(p.shortest, longTimeout)
	return p
}

// longest returns the longest wait. A change of a limit needs about this time to show.
func (p *pressure) longest() time.Duration {
	return max(p.processor, p.commits.takes, p.loads.takes)
}

// processorTarget is the wait for a processor above which limits fall. Work waits for one several times.
func (p *pressure) processorTarget() time.Duration {
	return min(max(p.timeout/20, 20*time.Millisecond), 50*time.Millisecond)
}

// nodeWait returns the longest wait of the node as one for the state store.
func (p *pressure) nodeWait() time.Duration {
	return max(p.commits.least, p.loads.least, p.processorWait())
}

// processorWait returns the wait for a processor as one for the state store.
func (p *pressure) processorWait() time.Duration {
	return p.processor * (p.timeout / 4 / time.Millisecond) / (p.processorTarget() / time.Millisecond)
}

// storeTarget is the wait for other requests to the state store above which limits fall. A request may always have to wait for one
// other, which is long in a slow store. But that may only seem slow because of other nodes, so the whole time stays well below the timeout.
func (p *pressure) storeTarget() time.Duration {
	own := max(p.commits.fastest, p.loads.fastest)
	whole := min(max(p.timeout/4, own*9/4), p.shortest*7/10)
	return max(whole-own, own/20)
}
