package admission

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/seldom"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/commit/delay"
)

// Config describes the node of a gate.
type Config struct {
	// Commits and Loads have the requests to the state store, for each of its partitions. They are empty without a store.
	Commits, Loads []*delay.Meter
	// Processors measures how long a goroutine waits for a processor. Nil means the scheduler of Go.
	Processors Processors
	// MaxRunning is a fixed limit for each lane, or 0.
	MaxRunning int
	// Overloaded is called when a lane begins to refuse calls, but at most once a minute. It may be nil.
	Overloaded func(Status)
}

// A Gate has the lanes of one node, and sets their limits.
type Gate struct {
	Config
	// waits rings when Run is needed.
	waits sleep.Bell
	// asked is true if NodeWait was called since Run has looked.
	asked atomic.Bool
	// report limits the calls of Overloaded.
	report seldom.Warning
	// pressure is the latest measurement, or nil while Run sleeps.
	pressure atomic.Pointer[pressure]

	mu    sync.Mutex
	lanes []*Lane
	// refusals measures the calls of NoteRefusal.
	refusals rate
}

// NewGate returns a gate without lanes. Call Run.
func NewGate(c Config) *Gate {
	if c.Processors == nil {
		c.Processors = scheduler{}
	}
	return &Gate{Config: c, waits: make(sleep.Bell, 1)}
}

// NewLane adds a lane. The names only appear in its Status.
func (g *Gate) NewLane(kind, method string) *Lane {
	l := &Lane{gate: g, kind: kind, method: method, refused: make(map[Bottleneck]uint64)}
	l.limit = cmp.Or(g.MaxRunning, firstLimit)
	g.mu.Lock()
	defer g.mu.Unlock()
	g.lanes = append(g.lanes, l)
	return l
}

// NewQueryLane adds a lane for requests that go straight to the state store. Few of them keep the store busy, and they mostly come
// before a call. So this lane gives way to all others.
func (g *Gate) NewQueryLane(kind, method string) *Lane {
	l := g.NewLane(kind, method)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isQueries = true
	return l
}

// NoteRefusal counts a call that was refused before it met a lane of this node. It has needed a processor, too.
func (g *Gate) NoteRefusal() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.refusals.add(1, time.Now())
}

func (g *Gate) all() []*Lane {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.lanes
}

const (
	// shortestStep and longestStep bound the time between two measurements. Within them, it follows the waits that are measured.
	shortestStep = time.Millisecond
	longestStep  = 10 * time.Millisecond
)

// Run sets the limits of the lanes until ctx ends. It only works while work waits, or other nodes ask for NodeWait.
func (g *Gate) Run(ctx context.Context) {
	for {
		select {
		case <-g.waits:
		case <-ctx.Done():
			return
		}
		for pause, needed := shortestStep, true; needed && sleep.For(ctx, pause); {
			pause, needed = g.look()
		}
	}
}

// look measures the node once, and takes a step. It returns when to look again, and whether that is needed.
func (g *Gate) look() (pause time.Duration, needed bool) {
	p := g.measure()
	g.pressure.Store(p)
	if g.step(p) {
		return min(max(p.longest()/4, shortestStep), longestStep), true
	}
	needed = g.asked.Swap(false)
	if !needed {
		g.pressure.Store(nil)
	}
	return longestStep, needed
}

// step sets the limit of each lane, and decides about its waiting work. It reports whether work still waits.
func (g *Gate) step(p *pressure) (waiting bool) {
	for _, l := range g.all() {
		l.mu.Lock()
		l.adjust(p)
		decided := l.decide(p.now)
		isFull := l.isFull(p.now)
		waiting = waiting || l.waiting > 0
		l.mu.Unlock()
		decided.notify()
		if isFull && g.Overloaded != nil && g.report.Allow() {
			g.Overloaded(l.Status())
		}
	}
	return waiting
}

// NodeWait returns how long work waits on this node, for the transactions of other nodes. It is 0 until the first measurement.
func (g *Gate) NodeWait() time.Duration {
	if p := g.askPressure(); p != nil {
		return p.nodeWait()
	}
	return 0
}

// ProcessorWait is NodeWait for work that does not need the state store.
func (g *Gate) ProcessorWait() time.Duration {
	if p := g.askPressure(); p != nil {
		return p.processorWait()
	}
	return 0
}

// askPressure returns the latest measurement, or nil, and makes Run go on measuring.
func (g *Gate) askPressure() *pressure {
	if !g.asked.Load() && !g.asked.Swap(true) {
		g.waits.Ring()
	}
	return g.pressure.Load()
}

// dueLoadsTime is about how long the loads for stored work may keep the state store busy at a time.
const dueLoadsTime = 100 * time.Millisecond

// AllowsLoad reports whether another actor may be loaded for stored work, while this many are. Such an actor is in no lane yet, because
// only its load shows which methods are due.
func (g *Gate) AllowsLoad(loading int) bool {
	for _, b := range g.Loads {
		if d := b.Durations(); time.Duration(loading)*d.Each <= max(dueLoadsTime, 2*d.Fastest) {
			return true
		}
	}
	return loading < leastLimit
}

// Status is what a lane does now.
type Status struct {
	Kind, Method string
	// Limit is how much work may run, Running how much does, and Waiting how much waits for that.
	Limit, Running, Waiting int
	// LongestWait is the wait of the work that is next, in the queue where that is longest.
	LongestWait time.Duration
	// Refused counts the refused calls since the start of the node. Overloaded is true if one of them was recent.
	Refused    map[Bottleneck]uint64
	Overloaded bool
	// Bottleneck is why work waits. It is zero if the limit is still rising.
	Bottleneck Bottleneck
}

// Statuses returns the status of each lane.
func (g *Gate) Statuses() (all []Status) {
	for _, l := range g.all() {
		all = append(all, l.Status())
	}
	return all
}
