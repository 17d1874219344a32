// Package workers runs the turns of actors on a pool of goroutines.
package workers

import (
	"context"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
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

// A Pool runs jobs on its goroutines, the workers. Reuse saves the growth of a new goroutine's
// stack, which is much of the cost of a short turn. The worker that became idle last is used first.
//
// Waking a goroutine costs more than a quick handler. So activations whose next turn is expected to
// be quick share workers, which run them one after the other. If a turn blocks nevertheless, the
// others wait for at most two periods, because each period has other workers. The list of shared
// activations contains each activation in memory at most once.
//
// The periods are only a safeguard against the program's code. The engine knows when it waits, and
// calls [Pool.Yield] before. [Link.HasYielded] lets it assert that.
type Pool struct {
	mu     sync.Mutex
	closed bool
	idle   []*worker
	// running counts the goroutines. It is no WaitGroup, because the end of a commit may start a worker while Wait waits. ended is
	// closed when the last one ends, and is nil unless somebody waits for that.
	running int
	ended   chan struct{}

	// first and last are the ends of the list of shared activations.
	first, last Job
	waiting     int // the length of the list
	// period is the number of the present period, and sharing is the number of its workers. The field
	// begun counts the shared activations that have started since the last tick of the timer. The
	// timer ends the period, and runs while ticking is true.
	period         uint64
	sharing, begun int
	ticking        bool
	timer          *time.Timer
}

// A Job is what a worker runs: mostly an activation.
type Job interface {
	Run()
	// JobLink returns the part of the job that belongs to the workers.
	JobLink() *Link
}

// A Link is embedded in each job, and links the shared ones. shared is true if the worker that ran the job last also runs others.
type Link struct {
	next   Job
	shared atomic.Bool
	// mustYield is true from the start of a run until its first Yield. It is only set if invariant.Enabled. It fits into the padding.
	mustYield atomic.Bool
}

// HasYielded reports whether the job may wait, because it has called Yield since a worker last began to run it. It is for assertions,
// and always true unless invariant.Enabled.
//
// It does not matter whether that worker is shared. A shared worker goes on with whatever work the job finds, so each path
// can run on one. Tests would seldom see that happen.
func (l *Link) HasYielded() bool { return !invariant.Enabled || !l.mustYield.Load() }

// begin notes that a worker begins to run the job.
func (l *Link) begin(isShared bool) {
	l.shared.Store(isShared)
	if invariant.Enabled {
		l.mustYield.Store(true)
	}
}

// JobLink implements Job.
func (l *Link) JobLink() *Link { return l }

// worker is a goroutine that runs the activations from work, one at a time. If it gets nil, it runs
// the shared activations until its period ends.
type worker struct {
	work   chan Job
	period uint64
}

// Run runs an activation on an idle worker, or on a new one.
func (p *Pool) Run(a Job) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.start(a)
}

// start passes an activation, or nil, to a worker. The caller holds p.mu.
func (p *Pool) start(a Job) {
	invariant.Held(&p.mu)

	var w *worker
	if last := len(p.idle) - 1; last >= 0 {
		w = p.idle[last]
		p.idle = p.idle[:last]
	} else {
		w = &worker{work: make(chan Job, 1)}
		p.spawn(func() { p.loop(w) })
	}

	w.period = p.period
	w.work <- a // the channel has a free slot
}

// Share adds an activation whose next turn is expected to be quick to the shared ones.
func (p *Pool) Share(a Job) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		p.start(a)
		return
	}

	if p.first == nil {
		p.first = a
	} else {
		p.last.JobLink().next = a
	}
	p.last = a
	p.waiting++

	if !p.ticking {
		p.ticking = true
		if p.timer == nil {
			p.timer = time.AfterFunc(sharePeriod, p.tick)
		} else {
			p.timer.Reset(sharePeriod)
		}
	}
	p.addWorkers()
}

