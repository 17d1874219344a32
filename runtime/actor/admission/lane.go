package admission

import (
	"container/heap"
	"context"
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
)

// A Lane admits the new work of one method.
type Lane struct {
	gate         *Gate
	kind, method string
	// refuses is true while the lane checks calls on arrival. handling counts the handlers that run, and calling those
	// of them that wait for a call of their transaction.
	refuses           atomic.Bool
	handling, calling atomic.Int32

	mu        sync.Mutex
	isQueries bool
	// state has the limit, which bounds running. waiting counts the work in the queues, and next is the queue whose turn it is.
	state
	running, waiting, finished int
	queues                     [queues]queue
	next                       int
	entered                    uint64
	// lastWait is when work began to wait last.
	lastWait time.Time
	// weight measures what the work asks of the state store.
	weight rate
	// ends measures the work that has ended, and refusals the calls that were refused for its limit.
	ends, refusals rate
	usual          usual
	hasty          hastyCalls
	called         calledWaits
	// refused counts the refused calls. lastRefusal is the time of the latest one, and lastReason its bottleneck.
	refused     map[Bottleneck]uint64
	lastRefusal time.Time
	lastReason  Bottleneck
}

// Work is something that wants to begin.
type Work struct {
	Arrived time.Time
	// Deadline is when its caller stops waiting. Work without one is never refused.
	Deadline time.Time
	// IsRepeat is true if an earlier attempt may have run. It then needs hardly any time, so it may begin until its deadline.
	IsRepeat bool
	// IsUntimed is true if a client has sent no timeout, so that Deadline is only a default. The work then waits for about HastyTimeout.
	IsUntimed bool
	// IsCrowded is true if its gateway refuses other calls of the method, because too many are open. The lane never sees those.
	IsCrowded bool
	// Behind is the number of calls that wait behind it for the same actor.
	Behind int
	// Lull is the time since the last call has arrived for that actor, or 0. Untimed work may wait so much longer, because its burst has ended.
	Lull time.Duration
}

func (w *Work) timeout() time.Duration {
	if w.Deadline.IsZero() {
		return maxTimeout
	}
	return w.Deadline.Sub(w.Arrived)
}

// An Owner has work that waits.
type Owner interface {
	// Decided is called when the work is admitted or refused. It must not block.
	Decided()
}

// An Entry is work in a lane. Call Leave in the end, whatever its state is. Only Waits, Force and WaitedFor need an entry that is not nil.
type Entry struct {
	Work
	lane  *Lane
	owner Owner
	state atomic.Int32
	// due and number are its place in the order of its queue, and index is its present place.
	due    time.Time
	number uint64
	index  int
	// admitted is when it was admitted, and refusal why it was not.
	admitted time.Time
	refusal  *Refusal
	// running is the work that ran at its admission, including itself.
	running int
	// handled is the time of its handler in nanoseconds, size the number of bytes that it stores, and loads that of the actors
	// that were loaded for it.
	handled, size, loads atomic.Int64
	// called has the waits of its calls. The lane's mutex guards it.
	called transactionWaits
	// decidedNext links the entries whose owners have to be told.
	decidedNext *Entry
}

// The states of an entry.
const (
	waiting int32 = iota
	running
	refused
	left
)

