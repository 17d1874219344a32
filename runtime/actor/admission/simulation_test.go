package admission

import (
	"container/heap"
	"context"
	"math/rand/v2"
	"time"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/delay"
)

// This file simulates nodes around real gates, lanes and meters. One goroutine runs all events, so a seed always gives the same result.

const (
	us, ms, second = time.Microsecond, time.Millisecond, time.Second
	// clockStep is the most by which the fake clock is behind the events. Each move of it is expensive.
	clockStep = 500 * us
	// timeSlice is how long a goroutine keeps its processor while others wait.
	timeSlice = 10 * ms
)

// A simulation has nodes with the same number of cores, and one state store. Its times count from its start.
type simulation struct {
	cores int
	// scale multiplies loads and capacities that do not follow from the cores.
	scale  float64
	random *rand.Rand
	now    time.Duration
	events events
	nodes  []*node
	store  store
	flows  []*flow
	// processorWait and commitTime are the longest ones after the first second. The renewal of a lease would wait as long.
	processorWait, commitTime time.Duration
}

type event struct {
	at  time.Duration
	run func()
}

// events implements heap.Interface. It is changed in place, because Push and Pop would allocate.
type events []event

func (e *events) Len() int           { return len(*e) }
func (e *events) Less(i, j int) bool { return (*e)[i].at < (*e)[j].at }
func (e *events) Swap(i, j int)      { (*e)[i], (*e)[j] = (*e)[j], (*e)[i] }
func (e *events) Push(any)           {}
func (e *events) Pop() any           { return nil }

func (w *simulation) after(d time.Duration, run func()) {
	w.events = append(w.events, event{w.now + d, run})
	heap.Push(&w.events, nil)
}

// about returns a random time between three and five quarters of d.
func (w *simulation) about(d time.Duration) time.Duration {
	return time.Duration(float64(d) * (0.75 + w.random.Float64()/2))
}

// run returns when no event is left.
func (w *simulation) run(ctx context.Context) {
	for clock := w.now; len(w.events) > 0; {
		heap.Pop(&w.events)
		e := w.events[len(w.events)-1]
		w.events = w.events[:len(w.events)-1]
		if w.now = e.at; w.now-clock >= clockStep {
			sleep.For(ctx, w.now-clock)
			clock = w.now
		}
		e.run()
		for _, n := range w.nodes {
			n.work()
		}
	}
}

// A node runs its goroutines in the order in which they ask for a core. It implements Processors.
type node struct {
	*simulation
	gate           *Gate
	lanes          map[string]*Lane
	commits, loads delay.Meter
	// busy counts the cores that compute, and runnable has the goroutines that wait for one.
	busy     int
	runnable []func()
	// looks is true while Gate.Run would be awake, and waited is its latest wait for a core.
	looks  bool
	waited time.Duration
	// batch has the commits that wait for one of the writers, and writing counts the busy ones.
	batch   []func(actors int)
	writing int
}

func (w *simulation) node(i int) *node {
	for len(w.nodes) <= i {
		n := &node{simulation: w, lanes: make(map[string]*Lane)}
		n.gate = NewGate(Config{Processors: n, Commits: []*delay.Meter{&n.commits}, Loads: []*delay.Meter{&n.loads}})
		n.lanes["query"] = n.gate.NewQueryLane("", "query")
		w.nodes = append(w.nodes, n)
	}
	return w.nodes[i]
}

func (n *node) Count() int                   { return n.cores }
func (n *node) Demand() (time.Duration, int) { return n.waited, len(n.runnable) + n.cores }

// wake runs f when a core is free.
func (n *node) wake(f func()) { n.runnable = append(n.runnable, f) }

// work gives the free cores to goroutines, and begins what Gate.Run does after its bell.
func (n *node) work() {
	for n.busy < n.cores && len(n.runnable) > 0 {
		f := n.runnable[0]
		n.runnable = n.runnable[1:]
		f()
	}
	if !n.looks && len(n.gate.waits) > 0 {
		<-n.gate.waits
		n.looks = true
		n.after(shortestStep, n.look)
	}
}

// look waits for a core twice: after its timer, and to measure that wait.
func (n *node) look() {
	n.wake(func() {
		began := n.now
		n.wake(func() {
			n.waited = n.now - began
			if n.now > second {
				n.processorWait = max(n.processorWait, n.waited)
			}
			var pause time.Duration
			if pause, n.looks = n.gate.look(); n.looks {
				n.after(pause, n.look)
			}
		})
	})
}

