package actor

import (
	"runtime"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// maxIdleWorkers bounds how many idle goroutines are kept.
	maxIdleWorkers = 256
	// sharePeriod is how long the same workers run the shared activations. If fewer than minShared of
	// the waiting activations have finished in a period, each of the others gets its own worker.
	sharePeriod = time.Millisecond
	minShared   = 8
	// maxShared is how many activations may wait for one worker before another worker helps. The
	// number of such workers is at most GOMAXPROCS.
	maxShared = 32
)

// workers runs activations on a pool of goroutines. Reuse saves the growth of a new goroutine's
// stack, which is much of the cost of a short turn. The worker that became idle last is used first.
//
// Waking a goroutine costs more than a quick handler. So activations whose next turn is expected to
// be quick share workers, which run them one after the other. If a turn blocks nevertheless, the
// others wait for at most two periods, because each period has other workers. The list of shared
// activations contains each activation in memory at most once.
type workers struct {
	mu     sync.Mutex
	closed bool
	idle   []*worker
	all    sync.WaitGroup

	// first and last are the ends of the list of shared activations.
	first, last job
	waiting     int // the length of the list
	// period is the number of the present period, and sharing is the number of its workers. The field
	// begun counts the shared activations that have started since the last tick of the timer. The
	// timer ends the period, and runs while ticking is true.
	period         uint64
	sharing, begun int
	ticking        bool
	timer          *time.Timer
}

// job is what a worker runs: mostly an activation.
type job interface {
	run()
	// link returns the part of the job that belongs to the workers.
	link() *jobLink
}

// jobLink links the shared jobs. shared is true if the worker that ran the job last also runs others.
type jobLink struct {
	next   job
	shared atomic.Bool
}

// link implements job.
func (l *jobLink) link() *jobLink { return l }

// worker is a goroutine that runs the activations from work, one at a time. If it gets nil, it runs
// the shared activations until its period ends.
type worker struct {
	work   chan job
	period uint64
}

// run runs an activation on an idle worker, or on a new one.
func (ws *workers) run(a job) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.start(a)
}

// start passes an activation, or nil, to a worker. The caller holds ws.mu.
func (ws *workers) start(a job) {
	var w *worker
	if last := len(ws.idle) - 1; last >= 0 {
		w = ws.idle[last]
		ws.idle = ws.idle[:last]
	} else {
		w = &worker{work: make(chan job, 1)}
		ws.all.Go(func() { ws.loop(w) })
	}
	w.period = ws.period
	w.work <- a // the channel has a free slot
}

// share adds an activation whose next turn is expected to be quick to the shared ones.
func (ws *workers) share(a job) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.closed {
		ws.start(a)
		return
	}
	if ws.first == nil {
		ws.first = a
	} else {
		ws.last.link().next = a
	}
	ws.last = a
	ws.waiting++
	if !ws.ticking {
		ws.ticking = true
		if ws.timer == nil {
			ws.timer = time.AfterFunc(sharePeriod, ws.tick)
		} else {
			ws.timer.Reset(sharePeriod)
		}
	}
	ws.addWorkers()
}

// addWorkers starts workers until there are enough for the shared activations. The caller holds
// ws.mu.
func (ws *workers) addWorkers() {
	for ws.waiting > ws.sharing*maxShared && ws.sharing < runtime.GOMAXPROCS(0) {
		ws.sharing++
		ws.start(nil)
	}
}

// next removes and returns the first shared activation, or nil. The caller holds ws.mu.
func (ws *workers) next() job {
	a := ws.first
	if a != nil {
		ws.first, a.link().next = a.link().next, nil
		ws.waiting--
	}
	return a
}

// take returns the shared activation that a worker runs next. It returns nil if none is left, or if
// the worker's period has ended.
func (ws *workers) take(w *worker) job {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w.period != ws.period {
		return nil
	}
	a := ws.next()
	if a == nil {
		ws.sharing--
	} else {
		ws.begun++
	}
	return a
}

// tick ends a period. If too few activations have finished, all that wait get their own workers.
func (ws *workers) tick() {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.ticking = ws.waiting > 0 || ws.sharing > 0
	if !ws.ticking {
		return
	}
	if ws.begun-ws.sharing < minShared { // each worker may still be running one of them
		ws.unshare()
	}
	ws.begun = 0
	ws.beginPeriod()
	ws.addWorkers()
	ws.timer.Reset(sharePeriod)
}

// unshare gives each shared activation its own worker. The caller holds ws.mu.
func (ws *workers) unshare() {
	for a := ws.next(); a != nil; a = ws.next() {
		ws.start(a)
	}
}

// beginPeriod begins a period with another worker. The caller holds ws.mu.
func (ws *workers) beginPeriod() {
	ws.period++
	ws.sharing = min(ws.waiting, 1)
	if ws.sharing > 0 {
		ws.start(nil)
	}
}

// yield passes the shared activations to another worker, because the turn of a will wait for
// another actor or for the state store.
func (ws *workers) yield(a job) {
	if !a.link().shared.Swap(false) {
		return
	}
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.beginPeriod()
}

// loop runs the activations that a worker gets.
func (ws *workers) loop(w *worker) {
	for a := range w.work {
		if a != nil {
			a.link().shared.Store(false)
			a.run()
		} else {
			for a = ws.take(w); a != nil; a = ws.take(w) {
				a.link().shared.Store(true)
				a.run()
			}
		}
		ws.mu.Lock()
		if ws.closed || len(ws.idle) == maxIdleWorkers {
			ws.mu.Unlock()
			return
		}
		ws.idle = append(ws.idle, w)
		ws.mu.Unlock()
	}
}

// stream runs f, which sends a stream, on its own goroutine. It returns false after close.
func (ws *workers) stream(f func()) bool {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if ws.closed {
		return false
	}
	ws.all.Go(f)
	return true
}

// close ends the idle workers. The others end after their present work. After close, only
// activations that are running already can start others.
func (ws *workers) close() {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.closed = true
	ws.unshare()
	for _, w := range ws.idle {
		close(w.work)
	}
	ws.idle = nil
}