// Enter adds work that could begin now. If the entry waits, the owner is told later. Enter tells no owner itself.
func (l *Lane) Enter(w Work, owner Owner) *Entry {
	e := &Entry{lane: l, owner: owner}
	now := time.Now()
	l.mu.Lock()
	defer l.mu.Unlock()

	w = l.bound(w)
	e.Work = w
	isCalm := l.waiting == 0 && now.Sub(l.adjusted) >= calmPeriod && now.Sub(l.lastWait) >= calmPeriod
	if isCalm {
		l.state = next(l.state, l.sample(&pressure{now: now}))
		l.called = calledWaits{}
	}
	if w.isInHurry() {
		l.hasty.add(w.timeout(), now)
	}

	switch {
	case l.isTooLateInMailbox(w, now):
		e.refusal = l.newRefusal(Mailbox, now.Sub(w.Arrived), now)
		e.state.Store(refused)
	case l.waiting == 0 && l.running < l.limit:
		l.admit(e, now)
	case l.waiting >= maxWaiting && e.sort() != certain:
		l.refuse(e, now)
	default:
		q := &l.queues[e.sort()]
		if q.Len() == 0 {
			q.probe(0, l.running, now) // the gate does not look at a lane in which nothing waits
		}
		if w.IsCrowded && w.isInHurry() && q.Len() > l.limit/2 {
			l.noteLongWait(w, now)
		}

		l.entered++
		l.lastWait = now
		e.number = l.entered
		e.due = w.Deadline
		if e.due.IsZero() {
			e.due = w.Arrived
		}
		heap.Push(q, e)
		l.waiting++
		if l.waiting == 1 {
			l.gate.waits.Ring()
		}
	}
	return e
}

// Wait is Enter for work that has a goroutine. It returns when the entry waits no more, or ctx has ended.
func (l *Lane) Wait(ctx context.Context, w Work) *Entry {
	decided := make(signal, 1)
	e := l.Enter(w, decided)
	if e.Waits() {
		select {
		case <-decided:
		case <-ctx.Done():
		}
	}
	return e
}

// signal is an Owner that gets a value.
type signal chan struct{}

// Decided implements Owner.
func (s signal) Decided() { s <- struct{}{} }

// Waits reports whether the entry is neither admitted nor refused yet.
func (e *Entry) Waits() bool { return e.state.Load() == waiting }

// Refusal returns why the entry was refused, or nil.
func (e *Entry) Refusal() *Refusal {
	if e == nil || e.state.Load() != refused {
		return nil
	}
	return e.refusal
}

// Force admits work that waits, above the limit, because running work needs it. Its owner is not told.
func (e *Entry) Force() {
	l := e.lane
	l.mu.Lock()
	defer l.mu.Unlock()
	if e.Waits() {
		l.remove(e)
		l.admit(e, time.Now())
	}
}

// BeginHandler notes that the program's code runs for the entry. Pass the result to EndHandler.
func (e *Entry) BeginHandler() (began time.Time) {
	if e == nil {
		return began
	}
	e.lane.handling.Add(1)
	return time.Now()
}

// EndHandler notes that this code has returned.
func (e *Entry) EndHandler(began time.Time) {
	if e != nil {
		e.lane.handling.Add(-1)
		e.handled.Add(int64(time.Since(began)))
	}
}

// Calls notes that the handler begins (1) or ends (-1) a call of its transaction.
func (e *Entry) Calls(change int32) {
	if e != nil {
		e.lane.calling.Add(change)
	}
}

// Stores notes how many bytes the work stores.
func (e *Entry) Stores(bytes int) {
	if e != nil {
		e.size.Store(int64(bytes))
	}
}

// Loaded notes that actors were loaded for the work.
func (e *Entry) Loaded(actors int) {
	if e != nil && actors > 0 {
		e.loads.Add(int64(actors))
	}
}

// ShortWait is the wait below which WaitedFor need not be called.
const ShortWait = time.Millisecond

// WaitedFor notes how long a call of the work has waited for an actor, which is any number that identifies it. nodeWait is the NodeWait of
// that actor's node.
func (e *Entry) WaitedFor(actor uint64, wait, nodeWait time.Duration) {
	e.lane.mu.Lock()
	defer e.lane.mu.Unlock()
	e.lane.called.nodesNow = max(e.lane.called.nodesNow, nodeWait)
	w := &e.called
	w.sum += wait
	if wait > w.longest {
		w.longest = wait
		w.actor = actor
	}
}

// bytesPerCommit is about how many bytes cost the state store as much as one more commit.
const bytesPerCommit = 4 << 10