// compute keeps the core that its caller has.
func (n *node) compute(d time.Duration, then func()) {
	n.busy++
	n.after(min(d, timeSlice), func() {
		n.busy--
		if d > timeSlice {
			n.wake(func() { n.compute(d-timeSlice, then) })
		} else {
			then()
		}
	})
}

// A store serves one request at a time, for each of its actors. The latency comes on top, and is in no queue.
type store struct {
	each, latency time.Duration
	// writers is the number of batches that a node sends at the same time. With 0, each commit goes alone.
	writers   int
	busyUntil time.Duration
}

func (n *node) request(actors int, then func()) {
	s := &n.store
	s.busyUntil = max(s.busyUntil, n.now) + n.about(time.Duration(float64(s.each)*float64(actors)/n.scale))
	n.after(s.busyUntil-n.now+n.about(s.latency), func() { n.wake(then) })
}

func (n *node) commit(then func()) {
	r := n.commits.Begin()
	began := n.now
	n.batch = append(n.batch, func(actors int) {
		n.commits.End(r, actors, true)
		if began > second {
			n.commitTime = max(n.commitTime, n.now-began)
		}
		then()
	})
	n.write()
}

func (n *node) write() {
	if len(n.batch) == 0 || (n.store.writers > 0 && n.writing == n.store.writers) {
		return
	}
	batch := n.batch
	n.batch = nil
	n.writing = n.writing + 1
	n.wake(func() {
		n.request(len(batch), func() {
			for _, end := range batch {
				n.wake(func() { end(len(batch)) })
			}
			n.writing--
			n.write()
		})
	})
}

// A flow has calls that arrive at random times, whatever their results are.
type flow struct {
	// name is that of its results, and of its lane unless that is given. Flows with one name have common results.
	name, lane string
	node       int
	// perSecond calls arrive from one time until the other. The calls of burst arrive together at the first one.
	perSecond, burst float64
	from, until      time.Duration
	timeout          time.Duration
	does             step
	// follows is the number of further calls that each caller makes with the same deadline. All count as one.
	follows int
	// query is what the first of these calls does, in the lane of queries. It may be nil.
	query step
	// arrival is the processor time of a request before its lane sees it, as in a gateway. At most connections of them wait for that,
	// and further ones are lost.
	arrival              time.Duration
	connections, reading int
	// hasNoSlots is true if the gateway itself refuses all these requests.
	hasNoSlots bool
	// isUntimed is true if timeout is only the default of a gateway. That gateway has so many slots, or any number with 0.
	isUntimed   bool
	slots, open int
	// crowded is when it has refused a call last.
	crowded time.Time
	// workers is the number of callers that each wait for their reply, and for pause after a refusal.
	workers int
	pause   time.Duration

	offered, good, late int
	// during counts the good calls that have ended while calls still arrived. A long queue does not raise it.
	during int
	// took has the times of the good calls, and steady of those that have ended after a third of the flow.
	took, steady []time.Duration
	// lastRefusal is when a call was refused last.
	lastRefusal time.Duration
}

func (w *simulation) add(f flow) {
	n := w.node(f.node)
	if f.lane == "" {
		f.lane = f.name
	}
	if n.lanes[f.lane] == nil {
		n.lanes[f.lane] = n.gate.NewLane("", f.lane)
	}
	w.flows = append(w.flows, &f)
	arrivals := rand.New(rand.NewPCG(w.random.Uint64(), 0))
	var arrive func()
	arrive = func() {
		if w.now < f.until {
			n.begin(&f)
			w.after(time.Duration(arrivals.ExpFloat64()/f.perSecond*float64(second)), arrive)
		}
	}
	w.after(f.from, func() {
		for range int(f.burst) {
			n.begin(&f)
		}
		for range f.workers {
			n.begin(&f)
		}
		if f.perSecond > 0 {
			arrive()
		}
	})
}

// A call is one call of a flow. It implements Owner.
type call struct {
	*node
	*Entry
	flow *flow
	does step
	// number counts the earlier calls of its caller.
	number   int
	deadline time.Time
}

func (n *node) begin(f *flow) {
	f.offered++
	deadline := time.Now().Add(f.timeout)
	if f.slots > 0 && f.open == f.slots {
		f.crowded = time.Now()
		return
	}
	f.open++
	if f.arrival == 0 {
		n.enter(f, deadline, 0)
	} else if f.reading < f.connections {
		f.reading++
		n.wake(func() { n.compute(n.about(f.arrival), func() { f.reading--; n.enter(f, deadline, 0) }) })
	}
}