// addWorkers starts workers until there are enough for the shared activations. The caller holds
// p.mu.
func (p *Pool) addWorkers() {
	invariant.Held(&p.mu)

	for p.waiting > p.sharing*maxShared && p.sharing < runtime.GOMAXPROCS(0) {
		p.sharing++
		p.start(nil)
	}
}

// next removes and returns the first shared activation, or nil. The caller holds p.mu.
func (p *Pool) next() Job {
	invariant.Held(&p.mu)

	a := p.first
	if a != nil {
		link := a.JobLink()
		p.first = link.next
		link.next = nil
		p.waiting--
	}
	return a
}

// take returns the shared activation that a worker runs next. It returns nil if none is left, or if
// the worker's period has ended.
func (p *Pool) take(w *worker) Job {
	p.mu.Lock()
	defer p.mu.Unlock()
	if w.period != p.period {
		return nil
	}

	a := p.next()
	if a == nil {
		p.sharing--
	} else {
		p.begun++
	}
	return a
}

// tick ends a period. If too few activations have finished, all that wait get their own workers.
func (p *Pool) tick() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.ticking = p.waiting > 0 || p.sharing > 0
	if !p.ticking {
		return
	}

	if p.begun-p.sharing < minShared { // each worker may still be running one of them
		p.unshare()
	}
	p.begun = 0
	p.beginPeriod()
	p.addWorkers()
	p.timer.Reset(sharePeriod)
}

// unshare gives each shared activation its own worker. The caller holds p.mu.
func (p *Pool) unshare() {
	invariant.Held(&p.mu)
	for a := p.next(); a != nil; a = p.next() {
		p.start(a)
	}
}

// beginPeriod begins a period with another worker. The caller holds p.mu.
func (p *Pool) beginPeriod() {
	invariant.Held(&p.mu)

	p.period++
	p.sharing = min(p.waiting, 1)
	if p.sharing > 0 {
		p.start(nil)
	}
}

// Yield passes the shared activations to another worker, because the turn of a will wait for
// another actor or for the state store.
func (p *Pool) Yield(a Job) {
	link := a.JobLink()
	if invariant.Enabled {
		link.mustYield.Store(false)
	}

	wasShared := link.shared.Swap(false)
	if !wasShared {
		return
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	p.beginPeriod()
}

// loop runs the activations that a worker gets.
func (p *Pool) loop(w *worker) {
	for a := range w.work {
		if a != nil {
			a.JobLink().begin(false)
			a.Run()
		} else {
			for a = p.take(w); a != nil; a = p.take(w) {
				a.JobLink().begin(true)
				a.Run()
			}
		}

		p.mu.Lock()
		if p.closed || len(p.idle) == maxIdleWorkers {
			p.mu.Unlock()
			return
		}
		p.idle = append(p.idle, w)
		p.mu.Unlock()
	}
}

// Go runs f on its own goroutine. It returns false after Close.
func (p *Pool) Go(f func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return false
	}
	p.spawn(f)
	return true
}

// spawn starts a goroutine that Wait waits for. The caller holds p.mu.
func (p *Pool) spawn(f func()) {
	invariant.Held(&p.mu)

	p.running++
	go func() {
		defer p.leave()
		f()
	}()
}

func (p *Pool) leave() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.running--
	if p.running == 0 && p.ended != nil {
		close(p.ended)
		p.ended = nil
	}
}

// Close ends the idle workers. The others end after their present work.
func (p *Pool) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	p.unshare()
	for _, w := range p.idle {
		close(w.work)
	}
	p.idle = nil
}

// Wait waits until all goroutines of a closed pool have ended. It returns false if ctx ends first.
func (p *Pool) Wait(ctx context.Context) bool {
	p.mu.Lock()
	if p.running == 0 {
		p.mu.Unlock()
		return true
	}
	if p.ended == nil {
		p.ended = make(chan struct{})
	}
	ended := p.ended
	p.mu.Unlock()

	select {
	case <-ended:
		return true
	case <-ctx.Done():
		return false
	}
}