// Leave ends the entry, and admits the next work. It tells the owners of other entries, so the caller must hold none of their locks.
// Further calls do nothing.
func (e *Entry) Leave() {
	if e == nil || e.state.Load() == left {
		return
	}

	l := e.lane
	now := time.Now()
	l.mu.Lock()
	before := e.state.Swap(left)
	switch before {
	case waiting:
		l.remove(e)
	case running:
		l.running--
		l.finished++
		l.ends.add(1, now)
		l.called.add(e.called)
		l.weight.add(1+float64(e.loads.Load())+float64(e.size.Load())/bytesPerCommit, now)
		l.usual.add(e, now.Sub(e.admitted))
	}
	decided := l.decide(now)
	l.mu.Unlock()

	decided.notify()
}

func (l *Lane) admit(e *Entry, now time.Time) {
	invariant.Held(&l.mu)
	l.running++
	e.admitted = now
	e.running = l.running
	e.state.Store(running)
}

func (l *Lane) remove(e *Entry) {
	invariant.Held(&l.mu)
	heap.Remove(&l.queues[e.sort()], e.index)
	l.waiting--
}

// adjust sets the limit while work waits. The caller holds l.mu.
func (l *Lane) adjust(p *pressure) {
	invariant.Held(&l.mu)

	if l.waiting == 0 {
		return
	}
	l.probe(p.now)
	l.called.update(p.now)
	x := l.sample(p)
	isCareful := l.isCareful(&x)
	l.state = next(l.state, x)
	p.commits.tell(isCareful, l.relearns == Commits)
	p.loads.tell(isCareful, l.relearns == Loads)
}

func (l *Lane) sample(p *pressure) sample {
	handling := int(l.handling.Load())
	x := sample{pressure: *p, isQueries: l.isQueries, isFull: l.isFull(p.now), running: l.running, waiting: l.waiting, ended: l.finished,
		handling: handling, outside: max(0, handling-int(l.calling.Load())), usual: l.usual, called: l.called, fixed: l.gate.MaxRunning}
	if l.waiting > 0 {
		x.weight = l.weight.perSecond(p.now)
		x.ends = l.ends.perSecond(p.now)
	}
	if q := &l.queues[patient]; q.Len() > 0 {
		x.urgency = min(1, float64(p.now.Sub(q.entries[0].Arrived))/float64(q.entries[0].timeout()))
	}
	return x
}

// decide refuses the work that has waited too long, and admits work up to the limit. It returns these entries. The caller holds l.mu.
func (l *Lane) decide(now time.Time) (first *Entry) {
	invariant.Held(&l.mu)

	last := &first
	for idle := 0; idle < queues && l.waiting > 0; l.next = (l.next + 1) % queues {
		q := &l.queues[l.next]
		for q.Len() > 0 && l.isTooLate(q.entries[0], now) {
			e := q.entries[0]
			l.remove(e)
			l.refuse(e, now)
			*last = e
			last = &e.decidedNext
		}

		idle++
		if q.Len() > 0 && l.running < l.limit {
			e := q.entries[0]
			l.remove(e)
			l.admit(e, now)
			q.noteAdmitted(e.Work, now)
			*last = e
			last = &e.decidedNext
			idle = 0
		}
	}
	return first
}

// notify tells the owners of the entries that decide has returned.
func (e *Entry) notify() {
	for e != nil {
		next := e.decidedNext
		e.decidedNext = nil
		e.owner.Decided()
		e = next
	}
}

// Status returns what the lane does now.
func (l *Lane) Status() Status {
	now := time.Now()
	l.mu.Lock()
	defer l.mu.Unlock()
	s := Status{Kind: l.kind, Method: l.method, Limit: l.limit, Running: l.running, Waiting: l.waiting, Refused: maps.Clone(l.refused),
		Overloaded: now.Sub(l.lastRefusal) < OverloadPeriod}
	if s.Overloaded {
		s.Bottleneck = l.lastReason
	} else if l.waiting > 0 {
		s.Bottleneck = l.bottleneck
	}
	for i := range l.queues {
		if q := &l.queues[i]; q.Len() > 0 {
			s.LongestWait = max(s.LongestWait, now.Sub(q.entries[0].Arrived))
		}
	}
	return s
}