// enter lets a call arrive, unless the lane refuses it at once.
func (n *node) enter(f *flow, deadline time.Time, number int) {
	if f.hasNoSlots {
		n.gate.NoteRefusal()
		return
	}
	lane := n.lanes[f.lane]
	does := f.does
	if number == 0 && f.query != nil {
		lane = n.lanes["query"]
		does = f.query
	}
	work := Work{Arrived: time.Now(), Deadline: deadline, IsUntimed: f.isUntimed, IsCrowded: time.Since(f.crowded) < leastRetry}
	if lane.Check(work) != nil {
		n.end(f, true)
		return
	}
	c := &call{node: n, flow: f, does: does, number: number, deadline: deadline}
	c.Entry = lane.Enter(work, c)
	if !c.Waits() {
		c.Decided()
	}
}

// end gives a caller its answer. A worker then makes its next call.
func (n *node) end(f *flow, isRefused bool) {
	f.open--
	var pause time.Duration
	if isRefused {
		f.lastRefusal = n.now
		pause = f.pause
	}
	if f.workers > 0 && n.now < f.until {
		n.after(n.about(pause), func() { n.begin(f) })
	}
}

func (c *call) Decided() {
	f := c.flow
	if c.Refusal() != nil {
		c.Leave()
		c.end(f, true)
		return
	}
	c.wake(func() {
		c.does(c, func() {
			c.Leave()
			switch left := time.Until(c.deadline); {
			case left <= 0:
				f.late++
				c.end(f, false)
			case c.number < f.follows:
				c.enter(f, c.deadline, c.number+1)
			default:
				f.noteGood(f.timeout-left, c.now)
				c.end(f, false)
			}
		})
	})
}

func (f *flow) noteGood(took, now time.Duration) {
	f.good++
	f.took = append(f.took, took)
	if now <= f.until || f.perSecond == 0 {
		f.during++
	}
	if now >= f.from+(f.until-f.from)/3 {
		f.steady = append(f.steady, took)
	}
}

// A step is a part of a call. It begins with a core, and calls next with one.
type step func(c *call, next func())

func steps(all ...step) step {
	if len(all) == 1 {
		return all[0]
	}
	rest := steps(all[1:]...)
	return func(c *call, next func()) { all[0](c, func() { rest(c, next) }) }
}

func handler(all ...step) step {
	body := steps(all...)
	return func(c *call, next func()) {
		began := c.BeginHandler()
		body(c, func() { c.EndHandler(began); next() })
	}
}

func computes(d time.Duration) step {
	return func(c *call, next func()) { c.compute(c.about(d), next) }
}

// waits is a request to another service.
func waits(d time.Duration) step {
	return func(c *call, next func()) { c.after(c.about(d), func() { c.wake(next) }) }
}

func commits(c *call, next func()) { c.commit(next) }
func queries(c *call, next func()) { c.request(1, next) }

func loads(c *call, next func()) {
	r := c.node.loads.Begin()
	c.request(1, func() { c.node.loads.End(r, 1, true); c.Loaded(1); next() })
}

// calls is a call of the transaction to one of some actors, each of which does one thing at a time.
func calls(actors int, does step) step {
	mailboxes := make([][]func(), actors)
	return func(c *call, next func()) {
		i := c.random.IntN(actors)
		began := c.now
		c.Calls(1)
		turn := func() {
			waited := c.now - began
			does(c, func() {
				if mailboxes[i] = mailboxes[i][1:]; len(mailboxes[i]) > 0 {
					c.wake(mailboxes[i][0])
				}
				c.Calls(-1)
				if waited >= ShortWait {
					c.WaitedFor(uint64(i), waited, 0)
				}
				next()
			})
		}
		if mailboxes[i] = append(mailboxes[i], turn); len(mailboxes[i]) == 1 {
			c.wake(turn)
		}
	}
}

// callsNode is a call of the transaction to another node.
func callsNode(i int, does step) step {
	return func(c *call, next func()) {
		there := &call{node: c.simulation.node(i), Entry: c.Entry}
		c.Calls(1)
		there.wake(func() {
			does(there, func() {
				nodeWait := there.gate.NodeWait()
				c.wake(func() {
					c.Calls(-1)
					if nodeWait >= ShortWait {
						c.WaitedFor(0, 0, nodeWait)
					}
					next()
				})
			})
		})
	}
}

// commitsInTurn is the commit of transactions with a common actor. They wait for the commit before theirs, and then go together.
func commitsInTurn() step {
	var waiting []func(done func())
	var running int
	var begin func()
	begin = func() {
		if running > 0 {
			return
		}
		all := waiting
		waiting, running = nil, len(all)
		for _, commit := range all {
			commit(func() { running--; begin() })
		}
	}
	return func(c *call, next func()) {
		waiting = append(waiting, func(done func()) { c.commit(func() { done(); next() }) })
		begin()
	}
}
