package actor

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/cajun-go/cajun/internal/invariant"
	"github.com/cajun-go/cajun/internal/mono"
	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/runtime/call/rpc"
)

const (
	// quickTurn is the longest duration of a turn that counts as quick.
	quickTurn = 100 * time.Microsecond
	// quickTurns is the number of quick turns in a row after which callers run the handler of a
	// method.
	quickTurns = 64
	// overdueAttempt is the duration after which an attempt on a caller's goroutine counts as blocked.
	overdueAttempt = time.Millisecond
	// firstSuspension and maxSuspension bound how long callers do not run a handler that has blocked
	// one of them past the end of its context.
	firstSuspension = time.Second
	maxSuspension   = time.Hour
)

// inlinePolicy decides when local callers run the handler of a method on their own goroutines. That
// saves two switches between goroutines, which cost more than a quick handler.
//
// A caller cannot leave a handler that it runs, so a call with a deadline of its own never runs one (mayRunInline). Any other caller is blocked
// past a cancellation if a quick handler suddenly blocks and ignores its context. The policy limits this
// damage. No caller starts an attempt while another attempt is overdue. At most limit callers run the
// handler at the same time. After each blocked attempt, no caller runs the handler for a while.
type inlinePolicy struct {
	// quick is the number of the latest turns in a row that were quick, up to quickTurns.
	quick atomic.Int32
	// excluded is true if callers never run the handler.
	excluded atomic.Bool
	// running is the number of callers that run the handler. When it rises from 0, busySince is set to the mono.Time.
	running   atomic.Int32
	busySince atomic.Int64
	limit     int32

	mu sync.Mutex
	// suspensions counts the latest suspensions in a row, and resumes is the end of the last one.
	suspensions int
	resumes     mono.Time
}

// mayRunInline reports whether the caller could run the turn of a local call, if the actor is idle.
func (s *Shard) mayRunInline(o *rpc.Call) bool {
	// The program limits the time of a call with its context, with the method's option timeout, or with a shorter timeout of the node.
	hasDefaultTime := o.OwnDeadline && o.Method.Options.Timeout == 0 && s.node.CallTimeout >= rpc.DefaultCallTimeout
	return hasDefaultTime && o.Transaction == nil
}

// beginInline reports whether the caller runs the turn of a call for which mayRunInline is true. The caller holds a.mu.
func (a *activation) beginInline(c *call) bool {
	invariant.Held(&a.mu)

	return a.isReady() && c.storesNothing && c.method.inline.begin(c.began)
}

// isQuick reports whether the next turn of the method is expected to be quick.
func (p *inlinePolicy) isQuick() bool { return p.quick.Load() == quickTurns && !p.excluded.Load() }

// begin reports whether a caller may run the handler now. The caller must then call end
// after the attempt.
func (p *inlinePolicy) begin(now mono.Time) bool {
	if !p.isQuick() {
		return false
	}

	running := p.running.Add(1)
	switch {
	case running == 1:
		p.busySince.Store(int64(now))
	case running > p.limit || now.Sub(mono.Time(p.busySince.Load())) > overdueAttempt:
		p.running.Add(-1)
		return false
	}
	return true
}

func (p *inlinePolicy) end() { p.running.Add(-1) }

// exclude forbids callers to run the handler for good. It is called when the handler uses the state
// store, which can block a caller past its deadline, or ends its goroutine.
func (p *inlinePolicy) exclude() {
	if !p.excluded.Load() {
		p.excluded.Store(true)
	}
}

// observe notes the duration of a turn.
func (p *inlinePolicy) observe(began, ended mono.Time) {
	quick := p.quick.Load()
	switch {
	case ended.Sub(began) > quickTurn:
		if quick > 0 {
			p.quick.Store(0)
		}
	case quick == quickTurns:
	case quick < quickTurns-1 || !p.isSuspended(ended):
		p.quick.CompareAndSwap(quick, quick+1) // a slow turn at the same time wins
	}
}

func (p *inlinePolicy) isSuspended(now mono.Time) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return now.Before(p.resumes)
}

// suspend forbids callers to run the handler for a while, because an attempt has blocked its caller too
// long. The time doubles with each such attempt. It starts again from firstSuspension after
// maxSuspension without one. Attempts that were blocked at the same time count once.
func (p *inlinePolicy) suspend(began, ended mono.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch {
	case began.Before(p.resumes):
		return
	case ended.Sub(p.resumes) > maxSuspension:
		p.suspensions = 1
	default:
		p.suspensions++
	}
	p.resumes = ended.Add(sleep.Backoff{First: firstSuspension, Longest: maxSuspension}.Pause(p.suspensions))
}

// runInline runs the turn of a call on the caller's goroutine. It returns true if the result is
// there. Otherwise the caller has to wait, because a worker stores the changes of the turn. Calls
// that arrive meanwhile are left to a worker.
func (a *activation) runInline(c *call) (answered bool) {
	defer func() {
		if c.isTakenOver() {
			return
		}
		c.method.inline.end()

		a.mu.Lock()
		needsWorker := !answered || a.hasWork()
		if !needsWorker {
			a.markIdle()
		}
		a.mu.Unlock()

		if needsWorker {
			a.shard.node.workers.Run(a)
			return
		}
		a.shard.leave()
	}()

	waits := c.runCall()
	return !waits
}

// hasWork reports whether an activation must go on after a turn on the caller's goroutine. Nothing could wake it during the turn. The
// caller holds a.mu.
func (a *activation) hasWork() bool {
	invariant.Held(&a.mu)

	isDecided := a.lock != nil && a.lock.decision != nil
	hasOpenGroup := a.durable != nil && a.durable.participant.IsOpen()
	return a.head != nil || a.departure == departWhenEmpty || a.background.isWanted || isDecided || hasOpenGroup
}

// observe reports the duration of a turn to the inlinePolicy of the method.
func (c *call) observe(began, ended mono.Time) {
	p := &c.method.inline
	if c.inline && ended.Sub(began) > overdueAttempt && c.interruptionAt(ended) != nil {
		p.suspend(began, ended) // before observe, which could let callers run the handler again
	}
	p.observe(began, ended)
}
