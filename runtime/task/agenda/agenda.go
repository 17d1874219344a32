// Package agenda wakes the actors of a shard at given times: for timers, and for messages whose next attempt is due.
package agenda

import (
	"container/heap"
	"sync"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/task/attempt"
)

// An Agenda has the next due time of each actor. It needs one entry per actor, and one time.Timer per shard.
type Agenda struct {
	clock  attempt.Clock
	loader Loader
	mu     sync.Mutex
	queue  queue
	byKey  map[string]*entry
	timer  *time.Timer
	// stopped is true after the shard is gone.
	stopped bool
	// refused counts how often in a row the node had no slot to load an actor.
	refused int
	// isLimited is true if MaxWorking applies. working then counts the woken actors whose work is not stored.
	isLimited bool
	working   int
	// expected counts the wake-ups of each actor that are on their way. It is nil without invariant.Thorough. See ExpectWake.
	expected map[string]int
}

const (
	// MaxWorking is how many actors of a limited agenda work at the same time. One shard has all actors of a home, and their timers
	// must not fill the queue of the state store.
	MaxWorking = 16
	// MaxWorkTime is how long an actor counts for MaxWorking at most, so that slow handlers do not stop the other timers.
	MaxWorkTime = time.Second
)

// New returns an empty agenda. If isLimited is true, at most MaxWorking of its actors work at the same time.
func New(clock attempt.Clock, loader Loader, isLimited bool) *Agenda {
	return &Agenda{clock: clock, loader: loader, isLimited: isLimited}
}

// A Loader loads the actors whose time has come.
type Loader interface {
	// TryLoadSlot takes one of the node's slots to load actors without a call. It returns false if all are in use.
	TryLoadSlot() bool
	// WakeDue loads an actor, and starts its background work. It releases the slot. Unless done is nil, the actor calls it when
	// the work is stored.
	WakeDue(key string, done func())
	// IsPaused reports whether the work waits until System.Resume.
	IsPaused() bool
}

// entry is the next due time of one actor, in nanoseconds of the cluster's time.
type entry struct {
	key   string
	at    int64
	index int
}

// slotBackoff is the backoff of an agenda while all slots to load actors are in use. An outage of the state store
// blocks all slots, and then every shard of the node waits.
var slotBackoff = sleep.Backoff{First: 10 * time.Millisecond, Longest: time.Second, Jitter: sleep.BelowStep}

// Set replaces the time of an actor. 0 removes the actor.
func (g *Agenda) Set(key string, at int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.put(key, at)
}

// put is Set for callers that hold g.mu.
func (g *Agenda) put(key string, at int64) {
	invariant.Held(&g.mu)

	e := g.byKey[key]
	switch {
	case e == nil && at == 0:
		return
	case e == nil:
		e = &entry{key: key, at: at}
		if g.byKey == nil {
			g.byKey = make(map[string]*entry)
		}
		g.byKey[key] = e
		heap.Push(&g.queue, e)
	case at == 0:
		heap.Remove(&g.queue, e.index)
		delete(g.byKey, key)
	case e.at == at:
		return
	default:
		e.at = at
		heap.Fix(&g.queue, e.index)
	}
	g.arm(0)
}

// Advance sets the time of an actor, unless the actor has an earlier time.
func (g *Agenda) Advance(key string, at int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if e := g.byKey[key]; e == nil || e.at > at {
		g.put(key, at)
	}
}

// arm sets the timer to the first entry, but not to a time before the end of the pause. The caller
// holds g.mu.
func (g *Agenda) arm(pause time.Duration) {
	invariant.Held(&g.mu)

	if len(g.queue) == 0 || g.stopped || g.working == MaxWorking || g.loader.IsPaused() {
		return
	}
	d := max(g.clock.Until(g.queue[0].at), pause)
	if g.timer == nil {
		g.timer = time.AfterFunc(d, g.fire)
		return
	}
	g.timer.Reset(d)
}

// Rearm sets the timer again after the cluster's time has jumped.
func (g *Agenda) Rearm() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.arm(0)
}

// fire starts the background work of the actors whose time has come.
func (g *Agenda) fire() {
	now := g.clock.Now()

	g.mu.Lock()
	var due []string
	pause := time.Duration(0)
	for len(g.queue) > 0 && g.queue[0].at <= now && !g.stopped && g.working < MaxWorking {
		if !g.loader.TryLoadSlot() {
			g.refused++
			pause = slotBackoff.Pause(g.refused)
			break
		}
		g.refused = 0
		if g.isLimited {
			g.working++
		}
		e := heap.Pop(&g.queue).(*entry)
		delete(g.byKey, e.key)
		due = append(due, e.key)
		g.countExpected(e.key, 1)
	}
	g.arm(pause)
	g.mu.Unlock()

	for _, key := range due {
		g.loader.WakeDue(key, g.whenDone())
		g.EndExpectedWake(key)
	}
}

// whenDone returns the function that ends the work of a woken actor, or nil if the agenda does not count it.
func (g *Agenda) whenDone() func() {
	if !g.isLimited {
		return nil
	}
	end := sync.OnceFunc(func() {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.working--
		if g.working == MaxWorking-1 {
			g.arm(0)
		}
	})
	late := time.AfterFunc(MaxWorkTime, end)
	return func() {
		late.Stop()
		end()
	}
}

// Stop ends the agenda.
func (g *Agenda) Stop() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.stopped = true
	if g.timer != nil {
		g.timer.Stop()
	}
}

// queue has the earliest entry first.
type queue []*entry

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (q queue) Len() int { return len(q) }

func (q queue) Less(i, j int) bool { return q[i].at < q[j].at }

func (q queue) Swap(i, j int) {
	q[i], q[j] = q[j], q[i]
	q[i].index, q[j].index = i, j
}

func (q *queue) Push(x any) {
	e := x.(*entry)
	e.index = len(*q)
	*q = append(*q, e)
}

func (q *queue) Pop() any {
	last := len(*q) - 1
	e := (*q)[last]
	(*q)[last] = nil
	*q = (*q)[:last]
	return e
}

// Count returns the number of actors in the agenda, and how late the first one is.
func (g *Agenda) Count() (actors int, late time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.queue) > 0 && !g.stopped {
		late = max(0, -g.clock.Until(g.queue[0].at))
	}
	return len(g.queue), late
}
