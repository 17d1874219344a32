package actor

import (
	"container/heap"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/cajun-go/cajun/guarantee"
	"github.com/cajun-go/cajun/internal/task/outbox"
)

// agenda starts the background work of a shard's actors at given times: for timers, and for messages whose next
// attempt is due. It needs one entry per actor, and one time.Timer per shard.
type agenda struct {
	clock  outbox.Clock
	loader loader
	mu     sync.Mutex
	queue  agendaHeap
	byKey  map[string]*agendaEntry
	timer  *time.Timer
	// stopped is true after the shard is gone.
	stopped bool
	// refused counts how often in a row the node had no slot to load an actor.
	refused int
}

// loader loads the actors whose time has come.
type loader interface {
	// tryLoadSlot takes one of the node's slots to load actors without a call. It returns false if all are in use.
	tryLoadSlot() bool
	// wakeInSlot loads an actor, and starts its background work. It releases the slot.
	wakeInSlot(key string, done func())
	// IsPaused reports whether the work waits until System.Resume.
	IsPaused() bool
}

// agendaEntry is the next due time of one actor, in nanoseconds of the cluster's time.
type agendaEntry struct {
	key   string
	at    int64
	index int
}

// slotBackoff is the backoff of an agenda while all slots to load actors are in use. An outage of the state store
// blocks all slots, and then every shard of the node waits.
var slotBackoff = guarantee.RetryPolicy{InitialBackoff: 10 * time.Millisecond, MaxBackoff: time.Second}

// set replaces the time of an actor. 0 removes the actor.
func (g *agenda) set(key string, at int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.put(key, at)
}

// put is set for callers that hold g.mu.
func (g *agenda) put(key string, at int64) {
	entry := g.byKey[key]
	switch {
	case entry == nil && at == 0:
		return
	case entry == nil:
		entry = &agendaEntry{key: key, at: at}
		if g.byKey == nil {
			g.byKey = make(map[string]*agendaEntry)
		}
		g.byKey[key] = entry
		heap.Push(&g.queue, entry)
	case at == 0:
		heap.Remove(&g.queue, entry.index)
		delete(g.byKey, key)
	case entry.at == at:
		return
	default:
		entry.at = at
		heap.Fix(&g.queue, entry.index)
	}
	g.arm(0)
}

// advance sets the time of an actor, unless the actor has an earlier time.
func (g *agenda) advance(key string, at int64) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if entry := g.byKey[key]; entry == nil || entry.at > at {
		g.put(key, at)
	}
}

// arm sets the timer to the first entry, but not to a time before the end of the pause. The caller
// holds g.mu.
func (g *agenda) arm(pause time.Duration) {
	if len(g.queue) == 0 || g.stopped || g.loader.IsPaused() {
		return
	}
	d := max(g.clock.Until(g.queue[0].at), pause)
	if g.timer == nil {
		g.timer = time.AfterFunc(d, g.fire)
		return
	}
	g.timer.Reset(d)
}

// rearm sets the timer again after the cluster's time has jumped.
func (g *agenda) rearm() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.arm(0)
}

// fire starts the background work of the actors whose time has come.
func (g *agenda) fire() {
	now := g.clock.Now()
	g.mu.Lock()
	var due []string
	pause := time.Duration(0)
	for len(g.queue) > 0 && g.queue[0].at <= now && !g.stopped {
		if !g.loader.tryLoadSlot() {
			g.refused++
			pause = slotBackoff.Pause(g.refused, rand.Float64())
			break
		}
		g.refused = 0
		entry := heap.Pop(&g.queue).(*agendaEntry)
		delete(g.byKey, entry.key)
		due = append(due, entry.key)
	}
	g.arm(pause)
	g.mu.Unlock()
	for _, key := range due {
		g.loader.wakeInSlot(key, func() {})
	}
}

// stop ends the agenda.
func (g *agenda) stop() {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.stopped = true
	if g.timer != nil {
		g.timer.Stop()
	}
}

// agendaHeap has the earliest entry first.
type agendaHeap []*agendaEntry

// Len, Less, Swap, Push and Pop implement heap.Interface.
func (q agendaHeap) Len() int { return len(q) }

func (q agendaHeap) Less(i, j int) bool { return q[i].at < q[j].at }

func (q agendaHeap) Swap(i, j int) {
	q[i], q[j] = q[j], q[i]
	q[i].index, q[j].index = i, j
}

func (q *agendaHeap) Push(x any) {
	entry := x.(*agendaEntry)
	entry.index = len(*q)
	*q = append(*q, entry)
}

func (q *agendaHeap) Pop() any {
	last := len(*q) - 1
	entry := (*q)[last]
	(*q)[last] = nil
	*q = (*q)[:last]
	return entry
}

// count returns the number of actors in the agenda, and how late the first one is.
func (g *agenda) count() (actors int, late time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if len(g.queue) > 0 && !g.stopped {
		late = max(0, -g.clock.Until(g.queue[0].at))
	}
	return len(g.queue), late
}
